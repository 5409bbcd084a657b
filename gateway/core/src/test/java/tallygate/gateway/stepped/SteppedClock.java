package tallygate.gateway.stepped;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import tallygate.gateway.jdbc.DatabaseSettings;

/** One clock for the JVM and the database. {@code UTC_TIMESTAMP} follows a session's {@code SET timestamp}. */
public final class SteppedClock extends Clock implements AutoCloseable {
    private static final AtomicInteger CLOCKS = new AtomicInteger();

    private final String scheme = "jdbc:mysql:stepped" + CLOCKS.incrementAndGet() + ":";
    private final Driver driver = new SessionDriver();
    private final List<Connection> sessions = new ArrayList<>();
    private volatile long nanos;
    private volatile Instant now;

    public SteppedClock(Instant start) throws SQLException {
        this.now = start;
        DriverManager.registerDriver(driver);
    }

    /** The same database, with sessions that follow this clock. */
    public DatabaseSettings drive(DatabaseSettings real) {
        return new DatabaseSettings(
                real.url().replace("jdbc:mysql:", scheme),
                real.username(),
                real.password(),
                real.timeouts(),
                real.poolSize());
    }

    public synchronized void pass(Duration time) {
        nanos += time.toNanos();
        shift(time);
    }

    /** Sets the time of day forward or back, as NTP does. No time passes, so {@link #nanos} stays. */
    public synchronized void shift(Duration offset) {
        now = now.plus(offset);
        sessions.removeIf(session -> !setTime(session));
    }

    /** @return false if the session has ended */
    private boolean setTime(Connection session) {
        // The server reads the number as a double and cuts it to microseconds, so it gets a margin against rounding
        // down.
        String time = "%d.%03d0005".formatted(now.getEpochSecond(), now.getNano() / 1_000_000);
        try (Statement statement = session.createStatement()) {
            statement.execute("SET timestamp = " + time);
            return true;
        } catch (SQLException _) {
            return false;
        }
    }

    private synchronized Connection follow(Connection session) {
        if (setTime(session)) {
            sessions.add(session);
        }
        return session;
    }

    public long nanos() {
        return nanos;
    }

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("the gateway's clock is in UTC");
    }

    @Override
    public void close() throws SQLException {
        DriverManager.deregisterDriver(driver);
    }

    private final class SessionDriver implements Driver {
        @Override
        public Connection connect(String url, Properties info) throws SQLException {
            return acceptsURL(url)
                    ? follow(DriverManager.getConnection(url.replace(scheme, "jdbc:mysql:"), info))
                    : null;
        }

        @Override
        public boolean acceptsURL(String url) {
            return url.startsWith(scheme);
        }

        @Override
        public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) {
            return new DriverPropertyInfo[0];
        }

        @Override
        public int getMajorVersion() {
            return 1;
        }

        @Override
        public int getMinorVersion() {
            return 0;
        }

        @Override
        public boolean jdbcCompliant() {
            return false;
        }

        @Override
        public Logger getParentLogger() {
            return Logger.getGlobal();
        }
    }
}
