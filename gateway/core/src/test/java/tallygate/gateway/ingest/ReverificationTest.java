package tallygate.gateway.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tallygate.callback.CallbackResponse;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.ingest.commit.IntakeRig;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.task.intake.RejectedRequest;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.Rejection;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Requests rejected for a missing key are accepted, as of their arrival time, once it is configured. */
class ReverificationTest {
    private static final Actor ANNA = new Actor("anna", "cli");

    private final IntakeRig rig = new IntakeRig();
    private final Reverification reverification = rig.intake.reverification();
    private final List<Instant> verifiedAt = new ArrayList<>();

    @BeforeEach
    void start() {
        rig.intake.start();
    }

    @AfterEach
    void end() throws InterruptedException {
        rig.intake.drain(Duration.ofSeconds(5));
    }

    private long kept(String body) {
        Rejection rejection = new Rejection(
                "shop",
                "text",
                Reason.SIGNATURE_MISMATCH,
                "no key matches",
                rig.clock.instant(),
                Duration.ofDays(35),
                IntakeRig.request("POST", "/callbacks/shop", body));
        RejectedStore.StoreResult kept = rig.store
                .record(List.of(rejection), new RejectedStore.Quotas(10, 10))
                .getFirst();
        return ((RejectedStore.StoreResult.Stored) kept).id();
    }

    /** Adds the missing key, so that the rejected requests verify. */
    private void fixKey() {
        TextProvider text = new TextProvider(false);
        BoundProvider fixed = new BoundProvider() {
            @Override
            public VerificationResult judge(RawRequest request, Optional<Instant> at) {
                verifiedAt.add(at.orElseThrow());
                String body = new String(request.body(), java.nio.charset.StandardCharsets.UTF_8);
                return text.judge(IntakeRig.request("POST", request.target(), body.replace("forged ", "")), at);
            }

            @Override
            public CallbackResponse tryAgain() {
                return text.tryAgain();
            }

            @Override
            public boolean isSlow() {
                return false;
            }
        };
        rig.intake.replace(new EndpointTable(List.of(new Endpoint(
                "shop",
                "shop",
                "text",
                EventRouting.to("orders", false, false),
                fixed,
                Set.of("POST"),
                List.of(),
                IpAllowList.everyone(),
                Integer.MAX_VALUE,
                Set.of()))));
    }

    private String result(long id) {
        return rig.store.find(id).map(RejectedRequest::result).orElseThrow();
    }

    private double counted(String result) {
        return rig.count("tallygate.rejected.verified", "endpoint", "shop", "result", result);
    }

    @Test
    void storesValidRequestAsOfItsArrival() throws InterruptedException {
        Instant arrival = rig.clock.instant();
        long id = kept("forged evt_1 100 paid-1");
        fixKey();
        rig.clock.tick(Duration.ofDays(3));
        ReverificationResult verified = reverification.verify(id, ANNA);
        assertThat(verifiedAt).containsExactly(arrival);
        assertThat(rig.rows()).singleElement().satisfies(row -> {
            assertThat(row.eventId()).isEqualTo("evt_1");
            assertThat(verified).isEqualTo(new ReverificationResult.Taken(List.of(row.id())));
            assertThat(result(id)).isEqualTo("genuine task=" + row.id().value());
        });
        assertThat(counted("genuine")).isEqualTo(1);
    }

    @Test
    void verifyingTwiceStoresOnce() throws InterruptedException {
        long id = kept("forged evt_1 100");
        fixKey();
        reverification.verify(id, ANNA);
        String first = result(id);
        assertThat(reverification.verify(id, ANNA)).isEqualTo(new ReverificationResult.TakenBefore(first));
        assertThat(rig.rows()).hasSize(1);
        assertThat(verifiedAt).hasSize(1);
    }

    @Test
    void deduplicatesAgainstProviderRedelivery() throws InterruptedException {
        long id = kept("forged evt_1 100");
        fixKey();
        Exchange late = rig.post("evt_1 100");
        org.awaitility.Awaitility.await().atMost(Duration.ofSeconds(10)).until(late::isAcknowledged);
        assertThat(reverification.verify(id, ANNA)).isInstanceOf(ReverificationResult.Taken.class);
        assertThat(rig.rows()).hasSize(1);
        assertThat(result(id))
                .startsWith("genuine task=" + rig.rows().getFirst().id().value());
    }

    @Test
    void recordsRepeatedRejection() throws InterruptedException {
        long id = kept("forged evt_1 100");
        assertThat(reverification.verify(id, ANNA)).isInstanceOf(ReverificationResult.Refused.class);
        assertThat(result(id)).isEqualTo("signature-mismatch");
        assertThat(rig.rows()).isEmpty();
        assertThat(counted("refused")).isEqualTo(1);
        fixKey();
        assertThat(reverification.verify(id, ANNA)).isInstanceOf(ReverificationResult.Taken.class);
    }

    @Test
    void canBeRetriedAfterStoreFailure() throws InterruptedException {
        long id = kept("forged evt_1 100");
        fixKey();
        Optional<NodeIdentity> identity = rig.identity;
        rig.identity = Optional.empty();
        assertThat(reverification.verify(id, ANNA)).isInstanceOf(ReverificationResult.NotStored.class);
        assertThat(result(id)).isEmpty();
        rig.identity = identity;
        assertThat(reverification.verify(id, ANNA)).isInstanceOf(ReverificationResult.Taken.class);
    }

    @Test
    void verifiesNewestFirstAndSkipsAccepted() throws InterruptedException {
        long first = kept("forged evt_1 100");
        long second = kept("forged evt_2 200");
        long hopeless = kept("unsigned");
        fixKey();
        reverification.verify(first, ANNA);
        Map<Long, ReverificationResult> results = reverification.verifyAll("shop", Optional.empty(), 50, ANNA);
        assertThat(results.keySet()).containsExactly(hopeless, second);
        assertThat(results.get(second)).isInstanceOf(ReverificationResult.Taken.class);
        assertThat(results.get(hopeless)).isInstanceOf(ReverificationResult.Refused.class);
        assertThat(reverification.verifyAll("shop", Optional.of(Reason.DECRYPT_FAILED), 50, ANNA))
                .isEmpty();
    }

    @Test
    void reportsRemovedEndpointAndKeepsRequest() throws InterruptedException {
        long id = kept("forged evt_1 100");
        rig.intake.replace(new EndpointTable(List.of(IntakeRig.endpoint("other"))));
        assertThat(reverification.verify(id, ANNA)).isInstanceOf(ReverificationResult.Impossible.class);
        assertThat(reverification.verify(4_711, ANNA)).isInstanceOf(ReverificationResult.Impossible.class);
        assertThat(result(id)).isEmpty();
    }
}
