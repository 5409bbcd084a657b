package tallygate.callback.receiver;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides whether a failed call of the shop's code may be retried. A rollback undoes only the transaction that stores
 * the idempotency key. If the call has committed its booking elsewhere, as in a {@code REQUIRES_NEW} transaction, a
 * retry would book twice. The framework's adapter reports such commits through {@link #add}.
 *
 * <p>A row that was updated or deleted elsewhere always counts as a booking. A row that was inserted elsewhere is taken
 * for an audit entry if the call also wrote in the key's transaction, and may be the booking otherwise.
 */
public final class SeparateWrites {
    /** What was committed outside the key's transaction, from harmless to certain. */
    public enum Kind {
        NONE,
        /** Rows were inserted, or it is not known what was done. */
        ADDED,
        /** Rows were updated or deleted. */
        CHANGED
    }

    private final Connection transaction;
    private final Savepoint start;
    private final Optional<WriteCounts> before;

    private Kind apart = Kind.NONE;

    /** Whether the call has written in the key's transaction too. */
    private boolean hasJoined;

    /** Create it right before the call, in the transaction that stores the key. */
    public SeparateWrites(Connection transaction) throws SQLException {
        this.transaction = transaction;
        this.start = transaction.setSavepoint();
        this.before = WriteCounts.read(transaction);
    }

    /** Call when another transaction begins. The result tells what it has written, as long as it is open. */
    public static Supplier<Kind> watch(Connection other) {
        Optional<WriteCounts> before = WriteCounts.read(other);
        return () -> before.flatMap(first -> WriteCounts.read(other).map(now -> now.kindSince(first)))
                .orElse(Kind.ADDED);
    }

    public void add(Kind committed) {
        if (committed.compareTo(apart) > 0) {
            apart = committed;
        }
    }

    public Kind kind() {
        return apart;
    }

    /**
     * Call when the user's code has returned or thrown, and its pending changes are flushed.
     *
     * @param hasFailed true takes the call's writes back. After an error, PostgreSQL answers no query until then.
     */
    public void end(boolean hasFailed) {
        if (apart != Kind.ADDED) {
            return;
        }
        try {
            if (hasFailed) {
                transaction.rollback(start);
            }
        } catch (SQLException e) {
            // A deadlock has ended the transaction. MySQL's counters outlast it.
        }
        hasJoined = before.flatMap(first -> WriteCounts.read(transaction).map(now -> now.hasWrittenSince(first)))
                .orElse(false);
    }

    /** Whether a retry after a failure could book twice. */
    public boolean mayHaveBooked() {
        return apart == Kind.CHANGED || (apart == Kind.ADDED && !hasJoined);
    }
}
