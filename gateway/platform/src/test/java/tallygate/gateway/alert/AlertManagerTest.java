package tallygate.gateway.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;

/** Notification timing, with a fake clock. */
class AlertManagerTest {
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Recorded channel = new Recorded(Alert.Severity.NOTICE);
    private long nanos;
    private final AlertManager alertManager =
            new AlertManager(new LoggedAlerts(), () -> Instant.EPOCH.plusNanos(nanos), () -> nanos, meters);

    /** Records messages and fails on demand. */
    private static final class Recorded implements AlertChannel {
        final List<AlertMessage> messages = new ArrayList<>();
        private final Alert.Severity minSeverity;
        boolean isDown;

        Recorded(Alert.Severity minSeverity) {
            this.minSeverity = minSeverity;
        }

        @Override
        public String name() {
            return "ops";
        }

        @Override
        public Alert.Severity minSeverity() {
            return minSeverity;
        }

        @Override
        public AlertChannel.SendResult send(AlertMessage message) {
            if (isDown) {
                return new AlertChannel.SendResult.Failed(Sentence.verbatim("down"));
            }
            messages.add(message);
            return new AlertChannel.SendResult.Delivered();
        }
    }

    @BeforeEach
    void oneChannel() {
        alertManager.channels(List.of(channel), new AlertIntervals(Duration.ofSeconds(15), Duration.ofHours(4), 3, 2));
    }

    private static Alert alert(String subject, Alert.Severity severity) {
        return new Alert("endpoint-refuses-everything", subject, severity, "All refused.", Map.of("biz_id", "7"));
    }

    private void pass(Duration time) throws InterruptedException {
        nanos += time.toNanos();
        alertManager.round();
    }

    @Test
    void groupsAlertsIntoOneMessage() throws Exception {
        alertManager.raise(alert("a", Alert.Severity.WARNING));
        pass(Duration.ofSeconds(5));
        alertManager.raise(alert("b", Alert.Severity.CRITICAL));
        assertThat(channel.messages).isEmpty();
        pass(Duration.ofSeconds(10));
        assertThat(channel.messages).hasSize(1);
        assertThat(SentAlerts.raised(channel.messages.getFirst()))
                .extracting(Alert::subject)
                .containsExactly("b", "a");
        assertThat(channel.messages.getFirst().severity()).isEqualTo(Alert.Severity.CRITICAL);
    }

    @Test
    void doesNotRepeatBeforeTheReminder() throws Exception {
        alertManager.raise(alert("a", Alert.Severity.WARNING));
        pass(Duration.ofSeconds(15));
        for (int i = 0; i < 100; i++) {
            alertManager.raise(alert("a", Alert.Severity.WARNING));
            pass(Duration.ofMinutes(2));
        }
        assertThat(channel.messages).hasSize(1);
        pass(Duration.ofHours(1));
        assertThat(channel.messages).hasSize(2);
    }

    @Test
    void sendsOneResolutionOnlyForSentAlerts() throws Exception {
        alertManager.raise(alert("a", Alert.Severity.WARNING));
        pass(Duration.ofSeconds(15));
        alertManager.raise(alert("b", Alert.Severity.WARNING));
        alertManager.resolve("endpoint-refuses-everything", "a");
        alertManager.resolve("endpoint-refuses-everything", "b");
        pass(Duration.ofSeconds(1));
        pass(Duration.ofMinutes(5));
        assertThat(channel.messages).hasSize(2);
        assertThat(SentAlerts.resolved(channel.messages.getLast()))
                .extracting(Alert::subject)
                .containsExactly("a");
        assertThat(SentAlerts.raised(channel.messages.getLast())).isEmpty();
    }

    @Test
    void retriesAFailingChannelWithBackoff() throws Exception {
        channel.isDown = true;
        alertManager.raise(alert("a", Alert.Severity.CRITICAL));
        for (int i = 0; i < 120; i++) {
            pass(Duration.ofSeconds(1));
        }
        assertThat(meters.get("tallygate.alert.messages")
                        .tag("result", "failed")
                        .counter()
                        .count())
                .isEqualTo(4);
        channel.isDown = false;
        pass(Duration.ofMinutes(3));
        assertThat(channel.messages).hasSize(1);
    }

    @Test
    void capsAndCountsAlertsInAStorm() throws Exception {
        for (int i = 0; i < 50; i++) {
            alertManager.raise(alert("s" + i, Alert.Severity.WARNING));
        }
        pass(Duration.ofSeconds(15));
        assertThat(SentAlerts.raised(channel.messages.getFirst())).hasSize(2);
        assertThat(channel.messages.getFirst().omitted()).isEqualTo(48);
    }

    @Test
    void limitsTheMessagesOfAnHour() throws Exception {
        for (int i = 0; i < 30; i++) {
            alertManager.raise(alert("a" + i, Alert.Severity.WARNING));
            pass(Duration.ofSeconds(20));
            pass(Duration.ofSeconds(20));
            alertManager.resolve("endpoint-refuses-everything", "a" + i);
            pass(Duration.ofSeconds(20));
        }
        assertThat(channel.messages).hasSize(3);
    }

    @Test
    void filtersByChannelSeverity() throws Exception {
        Recorded pager = new Recorded(Alert.Severity.CRITICAL);
        alertManager.channels(List.of(pager), AlertIntervals.STANDARD);
        alertManager.raise(alert("a", Alert.Severity.WARNING));
        pass(Duration.ofSeconds(60));
        assertThat(pager.messages).isEmpty();
        alertManager.raise(alert("a", Alert.Severity.CRITICAL));
        pass(Duration.ofSeconds(60));
        assertThat(pager.messages).hasSize(1);
    }

    @Test
    void aFloodOfOneKindDoesNotHideACriticalAlert() throws Exception {
        for (int i = 0; i < 1_001; i++) {
            alertManager.raise(alert("endpoint-" + i, Alert.Severity.NOTICE));
        }
        alertManager.raise(
                new Alert(AlertKind.DATABASE_DOWN.code(), "database", Alert.Severity.CRITICAL, "Down.", Map.of()));
        pass(Duration.ofSeconds(15));

        assertThat(SentAlerts.raised(channel.messages.getFirst()).getFirst().kind())
                .isEqualTo(AlertKind.DATABASE_DOWN.code());
    }

    @Test
    void anAlertLastsUntilEachOfItsCausesHasEnded() {
        var alerts = new AlertManager(new LoggedAlerts(), InstantSource.system(), () -> 0, new SimpleMeterRegistry());
        var critical = new Alert(AlertKind.PROVIDER_NOT_ASKED, "shop", Alert.Severity.CRITICAL, "orders", Map.of());
        var warning = new Alert(AlertKind.PROVIDER_NOT_ASKED, "shop", Alert.Severity.WARNING, "inquiries", Map.of());
        alerts.forCause("order").raise(critical);
        alerts.forCause("inquiries").raise(warning);
        alerts.forCause("reconciliation").resolve(AlertKind.PROVIDER_NOT_ASKED, "shop");
        assertThat(alerts.open()).containsExactly(critical);

        alerts.forCause("order").resolve(AlertKind.PROVIDER_NOT_ASKED, "shop");
        assertThat(alerts.open()).containsExactly(warning);

        alerts.forCause("inquiries").resolve(AlertKind.PROVIDER_NOT_ASKED, "shop");
        assertThat(alerts.open()).isEmpty();
    }
}
