package tallygate.gateway.task.routing;

import java.util.List;
import java.util.Set;

/**
 * Some providers' sandboxes send events that look live. On an endpoint with {@code environment: test} they are booked
 * as tests, unless the account has live entries: then the setting is likely a leftover, and its money is real.
 */
public interface Sandboxes {
    Set<String> PROVIDERS = Set.of("alipay", "unionpay");

    /**
     * Reads the whole ledger unless it finds one, and remembers a yes for the booking of webhooks.
     *
     * @param formerNames the account's earlier names
     */
    boolean hasLiveEntries(String account, List<String> formerNames);

    /** Whether this process has stored an event of the account as a test by this rule. */
    boolean hasAssumedTest(String account);
}
