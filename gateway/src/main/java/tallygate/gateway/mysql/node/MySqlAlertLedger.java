package tallygate.gateway.mysql.node;

import java.sql.ResultSet;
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
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.task.StoreException;

/** Stores cluster-wide alert state. The notifying node holds a 15 s lease on the database's clock. */
public final class MySqlAlertLedger implements AlertLedger {
    private static final Logger log = LoggerFactory.getLogger(MySqlAlertLedger.class);
    private static final int SUBJECT_MAX = 255;
    private static final int SUMMARY_MAX = 1_000;
    private static final int FACT_MAX = 2_000;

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
            ClusterState standing =
                    transactor.run("alerts", Transactor.Mode.TRANSACTION, session -> exchange(session, own));
            isUnavailable = false;
            return Optional.of(standing);
        } catch (StoreException e) {
            failed(e);
            return Optional.empty();
        }
    }

    @Override
    public boolean recordSent(String channel, List<Alert> raised, List<Alert> ended) {
        try {
            return transactor.run("record sent alerts", Transactor.Mode.TRANSACTION, session -> {
                for (Alert alert : raised) {
                    session.prepare(AlertSql.RECORD_SENT)
                            .add(channel)
                            .add(alert.kind())
                            .add(TextColumns.truncate(alert.subject(), SUBJECT_MAX))
                            .add(alert.severity().name())
                            .add(TextColumns.truncate(alert.summary(), SUMMARY_MAX))
                            .update();
                }
                for (Alert alert : ended) {
                    session.prepare(AlertSql.DELETE_SENT)
                            .add(channel)
                            .add(alert.kind())
                            .add(TextColumns.truncate(alert.subject(), SUBJECT_MAX))
                            .update();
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
        session.prepare(AlertSql.LEASE).add(incarnation).add(incarnation).update();
        boolean isLeader;
        try (ResultSet row = session.prepare(AlertSql.NOTIFIER).query()) {
            isLeader = row.next() && row.getLong(1) == incarnation;
        }
        round++;
        for (Aged aged : own) {
            Alert alert = aged.alert();
            session.prepare(AlertSql.SEEN)
                    .add(alert.kind())
                    .add(TextColumns.truncate(alert.subject(), SUBJECT_MAX))
                    .add(incarnation)
                    .add(alert.severity().name())
                    .add(TextColumns.truncate(alert.summary(), SUMMARY_MAX))
                    .add(text(alert.orderedFacts()))
                    .add(aged.age().toNanos() / 1_000)
                    .add(round)
                    .update();
        }
        session.prepare(AlertSql.ENDED).add(incarnation).add(round).update();
        if (isLeader) {
            session.prepare(AlertSql.SWEEP).update();
        }
        return new ClusterState(isLeader, active(session), sent(session));
    }

    /** Reads without taking part in the exchange. */
    public static List<Aged> open(Transactor transactor) {
        return transactor.run("open alerts", Transactor.Mode.READ, MySqlAlertLedger::active);
    }

    private static List<Aged> active(JdbcSession session) throws SQLException {
        List<Aged> active = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        try (ResultSet rows = session.prepare(AlertSql.ACTIVE).query()) {
            while (rows.next()) {
                if (seen.add(rows.getString("kind") + '\n' + rows.getString("subject"))) {
                    active.add(aged(rows, facts(rows.getString("facts"))));
                }
            }
        }
        return active;
    }

    private static List<Sent> sent(JdbcSession session) throws SQLException {
        List<Sent> sent = new ArrayList<>();
        try (ResultSet rows = session.prepare(AlertSql.SENT).query()) {
            while (rows.next()) {
                sent.add(new Sent(rows.getString("channel"), aged(rows, Map.of())));
            }
        }
        return sent;
    }

    private static Aged aged(ResultSet row, Map<String, String> facts) throws SQLException {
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
            facts.put(line.substring(0, equals), unescaped(line.substring(equals + 1)));
        });
        return facts;
    }

    private static String unescaped(String value) {
        var plain = new StringBuilder(value.length());
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '\\' && i + 1 < value.length()) {
                i++;
                plain.append(value.charAt(i) == 'n' ? '\n' : value.charAt(i));
            } else {
                plain.append(c);
            }
        }
        return plain.toString();
    }
}
