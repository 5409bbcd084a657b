package tallygate.gateway.operations;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.NoteColumns;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.operations.TimelineEntry.Actor;
import tallygate.gateway.payment.FollowUp;
import tallygate.gateway.reconcile.store.ReconcileCodes;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.DuplicateCount;
import tallygate.gateway.task.store.MySqlAdminStore;
import tallygate.gateway.task.work.ProbeStore;

/** Builds an order's timeline from its tasks, attempts, audit entries, statement rows and sagas. */
final class Timeline {
    private static final String DONE = "done";

    private static final Map<Integer, String> PROBE_KINDS = Map.of(
            ProbeStore.Answer.OPEN.code(),
            "probe-open",
            ProbeStore.Answer.APPLIED.code(),
            "probe-applied",
            ProbeStore.Answer.NOT_APPLIED.code(),
            "probe-not-applied");
    private static final Map<Integer, String> INQUIRY_KINDS = Map.of(
            ReconcileCodes.Inquiry.OPEN.ordinal(),
            "question-open",
            ReconcileCodes.Inquiry.ANSWERED.ordinal(),
            "question-answered");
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

    private static final Set<String> AUTOMATIC_ACTORS =
            Set.of("tallygate", "payment-linker", "probe", "reconcile", "ledger", "select", "ordering");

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

    private void arrival(TaskRow task) throws SQLException {
        if (task.eventId().startsWith(FollowUp.EVENT_ID_PREFIX)
                || task.eventType().equals(AdjustmentTasks.EVENT_TYPE)) {
            add(task.createdAt(), Actor.GATE, "created", task, task.eventType());
        } else if (task.provider().isEmpty()) {
            add(task.createdAt(), Actor.GATE, "submitted", task, task.eventType());
        } else if (session.prepare(OperationsSql.IS_RECOVERED, task.id()).exists()) {
            add(task.createdAt(), Actor.GATE, "recovered", task, task.eventType());
        } else {
            Optional<Instant> rejected = session.prepare(
                            OperationsSql.FIRST_REJECTED,
                            IdColumns.column(task.source()),
                            IdColumns.column(task.eventId()))
                    .one(row -> row.optionalInstant("arrived_at"));
            add(rejected.orElse(task.createdAt()), Actor.PROVIDER, "received", task, task.eventType());
            rejected.ifPresent(at -> add(at, Actor.GATE, "was-rejected", task, task.endpoint()));
            add(task.createdAt(), Actor.GATE, "verified", task, task.endpoint());
        }
        task.effectOf()
                .ifPresent(other -> add(task.createdAt(), Actor.GATE, "duplicate-effect", task, other.toString()));
    }

    /** A success at the first attempt has no row, and takes its time from the task. */
    private void attempts(TaskRow task) throws SQLException {
        int before = all.size();
        session.prepare(OperationsSql.ATTEMPTS, task.id()).forEach(row -> {
            String outcome = row.getString("outcome");
            String head = outcome.equals(DONE) ? "" : row.getString("lease_epoch");
            add(row.instant("ended_at"), Actor.WORKER, outcome, task, head, ErrorColumns.read(row, "error"));
        });
        boolean hasSuccess = all.subList(before, all.size()).stream()
                .anyMatch(entry -> entry.kind().equals(DONE));
        if (!hasSuccess
                && task.status() == TaskStatus.SUCCESS
                && task.carrierStatus().isEmpty()) {
            add(task.nextRetryTime(), Actor.WORKER, DONE, task, "");
        }
    }

    /** Only the first and last duplicates have a timestamp. */
    private void duplicates(TaskRow task) throws SQLException {
        Optional<DuplicateCount> found = MySqlAdminStore.duplicates(session, task.id());
        if (found.isEmpty()) {
            return;
        }
        DuplicateCount count = found.get();
        if (count.copies() > 1) {
            add(count.firstSeen(), Actor.PROVIDER, "copy", task, "1");
        }

        add(
                count.lastSeen(),
                Actor.PROVIDER,
                "copy",
                task,
                String.valueOf(count.copies()),
                Sentence.verbatim(count.lastAddress()));
    }

    private void conflicts(TaskRow task) throws SQLException {
        session.prepare(OperationsSql.CONFLICTS_OF, task.id())
                .forEach(row -> all.add(new TimelineEntry(
                        row.instant("first_seen"), Actor.PROVIDER, "conflict", row.getString("id"), "")));
    }

    private void operatorActions(TaskRow task) throws SQLException {
        session.prepare(OperationsSql.AUDIT_OF, task.id().toString()).forEach(row -> {
            String name = row.getString("actor");
            Actor actor = AUTOMATIC_ACTORS.contains(name) ? Actor.GATE : Actor.PERSON;
            Sentence reason = NoteColumns.read(row, "reason");
            Sentence shown = reason.text().equals(TimelineEntry.NO_REASON) ? Sentence.of("outcome.no-reason") : reason;
            var decision = AuditedDecision.of(row.text("after_state"));
            add(
                    row.instant("at"),
                    actor,
                    AuditedDecision.action(row.getString("action"), decision),
                    task,
                    name,
                    decision.map(one -> one.reasonOf(name, shown)).orElse(shown));
        });
    }

    /** Adds the outcome probe's result. */
    private void probe(TaskRow task) throws SQLException {
        session.prepare(OperationsSql.PROBE_OF, task.id()).forEach(row -> {
            String kind = PROBE_KINDS.getOrDefault(row.getInt("answer"), "unknown");
            add(row.instant("at"), Actor.WORKER, kind, task, row.getString("asked"), ErrorColumns.read(row, "detail"));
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
                    Sentence detail = Sentence.verbatim(answer.isEmpty() ? row.getString("detail") : answer);
                    add(row.instant("updated_at"), Actor.GATE, kind, task, row.getString("asked"), detail);
                });
    }

    private void statementRows(TaskRow task) throws SQLException {
        session.prepare(OperationsSql.STATEMENT_ROWS_OF, task.id()).forEach(row -> {
            String line = row.getString("bill_day") + " "
                    + new Money(row.getLong("gross_minor"), row.getString("currency")).text() + " "
                    + row.getString("word");
            add(
                    row.instant("occurred_at"),
                    Actor.PROVIDER,
                    "statement-row",
                    task,
                    line,
                    Sentence.verbatim(row.getString("verdict")));
        });
    }

    private void add(Instant at, Actor actor, String kind, TaskRow task, String head) {
        add(at, actor, kind, task, head, Sentence.EMPTY);
    }

    private void add(Instant at, Actor actor, String kind, TaskRow task, String head, Sentence detail) {
        all.add(new TimelineEntry(at, actor, kind, task.id().toString(), head, detail));
    }

    private void sagas(String bizId) throws SQLException {
        session.prepare(OperationsSql.SAGA_STEPS, IdColumns.column(bizId)).forEach(row -> {
            String kind = STEP_KINDS.getOrDefault(row.getInt("action_status"), "unknown");
            String step = row.getString("request_id") + " " + row.getString("step_name");

            all.add(new TimelineEntry(
                    row.instant("updated_at"),
                    Actor.SAGA,
                    kind,
                    row.getString("saga_id"),
                    step,
                    ErrorColumns.read(row, "last_error")));
        });
    }
}
