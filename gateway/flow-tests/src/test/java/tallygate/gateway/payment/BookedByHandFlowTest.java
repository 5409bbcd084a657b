package tallygate.gateway.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.schema.MigrationScript;
import tallygate.gateway.schema.MigrationStatement;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.project.Repository;

/** What a person has booked is not delivered again unasked, whichever references they typed. */
@Tag("slow")
@Tag("mysql")
class BookedByHandFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes: { orders: { handler: { kind: http, url: "RECEIVER/orders" }, %s } }
        """;
    private static final Actor PERSON = new Actor("finance", "test");

    private SteppedGateway gateway;
    private StripeShop shop;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG.formatted("effects: once"));
        shop = new StripeShop(gateway);
    }

    @AfterEach
    void stop() throws SQLException {
        try (SteppedGateway running = gateway) {
            assertThat(LedgerDifferences.in(running.stores().ledgerCheck())).isEmpty();
            assertThat(running.stores().auditChain().unexplained(10)).isEmpty();
        }
    }

    private String adjust(String movement) throws Exception {
        return shop.approved(("ledger adjust --endpoint shop --order A --currency EUR --kind " + movement).split(" "));
    }

    private long accept(String kind, String reference, String order, long minor) {
        long id = gateway.stores()
                .discrepancies()
                .open(DiscrepancyFinding.of(kind, "shop", reference, "statement", "")
                        .aboutOrder(order)
                        .withTheirs(OptionalLong.of(minor), "EUR"))
                .id();
        move(id, new DiscrepancyMove.Resolve("booked in the shop"));
        return id;
    }

    private void move(long id, DiscrepancyMove move) {
        DiscrepancyStore store = gateway.stores().discrepancies();
        store.move(id, store.find(id).orElseThrow().version(), move, PERSON);
        gateway.advance(Duration.ofSeconds(5));
    }

    private void answerSame() throws SQLException {
        move(gateway.number("SELECT id FROM discrepancy WHERE status = 0"), new DiscrepancyMove.Resolve("the same"));
    }

    private void release() throws Exception {
        assertThat(gateway.command(
                                "deliveries",
                                "release",
                                gateway.column("SELECT task_id FROM discrepancy WHERE status = 0")
                                        .getFirst(),
                                "--reason",
                                "another")
                        .exit())
                .isZero();
        gateway.advance(Duration.ofSeconds(5));
    }

    private void assertState(long ledger, long delivered, int questions) throws SQLException {
        assertThat(shop.net("A")).as("ledger").isEqualTo(ledger);
        assertThat(gateway.receiver().orders("/orders").getOrDefault("A", 0L))
                .as("delivered")
                .isEqualTo(delivered);
        assertThat(gateway.column("SELECT kind FROM discrepancy WHERE status = 0"))
                .isEqualTo(Collections.nCopies(questions, "booked-by-hand"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--payment pi_A", "--reference ch_A", "--payment ch_A --reference ticket-7"})
    void theWebhookOfAnAdjustedPaymentWaitsAndThenReplacesIt(String references) throws Exception {
        adjust("paid --amount 100 " + references);
        shop.checkout("A", 10_000);
        gateway.advance(Duration.ofMinutes(11));
        assertState(10_000, 10_000, 1);

        answerSame();
        assertThat(gateway.receiver().requests("/orders")).hasSize(1);
        shop.refund("A", "re_1", 700);
        assertState(9300, 9300, 0);
    }

    @Test
    void anEventWithoutAnOrderStaysOnTheAdjustedOneUntilTheProviderNamesAnother() throws Exception {
        adjust("paid --amount 100");
        shop.charge("B", 10_000);
        gateway.runUntilIdle();
        answerSame();
        assertState(10_000, 10_000, 0);
        shop.intent("B", 10_000);
        gateway.runUntilIdle();
        assertState(0, 0, 0);
        assertThat(gateway.receiver().orders("/orders")).containsEntry("B", 10_000L);
    }

    @Test
    void anAdjustmentIsReplacedAfterItsTaskHasExpired() throws Exception {
        adjust("paid --amount 100");
        gateway.execute(LedgerDifferences.ALLOW_EXPIRY);
        gateway.execute("DELETE FROM async_task");
        shop.checkout("A", 10_000);
        answerSame();
        assertState(10_000, 10_000, 0);
    }

    @Test
    void aReleasedRefundCountsBesideTheAdjustmentWhichStillWaitsForItsOwn() throws Exception {
        shop.checkout("A", 10_000);
        adjust("refunded --amount 10");
        shop.refund("A", "re_1", 1000);
        release();
        assertState(8000, 8000, 0);
        shop.refund("A", "re_2", 1000);
        answerSame();
        shop.refund("A", "re_3", 1000);
        assertState(7000, 7000, 0);
    }

    @Test
    void voidingAMistypedAdjustmentReleasesTheWebhook() throws Exception {
        adjust("paid --amount 97.10");
        shop.checkout("A", 10_000);
        assertThat(shop.open("booked-by-hand"))
                .singleElement()
                .asString()
                .contains("get EUR -97.10 on order A", "EUR 100.00 is delivered on order A");
        shop.approved(
                "ledger",
                "void",
                gateway.column("SELECT task_id FROM hand_booking").getFirst());
        assertState(10_000, 10_000, 0);
    }

    @Test
    void anAdjustmentOfWhatTheLedgerHasWaits() throws Exception {
        shop.checkout("A", 10_000);
        assertThat(adjust("paid --amount 100 --reference ticket-7")).contains("EUR 100.00 (pi_A) already");
        assertState(10_000, 10_000, 1);
        answerSame();
        assertState(10_000, 10_000, 0);

        adjust("paid --amount 100 --booked");
        release();
        assertState(20_000, 10_000, 0);
    }

    @Test
    void otherOrdersAndNextMonthsRenewalDoNotWait() throws Exception {
        adjust("paid --amount 100");
        shop.checkout("B", 10_000);
        gateway.advance(Duration.ofDays(30));
        shop.checkout("A", 10_000);
        assertState(20_000, 20_000, 0);
        assertThat(gateway.receiver().orders("/orders")).containsEntry("B", 10_000L);
    }

    @ParameterizedTest
    @CsvSource({"paid:pi_A, ''", "paid:ch_A, ''", "PAY:txn_1, A"})
    void anAcceptedPaymentIsEnteredButNotDelivered(String reference, String order) throws Exception {
        accept("callback-missing", reference, order, 10_000);
        shop.checkout("A", 10_000);
        assertState(0, 0, 1);
        answerSame();
        assertState(10_000, 0, 0);
    }

    @Test
    void anAcceptedRefundHoldsOnlyItselfAndOnlyUntilItIsReopened() throws Exception {
        shop.checkout("A", 10_000);
        long accepted = accept("refund-unknown", "refunded:re_1", "A", 1000);
        shop.refund("A", "re_2", 300);
        shop.refund("A", "re_1", 1000);
        assertState(9700, 9700, 1);
        move(accepted, new DiscrepancyMove.Reopen("not booked after all"));
        assertThat(gateway.receiver().orders("/orders")).containsEntry("A", 8700L);
        assertThat(shop.open("booked-by-hand")).isEmpty();
    }

    @Test
    void theAnswerAlsoCoversTheEventThatARouteSelectsLater() throws Exception {
        gateway.reload(CONFIG.formatted("events: [checkout.session.completed]"));
        accept("callback-missing", "paid:pi_A", "A", 10_000);
        shop.intent("A", 10_000);
        gateway.runUntilIdle();
        answerSame();
        shop.checkout("A", 10_000);
        assertState(10_000, 0, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--payment pi_A --reference pi_A"})
    void aBookedAdjustmentRestoresAVoidedPaymentWithoutADelivery(String references) throws Exception {
        shop.intent("A", 10_000);
        gateway.runUntilIdle();
        shop.approved("ledger", "void", shop.task("intent_A"));
        shop.checkout("A", 10_000);
        assertThat(shop.open("unbooked-event")).hasSize(1);
        assertThat(adjust("paid --amount 100 --booked " + references)).contains("restores the voided paid:pi_A");
        assertState(10_000, 0, 0);
    }

    @Test
    void theConsoleShowsBothSidesAndWhatEachAnswerDelivers() throws Exception {
        adjust("paid --amount 97.10 --at 2026-01-31 --reference <b>7");
        shop.checkout("A", 10_000);

        assertThat(gateway.get("/discrepancies/" + gateway.number("SELECT id FROM discrepancy WHERE status = 0"))
                        .body())
                .containsSubsequence(
                        "Booked by hand",
                        "Reported by the provider",
                        "97.10",
                        "100.00",
                        "2026-01-31",
                        "&lt;b&gt;7",
                        "pi_A")
                .contains("The adjustment is voided", "Both count");
        answerSame();
        assertState(10_000, 10_000, 0);
        assertThat(gateway.column(
                        "SELECT CONCAT(answer, ' ', movement_effect, ' ', booking_effect) FROM hand_question"))
                .containsExactly("SAME paid:pi_A paid:<b>7");
    }

    @Test
    void anAnswerNeedsNoErrorTextAndTheMigrationRestoresItsTrigger() throws Exception {
        adjust("paid --amount 10");
        shop.checkout("A", 10_000);
        gateway.execute("UPDATE async_task SET last_error_sentence = NULL, last_error = 'reworded'");
        gateway.stores()
                .discrepancies()
                .move(
                        gateway.number("SELECT id FROM discrepancy WHERE status = 0"),
                        0,
                        new DiscrepancyMove.Resolve("the same"),
                        PERSON);
        gateway.execute("UPDATE async_task SET link_due = NULL");
        gateway.execute(MigrationScript.BUNDLED.stream()
                .filter(script -> script.version().equals("73.1"))
                .flatMap(script -> script.statements().stream())
                .map(MigrationStatement::sql)
                .filter(sql -> sql.startsWith("UPDATE hand_question"))
                .findFirst()
                .orElseThrow());
        gateway.restart().advance(Duration.ofSeconds(5));

        assertState(10_000, 10_000, 0);
    }

    @Test
    void anEventThatCameUnderARevokedKeyStaysHeldWhenItsQuestionEnds() throws Exception {
        Instant leaked = gateway.now();
        long accepted = accept("refund-without-payment", "refunded:re_1", "A", 700);
        shop.refund("A", "re_1", 700);
        assertState(0, 0, 1);
        gateway.stores()
                .approvals(false, AdjustmentTasks.NONE)
                .request(new OperatorAction.RevokeKey("shop", "key:leaked", leaked), PERSON, "leaked");
        gateway.advance(Duration.ofSeconds(5));
        move(accepted, new DiscrepancyMove.Reopen("not booked after all"));

        assertThat(shop.open("booked-by-hand")).isEmpty();
        assertThat(gateway.column("SELECT last_error FROM async_task WHERE status = 0 AND wait_reason = 5"))
                .containsExactly("received under a revoked key");
        assertThat(gateway.number("SELECT COUNT(*) FROM ledger_entry")).isZero();
    }

    @Test
    void anAdjustmentIsNotEnteredIfItsWebhookCameBeforeTheApproval() throws Exception {
        assertThat(gateway.command(
                                "ledger adjust --endpoint shop --order A --currency EUR --kind paid --amount 100 --reference pi_A --reason late"
                                        .split(" "))
                        .exit())
                .isZero();
        shop.checkout("A", 10_000);

        assertThat(shop.approvals().decide(gateway.number("SELECT id FROM approval"), true, PERSON, ""))
                .isNotEqualTo(ApprovalStore.Outcome.DONE);
        assertThat(gateway.number("SELECT COUNT(*) FROM hand_booking")).isZero();
    }

    @Test
    void anAcceptedRequestToCheckStaysClosedWhateverItsReference() throws Exception {
        adjust("paid --amount 90 --payment pi_A --booked");
        shop.checkout("A", 10_000);
        answerSame();
        assertThat(shop.open("correction-undelivered")).hasSize(1);
        answerSame();
        // Up to 0.12.0, the reference ended in a hash of the English text.
        gateway.execute("UPDATE discrepancy SET reference = 'paid:pi_A #0123456789ab'"
                + " WHERE kind = 'correction-undelivered'");

        gateway.restart();
        shop.refund("A", "re_1", 700);
        gateway.execute("DELETE FROM payment");
        shop.approved("ledger", "rebuild", "shop:pi_A");
        gateway.advance(Duration.ofHours(2));

        assertThat(shop.net("A")).isEqualTo(9300);
        assertThat(gateway.column("SELECT kind FROM discrepancy WHERE status = 0"))
                .isEmpty();
    }

    @Test
    void verifyNoticesLostHandBookings() throws Exception {
        adjust("paid --amount 100 --payment pi_A");
        long accepted = accept("refund-unknown", "refunded:re_1", "B", 700);
        gateway.execute("DELETE FROM hand_booking");

        assertThat(gateway.command("ledger", "verify").out())
                .contains("hand_booking lacks adjustment", "lacks what discrepancy " + accepted);
        shop.approved("ledger", "rebuild", "shop:pi_A");
        move(accepted, new DiscrepancyMove.Reopen("lost"));
        move(accepted, new DiscrepancyMove.Resolve("booked in the shop"));
        shop.checkout("A", 10_000);
        assertState(10_000, 10_000, 1);
    }

    @Test
    void theMigrationFindsWhatEarlierVersionsBookedByHand() throws Exception {
        adjust("paid --amount 100 --booked");
        adjust("refunded --amount 5 --reference T:RF1");
        accept("dispute-unknown", "charged-back:dp_1", "B", 700);
        String columns = "reference, kind, account, task_id, order_id, amount_minor, currency, is_in_shop, state";
        String rows = "SELECT CONCAT_WS(' ', " + columns + ") FROM hand_booking";
        List<String> written = gateway.column(rows);
        gateway.execute("DELETE FROM hand_booking");
        for (String statement : Files.readString(
                        Repository.path("gateway/platform/src/main/resources/db/migration/V43__hand_bookings.sql"))
                .split(";\n")) {
            if (statement.contains("INSERT")) {
                gateway.execute(
                        statement.replace("INTO hand_booking", "INTO hand_booking (" + columns + ", booked_at)"));
            }
        }
        assertThat(gateway.column(rows)).hasSize(3).isEqualTo(written);
    }

    @Test
    void aHandBookingThatWasDeliveredStaysDeliveredWhenItsWebhookReplacesIt() throws Exception {
        shop.checkout("A", 10_000);
        adjust("refunded --amount 10");
        shop.refund("A", "re_1", 1000);
        answerSame();

        assertState(9000, 9000, 0);
        assertThat(gateway.get("/order?orderId=A").body())
                .contains("90.00 · delivered")
                .doesNotContain("not by delivery");
    }
}
