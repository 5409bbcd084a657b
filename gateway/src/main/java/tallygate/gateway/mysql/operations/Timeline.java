package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.mysql.jdbc.Codes;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.operations.TimelineEntry;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.task.DuplicateCount;
import tallygate.gateway.task.ProbeStore;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/** Gathers what the tables know of an order's tasks. */
final class Timeline {
    private static final Map<Integer, String> PROBE_KINDS = Map.of(
            ProbeStore.Answer.OPEN.code(),
            "probe-open",
            ProbeStore.Answer.APPLIED.code(),
            "probe-applied",
            ProbeStore.Answer.NOT_APPLIED.code(),
            "probe-not-applied");
    private static final Map<Integer, String> INQUIRY_KINDS = Map.of(
            Codes.Inquiry.OPEN.ordinal(), "question-open", Codes.Inquiry.ANSWERED.ordinal(), "question-answered");
    private static final Map<Integer, String> STEP_KINDS = Map.of(
            StepStatus.SENT.code(),
            "saga-sent",
            StepStatus.DONE.code(),
            "saga-done",
            StepStatus.FAILED.code(),
            "saga-refused",
            StepStatus.COMPENSATED.code(),
            "saga-undone",
            StepStatus.COMPENSATION_FAILED.code(),
            "dead");

    private final JdbcSession session;
    private final List<TimelineEntry> all = new ArrayList<>();

    Timeline(JdbcSession session) {
        this.session = session;
    }

    List<TimelineEntry> of(List<TaskRow> tasks, String bizId) throws SQLException {
        for (TaskRow task : tasks) {
            arrival(task);
            attempts(task);
            duplicates(task);
            conflicts(task);
            operatorActions(task);
            probe(task);
            inquiries(task);
            statementRows(task);
        }
        if (!bizId.isEmpty()) {
            sagas(bizId);
        }
        all.sort(Comparator.comparing(TimelineEntry::at));
        return all;
    }

    private void arrival(TaskRow task) {
        String id = task.id().toString();
        all.add(new TimelineEntry(task.createdAt(), TimelineEntry.Actor.PROVIDER, "received", id, task.eventType()));
        all.add(new TimelineEntry(task.createdAt(), TimelineEntry.Actor.GATE, "verified", id, task.endpoint()));
        task.effectOf()
                .ifPresent(other -> all.add(new TimelineEntry(
                        task.createdAt(), TimelineEntry.Actor.GATE, "duplicate-effect", id, other.toString())));
        if (task.status() == tallygate.gateway.task.TaskStatus.SUCCESS
                && task.carrierStatus().isEmpty()) {
            all.add(new TimelineEntry(task.nextRetryTime(), TimelineEntry.Actor.WORKER, "done", id, ""));
        }
    }

    private void attempts(TaskRow task) throws SQLException {
        session.prepare(OperationsSql.ATTEMPTS, task.id()).forEach(row -> {
            String outcome = row.getString("outcome");
            if (!outcome.equals("done")) {
                String text = row.getString("error");
                all.add(new TimelineEntry(
                        row.instant("ended_at"),
                        TimelineEntry.Actor.WORKER,
                        outcome,
                        task.id().toString(),
                        row.getInt("lease_epoch") + (text.isEmpty() ? "" : ": " + text)));
            }
        });
    }

    /** Only the first and last duplicates have a timestamp. */
    private void duplicates(TaskRow task) throws SQLException {
        Optional<DuplicateCount> found = duplicates(session, task.id());
        if (found.isEmpty()) {
            return;
        }
        DuplicateCount count = found.get();
        if (count.copies() > 1) {
            add(count.firstSeen(), TimelineEntry.Actor.PROVIDER, "copy", task, "1");
        }
        String text = count.copies() + (count.lastAddress().isEmpty() ? "" : ": " + count.lastAddress());
        add(count.lastSeen(), TimelineEntry.Actor.PROVIDER, "copy", task, text);
    }

    static Optional<DuplicateCount> duplicates(JdbcSession session, TaskId task) throws SQLException {
        return session.prepare(OperationsSql.DUPLICATES_OF, task)
                .first(row -> new DuplicateCount(
                        row.getLong("copies"),
                        row.instant("first_seen"),
                        row.instant("last_seen"),
                        row.text("last_address")));
    }

    private void conflicts(TaskRow task) throws SQLException {
        session.prepare(OperationsSql.CONFLICTS_OF, task.id())
                .forEach(row -> all.add(new TimelineEntry(
                        row.instant("first_seen"), TimelineEntry.Actor.PROVIDER, "conflict", row.getString("id"), "")));
    }

    private void operatorActions(TaskRow task) throws SQLException {
        session.prepare(OperationsSql.AUDIT_OF, task.id().toString()).forEach(row -> {
            String reason = row.getString("reason");
            all.add(new TimelineEntry(
                    row.instant("at"),
                    isAutomatic(row.getString("actor")) ? TimelineEntry.Actor.GATE : TimelineEntry.Actor.PERSON,
                    row.getString("action"),
                    task.id().toString(),
                    row.getString("actor") + (reason.isEmpty() ? "" : ": " + reason)));
        });
    }

    private static boolean isAutomatic(String actor) {
        return Set.of("tallygate", "payment-linker", "probe", "reconcile").contains(actor);
    }

    /** Adds the outcome probe's result. */
    private void probe(TaskRow task) throws SQLException {
        session.prepare(OperationsSql.PROBE_OF, task.id()).forEach(row -> {
            String kind = PROBE_KINDS.getOrDefault(row.getInt("answer"), "unknown");
            add(
                    row.instant("at"),
                    TimelineEntry.Actor.WORKER,
                    kind,
                    task,
                    asked(row.getInt("asked"), row.getString("detail")));
        });
    }

    /** Adds the results of provider inquiries. */
    private void inquiries(TaskRow task) throws SQLException {
        String reference = task.effectKey().startsWith(task.source() + ":")
                ? task.effectKey().substring(task.source().length() + 1)
                : task.effectKey();
        if (reference.isEmpty()) {
            return;
        }
        session.prepare(OperationsSql.INQUIRIES_OF, IdColumns.column(task.source()), IdColumns.column(reference))
                .forEach(row -> {
                    String kind = INQUIRY_KINDS.getOrDefault(row.getInt("status"), "unknown");
                    String answer = row.getString("answer");
                    add(
                            row.instant("updated_at"),
                            TimelineEntry.Actor.GATE,
                            kind,
                            task,
                            asked(row.getInt("asked"), answer.isEmpty() ? row.getString("detail") : answer));
                });
    }

    private static String asked(int times, String answer) {
        return times + (answer.isEmpty() ? "" : ": " + answer);
    }

    private void statementRows(TaskRow task) throws SQLException {
        session.prepare(OperationsSql.STATEMENT_ROWS_OF, task.id()).forEach(row -> {
            String verdict = row.getString("verdict");
            add(
                    row.instant("occurred_at"),
                    TimelineEntry.Actor.PROVIDER,
                    "statement-row",
                    task,
                    row.getString("bill_day") + " " + row.getString("currency") + " " + row.getLong("gross_minor") + " "
                            + row.getString("word") + (verdict.isEmpty() ? "" : ": " + verdict));
        });
    }

    private void add(Instant at, TimelineEntry.Actor actor, String kind, TaskRow task, String text) {
        all.add(new TimelineEntry(at, actor, kind, task.id().toString(), text));
    }

    private void sagas(String bizId) throws SQLException {
        session.prepare(OperationsSql.SAGA_STEPS, IdColumns.column(bizId)).forEach(row -> {
            String kind = STEP_KINDS.getOrDefault(row.getInt("action_status"), "unknown");
            String error = row.getString("last_error");
            all.add(new TimelineEntry(
                    row.instant("updated_at"),
                    TimelineEntry.Actor.SAGA,
                    kind,
                    row.getString("saga_id"),
                    row.getString("request_id") + " " + row.getString("step_name")
                            + (error.isEmpty() ? "" : ": " + error)));
        });
    }
}
