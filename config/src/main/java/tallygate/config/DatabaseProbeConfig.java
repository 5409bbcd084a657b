package tallygate.config;

import java.time.Duration;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.key.Words;
import tallygate.config.value.UnfitException;

/**
 * The form of {@code probe} that asks the shop's database whether an order has ever been paid.
 *
 * @param sql its only parameter is the order number
 * @param after the delay after a payment's delivery
 * @param timeout for each query
 * @param batch the maximum orders per run
 */
public record DatabaseProbeConfig(
        HandlerDatabaseConfig database, String sql, Duration after, Duration timeout, int batch) {
    static final Key<String> SQL = Key.optional(
                    "probe.sql",
                    Kinds.text(DatabaseProbeConfig::checkedSql, text -> text, Words.of("probe.sql.format"), "[?]"))
            .since("0.9.0");
    static final Group.Branch DATABASE = Group.Branch.one("database", HandlerDatabaseConfig.OF_PROBE);

    private static String checkedSql(String text) {
        if (!text.contains("?")) {
            throw new UnfitException("has no ? for the order number");
        }
        return text.strip();
    }

    static boolean isWritten(Section probe) {
        return probe.isWritten("database") || probe.isWritten("sql");
    }

    static Optional<DatabaseProbeConfig> from(Section probe) {
        if (probe.isWritten("url")) {
            probe.problem("url", "cannot be combined with database and sql");
        }
        if (probe.isWritten("when-missing")
                && probe.value(ProbeConfig.WHEN_MISSING) == ProbeConfig.WhenMissing.REOPEN) {
            probe.problem("when-missing", "cannot be reopen with database, because the shop might book twice");
        }
        probe.warnUnused("with database", "secret", "asks-most", "headers", "proxy", "auth", "tls");
        Optional<String> sql = probe.required(SQL);
        if (!probe.isWritten("database")) {
            probe.problem("database", "is missing; it is required with sql");
        }
        Optional<HandlerDatabaseConfig> database = probe.optional("database", HandlerDatabaseConfig::ofProbe);
        Duration after = probe.value(ProbeConfig.AFTER);
        Duration timeout = probe.value(ProbeConfig.TIMEOUT);
        int batch = probe.value(ProbeConfig.BATCH);
        return database.flatMap(shop -> sql.map(query -> new DatabaseProbeConfig(shop, query, after, timeout, batch)));
    }
}
