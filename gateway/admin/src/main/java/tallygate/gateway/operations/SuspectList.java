package tallygate.gateway.operations;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.operations.RevocationStore.Saga;
import tallygate.gateway.operations.RevocationStore.Suspects;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.AdminSql;
import tallygate.gateway.task.store.TaskRows;

/**
 * Lists what an operator must check after a leaked signing key was revoked. A <em>suspect</em> is a task that the
 * endpoint received since the leak, and that may be forged. The list has the suspects that nobody has released,
 * rejected or voided yet, even delivered ones, and the running sagas that a suspect has started or paid.
 */
final class SuspectList {
    private static final String SPANS =
            "SELECT from_at, last_id, status = {revocation.done} AS is_done FROM key_revocation WHERE endpoint = ?"
                    + " ORDER BY from_at";

    /**
     * Includes what a version before 0.11.0 has held without marking it. Leaves out a sibling that its carrier stands
     * for, and an ignored event that books nothing.
     */
    private static final String TASKS = AdminSql.tasks("""
         WHERE t.id >= ? AND t.id <= ? AND t.endpoint = ?
           AND (t.suspect = {suspicion.suspect} OR t.suspect IS NULL AND t.status = {task.pending} AND t.wait_reason = {wait.held})
           AND NOT (t.status = {task.success} AND t.lease_epoch = 0)
           AND NOT (t.payment_flags & {flag.ignored} <> 0 AND t.status = {task.compensated} AND t.effect_key IS NULL)
         ORDER BY t.status IN ({task.success}, {task.compensated}), t.id DESC
         LIMIT ?
        """);

    private static final String SAGAS = """
        SELECT s.saga_id, s.saga_type, s.biz_id, t.id AS task
          FROM saga_instance s FORCE INDEX (k_due) STRAIGHT_JOIN async_task t ON t.id = s.task_id
         WHERE s.status IN ({saga.created}, {saga.running}) AND t.endpoint = ? AND t.suspect = {suspicion.suspect}
        UNION
        SELECT s.saga_id, s.saga_type, s.biz_id, t.id
          FROM saga_instance s FORCE INDEX (k_due)
          STRAIGHT_JOIN saga_payment p ON p.biz_id = s.biz_id AND p.saga_type = s.saga_type AND p.delta_minor > 0
          STRAIGHT_JOIN async_task t ON t.id = p.task_id
         WHERE s.status IN ({saga.created}, {saga.running}) AND t.endpoint = ? AND t.suspect = {suspicion.suspect}
         ORDER BY task
        """;

    private record Span(long firstId, long lastId, boolean isDone) {}

    private SuspectList() {}

    static Optional<Suspects> read(JdbcSession session, String endpoint, int limit) throws SQLException {
        List<Span> spans = spans(session, endpoint);
        if (spans.isEmpty()) {
            return Optional.empty();
        }
        List<TaskRow> found = new ArrayList<>();
        for (Span span : spans.reversed()) {
            found.addAll(TaskRows.read(session.prepare(TASKS, span.firstId(), span.lastId(), endpoint, limit + 1)));
        }
        found.sort(Comparator.comparing(
                task -> task.status() == TaskStatus.SUCCESS || task.status() == TaskStatus.COMPENSATED));
        List<TaskRow> tasks = found.stream()
                .limit(limit)
                .filter(task -> task.awaitsVerdict() || task.isHeld())
                .toList();
        List<Saga> sagas = session.prepare(SAGAS, endpoint, endpoint)
                .list(row -> new Saga(
                        row.getString("saga_id"),
                        row.getString("saga_type"),
                        row.text("biz_id"),
                        new TaskId(row.getLong("task"))));
        return Optional.of(new Suspects(
                withoutRejected(session, tasks),
                found.size() > limit,
                sagas,
                spans.stream().allMatch(Span::isDone)));
    }

    /**
     * The ranges of task ids that the endpoint's revocations cover, oldest first, with overlapping ones joined. The
     * range of a running revocation has no end, since it has marked tasks beyond its cursor.
     */
    private static List<Span> spans(JdbcSession session, String endpoint) throws SQLException {
        List<Span> spans = new ArrayList<>();
        session.prepare(SPANS, endpoint).forEach(row -> {
            boolean isDone = row.getBoolean("is_done");
            var span = new Span(
                    TaskIds.firstOf(row.instant("from_at")), isDone ? row.getLong("last_id") : Long.MAX_VALUE, isDone);
            if (!spans.isEmpty() && span.firstId() <= spans.getLast().lastId()) {
                Span earlier = spans.removeLast();
                span = new Span(
                        earlier.firstId(), Math.max(earlier.lastId(), span.lastId()), earlier.isDone() && isDone);
            }
            spans.add(span);
        });
        return spans;
    }

    /**
     * Drops the tasks whose event was rejected on another route, unless they are held. Only the payment shows that, not
     * the task.
     */
    private static List<TaskRow> withoutRejected(JdbcSession session, List<TaskRow> tasks) throws SQLException {
        Map<String, Set<String>> ids = tasks.stream()
                .collect(Collectors.groupingBy(
                        TaskRow::source,
                        Collectors.mapping(task -> task.payment().paymentId(), Collectors.toSet())));
        Set<TaskId> rejected = new HashSet<>();
        for (Map.Entry<String, Set<String>> account : ids.entrySet()) {
            for (Payment payment : LedgerStore.intactPayments(session, account.getKey(), account.getValue())) {
                payment.members().stream()
                        .filter(member -> payment.isVoided(member.eventId()))
                        .forEach(member -> rejected.add(member.task()));
            }
        }
        return tasks.stream()
                .filter(task -> task.isHeld() || !rejected.contains(task.id()))
                .toList();
    }
}
