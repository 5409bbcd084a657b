package tallygate.gateway.saga;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** The parameters of one simulation run, derived from its seed. */
public record SagaSimPlan(
        long seed,
        int nodes,
        int sagas,
        boolean locks,
        long chaosNanos,
        SagaDefinition definition,
        boolean byMessage,
        Map<Fault, Double> faults,
        double refuses,
        boolean canUndoFail) {
    /** Injectable faults. Each rate is a probability per opportunity. */
    public enum Fault {
        CRASH,
        PAUSE,
        /** A request, result or answer is lost. */
        LOST,
        TWICE,
        /** Seconds late, behind everything that was sent after it. */
        LATE,
        /** The connection is refused. */
        REFUSED,
        STORE_UNAVAILABLE,
        /** The commit's response is lost, whether or not it succeeded. */
        STORE_UNKNOWN,
        /** The participant holds its whole share of the slots. */
        NO_ROOM
    }

    static SagaSimPlan draw(long seed) {
        var random = new SplittableRandom(seed);
        var faults = new EnumMap<Fault, Double>(Fault.class);
        int mode = random.nextInt(8);
        for (Fault fault : Fault.values()) {
            boolean isChosen = mode == 0 ? false : mode == 1 ? random.nextInt(8) == 0 : random.nextInt(5) < 3;
            if (isChosen) {
                faults.put(fault, 0.01 * Math.pow(40, random.nextDouble()));
            }
        }
        boolean isLocking = random.nextInt(3) == 0;
        return new SagaSimPlan(
                seed,
                1 + random.nextInt(2),
                1 + random.nextInt(2),
                isLocking,
                Duration.ofMillis(500 + random.nextInt(3_000)).toNanos(),
                definition(random, isLocking),
                random.nextBoolean(),
                faults,
                random.nextInt(3) == 0 ? 0 : 0.02 + random.nextDouble() * 0.4,
                random.nextInt(6) == 0);
    }

    private static SagaDefinition definition(SplittableRandom random, boolean isLocking) {
        int count = 1 + random.nextInt(4);
        int pivot = random.nextInt(3) == 0 ? 1 + random.nextInt(count) : 0;
        List<Step> steps = new ArrayList<>();
        int stage = 0;
        for (int seq = 1; seq <= count; seq++) {
            boolean isAlone = seq == pivot || seq - 1 == pivot;
            stage += stage == 0 || isAlone || random.nextInt(3) > 0 ? 1 : 0;
            steps.add(step(seq, stage, seq == pivot, pivot != 0 && seq >= pivot, random));
        }
        return new SagaDefinition(
                "order-create",
                1,
                Duration.ofSeconds(4 + random.nextInt(60)),
                isLocking ? SagaDefinition.Lock.WAIT : SagaDefinition.Lock.NONE,
                steps);
    }

    private static Step step(int seq, int stage, boolean isPivot, boolean mayLackUndo, SplittableRandom random) {
        List<Duration> pauses = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            pauses.add(Duration.ofMillis(50L << (2 * pauses.size())));
        }
        RetryDelays retry = new RetryDelays(pauses);
        RetryDelays undo =
                new RetryDelays(List.of(Duration.ofMillis(100), Duration.ofMillis(300), Duration.ofMillis(800)));
        return new Step(
                seq,
                "step" + seq,
                stage,
                isPivot,
                new Step.Operations(
                        "p" + seq,
                        "/do",
                        mayLackUndo && random.nextBoolean() ? Optional.empty() : Optional.of("/undo"),
                        random.nextBoolean() ? Optional.of("/status") : Optional.empty()),
                new Step.Rules(
                        retry,
                        undo,
                        new TimeoutRule(Duration.ofMillis(500), Duration.ofMillis(100), Duration.ofSeconds(1), 4)),
                Step.Mapping.WHOLE);
    }

    boolean strikes(Fault fault, SplittableRandom random) {
        Double rate = faults.get(fault);
        return rate != null && random.nextDouble() < rate;
    }
}
