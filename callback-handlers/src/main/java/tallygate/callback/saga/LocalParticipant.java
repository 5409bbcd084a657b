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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.TimeoutText;

/**
 * Runs steps in the gateway's process. They are loaded from the class path with {@link ServiceLoader}.
 *
 * <p>Each call has a platform thread, since steps that compute on virtual threads would stall the whole node, and their
 * own timeouts too. The saga worker's concurrency bounds the calls that are awaited. Java cannot stop a thread, so
 * those that run past their timeout are bounded here.
 */
public final class LocalParticipant implements Participant {
    /** A local step. It may run more than once, so it must be idempotent. */
    public interface LocalStep {
        /** What {@code action} or {@code compensation} of a step names. */
        String name();

        /**
         * Runs on a platform thread, which is interrupted when the timeout passes.
         *
         * @throws InterruptedException when the step's timeout passes or the node stops
         */
        Reply run(StepCall call) throws InterruptedException;
    }

    /** Keeps the retries of one call that always hangs from blocking the step for other sagas. */
    static final int STUCK_PER_REQUEST_MAX = 2;
    /** A step starts no call while this many of its calls are running past their timeout. */
    static final int STUCK_PER_STEP_MAX = 16;

    /** {@link ServiceLoader} does not promise to get past a failure. */
    private static final int FAILURES_MAX = 1_000;

    private final Map<String, LocalStep> steps;
    private final List<String> problems;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("local-step-", 1).factory());
    /** The calls that have not returned. A cancelled one is no longer awaited. */
    private final Map<FutureTask<Reply>, StepCall> running = new ConcurrentHashMap<>();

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

    /**
     * Loads the steps on the class path. Those that fail to load or share a name are left out; see {@link #problems}.
     */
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

    /** The names of the steps' classes, sorted. */
    public List<String> classNames() {
        return steps.values().stream()
                .map(step -> step.getClass().getName())
                .sorted()
                .toList();
    }

    /** Why {@link #found} left steps out. */
    public List<String> problems() {
        return problems;
    }

    @Override
    public Reply send(StepCall call) throws InterruptedException {
        LocalStep step = steps.get(call.operation());
        return step == null
                ? new Reply.Later(Sentence.of("outcome.no-local-step", call.operation()), Duration.ZERO)
                : runWithTimeout(step, call);
    }

    private Reply runWithTimeout(LocalStep step, StepCall call) throws InterruptedException {
        List<StepCall> stuck = running.entrySet().stream()
                .filter(entry -> entry.getKey().isCancelled())
                .map(Map.Entry::getValue)
                .filter(other -> other.operation().equals(call.operation()))
                .toList();
        long ofRequest = stuck.stream()
                .filter(other ->
                        other.request().requestId().equals(call.request().requestId()))
                .count();
        if (stuck.size() >= STUCK_PER_STEP_MAX || ofRequest >= STUCK_PER_REQUEST_MAX) {
            return new Reply.Later(Sentence.of("outcome.step-busy"), Duration.ZERO);
        }
        var started = new CountDownLatch(1);
        var task = new FutureTask<>(() -> {
            started.countDown();
            return step.run(call);
        });
        running.put(task, call);
        try {
            threads.execute(() -> {
                task.run();
                running.remove(task);
            });
        } catch (OutOfMemoryError _) {
            running.remove(task);
            return new Reply.Later(Sentence.of("outcome.step-no-thread"), Duration.ZERO);
        }
        try {
            started.await();
            return task.get(call.timeout().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            return new Reply.Unknown(Sentence.of("saga-error.local-timeout", TimeoutText.of(call.timeout())));
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException thrown
                    ? thrown
                    : new IllegalStateException("local step " + call.operation() + " failed", e);
        } finally {
            task.cancel(true);
        }
    }

    @Override
    public Reply ask(StepCall call) {
        return new Reply.Unknown(Sentence.of("outcome.local-no-query"));
    }
}
