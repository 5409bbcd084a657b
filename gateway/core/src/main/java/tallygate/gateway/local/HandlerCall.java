package tallygate.gateway.local;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;

/**
 * One attempt of a local handler (the user's Java code), on a thread of its own. Whichever comes first gives its
 * outcome: the thread's end, or the timeout. Java cannot stop a thread, so a call that has timed out is
 * <em>abandoned</em>: it loses its connection, and never commits.
 */
final class HandlerCall {
    /** A driver cancels a statement over a new connection, which can hang. */
    private static final Duration CANCEL_WAIT = Duration.ofSeconds(5);

    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final String key;
    private final long startedNanos;
    private final Consumer<Throwable> onFailure;

    private @Nullable Thread thread;
    private Runnable abortConnection = () -> {};
    private BooleanSupplier mayHaveEffect = () -> false;
    private boolean isAbandoned;

    /** @param onFailure stores the details of a failure with the attempt */
    HandlerCall(String key, long startedNanos, Consumer<Throwable> onFailure) {
        this.key = key;
        this.startedNanos = startedNanos;
        this.onFailure = onFailure;
    }

    String key() {
        return key;
    }

    Duration age(long nowNanos) {
        return Duration.ofNanos(nowNanos - startedNanos);
    }

    CompletableFuture<Outcome> outcome() {
        return outcome;
    }

    synchronized void enter() throws InterruptedException {
        checkNotAbandoned();
        thread = Thread.currentThread();
    }

    /** @return false if the call was abandoned, and so has its outcome already */
    synchronized boolean leave() {
        thread = null;
        return !isAbandoned;
    }

    /** Runs the work on a connection of the pool, and rolls back what the work has not committed. */
    <T> T withConnection(HandlerDatabase database, Work<T> work) throws Exception {
        Connection connection = database.borrow();
        var statements = new RunningStatements(connection);
        if (!replaceAbort(() -> statements.cancelThen(() -> database.abort(connection), CANCEL_WAIT))) {
            connection.close();
            throw new InterruptedException();
        }
        boolean isClean = false;
        try {
            T result = work.run(statements.connection());
            isClean = true;
            return result;
        } finally {
            release(database, connection, isClean);
        }
    }

    /** Commits or rolls back before it returns. */
    @FunctionalInterface
    interface Work<T> {
        T run(Connection connection) throws Exception;
    }

    private void release(HandlerDatabase database, Connection connection, boolean isClean) {
        try {
            if (!isClean) {
                connection.rollback();
            }
            if (replaceAbort(() -> {})) {
                connection.close();
            }
        } catch (SQLException _) {
            if (replaceAbort(() -> {})) {
                database.abort(connection);
            }
        }
    }

    /** Sets what a timeout does to the connection. False if the call is abandoned already. */
    private synchronized boolean replaceAbort(Runnable abort) {
        abortConnection = abort;
        return !isAbandoned;
    }

    /** Call before a step that can take effect. While the condition holds, a failure means unknown. */
    synchronized void mayTakeEffect(BooleanSupplier condition) throws InterruptedException {
        checkNotAbandoned();
        mayHaveEffect = condition;
    }

    private void checkNotAbandoned() throws InterruptedException {
        if (isAbandoned) {
            throw new InterruptedException();
        }
    }

    synchronized void record(Throwable failure) {
        if (!isAbandoned) {
            onFailure.accept(failure);
        }
    }

    synchronized Outcome failed(Sentence error) {
        return mayHaveEffect.getAsBoolean() ? new Outcome.Unknown(error) : new Outcome.Retry(error, Optional.empty());
    }

    /** Ends the attempt without waiting for its thread. */
    void abandon(Sentence why) {
        Outcome result;
        synchronized (this) {
            if (isAbandoned || outcome.isDone()) {
                return;
            }
            var where = new TimeoutException(why.english());
            where.setStackTrace(stack());
            record(where);
            isAbandoned = true;
            result = failed(why);
            if (thread != null) {
                thread.interrupt();
            }
            // Cancelling a statement and closing a connection can block.
            Thread.startVirtualThread(abortConnection);
        }
        outcome.complete(result);
    }

    synchronized boolean isAbandoned() {
        return isAbandoned;
    }

    synchronized StackTraceElement[] stack() {
        return thread == null ? new StackTraceElement[0] : thread.getStackTrace();
    }
}
