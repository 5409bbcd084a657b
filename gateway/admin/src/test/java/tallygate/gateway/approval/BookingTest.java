package tallygate.gateway.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tallygate.gateway.payment.EventFixture.event;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestApprovals;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.operations.AdjustmentTasks;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.operations.OperatorAction.AssignOrder;
import tallygate.gateway.operations.OperatorAction.ReleaseTasks;
import tallygate.gateway.operations.OperatorAction.VoidEvent;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.store.BookingRig;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.stepped.SteppedClock;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.EventSelector;

/** How operators' adjustments and corrections are booked. The ledger's test of this name has the other cases. */
@Tag("mysql")
class BookingTest extends BookingRig<LedgerStoreRig> {

    BookingTest() {
        super(new LedgerStoreRig(TestDatabases.embedded()));
    }

    private void adjust(String order) {
        var endpoint = new AdjustmentTasks.Target("shop", "stripe", EventRouting.to("orders", false, false), false);
        TestApprovals.off(rig.connections(), new AdjustmentTasks(_ -> Optional.of(endpoint), rig.ids()::next))
                .request(
                        new OperatorAction.Adjust(
                                "shop", order, EffectKind.PAID, 100, "EUR", Instant.now(), "", "", false),
                        OPERATOR,
                        "late");
    }

    /** The adjustment runs on the booking's own thread, so it would time out if it waited for that. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
    void anAdjustmentAtAnyStatementOfABookingNeitherWaitsNorIsMissed(int statement) {
        book(event("first", "authorised:first", 0).ids("first").order("B"));
        deliverAll();
        TaskId paid = store(event("paid", "paid:p", 100).ids("p").order("A")).id();
        var left = new AtomicInteger(statement);
        observed(() -> {
                    if (left.getAndDecrement() == 0) {
                        adjust("A");
                    }
                })
                .book(List.of(paid));
        bookLane();

        assertThat(deliverAll()).containsExactly("100 on A");
        assertThat(rig.number("SELECT COUNT(*) FROM hand_question WHERE answer = 'NONE'"))
                .isOne();
    }

    @Test
    void repeatedAssignmentsWithinOneMillisecondAreRecordedAndBooked() throws SQLException {
        TaskId paid = book(event("paid", "paid:pay_1", 100).order("A"));
        TestDatabases.TestDatabase database = rig.database();
        try (var clock = new SteppedClock(Instant.now());
                Connections stopped =
                        new Connections(clock.drive(database.settings()), WrappingKeys.NONE, clock::nanos)) {
            ApprovalStore approvals = TestApprovals.off(stopped);
            for (int i = 0; i < 3; i++) {
                long request = approvals.request(new AssignOrder(paid, "B"), OPERATOR, "wrong order");
                assertThat(approvals.find(request).orElseThrow().state()).isEqualTo(Approval.State.DONE);
            }
            LedgerStoreRig.payments(stopped, new AtomicBoolean(), BookingContext.NONE, rig.ids()::next)
                    .book(List.of(paid));
        }
        assertThat(new LedgerStore(rig.connections().pool()).ofOrder("B"))
                .extracting(row -> row.amount().minor())
                .containsExactly(100L);
    }

    @Test
    void aCorrectionNamesTheMoneyAndIsOutdatedByALaterOne() {
        TaskId paid = book(event("paid", "paid:pay_1", 7315).order("A"));
        TaskId refund = book(event("refund", "refunded:1", 15));
        ApprovalStore approvals = TestApprovals.required(rig.connections());
        var approver = new Actor("approver", "test");
        long toB = approvals.request(new AssignOrder(paid, "B"), OPERATOR, "first guess");
        long voiding = approvals.request(new VoidEvent(paid), OPERATOR, "forged");
        long toC = approvals.request(new AssignOrder(refund, "C"), OPERATOR, "second guess");
        assertThat(approvals.find(toB).orElseThrow().effect().english()).contains("73.00", "order: A");
        assertThat(approvals.find(voiding).orElseThrow().effect().english()).contains("73.15", "order: A");

        assertThat(approvals.decide(toC, true, approver, "")).isEqualTo(ApprovalStore.Outcome.DONE);
        assertThat(approvals.decide(toB, true, approver, ""))
                .as("before the ledger has booked it")
                .isEqualTo(ApprovalStore.Outcome.OVERTAKEN);
        bookDue();
        assertThat(approvals.decide(voiding, true, approver, "")).isEqualTo(ApprovalStore.Outcome.OVERTAKEN);
        bookDue();
        assertThat(rig.number("SELECT SUM(delta_minor) FROM ledger_entry WHERE order_id = 'C'"))
                .isEqualTo(7300);
    }

    @Test
    void anOperatorMovesAPaymentWithItsRefundAndVoidsAnEvent() {
        TaskId paid = book(event("paid", "paid:pay_1", 100).order("A"));
        book(event("sibling", "paid:pay_1", 100));
        TaskId refund = book(event("refund", "refunded:1", 10));
        deliverAll();

        TestApprovals.off(rig.connections()).request(new AssignOrder(refund, "B"), OPERATOR, "wrong order");
        bookDue();
        assertThat(deliverAll()).containsExactlyInAnyOrder("-100 on A", "10 on A", "100 on B", "-10 on B");

        TestApprovals.off(rig.connections()).request(new VoidEvent(paid), OPERATOR, "forged");
        bookDue();
        assertThat(deliverAll()).as("its undelivered sibling goes with it").containsExactly("-100 on B");
        assertThat(discrepancies("unbooked-event"))
                .as("its refund stays, and is reported")
                .isOne();
        assertThatThrownBy(() -> TestApprovals.off(rig.connections()).request(new VoidEvent(paid), OPERATOR, "again"))
                .hasMessageContaining("already voided");
    }

    @Test
    void aVoidLeavesAWebhookThatNamesAnotherAmountAndReportsALaterRepetition() {
        TaskId forged = book(event("forged", "paid:pay_1", 900).order("A"));
        TaskId genuine = book(event("genuine", "paid:pay_1", 100).order("A").second(1));
        deliverAll();
        TestApprovals.off(rig.connections()).request(new VoidEvent(forged), OPERATOR, "forged");
        bookDue();
        assertThat(deliverAll()).containsExactlyInAnyOrder("-900 on A", "100 on A");

        TestApprovals.off(rig.connections()).request(new VoidEvent(genuine), OPERATOR, "forged too");
        bookDue();
        book(event("late", "paid:pay_1", 100).order("A").second(2));
        assertThat(deliverAll()).containsExactly("-100 on A");
        assertThat(discrepancies("unbooked-event")).isOne();
    }

    @Test
    void voidingAnEventWithoutSiblingsOpensNoDiscrepancy() {
        TaskId paid = book(event("paid", "paid:pay_1", 100).order("A"));

        TestApprovals.off(rig.connections()).request(new VoidEvent(paid), OPERATOR, "forged");
        bookDue();

        assertThat(deliverAll()).isEmpty();
        assertThat(discrepancies("unbooked-event")).isZero();
    }

    @Test
    void anIgnoredEventThatIsHeldWaitsForAnOperatorIfItMovesMoney() {
        var routing = new EventRouting(
                new EventRouting.Subscription("orders", new EventSelector(List.of("other")), false, false),
                List.of(),
                true,
                List.of(),
                Optional.empty(),
                false,
                false,
                false);
        List<NewTask> held = Stream.of(
                        event("1", "paid:pay_1", 100).order("A"),
                        event("2", "authorised:q", 5).ids("q"),
                        event("3", "paid:t", 7).ids("t").mode(PaymentFacts.Mode.TEST))
                .map(event -> task(event, routing).held(Sentence.verbatim("too old")))
                .toList();
        intake.insert(held, 0, LEASE);
        bookDue();
        assertThat(held)
                .extracting(task -> rig.row(task.id()).status())
                .containsExactly(TaskStatus.PENDING, TaskStatus.COMPENSATED, TaskStatus.COMPENSATED);
        assertThat(new LedgerStore(rig.connections().pool()).ofOrder("A")).isEmpty();

        TestApprovals.off(rig.connections())
                .request(new ReleaseTasks(List.of(rig.row(held.getFirst().id()))), OPERATOR, "confirmed");
        bookDue();

        assertThat(deliverAll()).isEmpty();
        assertThat(new LedgerStore(rig.connections().pool()).ofOrder("A"))
                .extracting(LedgerRow::delivery)
                .containsExactly(LedgerRow.Delivery.IGNORED);
    }

    @Test
    void aConflictOfOrdersIsReportedUntilAnOperatorDecides() {
        TaskId first = book(event("first", "paid:pay_1", 100).order("A"));
        book(event("second", "paid:pay_1", 100).order("B").second(1));
        assertThat(discrepancies("order-conflict")).isOne();

        TestApprovals.off(rig.connections()).request(new AssignOrder(first, "A"), OPERATOR, "checked");
        bookDue();
        assertThat(discrepancies("order-conflict")).isZero();
        assertThat(deliverAll()).containsExactly("100 on A");
    }
}
