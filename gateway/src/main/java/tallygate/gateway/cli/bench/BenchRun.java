package tallygate.gateway.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Runs the measurements one after the other, so that they do not compete for the machine. */
final class BenchRun {

    private static final int WARMUP_ROUNDS = 4;
    private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(5);

    private final Path home;
    private final Path directory;
    private final BenchDatabase database;
    private final BenchPlan plan;
    private final LoadTools tools;
    private final LoadGenerator load;
    private final Validity validity = new Validity();

    BenchRun(Path home, Path directory, BenchDatabase database, BenchPlan plan, LoadTools tools, LoadGenerator load) {
        this.home = home;
        this.directory = directory;
        this.database = database;
        this.plan = plan;
        this.tools = tools;
        this.load = load;
    }

    BenchResult run() throws InterruptedException {
        try (LoadTools.Server downstream = tools.server(List.of("downstream", "--answer", "ok"));
                var receiver = new BenchReceiver(downstream.port());
                var gateway = BenchGateway.start(home, directory.resolve("node"), database, downstream.port())) {
            SequencedMap<String, Long> watched = new LinkedHashMap<>();
            watched.put("gateway", gateway.pid());
            watched.put("downstream", downstream.pid());
            watched.put("bench", ProcessHandle.current().pid());

            // Warms up the JIT compiler.
            for (int round = 0; round < WARMUP_ROUNDS; round++) {
                load.gateway(gateway, plan.connections(), watched);
            }
            BenchResult.Through through = measureWholeJob(gateway, receiver, watched);

            // From here on the receiver hangs, so that only intake is measured. One more round warms that path up.
            receiver.hang();
            load.gateway(gateway, plan.connections(), watched);
            BenchResult.Intake narrow = measureIntake(gateway, plan.connections(), watched);
            BenchResult.Intake wide = measureIntake(gateway, plan.wide(), watched);
            BenchResult.Intake single = measureIntake(gateway, 1, watched);

            var lone = new BenchResult.Lone(single.p50Micros(), single.commitMicros());
            ServerSettings settings = ServerSettings.read(database, tools);
            return new BenchResult(
                    validity.reasons().isEmpty(),
                    validity.reasons(),
                    validity.caveats(database.pid().isPresent()),
                    box(),
                    narrow,
                    wide,
                    through,
                    lone,
                    settings,
                    BenchAdvice.of(Math.round(through.donePerSecond()), lone, settings));
        }
    }

    private BenchResult.Intake measureIntake(BenchGateway gateway, int connections, SequencedMap<String, Long> watched)
            throws InterruptedException {
        Commits before = Commits.of(gateway);
        LoadResult drive = load.gateway(gateway, connections, watched);
        Commits after = Commits.of(gateway);
        double commits = Math.max(1, after.count() - before.count());
        validity.record("intake", drive);
        return new BenchResult.Intake(
                drive.perSecond(),
                drive.micros(),
                drive.databaseMicros(),
                drive.connections(),
                round1((after.rows() - before.rows()) / commits),
                Math.round((after.seconds() - before.seconds()) * 1e6 / commits),
                drive.generatorMicros(),
                drive.p50Micros(),
                drive.p99Micros(),
                drive.othersCores());
    }

    /** The totals of a gateway's inserts since its start. */
    private record Commits(double count, double rows, double seconds) {
        static Commits of(BenchGateway gateway) throws InterruptedException {
            return new Commits(
                    gateway.metric("tallygate_commit_batch_rows_count", ""),
                    gateway.metric("tallygate_commit_batch_rows_sum", ""),
                    gateway.metric("tallygate_commit_time_seconds_sum", ""));
        }
    }

    private BenchResult.Through measureWholeJob(
            BenchGateway gateway, BenchReceiver receiver, SequencedMap<String, Long> watched)
            throws InterruptedException {
        awaitDelivered(gateway, receiver);
        double storedBefore = stored(gateway);
        LoadResult drive = load.gateway(gateway, plan.connections(), watched);
        Duration elapsed = plan.whole().plus(awaitDelivered(gateway, receiver));
        validity.record("whole job", drive);
        return new BenchResult.Through(
                drive.perSecond(),
                round1((stored(gateway) - storedBefore) * 1000 / elapsed.toMillis()),
                drive.micros(),
                drive.databaseMicros(),
                drive.connections(),
                drive.othersCores(),
                load.amountMinor(),
                receiver.sums().amountMinor());
    }

    /** Returns how long it took until the receiver had the amount sent and every delivery was marked done. */
    private Duration awaitDelivered(BenchGateway gateway, BenchReceiver receiver) throws InterruptedException {
        long start = System.nanoTime();
        for (BenchReceiver.Sums sums = receiver.sums();
                sums.amountMinor() != load.amountMinor() || done(gateway) < sums.requests();
                sums = receiver.sums()) {
            if (System.nanoTime() - start > DRAIN_TIMEOUT.toNanos()) {
                throw new BenchException(
                        "after %d minutes the receiver has %d of the %d minor units sent, and %.0f of %d deliveries are done"
                                .formatted(
                                        DRAIN_TIMEOUT.toMinutes(),
                                        sums.amountMinor(),
                                        load.amountMinor(),
                                        done(gateway),
                                        sums.requests()));
            }
            Thread.sleep(50);
        }
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private BenchResult.Box box() throws InterruptedException {
        JsonNode version =
                database.query(tools, "SELECT VERSION() AS v").path(0).path("v");
        try {
            return new BenchResult.Box(
                    Runtime.getRuntime().availableProcessors(),
                    Runtime.version().toString(),
                    version.asText(),
                    Files.getFileStore(directory).type());
        } catch (IOException e) {
            throw new BenchException("the disk of " + directory + " is unknown: " + e, e);
        }
    }

    private static double stored(BenchGateway gateway) throws InterruptedException {
        return gateway.metric("tallygate_events_stored_total", "");
    }

    private static double done(BenchGateway gateway) throws InterruptedException {
        return gateway.metric("tallygate_work_total", "outcome=\"done\"");
    }

    private static double round1(double value) {
        return Math.round(value * 10) / 10.0;
    }
}
