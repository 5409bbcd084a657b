package tallygate.callback.receiver;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientException;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The data source of {@link HandlerContext#dataSource}, through which Spring or MyBatis write in the transaction that
 * stores a delivery's idempotency key. {@link #getConnection()} returns the transaction of the handler call that runs
 * on the current thread, and throws if none runs. There is no connection pool, so a pool's settings are ignored.
 */
final class CallDataSource implements DataSource {
    private final Thread opener = Thread.currentThread();

    private volatile @Nullable TransactionGuard whileOpening;

    /**
     * A unit test calls the handler's {@code open} itself, with a plain connection that no {@link TransactionGuard}
     * wraps. That connection is lent on this thread, until a delivery has used the data source.
     */
    CallDataSource(Connection ofContext) {
        if (!TransactionGuard.isGuarded(ofContext)) {
            whileOpening = new TransactionGuard(ofContext, false);
        }
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection running = TransactionGuard.running();
        TransactionGuard opening = whileOpening;
        if (running != null) {
            if (opening != null) {
                opening.expire();
                whileOpening = null;
            }
            return running;
        }
        if (opening != null && opener.equals(Thread.currentThread())) {
            return opening.connection();
        }
        throw new SQLNonTransientException("no call of a handler with a database is running on the thread "
                + Thread.currentThread().getName()
                + ". This data source lends the transaction of open or handle, only on their thread and until they"
                + " return; a write from anywhere else could take effect twice");
    }

    @Override
    public Connection getConnection(String username, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException("the route's database sets the user; call getConnection()");
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(PrintWriter out) {}

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public void setLoginTimeout(int seconds) {}

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException("this data source does not log");
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return type.isInstance(this);
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        if (!isWrapperFor(type)) {
            throw new SQLException("this data source wraps no " + type.getName());
        }
        return type.cast(this);
    }
}
