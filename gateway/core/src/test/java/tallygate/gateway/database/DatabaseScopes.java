package tallygate.gateway.database;

import java.lang.invoke.MethodHandles;
import java.sql.SQLException;
import java.time.Instant;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/**
 * Releases each database of {@link TestDatabases} when the test that took it ends. One that was taken for a static field, in
 * {@code @BeforeAll} or by an instance that serves the whole class lasts until the class ends. It applies to every test, and relies on
 * tests with a database running one at a time.
 *
 * <p>With {@code -Dtallygate.test.stopped-clock=true} the database's clock stands still, except for tests with the tag
 * {@code running-clock}.
 */
public final class DatabaseScopes implements BeforeAllCallback, TestInstancePreConstructCallback, BeforeEachCallback {
    private static final boolean STOPS_CLOCK = Boolean.getBoolean("tallygate.test.stopped-clock");
    private static volatile boolean needsRunningClock;

    private record Scope(int takenBefore) implements AutoCloseable {
        @Override
        public void close() {
            TestDatabases.releaseAllBut(takenBefore);
        }
    }

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
        return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IllegalAccessException {
        open(context);
        // Otherwise the static fields would be initialized within the first test.
        Class<?> testClass = context.getRequiredTestClass();
        MethodHandles.privateLookupIn(testClass, MethodHandles.lookup()).ensureInitialized(testClass);
    }

    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
        open(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        open(context);
    }

    /** JUnit closes the scope together with the context. */
    private static void open(ExtensionContext context) {
        needsRunningClock = context.getTags().contains("running-clock");
        context.getStore(ExtensionContext.Namespace.create(DatabaseScopes.class))
                .computeIfAbsent(context.getUniqueId(), _ -> new Scope(TestDatabases.taken()));
    }

    /** Applies to the server's later connections, except those of root. */
    static void setClock(TestDatabase database) throws SQLException {
        if (STOPS_CLOCK) {
            String stop = "SET timestamp = " + Instant.now().toEpochMilli() + " / 1000";
            RootSql.execute(database, "SET GLOBAL init_connect = '" + (needsRunningClock ? "" : stop) + "'");
        }
    }
}
