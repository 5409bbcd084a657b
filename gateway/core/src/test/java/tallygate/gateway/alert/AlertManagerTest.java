package tallygate.gateway.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.config.text.Language;

/** Notification timing, with a fake clock. */
class AlertManagerTest {
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Recorded channel = new Recorded(Alert.Severity.NOTICE);
    private long nanos;
    private final AlertManager alertManager = new AlertManager(new LoggedAlerts(), () -> nanos, meters);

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
                return new AlertChannel.SendResult.Failed("down");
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
        assertThat(channel.messages.getFirst().raised())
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
        pass(Duration.ofSeconds(60));
        assertThat(channel.messages).hasSize(2);
        assertThat(channel.messages.getLast().resolved())
                .extracting(Alert::subject)
                .containsExactly("a");
        assertThat(channel.messages.getLast().raised()).isEmpty();
    }

    @Test
    void aTitleCallsAProblemOverOnlyWithItsLastAlert() throws Exception {
        List<String> endpoints = List.of("a", "b");
        endpoints.forEach(endpoint -> alertManager.raise(alert(endpoint, Alert.Severity.CRITICAL)));
        pass(Duration.ofSeconds(15));
        for (String endpoint : endpoints) {
            alertManager.resolve("endpoint-refuses-everything", endpoint);
            pass(Duration.ofSeconds(61));
        }
        assertThat(channel.messages.subList(1, 3))
                .map(new AlertText("node", Optional.empty(), Language.ENGLISH)::title)
                .satisfiesExactly(
                        title -> assertThat(title).startsWith("Tallygate: 1 resolved - still open: "),
                        title -> assertThat(title).startsWith("Tallygate: 1 resolved - was: "));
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
        assertThat(channel.messages.getFirst().raised()).hasSize(2);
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

    private static Alert fault(AlertKind kind, Alert.Severity severity, String error) {
        return new Alert(kind, "a", severity, "It fails.", Map.of("error", error));
    }

    /** Long enough for every kind to be sent. */
    private void lasts(Alert alert, Duration pause) throws InterruptedException {
        alertManager.raise(alert);
        pass(Duration.ofMinutes(16));
        alertManager.resolve(alert.kind(), alert.subject());
        pass(Duration.ofSeconds(1));
        pass(pause);
    }

    private List<String> told() {
        return channel.messages.stream()
                .map(message -> message.raised().isEmpty()
                        ? "resolved"
                        : Recurrences.isRecurring(message.raised().getFirst()) ? "recurring" : "raised")
                .toList();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ALERTS_NOT_DELIVERED")
    void aReturningFaultIsSentOnceMoreAndResolvedAfterTenQuietMinutes(AlertKind kind) throws Exception {
        alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
        for (String error :
                List.of("HTTP 502 (empty)", "no connection: refused", "HTTP 504 (9 bytes)", "timed out after 5s")) {
            lasts(fault(kind, Alert.Severity.WARNING, error), Duration.ofMinutes(9));
            alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
            pass(Duration.ZERO);
        }
        assertThat(told()).containsExactly("raised", "resolved", "recurring");

        pass(Duration.ofMinutes(10));
        pass(Duration.ofMinutes(31));
        lasts(fault(kind, Alert.Severity.WARNING, "HTTP 502 (empty)"), Duration.ZERO);
        assertThat(told()).containsExactly("raised", "resolved", "recurring", "resolved", "raised", "resolved");
    }

    @Test
    void aHeldResolutionHidesNeitherAnotherCauseNorARiseInSeverity() throws Exception {
        alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
        String lost = "beat: the database is unavailable (error 0, SQLState 08S01)";
        for (String error : List.of(lost, "beat: lost (error 1053, SQLState 08S01)", lost)) {
            lasts(fault(AlertKind.DATABASE_DOWN, Alert.Severity.WARNING, error), Duration.ofMinutes(1));
        }
        lasts(fault(AlertKind.DATABASE_DOWN, Alert.Severity.CRITICAL, lost), Duration.ofMinutes(1));
        assertThat(told()).containsExactly("raised", "resolved", "recurring", "recurring");

        String readOnly = "beat: the server is read-only (error 1290, SQLState HY000)";
        lasts(fault(AlertKind.DATABASE_DOWN, Alert.Severity.CRITICAL, readOnly), Duration.ZERO);
        assertThat(told()).endsWith("recurring", "raised", "resolved");
    }

    @Test
    void aReloadDoesNotPostponeAHeldResolution() throws Exception {
        alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
        Alert down = fault(AlertKind.ROUTE_FAILING, Alert.Severity.CRITICAL, "HTTP 502 (empty)");
        lasts(down, Duration.ofMinutes(1));
        lasts(down, Duration.ofMinutes(9));

        alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
        pass(Duration.ofMinutes(2));

        assertThat(told()).containsExactly("raised", "resolved", "recurring", "resolved");
    }

    @ParameterizedTest
    @EnumSource(names = {"ROUTE_FAILING", "DELIVERY_FAILING"})
    void aReceiverThatComesBackWithAnErrorIsSentOnceMore(AlertKind kind) throws Exception {
        alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
        for (String error : List.of("no connection", "HTTP 502", "HTTP 404", "HTTP 500", "HTTP 503", "HTTP 404")) {
            alertManager.raise(fault(kind, Alert.Severity.CRITICAL, error));
            pass(Duration.ofMinutes(2));
        }

        assertThat(channel.messages)
                .extracting(message -> message.raised().getFirst().fact("error"))
                .containsExactly("no connection", "HTTP 404");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        no connection | HTTP 502
        Redis cannot be reached: Connection refused | Redis did not respond: Unexpected end of stream.
        the broker cannot be reached: IOException | the broker did not confirm the message: IOException
        no metadata for topic t: the brokers are unreachable or the topic does not exist | the brokers did not confirm the message
        no metadata for topic t: the brokers are unreachable or the topic does not exist | the brokers rejected the message: TimeoutException
        HTTP 500 | HTTP 500
        no complete answer within 5s | no complete answer within 5s
        """)
    void anOutageThatReturnsForSomeDeliveriesOnlyIsTheSameIncident(String error, String ofSome) throws Exception {
        alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
        Alert down = fault(AlertKind.ROUTE_FAILING, Alert.Severity.CRITICAL, error);
        lasts(down, Duration.ofMinutes(2));
        lasts(fault(AlertKind.DELIVERY_FAILING, Alert.Severity.WARNING, ofSome), Duration.ofMinutes(2));
        lasts(down, Duration.ofMinutes(2));

        assertThat(told()).containsExactly("raised", "resolved", "recurring");
    }

    @ParameterizedTest
    @CsvSource({"HTTP 500, HTTP 422", "no connection, no complete answer within 5s"})
    void deliveriesThatFailForAnotherReasonHideNoOutage(String error, String ofSome) throws Exception {
        alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
        Alert down = fault(AlertKind.ROUTE_FAILING, Alert.Severity.CRITICAL, error);
        lasts(down, Duration.ofMinutes(2));
        alertManager.raise(fault(AlertKind.DELIVERY_FAILING, Alert.Severity.WARNING, ofSome));
        pass(Duration.ofMinutes(5));
        lasts(down, Duration.ZERO);

        assertThat(told()).containsExactly("raised", "resolved", "raised", "recurring");
    }

    @Test
    void aWrongClockThatReturnsAtTheEndpointIsTheSameIncident() throws Exception {
        alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
        String error = "HTTP 401 (empty); the receiver's clock and the gateway's differ by 7 min, so check NTP";
        Alert refused = fault(AlertKind.ROUTE_FAILING, Alert.Severity.CRITICAL, error);
        lasts(refused, Duration.ofMinutes(2));
        lasts(
                fault(AlertKind.ENDPOINT_REFUSES_EVERYTHING, Alert.Severity.CRITICAL, "")
                        .withFact("reason", "timestamp-expired"),
                Duration.ofMinutes(2));
        lasts(refused, Duration.ofMinutes(2));

        assertThat(told()).containsExactly("raised", "resolved", "recurring");
    }

    @Test
    void furtherMoneyThatNeedsAPersonIsNoRecurrence() throws Exception {
        alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
        for (String task : List.of("1", "2", "3")) {
            lasts(
                    fault(AlertKind.TASK_FAILED, Alert.Severity.WARNING, "HTTP 422")
                            .withFact("task", task),
                    Duration.ZERO);
        }
        assertThat(told()).containsExactly("raised", "resolved", "raised", "resolved", "raised", "resolved");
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

        assertThat(channel.messages.getFirst().raised().getFirst().kind()).isEqualTo(AlertKind.DATABASE_DOWN.code());
    }

    @Test
    void furtherFailedTasksWaitForTheReminder() throws Exception {
        alertManager.channels(List.of(channel), AlertIntervals.STANDARD);
        for (String summary : List.of("Task 1.", "Task 1.", "Task 2.")) {
            alertManager.raise(
                    new Alert(AlertKind.TASK_FAILED.code(), "orders", Alert.Severity.WARNING, summary, Map.of()));
            pass(Duration.ofMinutes(1));
        }

        assertThat(channel.messages)
                .flatMap(AlertMessage::raised)
                .extracting(Alert::summary)
                .containsExactly("Task 1.");

        pass(AlertIntervals.STANDARD.remind());
        assertThat(channel.messages.getLast().raised())
                .extracting(Alert::summary)
                .containsExactly("Task 2.");
    }

    @Test
    void anAlertLastsUntilEachOfItsCausesHasEnded() {
        var alerts = new AlertManager(new LoggedAlerts(), () -> 0, new SimpleMeterRegistry());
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
