package tallygate.gateway.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertChannel;
import tallygate.gateway.alert.AlertIntervals;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.AlertMessage;
import tallygate.gateway.alert.LoggedAlerts;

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
        private final MySqlStores stores = rig.database().open();
        private long nanos;
        private final AlertManager alertManager =
                new AlertManager(new LoggedAlerts(), () -> nanos, new SimpleMeterRegistry());

        Node(long incarnation) {
            alertManager.channels(
                    List.of(new Recorded()), new AlertIntervals(Duration.ZERO, Duration.ofHours(4), 60, 20));
            alertManager.share(stores.alertLedger(incarnation));
        }

        void pass() throws InterruptedException {
            nanos += SOON.toNanos();
            alertManager.round();
        }
    }

    private final class Recorded implements AlertChannel {
        @Override
        public String name() {
            return "ops";
        }

        @Override
        public Alert.Severity minSeverity() {
            return Alert.Severity.NOTICE;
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
        two.pass();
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
}
