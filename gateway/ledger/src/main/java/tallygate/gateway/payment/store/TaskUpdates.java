package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.TaskChange;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskEvent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.BookingUpdates;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.LongIds;

/**
 * Writes what booking decided to {@code async_task}. Each update is guarded by the state that the decision was based
 * on.
 *
 * <p>Column {@code link_due} is the time at which a task is due to be booked again, and is null if it is not.
 */
final class TaskUpdates {

    private static final MultiRowSql RELEASE_KEYS = byId("effect_key = NULL");
    private static final MultiRowSql BOOK_AGAIN = byId("link_due = UTC_TIMESTAMP(3)");
    private static final MultiRowSql CHECKED = byId("link_due = NULL");
    private static final MultiRowSql RECHECK = byId("link_due = UTC_TIMESTAMP(3) + INTERVAL 250000 MICROSECOND");

    private static final String SET_ROUTE = "UPDATE async_task SET route = ? WHERE id = ?";
    private static final String SET_FACTS = "UPDATE async_task SET payment_facts = ?, payment_ref = ? WHERE id = ?";

    /** The newest line for a column comes first, because readers take the first. */
    private static final String ADD_OVERLONG =
            "UPDATE async_task SET overlong = CONCAT(?, COALESCE(overlong, '')) WHERE id = ?";

    /** The tasks that this node leases in the same update, to hand them to its worker. */
    record Leases(Set<TaskId> tasks, long owner, Duration duration) {
        static final Leases NONE = new Leases(Set.of(), 0, Duration.ZERO);
    }

    private final JdbcSession session;
    private final LaneIds lanes;
    private final PayloadCipher cipher;

    TaskUpdates(JdbcSession session, LaneIds lanes, PayloadCipher cipher) {
        this.session = session;
        this.lanes = lanes;
        this.cipher = cipher;
    }

    private static MultiRowSql byId(String assignments) {
        return MultiRowSql.fineGrained(
                "UPDATE async_task FORCE INDEX (PRIMARY) SET " + assignments + " WHERE id IN ((…))", "?");
    }

    /** @param mayBeEncrypted false if no payload of these tasks is encrypted */
    void apply(List<TaskChange> all, Leases leases, boolean mayBeEncrypted) throws SQLException {
        List<TaskChange> changes = new ArrayList<>(all.size());
        Map<MultiRowSql, List<TaskId>> before = new LinkedHashMap<>();
        List<TaskId> rechecks = new ArrayList<>();
        for (TaskChange change : all) {
            PaymentTask task = change.task();
            boolean keepsState = change.action() == Action.KEEP || change.action() == Action.RECHECK;
            if (keepsState
                    && change.booking().equals(task.booking())
                    && task.progress().trigger() != PaymentTask.Trigger.BOOKING_LANE) {
                add(before, CHECKED, task);
            } else {
                changes.add(change);
            }
            String oldKey = task.booking().effectKey();
            if (!oldKey.isEmpty() && !oldKey.equals(change.booking().effectKey())) {
                add(before, RELEASE_KEYS, task);
            }
            if (change.action() == Action.RECHECK) {
                rechecks.add(task.id());
            }
        }
        run(before);
        if (mayBeEncrypted) {
            new PayloadRebinder(session, cipher).rebind(changes);
        }
        BookingUpdates.apply(
                session, changes.stream().map(change -> update(change, leases)).toList(), leases.owner());
        bookShortly(session, rechecks);
        for (TaskChange change : changes) {
            writeRareColumns(change);
        }
    }

    private static void add(Map<MultiRowSql, List<TaskId>> statements, MultiRowSql sql, PaymentTask task) {
        statements.computeIfAbsent(sql, _ -> new ArrayList<>()).add(task.id());
    }

    private void run(Map<MultiRowSql, List<TaskId>> statements) throws SQLException {
        for (Map.Entry<MultiRowSql, List<TaskId>> statement : statements.entrySet()) {
            Batches.update(session, statement.getKey(), statement.getValue(), (to, id) -> to.add(id.value()));
        }
    }

    private BookingUpdates.Change update(TaskChange change, Leases leases) {
        PaymentTask task = change.task();
        PaymentTask.Progress old = task.progress();
        PaymentTask.Booking booking = change.booking();
        boolean isLeased = leases.tasks().contains(task.id());
        Optional<TaskEvent> event = switch (change.action()) {
            case KEEP, RECHECK -> Optional.empty();
            case DELIVER, WAIT -> Optional.of(isLeased ? TaskEvent.HAND_OVER : TaskEvent.SCHEDULE);
            case REOPEN -> Optional.of(TaskEvent.REOPEN);
            case SUPPRESS -> Optional.of(TaskEvent.SUPPRESS);
            case IGNORE -> Optional.of(TaskEvent.IGNORE);
            case CANCEL -> Optional.of(TaskEvent.WITHDRAW);
        };
        return new BookingUpdates.Change(
                new BookingUpdates.Seen(
                        task.id(), task.state(), old.waitReason(), old.epoch(), old.version(), task.info()),
                new BookingUpdates.Columns(
                        lanes.of(change.route()),
                        booking.info(),
                        booking.carrier(),
                        booking.amountMinor(),
                        booking.currency(),
                        booking.order(),
                        booking.effectKey()),
                event,
                isLeased ? leases.duration() : change.action() == Action.WAIT ? change.delay() : Duration.ZERO);
    }

    private void writeRareColumns(TaskChange change) throws SQLException {
        PaymentTask task = change.task();
        PaymentTask.Booking booking = change.booking();
        var overlong = new LongIds();
        if (!booking.order().equals(task.booking().order())) {
            overlong.text("biz_id", booking.order());
        }
        if (!booking.effectKey().equals(task.booking().effectKey())) {
            overlong.text("effect_key", booking.effectKey());
        }
        if (overlong.bytes() != null) {
            session.update(ADD_OVERLONG, overlong.bytes(), task.id());
        }
        if (!change.route().equals(task.event().route())) {
            session.update(SET_ROUTE, change.route(), task.id());
        }
        PaymentInfo info = booking.info();
        if (!info.ids().equals(task.info().ids())
                || !Objects.equals(info.ledger(), task.info().ledger())) {
            writeFacts(session, task, info);
        }
    }

    static void writeFacts(JdbcSession session, PaymentTask task, PaymentInfo info) throws SQLException {
        List<String> otherIds = PaymentColumns.otherIds(info, task.event().transactionId());
        session.prepare(SET_FACTS)
                .addBlob(PaymentColumns.facts(info))
                .addBlob(otherIds.isEmpty() ? null : IdColumns.column(otherIds.getFirst()))
                .add(task.id().value())
                .update();
    }

    /** Makes the tasks due for booking. */
    static void bookAgain(JdbcSession session, Collection<TaskId> tasks) throws SQLException {
        Batches.updateAll(session, BOOK_AGAIN, tasks);
    }

    static void bookShortly(JdbcSession session, Collection<TaskId> tasks) throws SQLException {
        Batches.updateAll(session, RECHECK, tasks);
    }
}
