package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import tallygate.gateway.mysql.encryption.BatchRequests;
import tallygate.gateway.mysql.encryption.RequestBytes;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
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
        return transactor.transaction("retention step", session -> {
            long from;
            try (Row mark = session.prepare(RetentionSql.LOCK_CURSOR, name).rows()) {
                if (!mark.next()) {
                    return new Step.NotNow();
                }
                from = mark.getLong("last_id");
            }
            if (pass == Pass.STATEMENTS) {
                return statements(session, from, age, new StepLimits(name, rowsMax, pause));
            }
            if (pass == Pass.SAGAS) {
                return sagas(session, from, age, new StepLimits(name, rowsMax, pause));
            }
            long to;
            int seen;
            try (Row window = session.prepare(RetentionSql.WINDOW, from, micros(age), rowsMax)
                    .rows()) {
                window.next();
                to = window.getLong("last_id");
                seen = window.getInt("total");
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
                    session.update(RetentionSql.EMPTY_CONFLICTS, NO_REQUEST, from, to, micros(age));
                    yield emptied;
                }
                case ROWS -> {
                    updateRange(session, RetentionSql.DELETE_ATTEMPTS, from, to, age);
                    updateRange(session, RetentionSql.DELETE_CONFLICTS, from, to, age);
                    updateRange(session, RetentionSql.DELETE_PROBES, from, to, age);
                    int deleted = updateRange(session, RetentionSql.DELETE, from, to, age);
                    session.update(RetentionSql.DELETE_DUPLICATES, from, to);
                    session.update(RetentionSql.DELETE_REFERENCES, from, to);
                    session.update(RetentionSql.DELETE_BATCH_DELIVERIES, from, to);
                    yield deleted;
                }
                case STATEMENTS, SAGAS -> throw new IllegalStateException(pass + " has steps of its own");
            };
            session.update(RetentionSql.DELETE_HISTORY, from, to);
            BatchRequests.deleteUnused(session, from, to);
            advanceCursor(session, name, to, pause);
            return new Step.Done(seen, changed);
        });
    }

    private record StepLimits(String name, int rowsMax, Duration pause) {}

    /** Once for each pass. These tables hold operators' edits and a capped number of rejections, so they are small. */
    private static void deleteCopiesWithoutTask(JdbcSession session, long lastTask, Duration age) throws SQLException {
        session.update(RetentionSql.DELETE_HISTORY, lastTask, Long.MAX_VALUE);
        session.update(RetentionSql.DELETE_EXPIRED_DRAFTS);
        session.update(RetentionSql.DELETE_ACCEPTED_REJECTIONS, micros(age));
    }

    private static Step sagas(JdbcSession session, long from, Duration age, StepLimits limits) throws SQLException {
        long to;
        int seen;
        try (Row window = session.prepare(RetentionSql.SAGA_WINDOW, micros(age), from, limits.rowsMax())
                .rows()) {
            window.next();
            to = window.getLong("last_id");
            seen = window.getInt("old_sagas");
        }
        if (seen == 0) {
            advanceCursor(session, limits.name(), 0, BETWEEN_PASSES);
            return new Step.PassEnded();
        }
        int emptied = updateRange(session, RetentionSql.EMPTY_SAGAS, from, to, age);
        session.update(RetentionSql.EMPTY_SAGA_RESPONSES, from, to);
        advanceCursor(session, limits.name(), to, limits.pause());
        return new Step.Done(seen, emptied);
    }

    private static Step statements(JdbcSession session, long from, Duration age, StepLimits limits)
            throws SQLException {
        long file;
        try (Row found =
                session.prepare(RetentionSql.OLD_FILE, from, micros(age)).rows()) {
            if (!found.next()) {
                advanceCursor(session, limits.name(), 0, BETWEEN_PASSES);
                return new Step.PassEnded();
            }
            file = found.getLong("id");
        }
        // A file's rows stand in one of the two tables.
        int deleted = 0;
        for (String sql : new String[] {RetentionSql.DELETE_STATEMENT_ROWS, RetentionSql.DELETE_FUND_ROWS}) {
            deleted += session.update(sql, file, limits.rowsMax());
        }
        advanceCursor(session, limits.name(), deleted < limits.rowsMax() ? file : from, limits.pause());
        return new Step.Done(deleted, deleted);
    }

    private static int updateRange(JdbcSession session, String sql, long from, long to, Duration age)
            throws SQLException {
        return session.update(sql, from, to, micros(age));
    }

    private static void advanceCursor(JdbcSession session, String name, long to, Duration pause) throws SQLException {
        session.update(RetentionSql.ADVANCE_CURSOR, to, micros(pause), name);
    }

    private static long micros(Duration duration) {
        return duration.toMillis() * 1000;
    }
}
