package tallygate.callback.saga;

import java.time.Duration;

/** A saga participant. Calls are delivered at least once, so it must deduplicate them. */
public interface Participant extends AutoCloseable {
    /**
     * Runs a step or undoes it. On a virtual thread; may block up to the call's timeout.
     *
     * @throws InterruptedException when the node stops; what was sent may have arrived
     */
    Reply send(StepCall call) throws InterruptedException;

    /**
     * Queries the status of a request.
     *
     * @throws InterruptedException on shutdown
     */
    Reply ask(StepCall call) throws InterruptedException;

    /**
     * The maximum duration of one call, which the saga's lease must cover.
     *
     * @param ceiling of the step's timeout
     */
    default Duration longestCall(Duration ceiling) {
        return ceiling;
    }

    @Override
    default void close() {}

    /** Whether its {@link Reply.Accepted} only says that a broker has the request, not that the step is running. */
    default boolean isBehindBroker() {
        return false;
    }
}
