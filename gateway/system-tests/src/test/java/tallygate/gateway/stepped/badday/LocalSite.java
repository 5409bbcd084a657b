package tallygate.gateway.stepped.badday;

import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import tallygate.blackbox.DatabaseGate;
import tallygate.callback.guard.EffectGuard;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.DeliveryRefusedException;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;

/** A local handler with a database of its own. */
public final class LocalSite extends Site {
    private static volatile LocalSite current;

    private final TestDatabase database = TestDatabases.embedded();
    private final DatabaseGate gate;
    private volatile CountDownLatch ended = new CountDownLatch(1);
    private final AtomicInteger hanging = new AtomicInteger();

    public static final class Handler implements CallbackHandler {
        @Override
        public boolean handle(Envelope event, HandlerContext context) throws InterruptedException, SQLException {
            current.handle(event);
            // Its books are in memory, but stand for rows that are written in the transaction.
            try (var connection = context.dataSource().getConnection();
                    var statement = connection.createStatement()) {
                statement.execute("DO 1");
            }
            return true;
        }
    }

    LocalSite() throws IOException, SQLException {
        gate = new DatabaseGate(port(database), DatabaseGate.State.OPEN);
        execute(EffectGuard.TABLE);
        current = this;
    }

    static int port(TestDatabase database) {
        return URI.create(database.settings().url().substring("jdbc:".length())).getPort();
    }

    private void execute(String sql) throws SQLException {
        try (var connection = database.connectAsRoot();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    String route(Init init, Fault coming) {
        var settings = database.through(gate.port()).settings();
        return withHandler(
                init.envelopeRoute(),
                "{ kind: local, class: \"%s\", database: { url: \"%s\", username: %s, password: \"%s\" } }"
                        .formatted(Handler.class.getName(), settings.url(), settings.username(), settings.password()));
    }

    @Override
    String cause(Fault fault) {
        return switch (fault) {
            case AWAY -> "database";
            case HANGS -> "did not return";
            case THROWS -> "IllegalStateException";
            default -> REFUSED_ORDER;
        };
    }

    private void handle(Envelope event) throws InterruptedException {
        if (has(Fault.HANGS)) {
            hanging.incrementAndGet();
            try {
                ended.await();
            } finally {
                hanging.decrementAndGet();
            }
        }
        if (has(Fault.THROWS)) {
            throw new IllegalStateException("the order service is not ready");
        }
        if (refuses(event.bizId())) {
            throw new DeliveryRefusedException("the order is cancelled");
        }
        book(event.idempotencyKey(), event.bizId(), event.deltaMinor());
    }

    /** A handler's timeout follows the stepped clock, so these calls end only when time passes. */
    int hangingCalls() {
        return hanging.get();
    }

    @Override
    void begin(Fault next) throws Exception {
        ended = new CountDownLatch(1);
        super.begin(next);
        gate.be(next == Fault.AWAY ? DatabaseGate.State.CLOSED : DatabaseGate.State.OPEN);
    }

    @Override
    void end() throws Exception {
        super.end();
        gate.be(DatabaseGate.State.OPEN);
        ended.countDown();
    }

    @Override
    void close() throws Exception {
        gate.close();
        execute("DROP TABLE applied_effect");
    }
}
