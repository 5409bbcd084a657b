package tallygate.gateway.task.routing;

import java.time.Instant;
import java.util.List;

/** When the gateway took over each account. The shop has booked earlier movements by other means. */
@FunctionalInterface
public interface AccountOpenings {

    /**
     * The earliest stored opening under any of the account's names. An account that has none opens now.
     *
     * @throws StoreException if the database is unavailable
     */
    Instant openedAt(String account, List<String> formerNames);

    /** The opening that the configuration states, or else the stored one. */
    default Instant openedAt(String account, EventRouting routing) {
        return routing.opened().orElseGet(() -> openedAt(account, routing.formerAccounts()));
    }
}
