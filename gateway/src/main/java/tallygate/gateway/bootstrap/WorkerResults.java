package tallygate.gateway.bootstrap;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tallygate.callback.Outcome;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.worker.Worker;

/** Passes results to the worker, which is made after its handlers. Until then they are to be redelivered. */
record WorkerResults(Supplier<Optional<Worker>> worker, BooleanSupplier isRestored) implements LateResults {
    @Override
    public boolean isPaused() {
        return isRestored.getAsBoolean();
    }

    private LateResults target() {
        return worker.get().<LateResults>map(Worker::results).orElse((_, _, _) -> LateResults.Settlement.AGAIN_LATER);
    }

    @Override
    public LateResults.Settlement settle(long taskId, OptionalInt deliveryNumber, Outcome outcome) {
        return target().settle(taskId, deliveryNumber, outcome);
    }

    @Override
    public List<LateResults.Settlement> settleAll(List<LateResults.Result> results) {
        return target().settleAll(results);
    }

    @Override
    public Map<Long, Outcome> findSettled(Map<Long, Integer> waiting) {
        return target().findSettled(waiting);
    }
}
