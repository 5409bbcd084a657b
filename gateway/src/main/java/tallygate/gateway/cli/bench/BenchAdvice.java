package tallygate.gateway.cli.bench;

import static tallygate.gateway.cli.support.Terminal.message;

import java.util.ArrayList;
import java.util.List;

/** Derives tuning advice from benchmark results. */
final class BenchAdvice {
    private static final double WRITER_RATIO_MIN = 0.7;
    private static final double COST_MICROS_MAX = 130;
    private static final double SINGLE_CALLBACK_RATIO_MAX = 1.5;
    private static final long SLOW_COMMIT_MICROS = 5_000;
    private static final long FAST_COMMIT_MICROS = 150;
    private static final long PICKUP_MICROS_MAX = 10_000;
    private static final long PICKUP_LOADED_MICROS_MAX = 50_000;
    private static final long SECONDS_PER_DAY = 86_400;

    private BenchAdvice() {}

    record Measurements(
            long donePerSecond,
            BenchResult.Intake intake,
            BenchResult.Raw single,
            BenchResult.Lone lone,
            List<PickupBenchmark.Result> pickup,
            ServerSettings settings,
            boolean isDatabaseLocal) {}

    static List<String> of(Measurements measured) {
        var advice = new ArrayList<String>();
        disk(measured.single(), advice);
        server(measured, advice);
        intake(measured, advice);
        work(measured.pickup(), advice);
        advice.add(message("bench.advice.capacity", measured.donePerSecond()));
        return advice;
    }

    private static void disk(BenchResult.Raw single, List<String> advice) {
        if (single.commitMicros() > SLOW_COMMIT_MICROS) {
            advice.add(message("bench.advice.slow-disk", single.commitMicros()));
        }
        if (single.commitMicros() > 0 && single.commitMicros() < FAST_COMMIT_MICROS) {
            advice.add(message("bench.advice.fast-disk", single.commitMicros()));
        }
    }

    /** Durability first: a server that does not sync is fast and loses acknowledged payments. */
    private static void server(Measurements measured, List<String> advice) {
        ServerSettings settings = measured.settings();
        if (!settings.syncsEachCommit()) {
            advice.add(message("bench.advice.flush"));
        }
        if (!settings.binlogIsSynced()) {
            advice.add(message("bench.advice.binlog"));
        }
        long tasks = settings.tasksInPool();
        long daily = measured.intake().perSecond() / 2 * SECONDS_PER_DAY;
        if (tasks > 0 && daily > 0 && tasks / daily < 1) {
            advice.add(message(
                    "bench.advice.buffer-pool",
                    settings.bufferPoolBytes() >> 20,
                    tasks / 1_000_000,
                    settings.indexBytesEach()));
        }
    }

    private static void work(List<PickupBenchmark.Result> pickup, List<String> advice) {
        for (PickupBenchmark.Result result : pickup) {
            long limit = result.perSecond() <= 300 ? PICKUP_MICROS_MAX : PICKUP_LOADED_MICROS_MAX;
            if (result.p95Micros() > limit) {
                advice.add(message("bench.advice.pickup", result.p95Micros() / 1_000, result.perSecond()));
            }
        }
    }

    private static void intake(Measurements measured, List<String> advice) {
        BenchResult.Intake intake = measured.intake();
        BenchResult.Lone lone = measured.lone();
        if (intake.writerRatio() < WRITER_RATIO_MIN) {
            advice.add(message("bench.advice.writer", intake.writerRatio()));
        }
        if (measured.isDatabaseLocal() && intake.gatewayMicros() + intake.databaseMicros() > COST_MICROS_MAX) {
            advice.add(message("bench.advice.cost", Math.round(intake.gatewayMicros() + intake.databaseMicros())));
        }
        if (lone.ratio() > SINGLE_CALLBACK_RATIO_MAX) {
            advice.add(message("bench.advice.network", lone.ratio()));
        }
        if (intake.batchRows() < 4 && intake.perSecond() > 1_000) {
            advice.add(message("bench.advice.batch", intake.batchRows()));
        }
    }
}
