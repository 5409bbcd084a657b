package tallygate.gateway.alert;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.alert.Alert.Severity.CRITICAL;
import static tallygate.gateway.alert.Alert.Severity.WARNING;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.gateway.alert.Alert.Severity;
import tallygate.gateway.text.ErrorText;

/** When an incident is sent, sent again and resolved, on one node with a stepped clock. */
class IncidentsTest {
    private static final Instant START = Instant.parse("2026-03-01T02:00:00Z");
    private static final AlertText TEXT =
            new AlertText("node", Optional.empty(), Language.ENGLISH, ZoneId.of("Asia/Shanghai"));

    private final List<AlertMessage> messages = new ArrayList<>();
    private long nanos;
    private final AlertManager alerts =
            new AlertManager(new LoggedAlerts(), this::now, () -> nanos, new SimpleMeterRegistry());

    @BeforeEach
    void oneChannel() {
        channel(Severity.NOTICE);
        alerts.hosts(
                Map.of("a", "shop:443", "b", "shop:443", "c", "crm:443"),
                Map.of("ship", "shop:443", "stock", "depot:443"));
    }

    private void channel(Severity minSeverity) {
        alerts.channels(
                List.of(new AlertChannel() {
                    @Override
                    public String name() {
                        return "ops";
                    }

                    @Override
                    public Severity minSeverity() {
                        return minSeverity;
                    }

                    @Override
                    public SendResult send(AlertMessage message) {
                        messages.add(message);
                        return new SendResult.Delivered();
                    }
                }),
                AlertIntervals.STANDARD);
    }

    private Instant now() {
        return START.plusNanos(nanos);
    }

    private static Alert alert(AlertKind kind, String subject, Severity severity, String... facts) {
        Map<String, String> named = new HashMap<>();
        for (int i = 0; i < facts.length; i += 2) {
            named.put(facts[i], facts[i + 1]);
        }
        return new Alert(kind, subject, severity, "It fails.", named);
    }

    private Alert raise(AlertKind kind, String subject, Severity severity, String... facts) {
        Alert alert = alert(kind, subject, severity, facts);
        alerts.raise(alert);
        return alert;
    }

    private void resolve(Alert... ended) {
        Stream.of(ended).forEach(alert -> alerts.resolve(alert.kind(), alert.subject()));
    }

    private void pass(Duration time) throws InterruptedException {
        for (long left = time.toSeconds(); left > 0; left -= 10) {
            nanos += ofSeconds(10).toNanos();
            alerts.round();
        }
    }

    /** A line for each message. */
    private List<String> told() {
        return messages.stream()
                .map(message -> Stream.concat(
                                SentAlerts.raised(message).stream()
                                        .map(alert -> AlertText.word(alert.severity()) + " " + alert.kind()),
                                SentAlerts.resolved(message).stream().map(alert -> "resolved " + alert.kind()))
                        .collect(Collectors.joining(", ")))
                .toList();
    }

    static Stream<AlertKind> kindsOfIncidents() {
        return Stream.of(AlertKind.values()).filter(kind -> kind.incident() != IncidentKind.NONE);
    }

    static Stream<AlertKind> kindsOnTheirOwn() {
        return Stream.of(AlertKind.values()).filter(kind -> kind.incident() == IncidentKind.NONE);
    }

    @ParameterizedTest
    @MethodSource("kindsOfIncidents")
    void aFaultThatComesAndGoesIsOneMessageAndEndsAfterFiveQuietMinutes(AlertKind kind) throws Exception {
        for (String error : List.of("HTTP 502 (empty)", "no connection: refused", "no complete answer within 5s")) {
            pass(ofMinutes(4));
            Alert alert = raise(kind, "a", WARNING, "error", error);
            pass(ofMinutes(6));
            resolve(alert);
            channel(Severity.NOTICE);
        }
        pass(ofSeconds(290));
        assertThat(told()).containsExactly("warning " + kind.code());

        pass(ofSeconds(10));
        assertThat(told()).containsExactly("warning " + kind.code(), "resolved " + kind.code());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ALERTS_NOT_DELIVERED")
    void whatReopensWithinHalfAnHourEndsAfterHalfAnHour(AlertKind kind) throws Exception {
        for (int quiet : List.of(20, 29, 29)) {
            Alert alert = raise(kind, "a", CRITICAL);
            pass(ofMinutes(16));
            resolve(alert);
            pass(ofMinutes(kind.minAge().equals(ofMinutes(15)) ? 10 : quiet - 4));
        }
        String raised = "critical " + kind.code();
        String resolved = "resolved " + kind.code();
        assertThat(told()).containsExactly(raised, resolved, raised);

        pass(ofMinutes(21));
        assertThat(told()).containsExactly(raised, resolved, raised, resolved);
    }

    @ParameterizedTest
    @MethodSource("kindsOnTheirOwn")
    void anAlertThatCanLastNeitherHoldsNorHidesAnIncident(AlertKind kind) throws Exception {
        Alert lasting = raise(kind, "a", WARNING, "route", "a", "account", "a");
        pass(ofMinutes(16));
        Alert failing = raise(AlertKind.DELIVERY_FAILING, "a", WARNING);
        pass(ofMinutes(1));
        resolve(failing);
        pass(ofMinutes(5));
        resolve(lasting);
        pass(ofSeconds(10));

        assertThat(told())
                .containsExactly(
                        "warning " + kind.code(),
                        "warning delivery-failing",
                        "resolved delivery-failing",
                        "resolved " + kind.code());
    }

    @Test
    void anOutageIsOneMessageThatCountsEachRouteOnce() throws Exception {
        raise(AlertKind.RECEIVER_AWAY, "a", WARNING, "orders", "2", "waiting", "90.00 EUR");
        raise(
                AlertKind.ROUTE_FAILING,
                "a",
                CRITICAL,
                "orders",
                "2",
                "waiting",
                "90.00 EUR",
                "error",
                "HTTP 502",
                "biz_id",
                "A-1");
        pass(ofSeconds(10));
        raise(
                AlertKind.ROUTE_FAILING,
                "b",
                CRITICAL,
                "orders",
                "1",
                "waiting",
                "1000.00 EUR, -5.00 EUR",
                "biz_id",
                "B-7");
        pass(ofMinutes(10));
        raise(AlertKind.BACKLOG_AGE, "a", CRITICAL);
        pass(ofHours(3));

        assertThat(messages).hasSize(1);
        assertThat(TEXT.body(messages.getFirst()))
                .startsWith("""
                    Tallygate CRITICAL: 1 alert - shop:443 is down (3 orders, EUR 1,090.00, EUR -5.00)

                    [CRITICAL] shop:443 is down (3 orders, EUR 1,090.00, EUR -5.00)
                    Cause: HTTP 502
                    Newest order: B-7
                    """)
                .contains("routes retry-now a; tallygate routes retry-now b", "Since 2026-03-01 10:00 Asia/Shanghai");
    }

    @Test
    void theNewestOrderIsTheNewestOfAllRoutes() throws Exception {
        raise(AlertKind.ROUTE_FAILING, "a", CRITICAL, "orders", "1", "newest_order", "A-2", "newest_task", "1000");
        pass(ofSeconds(10));
        raise(AlertKind.ROUTE_FAILING, "b", CRITICAL, "orders", "1", "newest_order", "B-1", "newest_task", "900");
        pass(ofMinutes(10));

        assertThat(TEXT.body(messages.getFirst()))
                .contains("2 orders", "Newest order: A-2")
                .doesNotContain("1000");
    }

    @Test
    void anotherReceiverAndFailedDeliveriesAreOtherIncidents() throws Exception {
        raise(AlertKind.ROUTE_FAILING, "a", CRITICAL);
        pass(ofMinutes(1));
        raise(AlertKind.BACKLOG_AGE, "c", CRITICAL);
        pass(ofMinutes(1));
        raise(AlertKind.TASK_FAILED, "a", WARNING);
        pass(ofMinutes(1));

        assertThat(told()).containsExactly("critical route-failing", "critical backlog-age", "warning task-failed");
    }

    @Test
    void theDelayAfterAnOutageIsSentOnlyIfItOutlastsAQuarterOfAnHour() throws Exception {
        Alert down = raise(AlertKind.ROUTE_FAILING, "a", CRITICAL);
        pass(ofMinutes(5));
        resolve(down);
        raise(AlertKind.WORK_DELAY, "a", WARNING);
        pass(ofMinutes(14));
        assertThat(told()).containsExactly("critical route-failing", "resolved route-failing");

        pass(ofMinutes(2));
        assertThat(told()).hasSize(3).endsWith("warning work-delay");
    }

    @Test
    void aBacklogKeepsTheOutageOpen() throws Exception {
        Alert down = raise(AlertKind.ROUTE_FAILING, "a", CRITICAL);
        raise(AlertKind.BACKLOG_AGE, "a", CRITICAL);
        pass(ofMinutes(5));
        resolve(down);
        pass(ofHours(1));

        assertThat(told()).containsExactly("critical route-failing");
    }

    @Test
    void anOpenBreakerWithoutAnotherCauseIsSentAfterAWait() throws Exception {
        raise(AlertKind.RECEIVER_AWAY, "a", WARNING);
        pass(ofSeconds(190));
        assertThat(told()).isEmpty();

        pass(ofSeconds(10));
        assertThat(told()).containsExactly("warning receiver-away");
    }

    @ParameterizedTest
    @EnumSource(names = {"NOTICE", "CRITICAL"})
    void anIncidentIsResolvedOnceAtItsEndAlsoIfItsCriticalAlertsEndBefore(Severity channel) throws Exception {
        channel(channel);
        Alert down = raise(AlertKind.ROUTE_FAILING, "a", CRITICAL, "error", "HTTP 502");
        Alert oneOrder = raise(AlertKind.DELIVERY_FAILING, "a", WARNING, "orders", "1", "error", "HTTP 502");
        pass(ofMinutes(1));
        resolve(down);
        pass(ofHours(1));
        assertThat(told()).containsExactly("critical route-failing");

        resolve(oneOrder);
        pass(ofMinutes(6));
        assertThat(told()).containsExactly("critical route-failing", "resolved route-failing");
    }

    @Test
    void aShopThatIsAlsoAParticipantHasOneIncidentAndOnlyItsOwnSagas() throws Exception {
        raise(AlertKind.PARTICIPANT_FAILING, "ship", CRITICAL, "sagas", "3");
        raise(AlertKind.PARTICIPANT_FAILING, "stock", CRITICAL, "sagas", "1");
        for (String participant : List.of("ship", "stock")) {
            raise(
                    AlertKind.SAGA_HELD,
                    "of-" + participant,
                    WARNING,
                    "cause",
                    "participant-failing",
                    "participant",
                    participant);
        }
        pass(ofMinutes(1));
        raise(AlertKind.ROUTE_FAILING, "a", CRITICAL, "orders", "4");
        pass(ofMinutes(4));

        assertThat(messages).hasSize(1);
        assertThat(alerts.incidents())
                .map(incident -> incident.key().scope() + " " + incident.count().ordersText() + " "
                        + incident.evidence().stream().map(Alert::subject).toList())
                .containsExactlyInAnyOrder("shop:443 ≥ 4 [a, ship, of-ship]", "stock 1 [stock, of-stock]");
    }

    @ParameterizedTest
    @EnumSource(names = {"ROUTE_FAILING", "DELIVERY_FAILING", "DATABASE_DOWN"})
    void aNewCauseIsSentOnceItHasLastedFiveMinutes(AlertKind kind) throws Exception {
        for (String error : List.of("no connection", "HTTP 404", "HTTP 502", "HTTP 500", "HTTP 503")) {
            raise(kind, "a", CRITICAL, "error", error);
            pass(ofMinutes(4));
        }
        for (String error : List.of("HTTP 404", "no connection", "HTTP 404")) {
            raise(kind, "a", CRITICAL, "error", error);
            pass(ofMinutes(6));
        }

        assertThat(messages)
                .extracting(message -> SentAlerts.raised(message).getFirst().fact("error"))
                .containsExactly("no connection", "HTTP 404");
    }

    @Test
    void aFaultThatWasSentByItsTextIsNotSentAgainOnceItHasASentence() throws Exception {
        raise(AlertKind.ROUTE_FAILING, "a", CRITICAL, "error", "the broker refused the message");
        pass(ofMinutes(6));
        String json = ErrorText.json(Sentence.of("outcome.broker-refused"));
        raise(
                AlertKind.ROUTE_FAILING,
                "a",
                CRITICAL,
                "error",
                "the broker refused the message",
                AlertWording.sentenceFact("error"),
                json);
        pass(ofMinutes(30));

        assertThat(messages).hasSize(1);
    }

    @Test
    void aSecondPausedRouteIsSentAndLeadsItsMessage() throws Exception {
        raise(AlertKind.LANE_PAUSED, "a", CRITICAL, "error", "HTTP 400");
        pass(ofMinutes(1));
        raise(AlertKind.LANE_PAUSED, "b", CRITICAL, "error", "HTTP 400");
        pass(ofMinutes(30));

        assertThat(messages).flatMap(SentAlerts::raised).map(Alert::subject).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource({
        "TASK_FAILED, task, 100, 101, 99",
        "DISCREPANCIES_OPEN, discrepancy, 9, 10, 8",
        "DISCREPANCIES_OPEN, orders, 1, ≥ 500, 1",
        "WEBHOOKS_LOST, lost_until, 2026-03-01T01:00:00Z, 2026-03-01T02:00:00Z, 2026-03-01T01:00:00Z",
        "WEBHOOKS_REJECTED, last_lost, 2026-03-01T01:00:00Z, 2026-03-01T02:00:00Z, 2026-03-01T01:00:00Z"
    })
    void furtherMoneyIsSentAtMostHourly(AlertKind kind, String fact, String first, String further, String earlier)
            throws Exception {
        raise(kind, "a", WARNING, fact, first, "biz_id", "A-1");
        pass(ofMinutes(1));
        raise(kind, "a", WARNING, fact, further, "biz_id", "A-2");
        pass(ofMinutes(58));
        assertThat(messages).hasSize(1);
        pass(ofMinutes(2));
        assertThat(messages).hasSize(2);

        raise(kind, "a", WARNING, fact, earlier, "biz_id", "A-0");
        pass(ofHours(3));
        assertThat(messages).as("after an operator has dealt with the newest").hasSize(2);
    }

    @Test
    void deadLettersOfOneDefinitionAreCountedByOrder() throws Exception {
        raise(AlertKind.SAGA_DEAD_LETTER, "s1:1", CRITICAL, "definition", "checkout", "biz_id", "A-1");
        raise(AlertKind.SAGA_HELD, "row 1", CRITICAL, "saga", "checkout", "biz_id", "A-1");
        pass(ofMinutes(1));
        raise(AlertKind.SAGA_DEAD_LETTER, "s2:1", CRITICAL, "definition", "checkout", "biz_id", "A-2");
        pass(ofHours(3));

        assertThat(messages)
                .map(TEXT::title)
                .containsExactly(
                        "Tallygate CRITICAL: 1 alert - Decision needed for checkout: stopped sagas (1 order)",
                        "Tallygate CRITICAL: 1 alert - Decision needed for checkout: stopped sagas (2 orders)");
    }

    @Test
    void anAlertInSeveralIncidentsIsResolvedWithTheLast() throws Exception {
        Alert whole = raise(AlertKind.DISCREPANCIES_OPEN, "reconcile", WARNING);
        Alert old = whole.withFact("account", "stripe").withFact("discrepancy_kind", "bank-miss");
        Alert fresh = old.withFact("discrepancy_kind", "paid-twice");
        for (List<Alert> parts : List.of(List.of(old), List.of(old, fresh), List.of(fresh), List.<Alert>of())) {
            alerts.divide(AlertKind.DISCREPANCIES_OPEN, "reconcile", parts);
            pass(ofMinutes(6));
        }

        assertThat(told())
                .containsExactly(
                        "warning discrepancies-open", "warning discrepancies-open", "", "resolved discrepancies-open");
        assertThat(TEXT.title(messages.get(2)))
                .isEqualTo("Tallygate: 1 resolved - was: Decision needed for stripe: bank-miss"
                        + " - still open: Decision needed for stripe: paid-twice");
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"DATABASE_DOWN", "CALLBACKS_NOT_STORED", "BOOKING_STALLED"})
    void aDatabaseFaultDelaysNoIncidentAndExplainsOnlyWhatItCauses(AlertKind kind) throws Exception {
        Alert down = raise(AlertKind.DATABASE_DOWN, "database", CRITICAL);
        pass(ofMinutes(1));
        resolve(down);
        raise(kind, "a", CRITICAL);
        pass(kind.minAge().plusSeconds(40));

        boolean isEvidence = List.of(
                        "job-stale",
                        "clock-skew",
                        "clock-stops-work",
                        "backlog-age",
                        "work-delay",
                        "gap-found",
                        "no-traffic")
                .contains(kind.code());
        assertThat(messages)
                .flatMap(SentAlerts::raised)
                .map(Alert::kind)
                .isEqualTo(isEvidence ? List.of("database-down") : List.of("database-down", kind.code()));
        assertThat(alerts.hasSentAll()).isTrue();

        pass(ofMinutes(16));
        assertThat(messages)
                .as("once it has outlasted the fault")
                .flatMap(SentAlerts::raised)
                .map(Alert::kind)
                .containsExactly("database-down", kind.code());
    }

    @ParameterizedTest
    @EnumSource(names = {"DATABASE_DOWN", "PROXY_NOT_TRUSTED", "ENDPOINT_UNREACHABLE"})
    void recoveriesFromAnOutagesTimeAreItsEvidenceAlsoAfterItsEnd(AlertKind kind) throws Exception {
        Alert down = raise(kind, "x", CRITICAL, "endpoints", "stripe, alipay");
        pass(ofMinutes(10));
        resolve(down);
        Instant repaired = now();
        pass(ofHours(1));
        raise(AlertKind.GAP_FOUND, "stripe", WARNING, "last_lost", repaired.toString());
        pass(ofMinutes(20));
        assertThat(told()).containsExactly("critical " + kind.code(), "resolved " + kind.code());
        assertThat(TEXT.body(messages.getLast()))
                .contains("From 2026-03-01 10:00 Asia/Shanghai to 2026-03-01 10:10 Asia/Shanghai.", "still missing");

        raise(AlertKind.GAP_FOUND, "stripe", WARNING, "last_lost", now().toString());
        pass(ofMinutes(1));
        assertThat(told()).hasSize(3).endsWith("warning gap-found");
    }

    @Test
    void webhooksThatTheDatabaseHasLostDoNotWaitForItsIncident() throws Exception {
        Alert down = raise(AlertKind.DATABASE_DOWN, "database", CRITICAL);
        pass(ofMinutes(1));
        resolve(down);
        raise(AlertKind.WEBHOOKS_LOST, "stripe", CRITICAL);
        pass(ofSeconds(20));

        assertThat(told()).containsExactly("critical database-down", "critical webhooks-lost");
    }

    @Test
    void aFailingUrlCoversOnlyItsOwnEndpointsAndTakesTheirOrders() throws Exception {
        raise(AlertKind.ENDPOINT_UNREACHABLE, "public-url", CRITICAL, "endpoints", "stripe");
        raise(AlertKind.GAP_FOUND, "stripe", CRITICAL, "orders", "4", "amount", "20.00 EUR");
        raise(AlertKind.GAP_FOUND, "alipay", WARNING, "orders", "3");
        pass(ofMinutes(1));

        assertThat(messages)
                .map(TEXT::title)
                .containsExactly(
                        "Tallygate CRITICAL: 2 alerts - Webhooks fail on the way to stripe (4 orders, EUR 20.00);"
                                + " Webhooks of account alipay are missing (3 orders)");
    }

    @Test
    void aProvidersFailingApiIsNotTheShopsFault() throws Exception {
        raise(AlertKind.PROVIDER_NOT_ASKED, "stripe", WARNING);
        raise(AlertKind.ROUTE_FAILING, "tallygate:confirm", CRITICAL, "error", "HTTP 500");
        alerts.raise(
                Incidents.explainedBy(AlertKind.PROVIDER_NOT_ASKED, alert(AlertKind.JOB_STALE, "gap-check", WARNING)));
        pass(ofMinutes(30));

        assertThat(told()).containsExactly("critical provider-not-asked");
        assertThat(messages.getFirst().incidents().getFirst().evidence()).hasSize(3);
    }

    @Test
    void aWrongClockIsOneIncidentAtTheReceiverAndTheEndpoint() throws Exception {
        String error = "HTTP 401 (empty); the receiver's clock and the gateway's differ by 7 min, so check NTP";
        Alert refused = raise(AlertKind.ROUTE_FAILING, "a", CRITICAL, "error", error);
        pass(ofMinutes(2));
        resolve(refused);
        raise(AlertKind.ENDPOINT_REFUSES_EVERYTHING, "stripe", CRITICAL, "reason", "timestamp-expired");
        pass(ofMinutes(10));
        raise(AlertKind.GAP_FOUND, "stripe", CRITICAL);
        pass(ofMinutes(30));

        assertThat(told()).containsExactly("critical route-failing");
    }
}
