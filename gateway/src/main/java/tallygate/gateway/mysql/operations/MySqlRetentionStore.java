package tallygate.gateway.mysql.operations;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import tallygate.gateway.mysql.encryption.BatchRequests;
import tallygate.gateway.mysql.encryption.RequestBytes;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.saga.Step;
import tallygate.gateway.task.RetentionStore;
import tallygate.signature.RawRequest;

/** Expires old data from a stored cursor. Each step is a short transaction on finished tasks. */
public final class MySqlRetentionStore implements RetentionStore {
    private static final Duration BETWEEN_PASSES = Duration.ofDays(1);
    private static final byte[] NO_REQUEST =
            RequestBytes.whole(new RawRequest("", "", "", "", List.of(), new byte[0], ""));

    private final Transactor transactor;

    public MySqlRetentionStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public Step step(Pass pass, Duration age, int rowsMax, Duration pause) {
        String name = pass.name().toLowerCase(Locale.ROOT);
        return transactor.run("retention step", Transactor.Mode.TRANSACTION, session -> {
            long from;
            try (ResultSet mark =
                    session.prepare(RetentionSql.LOCK_CURSOR).add(name).query()) {
                if (!mark.next()) {
                    return new Step.NotNow();
                }
                from = mark.getLong(1);
            }
            if (pass == Pass.STATEMENTS) {
                return statements(session, from, age, new StepLimits(name, rowsMax, pause));
            }
            if (pass == Pass.SAGAS) {
                return sagas(session, from, age, new StepLimits(name, rowsMax, pause));
            }
            long to;
            int seen;
            try (ResultSet window = session.prepare(RetentionSql.WINDOW)
                    .add(from)
                    .add(micros(age))
                    .add(rowsMax)
                    .query()) {
                window.next();
                to = window.getLong(1);
                seen = window.getInt(2);
            }
            if (seen == 0) {
                if (pass == Pass.PAYLOADS) {
                    deleteCopiesWithoutTask(session, from, age);
                }
                advanceCursor(session, name, 0, BETWEEN_PASSES);
                return new Step.PassEnded();
            }
            int changed = switch (pass) {
                case PAYLOADS -> {
                    updateRange(session, RetentionSql.EMPTY_RESPONSES, from, to, age);
                    int emptied = updateRange(session, RetentionSql.EMPTY, from, to, age);
                    session.prepare(RetentionSql.EMPTY_CONFLICTS)
                            .add(NO_REQUEST)
                            .add(from)
                            .add(to)
                            .add(micros(age))
                            .update();
                    yield emptied;
                }
                case ROWS -> {
                    updateRange(session, RetentionSql.DELETE_ATTEMPTS, from, to, age);
                    updateRange(session, RetentionSql.DELETE_CONFLICTS, from, to, age);
                    updateRange(session, RetentionSql.DELETE_PROBES, from, to, age);
                    int deleted = updateRange(session, RetentionSql.DELETE, from, to, age);
                    session.prepare(RetentionSql.DELETE_DUPLICATES)
                            .add(from)
                            .add(to)
                            .update();
                    session.prepare(RetentionSql.DELETE_REFERENCES)
                            .add(from)
                            .add(to)
                            .update();
                    session.prepare(RetentionSql.DELETE_BATCH_DELIVERIES)
                            .add(from)
                            .add(to)
                            .update();
                    yield deleted;
                }
                case STATEMENTS, SAGAS -> throw new IllegalStateException(pass + " has steps of its own");
            };
            session.prepare(RetentionSql.DELETE_HISTORY).add(from).add(to).update();
            BatchRequests.deleteUnused(session, from, to);
            advanceCursor(session, name, to, pause);
            return new Step.Done(seen, changed);
        });
    }

    private record StepLimits(String name, int rowsMax, Duration pause) {}

    /** Once for each pass. These tables hold operators' edits and a capped number of rejections, so they are small. */
    private static void deleteCopiesWithoutTask(JdbcSession session, long lastTask, Duration age) throws SQLException {
        session.prepare(RetentionSql.DELETE_HISTORY)
                .add(lastTask)
                .add(Long.MAX_VALUE)
                .update();
        session.prepare(RetentionSql.DELETE_EXPIRED_DRAFTS).update();
        session.prepare(RetentionSql.DELETE_ACCEPTED_REJECTIONS)
                .add(micros(age))
                .update();
    }

    private static Step sagas(JdbcSession session, long from, Duration age, StepLimits limits) throws SQLException {
        long to;
        int seen;
        try (ResultSet window = session.prepare(RetentionSql.SAGA_WINDOW)
                .add(micros(age))
                .add(from)
                .add(limits.rowsMax())
                .query()) {
            window.next();
            to = window.getLong("last_id");
            seen = window.getInt("old_sagas");
        }
        if (seen == 0) {
            advanceCursor(session, limits.name(), 0, BETWEEN_PASSES);
            return new Step.PassEnded();
        }
        int emptied = updateRange(session, RetentionSql.EMPTY_SAGAS, from, to, age);
        session.prepare(RetentionSql.EMPTY_SAGA_RESPONSES).add(from).add(to).update();
        advanceCursor(session, limits.name(), to, limits.pause());
        return new Step.Done(seen, emptied);
    }

    private static Step statements(JdbcSession session, long from, Duration age, StepLimits limits)
            throws SQLException {
        long file;
        try (ResultSet found = session.prepare(RetentionSql.OLD_FILE)
                .add(from)
                .add(micros(age))
                .query()) {
            if (!found.next()) {
                advanceCursor(session, limits.name(), 0, BETWEEN_PASSES);
                return new Step.PassEnded();
            }
            file = found.getLong(1);
        }
        // A file's rows stand in one of the two tables.
        int deleted = 0;
        for (String sql : new String[] {RetentionSql.DELETE_STATEMENT_ROWS, RetentionSql.DELETE_FUND_ROWS}) {
            deleted += session.prepare(sql).add(file).add(limits.rowsMax()).update();
        }
        advanceCursor(session, limits.name(), deleted < limits.rowsMax() ? file : from, limits.pause());
        return new Step.Done(deleted, deleted);
    }

    private static int updateRange(JdbcSession session, String sql, long from, long to, Duration age)
            throws SQLException {
        return session.prepare(sql).add(from).add(to).add(micros(age)).update();
    }

    private static void advanceCursor(JdbcSession session, String name, long to, Duration pause) throws SQLException {
        session.prepare(RetentionSql.ADVANCE_CURSOR)
                .add(to)
                .add(micros(pause))
                .add(name)
                .update();
    }

    private static long micros(Duration duration) {
        return duration.toMillis() * 1000;
    }
}
