package tallygate.gateway.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tallygate.gateway.encryption.BatchRequests;
import tallygate.gateway.encryption.RequestBytes;
import tallygate.gateway.jdbc.IdWindow;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;

/**
 * Removes expired data: the payloads and later the rows of finished tasks, the payloads of finished sagas, and
 * statement rows. Each has a daily pass of small steps, which any node may take. A step is a short transaction under
 * the lock of the pass's row in {@code retention_mark}, and uses the database's clock.
 *
 * <p>Emptied tasks and sagas stay in their tables, and a pass must not read them again. So {@code emptied_id} records
 * how far emptying has come, and {@code retention_skip} lists the rows below it that had to keep their payload, such as
 * a failed task. A pass goes through that list, and then continues after {@code emptied_id}. Neither depends on the
 * retention period, which may therefore change at any time.
 */
public final class RetentionStore {
    private static final Duration BETWEEN_PASSES = Duration.ofDays(1);

    /** Skipped rows are emptied one by one, so a step takes fewer of them. */
    private static final int SKIPPED_PER_STEP = 50;

    /** The row of {@code retention_mark} for conflicts. Only the pass over payloads uses it, under its own lock. */
    private static final String CONFLICTS = "conflicts";

    /** What a pass removes. */
    public enum Pass {
        /** Request and content, with every copy of them. The row keeps its keys and amounts. */
        PAYLOADS,
        /** The whole row, which ends deduplication of its event id. */
        ROWS,
        /** Statement rows. The record of the import remains. */
        STATEMENTS,
        /** The payloads and step responses of finished sagas. */
        SAGAS
    }

    /** The committed result of a step. */
    public sealed interface Step {
        /**
         * A range of rows was scanned.
         *
         * @param changed rows emptied or deleted
         */
        record Done(int seen, int changed) implements Step {}

        /** Nothing else has expired. The next pass starts in a day. */
        record PassEnded() implements Step {}

        /** Another node is running a step, or the pause has not elapsed. */
        record NotNow() implements Step {}
    }

    private final Transactor transactor;

    public RetentionStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /**
     * Runs one step. Only successful and manually resolved tasks are affected.
     *
     * @param age the retention period. It counts from the end of a task or saga, for {@code ROWS} from both its
     *     creation and its end, and for statements from their day
     * @param rowsMax how many rows are looked at
     * @param pause until the next step of any node
     */
    public Step step(Pass pass, Duration age, int rowsMax, Duration pause) {
        String name = pass.name().toLowerCase(Locale.ROOT);
        return transactor.transaction("retention step", session -> {
            Optional<Long> cursor =
                    session.prepare(RetentionSql.LOCK_CURSOR, name).first(row -> row.getLong("last_id"));
            if (cursor.isEmpty()) {
                return new Step.NotNow();
            }
            var chunk = new Chunk(session, name, cursor.get(), age, rowsMax);
            Optional<Progress> progress = switch (pass) {
                case PAYLOADS -> chunk.payloads();
                case ROWS -> chunk.rows();
                case SAGAS -> chunk.sagas();
                case STATEMENTS -> chunk.statements();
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

    private record Candidate(long id, boolean hasExpired) {
        static Candidate read(Row row) throws SQLException {
            return new Candidate(row.getLong("id"), row.getBoolean("has_expired"));
        }
    }

    /** Empties the expired rows in a range of ids, records the others as skipped, and returns how many it emptied. */
    private interface RangeEmptier {
        int empty(long after, long upTo) throws SQLException;
    }

    /** The work of one step of the pass {@code name}, which has come to the id {@code cursor} today. */
    private record Chunk(JdbcSession session, String name, long cursor, Duration age, int rowsMax) {
        Optional<Progress> payloads() throws SQLException {
            Optional<Progress> skipped = revisitSkipped(RetentionSql.SKIPPED_TASKS, this::emptyTasks);
            if (skipped.isPresent()) {
                return skipped;
            }
            long after = emptiedId(name);
            IdWindow window = oldTasks(after);
            if (!window.isEmpty()) {
                return Optional.of(emptyWindow(after, window, this::emptyTasks));
            }
            Optional<Progress> conflicts = emptyLateConflicts();
            if (conflicts.isEmpty()) {
                deleteCopiesWithoutTask(after);
            }
            return conflicts;
        }

        Optional<Progress> sagas() throws SQLException {
            Optional<Progress> skipped = revisitSkipped(RetentionSql.SKIPPED_SAGAS, this::emptySagas);
            if (skipped.isPresent()) {
                return skipped;
            }
            long after = emptiedId(name);
            IdWindow window = session.prepare(RetentionSql.SAGA_WINDOW, after, rowsMax, age)
                    .one(IdWindow::read);
            return window.isEmpty() ? Optional.empty() : Optional.of(emptyWindow(after, window, this::emptySagas));
        }

        /** Starts from the first task each day, since all that earlier passes have left are the tasks they skipped. */
        Optional<Progress> rows() throws SQLException {
            IdWindow window = oldTasks(cursor);
            if (window.isEmpty()) {
                return Optional.empty();
            }
            int deleted = session.update(RetentionSql.DELETE, cursor, window.lastId(), age);
            for (String sql : RetentionSql.DELETE_ORPHANS) {
                session.update(sql, cursor, window.lastId());
            }
            deleteCopies(cursor, window.lastId());
            return Optional.of(new Progress(window.lastId(), window.rows(), deleted));
        }

        Optional<Progress> statements() throws SQLException {
            long next = session.prepare(RetentionSql.NEXT_FILE, cursor, cursor)
                    .one(row -> row.optionalLong("id").orElse(Long.MAX_VALUE));
            Optional<Long> file =
                    session.prepare(RetentionSql.OLD_FILE, next, age).first(row -> row.getLong("id"));
            if (file.isEmpty()) {
                return Optional.empty();
            }
            // A file's rows are in one of the two tables.
            int deleted = session.update(RetentionSql.DELETE_STATEMENT_ROWS, file.get(), rowsMax)
                    + session.update(RetentionSql.DELETE_FUND_ROWS, file.get(), rowsMax);
            return Optional.of(new Progress(deleted < rowsMax ? file.get() : file.get() - 1, deleted, deleted));
        }

        private IdWindow oldTasks(long after) throws SQLException {
            return session.prepare(RetentionSql.WINDOW, after, age, rowsMax).one(IdWindow::read);
        }

        /**
         * The id up to which rows are emptied or listed as skipped. The cursor cannot tell this: versions before 0.10.0
         * move only the cursor, and record nothing of what they skip.
         */
        private long emptiedId(String mark) throws SQLException {
            return session.prepare(RetentionSql.EMPTIED, mark).one(row -> row.getLong("emptied_id"));
        }

        private Optional<Progress> revisitSkipped(String query, RangeEmptier emptier) throws SQLException {
            List<Candidate> skipped = session.prepare(query, age, cursor, Math.min(rowsMax, SKIPPED_PER_STEP))
                    .list(Candidate::read);
            if (skipped.isEmpty()) {
                return Optional.empty();
            }
            int emptied = 0;
            for (Candidate candidate : skipped) {
                if (candidate.hasExpired()) {
                    session.update(RetentionSql.DELETE_SKIP, name, candidate.id());
                    emptied += emptier.empty(candidate.id() - 1, candidate.id());
                }
            }
            return Optional.of(new Progress(skipped.getLast().id(), skipped.size(), emptied));
        }

        private Progress emptyWindow(long after, IdWindow window, RangeEmptier emptier) throws SQLException {
            int emptied = emptier.empty(after, window.lastId());
            session.update(RetentionSql.ADVANCE_EMPTIED, window.lastId(), name);
            return new Progress(window.lastId(), window.rows(), emptied);
        }

        private int emptyTasks(long after, long upTo) throws SQLException {
            int emptied = session.update(RetentionSql.EMPTY, after, upTo, age);
            session.update(RetentionSql.SKIP_TASKS, after, upTo, age);
            session.update(RetentionSql.EMPTY_RESPONSES, after, upTo, age);
            session.update(RetentionSql.EMPTY_SAMPLES, after, upTo);
            session.update(RetentionSql.EMPTY_CONFLICTS_OF_TASKS, noRequest(), after, upTo, age);
            deleteCopies(after, upTo);
            session.update(RetentionSql.SKIP_BATCHES, after, upTo);
            return emptied;
        }

        private int emptySagas(long after, long upTo) throws SQLException {
            int emptied = session.update(RetentionSql.EMPTY_SAGAS, after, upTo, age);
            session.update(RetentionSql.SKIP_SAGAS, after, upTo);
            session.update(RetentionSql.EMPTY_SAGA_RESPONSES, after, upTo);
            session.update(RetentionSql.EMPTY_SAGA_SAMPLES, after, upTo);
            session.update(RetentionSql.DELETE_SAGA_REASONS, after, upTo);
            return emptied;
        }

        /** A conflict may expire long after its task was emptied, so conflicts are also read in their own order. */
        private Optional<Progress> emptyLateConflicts() throws SQLException {
            long after = emptiedId(CONFLICTS);
            List<Candidate> expired =
                    session.prepare(RetentionSql.NEXT_CONFLICTS, age, after, rowsMax).list(Candidate::read).stream()
                            .takeWhile(Candidate::hasExpired)
                            .toList();
            if (expired.isEmpty()) {
                return Optional.empty();
            }
            long upTo = expired.getLast().id();
            session.update(RetentionSql.EMPTY_CONFLICTS, noRequest(), after, upTo, age);
            session.update(RetentionSql.ADVANCE_EMPTIED, upTo, CONFLICTS);
            return Optional.of(new Progress(cursor, expired.size(), 0));
        }

        private void deleteCopies(long after, long upTo) throws SQLException {
            session.update(RetentionSql.DELETE_HISTORY, after, upTo);
            session.update(RetentionSql.DELETE_REASONS, after, upTo);
            session.update(RetentionSql.DELETE_CUSTOMERS, after, upTo);
            BatchRequests.deleteUnused(session, after, upTo);
        }

        /** Once for each pass. These tables are small: they hold operators' edits and a capped number of rejections. */
        private void deleteCopiesWithoutTask(long lastTask) throws SQLException {
            session.update(RetentionSql.DELETE_HISTORY, lastTask, Long.MAX_VALUE);
            session.update(RetentionSql.DELETE_EXPIRED_DRAFTS);
            session.update(RetentionSql.DELETE_ACCEPTED_REJECTIONS, age);
        }

        private static byte[] noRequest() {
            return RequestBytes.whole(RequestBytes.NO_REQUEST);
        }
    }
}
