package tallygate.gateway.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** Drives the load tools. Each run has its own seed, so no two runs send the same events. */
final class LoadGenerator {
    private static final String SECRET = "SECRET";
    private static final int FEED_PER_SECOND_FIRST = 4_000;
    /**
     * The feed's size against the best rate so far. It also covers the step from whole jobs to acknowledgements only.
     */
    private static final int FEED_HEADROOM = 3;
    /** As many as fit the direct memory that the load tools get. */
    private static final int FEED_MAX = 600_000;

    private final LoadTools tools;
    private final BenchPlan plan;
    private final BenchDatabase database;
    private final Consumer<String> progress;
    private int seed;
    private long amountMinor;
    /** Signing a feed takes time and memory, so its size follows the rates that this machine has shown. */
    private long feedPerSecond = FEED_PER_SECOND_FIRST;

    /** @param seed of the first run */
    LoadGenerator(LoadTools tools, BenchPlan plan, BenchDatabase database, Consumer<String> progress, int seed) {
        this.tools = tools;
        this.plan = plan;
        this.database = database;
        this.progress = progress;
        this.seed = seed;
    }

    /** The HTTP baseline: a server that only responds 200. */
    LoadResult floor(int connections) throws InterruptedException {
        progress.accept("bare HTTP answers over " + connections + " connections");
        int loops = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        try (LoadTools.Server floor = tools.server(List.of("floor", "--loops", Integer.toString(loops)))) {
            List<String> arguments = timedDrive("http://127.0.0.1:" + floor.port() + "/", connections);
            arguments.addAll(List.of("--feed", "20000", "--repeat", "true", "--watch", "floor=" + floor.pid()));
            return LoadResult.of(drive(arguments), "floor");
        }
    }

    /**
     * Sends Stripe Checkout payments, with refunds and duplicates, as fast as the gateway acknowledges them.
     *
     * @param watched the pids whose CPU time is measured, by name
     */
    LoadResult gateway(BenchGateway gateway, int connections, SequencedMap<String, Long> watched)
            throws InterruptedException {
        progress.accept("signed callbacks over " + connections + " connections");
        List<String> arguments = timedDrive(gateway.url(), connections);
        long seconds = plan.whole().toSeconds();
        arguments.addAll(List.of(
                "--feed",
                Long.toString(Math.min(seconds * feedPerSecond, FEED_MAX)),
                "--checkout",
                "true",
                "--duplicates",
                "0.02"));
        watched.forEach((name, pid) -> arguments.addAll(List.of("--watch", name + "=" + pid)));
        JsonNode report = drive(arguments);
        amountMinor += report.path("amountMinor").asLong();
        JsonNode whole = report.path("whole");
        double perSecond = whole.path("books").path("sent").asLong()
                / whole.path("seconds").asDouble();
        feedPerSecond = Math.max(feedPerSecond, Math.round(FEED_HEADROOM * perSecond));
        return LoadResult.of(report, "gateway");
    }

    /** The net amount that all calls of {@link #gateway} have had acknowledged. */
    long amountMinor() {
        return amountMinor;
    }

    /**
     * Sends callbacks to several gateways at once, 30 % of them duplicates.
     *
     * @param accepted where the accepted event ids are written
     */
    Repeated duplicates(List<BenchGateway> gateways, int count, Path accepted) throws InterruptedException {
        progress.accept("three in ten callbacks repeated, to two nodes");
        List<String> arguments = new ArrayList<>(List.of("drive"));
        gateways.forEach(gateway -> arguments.addAll(List.of("--url", gateway.url())));
        arguments.addAll(List.of(
                "--count", Integer.toString(count),
                "--duplicates", "0.3",
                "--connections", Integer.toString(plan.connections()),
                "--accepted", accepted.toString()));
        LoadResult drive = LoadResult.of(drive(arguments), "gateway");
        try {
            return new Repeated(drive, new HashSet<>(Files.readAllLines(accepted)).size());
        } catch (IOException e) {
            throw new BenchException("the accepted events could not be read from " + accepted + ": " + e, e);
        }
    }

    /** @param events the number of distinct events that were accepted */
    record Repeated(LoadResult drive, long events) {}

    /** The saga baseline: sagas per second when a plain loop does their writes. */
    double rawSagas(int connections) throws InterruptedException {
        progress.accept("the writes of sagas, " + connections + " connections");
        return tools.run(
                        database.secrets(),
                        timed(connections, "raw-saga", "--url", database.url(), "--user", database.user()))
                .path("perSecond")
                .asDouble();
    }

    /** The insert baseline: a plain loop on a copy of the task table. */
    BenchResult.Raw raw(int connections, int batch) throws InterruptedException {
        progress.accept("raw inserts, " + connections + " connections × " + batch + " rows");
        List<String> arguments = timed(
                connections,
                "raw",
                "--url",
                database.url(),
                "--user",
                database.user(),
                "--table",
                "async_task",
                "--batch",
                Integer.toString(batch));
        database.pid().ifPresent(pid -> arguments.addAll(List.of("--database-pid", Long.toString(pid))));
        JsonNode raw = tools.run(database.secrets(), arguments);
        return new BenchResult.Raw(
                connections,
                batch,
                Math.round(raw.path("perSecond").asDouble()),
                raw.path("databaseMicros").asDouble(),
                raw.path("clientMicros").asDouble(),
                raw.path("commitMicros").path("p50").asLong(),
                raw.path("cpu").path("othersCores").asDouble());
    }

    /** A tool's command with the options for a timed run. */
    private List<String> timed(int connections, String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of(
                "--connections",
                Integer.toString(connections),
                "--warmup",
                plan.warmup().toSeconds() + "s",
                "--duration",
                plan.window().toSeconds() + "s"));
        return arguments;
    }

    private List<String> timedDrive(String url, int connections) {
        List<String> arguments = timed(connections, "drive", "--url", url);
        database.pid().ifPresent(pid -> arguments.addAll(List.of("--watch", "database=" + pid)));
        return arguments;
    }

    private JsonNode drive(List<String> arguments) throws InterruptedException {
        arguments.addAll(List.of("--seed", Integer.toString(seed++)));
        return tools.run(Map.of(SECRET, BenchGateway.SECRET), arguments);
    }
}
