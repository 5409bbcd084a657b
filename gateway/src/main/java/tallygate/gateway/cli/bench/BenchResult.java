package tallygate.gateway.cli.bench;

import java.util.List;

/**
 * The results of a run. Component names are the fields of the command's JSON, so they cannot change. Fields ending in
 * {@code Micros} are CPU time per callback, row or task, except for percentiles and commit times, which are latencies.
 *
 * @param valid false if a measurement went wrong; {@code reasons} says how
 * @param caveats why the figures may be lower than on a quiet machine
 * @param work claiming and completing a backlog
 */
record BenchResult(
        boolean valid,
        List<String> reasons,
        List<String> caveats,
        Box box,
        Floor floor,
        Raw raw,
        WriterBenchmark.Result writer,
        VerificationBenchmark.Result verify,
        Intake intake,
        Intake intakeWide,
        Through through,
        Throughput work,
        LifecycleBenchmark.Result life,
        List<PickupBenchmark.Result> pickup,
        SagaBenchmark.Result saga,
        Lone lone,
        Duplicates duplicates,
        ServerSettings settings,
        List<String> advice) {
    BenchResult {
        pickup = List.copyOf(pickup);
        reasons = List.copyOf(reasons);
        caveats = List.copyOf(caveats);
        advice = List.copyOf(advice);
    }

    /** The machine. */
    record Box(int cores, String java, String database, String disk) {}

    /** The HTTP baseline, a server that only responds 200, at normal and high concurrency. */
    record Floor(LoadResult narrow, LoadResult wide) {}

    /** The insert baseline: a plain loop of durable multi-row inserts. */
    record Raw(
            int connections,
            int batch,
            long perSecond,
            double databaseMicros,
            double clientMicros,
            long commitMicros,
            double othersCores) {}

    /**
     * Receiving and acknowledging signed callbacks while nothing is delivered.
     *
     * @param writerRatio throughput of the writer without HTTP ÷ the insert baseline
     * @param costRatio CPU time of (HTTP baseline + verification + insert baseline) ÷ (gateway + database)
     * @param floorRatio throughput ÷ the HTTP baseline at the same concurrency
     * @param batchRows the average number of rows per commit
     */
    record Intake(
            long perSecond,
            double gatewayMicros,
            double databaseMicros,
            double writerRatio,
            double costRatio,
            int connections,
            double floorRatio,
            double batchRows,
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

    /**
     * The median latency of one callback at a time, compared with one durable insert at a time.
     *
     * @param ratio acknowledgement ÷ insert
     */
    record Lone(long acknowledgedMicros, long insertMicros, double ratio) {}

    /**
     * Deduplication across two nodes, with 30 % duplicates.
     *
     * @param reportedNew events that the nodes' metrics count as new
     * @param rows rows added to the task table
     * @param exact both equal the number of distinct events sent
     */
    record Duplicates(long perSecond, long reportedNew, long rows, long sentEvents, boolean exact) {}
}
