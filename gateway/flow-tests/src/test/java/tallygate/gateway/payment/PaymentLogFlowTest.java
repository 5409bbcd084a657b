package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.stepped.SteppedGateway;

/** A decision is logged, checked, told on the order's page, and copied by a rebuild. Order A has paid 45.00. */
@Tag("slow")
@Tag("mysql")
class PaymentLogFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders, additional-routes: [plugin] }]
        routes:
          orders: { handler: { kind: http, url: "RECEIVER/orders" }, retry: { schedule: [3m, 1h] } }
          plugin: { handler: { kind: http, url: "RECEIVER/plugin", format: original } }
        """;

    private static final String LOSE_RECORD = "UPDATE payment SET state = 'lost' WHERE state IS NOT NULL";

    private SteppedGateway gateway;
    private StripeShop shop;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
        shop = new StripeShop(gateway);
        shop.checkout("A", 4500);
    }

    @AfterEach
    void stop() throws SQLException {
        gateway.close();
    }

    private String verify() throws Exception {
        return gateway.command("ledger", "verify").out();
    }

    private void assertBooks(Map<String, Long> orders) throws Exception {
        Map<String, Long> received = new HashMap<>(gateway.receiver().orders("/orders"));
        received.values().removeIf(net -> net == 0);
        assertThat(received).isEqualTo(orders);
        assertThat(verify()).contains("Payments that differ: 0.");
    }

    private void assertRefused(String cause) throws Exception {
        var result = gateway.command("ledger", "rebuild", "shop:pi_A", "--reason", "differs");
        assertThat(result.exit()).isOne();
        assertThat(result.out()).contains("Nothing was changed", cause, "from a backup");
    }

    private void expire() throws SQLException {
        gateway.execute(LedgerDifferences.ALLOW_EXPIRY);
        gateway.execute("DELETE FROM async_task");
    }

    private String copyOfRecord() throws SQLException {
        return "UPDATE payment SET state = 0x"
                + gateway.column("SELECT HEX(state) FROM payment WHERE state IS NOT NULL")
                        .getFirst() + " WHERE state IS NOT NULL";
    }

    private List<String> corrections(String order) {
        return Pattern.compile("(?s)id=\"corrections\".*?</section>")
                .matcher(gateway.get("/order?orderId=" + order).body())
                .results()
                .flatMap(card ->
                        Pattern.compile("<p\\b.*?</p>").matcher(card.group()).results())
                .map(line -> line.group()
                        .replaceAll("<time.*?</time>|<[^>]*>", "")
                        .replace('−', '-')
                        .strip())
                .toList();
    }

    @Test
    void anOrdinaryPaymentHasNoLog() throws Exception {
        shop.refund("A", "re_1", 700);

        assertBooks(Map.of("A", 3800L));
        assertThat(gateway.number("SELECT (SELECT COUNT(*) FROM payment_log) + (SELECT COUNT(*) FROM payment_check)"))
                .isZero();
        assertThat(corrections("A")).isEmpty();
    }

    @Test
    void bothOrdersTellAMoveAlsoAfterItsTasksHaveExpired() throws Exception {
        gateway.command("ledger", "assign", shop.task("intent_A"), "C", "--reason", "turned down");
        shop.approvals().decide(gateway.number("SELECT id FROM approval"), false, new Actor("approver", "test"), "");
        gateway.command("ledger", "assign", shop.task("intent_A"), "B", "--reason", "paid for <b>another</b> cart");
        shop.approvals()
                .decide(gateway.number("SELECT MAX(id) FROM approval"), true, new Actor("approver", "test"), "");
        gateway.advance(Duration.ofSeconds(4));
        String requester = gateway.column("SELECT requested_by FROM approval").getFirst();
        expire();

        assertThat(corrections("A"))
                .isEqualTo(corrections("B"))
                .containsExactly(
                        "The payment was moved to order B.",
                        "EUR -45.00 · Order A",
                        "EUR 45.00 · Order B",
                        "By " + requester + ", approved by approver. Reason: paid for &lt;b&gt;another&lt;/b&gt; cart");
        assertThat(gateway.column("SELECT record FROM payment_log"))
                .hasSize(2)
                .noneMatch(record -> record.contains("cart") || record.contains("approver"));
    }

    @Test
    void theOrderTellsEachVoidAndUndoOnce() throws Exception {
        shop.approved("ledger", "void", shop.task("charge_A"));
        shop.approved("ledger", "adjust", "--undo-void", shop.task("intent_A"));

        assertThat(corrections("A"))
                .map(line -> line.replaceFirst("^By .*, approved", "approved"))
                .containsExactly(
                        "A movement was voided.",
                        "EUR -45.00 · Order A",
                        "approved by approver. Reason: checked",
                        "A void or rejection was undone.",
                        "EUR 45.00 · Order A",
                        "approved by approver. Reason: checked");
    }

    @Test
    void aNewerReportReplacesTheOneWhoseAmountsAreOutdated() throws Exception {
        String payment =
                "should have: none of this money on order A (shop:paid:pi_A); EUR 45.00 on order B (shop:paid:pi_A);"
                        + " none of this money on order A (shop:refunded:re_1); ";
        shop.refund("A", "re_1", 700);
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");
        assertThat(shop.open("correction-undelivered"))
                .singleElement()
                .asString()
                .endsWith(payment + "EUR -7.00 on order B (shop:refunded:re_1).");

        shop.approved("ledger", "void", shop.task("refund_re_1"));

        assertThat(shop.open("correction-undelivered"))
                .singleElement()
                .asString()
                .endsWith(payment + "none of this money on order B (shop:refunded:re_1).");
        assertBooks(Map.of("B", 4500L));
    }

    @Test
    void bothOrdersShowTheReportAboutAMoveAndNobodyIsBlamedForAWithheldRefund() throws Exception {
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");
        for (String order : List.of("A", "B")) {
            assertThat(gateway.get("/order?orderId=" + order).body()).contains("EUR 45.00 on order B (shop:paid:pi_A)");
        }

        shop.refund("A", "re_1", 700);

        assertThat(gateway.get("/order?orderId=B").body())
                .contains("Withdrawn, because its money was voided or moved to another order.")
                .doesNotContain("by an operator.");
    }

    @Test
    void onlyTheShopThatSelectsAMovedPaymentIsAskedToCorrectIt() throws Exception {
        gateway.writeConfig("""
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: one, additional-routes: [other] }]
            routes:
              one: { handler: { kind: http, url: "RECEIVER/one", format: original }, select: "payload.id != 'x'" }
              other: { handler: { kind: http, url: "RECEIVER/other", format: original }, select: "payload.id == 'x'" }
            """);
        gateway.restart().runUntilIdle();
        assertThat(gateway.command("routes", "pause", "one", "--reason", "maintenance")
                        .exit())
                .isZero();
        gateway.advance(Duration.ofSeconds(10));
        shop.checkout("C", 900);
        shop.approved("ledger", "assign", shop.task("intent_C"), "D");
        gateway.command("routes", "resume", "one", "--reason", "done");
        gateway.advance(Duration.ofMinutes(1));
        shop.refund("C", "re_1", 100);
        gateway.advance(Duration.ofMinutes(3));

        assertThat(shop.open("correction-undelivered")).hasSize(2).allMatch(detail -> detail.contains("route one "));
        assertThat(gateway.receiver().requests("/one")).isEmpty();
        assertThat(gateway.receiver().requests("/other")).isEmpty();
        assertThat(verify()).contains("Payments that differ: 0.");
    }

    @Test
    void adviceForARouteThatHasNotSelectedThePaymentYetSaysSo() throws Exception {
        gateway.writeConfig("""
            endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders, additional-routes: [narrow] }]
            routes:
              orders: { handler: { kind: http, url: "RECEIVER/orders" } }
              narrow:
                handler: { kind: http, url: "RECEIVER/narrow" }
                events: [payment_intent.succeeded]
                select: "payload.id == 'x'"
            """);
        gateway.restart().runUntilIdle();
        gateway.command("routes", "pause", "narrow", "--reason", "maintenance");
        gateway.advance(Duration.ofSeconds(10));
        shop.checkout("C", 900);

        // As if a node had died during the attempt that would have evaluated the select.
        gateway.execute(
                "UPDATE async_task SET attempts = 1, crashes = 1, lease_epoch = 1, last_outcome = 2 WHERE route ="
                        + " 'narrow'");
        shop.approved("ledger", "assign", shop.task("intent_C"), "D");

        assertThat(shop.open("correction-undelivered"))
                .singleElement()
                .asString()
                .endsWith("Book nothing if the route has a select that does not match this payment.");
    }

    @ParameterizedTest
    @ValueSource(strings = {LOSE_RECORD, "DELETE FROM payment"})
    void aRebuildKeepsAVoidWhoseTasksHaveExpired(String damage) throws Exception {
        shop.approved("ledger", "void", shop.task("intent_A"));
        List<String> keys = gateway.column("SELECT effect_key FROM ledger_entry ORDER BY effect_key");
        expire();
        gateway.execute(damage);
        gateway.execute("DELETE FROM ledger_entry");

        shop.approved("ledger", "rebuild", "shop:pi_A");
        shop.intent("A", 4500);

        assertThat(gateway.column("SELECT effect_key FROM ledger_entry ORDER BY effect_key"))
                .hasSize(2)
                .isEqualTo(keys);
        assertBooks(Map.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM payment_log WHERE seq = 2",
                "DELETE FROM payment_log WHERE seq >= 2",
                "UPDATE payment_log SET record = 'lost' WHERE seq = 2"
            })
    void aGapInTheLogIsNamedUntilItsRowIsRestored(String damage) throws Exception {
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");
        shop.refund("A", "re_1", 700);
        List<String> backup = gateway.column(
                "SELECT CONCAT('(''shop:pi_A'', ', seq, ', UTC_TIMESTAMP(3), 0x', HEX(record), ')') FROM payment_log");
        gateway.execute(damage);

        assertThat(verify()).contains("payment_key shop:pi_A and seq 2");
        assertRefused("and seq 2");
        assertThat(corrections("B")).last().asString().startsWith("Corrections may be missing here");

        gateway.execute("REPLACE INTO payment_log VALUES " + String.join(", ", backup));
        assertBooks(Map.of("B", 3800L));
    }

    @Test
    void aRecordThatIsOlderThanItsLogTakesNoBookingUntilItIsRebuilt() throws Exception {
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");
        String older = copyOfRecord();
        shop.refund("A", "re_1", 700);
        gateway.execute(older);

        shop.refund("A", "re_2", 100);
        assertThat(shop.open("booking-failed")).isNotEmpty().allMatch(detail -> detail.contains("older than its log"));

        shop.approved("ledger", "rebuild", "shop:pi_A");
        assertThat(shop.open("booking-failed")).isEmpty();
        assertBooks(Map.of("B", 3700L));
    }

    @ParameterizedTest
    @ValueSource(strings = {LOSE_RECORD, "DELETE FROM payment"})
    void aRefundOfALostRecordWaitsForTheRebuild(String damage) throws Exception {
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");
        gateway.execute(damage);
        int sent = gateway.receiver().requests("/").size();

        shop.refund("A", "re_1", 700);

        assertThat(gateway.receiver().requests("/")).hasSize(sent);
        assertThat(shop.open("booking-failed")).isNotEmpty();
        assertThat(gateway.get("/api/v1/order?orderId=B")
                        .json()
                        .path("complete")
                        .asBoolean(true))
                .isFalse();
        for (String page : List.of("/order?orderId=B", "/payments")) {
            assertThat(gateway.get(page).body())
                    .contains("its record is damaged")
                    .doesNotContainPattern("delivered to no route</(h2|span)");
        }
        shop.approved("ledger", "rebuild", "shop:pi_A");
        assertBooks(Map.of("B", 3800L));
    }

    @Test
    void aRefundThatWasBookedIntoARecordFromBeforeTheLogFollowsTheMove() throws Exception {
        String older = copyOfRecord();
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");
        gateway.execute(older);
        shop.refund("A", "re_1", 700);
        assertThat(verify()).contains("not what its log adds up to");

        shop.approved("ledger", "rebuild", "shop:pi_A");

        assertBooks(Map.of("B", 3800L));
        assertThat(shop.open("correction-undelivered")).anyMatch(detail -> detail.contains("EUR -7.00 on order B"));
    }

    @Test
    void aVoidThatTheDamageHasHeldBackIsBookedAfterTheRebuild() throws Exception {
        String older = copyOfRecord();
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");
        gateway.execute(older);
        shop.refund("A", "re_1", 700);
        shop.approved("ledger", "void", shop.task("refund_re_1"));
        assertThat(shop.open("booking-failed")).isNotEmpty();

        shop.approved("ledger", "rebuild", "shop:pi_A");

        assertBooks(Map.of("B", 4500L));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPaymentThatAnEarlierReleaseCorrectedGetsItsLogInSilence(boolean hasExpired) throws Exception {
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");
        LedgerDifferences.forgetLogs(gateway::execute);
        if (hasExpired) {
            expire();
        }
        int sent = gateway.receiver().requests("/").size();

        gateway.advance(Duration.ofMinutes(2));
        assertThat(gateway.number("SELECT COUNT(*) FROM payment_log")).isPositive();
        gateway.execute(LOSE_RECORD);
        shop.approved("ledger", "rebuild", "shop:pi_A");

        assertBooks(Map.of("B", 4500L));
        assertThat(gateway.receiver().requests("/")).hasSize(sent);
        assertThat(gateway.column("SELECT kind FROM discrepancy")).containsExactly("correction-undelivered");
        assertThat(corrections("B")).isEmpty();
    }

    @Test
    void oneThatWasDamagedBeforeTheUpgradeIsReportedAndRestoredFromABackup() throws Exception {
        shop.approved("ledger", "assign", shop.task("intent_A"), "B");
        LedgerDifferences.forgetLogs(gateway::execute);
        String backup = copyOfRecord();
        gateway.execute(LOSE_RECORD);

        gateway.advance(Duration.ofMinutes(2));
        assertThat(shop.open("ledger-differs")).hasSize(1);
        assertRefused("its log does not say how");

        gateway.execute(backup);
        gateway.advance(Duration.ofMinutes(2));
        assertThat(shop.open("ledger-differs")).isEmpty();
        assertBooks(Map.of("B", 4500L));
    }

    @Test
    void aCorrectedPaymentIsCheckedUntilItsDeliveriesHaveEnded() throws Exception {
        gateway.node().scheduler().suspend("ledger-sweep");
        gateway.receiver().respond("/orders", 503);
        shop.approved("ledger", "void", shop.task("intent_A"));
        gateway.advance(Duration.ofMinutes(2));
        assertThat(shop.open("ledger-differs")).isEmpty();

        // As if a fault had withdrawn the entry, although its reversal is under way.
        gateway.execute(
                "UPDATE async_task SET status = 4, end_reason = 4, end_epoch = lease_epoch WHERE route = 'orders' AND"
                        + " effect_key = 'shop:paid:pi_A'");
        gateway.advance(Duration.ofMinutes(5));

        assertThat(shop.open("ledger-differs"))
                .singleElement()
                .asString()
                .contains("route orders gets the reversal EUR -45.00", "without its entry");
        gateway.receiver().respond("/orders", 204);
        gateway.advance(Duration.ofHours(2)).advance(Duration.ofMinutes(5));
        assertThat(gateway.number("SELECT COUNT(*) FROM payment_check")).isZero();
    }
}
