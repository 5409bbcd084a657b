package tallygate.callback.receiver;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the connection that a handler gets, so that the handler cannot end the transaction which stores the delivery's
 * idempotency key. Otherwise the key and the handler's writes could be committed separately: after a deadlock, for
 * example, the database has dropped the key, and a handler that swallows the error and goes on would commit its
 * remaining writes without it.
 *
 * <p>On the wrapped connection, {@code commit}, {@code close} and {@code setAutoCommit} do nothing. A {@code rollback},
 * or SQL that would end the transaction or change the database, fails the attempt. The caller runs {@link #lend}, the
 * handler, {@link #end} and {@link #checkHoldsKey}, and then commits.
 *
 * <p>For the gateway and {@link TestDelivery}. Handlers do not need this class.
 */
public final class TransactionGuard {
    private static final String COMMENTS = "(?is)(?:\\s++|/\\*.*?\\*/|(?:--|#)[^\\n]*+)*+";
    private static final Pattern READS_OR_WRITES =
            Pattern.compile(COMMENTS + "(?:select|insert|update|delete|replace|with)\\b");
    private static final Pattern ENDS_TRANSACTION = Pattern.compile(COMMENTS
            + "(commit|end|abort|begin|start|xa|rollback(?!\\s+(?:\\w+\\s+)?to\\b)|set(?=\\b.*\\bautocommit\\b))\\b");
    private static final Pattern COMMITS_IN_MYSQL = Pattern.compile(
            COMMENTS
                    + "((?:create|drop)(?!\\s+temporary\\b)|alter|truncate|rename|lock|grant|revoke|analyze|optimize|repair|flush)\\b");
    private static final Pattern CHANGES_DATABASE =
            Pattern.compile(COMMENTS + "(?:use|set\\s+(?:session\\s+)?(?:search_path|schema))\\b");
    private static final String LEAVES_THE_KEYS =
            " would take later deliveries away from applied_effect; qualify the table's name instead";

    /** Static, so that a framework that several routes share, or that outlives a reload, gets the right transaction. */
    private static final ThreadLocal<Connection> RUNNING = new ThreadLocal<>();

    private final Connection transaction;
    private final List<Pattern> refusedStatements;
    private final Connection lent;

    private volatile @Nullable SQLException rollbackCause;
    private volatile boolean hasSeenError;
    private volatile boolean hasRunUnchecked;
    private volatile boolean hasRunStatement;
    private volatile boolean isOver;

    public TransactionGuard(Connection transaction, boolean refusesDdl) {
        this.transaction = transaction;
        this.refusedStatements = refusesDdl
                ? Arrays.asList(ENDS_TRANSACTION, COMMITS_IN_MYSQL)
                : Collections.singletonList(ENDS_TRANSACTION);
        this.lent = (Connection) guarded(transaction, Connection.class);
    }

    /** For the user's code. Its statements and result sets lead back to it, not to the real connection. */
    Connection connection() {
        return lent;
    }

    /** Starts a call: until {@link #end}, every {@link HandlerContext#dataSource} returns the result on this thread. */
    public Connection lend() {
        RUNNING.set(lent);
        return lent;
    }

    /** The transaction of the call on the current thread. */
    static @Nullable Connection running() {
        return RUNNING.get();
    }

    /** Call on the lending thread. From now on the lent objects throw, since the connection will serve another call. */
    public void end() {
        expire();
        RUNNING.remove();
    }

    /** Ends a guard that no call has lent. */
    void expire() {
        isOver = true;
    }

    /** Throws what has ended the transaction, even if the user's code has caught it. */
    public void checkNotRolledBack() throws SQLException {
        SQLException cause = rollbackCause;
        if (cause != null) {
            throw new SQLTransactionRollbackException("the transaction was rolled back during the call", cause);
        }
    }

    /**
     * Whether the handler has run something that can commit unseen: a stored procedure, several statements in one text,
     * or the driver's own API. If it has, a rollback does not prove that the attempt had no effect.
     */
    public boolean mayHaveCommitted() {
        return hasRunUnchecked;
    }

    /** Whether the user's code has run anything in the transaction. */
    public boolean wasUsed() {
        return hasRunStatement || hasRunUnchecked;
    }

    /** Call before the commit. What can commit unseen can also roll back, as any error does in PostgreSQL. */
    public void checkHoldsKey(ReceiverKeys keys, String key) throws SQLException {
        checkNotRolledBack();
        if ((hasRunUnchecked || hasSeenError) && !keys.isBooked(transaction, key)) {
            throw new SQLException("the transaction no longer holds the delivery's key");
        }
    }

    static boolean isGuarded(Connection connection) {
        return Proxy.isProxyClass(connection.getClass()) && Proxy.getInvocationHandler(connection) instanceof Guarded;
    }

    /** Marks the proxies of this class. */
    private interface Guarded extends InvocationHandler {}

    private Object guarded(Object target, Class<?> type) {
        return Proxy.newProxyInstance(
                TransactionGuard.class.getClassLoader(), new Class<?>[] {type}, (Guarded) (proxy, method, arguments) ->
                        invoke(proxy, target, method, arguments == null ? new Object[0] : arguments));
    }

    @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
    private @Nullable Object invoke(Object proxy, Object target, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (method.getDeclaringClass() == Object.class) {
            return name.equals("equals") ? proxy == arguments[0] : method.invoke(target, arguments);
        }
        if (name.equals("close")) {
            return isOver || target instanceof Connection ? null : forward(target, method, arguments);
        }
        if (isOver) {
            throw new SQLException("the transaction has ended: its call has returned or timed out");
        }
        if (name.equals("commit") || name.equals("setAutoCommit")) {
            return null;
        }
        if (name.equals("abort") || (name.equals("rollback") && arguments.length == 0)) {
            if (rollbackCause == null) {
                rollbackCause = new SQLException("the handler called " + name + "; throw or return false instead");
            }
            return null;
        }
        if (target instanceof Connection
                && ((name.equals("setCatalog") && !Objects.equals(arguments[0], transaction.getCatalog()))
                        || (name.equals("setSchema") && !Objects.equals(arguments[0], transaction.getSchema())))) {
            throw refuse(name + LEAVES_THE_KEYS);
        }
        if (name.equals("unwrap") && arguments[0] instanceof Class<?>) {
            Class<?> type = (Class<?>) arguments[0];
            if (type.isInstance(proxy)) {
                return proxy;
            }
            hasRunUnchecked = true;
            Object inner = Objects.requireNonNull(forward(target, method, arguments));
            return type.isInterface() ? guarded(inner, type) : inner;
        }
        if (name.startsWith("execute") || name.startsWith("prepare") || name.equals("addBatch")) {
            checkNotRolledBack();
            hasRunStatement = true;
            if (arguments.length > 0 && arguments[0] instanceof String) {
                checkStatement((String) arguments[0]);
            }
        }
        return guardedResult(forward(target, method, arguments), method.getReturnType());
    }

    private @Nullable Object guardedResult(@Nullable Object result, Class<?> type) {
        if (type == Connection.class) {
            return lent;
        }
        return type.isInterface()
                        && (result instanceof Statement
                                || result instanceof ResultSet
                                || result instanceof DatabaseMetaData)
                ? guarded(result, type)
                : result;
    }

    @SuppressWarnings("PatternMatchingInstanceof") // The library is compiled for Java 8.
    private @Nullable Object forward(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            hasSeenError = true;
            Throwable cause = e.getCause();
            // Class 40 is "transaction rollback": a deadlock, a lock timeout or a serialization failure.
            if (cause instanceof SQLException
                    && String.valueOf(((SQLException) cause).getSQLState()).startsWith("40")) {
                rollbackCause = (SQLException) cause;
            }
            throw cause == null ? e : cause;
        }
    }

    private void checkStatement(String sql) throws SQLException {
        if (sql.indexOf(';') < 0 && READS_OR_WRITES.matcher(sql).lookingAt()) {
            return;
        }
        for (Pattern refused : refusedStatements) {
            Matcher matcher = refused.matcher(sql);
            if (matcher.lookingAt()) {
                throw refuse(matcher.group(1).toUpperCase(Locale.ROOT)
                        + " would end the transaction that stores the delivery's key, so a handler cannot run it");
            }
        }
        if (CHANGES_DATABASE.matcher(sql).lookingAt()) {
            throw refuse("changing the connection's database" + LEAVES_THE_KEYS);
        }
        hasRunUnchecked = true;
    }

    /** Fails the attempt, even if the user's code catches the exception. */
    private SQLException refuse(String why) {
        SQLException refusal = new SQLException(why);
        rollbackCause = refusal;
        return refusal;
    }
}
