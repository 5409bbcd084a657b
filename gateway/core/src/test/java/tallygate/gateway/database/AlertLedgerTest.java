package tallygate.gateway.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertChannel;
import tallygate.gateway.alert.AlertIntervals;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.AlertMessage;
import tallygate.gateway.alert.LoggedAlerts;
import tallygate.gateway.alert.SentAlerts;
import tallygate.gateway.alert.TrackedIncident;
import tallygate.gateway.core.Connections;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.node.IncidentRows;
import tallygate.gateway.node.MySqlAlertLedger;
import tallygate.gateway.schema.OldSchema;
import tallygate.gateway.schema.OlderNodes;
import tallygate.gateway.stepped.SteppedClock;

/** Nodes that share an alert notify once, even if the notifying node crashes. */
class AlertLedgerTest {
    private static final Duration STEP = Duration.ofSeconds(10);

    private final RealRig rig = new RealRig(TestDatabases.embedded());
    private final SteppedClock clock = new SteppedClock(Instant.now());
    private final List<AlertMessage> sent = new ArrayList<>();
    private final Node one = new Node(1);
    private final Node two = new Node(2);
    private boolean isDown;

    AlertLedgerTest() throws SQLException {}

    @AfterEach
    void close() throws SQLException {
        one.connections.close();
        two.connections.close();
        rig.close();
        clock.close();
    }

    private final class Node {
        private final Connections connections = new TestDatabases.TestDatabase(
                        clock.drive(rig.database().settings()), rig.database().root())
                .open();
        private final AlertManager alerts =
                new AlertManager(new LoggedAlerts(), clock, clock::nanos, new SimpleMeterRegistry());

        Node(long incarnation) {
            alerts.channels(
                    List.of(new Recorded(Alert.Severity.NOTICE, "ops")),
                    new AlertIntervals(Duration.ZERO, Duration.ofHours(4), 60, 20));
            alerts.hosts(Map.of("orders", "shop:443", "refunds", "shop:443"), Map.of());
            alerts.share(new MySqlAlertLedger(connections.pool(), incarnation));
        }
    }

    private final class Recorded implements AlertChannel {
        private final Alert.Severity minSeverity;
        private final String name;

        Recorded(Alert.Severity minSeverity, String name) {
            this.minSeverity = minSeverity;
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Alert.Severity minSeverity() {
            return minSeverity;
        }

        @Override
        public SendResult send(AlertMessage message) {
            if (isDown) {
                return new SendResult.Failed(Sentence.verbatim("down"));
            }
            sent.add(message);
            return new SendResult.Delivered();
        }
    }

    private static Alert backlog(String route) {
        return new Alert("backlog-age", route, Alert.Severity.CRITICAL, "A task waits.", Map.of("error", "a\\b\nc"));
    }

    /** Only these nodes run. */
    private void pass(int minutes, Node... nodes) throws InterruptedException {
        for (long step = 0; step < Duration.ofMinutes(minutes).dividedBy(STEP); step++) {
            clock.pass(STEP);
            for (Node node : nodes) {
                node.alerts.round();
            }
        }
    }

    private List<String> told() {
        return sent.stream()
                .flatMap(message -> Stream.concat(
                        SentAlerts.raised(message).stream().map(Alert::subject),
                        SentAlerts.resolved(message).stream().map(alert -> "resolved " + alert.subject())))
                .toList();
    }

    private List<TrackedIncident> stored(Node node) {
        return node.connections
                .pool()
                .read(
                        "incidents",
                        session -> IncidentRows.between(
                                session, Instant.EPOCH, clock.instant().plusSeconds(1), 10));
    }

    @Test
    void notifiesOnceAndResolvesWhenClearOnAllNodes() throws Exception {
        one.alerts.raise(backlog("crm"));
        two.alerts.raise(backlog("crm"));
        two.alerts.raise(backlog("mails"));
        pass(1, one, two);
        assertThat(sent).flatMap(SentAlerts::raised).containsExactly(backlog("crm"), backlog("mails"));

        one.alerts.resolve("backlog-age", "crm");
        pass(10, one, two);
        assertThat(told()).hasSize(2);

        two.alerts.resolve("backlog-age", "crm");
        pass(6, one, two);
        assertThat(told()).containsExactly("crm", "mails", "resolved crm");
    }

    @Test
    void aRestartedNodeNotifiesAfterTheDatabasesClockHasGoneBack() throws Exception {
        one.alerts.raise(backlog("mails"));
        pass(1, one);
        clock.shift(Duration.ofHours(-3));
        rig.execute("DELETE FROM alert_open");

        two.alerts.raise(backlog("crm"));
        pass(2, two);

        assertThat(told()).containsExactly("mails", "crm", "resolved mails");
    }

    @Test
    void anotherNodeTakesOverFromCrashedNotifier() throws Exception {
        one.alerts.raise(backlog("crm"));
        two.alerts.raise(backlog("crm"));
        one.alerts.raise(backlog("of the dead node"));
        pass(1, one, two);

        pass(7, two);
        assertThat(told()).as("the node may be restarting").containsExactly("crm", "of the dead node");
        pass(1, two);
        two.alerts.resolve("backlog-age", "crm");
        pass(6, two);

        assertThat(told()).containsExactly("crm", "of the dead node", "resolved of the dead node", "resolved crm");
    }

    @Test
    void anIncidentOutlivesAllItsNodesAndKeepsItsStart() throws Exception {
        Instant began = clock.instant();
        one.alerts.raise(backlog("orders").withFact("orders", "7").withFact("waiting", "90.00 EUR"));
        pass(5, one);
        one.alerts.raise(backlog("orders").withFact("orders", "7").withFact("waiting", "20.00 EUR"));
        pass(5, one);
        pass(60);

        pass(1, two);
        assertThat(two.alerts.unresolved(AlertKind.BACKLOG_AGE))
                .map(Alert::subject)
                .containsExactly("orders");
        two.alerts.raise(backlog("orders").withFact("orders", "2"));
        pass(10, two);
        assertThat(told()).containsExactly("orders");
        assertThat(MySqlAlertLedger.open(two.connections.pool()))
                .singleElement()
                .matches(open -> open.age().toMinutes() > 70);

        two.alerts.resolve("backlog-age", "orders");
        pass(6, two);
        assertThat(stored(two)).singleElement().satisfies(incident -> {
            assertThat(incident.worst().since()).isCloseTo(began, within(1, ChronoUnit.SECONDS));
            assertThat(incident.worst().count().orders()).isEqualTo(7);
            assertThat(incident.worst().count().money()).isEqualTo("90.00 EUR");
            assertThat(incident.endedAt()).isPresent();
            assertThat(incident.sentAt()).containsOnlyKeys("ops");
        });
    }

    @ParameterizedTest
    @CsvSource({"89, 2", "91, 1"})
    void anEndedIncidentIsKeptFor90Days(int days, int kept) throws Exception {
        for (int i = 0; i < 2; i++) {
            clock.pass(Duration.ofDays(days));
            one.alerts.raise(backlog("orders"));
            pass(1, one);
            one.alerts.resolve("backlog-age", "orders");
            pass(6, one);
        }

        assertThat(stored(one)).hasSize(kept);
        List<TrackedIncident> ofTheFirstSecond = one.connections
                .pool()
                .read(
                        "incidents",
                        session -> IncidentRows.between(session, Instant.EPOCH, Instant.EPOCH.plusSeconds(1), 10));
        assertThat(ofTheFirstSecond).isEmpty();
        assertThat(rig.number("SELECT COUNT(*) FROM incident")).isEqualTo(kept);
    }

    @Test
    void theResultOfAReconciliationOutlivesItsNodeUntilThatDayIsRunAgain() throws Exception {
        var day = Map.of("day", "2026-05-01");
        one.alerts
                .forCause("2026-05-01")
                .raise(new Alert(AlertKind.DISCREPANCIES_CAPPED, "shop", Alert.Severity.WARNING, "Capped.", day));
        one.alerts.raise(new Alert(AlertKind.STATEMENT_TEST_ROWS, "shop", Alert.Severity.WARNING, "Test.", day));
        pass(1, one);
        pass(1, two);

        two.alerts.forCause("2026-05-02").resolve(AlertKind.DISCREPANCIES_CAPPED, "shop");
        clock.pass(Duration.ofHours(3));
        pass(6, two);
        assertThat(sent)
                .singleElement()
                .matches(message -> SentAlerts.raised(message).size() == 2);
        assertThat(MySqlAlertLedger.open(two.connections.pool()))
                .extracting(aged -> aged.alert().facts())
                .containsExactly(day, day);

        two.alerts.forCause("2026-05-01").resolve(AlertKind.DISCREPANCIES_CAPPED, "shop");
        two.alerts.resolve(AlertKind.STATEMENT_TEST_ROWS, "shop");
        pass(6, two);
        assertThat(sent).flatMap(SentAlerts::resolved).hasSize(2);
        assertThat(MySqlAlertLedger.open(two.connections.pool())).isEmpty();
    }

    @Test
    void anAlertOnOneNodeIsEvidenceUnderAnothersAndRaisesItsSeverity() throws Exception {
        one.alerts.raise(
                new Alert(AlertKind.ENDPOINT_REFUSES_EVERYTHING, "shop", Alert.Severity.WARNING, "Rejects.", Map.of()));
        two.alerts.raise(new Alert(AlertKind.GAP_FOUND, "shop", Alert.Severity.CRITICAL, "Gap.", Map.of()));
        pass(1, one, two);

        assertThat(sent)
                .flatMap(SentAlerts::raised)
                .extracting(alert -> alert.severity() + " " + alert.summary())
                .containsExactly("WARNING Rejects.", "CRITICAL Rejects.");
        assertThat(MySqlAlertLedger.open(one.connections.pool()))
                .extracting(aged -> aged.alert().publicFacts())
                .containsExactlyInAnyOrder(Map.of(), Map.of("cause", "endpoint-refuses-everything"));

        one.alerts.channels(List.of(new Recorded(Alert.Severity.CRITICAL, "pager")), AlertIntervals.STANDARD);
        pass(1, one, two);
        assertThat(sent).hasSize(3).last().matches(message -> message.severity() == Alert.Severity.CRITICAL);
    }

    @Test
    void nextNotifierSendsUndeliveredAlert() throws Exception {
        isDown = true;
        one.alerts.raise(backlog("orders"));
        two.alerts.raise(backlog("orders"));
        clock.pass(STEP);
        one.alerts.round();
        isDown = false;

        pass(5, two);

        assertThat(told()).containsExactly("orders");
    }

    @Test
    void duringADatabaseOutageEachNodeSendsOnlyNewAlertsAndResolvesNone() throws Exception {
        one.alerts.raise(backlog("orders"));
        two.alerts.raise(backlog("crm"));
        pass(1, one, two);
        one.connections.close();
        two.connections.close();

        two.alerts.raise(backlog("mails"));
        pass(10, one, two);

        assertThat(told()).containsExactly("orders", "crm", "mails");
    }

    @Test
    void anOutageThatEachNodeHasSentIsStoredAndResolvedOnce() throws Exception {
        pass(1, one, two);
        rig.execute("RENAME TABLE alert_teller TO away");
        var down = new Alert(AlertKind.DATABASE_DOWN, "database", Alert.Severity.CRITICAL, "Down.", Map.of());
        for (Node node : List.of(one, two)) {
            node.alerts.raise(down);
            pass(1, one, two);
        }
        rig.execute("RENAME TABLE away TO alert_teller");
        List.of(one, two).forEach(node -> node.alerts.resolve(down.kind(), down.subject()));
        pass(7, one, two);

        assertThat(told()).containsExactly("database", "database", "resolved database");
        assertThat(stored(one)).hasSize(1);
    }

    @Test
    void anOutageFromBeforeTheFirstConnectionIsStoredAndResolved() throws Exception {
        var alerts = new AlertManager(new LoggedAlerts(), clock, clock::nanos, new SimpleMeterRegistry());
        alerts.channels(List.of(new Recorded(Alert.Severity.NOTICE, "ops")), AlertIntervals.STANDARD);
        alerts.raise(new Alert(AlertKind.DATABASE_DOWN, "database", Alert.Severity.CRITICAL, "Down.", Map.of()));
        for (int step = 0; step < 40; step++) {
            if (step == 3) {
                alerts.resolve(AlertKind.DATABASE_DOWN, "database");
            } else if (step == 4) {
                alerts.share(new MySqlAlertLedger(one.connections.pool(), 3));
            }
            clock.pass(STEP);
            alerts.round();
        }

        assertThat(told()).containsExactly("database", "resolved database");
        assertThat(stored(one))
                .singleElement()
                .matches(incident -> incident.endedAt().isPresent());
    }

    @Test
    @Tag("slow")
    @Tag("mysql-ci")
    void anAlertFromBeforeThereWereIncidentsIsNotSentAgainAndIsResolvedAtItsEnd() throws Exception {
        var old = new OldSchema(rig.database(), 64);
        old.execute("""
            INSERT INTO alert_told (channel, kind, subject, severity, summary, told_at)
            VALUES ('ops', 'route-failing', 'orders', 'CRITICAL', 'Fails.', '%1$s'),
                   ('mail', 'route-failing', 'orders', 'CRITICAL', 'Fails.', '%1$s'),
                   ('ops', 'key-ends', 'the "old" 密钥', 'WARNING', 'Ends.', '%1$s')
            """.formatted(Params.text(clock.instant())));
        old.migrate(OlderNodes.REFUSE_IF_ALIVE);

        one.alerts.raise(new Alert(AlertKind.ROUTE_FAILING, "orders", Alert.Severity.CRITICAL, "Fails.", Map.of()));
        pass(10, one, two);
        assertThat(told()).containsExactly("resolved the \"old\" 密钥");
        assertThat(sent).hasSize(1);

        one.alerts.resolve(AlertKind.ROUTE_FAILING, "orders");
        pass(6, one, two);
        assertThat(told()).containsExactly("resolved the \"old\" 密钥", "resolved orders");
        assertThat(stored(one))
                .singleElement()
                .satisfies(incident -> assertThat(incident.sentAt()).containsOnlyKeys("mail", "ops"));
    }

    @Test
    @Tag("slow")
    @Tag("mysql")
    void aSentAlertThatHasAnIncidentGetsNoSecondOne() throws Exception {
        var old = new OldSchema(rig.database(), 72);
        one.alerts.raise(backlog("the \"new\" 订单"));
        pass(1, one);
        old.execute("INSERT INTO alert_told (channel, kind, subject, severity, summary)"
                + " VALUES ('ops', 'backlog-age', 'the \"new\" 订单', 'CRITICAL', 'A task waits.')");

        old.migrate(OlderNodes.REFUSE_IF_ALIVE);

        assertThat(old.column("SELECT kind FROM incident")).containsExactly("not-delivered");
    }

    @Test
    @Tag("slow")
    void everyKindIsSentAgainWhenItGetsWorseOnAnyNode() throws Exception {
        for (AlertKind kind : AlertKind.values()) {
            // Longer than the column.
            String subject = kind.code().repeat(70);
            sent.clear();
            one.alerts.raise(new Alert(kind, subject, Alert.Severity.WARNING, "Bad.", Map.of()));
            skip(Duration.ofMinutes(16));
            two.alerts.raise(new Alert(kind, subject, Alert.Severity.CRITICAL, "Worse.", Map.of()));
            skip(Duration.ofMinutes(2));
            List.of(one, two).forEach(node -> node.alerts.resolve(kind, subject));
            skip(Duration.ZERO);
            skip(Duration.ofHours(7));

            assertThat(sent)
                    .as(kind.code())
                    .map(message -> SentAlerts.raised(message).stream()
                            .map(Alert::summary)
                            .toList())
                    .containsExactly(List.of("Bad."), List.of("Worse."), List.of());
        }
    }

    private void skip(Duration time) throws InterruptedException {
        clock.pass(time);
        for (int i = 0; i < 3; i++) {
            clock.pass(Duration.ofSeconds(3));
            one.alerts.round();
            two.alerts.round();
        }
    }

    @ParameterizedTest
    @CsvSource({"29, false", "31, true"})
    void aNewNodeKnowsWhatEndedInTheLastHalfHour(int minutesAgo, boolean isResolvedSoon) throws Exception {
        one.alerts.raise(backlog("orders"));
        pass(1, one);
        one.alerts.resolve("backlog-age", "orders");
        pass(5, one);
        clock.pass(Duration.ofMinutes(minutesAgo));

        two.alerts.raise(backlog("orders"));
        pass(1, two);
        two.alerts.resolve("backlog-age", "orders");
        pass(6, two);

        assertThat(told()).startsWith("orders", "resolved orders", "orders").hasSize(isResolvedSoon ? 4 : 3);
    }

    private static Alert databaseDown(String node) {
        return new Alert(
                AlertKind.DATABASE_DOWN,
                "database",
                Alert.Severity.CRITICAL,
                "No writes.",
                Map.of("node", node, "refused", "0"));
    }

    private List<String> senders() {
        return sent.stream()
                .flatMap(message -> SentAlerts.raised(message).stream())
                .map(alert -> alert.facts().get("node") + alert.facts().getOrDefault("reason", ""))
                .toList();
    }

    @Test
    void theSenderKeepsItsRoleWhileTheDatabaseCanBeRead() throws Exception {
        pass(3, one, two);
        rig.execute("RENAME TABLE alert_open TO away");
        try {
            one.alerts.raise(databaseDown("1"));
            two.alerts.raise(databaseDown("2"));
            pass(10, one, two);
        } finally {
            rig.execute("RENAME TABLE away TO alert_open");
        }

        assertThat(senders()).containsExactly("1");
    }

    @Test
    void anotherNodeSpeaksForItselfAfterTwoMinutesWithoutTheDatabase() throws Exception {
        pass(3, one, two);
        rig.execute("RENAME TABLE alert_teller TO away");
        try {
            one.alerts.raise(databaseDown("1"));
            two.alerts.raise(databaseDown("2"));
            pass(1, one, two);
            assertThat(senders()).containsExactly("1");
            pass(2, one, two);
        } finally {
            rig.execute("RENAME TABLE away TO alert_teller");
        }

        assertThat(senders()).containsExactly("1", "2one-node");
        assertThat(two.alerts.incidents()).as("that claims no lost payments").isEmpty();
    }
}
