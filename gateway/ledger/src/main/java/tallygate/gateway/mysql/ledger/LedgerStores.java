package tallygate.gateway.mysql.ledger;

import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.forwarding.LateState;
import tallygate.gateway.mysql.core.CoreStores;
import tallygate.gateway.mysql.discrepancy.MySqlDiscrepancyStore;
import tallygate.gateway.mysql.encryption.WrappingKeys;
import tallygate.gateway.mysql.forwarding.PaymentOrder;
import tallygate.gateway.mysql.jdbc.DatabaseSettings;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.order.MySqlPaymentList;
import tallygate.gateway.mysql.payment.BegunRefunds;
import tallygate.gateway.mysql.payment.BookingIntakeStore;
import tallygate.gateway.mysql.payment.DiscrepancyWriter;
import tallygate.gateway.mysql.payment.HandBookings;
import tallygate.gateway.mysql.payment.LateStates;
import tallygate.gateway.mysql.payment.MySqlGapReports;
import tallygate.gateway.mysql.payment.MySqlLedgerCheckStore;
import tallygate.gateway.mysql.payment.MySqlLedgerStore;
import tallygate.gateway.mysql.payment.MySqlPaymentStore;
import tallygate.gateway.mysql.payment.MySqlSelectionStore;
import tallygate.gateway.mysql.payment.MySqlStuckEntries;
import tallygate.gateway.mysql.payment.RevokedKeys;
import tallygate.gateway.mysql.probe.MySqlBalanceStore;
import tallygate.gateway.mysql.probe.MySqlOrderProbeStore;
import tallygate.gateway.mysql.task.ClaimOrder;
import tallygate.gateway.order.PaymentList;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.GapReports;
import tallygate.gateway.payment.PaymentStore;
import tallygate.gateway.payment.query.LedgerCheckStore;
import tallygate.gateway.payment.query.LedgerStore;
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
        return liveAccounts.sandboxes(pool, new MySqlLedgerStore(pool)::hasLiveEntry);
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
        return new MySqlPaymentStore(pool, isHistoryComplete, DISCREPANCIES, lanes, cipher, context, newIds);
    }

    /** A payment store with a dedicated connection, for {@link PaymentStore#bookNew} and {@link PaymentStore#book}. */
    public PaymentStore booker(BookingContext context, Supplier<TaskId> newIds) {
        return new MySqlPaymentStore(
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
        return new MySqlPaymentStore(urgent, isHistoryComplete, DISCREPANCIES, lanes, cipher, context, newIds);
    }

    public GapReports gapReports() {
        return new MySqlGapReports(pool, DISCREPANCIES);
    }

    public LedgerCheckStore ledgerCheck() {
        return new MySqlLedgerCheckStore(pool, MySqlDiscrepancyStore.WRITER);
    }

    public StuckEntryStore stuckEntries() {
        return new MySqlStuckEntries(pool, admin(), discrepancies());
    }

    public SelectionStore selections() {
        return new MySqlSelectionStore(pool, lanes);
    }

    public LedgerStore ledger() {
        return new MySqlLedgerStore(pool);
    }

    public PaymentList paymentList() {
        return new MySqlPaymentList(pool, keys.customers());
    }

    public OrderProbeStore orderProbes() {
        return new MySqlOrderProbeStore(pool);
    }

    public BalanceStore balances(BookingContext context) {
        return new MySqlBalanceStore(pool, new BegunRefunds(cipher, context));
    }

    public Function<LeasedTask, Optional<LateState>> lateStates() {
        return task -> pool.read("find newer events", session -> LateStates.find(session, task, cipher));
    }

    public DiscrepancyStore discrepancies() {
        return new MySqlDiscrepancyStore(pool);
    }
}
