package tallygate.gateway.local;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.Times;
import tallygate.config.DatabaseProbeConfig;
import tallygate.config.HandlerDatabaseConfig;
import tallygate.config.value.Secret;
import tallygate.signature.HashAlgorithm;

/**
 * Runs a route's query on the shop's database, read-only and for one order at a time. It connects when it is first
 * asked.
 *
 * @param <T> the answer for one order
 */
public final class ShopQuery<T> implements AutoCloseable {
    /** Runs the query, whose parameters are bound, and reads its rows. */
    @FunctionalInterface
    interface Reader<T> {
        T read(PreparedStatement query, String order) throws SQLException;
    }

    /** A run starts no query after this, because the probes of all routes share one thread. */
    private static final Duration RUN_MAX = Duration.ofSeconds(10);

    /** A driver would wait for ever for a server that accepts the connection and then stays silent. */
    private static final Duration LOGIN_MAX = Duration.ofSeconds(5);

    private static final int ERRORS_PER_RUN_MAX = 3;
    private static final String POSTGRESQL = "jdbc:postgresql:";

    private final String route;
    private final DatabaseProbeConfig config;
    private final List<DatabaseProbeConfig.Parameter> parameters;
    private final String url;
    private final HandlerDatabaseConfig settings;
    private final LongSupplier nanos;
    private final Reader<T> reader;
    private final Function<Sentence, T> failed;
    private @Nullable HandlerDatabase database;
    private boolean isClosed;

    /**
     * @param given the configured database, with the address of the embedded server if it names none
     * @param failed makes the answer that stands for an error
     * @throws IllegalArgumentException if no driver takes the URL
     */
    ShopQuery(
            String route,
            DatabaseProbeConfig config,
            HandlerDatabaseConfig given,
            LongSupplier nanos,
            Reader<T> reader,
            Function<Sentence, T> failed) {
        this.reader = reader;
        this.failed = failed;
        this.route = route;
        this.config = config;
        this.parameters = config.parameters();
        this.nanos = nanos;
        try {
            this.url = HandlerDatabase.url(given);
        } catch (HandlerSetupException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }

        this.settings = new HandlerDatabaseConfig(
                Optional.of(new Secret(withUntypedText(url))), given.username(), given.password(), given.poolSize());
    }

    /** Lets PostgreSQL compare the order number with a numeric column, as MySQL does. */
    private static String withUntypedText(String url) {
        return url.startsWith(POSTGRESQL) && !url.contains("stringtype=")
                ? url + (url.contains("?") ? "&" : "?") + "stringtype=unspecified"
                : url;
    }

    /** Changes with the query and with its database, but not with the port of the embedded server. */
    public static String digest(DatabaseProbeConfig config) {
        String url = config.database().url().map(Secret::reveal).orElse("");
        return HashAlgorithm.SHA256.hex(
                (url + (config.asksBalance() ? "\nbalance\n" : "\n") + config.sql()).getBytes(StandardCharsets.UTF_8));
    }

    /** Leaves out the orders that were not asked about, because the database was slow or kept failing. */
    Map<String, T> askAbout(Collection<String> orders, Function<String, Instant> since) {
        Map<String, T> replies = new LinkedHashMap<>();
        if (orders.isEmpty()) {
            return replies;
        }
        long start = nanos.getAsLong();
        int errors = 0;
        try (Connection connection = database().borrow();
                PreparedStatement query = prepare(connection)) {
            for (String order : orders) {
                if (errors == ERRORS_PER_RUN_MAX || nanos.getAsLong() - start > RUN_MAX.toNanos()) {
                    break;
                }
                try {
                    replies.put(order, run(query, order, since.apply(order)));
                } catch (SQLException e) {
                    replies.put(order, failure(e));
                    errors = e instanceof SQLTimeoutException ? ERRORS_PER_RUN_MAX : errors + 1;
                }
                // Holds no lock on the shop's tables between two queries, and clears PostgreSQL's error state.
                connection.rollback();
            }
        } catch (SQLException e) {
            orders.stream()
                    .filter(order -> !replies.containsKey(order))
                    .findFirst()
                    .ifPresent(order -> replies.put(order, failure(e)));
        }
        return replies;
    }

    /** @param isUnreachable it has no answer because the database does not respond */
    public record Checked<T>(T reply, boolean isUnreachable) {}

    /** One query on a connection of its own, for commands. It counts all of the order's money. */
    Checked<T> check(String order) {
        Duration limit = config.timeout().plus(LOGIN_MAX);
        var query = new FutureTask<>(() -> connectAndRun(order));
        Thread.startVirtualThread(query);
        try {
            return query.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            return new Checked<>(
                    failed.apply(Sentence.of("outcome.probe.silent", limit.toSeconds())
                            .causedBy(Cause.UNREACHABLE)),
                    true);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Checked<>(failed.apply(Sentence.of("outcome.cancelled")), true);
        } catch (ExecutionException e) {
            return new Checked<>(failure(new SQLException(e.getCause())), false);
        } finally {
            query.cancel(true);
        }
    }

    private Checked<T> connectAndRun(String order) {
        try (Connection connection = HandlerDatabase.connect(settings)) {
            connection.setAutoCommit(false);
            try (PreparedStatement query = prepare(connection)) {
                return new Checked<>(run(query, order, Instant.EPOCH), false);
            }
        } catch (SQLException e) {
            // Class 08: no connection. 57: cancelled. MySQL's driver has no state for a timeout.
            return new Checked<>(
                    failure(e), e.getSQLState() == null || e.getSQLState().matches("(08|57).*"));
        }
    }

    private PreparedStatement prepare(Connection connection) throws SQLException {
        // JDBC counts whole seconds. The server cancels the query, and a silent one is cut off a second later.
        int seconds = (int) Math.ceilDiv(config.timeout().toMillis(), 1000);
        connection.setNetworkTimeout(Runnable::run, (seconds + 1) * 1000);
        connection.setReadOnly(true);
        PreparedStatement query = connection.prepareStatement(config.jdbcSql());
        query.setQueryTimeout(seconds);
        query.setMaxRows(ProbeResult.ROWS_MAX);
        return query;
    }

    private T run(PreparedStatement query, String order, Instant since) throws SQLException {
        // PostgreSQL would read a time without an offset in the session's zone. MariaDB takes no offset.
        String time =
                Times.text(since, Times.DASHED_SECONDS, ZoneOffset.UTC) + (url.startsWith(POSTGRESQL) ? "+00" : "");
        int index = 1;
        for (DatabaseProbeConfig.Parameter parameter : parameters) {
            query.setString(index++, parameter == DatabaseProbeConfig.Parameter.SINCE ? time : order);
        }
        return reader.read(query, order);
    }

    private T failure(SQLException error) {
        return failed.apply(Sentence.verbatim(reason(error)).causedBy(FailureText.cause(error)));
    }

    /** The first line of the driver's message, without secrets. */
    private String reason(SQLException error) {
        // The pool wraps the reason why it has no connection.
        Throwable cause = error.getCause() instanceof SQLException wrapped ? wrapped : error;
        String text = Objects.toString(cause.getMessage(), cause.toString());
        for (String secret :
                List.of(url, settings.password().map(Secret::reveal).orElse(""))) {
            text = secret.length() > 4 ? text.replace(secret, "•••") : text;
        }
        return text.lines().findFirst().orElse("");
    }

    private synchronized HandlerDatabase database() throws SQLException {
        if (isClosed) {
            throw new SQLException("the configuration was reloaded");
        }
        if (database == null) {
            database = new HandlerDatabase("probe-" + route, settings);
        }
        return database;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (database != null) {
            database.close();
        }
    }
}
