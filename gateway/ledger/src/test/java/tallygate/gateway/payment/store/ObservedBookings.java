package tallygate.gateway.payment.store;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.discrepancy.store.MySqlDiscrepancyStore;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadKeys;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.task.store.LaneIds;

/** Payment stores whose statements a test can count, or fail one by one. */
public record ObservedBookings(LedgerStoreRig rig, BookingContext context) {
    /** A store that calls the observer before each statement and commit. If that throws, the connection is dropped. */
    PaymentStore store(Runnable observer) {
        Transactor watched = transactor(observer);
        Transactor plain = transactor(() -> {});
        var cipher = new PayloadCipher(new PayloadKeys(WrappingKeys.NONE, plain));
        return new PaymentStore(
                watched,
                new AtomicBoolean(),
                MySqlDiscrepancyStore.WRITER,
                new LaneIds(plain),
                cipher,
                context,
                rig.ids()::next);
    }

    private Transactor transactor(Runnable observer) {
        return new Transactor() {
            @Override
            public <T> T run(String what, Mode mode, Work<T> work) {
                try (Connection connection = rig.database().connect()) {
                    return Transactor.inside(
                            new JdbcSession(watch(Connection.class, connection, observer)), what, mode, work);
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
    }

    /** Calls the observer before each statement and commit of a connection. */
    public static <T> T watch(Class<T> type, T real, Runnable observer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    if (method.getName().startsWith("execute")
                            || method.getName().equals("commit")) {
                        observer.run();
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return result instanceof PreparedStatement statement
                                ? watch(PreparedStatement.class, statement, observer)
                                : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
