package tallygate.callback.saga;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tallygate.callback.outbound.TimeoutText;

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

    /** {@link ServiceLoader} does not promise to get past a failure. */
    private static final int FAILURES_MAX = 1_000;

    private final Map<String, LocalStep> steps;
    private final List<String> problems;

    public LocalParticipant(Iterable<LocalStep> steps) {
        Map<String, LocalStep> byName = new HashMap<>();
        for (LocalStep step : steps) {
            if (byName.put(step.name(), step) != null) {
                throw new IllegalArgumentException("two local steps are called " + step.name());
            }
        }
        this.steps = Map.copyOf(byName);
        this.problems = List.of();
    }

    private LocalParticipant(Map<String, LocalStep> steps, List<String> problems) {
        this.steps = Map.copyOf(steps);
        this.problems = problems.stream().distinct().toList();
    }

    /** Loads the steps on the class path. Those that fail to load or share a name are left out; see {@link #problems}. */
    public static LocalParticipant found() {
        Map<String, LocalStep> byName = new HashMap<>();
        List<String> ambiguous = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        Iterator<LocalStep> providers = ServiceLoader.load(LocalStep.class).iterator();
        while (problems.size() < FAILURES_MAX) {
            try {
                if (!providers.hasNext()) {
                    break;
                }
                LocalStep step = providers.next();
                String type = step.getClass().getName();
                String name = Objects.requireNonNull(step.name(), type + " has no name");
                LocalStep other = byName.put(name, step);
                if (other != null) {
                    ambiguous.add(name);
                    problems.add("two local steps are called " + name + ", so neither is used: "
                            + other.getClass().getName() + " and " + type);
                }
            } catch (ServiceConfigurationError | LinkageError | RuntimeException e) {
                problems.add("a local step cannot be loaded: " + e + (e.getCause() == null ? "" : ": " + e.getCause()));
            }
        }
        ambiguous.forEach(byName::remove);
        return new LocalParticipant(byName, problems);
    }

    /** Whether a step has this name. */
    public boolean has(String name) {
        return steps.containsKey(name);
    }

    /** Why {@link #found} left steps out. */
    public List<String> problems() {
        return problems;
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
            return new Reply.Unknown("the local step did not finish within " + TimeoutText.of(call.timeout()));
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
