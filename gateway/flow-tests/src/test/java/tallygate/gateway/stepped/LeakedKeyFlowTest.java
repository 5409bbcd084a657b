package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.stepped.SteppedGateway.CommandResult;
import tallygate.gateway.task.TaskStatus;

/** The runbook for a leaked key, where it goes beyond one delivery's state. */
@Tag("slow")
@Tag("mysql")
@Tag("T-35")
class LeakedKeyFlowTest {
    private static final String NEW_SECRET = "whsec_new0123456789";
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes:
          orders:
            handler: { kind: http, url: "RECEIVER/orders", timeout: 10m }
            retry: { schedule: [1m, 1m] }
        """;
    private static final String PLUGIN = CONFIG.replace("timeout: 10m", "format: original");

    @TempDir
    private Path folder;

    private SteppedGateway gateway;

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void start(String config) throws Exception {
        gateway = new SteppedGateway(folder, config);
        configure(config);
    }

    /** Restarts the node with this configuration, and without approvals. */
    private void configure(String config) throws Exception {
        gateway.writeConfig(config);
        Path file = gateway.configFile();
        Files.writeString(
                file, Files.readString(file).replace("server: {", "server: { management: { approvals: 'off' },"));
        gateway.restart().runUntilIdle().writeConfig(config);
    }

    private String run(String words) throws Exception {
        CommandResult result = gateway.command(words.split(" "));
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        gateway.runUntilIdle();
        return result.out();
    }

    private void pay(String order) throws Exception {
        assertThat(gateway.stripe("shop", gateway.payment(order, 5000))).isEqualTo(200);
        gateway.runUntilIdle();
    }

    private String task(String event) throws Exception {
        return gateway.column("SELECT id FROM async_task WHERE event_id = '" + event + "' ORDER BY id")
                .getFirst();
    }

    private List<String> open() throws Exception {
        return gateway.column(
                "SELECT CONCAT(kind, ' ', CONVERT(biz_id USING utf8mb4)) FROM discrepancy WHERE status = 0 ORDER BY"
                        + " biz_id");
    }

    private void requestRevocation(Instant from) throws Exception {
        run("keys revoke --endpoint shop --key secrets[0] --reason leaked --from " + from);
    }

    private void revoke() throws Exception {
        requestRevocation(gateway.now().minusSeconds(3600));
        gateway.advance(Duration.ofSeconds(12));
        assertThat(gateway.column("SELECT MIN(status) FROM key_revocation")).containsExactly("1");
    }

    private String suspects() throws Exception {
        return run("keys signed --endpoint shop --key secrets[0]");
    }

    @Test
    void aRevokedKeyIsReportedWhileTheEndpointAcceptsIt() throws Exception {
        start(CONFIG);
        revoke();
        gateway.advance(Duration.ofMinutes(2));
        assertThat(gateway.get("/").body()).contains("still accepts");

        // The new key takes over the revoked one's place in the list.
        configure(CONFIG.replace("SECRET", NEW_SECRET));
        gateway.advance(Duration.ofMinutes(10));
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("maybe-forged");
    }

    @Test
    void aSuspectWhoseVoidIsUndoneNeedsCheckingAgain() throws Exception {
        start(CONFIG);
        pay("A");
        revoke();
        configure(CONFIG.replace("SECRET", NEW_SECRET));
        run("ledger void " + task("evt_A") + " --reason forged");
        gateway.advance(Duration.ofMinutes(10));
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("maybe-forged");

        assertThat(run("ledger adjust --undo-void " + task("evt_A") + " --reason real"))
                .contains("may be forged");
        gateway.advance(Duration.ofMinutes(1));
        assertThat(gateway.get("/api/v1/alerts").body()).contains("maybe-forged");

        run("deliveries release " + task("evt_A") + " --reason real");
        gateway.advance(Duration.ofMinutes(10));
        assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("maybe-forged");
    }

    @Test
    void aResendKeepsTheFirstDeliveryInTheTimeline() throws Exception {
        start(CONFIG);
        pay("A");
        List<String> delivered = deliveryTimes("A");
        assertThat(delivered).hasSize(1);
        gateway.advance(Duration.ofMinutes(1));
        gateway.receiver().respond("/orders", 503);

        run("deliveries resend " + task("evt_A") + " --reason lost");
        assertThat(deliveryTimes("A")).isEqualTo(delivered);
        run("deliveries resolve " + task("evt_A") + " --reason found");
        assertThat(deliveryTimes("A")).isEqualTo(delivered);

        gateway.receiver().respond("/orders", 200);
        run("deliveries resend " + task("evt_A") + " --reason lost");
        assertThat(deliveryTimes("A")).hasSize(2).startsWith(delivered.getFirst());
    }

    private List<String> deliveryTimes(String order) throws Exception {
        return PlainJson.MAPPER
                .readTree(gateway.get("/api/v1/tasks/" + task("evt_" + order) + "/timeline")
                        .body())
                .findParents("kind")
                .stream()
                .filter(entry -> entry.path("kind").asText().equals("done"))
                .map(entry -> entry.path("at").asText())
                .toList();
    }

    @Test
    void aWebhookThatIsVerifiedAgainCountsForItsEndpoint() throws Exception {
        start(CONFIG.replace("SECRET", NEW_SECRET));
        assertThat(gateway.stripe("shop", gateway.payment("A", 5000))).isNotEqualTo(200);
        gateway.advance(Duration.ofSeconds(5));
        gateway.writeConfig(CONFIG);
        run("reload");
        assertThat(gateway.get("/endpoints").body()).contains("All rejected");

        run("rejected verify --endpoint shop");

        assertThat(gateway.get("/endpoints").body()).contains("Receiving").doesNotContain("All rejected");
    }

    @Test
    void anEndpointKeepsItsCountsWhenItsOldKeyIsRemoved() throws Exception {
        start(CONFIG.replace("[SECRET]", "[" + NEW_SECRET + ", SECRET]"));
        pay("A");
        for (String secrets : List.of("[SECRET]", "[" + NEW_SECRET + "]")) {
            gateway.writeConfig(CONFIG.replace("[SECRET]", secrets));
            run("reload");
        }
        assertThat(gateway.stripe("shop", gateway.payment("B", 5000))).isNotEqualTo(200);

        assertThat(gateway.get("/endpoints").body()).contains("Receiving").doesNotContain("All rejected");
        assertThat(gateway.get("/api/v1/endpoints").body()).contains("\"signed\":1");
    }

    @Test
    void stopsATaskThatANodeHadLeasedButNotStarted() throws Exception {
        start(CONFIG.replace("    retry:", "    concurrency: 1\n    retry:"));
        gateway.receiver().hold();
        pay("running");
        pay("queued");
        assertThat(gateway.taskStatuses()).containsExactly(TaskStatus.PROCESSING, TaskStatus.PROCESSING);
        gateway.addNode();

        revoke();
        assertThat(suspects()).containsPattern("running .* processing").contains("queued");
        gateway.receiver().release();
        gateway.advance(Duration.ofSeconds(30));

        assertThat(gateway.receiver().orders("/orders")).containsOnlyKeys("running");
        assertThat(suspects()).containsPattern("running .* delivered").containsPattern("queued .* held");
        run("deliveries release " + task("evt_queued") + " " + task("evt_running") + " --reason real");
        assertThat(gateway.receiver().orders("/orders")).containsOnlyKeys("running", "queued");
        assertThat(gateway.receiver().requests("/orders")).hasSize(2);
        assertThat(suspects()).contains("0 deliveries");
    }

    @Test
    void stopsAWaitingForgeryBeforeItsScanGetsThereAndKeepsItsRelease() throws Exception {
        start(CONFIG);
        pay("old");
        for (int i = 0; i < 12; i++) {
            gateway.execute("""
                INSERT INTO async_task (id, source, endpoint, route, event_id, status, payload)
                SELECT id - (%d << 22), 'other', 'other', route, CONCAT('e', id - (%1$d << 22)), 2, '{}' FROM async_task
                """.formatted(1 << i));
        }
        run("routes pause orders --reason leak");
        gateway.advance(Duration.ofSeconds(1));
        pay("forged");
        pay("real");

        requestRevocation(gateway.now().minusSeconds(3600));
        gateway.runDueJobs();

        assertThat(gateway.number("SELECT last_id FROM key_revocation")).isLessThan(Long.parseLong(task("evt_old")));
        assertThat(gateway.column("SELECT event_id FROM async_task WHERE suspect = 1 ORDER BY id"))
                .containsExactly("evt_forged", "evt_real");
        run("deliveries release " + task("evt_real") + " --reason real");
        run("routes resume orders --reason revoked");
        gateway.advance(Duration.ofSeconds(10)).advance(Duration.ofSeconds(10));
        assertThat(gateway.receiver().orders("/orders")).containsOnlyKeys("old", "real");
        assertThat(suspects()).contains("forged", "2 deliveries");
    }

    @Test
    void endsWhileWebhooksKeepArrivingAndFindsOneThatCommittedLate() throws Exception {
        start(CONFIG);
        requestRevocation(gateway.now());
        pay("late");
        gateway.advance(Duration.ofSeconds(2));
        gateway.execute("UPDATE async_task SET suspect = NULL");
        gateway.pass(Duration.ofSeconds(10));
        assertThat(gateway.stripe("shop", gateway.payment("last", 5000))).isEqualTo(200);

        assertThat(gateway.stores().revocations().step(500)).isTrue();

        assertThat(gateway.column("SELECT status FROM key_revocation")).containsExactly("1");
        assertThat(gateway.column("SELECT suspect FROM async_task")).containsExactly("1", "1");
        pay("after");
        assertThat(gateway.receiver().orders("/orders")).containsKey("after").doesNotContainKey("last");
    }

    @Test
    void aFailedSuspectNeedsAVerdictAndItsReleaseRetriesIt() throws Exception {
        start(CONFIG);
        gateway.receiver().respond("/orders", 422);
        pay("real");
        pay("forged");
        gateway.receiver().respond("/orders", 204);
        revoke();

        CommandResult resolved = gateway.command("deliveries", "resolve", task("evt_forged"), "--reason", "forged");
        assertThat(resolved.exit()).isNotZero();
        assertThat(resolved.err()).contains("ledger void " + task("evt_forged"));
        run("ledger void " + task("evt_forged") + " --reason forged");
        run("deliveries release " + task("evt_real") + " --reason real");

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("real", 5000L));
        assertThat(gateway.ledger()).isEqualTo(Map.of("real", 5000L, "forged", 0L));
        assertThat(suspects()).contains("0 deliveries");
        run("audit verify");
        run("ledger verify");
    }

    @Test
    void aRealEventTakesOverFromARejectedOneAboutTheSamePayment() throws Exception {
        start(CONFIG.replace("    retry:", "    effects: every-event\n    retry:"));
        for (int status : List.of(503, 500)) {
            String order = "order" + status;
            gateway.receiver().respond("/orders", status);
            pay(order);
            String real = gateway.payment(order, 5000).replace("evt_", "evt_real_");
            assertThat(gateway.stripe("shop", real)).isEqualTo(200);
            gateway.runUntilIdle();
        }
        revoke();
        gateway.receiver().respond("/orders", 204);

        run("deliveries resolve " + task("evt_order503") + " --reason forged");
        run("deliveries resolve " + task("evt_order500") + " --reason forged");
        assertThat(gateway.advance(Duration.ofMinutes(2)).receiver().orders("/orders"))
                .isEmpty();
        run("deliveries release " + task("evt_real_order503") + " " + task("evt_real_order500") + " --reason real");
        gateway.advance(Duration.ofMinutes(2));

        assertThat(gateway.receiver().orders("/orders"))
                .isEqualTo(Map.of("order503", 5000L, "order500", 5000L))
                .isEqualTo(gateway.ledger());
        run("ledger verify");
    }

    @Test
    void aRouteThatSelectsASuspectLaterGetsItOnlyAfterItsRelease() throws Exception {
        start(CONFIG.replace("    retry:", "    events: ['effect:refunded']\n    retry:"));
        pay("A");
        gateway.advance(Duration.ofMinutes(10));
        assertThat(open()).containsExactly("not-routed ");
        revoke();

        configure(CONFIG);
        gateway.advance(Duration.ofMinutes(1));
        assertThat(gateway.receiver().requests("/orders")).isEmpty();

        run("deliveries release " + task("evt_A") + " --reason real");
        assertThat(gateway.advance(Duration.ofMinutes(1)).receiver().orders("/orders"))
                .isEqualTo(Map.of("A", 5000L));
    }

    @Test
    void aResolvedSuspectWithoutMoneyLeavesTheList() throws Exception {
        start(CONFIG);
        gateway.receiver().respond("/orders", 503);
        String event = """
            {"id":"evt_customer","type":"customer.created","created":%d,"data":{"object":{"id":"cus_1","object":"customer"}}}\
            """.formatted(gateway.now().getEpochSecond());
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        gateway.runUntilIdle();
        revoke();
        assertThat(suspects()).contains("evt_customer");

        run("deliveries resolve " + task("evt_customer") + " --reason forged");

        assertThat(suspects()).contains("0 deliveries");
    }

    /** Version 0.10.0 left such a forgery booked, and the upgrade's steps revoke the key again before they void it. */
    @Test
    void aForgeryThatAnEarlierVersionRejectedOnOneRouteCanStillBeVoided() throws Exception {
        start(CONFIG.replace("route: orders", "route: orders, additional-routes: [books]")
                + "  books: { handler: { kind: http, url: 'RECEIVER/books' } }\n");
        gateway.receiver().respond("/books", 503);
        pay("A");
        gateway.execute(
                "UPDATE async_task SET status = 4, payment_flags = payment_flags | 2097152 WHERE route = 'books'");
        revoke();
        String rejected = gateway.column("SELECT id FROM async_task WHERE route = 'books'")
                .getFirst();
        CommandResult verified = gateway.command("ledger", "verify");
        assertThat(verified.exit()).isEqualTo(1);
        assertThat(verified.out())
                .contains("event evt_A of order A", "tallygate ledger void " + rejected)
                .doesNotContain("ledger rebuild");

        run("ledger void " + rejected + " --reason forged");

        assertThat(gateway.ledger()).isEqualTo(Map.of("A", 0L));
        assertThat(gateway.receiver().orders("/orders")).isEmpty();
        run("ledger verify");
    }

    @Test
    void reportsAReleasedWebhookThatCannotBeSignedAgain() throws Exception {
        start(PLUGIN);
        gateway.receiver().respond("/orders", 503);
        pay("A");
        revoke();
        configure(PLUGIN.replace("SECRET", NEW_SECRET));
        gateway.receiver().respond("/orders", 400);

        run("deliveries release " + task("evt_A") + " --reason real");
        assertThat(open()).containsExactly("signature-revoked A");

        configure(PLUGIN.replace(
                "[SECRET]", "[SECRET, " + NEW_SECRET + "], revoke-from: { 'secrets[0]': '2020-01-01T00:00:00Z' }"));
        gateway.receiver().respond("/orders", 200);
        gateway.advance(Duration.ofMinutes(2));
        assertThat(gateway.taskStatuses()).containsExactly(TaskStatus.SUCCESS);
        assertThat(open()).isEmpty();
    }

    @Test
    void listsTheUnfinishedSagasThatASuspectStartedOrPaid() throws Exception {
        start("""
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: checkout, additional-routes: [fulfil] }]
            routes:
              checkout: { handler: { kind: saga, saga: checkout } }
              fulfil: { handler: { kind: saga, saga: fulfil }, events: ["effect:paid"] }
            sagas:
              participants: { shop: { url: "RECEIVER" } }
              definitions:
                checkout:
                  steps:
                    - { name: pay, await-payment: { within: 30m, amount: /payload/amountMinor, currency: USD } }
                    - { name: pack, participant: shop, action: /slow, compensation: /unpack }
                fulfil:
                  steps: [{ name: stock, participant: shop, action: /slow, compensation: /unfreeze }]
            """);
        gateway.receiver().respond("/slow", 202);
        for (String order : List.of("paid", "unpaid")) {
            var started = gateway.post("/api/v1/sagas", """
                {"saga":"checkout","key":"%1$s","bizId":"%1$s","payload":{"amountMinor":5000}}\
                """.formatted(order));
            assertThat(started.status()).as(started.body()).isBetween(200, 202);
        }
        gateway.runUntilIdle();
        pay("paid");
        revoke();

        List<String> sagas = gateway.column("SELECT saga_id FROM saga_instance WHERE biz_id = 'paid'");
        assertThat(sagas).hasSize(2);
        assertThat(suspects()).contains(sagas).doesNotContain("unpaid");
    }

    @Test
    void refusesARevocationThatWouldHoldNothing() throws Exception {
        start(CONFIG);
        Instant began = gateway.now();
        pay("A");
        String revoke = "keys revoke --key k --reason leaked --endpoint %s --from %s";

        CommandResult misspelt = gateway.command(revoke.formatted("shoq", began).split(" "));
        CommandResult future = gateway.command(
                revoke.formatted("shop", began.plusSeconds(3600)).split(" "));

        assertThat(misspelt.err()).contains("there is no endpoint shoq");
        assertThat(future.err()).contains("is in the future");
        assertThat(gateway.number("SELECT COUNT(*) FROM key_revocation")).isZero();

        configure(CONFIG.replace("name: shop", "name: other"));
        run(revoke.formatted("shop", began));
        assertThat(run("keys signed --endpoint shop --key k")).contains("still running");
        gateway.advance(Duration.ofSeconds(12));
        assertThat(run("keys signed --endpoint shop --key k")).contains("evt_A").doesNotContain("still running");
    }

    @Test
    void warnsOfAKeyThatIsRevokedByItsPosition() throws Exception {
        start(CONFIG);
        String id = gateway.get("/api/v1/endpoints/shop/keys")
                .json()
                .at("/keys/0/id")
                .asText();
        String revoked = CONFIG.replace(
                "[SECRET]", "[SECRET, " + NEW_SECRET + "], revoke-from: { 'NAME': '2026-01-01T00:00:00Z' }");

        gateway.writeConfig(revoked.replace("NAME", "secrets[0]"));
        assertThat(run("check-config")).contains("by its position secrets[0]", id);
        gateway.writeConfig(revoked.replace("NAME", id));
        assertThat(run("check-config")).doesNotContain("position");
    }

    @ParameterizedTest
    @ValueSource(strings = {"released", "rejected on every route"})
    void verifyDoesNotNameAnEventOfARevokedKeyThatHasItsVerdict(String verdict) throws Exception {
        start(CONFIG.replace("route: orders", "route: orders, additional-routes: [books]")
                + "  books: { handler: { kind: http, url: 'RECEIVER/books' } }\n");
        gateway.receiver().respond("/books", 503);
        pay("A");
        if (!verdict.equals("released")) {
            run("ledger void " + task("evt_A") + " --reason forged");
        }
        gateway.execute(
                "UPDATE async_task SET status = 4, payment_flags = (payment_flags | 2097152) & ~8388608 WHERE route ="
                        + " 'books'");
        revoke();
        if (verdict.equals("released")) {
            run("deliveries release " + task("evt_A") + " --reason real");
        }

        assertThat(gateway.command("ledger", "verify").out()).doesNotContain("ledger void");
    }

    @Test
    void revokingAKeyThatTheEndpointLacksWarnsAndHoldsAllTheSame() throws Exception {
        start(CONFIG);
        pay("A");
        String revoke = "keys revoke --endpoint shop --reason leaked --from "
                + gateway.now().minusSeconds(60) + " --key ";

        CommandResult misspelt = gateway.command((revoke + "secret[0]").split(" "));
        gateway.advance(Duration.ofSeconds(12));

        assertThat(misspelt.exit()).isZero();
        assertThat(misspelt.err()).contains("has no key secret[0]", "secrets[0]");
        assertThat(gateway.column("SELECT suspect FROM async_task")).containsExactly("1");
        assertThat(gateway.command((revoke + "secrets[0]").split(" ")).err()).isEmpty();
    }

    @Test
    void aReloadNamesEachKeyThatItDrops() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        String old = run("keys list --endpoint shop").replaceFirst("(?s).*(key:\\w+).*", "$1");

        gateway.writeConfig(CONFIG.replace("[SECRET]", "[" + NEW_SECRET + ", SECRET]"));
        assertThat(run("reload")).doesNotContain("no longer");
        gateway.writeConfig(CONFIG.replace("SECRET", NEW_SECRET));
        assertThat(run("reload")).contains("endpoints.shop: " + old + " is no longer a key");
    }

    @Test
    void aReplaySaysThatASuspectHoldsIt() throws Exception {
        start(CONFIG);
        pay("A");
        revoke();

        run("replay --from " + gateway.now().minusSeconds(3600) + " --count 1");
        gateway.advance(Duration.ofSeconds(5));

        assertThat(run("jobs show 1")).contains("waits for delivery " + task("evt_A") + ", which is held");
        run("deliveries release " + task("evt_A") + " --reason real");
        gateway.advance(Duration.ofSeconds(5));
        assertThat(run("jobs show 1")).contains("done").doesNotContain("held");
    }
}
