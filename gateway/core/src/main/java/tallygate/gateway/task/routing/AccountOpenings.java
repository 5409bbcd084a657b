package tallygate.gateway.task.routing;

import java.time.Instant;
import tallygate.gateway.runtime.StoreException;

/** Finds each account's {@link Opening}. */
@FunctionalInterface
public interface AccountOpenings {
    /**
     * The opening that the configuration states, or else the earliest under any of the account's names.
     *
     * @throws StoreException if the database is unavailable
     */
    Opening opening(String account, EventRouting routing);

    default Instant openedAt(String account, EventRouting routing) {
        return opening(account, routing).at();
    }
}
