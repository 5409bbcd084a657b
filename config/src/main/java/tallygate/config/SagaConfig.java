package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.source.Paths;

/**
 * One version of a saga definition.
 *
 * @param version increases whenever the steps change; running sagas keep theirs
 * @param timeLimit applies to steps, not to compensations
 */
public record SagaConfig(String name, int version, Duration timeLimit, Lock lock, List<SagaStepConfig> steps) {
    /** What happens to a second saga with the same business id. */
    public enum Lock {
        WAIT,
        REFUSE,
        NONE
    }

    private static final Key<Integer> VERSION =
            Key.of("saga.version", Kinds.integer(1, 1_000_000)).or("1");
    private static final Key<Duration> TIME_LIMIT =
            Key.of("saga.time-limit", Kinds.duration("1s", "30d")).or("1h");
    private static final Key<Lock> LOCK =
            Key.of("saga.lock", Kinds.choice(Lock.class)).or("wait");

    static final Group GROUP = Group.of("sagas.definitions.NAME", "saga.section", VERSION, TIME_LIMIT, LOCK)
            .with(Group.Branch.list("steps", SagaStepConfig.GROUP));

    public SagaConfig {
        steps = List.copyOf(steps);
    }

    /** Whether payments continue its sagas instead of starting them. */
    public boolean awaitsPayment() {
        return steps.stream().anyMatch(step -> step.awaitPayment().isPresent());
    }

    /** The steps that call a participant. */
    public List<SagaStepConfig> calls() {
        return steps.stream().filter(step -> step.awaitPayment().isEmpty()).toList();
    }

    static Optional<SagaConfig> from(String name, Section section) {
        if (!Paths.NAME.matcher(name).matches()) {
            section.problem("is not a valid saga name; allowed: "
                    + Kinds.name().allowed().english());
        }
        int version = section.value(VERSION);
        Duration timeLimit = section.value(TIME_LIMIT);
        Lock lock = section.value(LOCK);
        List<SagaStepConfig> steps = section.list("steps", SagaStepConfig::from);
        validate(section, steps);
        return Optional.of(new SagaConfig(name, version, timeLimit, lock, steps));
    }

    private static void validate(Section section, List<SagaStepConfig> steps) {
        if (steps.isEmpty() || steps.size() > 50) {
            section.problem("steps", "must have 1 to 50 steps");
            return;
        }
        if (steps.stream().map(SagaStepConfig::name).distinct().count() < steps.size()) {
            section.problem("steps", "has duplicate step names");
        }
        if (steps.stream().filter(SagaStepConfig::isPivot).count() > 1) {
            section.problem("steps", "has more than one pivot");
        }
        if (steps.stream().filter(step -> step.awaitPayment().isPresent()).count() > 1) {
            section.problem("steps", "has more than one step with await-payment");
        }
        if (steps.getFirst().isParallel()) {
            section.warning("steps", "parallel has no effect on the first step; set it on the second");
        }
        boolean isBeforePivot = true;
        for (int i = 0; i < steps.size(); i++) {
            SagaStepConfig step = steps.get(i);
            boolean runsInParallel = step.isParallel()
                    || (i + 1 < steps.size() && steps.get(i + 1).isParallel());
            if (step.awaitPayment().isPresent()) {
                validateWait(section, step, steps.subList(0, i), runsInParallel);
                continue;
            }
            if (step.isPivot() && runsInParallel) {
                section.problem("steps", "has a step parallel to the pivot " + step.name() + ", which must run alone");
            }
            if (!isBeforePivot && step.ways().compensation().isPresent()) {
                section.warning("steps", "the compensation of step " + step.name() + " has no effect after the pivot");
            }
            isBeforePivot &= !step.isPivot();
            if (isBeforePivot && step.ways().compensation().isEmpty()) {
                section.problem(
                        "steps",
                        "has no compensation for step " + step.name()
                                + "; only the pivot and the steps after it may lack one");
            }
        }
    }

    private static void validateWait(
            Section section, SagaStepConfig step, List<SagaStepConfig> earlier, boolean runsInParallel) {
        if (runsInParallel) {
            section.problem(
                    "steps", "has a step parallel to " + step.name() + ", which awaits the payment and must run alone");
        }
        if (earlier.stream().anyMatch(SagaStepConfig::isPivot)) {
            section.problem("steps", "awaits the payment after the pivot, so an unpaid order could not roll back");
        }
        AwaitPaymentConfig wait = step.awaitPayment().orElseThrow();
        for (String pointer : List.of(wait.amount(), wait.currency())) {
            if (pointer.startsWith("/steps/")
                    && earlier.stream()
                            .noneMatch(other -> (pointer + "/").startsWith("/steps/" + other.name() + "/"))) {
                section.problem(
                        "steps",
                        "reads " + pointer + " in step " + step.name() + ", but no earlier step has that name");
            }
        }
    }
}
