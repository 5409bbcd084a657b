package tallygate.gateway.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database password. A rotation may reach the server or this process first, so a refused login tries the newer and
 * the older one.
 */
final class RotatingPassword {
    private static final Logger log = LoggerFactory.getLogger(RotatingPassword.class);
    private static final int ACCESS_DENIED = 1045;

    /** Without TLS or MySQL's public key, the driver itself gives up on a password that the server has not cached. */
    private static final String HANDSHAKE_ABANDONED = "08001";

    @FunctionalInterface
    interface Login {
        Connection with(String password) throws SQLException;
    }

    private final AtomicReference<String> current;
    private volatile String lastAccepted;
    private volatile Supplier<Optional<String>> reread = Optional::empty;

    RotatingPassword(String password) {
        this.current = new AtomicReference<>(password);
        this.lastAccepted = password;
    }

    void replace(String password, Supplier<Optional<String>> reread) {
        this.reread = reread;
        current.set(password);
    }

    Connection logIn(Login login) throws SQLException {
        String first = current.get();
        try {
            return attempt(login, first);
        } catch (SQLException e) {
            requireRefusal(e);
            return tryOthers(login, first).orElseThrow(() -> e);
        }
    }

    private Optional<Connection> tryOthers(Login login, String refused) throws SQLException {
        Optional<String> inFile = reread.get();
        Set<String> others = new LinkedHashSet<>(inFile.stream().toList());
        others.add(lastAccepted);
        others.remove(refused);
        for (String other : others) {
            try {
                Connection connection = attempt(login, other);
                if (!inFile.equals(Optional.of(other))) {
                    log.warn("The server refuses the configured database.password; logged in with the previous one");
                } else if (current.compareAndSet(refused, other)) {
                    log.info("database.password has changed in its file; using the new one");
                }
                return Optional.of(connection);
            } catch (SQLException e) {
                requireRefusal(e);
            }
        }
        return Optional.empty();
    }

    private Connection attempt(Login login, String password) throws SQLException {
        Connection connection = login.with(password);
        lastAccepted = password;
        return connection;
    }

    private static void requireRefusal(SQLException error) throws SQLException {
        if (error.getErrorCode() != ACCESS_DENIED && !HANDSHAKE_ABANDONED.equals(error.getSQLState())) {
            throw error;
        }
    }
}
