package tallygate.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.UnfitException;

/**
 * The form of {@code probe} that asks the shop's database whether an order has ever been paid, or for its balance.
 *
 * @param sql its parameter is {@code ?} for the order number, or {@code :payment} for the provider's payment id
 * @param after the delay after a payment's delivery
 * @param timeout for each query
 * @param batch the maximum orders per run
 * @param asksBalance the query returns the order's balance in minor units, and not a yes or no
 */
public record DatabaseProbeConfig(
        HandlerDatabaseConfig database, String sql, Duration after, Duration timeout, int batch, boolean asksBalance) {
    static final Key<String> SQL = Key.optional(
            "probe.sql",
            Kinds.text(
                    DatabaseProbeConfig::checkedSql,
                    text -> text,
                    BilingualText.of("probe.sql.format"),
                    "[?]|:payment"));
    static final Key<String> BALANCE_SQL = Key.optional(
            "probe.balance-sql",
            Kinds.text(
                    DatabaseProbeConfig::checkedBalanceSql,
                    text -> text,
                    BilingualText.of("probe.balance-sql.format"),
                    "[?]"));
    static final Group.Branch DATABASE = Group.Branch.one("database", HandlerDatabaseConfig.OF_PROBE);

    /** Finds the parameters, and the quoted text and comments in which they mean nothing. */
    private static final Pattern TOKEN = Pattern.compile(
            "'[^']*'|\"[^\"]*\"|`[^`]*`|(?s:/\\*.*?\\*/)|(?:--|#)\\s.*|\\?|(?<![:\\w]):(?:payment|since)\\b");

    private static final String PAYMENT = ":payment";
    private static final String SINCE = ":since";

    /** What a parameter of the query stands for. */
    public enum Parameter {
        /** The order number or the payment id. */
        SUBJECT,
        /** The account's opening. */
        SINCE
    }

    /** @throws IllegalArgumentException if the text is no query for balances */
    public static DatabaseProbeConfig ofBalances(HandlerDatabaseConfig database, String sql, Duration timeout) {
        try {
            return new DatabaseProbeConfig(database, checkedBalanceSql(sql), Duration.ZERO, timeout, 1, true);
        } catch (UnfitException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** How often the query names {@code :payment}; 0 if it asks by the order number. */
    public int paymentParameters() {
        return count(sql, PAYMENT);
    }

    /** Those of {@link #jdbcSql}, in order. A query for the balance may name its order several times. */
    public List<Parameter> parameters() {
        if (!asksBalance) {
            return Collections.nCopies(Math.max(1, paymentParameters()), Parameter.SUBJECT);
        }
        List<Parameter> found = TOKEN.matcher(sql)
                .results()
                .map(MatchResult::group)
                .filter(token -> token.equals("?") || token.equals(SINCE))
                .map(token -> token.equals(SINCE) ? Parameter.SINCE : Parameter.SUBJECT)
                .toList();
        return found.isEmpty() ? List.of(Parameter.SUBJECT) : found;
    }

    /** The query with {@code ?} for each parameter. */
    public String jdbcSql() {
        return TOKEN.matcher(sql).replaceAll(token -> token.group().startsWith(":") ? "?" : "$0");
    }

    private static int count(String sql, String parameter) {
        return (int) TOKEN.matcher(sql)
                .results()
                .filter(token -> token.group().equals(parameter))
                .count();
    }

    private static String checkedSql(String text) {
        if (count(text, SINCE) > 0) {
            throw new UnfitException("cannot have :since; only balance-sql can");
        }
        if (count(text, PAYMENT) == 0 && !text.contains("?")) {
            throw new UnfitException("has no ? for the order number, and no :payment for the payment id");
        }
        return text.strip();
    }

    private static String checkedBalanceSql(String text) {
        if (count(text, PAYMENT) > 0) {
            throw new UnfitException("cannot have :payment, because a balance belongs to an order");
        }
        if (!text.contains("?")) {
            throw new UnfitException("has no ? for the order number");
        }
        return text.strip();
    }

    static boolean isWritten(Section probe) {
        return probe.isWritten("database") || probe.isWritten("sql") || probe.isWritten("balance-sql");
    }

    /** @param ofHandler the database of the route's local handler, which a query for balances uses unless it names one */
    static Optional<DatabaseProbeConfig> from(Section probe, Optional<HandlerDatabaseConfig> ofHandler) {
        boolean asksBalance = probe.isWritten("balance-sql");
        String sqlKey = asksBalance ? "balance-sql" : "sql";
        if (probe.isWritten("url")) {
            probe.problem("url", "cannot be combined with database and " + sqlKey);
        }
        if (asksBalance && probe.isWritten("sql")) {
            probe.problem("sql", "cannot be combined with balance-sql");
        }
        if (probe.isWritten("when-missing")
                && probe.value(ProbeConfig.WHEN_MISSING) == ProbeConfig.WhenMissing.REOPEN) {
            probe.problem("when-missing", "cannot be reopen with database, because the shop might book twice");
        }
        probe.warnUnused("with database", "secret", "queries-max", "headers", "proxy", "auth", "tls");
        Optional<String> sql = probe.required(asksBalance ? BALANCE_SQL : SQL);
        Optional<HandlerDatabaseConfig> database = probe.optional("database", HandlerDatabaseConfig::ofProbe);
        if (!probe.isWritten("database")) {
            database = ofHandler
                    .filter(_ -> asksBalance)
                    .map(own -> new HandlerDatabaseConfig(own.url(), own.username(), own.password(), 1));
            if (database.isEmpty()) {
                probe.problem("database", "is missing; it is required with " + sqlKey);
            }
        }
        Duration after = probe.value(ProbeConfig.AFTER);
        Duration timeout = probe.value(ProbeConfig.TIMEOUT);
        int batch = probe.value(ProbeConfig.BATCH);
        return database.flatMap(
                shop -> sql.map(query -> new DatabaseProbeConfig(shop, query, after, timeout, batch, asksBalance)));
    }
}
