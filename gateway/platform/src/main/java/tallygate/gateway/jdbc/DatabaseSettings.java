package tallygate.gateway.jdbc;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import tallygate.config.value.DurationText;

/**
 * Database connection settings.
 *
 * @param url {@code jdbc:mysql://host:port/database} with optional driver options; those that the stores depend on are
 *     overridden
 * @param poolSize pooled connections, in addition to the dedicated ones
 */
public record DatabaseSettings(String url, String username, String password, Timeouts timeouts, int poolSize) {
    /**
     * @param ackDeadline response deadline for callbacks; inserts time out earlier
     * @param connect for a connection to be made
     * @param statement for an answer to a statement of the pool
     */
    public record Timeouts(Duration ackDeadline, Duration connect, Duration statement) {
        public Timeouts {
            if (ackDeadline.compareTo(Duration.ofMillis(300)) < 0) {
                throw new IllegalArgumentException(
                        "the response deadline must be at least 300 ms, was " + DurationText.format(ackDeadline));
            }
            if (connect.toMillis() < 1 || statement.toMillis() < 1) {
                throw new IllegalArgumentException("timeouts are at least a millisecond, were "
                        + DurationText.format(connect) + " and " + DurationText.format(statement));
            }
        }

        /** 2 s to connect, 30 s for a statement of the pool. */
        public static Timeouts within(Duration ackDeadline) {
            return new Timeouts(ackDeadline, Duration.ofSeconds(2), Duration.ofSeconds(30));
        }
    }

    public DatabaseSettings {
        if (!url.startsWith("jdbc:mysql:")) {
            throw new IllegalArgumentException("database.url must begin with jdbc:mysql:, also for MariaDB");
        }
        if (poolSize < 2) {
            throw new IllegalArgumentException("the pool has at least 2 connections, was " + poolSize);
        }
    }

    /** Two thirds of the deadline, leaving time to respond. */
    public Duration writerTimeout() {
        return timeouts.ackDeadline().multipliedBy(2).dividedBy(3);
    }

    /**
     * For a command that connects once: a cold JVM's first TLS handshake can outlast a timeout that is meant for
     * webhooks.
     */
    public DatabaseSettings forCommand() {
        Duration connect = Collections.max(List.of(timeouts.connect(), Duration.ofSeconds(10)));
        return new DatabaseSettings(
                url, username, password, new Timeouts(timeouts.ackDeadline(), connect, timeouts.statement()), poolSize);
    }

    @Override
    public String toString() {
        int options = url.indexOf('?');
        return username + " at " + (options < 0 ? url : url.substring(0, options));
    }
}
