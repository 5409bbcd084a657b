package tallygate.gateway.ingest.keys;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.offline.VerificationReport;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.ingest.Reverification;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.intake.RejectedRequest;
import tallygate.gateway.task.intake.RejectedStore;

/**
 * Operator actions on keys and rejected requests: explain, reverify, test candidate keys and list what a key signed.
 * Also checks key expiry.
 */
public final class KeyService {

    private final Reverification reverification;
    private final KeyTrial trial;
    private final RejectedStore rejected;
    private final Supplier<EndpointTable> live;
    private final KeyExpiryMonitor expiryMonitor;

    public KeyService(CallbackIntake intake, AdminStore tasks, RejectedStore rejected, KeyExpiryMonitor expiryMonitor) {
        this.reverification = intake.reverification();
        this.trial = new KeyTrial(tasks, rejected);
        this.rejected = rejected;
        this.live = intake::table;
        this.expiryMonitor = expiryMonitor;
    }

    /** Raises or resolves the alerts for expiring keys. */
    public void checkExpiry() {
        expiryMonitor.check(live.get());
    }

    /** By endpoint name. */
    private Map<String, BoundProvider> bound() {
        Map<String, BoundProvider> bound = new LinkedHashMap<>();
        live.get().endpoints().forEach(endpoint -> bound.put(endpoint.name(), endpoint.bound()));
        return bound;
    }

    public List<String> endpoints() {
        return live.get().endpoints().stream().map(Endpoint::name).toList();
    }

    public Reverification reverification() {
        return reverification;
    }

    public RejectedStore rejected() {
        return rejected;
    }

    /** The keys that an endpoint holds now, without their material; empty when there is no such endpoint. */
    public Optional<List<HeldKey>> keys(String endpoint) {
        return Optional.ofNullable(bound().get(endpoint)).map(BoundProvider::keys);
    }

    /**
     * Verifies a stored request with the current keys and returns the JSON diagnosis of {@code tallygate verify}.
     * Empty if the request or its endpoint no longer exists.
     */
    public Optional<String> explain(long id) {
        return rejected.find(id).flatMap(this::explained);
    }

    private Optional<String> explained(RejectedRequest kept) {
        String endpoint = kept.rejection().endpoint();
        Map<String, BoundProvider> others = bound();
        return Optional.ofNullable(others.remove(endpoint))
                .map(provider -> VerificationReport.of(
                        endpoint,
                        provider,
                        kept.rejection().request(),
                        Optional.of(kept.rejection().arrivedAt()),
                        others));
    }

    /** Verifies an endpoint's recorded traffic against candidate keys. */
    public KeyTrial.Report tryKeys(String endpoint, BoundProvider next, int limit) {
        return trial.of(endpoint, next, limit);
    }

    /** What a key of an endpoint has signed, newest first; empty when there is no such endpoint. */
    public Optional<KeyTrial.SignedPage> signedBy(String endpoint, String keyId, Optional<TaskId> after) {
        return Optional.ofNullable(bound().get(endpoint))
                .map(running -> trial.signedBy(endpoint, running, keyId, after));
    }

    /** Those of the tasks that the key has signed; empty when there is no such endpoint. */
    public Optional<List<KeyTrial.Signed>> signedBy(String endpoint, String keyId, List<TaskRow> tasks) {
        return Optional.ofNullable(bound().get(endpoint)).map(running -> trial.signedBy(running, keyId, tasks));
    }
}
