package tallygate.callback.saga;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs steps in the gateway's process. They are loaded from the class path with {@link ServiceLoader}. */
public final class LocalParticipant implements Participant {
    /** A local step. It may run more than once, so it must be idempotent. */
    public interface LocalStep {
        /** What {@code action} or {@code compensation} of a step names. */
        String name();

        /**
         * Runs on a virtual thread.
         *
         * @throws InterruptedException when the step's timeout passes or the node stops
         */
        Reply run(StepCall call) throws InterruptedException;
    }

    private final Map<String, LocalStep> steps;

    public LocalParticipant(Iterable<LocalStep> steps) {
        Map<String, LocalStep> byName = new HashMap<>();
        for (LocalStep step : steps) {
            if (byName.put(step.name(), step) != null) {
                throw new IllegalArgumentException("two local steps are called " + step.name());
            }
        }
        this.steps = Map.copyOf(byName);
    }

    /** Loads the steps on the class path. */
    public static LocalParticipant found() {
        return new LocalParticipant(ServiceLoader.load(LocalStep.class));
    }

    @Override
    public Reply send(StepCall call) throws InterruptedException {
        LocalStep step = steps.get(call.operation());
        return step == null
                ? new Reply.Later("no local step is called " + call.operation(), Duration.ZERO)
                : runWithTimeout(step, call);
    }

    private static Reply runWithTimeout(LocalStep step, StepCall call) throws InterruptedException {
        var task = new FutureTask<>(() -> step.run(call));
        Thread.ofVirtual().start(task);
        try {
            return task.get(call.timeout().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            return new Reply.Unknown("the local step did not finish within " + call.timeout());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException thrown
                    ? thrown
                    : new IllegalStateException("local step " + step.name() + " failed", e);
        } finally {
            task.cancel(true);
        }
    }

    @Override
    public Reply ask(StepCall call) {
        return new Reply.Unknown("local steps have no status query");
    }
}
