package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.mysql.encryption.PaymentColumns;
import tallygate.gateway.mysql.encryption.RequestBytes;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.signature.Header;

/** Records an operator's correction on a task. The ledger then books the task again, and enters what follows from it. */
final class LedgerCorrections {
    static final String ASSIGN = "order-assign";
    static final String VOID = "event-void";

    private static final String LOCK = """
        SELECT payment_flags, payment_facts, effect_key IS NOT NULL OR effect_of IS NOT NULL AS has_effect,
               UTC_TIMESTAMP(3) AS now
          FROM async_task WHERE id = ? FOR UPDATE
        """;
    private static final String APPEND = """
        UPDATE async_task
           SET payment_facts = CONCAT(COALESCE(payment_facts, ''), ?), payment_flags = payment_flags | ?,
               link_due = UTC_TIMESTAMP(3), updated_at = UTC_TIMESTAMP(3)
         WHERE id = ?
        """;

    private record Locked(PaymentInfo info, long nowMillis) {}

    private final JdbcSession session;

    LedgerCorrections(JdbcSession session) {
        this.session = session;
    }

    /** @throws StoreException REFUSED if the action does not apply to the task */
    void check(String action, TaskId task) throws SQLException {
        PaymentInfo info = lock(task)
                .orElseThrow(() -> refused(task, "does not exist or belongs to no payment"))
                .info();
        if (action.equals(VOID) && info.has(Flag.FOLLOW_UP)) {
            throw refused(task, "was created by the ledger; void the provider's event instead");
        }
        if (action.equals(VOID) && info.has(Flag.VOIDED)) {
            throw refused(task, "is already voided");
        }
    }

    Optional<ApprovedActionExecutor.Change> assign(TaskId task, String order) throws SQLException {
        Optional<Locked> locked = lock(task);
        if (locked.isEmpty()) {
            return Optional.empty();
        }
        append(task, List.of(PaymentColumns.assignment(order, locked.get().nowMillis())), 0);
        return Optional.of(new ApprovedActionExecutor.Change("", "order=" + order));
    }

    Optional<ApprovedActionExecutor.Change> voidEvent(TaskId task) throws SQLException {
        if (lock(task).filter(locked -> !locked.info().has(Flag.VOIDED)).isEmpty()) {
            return Optional.empty();
        }
        append(task, List.of(), Flag.VOIDED.bit());
        return Optional.of(new ApprovedActionExecutor.Change("", "voided"));
    }

    private void append(TaskId task, List<Header> facts, int flags) throws SQLException {
        int changed = session.prepare(APPEND)
                .addBlob(RequestBytes.headers(facts))
                .addAll(flags, task)
                .update();
        if (changed != 1) {
            throw new IllegalStateException("task " + task + " changed under its lock");
        }
    }

    private Optional<Locked> lock(TaskId task) throws SQLException {
        try (Row row = session.prepare(LOCK, task).rows()) {
            if (!row.next()) {
                return Optional.empty();
            }
            PaymentInfo info = PaymentColumns.read(row);
            return info.has(Flag.LEDGER) || info.needsBooking(row.getBoolean("has_effect"))
                    ? Optional.of(new Locked(info, row.instant("now").toEpochMilli()))
                    : Optional.empty();
        }
    }

    static StoreException refused(TaskId task, String why) {
        return new StoreException(StoreException.Kind.REFUSED, "task " + task + " " + why + "; nothing was done");
    }
}
