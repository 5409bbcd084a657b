package tallygate.gateway.mysql.operations;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.RowValues;
import tallygate.gateway.operations.TimelineEntry;
import tallygate.gateway.task.DuplicateCount;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/** Gathers what the tables know of an order's tasks. */
final class Timeline {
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
        try (ResultSet row =
                session.prepare(OperationsSql.ATTEMPTS).add(task.id().value()).query()) {
            while (row.next()) {
                String outcome = row.getString(2);
                if (!outcome.equals("done")) {
                    String text = row.getString(4);
                    all.add(new TimelineEntry(
                            Params.instant(row, 1),
                            TimelineEntry.Actor.WORKER,
                            outcome,
                            task.id().toString(),
                            row.getInt(3) + (text.isEmpty() ? "" : ": " + text)));
                }
            }
        }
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
        try (ResultSet row =
                session.prepare(OperationsSql.DUPLICATES_OF).add(task.value()).query()) {
            return row.next()
                    ? Optional.of(new DuplicateCount(
                            row.getLong(1),
                            Params.instant(row, 2),
                            Params.instant(row, 3),
                            new String(RowValues.bytes(row, 4), StandardCharsets.UTF_8)))
                    : Optional.empty();
        }
    }

    private void conflicts(TaskRow task) throws SQLException {
        try (ResultSet row = session.prepare(OperationsSql.CONFLICTS_OF)
                .add(task.id().value())
                .query()) {
            while (row.next()) {
                all.add(new TimelineEntry(
                        Params.instant(row, 1), TimelineEntry.Actor.PROVIDER, "conflict", row.getString(2), ""));
            }
        }
    }

    private void operatorActions(TaskRow task) throws SQLException {
        try (ResultSet row = session.prepare(OperationsSql.AUDIT_OF)
                .add(task.id().toString())
                .query()) {
            while (row.next()) {
                String reason = row.getString(4);
                all.add(new TimelineEntry(
                        Params.instant(row, 1),
                        isAutomatic(row.getString(3)) ? TimelineEntry.Actor.GATE : TimelineEntry.Actor.PERSON,
                        row.getString(2),
                        task.id().toString(),
                        row.getString(3) + (reason.isEmpty() ? "" : ": " + reason)));
            }
        }
    }

    private static boolean isAutomatic(String actor) {
        return Set.of("tallygate", "payment-linker", "probe", "reconcile").contains(actor);
    }

    /** Adds the outcome probe's result. */
    private void probe(TaskRow task) throws SQLException {
        try (ResultSet row =
                session.prepare(OperationsSql.PROBE_OF).add(task.id().value()).query()) {
            while (row.next()) {
                String kind = switch (row.getInt(3)) {
                    case 0 -> "probe-open";
                    case 1 -> "probe-applied";
                    case 2 -> "probe-not-applied";
                    default -> "unknown";
                };
                add(
                        Params.instant(row, 1),
                        TimelineEntry.Actor.WORKER,
                        kind,
                        task,
                        asked(row.getInt(2), row.getString(4)));
            }
        }
    }

    /** Adds the results of provider inquiries. */
    private void inquiries(TaskRow task) throws SQLException {
        String reference = task.effectKey().startsWith(task.source() + ":")
                ? task.effectKey().substring(task.source().length() + 1)
                : task.effectKey();
        if (reference.isEmpty()) {
            return;
        }
        try (ResultSet row = session.prepare(OperationsSql.INQUIRIES_OF)
                .add(IdColumns.column(task.source()))
                .add(IdColumns.column(reference))
                .query()) {
            while (row.next()) {
                String kind =
                        row.getInt(3) == 0 ? "question-open" : row.getInt(3) == 1 ? "question-answered" : "unknown";
                String answer = row.getString(4);
                add(
                        Params.instant(row, 1),
                        TimelineEntry.Actor.GATE,
                        kind,
                        task,
                        asked(row.getInt(2), answer.isEmpty() ? row.getString(5) : answer));
            }
        }
    }

    private static String asked(int times, String answer) {
        return times + (answer.isEmpty() ? "" : ": " + answer);
    }

    private void statementRows(TaskRow task) throws SQLException {
        try (ResultSet row = session.prepare(OperationsSql.STATEMENT_ROWS_OF)
                .add(task.id().value())
                .query()) {
            while (row.next()) {
                String verdict = row.getString(6);
                add(
                        Params.instant(row, 1),
                        TimelineEntry.Actor.PROVIDER,
                        "statement-row",
                        task,
                        row.getString(2) + " " + row.getString(4) + " " + row.getLong(3) + " " + row.getString(5)
                                + (verdict.isEmpty() ? "" : ": " + verdict));
            }
        }
    }

    private void add(Instant at, TimelineEntry.Actor actor, String kind, TaskRow task, String text) {
        all.add(new TimelineEntry(at, actor, kind, task.id().toString(), text));
    }

    private void sagas(String bizId) throws SQLException {
        try (ResultSet row = session.prepare(OperationsSql.SAGA_STEPS)
                .add(IdColumns.column(bizId))
                .query()) {
            while (row.next()) {
                String kind = switch (row.getInt(5)) {
                    case 0 -> "saga-sent";
                    case 1 -> "saga-done";
                    case 2 -> "saga-refused";
                    case 3 -> "saga-undone";
                    case 4 -> "dead";
                    default -> "unknown";
                };
                String error = row.getString(7);
                all.add(new TimelineEntry(
                        Params.instant(row, 1),
                        TimelineEntry.Actor.SAGA,
                        kind,
                        row.getString(2),
                        row.getString(3) + " " + row.getString(4) + (error.isEmpty() ? "" : ": " + error)));
            }
        }
    }
}
