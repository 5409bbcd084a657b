package tallygate.gateway.ledger.store;

import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.gateway.core.CoreStores;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.forwarding.LateState;
import tallygate.gateway.forwarding.PaymentOrder;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.store.BegunRefunds;
import tallygate.gateway.payment.store.BookingIntakeStore;
import tallygate.gateway.payment.store.DiscrepancyWriter;
import tallygate.gateway.payment.store.GapReports;
import tallygate.gateway.payment.store.HandBookings;
import tallygate.gateway.payment.store.LateStates;
import tallygate.gateway.payment.store.LedgerCheckStore;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.payment.store.PaymentStore;
import tallygate.gateway.payment.store.RevokedKeys;
import tallygate.gateway.probe.BalanceStore;
import tallygate.gateway.probe.OrderProbeStore;
import tallygate.gateway.selection.SelectionStore;
import tallygate.gateway.selection.StuckEntryStore;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.routing.Sandboxes;
import tallygate.gateway.task.store.ClaimOrder;

/** Adds the ledger's stores to those of the core. */
public class LedgerStores extends CoreStores {
    protected static final DiscrepancyWriter DISCREPANCIES = MySqlDiscrepancyStore.WRITER;

    private final AtomicBoolean isHistoryComplete = new AtomicBoolean();

    public LedgerStores(DatabaseSettings settings, WrappingKeys wrapping, LongSupplier nanos) {
        super(settings, wrapping, nanos);
    }

    @Override
    protected ClaimOrder claimOrder() {
        return new PaymentOrder(refusals);
    }

    @Override
    protected boolean releaseNeedsApproval(JdbcSession session, TaskId task) throws SQLException {
        new HandBookings(session).requireUnanswered(task);
        return RevokedKeys.isSuspect(session, task);
    }

    @Override
    protected void reportLateResult(JdbcSession session, TaskRow task) throws SQLException {
        Sentence text = Sentence.of(
                task.status() == TaskStatus.COMPENSATED ? "finding.done-after-resolve" : "finding.done-while-held",
                task.route());
        DISCREPANCIES
                .opener()
                .open(
                        session,
                        DiscrepancyFinding.of(
                                        DiscrepancyKind.LATE_RESULT.code(),
                                        task.source().isEmpty() ? task.route() : task.source(),
                                        task.id().toString(),
                                        "delivery",
                                        text)
                                .about(task.id().value(), task.bizId())
                                .withOurs(task.amountMinor(), task.currency()));
    }

    public Sandboxes sandboxes() {
        return liveAccounts.sandboxes(pool, new LedgerStore(pool)::hasLiveEntry);
    }

    /** Like {@link #webhookIntake}, but it also books those events before it returns, for routes with default settings. */
    public IntakeStore intake(String writer, Supplier<TaskId> newIds) {
        return new BookingIntakeStore(webhookIntake(writer, newIds), payments(BookingContext.NONE, newIds));
    }

    /** An intake store on the pool, which books recovered events before it returns. */
    public IntakeStore recoveryIntake(Supplier<TaskId> newIds, BookingContext context) {
        return new BookingIntakeStore(shopIntake(newIds), payments(context, newIds));
    }

    public PaymentStore payments(BookingContext context, Supplier<TaskId> newIds) {
        return new PaymentStore(pool, isHistoryComplete, DISCREPANCIES, lanes, cipher, context, newIds);
    }

    /** A payment store with a dedicated connection, for {@link PaymentStore#bookNew} and {@link PaymentStore#book}. */
    public PaymentStore booker(BookingContext context, Supplier<TaskId> newIds) {
        return new PaymentStore(
                openDedicated("booker", WORK_TIMEOUT).inTransactions(),
                isHistoryComplete,
                DISCREPANCIES,
                lanes,
                cipher,
                context,
                newIds);
    }

    /** A payment store for the one job that books what {@link #booker} has not, such as another node's events. */
    public PaymentStore dueBooker(BookingContext context, Supplier<TaskId> newIds) {
        return new PaymentStore(urgent, isHistoryComplete, DISCREPANCIES, lanes, cipher, context, newIds);
    }

    public GapReports gapReports() {
        return new GapReports(pool, DISCREPANCIES);
    }

    public LedgerCheckStore ledgerCheck() {
        return new LedgerCheckStore(pool, MySqlDiscrepancyStore.WRITER);
    }

    public StuckEntryStore stuckEntries() {
        return new StuckEntryStore(pool, admin(), discrepancies());
    }

    public SelectionStore selections() {
        return new SelectionStore(pool, lanes);
    }

    public LedgerStore ledger() {
        return new LedgerStore(pool);
    }

    public PaymentList paymentList() {
        return new PaymentList(pool, keys.customers());
    }

    public OrderProbeStore orderProbes() {
        return new OrderProbeStore(pool);
    }

    public BalanceStore balances(BookingContext context) {
        return new BalanceStore(pool, new BegunRefunds(cipher, context));
    }

    public Function<LeasedTask, Optional<LateState>> lateStates() {
        return task -> pool.read("find newer events", session -> LateStates.find(session, task, cipher));
    }

    public DiscrepancyStore discrepancies() {
        return new MySqlDiscrepancyStore(pool);
    }
}
