package tallygate.callback.spring;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import tallygate.callback.receiver.SeparateWrites.Kind;

/**
 * Tells {@link TransactionWatch} what the shop's code writes to a data source other than that of the idempotency key.
 * Such a write is not rolled back with the key, so a retry could repeat it. Each executed statement is judged by its
 * SQL: a read is not reported, an update, delete or upsert is {@code CHANGED} unless it matched no row, and anything
 * else is {@code ADDED}.
 *
 * <p>Spring normally binds such a connection to the thread at its first use in a transaction. This handle is bound
 * beforehand, so that the code gets the watched connection, and opens that connection at its first use.
 */
final class WatchedConnection implements ConnectionHandle {
    private static final String START = "(?is)(?:[\\s(]++|/\\*.*?\\*/|(?:--|#)[^\\n]*+)*+";
    private static final Pattern READS =
            Pattern.compile(START + "(?:select|show|set|explain|with(?!.*\\b(?:insert|update|delete|merge)\\b))\\b");
    private static final Pattern CHANGES = Pattern.compile(
            START + "(?:update|delete|merge|with.*\\b(?:update|delete|merge)|insert.*\\b(?:key|do)\\s+update)\\b");

    private final DataSource source;
    private final Consumer<Kind> report;
    private final ConnectionHolder holder = new ConnectionHolder(this);
    private @Nullable Connection open;

    WatchedConnection(DataSource source, Consumer<Kind> report) {
        this.source = source;
        this.report = report;
        // A transaction on this data source then takes a connection of its own.
        holder.setSynchronizedWithTransaction(true);
    }

    void bind() {
        TransactionSynchronizationManager.bindResource(source, holder);
    }

    /** Like Spring, it keeps the connection only if the application still uses it. */
    void unbind() {
        TransactionSynchronizationManager.unbindResourceIfPossible(source);
        if (!holder.isOpen()) {
            JdbcUtils.closeConnection(open);
            open = null;
        }
    }

    void close() {
        holder.reset();
        unbind();
    }

    @Override
    public Connection getConnection() {
        try {
            if (open == null) {
                open = (Connection) watch(source.getConnection(), Connection.class, "");
            }
            return open;
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("Failed to obtain JDBC Connection", e);
        }
    }

    /** @param prepared the SQL of a prepared statement; otherwise empty */
    @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
    private Object watch(Object target, Class<?> type, String prepared) {
        return Proxy.newProxyInstance(
                WatchedConnection.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> method.getName().equals("equals")
                        ? proxy == arguments[0]
                        : invoke(
                                target,
                                method,
                                arguments,
                                arguments != null && arguments[0] instanceof String sql ? sql : prepared));
    }

    private @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments, String sql)
            throws Throwable {
        boolean runs =
                method.getName().startsWith("execute") && !READS.matcher(sql).lookingAt();
        Object result;
        try {
            result = method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            // Class 08 is a lost connection, after which the statement may have run.
            if (runs
                    && e.getCause() instanceof SQLException failure
                    && (failure instanceof BatchUpdateException
                            || String.valueOf(failure.getSQLState()).startsWith("08"))) {
                report.accept(kind(sql));
            }
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
        if (runs && !hasMatchedNoRow((Statement) target, result, sql)) {
            report.accept(kind(sql));
        }
        return result instanceof Statement ? watch(result, method.getReturnType(), sql) : result;
    }

    private static boolean hasMatchedNoRow(Statement statement, @Nullable Object result, String sql)
            throws SQLException {
        return kind(sql) == Kind.CHANGED
                && (result instanceof Number count
                        ? count.longValue() == 0
                        : result instanceof Boolean && statement.getUpdateCount() == 0);
    }

    private static Kind kind(String sql) {
        return CHANGES.matcher(sql).lookingAt() ? Kind.CHANGED : Kind.ADDED;
    }
}
