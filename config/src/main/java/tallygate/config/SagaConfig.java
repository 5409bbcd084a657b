package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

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

    static Optional<SagaConfig> from(String name, Section section) {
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
        if (steps.getFirst().isParallel()) {
            section.warning("steps", "parallel has no effect on the first step; set it on the second");
        }
        boolean isBeforePivot = true;
        for (int i = 0; i < steps.size(); i++) {
            SagaStepConfig step = steps.get(i);
            boolean runsInParallel = step.isParallel()
                    || (i + 1 < steps.size() && steps.get(i + 1).isParallel());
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
}
