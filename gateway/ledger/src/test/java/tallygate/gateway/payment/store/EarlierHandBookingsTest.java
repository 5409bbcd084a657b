package tallygate.gateway.payment.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.EventFixture;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.routing.EventRouting;

/**
 * Goes on from rows that release 0.5.0 wrote. Orders {@code included} and {@code open} have an adjusted refund of 10.00, the first
 * inside a running total of 30.00. On {@code asked} a webhook waits, and on {@code waiting} an adjustment.
 */
@Tag("slow")
@Tag("mysql")
class EarlierHandBookingsTest {
    private static final Actor PERSON = new Actor("finance", "test");
    private final LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded());
    private final PaymentStore payments = rig.payments(BookingContext.NONE, rig.ids()::next);

    @BeforeEach
    void load() throws IOException {
        rig.execute("UPDATE ledger_history SET is_complete = TRUE");
        try (InputStream in = EventFixture.class.getResourceAsStream("hand-bookings-0.5.0.sql")) {
            Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split(";\r?\n"))
                    .forEach(rig::execute);
        }
    }

    @AfterEach
    void theLedgerAddsUp() {
        try (rig) {
            assertThat(LedgerDifferences.in(
                            new LedgerCheckStore(rig.connections().pool(), MySqlDiscrepancyStore.WRITER)))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bookingThemAgainChangesNoEntryAndNoQuestion(boolean wereNeverCompared) {
        if (wereNeverCompared) {
            rig.execute("UPDATE hand_booking SET state = 'OPEN'");
        }
        long entries = rig.number("SELECT COUNT(*) FROM ledger_entry");
        List<DiscrepancyRow> questions = questions();
        rig.execute("UPDATE async_task SET link_due = UTC_TIMESTAMP(3)");
        bookDue();

        assertThat(rig.number("SELECT COUNT(*) FROM ledger_entry")).isEqualTo(entries);
        assertThat(questions()).hasSize(2).isEqualTo(questions);
        total("included", 3500);
        assertOrder("included", 6500, 500);
    }

    /** That release told the operator to book the difference of 10.00 by hand, so it is not delivered. */
    @ParameterizedTest
    @CsvSource({
        "asked, true, 10000, 0",
        "asked, false, 19000, 10000",
        "waiting, true, 10000, 0",
        "waiting, false, 20000, 10000"
    })
    void theirQuestionsAreAnsweredAsTheirTextSays(String order, boolean isSame, long net, long toDeliver) {
        answer(order, isSame);

        assertOrder(order, net, toDeliver);
    }

    @ParameterizedTest
    @CsvSource({"true, 9000, 0", "false, 8000, 1000"})
    void anOpenAdjustmentIsAskedAboutAndCountsInFull(boolean isSame, long net, long toDeliver) {
        total("open", 1000);
        answer("open", isSame);

        assertOrder("open", net, toDeliver);
    }

    /** That release kept only the closed discrepancy. */
    @ParameterizedTest
    @CsvSource({"asked, 19000", "waiting, 20000"})
    void whatWasCalledAnotherMovementIsNotAskedAgain(String order, long net) {
        answer(order, false);
        rig.execute("DELETE FROM hand_question");

        rig.execute("UPDATE async_task SET link_due = UTC_TIMESTAMP(3)");
        bookDue();

        assertOrder(order, net, 10000);
    }

    private void total(String order, long minor) {
        PaymentEvent event = EventFixture.event("total", "refunded:later", minor)
                .ids("trade-" + order)
                .order(order)
                .currency("CNY")
                .basis(PaymentFacts.Basis.RUNNING_TOTAL)
                .at(Instant.parse("2026-12-28T16:30:00Z"))
                .build();
        var node = new SimulatedNode(rig, payments, _ -> new SimulatedReceiver(false));
        node.receive(event, EventRouting.to("shop", false, false), false);
        node.bookQueue(false);
    }

    private void answer(String order, boolean isSame) {
        DiscrepancyRow question = questions().stream()
                .filter(row -> row.finding().bizId().equals(order))
                .findFirst()
                .orElseThrow();
        if (isSame) {
            rig.discrepancies()
                    .move(question.id(), question.version(), new DiscrepancyMove.Resolve("the same"), PERSON);
        } else {
            rig.admin().release(new TaskId(question.finding().task().orElseThrow()), PERSON, "another");
        }
        bookDue();
    }

    private void bookDue() {
        payments.book(payments.due(Duration.ofDays(1)));
    }

    private List<DiscrepancyRow> questions() {
        return rig.discrepancies().list(DiscrepancyQuery.unsettled(10)).stream()
                .filter(row -> row.finding().kind().equals(LedgerFindings.BOOKED_BY_HAND))
                .toList();
    }

    private void assertOrder(String order, long net, long toDeliver) {
        assertThat(rig.number("SELECT SUM(delta_minor) FROM ledger_entry WHERE order_id = '" + order + "'"))
                .isEqualTo(net);
        assertThat(rig.number("SELECT COALESCE(SUM(amount_minor), 0) FROM async_task WHERE status = 0 AND biz_id = '"
                        + order + "'"))
                .isEqualTo(toDeliver);
        assertThat(questions()).noneMatch(row -> row.finding().bizId().equals(order));
    }
}
