package tallygate.gateway.cli.bench;

import static tallygate.gateway.cli.support.Terminal.message;

import java.util.ArrayList;
import java.util.List;

/** Says what a run shows about the disk and the database server's settings. */
final class BenchAdvice {
    private static final long SLOW_COMMIT_MICROS = 5_000;
    private static final long FAST_COMMIT_MICROS = 150;
    private static final long SECONDS_PER_DAY = 86_400;

    private BenchAdvice() {}

    /** Durability comes first: a server that does not sync is fast, and loses acknowledged payments. */
    static List<String> of(long donePerSecond, BenchResult.Lone lone, ServerSettings settings) {
        var advice = new ArrayList<String>();
        if (!settings.syncsEachCommit()) {
            advice.add(message("bench.advice.flush"));
        }
        if (!settings.binlogIsSynced()) {
            advice.add(message("bench.advice.binlog"));
        }
        if (lone.insertMicros() > 0 && lone.insertMicros() < FAST_COMMIT_MICROS) {
            advice.add(message("bench.advice.fast-disk", lone.insertMicros()));
        }
        if (lone.insertMicros() > SLOW_COMMIT_MICROS) {
            advice.add(message("bench.advice.slow-disk", lone.insertMicros()));
        }
        long tasks = settings.tasksInPool();
        if (tasks > 0 && tasks < donePerSecond / 2 * SECONDS_PER_DAY) {
            advice.add(message(
                    "bench.advice.buffer-pool",
                    settings.bufferPoolBytes() >> 20,
                    tasks / 1_000_000,
                    settings.indexBytesEach()));
        }
        advice.add(message("bench.advice.capacity", donePerSecond));
        return advice;
    }
}
