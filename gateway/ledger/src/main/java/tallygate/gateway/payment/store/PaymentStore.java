package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.forwarding.Relatives;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.SqlErrorClassifier;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.BookingStore;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.TaskChange;
import tallygate.gateway.payment.hand.PlannedPayment;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.TaskRows;

/**
 * The entry point for booking on the database. It finds the tasks that wait to be booked, runs
 * {@link BookingTransaction}s, retries races and isolates a task that keeps failing. It also books the
 * <em>history</em>, the tasks of versions without a ledger, and chooses the one task that forwards a request with
 * several events. Every method may throw {@link tallygate.gateway.runtime.StoreException}.
 */
public final class PaymentStore implements BookingStore {
    private static final int BATCH_SIZE = 256;
    private static final int HISTORY_ROWS = 1_000;
    private static final int ATTEMPTS_MAX = 4;

    /** The lower bound steps over the index entries of booked events that the server has not purged yet. */
    private static final String DUE = """
        (SELECT id FROM async_task FORCE INDEX (k_due)
          WHERE status = {task.pending} AND lane = %d AND next_retry_time <= UTC_TIMESTAMP(3)
            AND next_retry_time >= UTC_TIMESTAMP(3) - INTERVAL ? SECOND
          ORDER BY next_retry_time LIMIT %d)
        UNION
        (SELECT id FROM async_task FORCE INDEX (k_link) WHERE link_due <= UTC_TIMESTAMP(3) ORDER BY link_due LIMIT %2$d)
        """.formatted(LaneIds.BOOKING, BATCH_SIZE);

    private static final String ACCOUNT = "SELECT source FROM async_task WHERE id = ?";
    private static final String CLAIM_BATCH =
            "INSERT INTO batch_delivery (batch_id, route, task_id) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE task_id ="
                    + " task_id";

    /** Retention deletes a sender only if it has succeeded. It may have claimed under the route's former name. */
    private static final String BATCH_SENDER = """
        SELECT d.task_id AS id, COALESCE(t.status, {task.success}) AS status
          FROM batch_delivery d LEFT JOIN async_task t ON t.id = d.task_id
         WHERE d.batch_id = ? AND (d.route = ? OR t.source = (SELECT source FROM async_task WHERE id = ?))
         ORDER BY d.task_id LIMIT 1
        """;

    /** The task that forwards a batch request on a route. */
    public record BatchSender(TaskId task, TaskStatus status) {}

    private final Transactor database;
    private final BookingTransaction.Tools tools;
    private final AtomicBoolean isHistoryComplete;

    /**
     * @param isHistoryComplete shared by a node's stores, so that booking need not ask. Only a failover can make it false
     *     again, which {@link #state} notices
     */
    public PaymentStore(
            Transactor database,
            AtomicBoolean isHistoryComplete,
            DiscrepancyWriter discrepancies,
            LaneIds lanes,
            PayloadCipher cipher,
            BookingContext context,
            Supplier<TaskId> newIds) {
        this.database = database;
        this.isHistoryComplete = isHistoryComplete;
        this.tools = new BookingTransaction.Tools(discrepancies, lanes, cipher, context, newIds);
    }

    @Override
    public Booked bookNew(List<PaymentTask> tasks, Reservation lease, long owner, Duration duration) {
        return transaction(session -> {
            var booking = new BookingTransaction(session, tools);
            List<TaskChange> changes = booking.plan(tasks, mayHaveHistory(session));
            requireUnbooked(tasks, booking.planned());
            Set<TaskId> inOrder = inOrder(session, changes);
            Set<TaskId> leased = new HashSet<>();
            for (TaskChange change : changes) {
                if (change.action() == TaskChange.Action.DELIVER
                        && lease.reserve(change, inOrder.contains(change.task().id()))) {
                    leased.add(change.task().id());
                }
            }
            booking.write(tools, new TaskUpdates.Leases(leased, owner, duration));
            new HandComparison(session, tools, false).finish(booking);
            return new Booked(changes, booking.hasFollowUps());
        });
    }

    /**
     * Another node may have booked a task while its copy waited in memory. The guard of the update misses that if a
     * hold and its release have since restored the row's state.
     */
    private static void requireUnbooked(List<PaymentTask> tasks, List<PlannedPayment> payments) {
        Set<TaskId> booked = new HashSet<>();
        payments.forEach(payment -> payment.before().members().forEach(member -> booked.add(member.task())));
        if (tasks.stream().anyMatch(task -> booked.contains(task.id()))) {
            throw new StoreException(StoreException.Kind.TRANSIENT, "a task changed while it was being booked");
        }
    }

    /**
     * The webhooks for plugins that no related task must precede, so that they may run without a claim. The rows do not
     * show yet which tasks this booking adds to an order, so those orders are left to the claim.
     */
    private static Set<TaskId> inOrder(JdbcSession session, List<TaskChange> changes) throws SQLException {
        Set<String> growing = new HashSet<>();
        for (TaskChange change : changes) {
            if (!change.booking().order().equals(change.task().booking().order())) {
                growing.add(change.booking().order());
            }
        }
        Map<TaskId, PaymentInfo> candidates = new HashMap<>();
        for (TaskChange change : changes) {
            if (change.action() == TaskChange.Action.DELIVER
                    && change.booking().info().route().forwardsOriginal()
                    && !growing.contains(change.booking().order())) {
                candidates.put(change.task().id(), change.booking().info());
            }
        }
        return Relatives.inOrder(session, candidates);
    }

    @Override
    public Booked book(List<TaskId> tasks) {
        return book(tasks, false).booked();
    }

    /** @param isFinished false if some task must be tried again; a damaged one is reported and left to {@link #due} */
    private record Result(Booked booked, boolean isFinished) {}

    /** Halves a batch that keeps failing until the task at fault is alone. */
    private Result book(List<TaskId> tasks, boolean isHistory) {
        try {
            return retried(attempt -> transaction(session -> {
                // A taken effect key may belong to a task of an earlier version that the ledger has not seen.
                return new Result(
                        book(session, rows -> rows.lock(tasks), isHistory || attempt > 1 || mayHaveHistory(session)),
                        true);
            }));
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.TRANSIENT && e.kind() != StoreException.Kind.REFUSED) {
                throw e;
            }
            if (tasks.size() > 1) {
                Result first = book(tasks.subList(0, tasks.size() / 2), isHistory);
                Result second = book(tasks.subList(tasks.size() / 2, tasks.size()), isHistory);
                return new Result(first.booked().plus(second.booked()), first.isFinished() && second.isFinished());
            }
            // After a deadlock or a lock wait the task is simply still due.
            boolean isDamaged = !(e.getCause() instanceof SQLException);
            if (isDamaged) {
                defer(tasks.getFirst(), String.valueOf(e.getMessage()));
            }
            return new Result(Booked.NOTHING, isDamaged);
        }
    }

    private Booked book(JdbcSession session, HandComparison.TaskReader given, boolean mayHaveHistory)
            throws SQLException {
        var comparison = new HandComparison(session, tools, mayHaveHistory);
        BookingTransaction booking = comparison.plan(given);
        booking.write(tools, TaskUpdates.Leases.NONE);
        comparison.finish(booking);
        return new Booked(booking.changes(), booking.hasFollowUps());
    }

    private void defer(TaskId task, String cause) {
        transaction(session -> {
            Optional<String> account =
                    session.prepare(ACCOUNT, task).first(row -> EffectKeys.account(row.text("source")));
            if (account.isPresent()) {
                BookingTransaction.defer(session, tools, task, new PaymentTaskRows.Damage(account.get(), cause));
            }
            return task;
        });
    }

    @Override
    public List<TaskId> due(Duration lookBack) {
        return database.read(
                "find unbooked events",
                session -> session.prepare(DUE, lookBack.toSeconds()).list(row -> new TaskId(row.getLong("id"))));
    }

    /**
     * Books a leased task whose effect has no amount, just before it is delivered.
     *
     * @param queried the provider's version of the event, if it has supplied the amount
     * @return what to deliver; empty if the lease is lost or the task could not be booked
     */
    public Optional<PaymentTask.Booking> bookAttempt(Lease lease, Optional<PaymentEvent> queried) {
        return retried(_ -> transaction(session -> {
            HandComparison.TaskReader own = rows -> rows.lockRows(List.of(lease.id())).stream()
                    .filter(row -> row.progress().status() == TaskStatus.PROCESSING
                            && row.progress().epoch() == lease.epoch())
                    .map(row -> row.with(row.progress().asOwnAttempt(), queried))
                    .toList();
            return book(session, own, mayHaveHistory(session)).changes().stream()
                    .filter(change -> change.task().id().equals(lease.id()))
                    .map(TaskChange::booking)
                    .findFirst();
        }));
    }

    /** Enters the next batch of the tasks of earlier versions, and returns the state afterwards. */
    public LedgerState enterHistory() {
        if (state() == LedgerState.COMPLETE) {
            return LedgerState.COMPLETE;
        }
        LedgerHistory.Window window = transaction(session -> LedgerHistory.next(session, HISTORY_ROWS, BATCH_SIZE));
        // Entering a task twice changes nothing, so the cursor may move in a transaction of its own.
        if (window.tasks().isEmpty() || book(window.tasks(), true).isFinished()) {
            transaction(session -> LedgerHistory.advance(session, window));
        }
        return state();
    }

    /** Enters those of one order ahead of their turn. */
    public void enterHistoryOf(String order) {
        List<TaskId> tasks = database.read("find earlier tasks", session -> LedgerHistory.ofOrder(session, order));
        if (!tasks.isEmpty()) {
            book(tasks, true);
        }
    }

    public LedgerState state() {
        LedgerState state = database.read("read ledger state", LedgerHistory::state);
        isHistoryComplete.set(state == LedgerState.COMPLETE);
        return state;
    }

    private boolean mayHaveHistory(JdbcSession session) throws SQLException {
        if (!isHistoryComplete.get()) {
            isHistoryComplete.set(LedgerHistory.state(session) == LedgerState.COMPLETE);
        }
        return !isHistoryComplete.get();
    }

    private <T> T transaction(Transactor.Work<T> work) {
        return database.run("book", Transactor.Mode.TRANSACTION, session -> {
            try {
                return work.run(session);
            } catch (SQLException e) {
                if (SqlErrorClassifier.isDuplicateKey(e)) {
                    throw new StoreException(StoreException.Kind.TRANSIENT, "another task or entry has its effect key");
                }
                throw e;
            }
        });
    }

    private static <T> T retried(IntFunction<T> attempt) {
        for (int number = 1; ; number++) {
            try {
                return attempt.apply(number);
            } catch (StoreException e) {
                if (e.kind() != StoreException.Kind.TRANSIENT || number == ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    /** The complete request and content of a task; empty once they were removed. */
    public Optional<TaskContent> content(TaskId task) {
        return database.read("task content", session -> TaskRows.content(session, task, tools.cipher()));
    }

    /** Makes the task the sender of its batch on the route, unless another task already is. */
    public BatchSender claimBatch(String batchId, String route, TaskId task) {
        return database.run("claim batch", Transactor.Mode.AUTOCOMMIT, session -> {
            Optional<BatchSender> earlier = senderOf(session, batchId, route, task);
            if (earlier.isPresent()) {
                return earlier.get();
            }
            session.prepare(CLAIM_BATCH)
                    .addBytes(batchId)
                    .add(route)
                    .add(task.value())
                    .update();
            return senderOf(session, batchId, route, task)
                    .orElseThrow(() ->
                            new StoreException(StoreException.Kind.TRANSIENT, "the sender of the batch was deleted"));
        });
    }

    private static Optional<BatchSender> senderOf(JdbcSession session, String batchId, String route, TaskId task)
            throws SQLException {
        return session.prepare(BATCH_SENDER)
                .addBytes(batchId)
                .add(route)
                .add(task.value())
                .first(row -> new BatchSender(new TaskId(row.getLong("id")), TaskStatus.of(row.getInt("status"))));
    }

    /** The tasks of the sender's batch and route that were ended undelivered, unless a discrepancy about that is open. */
    public List<TaskId> unreportedEndsOfBatch(String batchId, TaskId sender) {
        return database.read("find ended tasks of batch", session -> BatchEnds.unreported(session, batchId, sender));
    }
}
