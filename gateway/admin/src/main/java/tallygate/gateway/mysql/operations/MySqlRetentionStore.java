package tallygate.gateway.mysql.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import tallygate.gateway.mysql.encryption.BatchRequests;
import tallygate.gateway.mysql.encryption.RequestBytes;
import tallygate.gateway.mysql.jdbc.IdWindow;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.saga.Step;
import tallygate.gateway.task.admin.RetentionStore;

/** Expires old data from a stored cursor. Each step is a short transaction on finished tasks. */
public final class MySqlRetentionStore implements RetentionStore {
    private static final Duration BETWEEN_PASSES = Duration.ofDays(1);

    private final Transactor transactor;

    public MySqlRetentionStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public Step step(Pass pass, Duration age, int rowsMax, Duration pause) {
        String name = pass.name().toLowerCase(Locale.ROOT);
        return transactor.transaction("retention step", session -> {
            Optional<Long> cursor =
                    session.prepare(RetentionSql.LOCK_CURSOR, name).first(row -> row.getLong("last_id"));
            if (cursor.isEmpty()) {
                return new Step.NotNow();
            }
            Optional<Progress> progress = switch (pass) {
                case PAYLOADS, ROWS -> tasks(session, pass, cursor.get(), age, rowsMax);
                case SAGAS -> sagas(session, cursor.get(), age, rowsMax);
                case STATEMENTS -> statements(session, cursor.get(), age, rowsMax);
            };
            if (progress.isEmpty()) {
                session.update(RetentionSql.ADVANCE_CURSOR, 0, BETWEEN_PASSES, name);
                return new Step.PassEnded();
            }
            session.update(RetentionSql.ADVANCE_CURSOR, progress.get().cursor(), pause, name);
            return new Step.Done(progress.get().seen(), progress.get().changed());
        });
    }

    /** What one step did, and where the next one starts. There is none at the end of a pass. */
    private record Progress(long cursor, int seen, int changed) {}

    private static Optional<Progress> tasks(JdbcSession session, Pass pass, long from, Duration age, int rowsMax)
            throws SQLException {
        IdWindow window =
                session.prepare(RetentionSql.WINDOW, from, age, rowsMax).one(IdWindow::read);
        if (window.isEmpty()) {
            if (pass == Pass.PAYLOADS) {
                deleteCopiesWithoutTask(session, from, age);
            }
            return Optional.empty();
        }
        long to = window.lastId();
        int changed;
        if (pass == Pass.PAYLOADS) {
            session.update(RetentionSql.EMPTY_RESPONSES, from, to, age);
            changed = session.update(RetentionSql.EMPTY, from, to, age);
            session.update(RetentionSql.EMPTY_CONFLICTS, RequestBytes.whole(RequestBytes.NO_REQUEST), from, to, age);
        } else {
            session.update(RetentionSql.DELETE_ATTEMPTS, from, to, age);
            session.update(RetentionSql.DELETE_CONFLICTS, from, to, age);
            session.update(RetentionSql.DELETE_PROBES, from, to, age);
            changed = session.update(RetentionSql.DELETE, from, to, age);
            session.update(RetentionSql.DELETE_DUPLICATES, from, to);
            session.update(RetentionSql.DELETE_REFERENCES, from, to);
            session.update(RetentionSql.DELETE_BATCH_DELIVERIES, from, to);
        }
        session.update(RetentionSql.DELETE_HISTORY, from, to);
        session.update(RetentionSql.DELETE_CUSTOMERS, from, to);
        BatchRequests.deleteUnused(session, from, to);
        return Optional.of(new Progress(to, window.rows(), changed));
    }

    /** Once for each pass. These tables hold operators' edits and a capped number of rejections, so they are small. */
    private static void deleteCopiesWithoutTask(JdbcSession session, long lastTask, Duration age) throws SQLException {
        session.update(RetentionSql.DELETE_HISTORY, lastTask, Long.MAX_VALUE);
        session.update(RetentionSql.DELETE_EXPIRED_DRAFTS);
        session.update(RetentionSql.DELETE_ACCEPTED_REJECTIONS, age);
    }

    private static Optional<Progress> sagas(JdbcSession session, long from, Duration age, int rowsMax)
            throws SQLException {
        IdWindow old =
                session.prepare(RetentionSql.SAGA_WINDOW, age, from, rowsMax).one(IdWindow::read);
        if (old.isEmpty()) {
            return Optional.empty();
        }
        int emptied = session.update(RetentionSql.EMPTY_SAGAS, from, old.lastId(), age);
        session.update(RetentionSql.EMPTY_SAGA_RESPONSES, from, old.lastId());
        return Optional.of(new Progress(old.lastId(), old.rows(), emptied));
    }

    private static Optional<Progress> statements(JdbcSession session, long from, Duration age, int rowsMax)
            throws SQLException {
        Optional<Long> file = session.prepare(RetentionSql.OLD_FILE, from, age).first(row -> row.getLong("id"));
        if (file.isEmpty()) {
            return Optional.empty();
        }
        // A file's rows are in one of the two tables.
        int deleted = session.update(RetentionSql.DELETE_STATEMENT_ROWS, file.get(), rowsMax)
                + session.update(RetentionSql.DELETE_FUND_ROWS, file.get(), rowsMax);
        return Optional.of(new Progress(deleted < rowsMax ? file.get() : from, deleted, deleted));
    }
}
