package tallygate.gateway.admin.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Problem;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Parameter;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ingest.keys.KeyService;
import tallygate.gateway.ingest.keys.KeyTrial;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.operations.TimedScans;
import tallygate.gateway.task.TaskId;

/**
 * Lists an endpoint's signing keys and the webhooks that each has signed, and tests new keys on stored traffic. Never
 * returns key material.
 *
 * <p>When an operator revokes a leaked key, the endpoint's tasks since the leak become <em>suspects</em>: they may be
 * forged, and are not sent until they are released.
 */
public final class KeysApi {
    private static final KeyTrial.SignedPage NONE = new KeyTrial.SignedPage(List.of(), Optional.empty());
    private static final int REVOCATIONS_MAX = 200;

    private final KeyService keyService;
    private final RevocationStore revocations;
    private final TimedScans scans;
    private final Function<String, Binding> candidateKeys;

    /** @param candidateKeys binds an endpoint from the file on disk, which may not be loaded yet */
    public KeysApi(
            KeyService keyService,
            Function<String, Binding> candidateKeys,
            RevocationStore revocations,
            TimedScans scans) {
        this.scans = scans;
        this.revocations = revocations;
        this.keyService = keyService;
        this.candidateKeys = candidateKeys;
    }

    /** @param id as in the metric {@code tallygate_key_callbacks_total} */
    public record KeyView(String id, String slot, Optional<Instant> notBefore, Optional<Instant> notAfter) {
        static KeyView of(HeldKey key) {
            return new KeyView(key.id(), key.slot(), key.notBefore(), key.notAfter());
        }
    }

    public record Keys(String endpoint, List<KeyView> keys) {}

    /**
     * A stored callback that a key signed.
     *
     * @param isProven false if the signature cannot be rechecked because a CVV was redacted
     */
    public record SignedView(
            String task,
            String eventId,
            String bizId,
            Optional<Long> amountMinor,
            String currency,
            Instant storedAt,
            boolean isProven) {
        static SignedView of(KeyTrial.Signed signed) {
            return new SignedView(
                    signed.task().id().toString(),
                    signed.task().eventId(),
                    signed.task().bizId(),
                    signed.task().amountMinor().isPresent()
                            ? Optional.of(signed.task().amountMinor().getAsLong())
                            : Optional.empty(),
                    signed.task().currency(),
                    signed.task().createdAt(),
                    signed.isProven());
        }
    }

    /**
     * @param next pass it as after to go on with older webhooks; absent at the end
     * @param suspects absent unless the endpoint has had a revocation
     */
    public record Signed(
            String endpoint,
            String key,
            List<SignedView> callbacks,
            Optional<String> next,
            Optional<SuspectsView> suspects) {}

    /**
     * What the endpoint received under a revoked key, and nobody has released, rejected or voided.
     *
     * @param deliveries delivered or not, whichever key signed them; unfinished ones first
     * @param hasMore further ones follow once some of these are released
     * @param sagas those that may still go forward, and that a suspect has started or paid
     * @param isDone false while a revocation may still find further ones
     */
    public record SuspectsView(List<TaskView> deliveries, boolean hasMore, List<SuspectSaga> sagas, boolean isDone) {
        static SuspectsView of(RevocationStore.Suspects suspects) {
            return new SuspectsView(
                    suspects.tasks().stream().map(TaskView::of).toList(),
                    suspects.hasMore(),
                    suspects.sagas().stream()
                            .map(saga -> new SuspectSaga(
                                    saga.id(),
                                    saga.type(),
                                    saga.order(),
                                    saga.task().toString()))
                            .toList(),
                    suspects.isDone());
        }
    }

    /** @param task the suspect */
    public record SuspectSaga(String saga, String sagaType, String bizId, String task) {}

    /**
     * The result of verifying stored traffic with the keys in the configuration file.
     *
     * @param isSafe no accepted webhook would be rejected
     * @param stored accepted webhooks checked
     * @param refused rejected requests checked
     * @param byKey matches per key
     * @param lost tasks whose webhooks would be rejected, with the reason
     * @param gained rejected requests that would be accepted
     */
    public record TrialView(
            String endpoint,
            boolean isSafe,
            int stored,
            int refused,
            Map<String, Integer> byKey,
            Map<String, String> lost,
            List<String> gained) {}

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/endpoints/{endpoint}/keys", Permission.READ, "keys.list", this::keys)
                        .responseType(Keys.class),
                AdminRoute.get(
                                "/api/v1/endpoints/{endpoint}/keys/{key}/signed",
                                Permission.READ,
                                "keys.signed",
                                this::signed)
                        .query(TasksApi.AFTER)
                        .responseType(Signed.class),
                AdminRoute.post(
                                "/api/v1/endpoints/{endpoint}/keys/try",
                                Permission.CONFIGURE,
                                "keys.try",
                                this::tryKeys)
                        .query(Parameter.LIMIT)
                        .responseType(TrialView.class));
    }

    private AdminResponse keys(AdminRequest call) {
        String endpoint = call.path("endpoint");
        List<HeldKey> held = keyService.keys(endpoint).orElseThrow(() -> missing(endpoint));
        return AdminResponse.ok(
                new Keys(endpoint, held.stream().map(KeyView::of).toList()));
    }

    /**
     * Lists the stored webhooks that a key has signed, and the endpoint's suspects. The path names the key by its id or
     * by its slot in the configuration. After a revocation the key, or even the endpoint, may have left the
     * configuration; then only the suspects are listed.
     */
    private AdminResponse signed(AdminRequest call) {
        String endpoint = call.path("endpoint");
        String key = call.path("key");
        Optional<List<HeldKey>> held = keyService.keys(endpoint);
        Optional<String> id = held.orElse(List.of()).stream()
                .filter(k -> k.id().equals(key) || k.slot().equals(key))
                .map(HeldKey::id)
                .findFirst();
        Set<String> names = Stream.concat(
                        Stream.of(key),
                        held.orElse(List.of()).stream()
                                .filter(k -> id.equals(Optional.of(k.id())))
                                .flatMap(k -> Stream.of(k.id(), k.slot())))
                .collect(Collectors.toSet());
        boolean isRevoked = revocations.list(REVOCATIONS_MAX).stream()
                .anyMatch(row -> row.endpoint().equals(endpoint) && names.contains(row.key()));
        if (id.isEmpty() && !isRevoked) {
            throw held.isEmpty() ? missing(endpoint) : ProblemException.notFound("error.no-key", endpoint, key);
        }
        Optional<RevocationStore.Suspects> suspects = revocations.suspects(endpoint);
        // For a revoked key, only the suspects are checked. For any other, the history is read page by page.
        KeyTrial.SignedPage found = id.flatMap(known -> isRevoked && suspects.isPresent()
                        ? keyService
                                .signedBy(endpoint, known, suspects.get().tasks())
                                .map(signed -> new KeyTrial.SignedPage(signed, Optional.empty()))
                        : Optional.of(scans.signed(
                                call.get(TasksApi.AFTER),
                                after -> keyService
                                        .signedBy(endpoint, known, after)
                                        .orElse(NONE))))
                .orElse(NONE);
        return AdminResponse.ok(new Signed(
                endpoint,
                id.orElse(key),
                found.signed().stream().map(SignedView::of).toList(),
                found.next().map(TaskId::toString),
                suspects.map(SuspectsView::of)));
    }

    private AdminResponse tryKeys(AdminRequest call) {
        String endpoint = call.path("endpoint");
        return switch (candidateKeys.apply(endpoint)) {
            case Binding.Bound(var provider) -> AdminResponse.ok(view(endpoint, provider, call.limit()));
            case Binding.Refused(var problems) ->
                throw ProblemException.badRequest(
                        "the configuration file",
                        "error.invalid-name",
                        String.join(
                                "; ", problems.stream().map(Problem::toString).toList()));
        };
    }

    private TrialView view(String endpoint, BoundProvider provider, int limit) {
        KeyTrial.Report report = keyService.tryKeys(endpoint, provider, limit);
        Map<String, String> lost = new TreeMap<>();
        report.lost().forEach((task, why) -> lost.put(Long.toString(task), why));
        return new TrialView(
                endpoint,
                report.isSafe(),
                report.stored(),
                report.refused(),
                new TreeMap<>(report.byKey()),
                lost,
                report.gained().stream().map(Object::toString).toList());
    }

    private static ProblemException missing(String endpoint) {
        return ProblemException.notFound("error.no-endpoint", endpoint);
    }
}
