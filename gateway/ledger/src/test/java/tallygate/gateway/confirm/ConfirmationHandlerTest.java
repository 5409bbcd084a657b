package tallygate.gateway.confirm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Cause;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.OutboundAnswer;
import tallygate.callback.outbound.OutboundAnswer.Answered;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Credentials.Value;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.catalog.Providers;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.RecordingAlerts;
import tallygate.gateway.ingest.commit.IngestLimits;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.provider.ProviderClient;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.InMemoryStore;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.intake.DuplicateStore;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.Opening;
import tallygate.signature.RawRequest;

/** Confirms unsigned notifications against a scripted provider and an in-memory store. */
class ConfirmationHandlerTest {
    private static final Instant START = Instant.parse("2026-11-30T12:00:00Z");
    private final FakeClock clock = new FakeClock();
    private final InMemoryStore store = new InMemoryStore(clock);
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Queue<OutboundAnswer> answers = new ArrayDeque<>();
    private final Alerts recordingAlerts = new RecordingAlerts();
    private final CallbackIntake intake = intake();
    private final ConfirmationHandler confirmer = confirmer("live_key");
    private int inquiries;
    private Instant opening = Instant.EPOCH;

    private static final class FakeClock extends Clock {
        private Instant now = START;

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }

    private CallbackIntake intake() {
        HandOver nobody = new HandOver() {
            @Override
            public boolean reserve(String route) {
                return false;
            }

            @Override
            public void release(String route) {}

            @Override
            public void give(List<LeasedTask> tasks, Duration heldFor) {}
        };
        CallbackIntake made = new CallbackIntake(
                () -> store,
                store,
                DuplicateStore.NONE,
                nobody,
                () -> Optional.of(new NodeIdentity(new TaskIds(1, 0, clock), 7)),
                CertificateRequests.NONE,
                new RuntimeContext(clock, System::nanoTime, new SplittableRandom(1), meters).with(recordingAlerts),
                IngestLimits.standard(),
                RejectionLimits.standard(),
                new EndpointTable(List.of()));
        made.start();
        return made;
    }

    private ConfirmationHandler confirmer(String apiKey) {
        Map<String, Value> keys = apiKey.isEmpty() ? Map.of() : Map.of("api-key", new Value.Text(apiKey));
        var bound = (Binding.Bound) Providers.builtIn().bind("mollie-legacy", "mollie", new Credentials(keys));
        Endpoint endpoint = new Endpoint(
                "mollie",
                "acc",
                "mollie-legacy",
                EventRouting.to("orders", false, false),
                bound.provider(),
                Set.of("POST"),
                List.of(),
                IpAllowList.everyone(),
                Integer.MAX_VALUE,
                Set.of());
        return new ConfirmationHandler(
                name -> name.equals("mollie") ? Optional.of(endpoint) : Optional.empty(),
                intake.confirmedEventWriter(),
                new ProviderClient(
                        new QueryTools(
                                _ -> {
                                    inquiries++;
                                    return answers.remove();
                                },
                                clock,
                                new SplittableRandom(1)),
                        recordingAlerts),
                (_, _) -> Opening.stated(opening),
                new OlderRefunds((_, _) -> Set.of(), _ -> {}),
                (_, _) -> {},
                meters);
    }

    @AfterEach
    void stop() throws InterruptedException {
        intake.drain(Duration.ofSeconds(1));
    }

    private static OutboundAnswer paid(String status) {
        return new Answered(
                200,
                List.of(),
                ("{\"id\":\"tr_1\",\"status\":\"" + status + "\",\"amount\":{\"value\":\"1.00\","
                                + "\"currency\":\"EUR\"},\"createdAt\":\"2026-11-30T10:00:00Z\"}")
                        .getBytes(StandardCharsets.UTF_8));
    }

    private static OutboundAnswer status(int status) {
        return new Answered(status, List.of(), new byte[0]);
    }

    private static Delivery hint(String endpoint, int attempt, Instant receivedAt) {
        byte[] body = "id=tr_1".getBytes(StandardCharsets.UTF_8);
        return new Delivery(
                1,
                "acc",
                endpoint,
                "mollie-legacy",
                "tallygate:confirm",
                "hint",
                "",
                "hint:tr_1:9",
                "hint",
                "",
                OptionalLong.empty(),
                "",
                attempt,
                attempt,
                receivedAt,
                "key",
                "",
                new RawRequest("POST", "https", "h", "/callbacks/mollie", List.of(), body, ""),
                body,
                Optional.empty(),
                "",
                false);
    }

    private Outcome handle(int attempt) throws InterruptedException {
        return confirmer.handle(hint("mollie", attempt, clock.instant()));
    }

    private double counted(String result) {
        var counter =
                meters.find("tallygate.confirmations").tag("result", result).counter();
        return counter == null ? 0 : counter.count();
    }

    @Test
    void storesConfirmedEventWithEffectOnEndpointRoute() throws InterruptedException {
        answers.add(paid("paid"));
        assertThat(handle(1)).isInstanceOf(Outcome.Done.class);
        TaskRow row = store.rows().getFirst();
        assertThat(row.eventId()).isEqualTo("tr_1:paid");
        assertThat(row.route()).isEqualTo("orders");
        assertThat(row.source()).isEqualTo("acc");
        assertThat(row.effectKey()).isEqualTo("acc:paid:tr_1");
        assertThat(counted("confirmed")).isEqualTo(1);
    }

    private static OutboundAnswer paidAt(Duration before, String refunds) {
        return new Answered(
                200,
                List.of(),
                ("{\"id\":\"tr_1\",\"status\":\"paid\",\"amount\":{\"value\":\"1.00\",\"currency\":\"EUR\"},\"paidAt\":\""
                                + START.minus(before) + "\",\"_embedded\":{\"refunds\":[" + refunds + "]}}")
                        .getBytes(StandardCharsets.UTF_8));
    }

    private List<String> news() {
        return store.rows().stream()
                .filter(row -> !row.effectKey().startsWith(EffectKeys.ignoredScope("acc")))
                .map(TaskRow::eventId)
                .toList();
    }

    @Test
    void aRefundDoesNotDeliverItsPaymentFromBeforeTheOpening() throws InterruptedException {
        opening = START.minusSeconds(60);
        answers.add(paidAt(
                Duration.ofHours(2),
                "{\"id\":\"re_1\",\"status\":\"refunded\",\"amount\":{\"value\":\"0.40\",\"currency\":\"EUR\"},"
                        + "\"createdAt\":\"" + START + "\"}"));
        handle(1);
        assertThat(news()).containsExactly("re_1:refunded");
        assertThat(store.rows()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"PT2H, true", "P20D, false"})
    void aPaymentFromBeforeTheOpeningIsNewsOnlyIfItCanHaveCausedTheNotification(Duration age, boolean isNews)
            throws InterruptedException {
        opening = START.minusSeconds(60);
        answers.add(paidAt(age, ""));
        handle(1);
        assertThat(news()).hasSize(isNews ? 1 : 0);
    }

    @Test
    void storesEachStateOnce() throws InterruptedException {
        for (String state : List.of("open", "open", "paid", "open", "paid")) {
            answers.add(paid(state));
            assertThat(handle(1)).isInstanceOf(Outcome.Done.class);
            clock.now = clock.now.plusSeconds(60);
        }
        assertThat(store.rows()).extracting(TaskRow::eventId).containsExactlyInAnyOrder("tr_1:open", "tr_1:paid");
    }

    @Test
    void queriesUnknownIdTwiceAndLeavesTheRestToOneFollowUp() throws InterruptedException {
        byte[] error =
                "{\"status\":404,\"detail\":\"No payment exists with token tr_1.\"}".getBytes(StandardCharsets.UTF_8);
        answers.addAll(Collections.nCopies(3, new Answered(404, List.of(), error)));
        assertThat(handle(1))
                .isInstanceOfSatisfying(
                        Outcome.Park.class, park -> assertThat(park.delay()).isEqualTo(ProviderClient.UNKNOWN_PAUSE));
        assertThat(handle(2)).isInstanceOf(Outcome.Done.class);
        assertThat(counted("unknown-id")).isEqualTo(1);
        // The node has died before it stored that outcome.
        assertThat(handle(3)).isInstanceOf(Outcome.Done.class);
        assertThat(store.rows())
                .extracting(TaskRow::route, TaskRow::eventType, TaskRow::effectKey)
                .containsExactly(tuple("tallygate:confirm", "unknown-id", ""));
    }

    @ParameterizedTest
    @CsvSource({"500, Retry", "429, Retry", "401, Misconfigured", "403, Misconfigured", "404, Misconfigured"})
    void retriesFailedInquiryWithoutStoring(int status, String outcome) throws InterruptedException {
        answers.add(status(status));
        Outcome first = handle(1);
        assertThat(first.getClass().getSimpleName()).isEqualTo(outcome);
        assertThat(store.rows()).isEmpty();
        assertThat(raisesCriticalAlert(first)).isEqualTo(outcome.equals("Misconfigured"));
        answers.add(paid("paid"));
        assertThat(handle(2)).isInstanceOf(Outcome.Done.class);
    }

    /** The alert follows from the task's stored error. */
    private static boolean raisesCriticalAlert(Outcome outcome) {
        return outcome instanceof Outcome.Misconfigured(Sentence error) && error.is(Cause.QUERY_REFUSED);
    }

    @Test
    void waitsIfCredentialsOrEndpointAreMissing() throws InterruptedException {
        assertThat(confirmer("").handle(hint("mollie", 1, START)))
                .matches(ConfirmationHandlerTest::raisesCriticalAlert);
        assertThat(confirmer.handle(hint("gone", 1, START))).isInstanceOf(Outcome.Misconfigured.class);
        assertThat(inquiries).isZero();
    }

    @Test
    void inquiryCoversOnlyEarlierNotifications() throws InterruptedException {
        Instant came = clock.instant();
        clock.now = came.plusSeconds(10);
        answers.add(paid("paid"));
        assertThat(confirmer.handle(hint("mollie", 1, came))).isInstanceOf(Outcome.Done.class);
        assertThat(confirmer.handle(hint("mollie", 1, came.plusSeconds(1)))).isInstanceOf(Outcome.Done.class);
        assertThat(inquiries).isEqualTo(1);
        assertThat(counted("shared")).isEqualTo(1);
        // It arrived within the window before the inquiry, so that response may not cover it.
        answers.add(paid("paid"));
        confirmer.handle(hint("mollie", 1, came.plusSeconds(9)));
        assertThat(inquiries).isEqualTo(2);
    }

    @Test
    void failedInquiryCoversNoOtherNotification() throws InterruptedException {
        Instant came = clock.instant();
        clock.now = came.plusSeconds(10);
        answers.add(status(500));
        answers.add(paid("paid"));
        confirmer.handle(hint("mollie", 1, came));
        assertThat(confirmer.handle(hint("mollie", 1, came))).isInstanceOf(Outcome.Done.class);
        assertThat(inquiries).isEqualTo(2);
    }

    @Test
    void rateLimitsInquiries() throws InterruptedException {
        int parked = 0;
        for (int i = 0; i < 200; i++) {
            answers.clear();
            answers.add(status(500));
            parked += handle(1) instanceof Outcome.Park ? 1 : 0;
        }
        assertThat(inquiries).isBetween(10, 40);
        assertThat(parked).isEqualTo(200 - inquiries);
        clock.now = clock.now.plusSeconds(2);
        assertThat(handle(1)).isInstanceOf(Outcome.Retry.class);
    }
}
