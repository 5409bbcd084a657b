package tallygate.gateway.task;

import java.time.Instant;
import java.util.List;

/** When the gateway took over each account. The shop has booked earlier movements by other means. */
@FunctionalInterface
public interface AccountOpenings {

    /**
     * The earliest opening under any of the account's names. An account that has none opens now.
     *
     * @throws StoreException if the database is unavailable
     */
    Instant openedAt(String account, List<String> formerNames);
}
