package tallygate.callback.participant;

import static tallygate.callback.participant.GuardRow.Status.BEGUN;
import static tallygate.callback.participant.GuardRow.Status.COMPENSATED;
import static tallygate.callback.participant.GuardRow.Status.DONE;
import static tallygate.callback.participant.GuardRow.Status.REFUSED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Lets a service do each step of a saga once, although the gateway may send its request twice, late, or after its
 * compensation. The guard keeps one row per step, written in the service's own transaction, so a rollback removes the
 * row along with the work. It requires InnoDB or PostgreSQL, and at least READ COMMITTED.
 *
 * <p>Ask the guard first, and do the work only if it returns {@link Guarded.Go}:
 *
 * <ul>
 *   <li>Work in this database: {@link #forward}, the work, {@link #remember}, commit.
 *   <li>Work elsewhere, such as a call to a bank: {@link #begin}, commit, the work, {@link #finish}, commit.
 *   <li>A step that the service rejects: {@link #forward}, {@link #refuse}, commit.
 *   <li>Undoing a step: {@link #compensate}, the work, commit. The step can never run after that.
 * </ul>
 *
 * <p>{@link #markBegun} and {@link #resume} are for a framework that runs other people's steps, and learns only
 * afterwards whether the work stayed within the transaction.
 */
public final class Guard {
    /** The DDL of the guard table, in MySQL and MariaDB. */
    public static final String TABLE = """
        CREATE TABLE IF NOT EXISTS saga_guard (
          request_id     VARBINARY(64) NOT NULL COMMENT 'of the forward request, {saga_id}:s{n}',
          status         TINYINT       NOT NULL COMMENT '0 begun, 1 done, 2 compensated, 3 refused',
          compensated_by VARBINARY(64) NOT NULL DEFAULT '',
          visits         INT           NOT NULL DEFAULT 1,
          response       MEDIUMTEXT    NULL,
          created_at     DATETIME(3)   NOT NULL DEFAULT CURRENT_TIMESTAMP(3),
          PRIMARY KEY (request_id),
          KEY k_created (created_at)
        ) ENGINE = InnoDB
        """;

    private static final int KEEP_DAYS_MIN = 7;

    /**
     * Call before a step whose work is in this database. A new step is recorded as done at once, since the row is
     * committed only together with the work.
     *
     * @param connection the work's connection, with autocommit off
     * @throws SQLException also on a lock timeout caused by a concurrent request for the step; respond 503
     */
    public Guarded forward(Connection connection, String requestId) throws SQLException {
        return start(row(connection, requestId), DONE);
    }

    /**
     * Call before a step with an effect outside this database. Commit, do the work with the request id as its
     * idempotency key, then call {@link #finish}. An unfinished step is never treated as not run.
     */
    public Guarded begin(Connection connection, String requestId) throws SQLException {
        return start(row(connection, requestId), BEGUN);
    }

    private static Guarded start(GuardRow row, GuardRow.Status ifNew) throws SQLException {
        if (row.insertOrLock(ifNew, "")) {
            return new Guarded.Go();
        }
        GuardRow.Stored stored = row.readLocked();
        return switch (stored.status()) {
            case BEGUN -> new Guarded.Go();
            case DONE -> new Guarded.DoneBefore(stored.response());
            case COMPENSATED -> new Guarded.Refused("it was compensated before it came");
            case REFUSED -> new Guarded.Refused(stored.response());
        };
    }

    /** Stores a step's result for retries of the same request. */
    public void remember(Connection connection, String requestId, String response) throws SQLException {
        if (!row(connection, requestId).change(DONE, DONE, response)) {
            throw new SQLException("request " + requestId + " has no guard row to store its result in");
        }
    }

    /**
     * Records that the external effect is applied. Returns Refused if it was compensated meanwhile; the caller must
     * then undo it.
     */
    public Guarded finish(Connection connection, String requestId, String response) throws SQLException {
        GuardRow row = row(connection, requestId);
        return row.change(BEGUN, DONE, response) ? new Guarded.Go() : start(row, DONE);
    }

    /**
     * Rejects the step permanently, including late duplicates. Write nothing else in this transaction. Call it in the
     * transaction whose {@link #forward} returned Go; after a rollback, call {@link #forward} again first. Otherwise a
     * duplicate may have done the step meanwhile, and would now count as rejected.
     */
    public void refuse(Connection connection, String requestId, String reason) throws SQLException {
        GuardRow row = row(connection, requestId);
        if (row.insertOrLock(REFUSED, "")) {
            row.change(REFUSED, REFUSED, reason);
        } else if (!row.change(DONE, REFUSED, reason)) {
            row.change(BEGUN, REFUSED, reason);
        }
    }

    /**
     * Call before a compensation. On Go, undo the work; on Begun, check the external effect and undo it. Then commit.
     *
     * @param requestId of the forward request ({@code Tallygate-Compensates})
     * @param compensationId of the compensation itself ({@code Idempotency-Key})
     */
    public Guarded compensate(Connection connection, String requestId, String compensationId) throws SQLException {
        GuardRow row = row(connection, requestId);
        if (row.insertOrLock(COMPENSATED, compensationId)) {
            return new Guarded.Empty();
        }
        GuardRow.Stored before = row.readLocked();
        if (before.status() != COMPENSATED) {
            row.compensate(before.status(), compensationId);
        }
        return switch (before.status()) {
            case DONE -> new Guarded.Go();
            case BEGUN -> new Guarded.Begun();
            case REFUSED -> new Guarded.Empty();
            case COMPENSATED -> new Guarded.DoneBefore(before.response());
        };
    }

    /**
     * Call instead of {@link #remember} if the work has failed, but may have left an effect outside this transaction.
     * The step then counts as begun instead of done: a retry runs it again, and a compensation checks for that effect.
     */
    public void markBegun(Connection connection, String requestId) throws SQLException {
        if (!row(connection, requestId).change(DONE, BEGUN, "")) {
            throw new SQLException("request " + requestId + " has no guard row to mark as begun");
        }
    }

    /**
     * Call after a Go from {@link #forward}, if an earlier attempt may have left the step begun. It records the step as
     * done, which {@link #remember} requires.
     *
     * @return whether the step had been begun
     */
    public boolean resume(Connection connection, String requestId) throws SQLException {
        return row(connection, requestId).change(BEGUN, DONE, "");
    }

    /**
     * What is known of a request, for the status URL: {@code done}, {@code running}, {@code refused},
     * {@code compensated} or {@code unknown}.
     */
    public String state(Connection connection, String requestId) throws SQLException {
        Optional<GuardRow.Stored> stored = new GuardRow(connection, requestId).find();
        if (stored.isEmpty()) {
            return "unknown";
        }
        return switch (stored.get().status()) {
            case BEGUN -> "running";
            case DONE -> "done";
            case COMPENSATED -> "compensated";
            case REFUSED -> "refused";
        };
    }

    /**
     * Deletes old rows in every state.
     *
     * @param keepDays at least 7, and longer than any saga or late duplicate
     * @return the number deleted; call again while it equals the limit
     */
    public int clean(Connection connection, int keepDays, int limit) throws SQLException {
        if (keepDays < KEEP_DAYS_MIN) {
            throw new IllegalArgumentException(
                    "guard rows must be kept at least " + KEEP_DAYS_MIN + " days, not " + keepDays);
        }
        return GuardRow.deleteOld(connection, keepDays, limit);
    }

    private static GuardRow row(Connection connection, String requestId) throws SQLException {
        if (connection.getAutoCommit()) {
            throw new IllegalStateException("the guard needs a transaction, but autocommit is on");
        }
        return new GuardRow(connection, requestId);
    }
}
