package tallygate.callback.receiver;

import java.sql.Connection;
import java.util.Map;

/** What a {@link CallbackHandler} gets from its route. */
public interface HandlerContext {
    /**
     * The transaction that also stores the delivery's key, valid until the call returns. The gateway ends it, so
     * {@code commit}, {@code close} and {@code setAutoCommit} do nothing, and {@code rollback} fails the attempt.
     *
     * @throws IllegalStateException if the route has no {@code database}
     */
    Connection transaction();

    /** The handler's {@code settings}, unmodifiable. */
    Map<String, String> settings();

    /** A context without a database, as for a unit test. */
    static HandlerContext of(Map<String, String> settings) {
        return new FixedContext(null, settings);
    }

    /** A context on that connection, as for a unit test. */
    static HandlerContext of(Connection transaction, Map<String, String> settings) {
        return new FixedContext(transaction, settings);
    }
}
