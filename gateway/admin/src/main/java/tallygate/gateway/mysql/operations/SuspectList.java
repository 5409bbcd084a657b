package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.payment.MySqlLedgerStore;
import tallygate.gateway.mysql.task.AdminSql;
import tallygate.gateway.mysql.task.TaskRows;
import tallygate.gateway.operations.RevocationStore.Saga;
import tallygate.gateway.operations.RevocationStore.Suspects;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskRow;

/** Reads what an operator must check after a key revocation. */
final class SuspectList {
    private static final String SPAN = """
        SELECT MIN(from_at) AS from_at, MAX(last_id) AS last_id, MIN(status = {revocation.done}) AS is_done
          FROM key_revocation WHERE endpoint = ? GROUP BY endpoint
        """;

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
        Optional<Span> span = session.prepare(SPAN, endpoint)
                .first(row -> new Span(
                        TaskIds.firstOf(row.instant("from_at")), row.getLong("last_id"), row.getBoolean("is_done")));
        if (span.isEmpty()) {
            return Optional.empty();
        }
        List<TaskRow> found = TaskRows.read(
                session.prepare(TASKS, span.get().firstId(), span.get().lastId(), endpoint, limit + 1));
        List<TaskRow> tasks = found.stream()
                .limit(limit)
                .filter(task -> task.awaitsVerdict() || task.isHeld())
                .toList();
        List<Saga> sagas = session.prepare(SAGAS, endpoint, endpoint)
                .list(row -> new Saga(
                        row.getString("saga_id"), row.getString("saga_type"), row.text("biz_id"), row.taskId("task")));
        return Optional.of(new Suspects(
                withoutRejected(session, tasks),
                found.size() > limit,
                sagas,
                span.get().isDone()));
    }

    /** A task does not show that its event was rejected on another route. */
    private static List<TaskRow> withoutRejected(JdbcSession session, List<TaskRow> tasks) throws SQLException {
        Map<String, Set<String>> ids = tasks.stream()
                .collect(Collectors.groupingBy(
                        TaskRow::source,
                        Collectors.mapping(task -> task.payment().paymentId(), Collectors.toSet())));
        Set<TaskId> rejected = new HashSet<>();
        for (Map.Entry<String, Set<String>> account : ids.entrySet()) {
            for (Payment payment : MySqlLedgerStore.intactPayments(session, account.getKey(), account.getValue())) {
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
