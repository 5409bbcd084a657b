package tallygate.gateway.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertChannel;
import tallygate.gateway.alert.AlertIntervals;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.AlertMessage;
import tallygate.gateway.alert.LoggedAlerts;
import tallygate.gateway.mysql.core.CoreStores;

/** Nodes that share an alert notify once, even if the notifying node crashes. */
class AlertLedgerTest {
    private static final Duration SOON = Duration.ofSeconds(20);

    private final RealRig rig = new RealRig(TestDatabases.embedded());
    private final List<AlertMessage> sent = new ArrayList<>();
    private final Node one = new Node(1);
    private final Node two = new Node(2);
    private boolean isDown;

    @AfterEach
    void close() {
        rig.close();
    }

    /** Its clock is moved by hand. */
    private final class Node {
        private final CoreStores stores = rig.database().open();
        private long nanos;
        private final AlertManager alertManager =
                new AlertManager(new LoggedAlerts(), () -> nanos, new SimpleMeterRegistry());

        Node(long incarnation) {
            alertManager.channels(
                    List.of(new Recorded(Alert.Severity.NOTICE, "ops")),
                    new AlertIntervals(Duration.ZERO, Duration.ofHours(4), 60, 20));
            alertManager.share(stores.alertLedger(incarnation));
        }

        void pass() throws InterruptedException {
            nanos += SOON.toNanos();
            alertManager.round();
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
                return new SendResult.Failed("down");
            }
            sent.add(message);
            return new SendResult.Delivered();
        }
    }

    private static Alert backlog(String route) {
        return new Alert("backlog-age", route, Alert.Severity.CRITICAL, "A task waits.", Map.of("error", "a\\b\nc"));
    }

    /** Expires the node's lease and its alerts. */
    private void expireNode(int incarnation) {
        rig.execute("UPDATE alert_teller SET lease_until = UTC_TIMESTAMP(3) - INTERVAL 1 SECOND WHERE owner = "
                + incarnation);
        rig.execute("UPDATE alert_open SET seen_at = seen_at - INTERVAL 30 SECOND WHERE incarnation = " + incarnation);
    }

    private void bothPass() throws InterruptedException {
        one.pass();
        two.pass();
        one.pass();
        two.pass();
    }

    @Test
    void notifiesOnceAndResolvesWhenClearOnAllNodes() throws Exception {
        one.alertManager.raise(backlog("orders"));
        two.alertManager.raise(backlog("orders"));
        two.alertManager.raise(backlog("mails"));
        bothPass();
        assertThat(sent.stream().flatMap(message -> message.raised().stream()).toList())
                .containsExactlyInAnyOrder(backlog("orders"), backlog("mails"));
        one.alertManager.resolve("backlog-age", "orders");
        bothPass();
        assertThat(sent).allMatch(message -> message.resolved().isEmpty());
        two.alertManager.resolve("backlog-age", "orders");
        bothPass();
        assertThat(sent.stream().flatMap(message -> message.resolved().stream()).toList())
                .extracting(Alert::subject)
                .containsExactly("orders");
    }

    @Test
    void aRestartedNodeNotifiesAfterTheDatabasesClockHasGoneBack() throws Exception {
        one.pass();
        rig.execute("UPDATE alert_teller SET lease_until = lease_until + INTERVAL 8 HOUR");

        two.alertManager.raise(backlog("orders"));
        two.pass();

        assertThat(sent).flatExtracting(AlertMessage::raised).containsExactly(backlog("orders"));
    }

    @Test
    void anotherNodeTakesOverFromCrashedNotifier() throws Exception {
        one.alertManager.raise(backlog("orders"));
        two.alertManager.raise(backlog("orders"));
        one.alertManager.raise(backlog("of the dead node"));
        one.pass();
        two.pass();
        one.pass();
        assertThat(sent.stream().mapToInt(message -> message.raised().size()).sum())
                .isEqualTo(2);
        expireNode(1);
        two.pass();
        two.nanos += Duration.ofSeconds(90).toNanos();
        two.pass();
        assertThat(sent)
                .as("the node may be restarting")
                .allMatch(message -> message.resolved().isEmpty());
        two.pass();
        assertThat(sent.stream().flatMap(message -> message.resolved().stream()).toList())
                .extracting(Alert::subject)
                .containsExactly("of the dead node");
        two.alertManager.resolve("backlog-age", "orders");
        two.pass();
        assertThat(sent.getLast().resolved()).extracting(Alert::subject).containsExactly("orders");
        assertThat(sent.stream().mapToInt(message -> message.raised().size()).sum())
                .as("nothing is told twice")
                .isEqualTo(2);
    }

    @Test
    void anAlertThatIsRaisedAgainAfterARestartIsNeverResolved() throws Exception {
        one.alertManager.raise(backlog("orders"));
        one.pass();
        expireNode(1);

        two.pass();
        two.alertManager.raise(backlog("orders"));
        two.alertManager.round(); // before its next exchange with the other nodes
        two.pass();

        assertThat(sent).singleElement().matches(message -> message.resolved().isEmpty());
    }

    @Test
    void theResultOfAReconciliationOutlivesItsNodeUntilThatDayIsRunAgain() throws Exception {
        var day = Map.of("day", "2026-05-01");
        one.alertManager
                .forCause("2026-05-01")
                .raise(new Alert(AlertKind.DISCREPANCIES_CAPPED, "shop", Alert.Severity.WARNING, "Capped.", day));
        one.alertManager.raise(new Alert(AlertKind.STATEMENT_TEST_ROWS, "shop", Alert.Severity.WARNING, "Test.", day));
        one.pass();

        expireNode(1);
        two.pass();
        two.alertManager.forCause("2026-05-02").resolve(AlertKind.DISCREPANCIES_CAPPED, "shop");
        two.nanos += Duration.ofDays(1).toNanos();
        two.pass();
        assertThat(sent).singleElement().matches(message -> message.raised().size() == 2);
        assertThat(two.stores.openAlerts())
                .extracting(aged -> aged.alert().facts())
                .containsExactly(day, day);

        two.alertManager.forCause("2026-05-01").resolve(AlertKind.DISCREPANCIES_CAPPED, "shop");
        two.alertManager.resolve(AlertKind.STATEMENT_TEST_ROWS, "shop");
        two.pass();
        two.pass();
        assertThat(sent).hasSize(2).last().matches(message -> message.resolved().size() == 2);
        assertThat(two.stores.openAlerts()).isEmpty();
    }

    @Test
    void aCauseOnOneNodeExplainsASymptomOnAnotherAndTakesItsSeverity() throws Exception {
        one.alertManager.raise(
                new Alert(AlertKind.ENDPOINT_REFUSES_EVERYTHING, "shop", Alert.Severity.WARNING, "Rejects.", Map.of()));
        two.alertManager.raise(new Alert(AlertKind.GAP_FOUND, "shop", Alert.Severity.CRITICAL, "Gap.", Map.of()));
        bothPass();

        assertThat(sent)
                .flatMap(AlertMessage::raised)
                .extracting(alert -> alert.severity() + " " + alert.summary())
                .containsExactly("WARNING Rejects.", "CRITICAL Rejects.");
        assertThat(one.stores.openAlerts())
                .extracting(aged -> aged.alert().facts().get("cause"))
                .containsExactlyInAnyOrder(null, "endpoint-refuses-everything");

        var pager = new Recorded(Alert.Severity.CRITICAL, "pager");
        one.alertManager.channels(List.of(pager), AlertIntervals.STANDARD);
        one.pass();
        assertThat(sent).hasSize(3).last().matches(message -> message.severity() == Alert.Severity.CRITICAL);
    }

    @Test
    void nextNotifierSendsUndeliveredAlert() throws Exception {
        isDown = true;
        one.alertManager.raise(backlog("orders"));
        two.alertManager.raise(backlog("orders"));
        bothPass();
        isDown = false;
        expireNode(1);
        two.pass();
        assertThat(sent)
                .singleElement()
                .satisfies(message -> assertThat(message.raised()).hasSize(1));
    }

    @Test
    void eachNodeSendsOnlyNewAlertsDuringDatabaseOutage() throws Exception {
        one.alertManager.raise(backlog("orders"));
        two.alertManager.raise(backlog("orders"));
        bothPass();
        one.stores.close();
        two.stores.close();
        two.alertManager.raise(backlog("mails"));
        bothPass();
        assertThat(sent.stream().flatMap(message -> message.raised().stream()).map(Alert::subject))
                .containsExactly("orders", "mails");
    }

    @Test
    void aDatabaseOutageDoesNotResolveTheAlertsOfOtherNodes() throws Exception {
        two.alertManager.raise(backlog("orders"));
        bothPass();
        one.nanos += Duration.ofMinutes(1).toNanos(); // a node that knows of no alert looks once a minute
        bothPass();
        one.stores.close();
        bothPass();

        assertThat(sent).hasSize(1).allMatch(message -> message.resolved().isEmpty());
    }

    @Test
    void aRestartedNodeFindsEarlierAlertsAndDoesNotResolveThemAtOnce() throws Exception {
        one.alertManager.raise(backlog("orders"));
        one.pass();
        expireNode(1);
        two.pass();

        assertThat(two.alertManager.unresolved(AlertKind.BACKLOG_AGE))
                .extracting(Alert::subject)
                .containsExactly("orders");
        assertThat(sent).hasSize(1).allMatch(message -> message.resolved().isEmpty());
    }

    @Test
    @Tag("slow")
    void everyKindIsSentAgainWhenItGetsWorseOnAnyNodeAndWhenItReturns() throws Exception {
        for (AlertKind kind : AlertKind.values()) {
            var warning = new Alert(kind, subjectOf(kind), Alert.Severity.WARNING, "Bad.", Map.of());
            var critical = new Alert(kind, subjectOf(kind), Alert.Severity.CRITICAL, "Worse.", Map.of());
            sent.clear();

            one.alertManager.raise(warning);
            bothPassHours();
            two.alertManager.raise(critical);
            bothPass();
            resolveOnBoth(kind);
            one.alertManager.raise(warning);
            bothPassHours();
            resolveOnBoth(kind);
            assertThat(sent).as("%s before ten quiet minutes", kind.code()).hasSize(4);
            bothPassHours();

            assertThat(sent)
                    .as(kind.code())
                    .extracting(AlertMessage::raised)
                    .containsExactly(
                            List.of(warning),
                            List.of(critical),
                            List.of(),
                            List.of(warning.withFact("recurring", "true")),
                            List.of());
        }
    }

    @ParameterizedTest
    @CsvSource({"29, true", "31, false"})
    void aNewNodeKnowsWhatWasResolvedInTheLastHalfHour(int minutesAgo, boolean isRecurring) throws Exception {
        one.alertManager.raise(backlog("orders"));
        bothPassHours();
        one.alertManager.resolve("backlog-age", "orders");
        bothPassHours();
        expireNode(1);
        rig.execute("UPDATE alert_ended SET ended_at = ended_at - INTERVAL " + minutesAgo + " MINUTE");

        var three = new Node(3);
        three.alertManager.raise(backlog("orders"));
        three.pass();

        assertThat(sent).hasSize(3);
        assertThat(sent.getLast().raised().getFirst().facts().containsKey("recurring"))
                .isEqualTo(isRecurring);
    }

    /** Past the wait of the kinds that are sent late, and the time in which an earlier alert explains another. */
    private void bothPassHours() throws InterruptedException {
        one.nanos += Duration.ofHours(7).toNanos();
        two.nanos += Duration.ofHours(7).toNanos();
        bothPass();
    }

    /** On one route, failing deliveries would continue the outage that has just ended. */
    private static String subjectOf(AlertKind kind) {
        return "subject of " + kind.code();
    }

    private void resolveOnBoth(AlertKind kind) throws InterruptedException {
        one.alertManager.resolve(kind, subjectOf(kind));
        two.alertManager.resolve(kind, subjectOf(kind));
        bothPass();
    }

    @Test
    void anAlertKeepsItsAgeWhenAnotherNodeTakesItOver() throws Exception {
        one.alertManager.raise(backlog("orders"));
        bothPassHours();
        expireNode(1);
        two.alertManager.raise(backlog("orders"));
        two.pass();
        two.pass();

        assertThat(two.stores.openAlerts())
                .singleElement()
                .satisfies(open -> assertThat(open.age()).isGreaterThan(Duration.ofHours(6)));
    }
}
