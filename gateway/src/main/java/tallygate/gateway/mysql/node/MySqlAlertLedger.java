package tallygate.gateway.mysql.node;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertLedger;
import tallygate.gateway.mysql.encryption.RequestBytes;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.task.StoreException;

/** Stores cluster-wide alert state. The notifying node holds a 15 s lease on the database's clock. */
public final class MySqlAlertLedger implements AlertLedger {
    private static final Logger log = LoggerFactory.getLogger(MySqlAlertLedger.class);
    private static final int SUBJECT_MAX = 255;
    private static final int SUMMARY_MAX = 1_000;
    private static final int FACT_MAX = 2_000;

    private static final String LEASE = """
        UPDATE alert_teller
           SET owner = ?, lease_until = UTC_TIMESTAMP(3) + INTERVAL 15 SECOND
         WHERE id = 1 AND (owner = ? OR lease_until <= UTC_TIMESTAMP(3))
        """;

    private static final String NOTIFIER = "SELECT owner FROM alert_teller WHERE id = 1";

    private static final String SEEN = """
        INSERT INTO alert_open (kind, subject, incarnation, severity, summary, facts, since, round)
        VALUES (?, ?, ?, ?, ?, ?, UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND, ?)
            ON DUPLICATE KEY UPDATE severity = VALUES(severity), summary = VALUES(summary), facts = VALUES(facts),
               seen_at = UTC_TIMESTAMP(3), round = VALUES(round)
        """;

    private static final String ENDED = "DELETE FROM alert_open WHERE incarnation = ? AND round <> ?";

    /** Deletes the alerts of nodes that are gone. */
    private static final String SWEEP = "DELETE FROM alert_open WHERE seen_at < UTC_TIMESTAMP(3) - INTERVAL 1 MINUTE";

    /** Live nodes refresh their alerts every three seconds. */
    private static final String ACTIVE = """
        SELECT kind, subject, severity, summary, facts, TIMESTAMPDIFF(MICROSECOND, since, UTC_TIMESTAMP(3)) AS age_micros
          FROM alert_open
         WHERE seen_at >= UTC_TIMESTAMP(3) - INTERVAL 20 SECOND
         ORDER BY since, incarnation
        """;

    private static final String SENT = """
        SELECT channel, kind, subject, severity, summary, TIMESTAMPDIFF(MICROSECOND, told_at, UTC_TIMESTAMP(3)) AS age_micros
          FROM alert_told
        """;

    private static final String RECORD_SENT = """
        INSERT INTO alert_told (channel, kind, subject, severity, summary)
        VALUES (?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE severity = VALUES(severity), summary = VALUES(summary), told_at = UTC_TIMESTAMP(3)
        """;

    private static final String DELETE_SENT = "DELETE FROM alert_told WHERE channel = ? AND kind = ? AND subject = ?";

    private final Transactor transactor;
    private final long incarnation;
    private long round;
    private boolean isUnavailable;

    public MySqlAlertLedger(Transactor transactor, long incarnation) {
        this.transactor = transactor;
        this.incarnation = incarnation;
    }

    @Override
    public Optional<ClusterState> exchange(List<Aged> own) {
        try {
            ClusterState state = transactor.transaction("alerts", session -> exchange(session, own));
            isUnavailable = false;
            return Optional.of(state);
        } catch (StoreException e) {
            failed(e);
            return Optional.empty();
        }
    }

    @Override
    public boolean recordSent(String channel, List<Alert> raised, List<Alert> ended) {
        try {
            return transactor.transaction("record sent alerts", session -> {
                for (Alert alert : raised) {
                    session.update(
                            RECORD_SENT,
                            channel,
                            alert.kind(),
                            TextColumns.truncate(alert.subject(), SUBJECT_MAX),
                            alert.severity().name(),
                            TextColumns.truncate(alert.summary(), SUMMARY_MAX));
                }
                for (Alert alert : ended) {
                    session.update(
                            DELETE_SENT, channel, alert.kind(), TextColumns.truncate(alert.subject(), SUBJECT_MAX));
                }
                return true;
            });
        } catch (StoreException e) {
            failed(e);
            return false;
        }
    }

    private void failed(StoreException e) {
        if (!isUnavailable) {
            log.warn("kind={} alert coordination is unavailable; each node sends its own alerts", e.kind());
        }
        isUnavailable = true;
    }

    private ClusterState exchange(JdbcSession session, List<Aged> own) throws SQLException {
        session.update(LEASE, incarnation, incarnation);
        boolean isLeader = session.prepare(NOTIFIER)
                .first(row -> row.getLong("owner") == incarnation)
                .orElse(false);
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
                    text(alert.orderedFacts()),
                    aged.age().toNanos() / 1_000,
                    round);
        }
        session.update(ENDED, incarnation, round);
        if (isLeader) {
            session.update(SWEEP);
        }
        List<Aged> active = active(session);
        List<Sent> sent = session.prepare(SENT).list(row -> new Sent(row.getString("channel"), aged(row, Map.of())));
        return new ClusterState(isLeader, active, sent);
    }

    /** Reads without taking part in the exchange. */
    public static List<Aged> open(Transactor transactor) {
        return transactor.read("open alerts", MySqlAlertLedger::active);
    }

    private static List<Aged> active(JdbcSession session) throws SQLException {
        List<Aged> active = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        session.prepare(ACTIVE).forEach(row -> {
            if (seen.add(row.getString("kind") + '\n' + row.getString("subject"))) {
                active.add(aged(row, facts(row.getString("facts"))));
            }
        });
        return active;
    }

    private static Aged aged(Row row, Map<String, String> facts) throws SQLException {
        var alert = new Alert(
                row.getString("kind"),
                row.getString("subject"),
                Alert.Severity.valueOf(row.getString("severity")),
                row.getString("summary"),
                facts);
        return new Aged(alert, Duration.ofNanos(Math.max(0, row.getLong("age_micros")) * 1_000));
    }

    private static String text(Map<String, String> facts) {
        return facts.entrySet().stream()
                .map(fact -> fact.getKey() + "="
                        + TextColumns.truncate(fact.getValue(), FACT_MAX)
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
