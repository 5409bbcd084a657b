package tallygate.gateway.stepped.direct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.SteppedNode;
import tallygate.gateway.stepped.direct.ProviderHistory.Sender;

/**
 * Plays each history twice: straight to a shop, and through the gateway with recovery on, on the routes that {@code init} writes. The
 * shop behind the gateway must not end worse unreported. Where a probe asks its database, each payment that it has accepted without
 * booking it must be reported, and no other. Now and then the node is killed between committing an event's outcome and
 * sending its next relative.
 * {@code -Dshop.seed=N} sets the first seed, and {@code -Dshop.seeds} their number.
 */
@Tag("slow")
class NeverWorseSimulationTest {
    private static final Logger log = LoggerFactory.getLogger(NeverWorseSimulationTest.class);
    private static final long FIRST_SEED = Long.getLong("shop.seed", 0);
    private static final int SEEDS = Integer.getInteger("shop.seeds", Integer.getInteger("sim.histories", 1_200) / 15);

    /** Histories share a gateway and its clock, each with an account and a route of its own. */
    private static final int SEEDS_PER_GATEWAY = 40;

    /** The share of orders that end right in a long run. With a direct webhook, it is 0.79. */
    private static final double RIGHT_SHARE = 0.89;

    /** How far below that a run may end by chance: 8 points with 80 seeds, and 1.6 with 2,000. */
    private static final double SAMPLING_MARGIN = 0.7 / Math.sqrt(SEEDS);

    private static final Duration TICK = Duration.ofMinutes(4);

    /** One tick in so many makes the node die at its next such moment. */
    private static final int TICKS_PER_KILL = 6;

    private final Map<String, String> routes = new HashMap<>();
    private final List<String> probeFaults = new ArrayList<>();
    private int unbookedPayments;
    private int lostTurns;

    @TempDir
    Path folder;

    @Test
    @Tag("full")
    void aShopBehindTheGatewayNeverEndsWorse() throws Exception {
        List<Verdict> verdicts = new ArrayList<>();
        for (long first = FIRST_SEED; first < FIRST_SEED + SEEDS; first += SEEDS_PER_GATEWAY) {
            verdicts.addAll(play(LongStream.range(first, Math.min(first + SEEDS_PER_GATEWAY, FIRST_SEED + SEEDS))
                    .mapToObj(ProviderHistory::of)
                    .toList()));
        }
        long right = verdicts.stream().filter(Verdict::isRight).count();
        long rightDirectly = verdicts.stream().filter(Verdict::isRightDirectly).count();
        long rightAndOutOfOrder = verdicts.stream()
                .filter(order -> order.isRight() && order.isOutOfOrder())
                .count();
        log.warn(
                "orders={} rightDirectly={} right={} wrongAndReported={} rightAndReported={} rightAndOutOfOrder={}"
                        + " unbooked={} lostTurns={}",
                verdicts.size(),
                rightDirectly,
                right,
                verdicts.stream()
                        .filter(order -> !order.isRight() && order.isReported())
                        .count(),
                verdicts.stream()
                        .filter(order -> order.isRight() && order.isReported())
                        .count(),
                rightAndOutOfOrder,
                unbookedPayments,
                lostTurns);
        assertThat(probeFaults).isEmpty();
        assertThat(verdicts.stream().flatMap(order -> order.faults().stream()).collect(Collectors.joining("\n")))
                .isEmpty();
        // A gateway that reported orders instead of getting them right would have no faults. A replay of a few seeds is
        // too small a sample.
        if (SEEDS >= SEEDS_PER_GATEWAY) {
            assertThat(unbookedPayments).isPositive();
            assertThat(lostTurns).isPositive();
            assertThat((double) right / verdicts.size())
                    .as("the share of right orders")
                    .isGreaterThanOrEqualTo(RIGHT_SHARE - SAMPLING_MARGIN);
            assertThat(right).as("right orders, against a direct webhook").isGreaterThan(rightDirectly);
            assertThat((double) rightAndOutOfOrder / right)
                    .as("the share of right orders with an out-of-order report")
                    .isLessThanOrEqualTo(0.05);
        }
    }

    private List<Verdict> play(List<ProviderHistory> histories) throws Exception {
        Path home = Files.createTempDirectory(folder, "gateway");
        Files.writeString(home.resolve("paypal.pem"), ProviderMessages.PAYPAL_KEY.publicKey());
        String idle = """
            endpoints: [{ name: idle, provider: stripe, secrets: [SECRET], route: idle }]
            routes: { idle: { handler: { kind: log } } }
            """;
        try (var gateway = new SteppedGateway(home, idle)) {
            gateway.execute(ShopDatabase.TABLE);
            List<SimulatedAccount> accounts = new ArrayList<>();
            var endpoints = new StringBuilder("endpoints:\n");
            var ownRoutes = new StringBuilder("routes:\n");
            var statements = new StringBuilder("statements:\n");
            for (ProviderHistory history : histories) {
                var account = new SimulatedAccount(history, gateway);
                accounts.add(account);
                account.begin(ProviderHistory.YESTERDAY);
                account.sendWebhooks();
                account.begin(0);
                endpoints.append(account.endpoint());
                ownRoutes.append(route(history)).append(account.probe());
                statements.append(
                        "  %s: { format: stripe, recover: statement, fetch: 'off' }\n".formatted(history.account()));
            }
            gateway.writeConfig("" + endpoints + ownRoutes + statements);
            gateway.restart();
            accounts.forEach(SimulatedAccount::reconcileYesterday);
            var kills = new SplittableRandom(histories.getFirst().seed());
            for (int tick = 1; tick < Play.TICKS; tick++) {
                if (kills.nextInt(TICKS_PER_KILL) == 0) {
                    gateway.node().lose(kills.nextBoolean() ? SteppedNode.Loss.WAKE_UP : SteppedNode.Loss.LEASE);
                }
                gateway.pass(TICK);
                for (SimulatedAccount account : accounts) {
                    account.begin(tick);
                }
                gateway.runDueJobs();
                for (SimulatedAccount account : accounts) {
                    account.sendWebhooks();
                }
                gateway.runDueJobs();
                killIfATurnIsLost(gateway);
                for (SimulatedAccount account : accounts) {
                    account.bookPayments();
                }
            }
            for (int step = 0; step < 10; step++) {
                gateway.pass(Duration.ofMinutes(6));
                gateway.runDueJobs();
                killIfATurnIsLost(gateway);
                for (SimulatedAccount account : accounts) {
                    account.bookPayments();
                }
            }
            gateway.runUntilIdle();

            assertThat(gateway.command("ledger", "verify").exit()).isZero();
            List<Verdict> verdicts = new ArrayList<>();
            for (SimulatedAccount account : accounts) {
                verdicts.addAll(account.verdicts());
                probeFaults.addAll(account.probeFaults());
                unbookedPayments += account.unbookedPayments();
            }
            // A long run shows its faults as it goes.
            verdicts.forEach(order -> order.faults().forEach(log::error));
            return verdicts;
        }
    }

    private void killIfATurnIsLost(SteppedGateway gateway) throws InterruptedException {
        if (gateway.node().lostTurns() > 0) {
            lostTurns += gateway.node().lostTurns();
            gateway.crashAndRestart();
        }
    }

    /** What {@code init} writes for the history's provider and kind of shop, under the name of its account. */
    private String route(ProviderHistory history) throws IOException {
        Sender provider = history.provider();
        String format = history.isPlugin() ? "original" : "envelope";
        if (!routes.containsKey(provider + format)) {
            Path file = Files.createTempDirectory(folder, "init").resolve("tallygate.yaml");

            var result = TestCommands.run(
                    "init",
                    "--provider",
                    provider.id,
                    "--format",
                    format,
                    "--forward-to",
                    "http://127.0.0.1:9/",
                    "--config",
                    file.toString());
            assertThat(result.exit()).as(result.err()).isZero();
            routes.put(
                    provider + format,
                    Files.readString(file)
                            .replaceFirst("(?s).*\nroutes:\n[^\n]*\n(.*?\n)\n.*", "$1")
                            .replace("${file:secrets/receiver}", "SECRET"));
        }
        return "  " + history.account() + ":\n"
                + routes.get(provider + format)
                        .replace("http://127.0.0.1:9/", "RECEIVER/shop/" + history.account() + "/");
    }
}
