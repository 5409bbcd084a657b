package tallygate.gateway.cli.bench;

import java.util.List;

/**
 * The results of a run. Component names are the fields of the command's JSON, so they cannot change. Fields ending in
 * {@code Micros} are CPU time per callback, except for percentiles and commit times, which are latencies.
 *
 * @param valid false if a measurement went wrong; {@code reasons} says how
 * @param caveats why the figures may be lower than on a quiet machine
 * @param intake acknowledging only, over the usual number of connections
 * @param intakeWide the same over more connections
 */
record BenchResult(
        boolean valid,
        List<String> reasons,
        List<String> caveats,
        Box box,
        Intake intake,
        Intake intakeWide,
        Through through,
        Lone lone,
        ServerSettings settings,
        List<String> advice) {
    BenchResult {

        reasons = List.copyOf(reasons);
        caveats = List.copyOf(caveats);
        advice = List.copyOf(advice);
    }

    /** The machine. */
    record Box(int cores, String java, String database, String disk) {}

    /**
     * Receiving and acknowledging signed callbacks while nothing is delivered.
     *
     * @param batchRows the average number of rows per commit
     * @param othersCores the CPU cores that unrelated processes used meanwhile
     */
    record Intake(
            long perSecond,
            double gatewayMicros,
            double databaseMicros,
            int connections,
            double batchRows,
            long commitMicros,
            double generatorMicros,
            long p50Micros,
            long p99Micros,
            double othersCores) {}

    /**
     * Receiving and delivering at the same time. CPU times are per acknowledged callback and cover both.
     *
     * @param donePerSecond events that were booked and, unless another event carries their effect, delivered and marked
     *     done
     * @param sentMinor the net amount acknowledged since the start
     * @param receivedMinor the receiver's sum; the run fails unless it reaches that amount
     */
    record Through(
            long perSecond,
            double donePerSecond,
            double gatewayMicros,
            double databaseMicros,
            int connections,
            double othersCores,
            long sentMinor,
            long receivedMinor) {}

    /** One callback at a time: the median time until its acknowledgement, and the mean time of its durable insert. */
    record Lone(long acknowledgedMicros, long insertMicros) {}
}
