package tallygate.gateway.operations;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.FailedCall;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditRow;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.encryption.AttemptResponses;
import tallygate.gateway.encryption.ConflictRequests;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.order.CustomerSearch;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.AdminSql;
import tallygate.gateway.task.store.MySqlAdminStore;
import tallygate.gateway.task.store.OperatorUpdates;
import tallygate.gateway.task.store.TaskRows;

/** Queries for the console and API. Each reads a bounded number of rows through an index. */
public final class OperationsStore {
    private static final int OF_CUSTOMER_MAX = 200;
    private static final MultiRowSql BY_IDS =
            MultiRowSql.of(AdminSql.tasks(" WHERE t.id IN ((…)) ORDER BY t.id DESC"), "?");

    /** Optional filters on the audit log. */
    public record AuditQuery(
            Optional<String> actor, Optional<String> action, Optional<String> object, long before, int limit) {}

    /** Counts of items that need an operator, capped at 1,000. */
    public record Waiting(
            int failed, int conflicts, int discrepancies, int deadLetters, int approvals, boolean hasSagas) {}

    /**
     * The fields of a failed task that grouping needs.
     *
     * @param error may be empty
     * @param deltaMinor of the ledger entry that it carries; 0 if it carries none
     */
    public record Failure(
            TaskId task,
            String route,
            String order,
            Sentence error,
            long deltaMinor,
            String currency,
            boolean isTest,
            Instant changedAt) {}

    /** @param isCut older failed tasks were not looked at */
    public record Failures(List<Failure> tasks, boolean isCut) {
        public Failures {
            tasks = List.copyOf(tasks);
        }
    }

    private final Transactor transactor;
    private final PayloadCipher cipher;

    public OperationsStore(Transactor transactor, PayloadCipher cipher) {
        this.cipher = cipher;
        this.transactor = transactor;
    }

    public FoundTasks search(TaskSearch search) {
        return transactor.read(
                "search tasks",
                session -> search.text().isPresent()
                        ? new FoundTasks(byText(session, search.text().get(), search), Optional.empty(), false)
                        : new TaskIndexScan(session, search).run());
    }

    private List<TaskRow> byText(JdbcSession session, String text, TaskSearch search) throws SQLException {
        Map<Long, TaskRow> found = new LinkedHashMap<>();
        Optional<TaskId> id = TaskId.parse(text);
        if (id.isPresent()) {
            collect(
                    found,
                    session.prepare(
                            AdminSql.tasks(OperationsSql.BY_ID), id.get().value()));
        }
        byte[] key = IdColumns.column(text);
        collect(found, session.prepare(AdminSql.tasks(OperationsSql.BY_BIZ), key));
        collect(found, session.prepare(AdminSql.tasks(OperationsSql.BY_TXN), key));
        for (String source : search.sources()) {
            collect(found, session.prepare(AdminSql.tasks(OperationsSql.BY_EVENT), IdColumns.column(source), key));
        }
        if (found.isEmpty()) {
            return ofCustomer(session, text);
        }
        // An event that was not sent is still found by its own id.
        List<TaskRow> sent = found.values().stream().filter(TaskRow::isDelivery).toList();
        return search.isDeliveriesOnly() && !sent.isEmpty() ? sent : List.copyOf(found.values());
    }

    /** The latest events of a customer, by id or e-mail address, newest first. They need no order, and need not be sent. */
    public List<TaskRow> ofCustomer(String customer) {
        return transactor.read("tasks of customer", session -> ofCustomer(session, customer));
    }

    private List<TaskRow> ofCustomer(JdbcSession session, String customer) throws SQLException {
        List<TaskId> tasks = CustomerSearch.tasksOf(session, cipher.keys().customers(), customer, OF_CUSTOMER_MAX);
        List<TaskRow> rows = new ArrayList<>();
        for (List<TaskId> part : Batches.parts(tasks)) {
            rows.addAll(TaskRows.read(session.prepare(BY_IDS.exactly(part.size()), part.toArray())));
        }
        rows.sort(Comparator.comparingLong((TaskRow row) -> row.id().value()).reversed());
        return rows;
    }

    private static void collect(Map<Long, TaskRow> found, Params query) throws SQLException {
        TaskRows.read(query).forEach(task -> found.put(task.id().value(), task));
    }

    /**
     * Those of the latest failed tasks that match. Routes share the limit, so that a flooded one cannot hide the
     * others.
     */
    public Failures failures(TaskSearch.Filter filter, TaskSearch.Span span, int limit) {
        return transactor.read("failed tasks", session -> FailedRows.read(session, filter, span, limit));
    }

    /** All tasks of an order, oldest first, at most 200. */
    public List<TaskRow> ofOrder(String bizId) {
        return transactor.read(
                "tasks of order",
                session ->
                        TaskRows.read(session.prepare(AdminSql.tasks(OperationsSql.BY_BIZ), IdColumns.column(bizId))));
    }

    /** Everything known of these tasks and their order, oldest first, at most some hundreds. */
    public List<TimelineEntry> timeline(List<TaskRow> tasks, String bizId) {
        return transactor.read("timeline", session -> new Timeline(session).of(tasks, bizId));
    }

    /** The request and payload. The read is audited before this returns. */
    public Optional<TaskContent> readPayload(TaskId task, Actor actor, String what) {
        return transactor.transaction("read payload", session -> {
            Optional<TaskContent> content = TaskRows.content(session, task, cipher);
            if (content.isPresent()) {
                AuditSql.write(
                        session, actor, new AuditSql.Entry("payload-read", "task", task.toString(), "", what, ""));
            }
            return content;
        });
    }

    /** The masked responses to the last 100 failed attempts, newest first. The read is audited if there are any. */
    public Map<Lease, FailedCall> readResponses(TaskId task, Actor actor) {
        return transactor.transaction("read responses", session -> {
            Map<Lease, FailedCall> calls = new AttemptResponses(cipher).read(session, task);
            if (!calls.isEmpty()) {
                AuditSql.write(
                        session, actor, new AuditSql.Entry("payload-read", "responses", task.toString(), "", "", ""));
            }
            return calls;
        });
    }

    /** Makes a task that waits for its next attempt due now. Returns false for any other task, such as a held one. */
    public boolean skipBackoff(TaskId task, Actor actor, String reason) {
        return transactor.transaction("skip backoff", session -> {
            boolean changed = OperatorUpdates.skipBackoff(session, task);
            if (changed) {
                var entry = new AuditSql.Entry("task-retry-now", "task", task.toString(), "", "due now", reason);
                AuditSql.write(session, actor, entry);
            }
            return changed;
        });
    }

    /** Those of the tasks whose payload has expired or was erased. */
    public Set<TaskId> withoutPayload(List<TaskId> tasks) {
        return transactor.read(
                "tasks without payload",
                session -> new HashSet<>(Batches.list(
                        session, OperationsSql.WITHOUT_PAYLOAD, tasks, row -> new TaskId(row.getLong("id")))));
    }

    public List<AuditRow> audit(AuditQuery query) {
        List<String> conditions = new ArrayList<>();
        List<Object> values = new ArrayList<>(List.of(query.before()));
        query.actor().ifPresent(actor -> {
            conditions.add(" AND actor = ?");
            values.add(actor);
        });
        query.action().ifPresent(action -> {
            conditions.add(" AND action = ?");
            values.add(action);
        });
        query.object().ifPresent(object -> {
            // Without a type, it is a delivery's id or a user's name.
            int colon = object.indexOf(':');
            conditions.add(" AND object_type = ? AND object_id = ?");
            values.add(colon >= 0 ? object.substring(0, colon) : object.matches("\\d+") ? "task" : "user");
            values.add(object.substring(colon + 1));
        });
        values.add(query.limit());
        String sql = AdminSql.AUDIT.formatted(String.join("", conditions));
        return transactor.list("audit log", MySqlAdminStore::auditRow, sql, values.toArray());
    }

    /**
     * Newest first.
     *
     * @param before only smaller ids
     */
    public List<ConflictRow> conflicts(boolean isOpen, long before, int limit) {
        String sql = isOpen ? OperationsSql.CONFLICTS_OPEN : OperationsSql.CONFLICTS;
        return transactor.list("list conflicts", OperationsStore::conflictRow, sql, before, limit);
    }

    public Optional<ConflictRow> conflict(long id) {
        return transactor.first("find conflict", OperationsStore::conflictRow, OperationsSql.CONFLICT_BY_ID, id);
    }

    private static ConflictRow conflictRow(Row row) throws SQLException {
        return new ConflictRow(
                row.getLong("id"),
                new TaskId(row.getLong("task_id")),
                row.text("source"),
                row.text("event_id"),
                row.getString("endpoint"),
                row.optionalLong("amount_minor"),
                row.getString("currency"),
                row.instant("first_seen"),
                row.optionalInstant("resolved_at"),
                row.getString("resolved_by"),
                row.getString("resolution"));
    }

    /** The conflicting request. The read is audited before this returns. */
    public Optional<TaskContent> readConflict(long id, Actor actor) {
        return transactor.transaction(
                "read conflict",
                session -> session.prepare(OperationsSql.CONFLICT_REQUEST, id).first(row -> {
                    String conflict = Long.toString(id);
                    AuditSql.write(
                            session, actor, new AuditSql.Entry("payload-read", "conflict", conflict, "", "", ""));

                    return ConflictRequests.read(row, cipher);
                }));
    }

    /** @return false when it was resolved before or is not there */
    public boolean resolveConflict(long id, Actor actor, String resolution) {
        return transactor.transaction("resolve conflict", session -> {
            int resolved = session.update(OperationsSql.RESOLVE, actor.name(), resolution, id);
            if (resolved == 1) {
                AuditSql.Entry entry = new AuditSql.Entry(
                        "conflict-resolve", "conflict", Long.toString(id), "open", "resolved", resolution);
                AuditSql.write(session, actor, entry);
            }
            return resolved == 1;
        });
    }

    public Waiting waiting() {
        return transactor.read(
                "count waiting",
                session -> new Waiting(
                        number(session, OperationsSql.WAIT_FAILED),
                        number(session, OperationsSql.WAIT_CONFLICTS),
                        number(session, OperationsSql.WAIT_DISCREPANCIES),
                        number(session, OperationsSql.WAIT_DEAD),
                        number(session, OperationsSql.WAIT_APPROVALS),
                        session.prepare("SELECT 1 FROM saga_instance LIMIT 1").exists()));
    }

    /** The newest tasks by state. */
    public TaskStatusCounts statusCounts() {
        return transactor.read("tally", session -> {
            int[] byState = new int[TaskStatus.values().length];
            int waiting = 0;
            int ignored = 0;
            Optional<Instant> since = Optional.empty();
            try (Row row = session.prepare(OperationsSql.TALLY, TaskStatusCounts.TASKS_MAX)
                    .rows()) {
                while (row.next()) {
                    if (row.getInt("status") >= byState.length) {
                        continue;
                    }
                    boolean waits = row.getBoolean("waits");
                    waiting += waits ? row.getInt("total") : 0;
                    byState[row.getInt("status")] += waits ? 0 : row.getInt("total") - row.getInt("ignored");
                    ignored += row.getInt("ignored");
                    Instant first = row.instant("oldest");
                    since = Optional.of(
                            since.filter(known -> known.isBefore(first)).orElse(first));
                }
            }
            return new TaskStatusCounts(
                    byState[0], waiting, byState[1], byState[2], byState[3], byState[4], ignored, since);
        });
    }

    private static int number(JdbcSession session, String sql, Object... values) throws SQLException {
        return (int) session.prepare(sql, values).number();
    }
}
