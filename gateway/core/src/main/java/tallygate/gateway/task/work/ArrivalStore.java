package tallygate.gateway.task.work;

import java.util.Optional;

/** Wakes early callbacks when the merchant reports that their order exists. */
public interface ArrivalStore {
    /**
     * Makes the key's early tasks due now, without using an attempt. A running task is retried at once if its receiver
     * still reports it as early.
     *
     * @param route empty: of all routes
     * @return the number of tasks affected
     */
    int arrived(String bizId, Optional<String> route);
}
