package tallygate.gateway.ingest;

import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;

/** The parameters of one simulation run, derived from its seed. */
public record SimPlan(long seed, int nodes, int writers, int steps, boolean areIdsShared, Map<Fault, Double> faults) {
    /** Injectable faults. Each rate is a probability per opportunity. */
    public enum Fault {
        TRANSIENT,
        UNKNOWN_LOST,
        UNKNOWN_COMMITTED,
        /** The commit completes later. */
        UNKNOWN_STUCK,
        UNAVAILABLE,
        SLOW,
        OUTAGE,
        CRASH_BEFORE_COMMIT,
        CRASH_AFTER_COMMIT,
        /** Another, older copy of the database takes over: what it lacks is lost. */
        FAILOVER,
        NUMBER_LOST
    }

    public static SimPlan draw(long seed) {
        var random = new SplittableRandom(seed);
        var faults = new EnumMap<Fault, Double>(Fault.class);
        int mode = random.nextInt(8);
        if (mode == 1) {
            faults.put(Fault.values()[random.nextInt(Fault.values().length)], rate(random));
        } else if (mode > 1) {
            for (Fault fault : Fault.values()) {
                if (random.nextInt(3) == 0) {
                    faults.put(fault, rate(random));
                }
            }
        }
        return new SimPlan(
                seed,
                1 + random.nextInt(2),
                1 + random.nextInt(2),
                20 + random.nextInt(60),
                random.nextInt(4) == 0,
                faults);
    }

    /** From two in a hundred to nearly half, small ones more often. */
    private static double rate(SplittableRandom random) {
        return 0.02 * Math.pow(22, random.nextDouble());
    }

    public boolean strikes(Fault fault, SplittableRandom random) {
        Double rate = faults.get(fault);
        return rate != null && random.nextDouble() < rate;
    }
}
