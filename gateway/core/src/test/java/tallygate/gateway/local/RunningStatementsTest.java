package tallygate.gateway.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a real server cannot be made to do on request. {@code HandlerDatabaseContract} has the rest. */
class RunningStatementsTest {
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final CompletableFuture<Boolean> cutAfterEnd = new CompletableFuture<>();

    @AfterEach
    void release() {
        ended.complete(true);
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(RunningStatementsTest.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private RunningStatements blockedInAStatement(Runnable cancel) throws Exception {
        Statement statement = fake(Statement.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "execute" -> started.complete(true) && ended.join();
            case "equals" -> proxy == arguments[0];
            default -> {
                cancel.run();
                yield null;
            }
        });
        var statements = new RunningStatements(fake(Connection.class, (_, _, _) -> statement));
        Statement watched = statements.connection().createStatement();
        Thread.startVirtualThread(new FutureTask<>(() -> watched.execute("UPDATE busy")));
        started.join();
        return statements;
    }

    private void cut() {
        cutAfterEnd.complete(ended.isDone());
    }

    @Test
    void cutsTheConnectionEvenIfTheCancelHangs() throws Exception {
        blockedInAStatement(ended::join).cancelThen(this::cut, Duration.ofMillis(20));

        assertThat(cutAfterEnd).isCompletedWithValue(false);
    }

    @Test
    void repeatsACancelThatCameTooEarlyAndRefusesTheNextStatement() throws Exception {
        var cancels = new AtomicInteger();
        RunningStatements statements = blockedInAStatement(() -> {
            if (cancels.incrementAndGet() == 2) {
                ended.complete(true);
            }
        });
        statements.cancelThen(this::cut, Duration.ofMinutes(1));

        assertThat(cutAfterEnd).isCompletedWithValue(true);
        assertThatThrownBy(() -> statements.connection().createStatement().execute("UPDATE busy"))
                .hasMessageContaining("timed out");
    }
}
