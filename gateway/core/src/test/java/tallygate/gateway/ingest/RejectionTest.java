package tallygate.gateway.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.config.value.Cidr;
import tallygate.gateway.ingest.commit.IngestMetrics;
import tallygate.gateway.ingest.commit.IntakeRig;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.ingest.rejection.RejectionRecorder;
import tallygate.gateway.task.InMemoryStore;
import tallygate.gateway.task.intake.RejectedRequest;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.Rejection;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.trace.Spans;
import tallygate.signature.Reason;

class RejectionTest {
    private final IntakeRig rig = new IntakeRig();

    @Test
    @Tag("O-097")
    void rejectsAndRecordsForgery() throws InterruptedException {
        rig.intake.start();
        Exchange exchange = rig.post("forged and more");
        rig.intake.drain(Duration.ofSeconds(5));
        assertThat(exchange.status()).isEqualTo(401);
        assertThat(exchange.body()).isEqualTo("failure");
        assertThat(rig.rows()).isEmpty();
        List<RejectedRequest> kept = rig.store.list("shop", Long.MAX_VALUE, 10);
        assertThat(kept).hasSize(1);
        Rejection rejection = kept.getFirst().rejection();
        assertThat(rejection.reason()).isEqualTo(Reason.SIGNATURE_MISMATCH);
        assertThat(rejection.arrivedAt()).isEqualTo(rig.clock.instant());
        assertThat(rejection.request().body())
                .isEqualTo("forged and more".getBytes(java.nio.charset.StandardCharsets.UTF_8));
        assertThat(rig.count("tallygate.verify.failures", "endpoint", "shop", "reason", "signature-mismatch"))
                .isEqualTo(1);
    }

    @Test
    void rejectsProbeWithoutRecording() throws InterruptedException {
        rig.intake.start();
        Exchange probe = rig.post("probe evt_1");
        rig.intake.drain(Duration.ofSeconds(5));
        assertThat(probe.status()).isEqualTo(401);
        assertThat(rig.rows()).isEmpty();
        assertThat(rig.store.list("", Long.MAX_VALUE, 10)).isEmpty();
    }

    @Test
    @Tag("T-03")
    void aForgeryDoesNotTakeAnEventsId() {
        rig.deliver("forged evt_1 100");
        rig.deliver("probe evt_1 100");
        assertThat(rig.deliver("evt_1 100").isAcknowledged()).isTrue();
        assertThat(rig.workers.given).hasSize(1);
    }

    @Test
    @Tag("T-37")
    void recordsForgeriesThroughBoundedQueue() {
        for (int i = 0; i < 5_000; i++) {
            assertThat(rig.post("forged " + i).status()).isEqualTo(401);
            rig.clock.tick(Duration.ofMillis(50)); // below the rate limit
        }
        assertThat(rig.count("tallygate.rejected.dropped"))
                .isEqualTo(5_000 - RejectionLimits.standard().queueRows());
    }

    /** Twenty-five forgeries to each genuine callback: none of those waits for them, is lost, or reaches the table with them. */
    @Test
    @Tag("T-37")
    void storesValidCallbacksDuringForgeryFlood() {
        for (int i = 0; i < 200; i++) {
            for (int forgery = 0; forgery < 25; forgery++) {
                assertThat(rig.post("forged evt_" + i + " 100").status()).isEqualTo(401);
            }
            assertThat(rig.deliver("evt_" + i + " 100").isAcknowledged()).isTrue();
        }
        assertThat(rig.rows()).hasSize(200);
    }

    @Test
    @Tag("T-37")
    void skipsRecordingForSenderOverQuota() {
        InMemoryStore store = new InMemoryStore(rig.clock);
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        RejectionLimits limits = new RejectionLimits(
                100,
                1 << 20,
                Duration.ofDays(1),
                new RejectedStore.Quotas(1, 1),
                new RejectionLimits.Alarm(10, Duration.ZERO),
                RejectionLimits.Rates.standard());
        RejectionRecorder refusals =
                new RejectionRecorder(store, limits, IngestMetrics.in(meters, Spans.NONE), rig.clock);
        assertThat(refusals.write(List.of(rejection(), rejection()))).isTrue();
        refusals.record(rejection());
        assertThat(meters.get("tallygate.rejected.dropped").counter().count()).isEqualTo(1);
        rig.clock.tick(Duration.ofMinutes(2));
        refusals.record(rejection());
        assertThat(meters.get("tallygate.rejected.dropped").counter().count()).isEqualTo(1);
    }

    @Test
    @Tag("T-09")
    void rejectsUnlistedAddressBeforeVerifying() throws InterruptedException {
        rig.intake.start();
        rig.intake.replace(new EndpointTable(List.of(allowing(List.of("198.51.100.0/24")))));
        assertThat(rig.post("evt_1 100").status()).isEqualTo(401);
        assertThat(rig.post("bug").status()).isEqualTo(401);
        rig.intake.drain(Duration.ofSeconds(5));
        assertThat(rig.rows()).isEmpty();
        assertThat(rig.store.list("shop", Long.MAX_VALUE, 10))
                .extracting(r -> r.rejection().reason())
                .containsExactly(Reason.CONFIG, Reason.CONFIG);
    }

    @Test
    @Tag("T-09")
    void verifiesListedAddress() {
        rig.intake.replace(new EndpointTable(List.of(allowing(List.of("203.0.113.0/29", "2001:db8::/32")))));
        assertThat(rig.deliver("evt_1 100").isAcknowledged()).isTrue();
    }

    @Test
    @Tag("T-09")
    void enforcesClientCertificateNames() {
        Endpoint plain = IntakeRig.endpoint("shop");
        rig.intake.replace(new EndpointTable(List.of(new Endpoint(
                plain.name(),
                plain.account(),
                plain.provider(),
                plain.routing(),
                plain.bound(),
                plain.methods(),
                plain.aliases(),
                plain.allowed(),
                Integer.MAX_VALUE,
                Set.of("callbacks.provider.example")))));
        for (List<String> others : List.of(List.<String>of(), List.of("evil.example"))) {
            Exchange exchange = new Exchange().named(others);
            rig.intake.handle(IntakeRig.request("POST", "/callbacks/shop", "evt_1 100"), exchange);
            assertThat(exchange.status()).isEqualTo(401);
        }
        Exchange exchange = new Exchange().named(List.of("x.example", "callbacks.provider.example"));
        rig.intake.handle(IntakeRig.request("POST", "/callbacks/shop", "evt_1 100"), exchange);
        rig.work();
        assertThat(exchange.isAcknowledged()).isTrue();
        assertThat(rig.rows()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.255.0.1, true",
        "10.0.0.0/8, 11.0.0.1, false",
        "10.0.0.128/25, 10.0.0.127, false",
        "10.0.0.128/25, 10.0.0.128, true",
        "192.0.2.1, 192.0.2.1, true",
        "192.0.2.1, 192.0.2.2, false",
        "0.0.0.0/0, 8.8.8.8, true",
        "0.0.0.0/0, 2001:db8::1, false",
        "2001:db8::/33, 2001:db8:7fff::1, true",
        "2001:db8::/33, 2001:db8:8000::1, false",
        "10.0.0.0/8, ::ffff:10.1.2.3, true",
        "10.0.0.0/8, localhost, false",
        "10.0.0.0/8, '', false"
    })
    void matchesAddressesByCidrPrefix(String block, String address, boolean isAdmitted) {
        assertThat(new IpAllowList(List.of(Cidr.parse(block))).admits(address)).isEqualTo(isAdmitted);
        assertThat(IpAllowList.everyone().admits(address)).isTrue();
    }

    private static Endpoint allowing(List<String> ranges) {
        Endpoint plain = IntakeRig.endpoint("shop");
        return new Endpoint(
                "shop",
                "shop",
                "text",
                EventRouting.to("orders", false, false),
                plain.bound(),
                Set.of("POST"),
                List.of(),
                new IpAllowList(ranges.stream().map(Cidr::parse).toList()),
                Integer.MAX_VALUE,
                Set.of());
    }

    private Rejection rejection() {
        return new Rejection(
                "shop",
                "text",
                Reason.SIGNATURE_MISMATCH,
                "no key matches",
                rig.clock.instant(),
                Duration.ofDays(1),
                IntakeRig.request("POST", "/callbacks/shop", "forged"));
    }
}
