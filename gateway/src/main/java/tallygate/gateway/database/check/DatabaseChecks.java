package tallygate.gateway.database.check;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tallygate.config.text.Language;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.node.ClockComparison;
import tallygate.gateway.node.NodeSql;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.MigrationChecks;
import tallygate.gateway.schema.SchemaState;

/** Checks the server settings that our sessions get, above all that commits survive a power failure. */
public final class DatabaseChecks {
    private static final long PACKET_MIN = 16L << 20;
    private static final Duration SKEW_WARNING = Duration.ofSeconds(2);
    private static final Duration SKEW_MAX = Duration.ofSeconds(30);
    private static final String MILLIS = "2026-02-28 23:59:59.678";
    private static final Pattern NO_TLS = Pattern.compile("(?i)[?&](sslMode=DISABLED|useSSL=false)");
    private static final Pattern SERVER_KEY =
            Pattern.compile("(?i)[?&](allowPublicKeyRetrieval=true|serverRSAPublicKeyFile=)");

    private final JdbcSession session;
    private final Map<String, String> variables = new HashMap<>();

    public DatabaseChecks(JdbcSession session) {
        this.session = session;
    }

    public List<Finding> run(InstantSource clock, Language language) throws SQLException {
        variables.putAll(session.prepare("SHOW VARIABLES")
                .map(row -> row.getString("Variable_name"), row -> row.getString("Value")));
        List<Finding> findings = new ArrayList<>();
        findings.add(version());
        durability(findings);
        findings.add(Replication.read(session, variables, language).lossWindow());
        staleReads(variables).ifPresent(findings::add);
        loginWithoutTls().ifPresent(findings::add);
        session(findings);
        findings.add(milliseconds());
        findings.add(skew(clock));
        findings.add(binlogFormat());
        SchemaState schema = SchemaState.read(session);
        findings.addAll(new MigrationChecks(session, schema).run());
        if (!schema.pending().isEmpty()) {
            findings.add(Finding.ok(
                    "tables",
                    schema.checksums().isEmpty()
                            ? "none yet; the first gateway to start creates them"
                            : "checked after the pending migrations"));
        } else if (!isReadOnly() && findings.stream().noneMatch(Finding::isFatal)) {
            // EXPLAIN fails for a write that the server would reject.
            new PlanChecks(session).run(findings);
        }
        return findings;
    }

    private String value(String name) {
        return variables.getOrDefault(name, "");
    }

    private boolean isOn(String name) {
        String value = value(name).toUpperCase(Locale.ROOT);
        return value.equals("ON") || value.equals("1");
    }

    private boolean isReadOnly() {
        return isOn("read_only") || isOn("super_read_only") || isOn("innodb_read_only");
    }

    private boolean isMariaDb() {
        return value("version").contains("MariaDB") || value("version_comment").contains("MariaDB");
    }

    /** The lowest bit of {@code wsrep_sync_wait} makes a read wait for the cluster's earlier writes. */
    static Optional<Finding> staleReads(Map<String, String> variables) {
        String wait = variables.getOrDefault("wsrep_sync_wait", "");
        return variables.getOrDefault("wsrep_on", "").equals("ON") && !wait.matches("[0-9]*[13579]")
                ? Optional.of(Finding.warning(
                        "wsrep_sync_wait",
                        wait,
                        "Set wsrep_sync_wait=1: after a failover, the check for duplicates can read stale data."))
                : Optional.empty();
    }

    /** MySQL takes such a login only while it has the password in its cache. */
    private Optional<Finding> loginWithoutTls() throws SQLException {
        String url = session.url();
        return !isMariaDb()
                        && NO_TLS.matcher(url).find()
                        && !SERVER_KEY.matcher(url).find()
                ? Optional.of(Finding.warning(
                        "sslMode",
                        "DISABLED",
                        "Turn TLS on, or add allowPublicKeyRetrieval=true to database.url: with MySQL's default"
                                + " authentication, logins fail after the server restarts."))
                : Optional.empty();
    }

    private Finding binlogFormat() {
        String format = isOn("log_bin") ? value("binlog_format") : "log_bin=OFF";
        return format.equals("STATEMENT")
                ? Finding.fatal(
                        "binlog_format",
                        format,
                        "Set binlog_format=ROW or MIXED: with statement logging InnoDB rejects every write under READ"
                                + " COMMITTED.")
                : Finding.ok("binlog_format", format);
    }

    private Finding version() {
        String version = value("version");
        int[] min = isMariaDb() ? new int[] {10, 6, 0} : new int[] {8, 0, 13};
        return Finding.require(
                Arrays.compare(numbers(version), min) >= 0,
                "version",
                version,
                "Use MariaDB 10.6 or later, or MySQL 8.0.13 or later: older ones lack SKIP LOCKED or column defaults.");
    }

    private static int[] numbers(String version) {
        int[] numbers = new int[3];
        String[] parts = version.split("[^0-9]+", 4);
        for (int i = 0; i < Math.min(3, parts.length); i++) {
            numbers[i] = parts[i].isEmpty() ? 0 : Integer.parseInt(parts[i]);
        }
        return numbers;
    }

    private void durability(List<Finding> findings) {
        findings.add(Finding.require(
                value("innodb_flush_log_at_trx_commit").equals("1"),
                "innodb_flush_log_at_trx_commit",
                value("innodb_flush_log_at_trx_commit"),
                "Set innodb_flush_log_at_trx_commit=1: with anything else a commit that was acknowledged is lost when"
                        + " the server or its power fails."));
        String binlog = isOn("log_bin") ? "log_bin=ON sync_binlog=" + value("sync_binlog") : "log_bin=OFF";
        findings.add(Finding.require(
                !isOn("log_bin") || value("sync_binlog").equals("1"),
                "sync_binlog",
                binlog,
                "Set sync_binlog=1 (or switch the binary log off): after a crash the log and the tables differ, and a"
                        + " replica may lack acknowledged rows."));
        String doublewrite = value("innodb_doublewrite").toUpperCase(Locale.ROOT);
        findings.add(Finding.require(
                !doublewrite.equals("OFF") && !doublewrite.equals("0") && !doublewrite.equals("DETECT_ONLY"),
                "innodb_doublewrite",
                doublewrite,
                "Set innodb_doublewrite=ON: a page torn by a power cut cannot be repaired. If the storage"
                        + " writes 16 KiB pages atomically, add innodb_doublewrite to database.accept-findings."));
        findings.add(Finding.require(
                !isReadOnly(),
                "read_only",
                value("read_only"),
                "This server is read-only: point database.url to the primary."));
        findings.add(
                isOn("wsrep_on")
                        ? Finding.warning(
                                "wsrep_on",
                                "ON, wsrep_sync_wait=" + value("wsrep_sync_wait"),
                                "Galera: let all gateways write through one node (sequential failover, no load"
                                    + " balancing); nodes that fail within one another's second can lose acknowledged"
                                    + " commits, which only reconciliation finds again.")
                        : Finding.ok("wsrep_on", "OFF"));
    }

    private void session(List<Finding> findings) {
        // SessionSettings has verified these; they are listed for the operator.
        findings.add(Finding.ok(
                "transaction_isolation", variables.getOrDefault("transaction_isolation", value("tx_isolation"))));
        for (String name : List.of("autocommit", "sql_mode", "time_zone")) {
            findings.add(Finding.ok(name, value(name)));
        }
        long packet = value("max_allowed_packet").isEmpty() ? 0 : Long.parseLong(value("max_allowed_packet"));
        findings.add(
                packet >= PACKET_MIN
                        ? Finding.ok("max_allowed_packet", Long.toString(packet))
                        : Finding.degraded(
                                "max_allowed_packet",
                                Long.toString(packet),
                                "Set max_allowed_packet to 64M (at least 16M): a group commit with large callbacks"
                                        + " does not fit, and they get 503."));
    }

    /** Some drivers and servers cut the fraction, some round it into the next day. */
    private Finding milliseconds() throws SQLException {
        String query =
                "SELECT CAST(? AS DATETIME(3)) AS back, CAST(? AS DATETIME(3)) + INTERVAL 1000 MICROSECOND AS later";
        return session.prepare(query, MILLIS, MILLIS).one(row -> {
            Instant back = row.instant("back");
            Instant later = row.instant("later");
            boolean isExact = Params.text(back).equals(MILLIS) && later.equals(back.plusMillis(1));
            return Finding.require(
                    isExact,
                    "milliseconds",
                    Params.text(back),
                    "Timestamps change on a round trip, so leases and retries would be wrong. Check any proxy between"
                            + " this gateway and the server.");
        });
    }

    private Finding skew(InstantSource clock) throws SQLException {
        Instant before = clock.instant();
        Instant database = NodeSql.now(session);
        Duration skew = ClockComparison.of(before, database, clock.instant()).skewNearest(Duration.ZERO);
        String value = skew.toMillis() + " ms ahead of the database";
        String advice = "Synchronise both clocks (NTP): replay windows follow this clock, due times the database's.";
        if (skew.abs().compareTo(SKEW_MAX) > 0) {
            return Finding.degraded("clock", value, advice);
        }
        return skew.abs().compareTo(SKEW_WARNING) > 0
                ? Finding.warning("clock", value, advice)
                : Finding.ok("clock", value);
    }
}
