package tallygate.gateway.worker.queue;

import java.util.function.LongSupplier;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.worker.SimBreaker;
import tallygate.gateway.worker.dispatch.TaskDispatcher;
import tallygate.gateway.worker.limit.ReceiverSignal;

/** A call that is under way on this node. */
public final class SimCall {
    private final InFlightTask inFlight;
    private final TaskDispatcher dispatcher;
    private final SimBreaker breaker;
    private final LongSupplier nanos;
    private boolean hasEnded;

    public SimCall(InFlightTask inFlight, TaskDispatcher dispatcher, SimBreaker breaker, LongSupplier nanos) {
        this.inFlight = inFlight;
        this.dispatcher = dispatcher;
        this.breaker = breaker;
        this.nanos = nanos;
    }

    void ends(Outcome outcome) {
        if (!hasEnded) {
            hasEnded = true;
            if (inFlight.isAbandoned) {
                breaker.gaveUp();
            } else if (inFlight.hasPermit && inFlight.phase == InFlightTask.Phase.RUNNING) {
                breaker.ended(ReceiverSignal.of(outcome), nanos.getAsLong());
            }
            dispatcher.afterCall(inFlight, outcome);
        }
    }

    public void interrupted() {
        ends(new Outcome.Unknown(Sentence.verbatim("interrupted")));
    }
}
