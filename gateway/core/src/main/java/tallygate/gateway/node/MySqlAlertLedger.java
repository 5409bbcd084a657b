package tallygate.gateway.node;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertLedger;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.alert.TrackedIncident;
import tallygate.gateway.encryption.RequestBytes;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.text.ErrorText;

/**
 * Shares alerts between nodes, so that only one of them, the <em>sender</em>, notifies. The sender holds a 15 s lease
 * in {@code alert_teller}, on the database's clock. In each {@link #exchange} a node rewrites its own rows of
 * {@code alert_open} and reads those of all nodes. A row that has not been refreshed for 20 s is an <em>orphan</em>:
 * its node has stopped without resolving the alert.
 */
public final class MySqlAlertLedger implements AlertLedger {
    private static final Logger log = LoggerFactory.getLogger(MySqlAlertLedger.class);
    private static final int SUBJECT_MAX = 255;
    private static final int SUMMARY_MAX = 1_000;
    private static final int FACT_MAX = 2_000;

    /** A sender with nothing to send renews its lease only once a minute, so other such nodes wait this long. */
    private static final int QUIET_GRACE_SECONDS = 75;

    /** A lease far in the future means that the clock has gone back. If its owner has stopped, nobody would notify. */
    private static final String LEASE = """
        UPDATE alert_teller
           SET owner = ?, lease_until = UTC_TIMESTAMP(3) + INTERVAL 15 SECOND
         WHERE id = 1
           AND (owner = ? OR lease_until <= UTC_TIMESTAMP(3) - INTERVAL ? SECOND
                OR lease_until > UTC_TIMESTAMP(3) + INTERVAL 1 MINUTE)
        """;

    private static final String NOTIFIER = """
        SELECT owner, UTC_TIMESTAMP(3) AS now,
               EXISTS (SELECT 1 FROM incident
                        WHERE ended_at IS NULL OR ended_at > UTC_TIMESTAMP(3) - INTERVAL ? SECOND) AS has_incidents
          FROM alert_teller
         WHERE id = 1
        """;

    private static final String SEEN = """
        INSERT INTO alert_open (kind, subject, incarnation, severity, summary, facts, since, round)
        VALUES (?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND, ?)
            ON DUPLICATE KEY UPDATE severity = VALUES(severity), summary = VALUES(summary), facts = VALUES(facts),
               seen_at = UTC_TIMESTAMP(3), round = VALUES(round)
        """;

    private static final String ENDED = "DELETE FROM alert_open WHERE incarnation = ? AND round <> ?";

    /** An alert that was sent before a restart has been open since then. */
    private static final String KEEP_SINCE = """
        UPDATE alert_open later JOIN alert_open earlier USING (kind, subject)
           SET later.since = earlier.since
         WHERE later.kind = ? AND later.subject = ? AND earlier.since < later.since
        """;

    private static final String DELETE_ORPHAN =
            "DELETE FROM alert_open WHERE kind = ? AND subject = ? AND seen_at < UTC_TIMESTAMP(3) - INTERVAL 20 SECOND";

    /** Live nodes refresh their alerts every three seconds. */
    private static final String OPEN = """
        SELECT kind, subject, severity, summary, facts, TIMESTAMPDIFF(MICROSECOND, since, UTC_TIMESTAMP(3)) AS age_micros,
               seen_at < UTC_TIMESTAMP(3) - INTERVAL 20 SECOND AS is_orphan
          FROM alert_open
         ORDER BY is_orphan, since, incarnation
        """;

    /** A time in the future means that the clock has gone back. */
    private static final String CLAIM_HEARTBEAT = """
        UPDATE alert_teller
           SET heartbeat_at = UTC_TIMESTAMP(3)
         WHERE id = 1
           AND (heartbeat_at IS NULL OR heartbeat_at <= UTC_TIMESTAMP(3) - INTERVAL ? SECOND
                OR heartbeat_at > UTC_TIMESTAMP(3) + INTERVAL 1 MINUTE)
        """;

    private static final String RELEASE_HEARTBEAT = "UPDATE alert_teller SET heartbeat_at = NULL WHERE id = 1";

    private static final Comparator<Alert> SAYS_MORE = Comparator.comparing(Alert::severity)
            .thenComparing(alert -> alert.facts().containsKey("error"))
            .thenComparing(alert -> alert.facts().containsKey(AlertWording.REASON));

    private final Transactor transactor;
    private final long incarnation;
    private long round;
    private volatile boolean isUnavailable;

    public MySqlAlertLedger(Transactor transactor, long incarnation) {
        this.transactor = transactor;
        this.incarnation = incarnation;
    }

    @Override
    public Optional<ClusterState> exchange(
            List<Aged> own, List<Alert> endedOrphans, Predicate<Alert> isSent, boolean isQuiet) {
        try {
            if (!isQuiet) {
                // On its own, so that no node waits for this row while another writes its alerts.
                transactor.update("lease alert sender", LEASE, incarnation, incarnation, 0);
            }
            ClusterState state = transactor.transaction("alerts", session -> {
                if (isQuiet) {
                    session.update(LEASE, incarnation, incarnation, QUIET_GRACE_SECONDS);
                }
                return exchange(session, own, endedOrphans, isSent);
            });
            isUnavailable = false;
            return Optional.of(state);
        } catch (StoreException e) {
            failed(e);
            return Optional.empty();
        }
    }

    @Override
    public Optional<Boolean> isSender() {
        try {
            return Optional.of(transactor
                    .list(
                            "read alert sender",
                            row -> row.getLong("owner"),
                            "SELECT owner FROM alert_teller WHERE id = 1")
                    .contains(incarnation));
        } catch (StoreException _) {
            return Optional.empty();
        }
    }

    @Override
    public boolean save(List<TrackedIncident> changed, List<TrackedIncident> dropped) {
        try {
            return transactor.transaction("store incidents", session -> {
                IncidentRows.save(session, changed, dropped);
                return true;
            });
        } catch (StoreException e) {
            failed(e);
            return false;
        }
    }

    @Override
    public boolean claimHeartbeat(Duration spacing) {
        return update("claim heartbeat", CLAIM_HEARTBEAT, spacing.toSeconds());
    }

    @Override
    public void releaseHeartbeat() {
        update("release heartbeat", RELEASE_HEARTBEAT);
    }

    private boolean update(String what, String sql, Object... values) {
        try {
            return transactor.transaction(what, session -> session.update(sql, values) == 1);
        } catch (StoreException e) {
            failed(e);
            return false;
        }
    }

    private void failed(StoreException e) {
        if (!isUnavailable) {
            log.warn("kind={} alert coordination is unavailable; the sender keeps its role", e.kind());
        }
        isUnavailable = true;
    }

    private ClusterState exchange(
            JdbcSession session, List<Aged> own, List<Alert> endedOrphans, Predicate<Alert> isSent)
            throws SQLException {
        record Notifier(long owner, Instant now, boolean hasIncidents) {}
        Notifier notifier = session.prepare(NOTIFIER, Incidents.REMEMBERED.toSeconds())
                .one(row -> new Notifier(row.getLong("owner"), row.instant("now"), row.getBoolean("has_incidents")));
        round++;
        for (Aged aged : own) {
            Alert alert = aged.alert();
            session.update(
                    SEEN,
                    alert.kind(),
                    TextColumns.truncate(alert.subject(), SUBJECT_MAX),
                    incarnation,
                    alert.severity().name(),
                    TextColumns.truncate(alert.summary(), SUMMARY_MAX),
                    text(new TreeMap<>(alert.facts())),
                    aged.age().toNanos() / 1_000,
                    round);
        }
        session.update(ENDED, incarnation, round);
        for (Alert orphan : endedOrphans) {
            if (isSent.test(orphan)) {
                session.update(KEEP_SINCE, orphan.kind(), orphan.subject());
            }
            session.update(DELETE_ORPHAN, orphan.kind(), orphan.subject());
        }
        List<OpenRow> open = session.prepare(OPEN).list(MySqlAlertLedger::openRow);
        return new ClusterState(
                notifier.owner() == incarnation,
                notifier.now(),
                distinct(open.stream().filter(row -> !row.isOrphan())),
                distinct(open.stream().filter(OpenRow::isOrphan)),
                notifier.hasIncidents() ? IncidentRows.remembered(session) : List.of());
    }

    /** Reads without taking part in the exchange. */
    public static List<Aged> open(Transactor transactor) {
        return transactor.read(
                "open alerts", session -> distinct(session.prepare(OPEN).list(MySqlAlertLedger::openRow).stream()));
    }

    private record OpenRow(Aged aged, boolean isOrphan) {}

    private static OpenRow openRow(Row row) throws SQLException {
        return new OpenRow(aged(row), row.getBoolean("is_orphan"));
    }

    /** Keeps the first row of each alert, unless a live node's is more severe, or is the first with an error. */
    private static List<Aged> distinct(Stream<OpenRow> rows) {
        Map<List<String>, Aged> first = new LinkedHashMap<>();
        rows.forEach(row -> {
            Alert alert = row.aged().alert();
            first.merge(
                    List.of(alert.kind(), alert.subject()),
                    row.aged(),
                    (kept, _) -> !row.isOrphan() && SAYS_MORE.compare(alert, kept.alert()) > 0
                            ? new Aged(alert, kept.age())
                            : kept);
        });
        return List.copyOf(first.values());
    }

    private static Aged aged(Row row) throws SQLException {
        var alert = new Alert(
                row.getString("kind"),
                row.getString("subject"),
                Alert.Severity.valueOf(row.getString("severity")),
                row.getString("summary"),
                facts(row.getString("facts")));
        return new Aged(alert, Duration.ofNanos(Math.max(0, row.getLong("age_micros")) * 1_000));
    }

    private static String text(Map<String, String> facts) {
        return facts.entrySet().stream()
                .map(fact -> fact.getKey() + "="
                        + TextColumns.truncate(
                                        fact.getValue(),
                                        fact.getKey().endsWith(".sentence") ? ErrorText.JSON_CHARS_MAX : FACT_MAX)
                                .replace("\\", "\\\\")
                                .replace("\n", "\\n"))
                .collect(Collectors.joining("\n"));
    }

    private static Map<String, String> facts(String text) {
        Map<String, String> facts = new TreeMap<>();
        text.lines().filter(line -> line.indexOf('=') > 0).forEach(line -> {
            int equals = line.indexOf('=');
            facts.put(line.substring(0, equals), RequestBytes.unescape(line.substring(equals + 1)));
        });
        return facts;
    }
}
