package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Instant;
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

/**
 * Lists what has been corrected on an order, for its page: voids and their undoing, moves to another order, rejections,
 * hand bookings, and changes that a later event has made. The steps come from the logs of the order's payments. Those do
 * not say who acted, so each step is matched with its row in the audit log.
 */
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

    /**
     * Finds who acted on a task. An action that needs approval counts only if its {@code after_state} says that it was
     * carried out, since earlier releases audited an outdated request under the same name. A rejection
     * ({@code task-cancel}) needs no approval. The actor {@code ledger} is booking itself, and no person.
     */
    private static final MultiRowSql DECISIONS = MultiRowSql.of(AUTHORS + """
         WHERE a.object_type = 'task' AND a.action = ? AND a.at <= ? AND a.actor <> 'ledger'
           AND (a.action = 'task-cancel' OR a.after_state LIKE '%: DONE%') AND a.object_id IN ((…))
        """, "?");

    /** An adjustment is audited under its endpoint, and its {@code after_state} ends with the id of its task. */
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
        var payments = new PaymentRows(session, /* locks= */ false);
        payments.load(keys);
        // A payment has several keys. Its root is the one under which it and its log are stored.
        List<String> roots = keys.stream()
                .map(payments::root)
                .distinct()
                .filter(root -> mayHaveLog(payments, root))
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
                // Another order's correction also takes its audit row, so that none of this order's is matched with it.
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

    /** An ordinary payment has no log. Of one whose row is missing or damaged, that is not known. */
    private static boolean mayHaveLog(PaymentRows payments, String root) {
        return !payments.exists(root)
                || payments.intact(root).map(Payment::isDecided).orElse(true);
    }

    /** @return false if the log has a gap; the records before it are still true */
    private static boolean read(PaymentLog log, String key, int lengthMin, List<LoggedCorrection> corrections) {
        try {
            log.replay(key, Math.max(lengthMin, log.length(key)), (time, before, after) -> {
                // What an earlier release has corrected is in the first record all at once, without its steps.
                boolean lacksSteps =
                        before.facts().isEmpty() && after.entries().stream().anyMatch(Entry::isCorrection);
                if (!lacksSteps) {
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
        List<String> tasks = correction.tasks().stream().map(TaskId::toString).toList();
        List<Decision> decisions = switch (correction.kind()) {
            case MOVED -> decisions(session, tasks, "order-assign", correction.time());
            case VOIDED -> decisions(session, tasks, "event-void", correction.time());
            case RESTORED -> decisions(session, tasks, "void-undo", correction.time());
            case REJECTED -> decisions(session, tasks, "task-cancel", correction.time());
            case BOOKED_BY_HAND -> Batches.list(session, ADJUSTMENTS, tasks, OrderCorrections::decision);
            // Nobody has made these.
            case FOLLOWED, MISSING -> List.of();
        };
        Optional<Decision> latest = decisions.stream()
                .filter(decision -> !taken.contains(decision.id()))
                .max(Comparator.comparingLong(Decision::id));
        latest.ifPresent(decision -> taken.add(decision.id()));
        return latest.map(Decision::author);
    }

    private static List<Decision> decisions(JdbcSession session, List<String> tasks, String action, Instant notAfter)
            throws SQLException {
        return Batches.list(session, DECISIONS, tasks, OrderCorrections::decision, action, notAfter);
    }

    private static Decision decision(Row row) throws SQLException {
        String requester = row.getString("requester");
        String actor = row.getString("actor");
        return new Decision(
                row.getLong("id"),
                new Author(requester, actor.equals(requester) ? "" : actor, NoteColumns.read(row, "reason")));
    }
}
