package tallygate.callback.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionStatus;
import tallygate.callback.receiver.BookedApartException;
import tallygate.callback.receiver.SeparateWrites;

/**
 * Runs one call of the shop's code, and watches for writes that it commits outside the transaction of the idempotency
 * key. Example: the code updates an order in a {@code REQUIRES_NEW} transaction and then throws. The key is rolled back
 * but the update stays, so a retry would book twice. Such a failure becomes a {@link BookedApartException}, which
 * leaves the retry to an operator. Other failures are thrown unchanged.
 */
final class WatchedCall {
    private final List<DataSource> dataSources;
    private @Nullable SeparateWrites writes;
    private @Nullable TransactionWatch watch;

    WatchedCall(List<DataSource> dataSources) {
        this.dataSources = dataSources;
    }

    /**
     * @param code returns false if the order is not known yet
     * @return what the code has returned
     */
    boolean run(Connection connection, TransactionStatus transaction, Supplier<Boolean> code) throws SQLException {
        var separate = new SeparateWrites(connection);
        var ofKey = TransactionWatch.ofKey(dataSources, separate::add);
        writes = separate;
        watch = ofKey;
        boolean isKnown;
        try {
            isKnown = code.get();
            if (isKnown && transaction.isRollbackOnly()) {
                throw new IllegalStateException("the transaction was marked rollback-only during the call");
            }
        } catch (Throwable failure) {
            ofKey.reportUnwatched();
            if (separate.kind() == SeparateWrites.Kind.ADDED) {
                flush(transaction, failure);
            }
            separate.end(true);
            if (separate.mayHaveBooked()) {
                throw new BookedApartException(failure);
            }
            throw failure;
        }
        ofKey.reportUnwatched();
        separate.end(false);
        // New rows beside an unknown order are audit entries.
        if (!isKnown && separate.kind() == SeparateWrites.Kind.CHANGED) {
            throw new BookedApartException(new IllegalStateException("the method returned false"));
        }
        return isKnown;
    }

    /** JPA's pending changes show that the booking has joined the transaction. They are rolled back. */
    private static void flush(TransactionStatus transaction, Throwable cause) {
        try {
            transaction.flush();
        } catch (RuntimeException e) {
            cause.addSuppressed(e);
        }
    }

    /** Call if the transaction fails after {@link #run}, as at its commit. Returns normally if a retry is safe. */
    void throwIfBookedApart(Throwable failure) {
        if (failure instanceof BookedApartException known) {
            throw known;
        }
        if (writes != null && watch != null && !watch.isCommitted() && writes.mayHaveBooked()) {
            throw new BookedApartException(failure);
        }
    }
}
