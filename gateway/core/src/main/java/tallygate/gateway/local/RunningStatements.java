package tallygate.gateway.local;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Knows which statements run on a call's connection, so that a timeout can cancel them. Closing the socket is not
 * enough: a server that waits for a lock does not notice, and keeps the session with all its locks.
 */
final class RunningStatements {
    /** A cancel that overtakes its statement does nothing, so it is repeated. */
    private static final Duration CANCEL_INTERVAL = Duration.ofMillis(250);

    private final Connection watched;
    private final List<Statement> running = new ArrayList<>();
    private boolean isCancelled;

    RunningStatements(Connection connection) {
        this.watched = (Connection) watch(connection, Connection.class);
    }

    /** For all statements of the call, since storing the key can wait for a lock too. */
    Connection connection() {
        return watched;
    }

    /** Refuses new statements and cancels the running ones. Then cuts the connection, even if the cancel hangs. */
    void cancelThen(Runnable cut, Duration waitMax) {
        Thread cancelling = Thread.startVirtualThread(this::cancelUntilIdle);
        try {
            cancelling.join(waitMax);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            cancelling.interrupt();
            cut.run();
        }
    }

    private void cancelUntilIdle() {
        try {
            for (List<Statement> left = refuseMore(); !left.isEmpty(); left = awaitIdle()) {
                for (Statement statement : left) {
                    statement.cancel();
                }
            }
        } catch (SQLException | InterruptedException _) {
            // Cutting the connection is all that remains.
        }
    }

    private synchronized List<Statement> refuseMore() {
        isCancelled = true;
        return List.copyOf(running);
    }

    @SuppressWarnings("WaitNotInLoop") // The caller loops.
    private synchronized List<Statement> awaitIdle() throws InterruptedException {
        if (!running.isEmpty()) {
            wait(CANCEL_INTERVAL.toMillis());
        }
        return List.copyOf(running);
    }

    private synchronized void checkNotCancelled() throws SQLException {
        if (isCancelled) {
            throw new SQLException("the transaction has ended: its call has timed out");
        }
    }

    private synchronized void enter(Statement statement) throws SQLException {
        checkNotCancelled();
        running.add(statement);
    }

    private synchronized void leave(Statement statement) {
        running.remove(statement);
        notifyAll();
    }

    private Object watch(Object target, Class<?> type) {
        return Proxy.newProxyInstance(
                RunningStatements.class.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> invoke(target, method, arguments));
    }

    private @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        if (target instanceof Statement statement && method.getName().startsWith("execute")) {
            enter(statement);
            try {
                return forward(target, method, arguments);
            } finally {
                leave(statement);
            }
        }
        if (method.getName().equals("rollback")) {
            // The cut rolls back. A rollback that it interrupts would make the pool log a broken connection.
            checkNotCancelled();
        }
        Object result = forward(target, method, arguments);
        Class<?> type = method.getName().equals("unwrap") && arguments != null && arguments[0] instanceof Class<?> asked
                ? asked
                : method.getReturnType();
        return type.isInterface() && (result instanceof Statement || result instanceof Connection)
                ? watch(result, type)
                : result;
    }

    private static @Nullable Object forward(Object target, Method method, Object @Nullable [] arguments)
            throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNullElse(e.getCause(), e);
        }
    }
}
