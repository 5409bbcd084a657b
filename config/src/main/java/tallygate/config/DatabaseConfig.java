package tallygate.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;

/**
 * The database and its connections.
 *
 * @param poolSize pooled connections, in addition to the dedicated ones
 * @param writers dedicated connections that insert webhooks
 * @param statementTimeout applies to pooled connections
 * @param acceptedFindings unsafe server settings that only warn, because the operator has accepted them
 */
public record DatabaseConfig(
        Location location,
        int poolSize,
        int writers,
        Duration connectTimeout,
        Duration statementTimeout,
        List<String> acceptedFindings) {
    /** Where the database is. */
    public sealed interface Location {
        /** A server that the gateway starts itself, with its data under the data directory. */
        record Embedded() implements Location {}

        /**
         * An existing server.
         *
         * @param url {@code jdbc:mysql://HOST:PORT/NAME}
         */
        record External(String url, String username, Secret password) implements Location {}
    }

    private static final Key<JdbcUrl> URL =
            Key.optional("database.url", JdbcUrl.KIND).atRestart();
    private static final Key<String> USERNAME =
            Key.optional("database.username", Kinds.line(128)).atRestart();
    /** Not compared between nodes, since each follows a rotation in its own time. */
    private static final Key<Secret> PASSWORD =
            Key.optional("database.password", Kinds.secretOrEmpty()).ofNode();

    private static final Key<Integer> POOL_SIZE =
            Key.of("database.pool-size", Kinds.integer(2, 500)).or("10").atRestart();
    private static final Key<Integer> WRITERS =
            Key.of("database.writers", Kinds.integer(1, 8)).or("1").atRestart();

    private static final Key<Duration> CONNECT_TIMEOUT = Key.of(
                    "database.connect-timeout", Kinds.duration("100ms", "30s"))
            .or("2s")
            .atRestart();
    private static final Key<Duration> STATEMENT_TIMEOUT = Key.of(
                    "database.statement-timeout", Kinds.duration("1s", "10m"))
            .or("30s")
            .atRestart();

    private static final Key<List<String>> ACCEPT_FINDINGS = Key.of(
                    "database.accept-findings",
                    Kinds.list(
                            Kinds.choice(
                                    List.of("innodb_doublewrite", "sync_binlog", "innodb_flush_log_at_trx_commit")),
                            0,
                            3))
            .or("[]")
            .atRestart();

    static final Group GROUP = Group.of(
                    "database",
                    "database.section",
                    URL,
                    USERNAME,
                    PASSWORD,
                    POOL_SIZE,
                    WRITERS,
                    CONNECT_TIMEOUT,
                    STATEMENT_TIMEOUT,
                    ACCEPT_FINDINGS)
            .hint("user", "write username");

    public DatabaseConfig {
        acceptedFindings = List.copyOf(acceptedFindings);
        if (poolSize < 2 || writers < 1) {
            throw new IllegalArgumentException(
                    "pool-size must be at least 2 and writers at least 1, got " + poolSize + " and " + writers);
        }
    }

    public boolean isEmbedded() {
        return location instanceof Location.Embedded;
    }

    /** Takes the password of {@code next}, unless it is that of another user or server. */
    DatabaseConfig withLivePartsOf(DatabaseConfig next) {
        return hasAccountOf(next)
                ? new DatabaseConfig(
                        next.location, poolSize, writers, connectTimeout, statementTimeout, acceptedFindings)
                : this;
    }

    boolean hasAccountOf(DatabaseConfig other) {
        return location instanceof Location.External own
                && other.location instanceof Location.External theirs
                && own.url().equals(theirs.url())
                && own.username().equals(theirs.username());
    }

    static DatabaseConfig from(Section section) {
        return new DatabaseConfig(
                location(section),
                section.value(POOL_SIZE),
                section.value(WRITERS),
                section.value(CONNECT_TIMEOUT),
                section.value(STATEMENT_TIMEOUT),
                section.value(ACCEPT_FINDINGS));
    }

    private static Location location(Section section) {
        Optional<JdbcUrl> url = section.optional(URL);
        url.map(JdbcUrl::ignored)
                .filter(names -> !names.isEmpty())
                .ifPresent(names -> section.warning(
                        "url",
                        "the parameters " + String.join(", ", names) + " are ignored: the gateway sets them itself"));
        Optional<String> username = section.optional(USERNAME);
        Optional<Secret> password = section.optional(PASSWORD);
        if (!section.isWritten("url")) {
            for (String name : new String[] {"username", "password"}) {
                if (section.isWritten(name)) {
                    section.problem(name, "needs url; the embedded database creates its own users");
                }
            }
            return new Location.Embedded();
        }
        if (!section.isWritten("username")) {
            section.problem("username", "is missing; it is required with url");
        }
        return new Location.External(
                url.map(JdbcUrl::text).orElse(""), username.orElse(""), password.orElse(new Secret("")));
    }
}
