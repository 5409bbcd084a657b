package tallygate.config;

import java.net.URL;
import java.util.Optional;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;
import tallygate.config.value.UnfitException;

/**
 * The user's database, in which a local handler's transactions or a probe's queries run.
 *
 * @param url of any JDBC driver, whose parameters may hold secrets; empty for a schema on the embedded server
 */
public record HandlerDatabaseConfig(
        Optional<Secret> url, Optional<String> username, Optional<Secret> password, int poolSize) {
    private static final Key<Secret> URL = Key.optional(
            "handler-database.url",
            Kinds.secret(Kinds.text(
                    HandlerDatabaseConfig::checkedUrl,
                    Secret::toString,
                    BilingualText.of("handler-database.url.format"),
                    "^.+$")));
    private static final Key<String> USERNAME = Key.optional("handler-database.username", Kinds.line(128));
    private static final Key<Secret> PASSWORD = Key.optional("handler-database.password", Kinds.secretOrEmpty());
    private static final Key<Integer> POOL_SIZE =
            Key.of("handler-database.pool-size", Kinds.integer(1, 500)).or("10");

    static final Group GROUP = Group.of(
                    "routes.NAME.handler.database", "handler-database.section", URL, USERNAME, PASSWORD, POOL_SIZE)
            .hint("user", "write username");

    private static final Key<Secret> PROBE_URL = Key.of("probe-database.url", URL.kind());
    private static final Key<Integer> PROBE_POOL_SIZE =
            Key.of("probe-database.pool-size", POOL_SIZE.kind()).or("1");

    static final Group OF_PROBE = Group.of(
                    "routes.NAME.probe.database",
                    "probe-database.section",
                    PROBE_URL,
                    USERNAME,
                    PASSWORD,
                    PROBE_POOL_SIZE)
            .hint("user", "write username");

    private static Secret checkedUrl(String text) {
        if (!text.matches("jdbc:[A-Za-z0-9-]+:\\S.*")) {
            throw new UnfitException("is not a JDBC URL");
        }
        return new Secret(text);
    }

    private static Optional<Secret> withTrustChecked(Section section, Optional<Secret> url) {
        url.ifPresent(given -> NetworkTrust.checkDatabase(section, given.reveal()));
        return url;
    }

    static HandlerDatabaseConfig from(Section section) {
        if (!section.isWritten("url") && (section.isWritten("username") || section.isWritten("password"))) {
            section.problem("url", "is missing; it is required with username or password");
        }
        return new HandlerDatabaseConfig(
                withTrustChecked(section, section.optional(URL)),
                section.optional(USERNAME),
                section.optional(PASSWORD),
                section.value(POOL_SIZE));
    }

    static Optional<HandlerDatabaseConfig> ofProbe(Section section) {
        var config = new HandlerDatabaseConfig(
                withTrustChecked(section, section.required(PROBE_URL)),
                section.optional(USERNAME),
                section.optional(PASSWORD),
                section.value(PROBE_POOL_SIZE));
        return config.url().map(_ -> config);
    }
}
