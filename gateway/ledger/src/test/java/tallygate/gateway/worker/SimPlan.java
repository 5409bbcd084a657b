package tallygate.gateway.worker;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The size and fault rates of one simulation run, derived from its seed.
 *
 * @param hasRules enables breaker, ordering, lane pauses and probes; only in some runs, because they are slow
 */
public record SimPlan(
        long seed,
        int nodes,
        int events,
        Duration lease,
        Duration chaos,
        boolean isNodeZeroSteady,
        boolean hasRules,
        Map<Fault, Double> faults,
        Map<Behaviour, Integer> behaviours) {

    /** Injectable faults. Each rate is a probability per opportunity. */
    public enum Fault {
        CRASH,
        /** The process pauses while its monotonic clock continues. */
        PAUSE,
        /** The machine is suspended, including its monotonic clock. */
        STALL,
        DRAIN,
        STORE_TRANSIENT,
        STORE_UNAVAILABLE,
        /** The answer to a commit is lost; the commit is done, not done, or done later. */
        STORE_UNKNOWN,
        /** No node reaches the store for a while. */
        STORE_OUTAGE,
        STORE_SLOW,
        /** Nodes share a number, so that they make equal ids for different events. */
        ID_CLASH,
        /** An event comes again with other content. */
        OTHER_CONTENT,
        /** The acknowledgement does not reach the provider, which sends again. */
        ACK_LOST
    }

    /** What a receiver does with a call. */
    public enum Behaviour {
        DONE,
        REFUSES,
        APPLIES_AND_DROPS,
        /** Says done and has done nothing. */
        LIES,
        DROPS,
        EARLY,
        UNDEPLOYED,
        NEVER_ANSWERS,
        PERMANENT,
        /** The process dies while it runs this task. */
        KILLS
    }

    static SimPlan draw(long seed) {
        var random = new SplittableRandom(seed);
        var faults = new EnumMap<Fault, Double>(Fault.class);
        int mode = random.nextInt(10);
        if (mode == 1 || mode == 2) {
            faults.put(Fault.values()[random.nextInt(Fault.values().length)], rate(random));
        } else if (mode > 2) {
            for (Fault fault : Fault.values()) {
                if (random.nextInt(5) < 2) {
                    faults.put(fault, rate(random));
                }
            }
        }
        var behaviours = new EnumMap<Behaviour, Integer>(Behaviour.class);
        behaviours.put(Behaviour.DONE, 10);
        for (Behaviour behaviour : Behaviour.values()) {
            if (behaviour != Behaviour.DONE && random.nextInt(3) == 0) {
                behaviours.put(behaviour, 1 + random.nextInt(behaviour == Behaviour.KILLS ? 2 : 10));
            }
        }
        boolean hasRules = random.nextInt(4) == 0;
        if (!hasRules) {
            behaviours.remove(Behaviour.LIES);
        }
        boolean isLong = random.nextInt(40) == 0;
        if (isLong) {
            // Long enough for a task to kill one node after the other.
            behaviours.put(Behaviour.KILLS, 5 + random.nextInt(50));
        }
        return new SimPlan(
                seed,
                1 + random.nextInt(3),
                1 + random.nextInt(5),
                Duration.ofMillis(1000L + random.nextInt(3) * 500L),
                Duration.ofMillis(500 + random.nextInt(isLong ? 40_000 : 5000)),
                random.nextInt(3) == 0,
                hasRules,
                faults,
                behaviours);
    }

    /** From one in a hundred to nearly half, small ones more often. */
    private static double rate(SplittableRandom random) {
        return 0.01 * Math.pow(45, random.nextDouble());
    }

    boolean strikes(Fault fault, SplittableRandom random) {
        Double rate = faults.get(fault);
        return rate != null && random.nextDouble() < rate;
    }

    public Behaviour behave(SplittableRandom random) {
        int sum = behaviours.values().stream().mapToInt(Integer::intValue).sum();
        int at = random.nextInt(sum);
        for (Map.Entry<Behaviour, Integer> entry : behaviours.entrySet()) {
            at -= entry.getValue();
            if (at < 0) {
                return entry.getKey();
            }
        }
        throw new IllegalStateException("weights do not add up");
    }
}
