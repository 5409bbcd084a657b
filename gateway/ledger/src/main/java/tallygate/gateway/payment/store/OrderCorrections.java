package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.NoteColumns;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.query.LoggedCorrection;
import tallygate.gateway.payment.query.LoggedCorrection.Author;
import tallygate.gateway.task.TaskId;

/** Reads an order's corrections from the logs of its payments, which name nobody, and their authors from the audit log. */
final class OrderCorrections {
    private static final int ROWS_MAX = 1_000;
    private static final int SHOWN_MAX = 50;

    private static final String AUTHORS = """
        SELECT a.id, a.actor, a.reason, a.reason_sentence,
               COALESCE((SELECT r.actor FROM audit_log r FORCE INDEX (k_object)
                          WHERE r.object_type = a.object_type AND r.object_id = a.object_id AND r.id < a.id
                            AND r.action = 'approval-ask' AND r.reason = a.reason
                          ORDER BY r.id DESC LIMIT 1), a.actor) AS requester
          FROM audit_log a FORCE INDEX (k_object)
        """;

    /** Earlier releases audited an approval that had done nothing under its action's name too. */
    private static final MultiRowSql DECISIONS = MultiRowSql.of(AUTHORS + """
         WHERE a.object_type = 'task' AND a.action = ? AND a.at <= ? AND a.actor <> 'ledger'
           AND (a.action = 'task-cancel' OR a.after_state LIKE '%: DONE%') AND a.object_id IN ((…))
        """, "?");

    /** An adjustment is audited under its endpoint, and the entry ends with the id of its task. */
    private static final MultiRowSql ADJUSTMENTS = MultiRowSql.of(AUTHORS + """
         WHERE a.object_type = 'endpoint' AND a.action = 'ledger-adjust'
           AND SUBSTRING_INDEX(a.after_state, ' ', -1) IN ((…))
        """, "?");

    private record Decision(long id, Author author) {}

    private OrderCorrections() {}

    /** The latest ones, oldest first. */
    static List<LoggedCorrection> of(JdbcSession session, String order) throws SQLException {
        List<String> keys = EntryRows.firstOfOrder(session, order, ROWS_MAX).stream()
                .map(row -> PaymentRows.key(row.account(), LockedLedger.idOf(row)))
                .toList();
        var payments = new PaymentRows(session, false);
        payments.load(keys);
        List<String> roots = keys.stream()
                .map(payments::root)
                .distinct()
                .filter(root -> payments.intact(root)
                        .filter(payment -> payments.exists(root) && !payment.isDecided())
                        .isEmpty())
                .toList();
        var log = new PaymentLog(session);
        log.load(roots);
        List<LoggedCorrection> all = new ArrayList<>();
        boolean isWhole = true;
        for (String root : roots) {
            isWhole &= read(
                    log, root, payments.intact(root).map(Payment::logLength).orElse(0), all);
        }
        all.sort(Comparator.comparing(LoggedCorrection::time));

        List<LoggedCorrection> shown = new ArrayList<>();
        Set<Long> taken = new HashSet<>();
        for (LoggedCorrection correction : all.reversed()) {
            if (shown.size() < SHOWN_MAX) {
                Optional<Author> author = author(session, correction, taken);
                if (correction.concerns(order)) {
                    shown.addFirst(correction.with(author));
                }
            }
        }
        if (!isWhole) {
            shown.add(LoggedCorrection.MISSING);
        }
        return shown;
    }

    /** @return false if the log has a gap; the records before it are still true */
    private static boolean read(PaymentLog log, String key, int lengthMin, List<LoggedCorrection> corrections) {
        try {
            log.replay(key, Math.max(lengthMin, log.length(key)), (time, before, after) -> {
                // What an earlier release has corrected is in the first record all at once, without its steps.
                if (!before.facts().isEmpty() || after.entries().stream().noneMatch(Entry::isCorrection)) {
                    corrections.addAll(LoggedCorrection.between(time, before, after));
                }
            });
            return true;
        } catch (PaymentLog.Gap _) {
            return false;
        }
    }

    /** @param taken the audit entries of later corrections, which may have been made in the same millisecond */
    private static Optional<Author> author(JdbcSession session, LoggedCorrection correction, Set<Long> taken)
            throws SQLException {
        String action = switch (correction.kind()) {
            case MOVED -> "order-assign";
            case VOIDED -> "event-void";
            case RESTORED -> "void-undo";
            case REJECTED -> "task-cancel";
            case BOOKED_BY_HAND, FOLLOWED, MISSING -> "";
        };
        List<String> tasks = correction.tasks().stream().map(TaskId::toString).toList();
        List<Decision> decisions = correction.kind() == LoggedCorrection.Kind.BOOKED_BY_HAND
                ? Batches.list(session, ADJUSTMENTS, tasks, OrderCorrections::decision)
                : Batches.list(session, DECISIONS, tasks, OrderCorrections::decision, action, correction.time());
        Optional<Decision> latest = decisions.stream()
                .filter(decision -> !taken.contains(decision.id()))
                .max(Comparator.comparingLong(Decision::id));
        latest.ifPresent(decision -> taken.add(decision.id()));
        return latest.map(Decision::author);
    }

    private static Decision decision(Row row) throws SQLException {
        String requester = row.getString("requester");
        String actor = row.getString("actor");
        return new Decision(
                row.getLong("id"),
                new Author(requester, actor.equals(requester) ? "" : actor, NoteColumns.read(row, "reason")));
    }
}
