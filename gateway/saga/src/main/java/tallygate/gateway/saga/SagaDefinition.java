package tallygate.gateway.saga;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * One version of a saga's steps. A running saga keeps the version it started with. The <i>pivot</i> is the step after
 * which the saga cannot roll back, such as shipping. The business id is the order number.
 *
 * @param timeLimit for the forward phase; compensation has no limit
 * @param lock what happens when two sagas are about the same business id
 */
public record SagaDefinition(String name, int version, Duration timeLimit, Lock lock, List<Step> steps) {
    static final int STEPS_MAX = 50;

    /** Mutual exclusion between sagas with the same business id. */
    public enum Lock {
        /** They may run concurrently. */
        NONE,
        /** The second waits until the first has ended. */
        WAIT,
        /** The second is not started. */
        REFUSE
    }

    public SagaDefinition {
        steps = List.copyOf(steps);
        if (version < 1 || !timeLimit.isPositive()) {
            throw new IllegalArgumentException(
                    "saga " + name + ": the version is at least 1 and the time limit above 0");
        }
        requireOrder(name, steps);
        requireCompensations(name, steps);
    }

    private static void requireOrder(String name, List<Step> steps) {
        if (steps.isEmpty() || steps.size() > STEPS_MAX) {
            throw new IllegalArgumentException("saga " + name + " has 1.." + STEPS_MAX + " steps, not " + steps.size());
        }
        if (steps.stream().map(Step::name).distinct().count() < steps.size()) {
            throw new IllegalArgumentException("saga " + name + " has two steps with the same name");
        }
        int stage = 0;
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            if (step.seq() != i + 1 || step.stage() < stage || step.stage() > stage + 1) {
                throw new IllegalArgumentException("saga " + name + ": step " + step.name() + " is out of order");
            }
            stage = step.stage();
        }
    }

    private static void requireCompensations(String name, List<Step> steps) {
        List<Step> pivots = steps.stream().filter(Step::isPivot).toList();
        if (pivots.size() > 1) {
            throw new IllegalArgumentException("saga " + name + " has more than one pivot");
        }
        int last = pivots.isEmpty() ? Integer.MAX_VALUE : pivots.getFirst().stage();
        for (Step step : steps) {
            if (step.stage() < last
                    && !step.awaitsPayment()
                    && step.operations().compensation().isEmpty()) {
                throw new IllegalArgumentException("saga " + name + ": step " + step.name()
                        + " has no compensation, which only the pivot and the steps after it may lack");
            }
            if (step.stage() == last && !step.isPivot()) {
                throw new IllegalArgumentException("saga " + name + ": step " + step.name()
                        + " runs at the same time as the pivot, which runs alone");
            }
        }
    }

    public Step step(int seq) {
        return steps.get(seq - 1);
    }

    /** The steps that the saga has not begun. */
    public List<Step> stepsAhead(SagaSnapshot saga) {
        return steps.stream()
                .filter(step -> saga.entry(Direction.FORWARD, step.seq()).isEmpty())
                .toList();
    }

    public Optional<Step> paymentStep() {
        return steps.stream().filter(Step::awaitsPayment).findFirst();
    }

    /** The saga's age without its wait for the payment, which is what the time limit covers. Zero while it waits. */
    public Duration workingTime(SagaSnapshot saga) {
        Optional<SagaLogEntry> wait = paymentStep().flatMap(step -> saga.entry(Direction.FORWARD, step.seq()));
        if (wait.isEmpty()) {
            return saga.age();
        }
        return switch (wait.get().status()) {
            // If an operator has skipped the wait, its length is not known.
            case DONE -> wait.get().waited().map(saga.age()::minus).orElse(Duration.ZERO);
            case FAILED ->
                Collections.max(List.of(
                        Duration.ZERO,
                        saga.age().minus(step(wait.get().seq()).paymentWait().orElseThrow())));
            case SENT, UNKNOWN, COMPENSATED, COMPENSATION_FAILED -> Duration.ZERO;
        };
    }

    public boolean isLate(SagaSnapshot saga) {
        return workingTime(saga).compareTo(timeLimit) > 0;
    }

    public Optional<Step> pivot() {
        return steps.stream().filter(Step::isPivot).findFirst();
    }

    /** The pivot's request, once its send is recorded. */
    public Optional<SagaLogEntry> pivotEntry(SagaSnapshot saga) {
        return pivot().flatMap(pivot -> saga.entry(Direction.FORWARD, pivot.seq()));
    }

    /**
     * False if a failed saga must be held for an operator instead: its pivot is done, or may have run and has no
     * compensation; a database restore has left it in a {@link RestoreDoubt}; or a participant asks for an operator.
     */
    public boolean mayRollBack(SagaSnapshot saga) {
        if (saga.entries().values().stream()
                .anyMatch(entry -> RestoreDoubt.hasFailed(entry) || entry.awaitsOperator())) {
            return false;
        }
        Optional<SagaLogEntry> entry = pivotEntry(saga).filter(SagaLogEntry::mayHaveRun);
        return entry.isEmpty()
                || (entry.get().status() != StepStatus.DONE
                        && pivot().flatMap(step -> step.operations().compensation())
                                .isPresent());
    }

    public boolean isPivotDone(SagaSnapshot saga) {
        return pivotEntry(saga)
                .filter(entry -> entry.status() == StepStatus.DONE)
                .isPresent();
    }

    /** The delay before a rejected compensation is retried. */
    public Duration compensationDelay(int seq, int attempts) {
        return step(seq).rules().backward().beforeRetry(attempts, Duration.ZERO);
    }
}
