package tallygate.gateway.bootstrap;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import tallygate.callback.CallbackResponse;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.alert.LoggedAlerts;
import tallygate.gateway.database.Database;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.EndpointService;
import tallygate.gateway.ingest.commit.IngestLimits;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.IpAllowList;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.ingest.keys.KeyExpiryMonitor;
import tallygate.gateway.ingest.keys.KeyService;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.intake.DuplicateStore;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.Rejection;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** An endpoint {@code shop} that rejects everything until its key is fixed, with its operator services. */
public final class RefusingEndpoint implements BoundProvider, AutoCloseable {
    private static final CallbackResponse NO = CallbackResponse.of(401, "text/plain", "failure");

    private final Database stores;
    private final KeyService keyService;
    private final CallbackIntake intake;
    private volatile boolean isPutRight;

    /** @param others endpoints beside it */
    public RefusingEndpoint(Database stores, TaskIds ids, Clock clock, List<Endpoint> others) {
        this.stores = stores;
        var alerts = new LoggedAlerts();
        var meters = new SimpleMeterRegistry();

        Endpoint shop = new Endpoint(
                "shop",
                "shop",
                "text",
                EventRouting.to("orders", false, false),
                this,
                Set.of("POST"),
                List.of(),
                IpAllowList.everyone(),
                Integer.MAX_VALUE,
                Set.of());
        List<Endpoint> all = new ArrayList<>(others);
        all.add(shop);
        intake = new CallbackIntake(
                () -> LedgerStoreRig.intake(stores.connections(), "writer", ids::next),
                stores.rejected(),
                DuplicateStore.NONE,
                new DeferredHandOver(),
                () -> Optional.of(new NodeIdentity(ids, 7)),
                CertificateRequests.NONE,
                new RuntimeContext(clock, System::nanoTime, new SplittableRandom(1), meters).with(alerts),
                IngestLimits.standard(),
                RejectionLimits.standard(),
                new EndpointTable(all));
        intake.start();
        keyService =
                new KeyService(intake, stores.admin(), stores.rejected(), new KeyExpiryMonitor(clock, alerts, meters));
    }

    public EndpointService endpoints() {
        return intake.endpointService(stores.admin());
    }

    public void reload() {
        intake.replace(intake.table());
    }

    public KeyService keyService() {
        return keyService;
    }

    public void putRight(boolean isRight) {
        isPutRight = isRight;
    }

    /** A refused request, kept. */
    public long refused(String body, Instant at) {
        RawRequest request = new RawRequest(
                "POST",
                "https",
                "pay.example",
                "/callbacks/shop",
                List.of(),
                body.getBytes(StandardCharsets.UTF_8),
                "203.0.113.7");
        Rejection rejection = new Rejection(
                "shop", "text", Reason.SIGNATURE_MISMATCH, "no key matches", at, Duration.ofDays(35), request);
        RejectedStore.StoreResult kept = stores.rejected()
                .record(List.of(rejection), new RejectedStore.Quotas(1_000, 1_000))
                .getFirst();
        return ((RejectedStore.StoreResult.Stored) kept).id();
    }

    @Override
    public VerificationResult judge(RawRequest request, Optional<Instant> at) {
        return isPutRight
                ? new VerificationResult.Genuine(
                        List.of(), "", "key-1", CallbackResponse.of(200, "text/plain", "stored"))
                : new VerificationResult.Refused(Reason.SIGNATURE_MISMATCH, "no key matches", NO);
    }

    @Override
    public List<Finding> explain(RawRequest request, Optional<Instant> at) {
        return List.of(new Finding(Finding.Cause.BODY_ALTERED, "it fits 21 bytes, 22 <b>came</b>"));
    }

    @Override
    public CallbackResponse tryAgain() {
        return CallbackResponse.of(503, "text/plain", "again");
    }

    @Override
    public boolean isSlow() {
        return false;
    }

    @Override
    public void close() {

        try {
            intake.drain(Duration.ofSeconds(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
