package tallygate.gateway.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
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

    private List<String> timedDrive(String url, int connections) {
        List<String> arguments = new ArrayList<>(List.of(
                "drive",
                "--url",
                url,
                "--connections",
                Integer.toString(connections),
                "--warmup",
                plan.warmup().toSeconds() + "s",
                "--duration",
                plan.window().toSeconds() + "s"));
        database.pid().ifPresent(pid -> arguments.addAll(List.of("--watch", "database=" + pid)));
        return arguments;
    }

    private JsonNode drive(List<String> arguments) throws InterruptedException {
        arguments.addAll(List.of("--seed", Integer.toString(seed++)));
        return tools.run(Map.of(SECRET, BenchGateway.SECRET), arguments);
    }
}
