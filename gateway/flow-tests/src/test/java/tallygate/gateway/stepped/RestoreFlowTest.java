package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.Database;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.stepped.StubReceiver.Reply;

/** What a restored database does because time has passed, with and without {@code serve --paused}. */
@Tag("slow")
class RestoreFlowTest {
    private static final String CONFIG = """
        endpoints:
          - { name: shop, provider: stripe, secrets: [SECRET], api-key: rk_live_1, api-url: RECEIVER, route: checkout }
        routes: { checkout: { handler: { kind: saga, saga: checkout } } }
        sagas:
          participants: { shop: { url: "RECEIVER/shop" } }
          definitions:
            checkout:
              steps:
                - { name: stock, participant: shop, action: /freeze, compensation: /unfreeze, timeout: 20s, timeout-floor: 20s }
                - { name: pay, await-payment: { within: 2m, amount: /payload/amountMinor, currency: USD } }
                - { name: ship, participant: shop, action: /ship, pivot: true, timeout: 20s, timeout-floor: 20s }
        """;
    private static final String ADVICE =
            "SELECT detail FROM discrepancy WHERE kind = 'paid-but-undone' AND status <> 2";
    private static final String WARNING = "If the database was restored";

    private record Listed(long created, String json) {}

    private final List<Listed> listed = new CopyOnWriteArrayList<>();
    private SteppedGateway gateway;
    private Backup backup;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        backup = new Backup(gateway.database());
        gateway.receiver().respond("/v1/events", request -> {
            String[] range = URLDecoder.decode(request.target(), UTF_8).split("\\[(gte|lt)]=");
            long since = Long.parseLong(range[1].split("&")[0]);
            long until = Long.parseLong(range[2].split("&")[0]);
            return Reply.json("{\"data\":"
                    + listed.stream()
                            .filter(event -> event.created() >= since && event.created() < until)
                            .map(Listed::json)
                            .toList()
                    + "}");
        });
        // The first webhook opens the account.
        checkOut("first", "first");
        pay("first");
        gateway.skip(ofMinutes(11)).skip(ofMinutes(11));
    }

    @AfterEach
    void stop() throws Exception {
        backup.close();
        gateway.close();
    }

    private void checkOut(String order, String key) {
        String start = """
            {"saga": "checkout", "key": "%s", "bizId": "%s", "payload": {"amountMinor": 5000}}
            """.formatted(key, order);
        assertThat(gateway.post("/api/v1/sagas", start).status()).isBetween(200, 202);
        gateway.runUntilIdle();
    }

    private void pay(String order) throws Exception {
        String event = gateway.payment(order, 5000);
        listed.add(new Listed(gateway.now().getEpochSecond(), event));
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        gateway.runUntilIdle();
    }

    private void resume() {
        gateway.stores().lanes().resume("checkout", new Actor("operator", "test"), "recovered");
        gateway.advance(ofMinutes(1));
    }

    /** The shop's actions for the order. A repeated request is one action. */
    private List<String> actions(String order) {
        return gateway.receiver().requests("/shop").stream()
                .filter(call -> call.json().path("bizId").asText().equals(order))
                .map(call -> List.of(call.json().path("sagaId").asText(), call.target()))
                .distinct()
                .map(call -> call.getLast().substring("/shop/".length()))
                .toList();
    }

    @Test
    void aPausedStartRecoversThePaymentsOfTheLastMinutesToo() throws Exception {
        checkOut("A", "A");
        backup.take();
        pay("A");

        backup.restorePaused(gateway, ofMinutes(3));
        gateway.runUntilIdle();
        resume();

        assertThat(actions("A")).containsExactly("freeze", "ship");
        assertThat(gateway.ledger()).isEqualTo(Map.of("first", 5000L, "A", 5000L));
    }

    private List<String> pausedRoutes() throws Exception {
        return gateway.column("SELECT route FROM lane WHERE paused_at IS NOT NULL");
    }

    private Path dataFolder() {
        return gateway.configFile().resolveSibling("data");
    }

    @ParameterizedTest
    @ValueSource(strings = {"payment", "saga", "action"})
    void aNodeThatRemembersMoreThanItsDatabaseStartsPaused(String lost) throws Exception {
        checkOut("A", "A");
        gateway.execute(
                "INSERT INTO user_session (session_key, user_id, created_at, seen_at, confirmed_at, ends_at, origin,"
                        + " agent) VALUES ('key', 1, NOW(), NOW(), NOW(), NOW() + INTERVAL 1 DAY, '', '')");
        backup.take();
        switch (lost) {
            case "payment" -> pay("A");
            case "saga" -> checkOut("B", "B");
            default -> gateway.stores().lanes().pause("checkout", new Actor("operator", "test"), "maintenance");
        }
        gateway.advance(ofSeconds(2));
        int calls = gateway.receiver().requests("/shop").size();

        backup.restore(gateway, ofMinutes(30));
        gateway.addNode();
        gateway.advance(ofMinutes(15));

        assertThat(pausedRoutes()).containsExactlyInAnyOrder("checkout", "tallygate:restore");
        assertThat(gateway.column("SELECT kind FROM alert_open")).contains("data-restored");
        assertThat(gateway.number("SELECT COUNT(*) FROM user_session")).isZero();
        assertThat(gateway.receiver().requests("/shop")).hasSize(calls);
    }

    @Test
    void aNodeThatComesBackAfterTheResumePausesNothing() throws Exception {
        backup.take();
        checkOut("A", "A");
        pay("A");
        gateway.stopNode();
        byte[] otherNode = Files.readAllBytes(dataFolder().resolve("last-seen.json"));
        backup.restore(gateway, ofMinutes(3));
        gateway.addNode();
        assertThat(pausedRoutes()).contains("checkout");
        resume();

        gateway.stopNode();
        Files.write(dataFolder().resolve("last-seen.json"), otherNode);
        gateway.addNode();

        assertThat(pausedRoutes()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing lost", "another installation", "damaged file", "no file"})
    void withoutEvidenceOfALossNothingIsPaused(String situation) throws Exception {
        backup.take();
        if (!situation.equals("nothing lost")) {
            checkOut("A", "A");
        }
        gateway.advance(ofMinutes(1));
        backup.restore(gateway, ofMinutes(3));
        switch (situation) {
            case "another installation" -> gateway.execute("UPDATE result_key SET secret = REVERSE(secret)");
            case "damaged file" -> Files.writeString(dataFolder().resolve("last-seen.json"), "{\"data");
            case "no file" -> Files.delete(dataFolder().resolve("last-seen.json"));
            default -> {}
        }

        gateway.addNode();

        assertThat(pausedRoutes()).isEmpty();
    }

    @Test
    void aNewPodExpiresNoCheckoutBeforeItHasReadTheProvidersEvents() throws Exception {
        checkOut("A", "A");
        checkOut("unpaid", "unpaid");
        backup.take();
        pay("A");
        backup.restore(gateway, ofMinutes(3));
        Files.deleteIfExists(dataFolder().resolve("last-seen.json"));

        gateway.addNode();
        gateway.advance(ofMinutes(1));

        assertThat(actions("A")).containsExactly("freeze", "ship");
        assertThat(actions("unpaid")).containsExactly("freeze", "unfreeze");
    }

    @Test
    void aProviderThatCannotBeAskedDelaysExpiryByTenMinutes() throws Exception {
        checkOut("unpaid", "unpaid");
        gateway.receiver().respond("/v1/events", 503);
        gateway.restart().advance(ofMinutes(9));
        assertThat(actions("unpaid")).containsExactly("freeze");

        gateway.advance(ofMinutes(2));
        assertThat(actions("unpaid")).containsExactly("freeze", "unfreeze");
    }

    @Test
    void aCheckoutOutlastsDaysOfDowntimeAndPause() throws Exception {
        checkOut("A", "A");
        checkOut("unpaid", "unpaid");
        backup.take();
        pay("A");

        backup.restorePaused(gateway, ofDays(2));
        gateway.skip(ofDays(2));
        assertThat(gateway.command("restore-check", "--json").out()).contains("\"waitingCheckouts\":2");
        assertThat(actions("unpaid")).containsExactly("freeze");
        resume();

        assertThat(actions("A")).containsExactly("freeze", "ship");
        assertThat(actions("unpaid")).containsExactly("freeze", "unfreeze");
        assertThat(gateway.discrepancyKinds()).isEmpty();
    }

    @Test
    void aRestoredCheckoutWaitsWhileAStatementListsAPaymentThatIsMissing() throws Exception {
        checkOut("A", "A");
        checkOut("unpaid", "unpaid");
        backup.take();

        backup.restorePaused(gateway, ofHours(2));
        gateway.execute("""
            INSERT INTO discrepancy (kind, source, reference, biz_id) VALUES ('callback-missing', 'shop', 'pi_A', 'A')
            """);
        resume();
        assertThat(actions("unpaid")).containsExactly("freeze", "unfreeze");
        assertThat(actions("A")).containsExactly("freeze");

        pay("A");
        assertThat(actions("A")).containsExactly("freeze", "ship");
    }

    @Test
    void warnsBeforeRunAgainIfALostSagaMayHaveShippedTheOrder() throws Exception {
        checkOut("A", "first cart");
        gateway.advance(ofMinutes(3));
        backup.take();
        checkOut("A", "second cart");
        pay("A");
        assertThat(actions("A")).containsExactly("freeze", "unfreeze", "freeze", "ship");

        backup.restorePaused(gateway, ofHours(2));
        gateway.runUntilIdle();
        resume();

        assertThat(gateway.column(ADVICE)).singleElement().asString().contains(WARNING, "Run the saga again");
    }

    @Test
    void warnsOnlyOfOrdersThatMayHaveBeenSettledInTheMissingTime() throws Exception {
        checkOut("before", "before");
        gateway.advance(ofMinutes(3));
        pay("before");
        gateway.advance(ofMinutes(1));
        assertThat(gateway.column(ADVICE)).singleElement().asString().doesNotContain(WARNING);
        backup.take();

        backup.restorePaused(gateway, ofHours(2));
        gateway.runUntilIdle();
        assertThat(gateway.column(ADVICE)).singleElement().asString().contains(WARNING);
        resume();

        checkOut("after", "after");
        gateway.advance(ofMinutes(3));
        pay("after");
        gateway.advance(ofMinutes(1));
        assertThat(gateway.column(ADVICE + " AND biz_id = 'after'"))
                .singleElement()
                .asString()
                .doesNotContain(WARNING);
    }

    /** {@code reconcile import} leases a node number, and needs no running gateway. */
    @Test
    void aCommandBeforeThePausedStartDoesNotHideTheDowntime() throws Exception {
        checkOut("A", "A");
        backup.take();
        pay("A");

        backup.restore(gateway, ofHours(2));
        try (Database stores = backup.open(gateway)) {
            var command = new NodeStore.Registration("command/7", "1", "");
            stores.nodes()
                    .leave(
                            stores.nodes().join(command, ofHours(1)),
                            gateway.now().toEpochMilli());
        }
        backup.startPaused(gateway);
        gateway.runUntilIdle();

        assertThat(gateway.column("SELECT TIMESTAMPDIFF(HOUR, began_at, ended_at) FROM saga_pause"))
                .containsExactly("2");
        resume();
        assertThat(actions("A")).containsExactly("freeze", "ship");
    }
}
