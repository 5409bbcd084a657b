package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.identity.Role;
import tallygate.gateway.schema.ReleasedSchema;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.badday.Console;
import tallygate.imitation.AlipayMessages;
import tallygate.imitation.StripeEvents;

/**
 * What version 0.12.0 has stored opens whole, and its unfinished work goes on. Each order is named after what had
 * happened to it. The steps share one test, because building the old schema takes longer than all of them.
 */
@Tag("slow")
@Tag("mysql-ci")
class StoredReleaseTest {
    private static final String UNCHECKED_SUSPECT = "maybe-forged app";
    /** Half a minute after the old node has stopped. */
    private static final Instant START = Instant.parse("2027-01-01T04:47:00Z");

    /** The secret of the stored API token {@code back-office}. */
    private static final String STORED_TOKEN = "tg_yt9Df5aRNrrOmHaxmEEim-78232RE1fDYJKIK-BWKos";

    private static final String REASON = "{\"reason\": \"checked\"}";

    /** Its class name is part of the digest under which its pause is stored. */
    public static final class Points implements CallbackHandler {
        static final List<String> BOOKED = new CopyOnWriteArrayList<>();

        @Override
        public boolean handle(Envelope event, HandlerContext context) {
            return BOOKED.add(event.bizId() + " " + event.deltaMinor());
        }
    }

    private StubReceiver shop;
    private SteppedGateway gateway;
    private int deliveriesSeen;

    @BeforeEach
    void upgrade(@TempDir Path folder) throws Exception {
        Points.BOOKED.clear();
        shop = new StubReceiver();
        shop.respond("/plugin", _ -> new Reply(200, Map.of(), "success"));
        shop.respond("/orders", call -> Reply.of(isEarly(call) ? 425 : 204));
        TestDatabase database = TestDatabases.embedded();
        ReleasedSchema.recreate(database, ReleasedSchema.V0_12_0);
        loadRows(database);
        try (var clock = new SteppedClock(START);
                var stores = Database.open(clock.drive(database.settings()), clock::nanos)) {
            stores.connections().migrate();
        }
        gateway = new SteppedGateway(folder, stored("tallygate.yaml").replace("RECEIVER", shop.url()), database, START);
    }

    @AfterEach
    void stop() throws SQLException {
        shop.close();
        if (gateway != null) {
            gateway.close();
        }
    }

    private void loadRows(TestDatabase database) throws IOException, SQLException {
        try (Connection connection = database.connect();
                Statement sql = connection.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (ResultSet rows = sql.executeQuery("SHOW FULL TABLES WHERE Table_type = 'BASE TABLE'")) {
                while (rows.next()) {
                    tables.add(rows.getString(1));
                }
            }
            for (String table : tables) {
                sql.execute("DELETE FROM " + table);
            }
            sql.setEscapeProcessing(false);
            for (String insert : stored("rows.sql")
                    .replace("RECEIVER_ADDRESS", shopAddress())
                    .split(";\\R", -1)) {
                if (!insert.isBlank()) {
                    sql.execute(insert);
                }
            }
        }
    }

    private static String stored(String name) throws IOException {
        try (var in = Objects.requireNonNull(StoredReleaseTest.class.getResourceAsStream("stored-0.12.0/" + name))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Test
    void everythingOpensWholeAndUnfinishedWorkGoesOn() throws Exception {
        everythingIsAsItWasLeft();
        everyPageOpens();
        assertThat(gateway.number("SELECT COUNT(*) FROM retention_mark WHERE name = 'default-fetch'"))
                .as("the upgrade's time, before which no statement is fetched by default")
                .isOne();
        var checked = gateway.command("check-config", "--connect");
        assertThat(checked.exit()).as(checked.out() + checked.err()).isZero();

        // Longer than an incident's quiet time, and than any lease.
        waitMinutes(7);
        everythingIsAsItWasLeft();
        assertThat(newDeliveries()).isEmpty();
        assertThat(told("alerts")).as("only what 0.12.0 has never told").containsExactly(UNCHECKED_SUSPECT);
        assertThat(shop.requests("/alerts")).hasSize(1);
        assertThat(Points.BOOKED).isEmpty();
        assertThat(gateway.column("SELECT payload_key FROM saga_instance"
                        + " UNION SELECT payload_key FROM saga_log WHERE LENGTH(response) > 0"))
                .as("sagas were stored in plain text")
                .isNotEmpty()
                .doesNotContain("0");

        redeliveredWebhooksAreDuplicates();
        refundsFollowTheirPayments();
        sagasShipWhenPaid();
        theApprovalCanBeApproved();
        holdsAndPausesCanBeEnded();
        incidentsAreResolvedAtTheirEnd();
        theBooksVerify();
        assertThat(gateway.column("SELECT DISTINCT payment_key FROM payment_log"))
                .as("the payments with a log")
                .contains("shop:pi_mistyped")
                .doesNotContain("shop:pi_plain");
    }

    private void everythingIsAsItWasLeft() {
        assertThat(lines("tasks?limit=100", "route", "bizId", "status", "holdReason"))
                .containsExactlyInAnyOrder(
                        "to-orders plain success",
                        "to-orders plain success",
                        "to-orders outage-1 success",
                        "to-orders outage-2 success",
                        "to-orders outage-3 success",
                        "to-orders mistyped success",
                        "to-orders mistyped success",
                        "to-orders moved success",
                        "to-orders voided success",
                        "to-orders voided success",
                        "to-orders by-hand success",
                        "to-orders twice success",
                        "to-orders twice pending may-be-booked",
                        "to-orders test pending test-event",
                        "to-orders too-old pending too-old",
                        "to-orders rejected compensated",
                        "to-orders retrying pending",
                        "to-orders early pending",
                        "to-orders failed failed",
                        "to-orders resolved compensated",
                        "to-orders cancelled compensated",
                        "to-orders to-void success",
                        "to-plugin ali-paid success",
                        "to-plugin ali-refunded success",
                        "to-plugin ali-refunded success",
                        "to-plugin ali-lost pending incomplete-copy",
                        "to-books ali-paid success",
                        "to-books ali-refunded success",
                        "to-books ali-refunded success",
                        "to-books ali-lost success",
                        "to-app suspect pending revoked-key",
                        "to-app paused pending",
                        "to-points member-1 failed",
                        "to-points member-2 failed",
                        "to-points member-3 pending",
                        "to-checkout shipped success",
                        "to-checkout half-paid success");
        assertThat(lines("tasks?status=cancelled", "bizId")).containsExactly("cancelled");
        assertThat(lines("tasks?status=rejected", "bizId")).containsExactly("rejected");
        assertThat(lines("tasks?status=resolved", "bizId"))
                .containsExactlyInAnyOrder("resolved", "cancelled", "rejected");
        assertThat(lines("tasks/" + task("retrying") + "/attempts", "status"))
                .containsExactly("500", "500", "500", "500", "500");
        assertThat(get("tasks/" + task("failed")).path("lastError").asText()).contains("422");

        assertThat(ledger())
                .containsExactlyInAnyOrder(
                        "plain 5000 USD shop:paid:pi_plain",
                        "plain -1000 USD shop:refunded:re_1",
                        "outage-1 1000 USD shop:paid:pi_outage-1",
                        "outage-2 1000 USD shop:paid:pi_outage-2",
                        "outage-3 1000 USD shop:paid:pi_outage-3",
                        "mistyped 3000 USD shop:paid:pi_mistyped",
                        "mistyped -3000 USD shop:payment-reversed:pi_mistyped:paid-correction-1",
                        "moved 3000 USD shop:paid:pi_mistyped:paid-correction-2",
                        "voided 2000 USD shop:paid:pi_voided",
                        "voided -2000 USD shop:payment-reversed:pi_voided:paid-correction-1",
                        "by-hand 10000 USD shop:paid:adjustment-926690452365639686",
                        "twice 4000 USD shop:paid:adjustment-926690496489717766",
                        "retrying 1100 USD shop:paid:pi_retrying",
                        "early 1200 USD shop:paid:pi_early",
                        "failed 1300 USD shop:paid:pi_failed",
                        "resolved 1400 USD shop:paid:pi_resolved",
                        "cancelled 1500 USD shop:paid:pi_cancelled",
                        "to-void 1600 USD shop:paid:pi_to-void",
                        "ali-paid 5000 CNY alipay:paid:2026ali-paid",
                        "ali-refunded 5000 CNY alipay:paid:2026ali-refunded",
                        "ali-refunded -2000 CNY alipay:refunded:2026ali-refunded:R1",
                        "paused 2100 USD app:paid:pi_paused",
                        "suspect 2200 USD app:paid:pi_suspect",
                        "member-1 3100 USD club:paid:pi_member-1",
                        "member-2 3200 USD club:paid:pi_member-2",
                        "member-3 3300 USD club:paid:pi_member-3",
                        "shipped 6000 USD cart:paid:pi_shipped",
                        "half-paid 3000 USD cart:paid:pi_half-paid");
        assertThat(lines("lanes", "route", "status")).contains("to-app paused", "to-points version-paused");
        assertThat(get("lanes/to-app").path("why").asText()).isEqualTo("the app is moving");
        assertThat(lines("sagas", "bizId", "status"))
                .containsExactlyInAnyOrder("shipped completed", "unpaid running", "half-paid running");
        assertThat(lines("approvals", "action", "state"))
                .containsExactlyInAnyOrder(
                        "order-assign done",
                        "event-void done",
                        "ledger-adjust done",
                        "ledger-adjust done",
                        "key-revoke done",
                        "event-void open");
        assertThat(lines("discrepancies", "kind", "source", "bizId", "status"))
                .containsExactlyInAnyOrder(
                        "callback-missing shop lost open", "copy-held alipay open", "booked-by-hand shop twice open");
        assertThat(lines("incidents", "kind", "scope", "topic", "money", "endedAt"))
                .containsExactlyInAnyOrder(
                        "not-delivered " + shopAddress() + " 30.00 USD 2027-01-01T04:11:11Z",
                        "not-delivered " + shopAddress() + " 32.00 USD",
                        "not-delivered to-points 33.00 USD",
                        "needs-decision to-points failed-deliveries 63.00 USD",
                        "needs-decision to-orders failed-deliveries 27.00 USD",
                        "needs-decision shop booked-by-hand 40.00 USD",
                        "needs-decision shop callback-missing 70.00 USD",
                        "needs-decision alipay copy-held 50.00 CNY");
        theBooksVerify();
    }

    private void theBooksVerify() {
        JsonNode ledger = get("ledger/verify");
        assertThat(ledger.required("differences")).isEmpty();
        assertThat(ledger.path("complete").asBoolean()).isTrue();
        assertThat(ledger.path("entries").asInt()).isGreaterThanOrEqualTo(28);
        JsonNode audit = get("audit/verify");
        assertThat(audit.path("isIntact").asBoolean()).isTrue();
        assertThat(audit.path("sealed").asInt()).isGreaterThanOrEqualTo(21);
        assertThat(audit.required("unexplained")).isEmpty();
    }

    private void everyPageOpens() throws SQLException {
        assertThat(lines("users", "name", "role")).containsExactly("bob admin");
        assertThat(gateway.call("GET", "/api/v1/lanes", "", STORED_TOKEN).status())
                .isEqualTo(200);
        assertThat(get("tasks/" + task("mistyped") + "/payload").path("text").asText())
                .as("decrypted")
                .contains("pi_mistyped");

        // The user exists, so this signs in against the stored hash.
        var console = new Console(gateway, "bob", Role.ADMIN);
        console.signIn();
        List<String> pages = new ArrayList<>(List.of(
                "/",
                "/alerts",
                "/approvals",
                "/audit",
                "/books",
                "/discrepancies",
                "/endpoints",
                "/lanes",
                "/nodes",
                "/payments",
                "/privacy",
                "/sagas",
                "/statements",
                "/tasks",
                "/tokens",
                "/users"));
        for (String list : List.of("tasks", "discrepancies", "approvals")) {
            lines(list + "?limit=100", "id").forEach(id -> pages.add("/" + list + "/" + id));
        }
        lines("sagas", "sagaId").forEach(id -> pages.add("/sagas/" + id));
        lines("tasks?limit=100", "route").stream().distinct().forEach(route -> pages.add("/lanes/" + route));
        lines("tasks?limit=100", "bizId").stream().distinct().forEach(order -> pages.add("/order?orderId=" + order));
        assertThat(pages)
                .allSatisfy(page -> assertThat(console.get(page).status()).isEqualTo(200));
        assertThat(console.brokenApiCalls()).isEmpty();
        assertThat(console.get("/order?orderId=moved").body()).contains("pi_mistyped", "30.00");
    }

    private void redeliveredWebhooksAreDuplicates() throws Exception {
        for (var paid : Map.of("plain", 5000, "mistyped", 3000, "voided", 2000).entrySet()) {
            Instant created = Instant.parse(
                    get("tasks/" + task(paid.getKey())).path("createdAt").asText());
            stripe("shop", live(StripeEvents.payment(paid.getKey(), paid.getValue(), created)));
        }
        alipay("alipay-payment.txt");

        assertThat(newDeliveries()).isEmpty();
        assertThat(lines("tasks?limit=100", "id")).hasSize(37);
        assertThat(lines("conflicts", "id")).isEmpty();
    }

    private void refundsFollowTheirPayments() throws Exception {
        String refund = StripeEvents.moneyBack("re_2", "refund", "mistyped", 700, "succeeded");
        stripe("shop", StripeEvents.liveEvent("evt_re_2", "refund.created", gateway.now(), refund));
        alipay("alipay-refund.txt");

        assertThat(newDeliveries())
                .containsExactlyInAnyOrder(
                        "/orders moved -700 shop:refunded:re_2",
                        "/books ali-paid -1500 alipay:refunded:2026ali-paid:R2",
                        "/plugin alipay:refunded:2026ali-paid:R2");
    }

    private void sagasShipWhenPaid() throws Exception {
        var started = gateway.post("/api/v1/sagas", """
            {"saga": "checkout", "key": "new", "bizId": "new", "payload": {"amountMinor": 100, "currency": "usd"}}
            """);
        assertThat(started.status()).as("the definition counts as unchanged").isEqualTo(200);
        gateway.advance(Duration.ofSeconds(5));
        assertThat(newDeliveries()).singleElement().asString().startsWith("/saga/freeze new ");

        stripe("cart", live(gateway.payment("unpaid", 6000)));
        stripe("cart", live(gateway.payment("rest", 3000)).replace(":\"rest\"", ":\"half-paid\""));

        assertThat(newDeliveries())
                .containsExactly(
                        "/saga/ship unpaid sg1025ad1cbd29c5601827daacbe882a1e:s3",
                        "/saga/ship half-paid sgcbc9b460260520a4051c1a3af523115b:s3");
        assertThat(lines("sagas", "bizId", "status")).contains("unpaid completed", "half-paid completed");
    }

    private void theApprovalCanBeApproved() {
        new Console(gateway, "bob", Role.ADMIN).press("/approvals/6", "Approve and execute", "reason=checked");
        waitMinutes(1);

        assertThat(newDeliveries())
                .containsExactly("/orders to-void -1600 shop:payment-reversed:pi_to-void:paid-correction-1");
    }

    private void holdsAndPausesCanBeEnded() {
        post("tasks/" + task("too-old") + "/release");
        assertThat(newDeliveries()).containsExactly("/orders too-old 900 shop:paid:pi_too-old");

        post("lanes/to-app/resume");
        assertThat(newDeliveries()).as("but not the suspect").containsExactly("/app paused 2100 app:paid:pi_paused");

        post("lanes/to-points/resume");
        assertThat(Points.BOOKED).containsExactly("member-3 3300");
    }

    private void incidentsAreResolvedAtTheirEnd() {
        assertThat(shop.requests("/orders"))
                .filteredOn(StoredReleaseTest::isEarly)
                .extracting(StubReceiver.Request::key)
                .as("the early delivery has kept trying")
                .containsOnly("shop:paid:pi_early");
        shop.respond("/orders", 204);
        post("lanes/to-orders/retry-now");
        post("tasks/" + task("failed") + "/retry");
        // The alert about the delay lasts ten minutes. The shop's incident is a reopened one, with 30 quiet minutes.
        waitMinutes(12);
        for (int i = 0; i < 32; i++) {
            gateway.step(Duration.ofMinutes(1));
        }

        assertThat(newDeliveries())
                .containsExactlyInAnyOrder(
                        "/orders retrying 1100 shop:paid:pi_retrying", "/orders failed 1300 shop:paid:pi_failed");
        assertThat(get("tasks/" + task("early")).path("status").asText()).isEqualTo("success");
        assertThat(told("alerts")).containsExactly(UNCHECKED_SUSPECT);
        assertThat(told("resolved"))
                .containsExactlyInAnyOrder(
                        "not-delivered " + shopAddress(),
                        "not-delivered to-points",
                        "needs-decision to-orders failed-deliveries");
    }

    private String shopAddress() {
        return shop.url().substring("http://".length());
    }

    private static boolean isEarly(StubReceiver.Request call) {
        return call.body().contains("\"bizId\":\"early\"");
    }

    /** What the receivers got since the last call, as path, order, amount and key, except for the early delivery. */
    private List<String> newDeliveries() {
        List<String> all = shop.requests("/").stream()
                .filter(call -> !call.target().equals("/alerts") && !isEarly(call))
                .map(call -> call.body().startsWith("{")
                        ? call.target() + " " + line(call.json(), "bizId", "effect/deltaMinor") + " " + call.key()
                        : call.target() + " " + call.key())
                .toList();
        List<String> added = all.subList(deliveriesSeen, all.size());
        deliveriesSeen = all.size();
        return added;
    }

    /** The incidents in one list of the channel's messages. */
    private List<String> told(String list) {
        return shop.requests("/alerts").stream()
                .flatMap(message -> message.json().path(list).valueStream())
                .map(alert -> alert.has("incident")
                        ? line(alert, "incident/kind", "incident/scope", "incident/topic")
                        : line(alert, "kind", "subject"))
                .toList();
    }

    private List<String> ledger() {
        return lines(
                "ledger/entries?from=2026-12-01&through=2027-01-02", "orderId", "deltaMinor", "currency", "effectKey");
    }

    /** The id of the task of the order's Stripe payment. */
    private String task(String order) {
        return get("tasks?limit=100")
                .path("items")
                .valueStream()
                .filter(task -> task.path("eventId").asText().equals("evt_" + order))
                .map(task -> task.path("id").asText())
                .findFirst()
                .orElseThrow();
    }

    private List<String> lines(String list, String... fields) {
        return get(list)
                .required("items")
                .valueStream()
                .map(item -> line(item, fields))
                .toList();
    }

    private static String line(JsonNode item, String... fields) {
        return Stream.of(fields)
                .map(field -> item.at("/" + field).asText())
                .filter(value -> !value.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private JsonNode get(String path) {
        var response = gateway.get("/api/v1/" + path);
        assertThat(response.status()).as("%s: %s", path, response.body()).isEqualTo(200);
        return response.json();
    }

    private void post(String path) {
        var response = gateway.post("/api/v1/" + path, REASON);
        assertThat(response.status()).as("%s: %s", path, response.body()).isEqualTo(200);
        gateway.advance(Duration.ofSeconds(10));
    }

    private static String live(String event) {
        return "{\"livemode\":true," + event.substring(1);
    }

    private void stripe(String endpoint, String event) throws Exception {
        assertThat(gateway.stripe(endpoint, event)).isEqualTo(200);
        gateway.advance(Duration.ofSeconds(5));
    }

    private void alipay(String notification) throws IOException {
        byte[] body = stored(notification).strip().getBytes(UTF_8);
        assertThat(gateway.webhook("/callbacks/alipay", AlipayMessages.HEADERS, body)
                        .body())
                .isEqualTo("success");
        gateway.advance(Duration.ofSeconds(5));
    }

    private void waitMinutes(int minutes) {
        new OnCall(gateway).waits(Duration.ofMinutes(minutes));
    }
}
