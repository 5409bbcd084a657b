package tallygate.gateway.database;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import tallygate.gateway.core.Connections;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.forwarding.PaymentOrder;
import tallygate.gateway.ledger.store.LedgerHooks;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.store.BookingIntakeStore;
import tallygate.gateway.payment.store.PaymentStore;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.work.WorkStore;

/** A rig whose core has the ledger's hooks, and whose intake also books what it inserts. */
public class LedgerStoreRig extends RealRig {
    private final AtomicBoolean isHistoryComplete = new AtomicBoolean();

    public LedgerStoreRig(TestDatabase database) {
        super(database, LedgerStoreRig::intake, LedgerStoreRig::work, LedgerHooks::releaseNeedsApproval);
    }

    /** Books for routes with default settings before it returns. */
    public static IntakeStore intake(Connections connections, String writer, Supplier<TaskId> newIds) {
        return new BookingIntakeStore(
                connections.webhookIntake(writer, newIds),
                payments(connections, new AtomicBoolean(), BookingContext.NONE, newIds));
    }

    public static WorkStore work(Connections connections) {
        return connections.work(new PaymentOrder(connections.refusals()), LedgerHooks::reportLateResult);
    }

    public PaymentStore payments(BookingContext context, Supplier<TaskId> newIds) {
        return payments(connections(), isHistoryComplete, context, newIds);
    }

    public static PaymentStore payments(
            Connections connections, AtomicBoolean isHistoryComplete, BookingContext context, Supplier<TaskId> newIds) {
        return new PaymentStore(
                connections.pool(),
                isHistoryComplete,
                MySqlDiscrepancyStore.WRITER,
                connections.laneIds(),
                connections.cipher(),
                context,
                newIds);
    }

    public DiscrepancyStore discrepancies() {
        return new MySqlDiscrepancyStore(connections().pool());
    }
}
