package tallygate.callback.receiver;

import java.sql.Connection;
import java.util.Map;
import javax.sql.DataSource;

/**
 * What a {@link CallbackHandler} gets from its route: its settings, and the transaction of the running call.
 *
 * <pre>{@code
 * public void open(HandlerContext context) {
 *     jdbc = new JdbcTemplate(context.dataSource());
 *     pointsPerEuro = Long.parseLong(context.settings().get("points-per-euro"));
 * }
 * }</pre>
 *
 * <p>Pitfalls:
 *
 * <ul>
 *   <li>Keep the data source and the settings, but never the context or its connection. Each call gets new ones, and
 *       the connection throws once its call has returned.
 *   <li>The gateway ends the transaction. A statement that would end it fails the attempt: {@code COMMIT}, and in MySQL
 *       also DDL and {@code LOCK TABLES}. Use a savepoint to undo a part of your writes.
 *   <li>A deadlock fails the attempt even if you catch it, because the database has rolled back the delivery's key.
 * </ul>
 */
public interface HandlerContext {
    /**
     * The transaction that also stores the delivery's key, valid until the call returns. The gateway ends it, so
     * {@code commit}, {@code close} and {@code setAutoCommit} do nothing, and {@code rollback} fails the attempt.
     *
     * @throws IllegalStateException if the route has no {@code database}
     */
    Connection transaction();

    /**
     * For Spring, MyBatis and other frameworks that ask for their own connections. Get it in {@code open}, and keep it.
     * Each of its connections is the {@link #transaction} of the call that runs on the current thread. {@code open} is
     * such a call, so a framework may read metadata while it starts. Outside a call, or on another thread,
     * {@code getConnection} throws.
     *
     * @throws IllegalStateException if the route has no {@code database}
     */
    default DataSource dataSource() {
        return new CallDataSource(transaction());
    }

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
