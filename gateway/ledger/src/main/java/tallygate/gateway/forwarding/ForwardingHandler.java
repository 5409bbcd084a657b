package tallygate.gateway.forwarding;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Delivery;
import tallygate.callback.FailedCall;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.Handler;
import tallygate.callback.handler.NonBlockingHandler;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Resigner;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.work.LeasedHandler;
import tallygate.gateway.worker.dispatch.DeliveryFactory;
import tallygate.gateway.worker.dispatch.HandlerDecorator;
import tallygate.signature.RawRequest;
import tallygate.signature.UnusableKeyException;

/**
 * Prepares requests for a route with {@code format: original}, which forwards the provider's own webhook to a plugin.
 * The plugin verifies the signature, so an aged one is replaced, as the provider does for its own retries. Where that
 * is impossible, a success response proves nothing, because some plugins refuse a signature with 2xx. The delivery is
 * then reported as {@code signature-stale}, unless the response's body confirms the success.
 *
 * <p>A webhook that arrived under a key which was later revoked may be forged. Its signature is replaced only after an
 * operator has <em>released</em> it as genuine. Otherwise the gateway would put a good signature on a forgery.
 */
public final class ForwardingHandler extends HandlerDecorator implements LeasedHandler {
    private static final Logger log = LoggerFactory.getLogger(ForwardingHandler.class);

    /** A younger signature is forwarded as it is. */
    private static final Duration FRESH = Duration.ofMinutes(2);

    /**
     * The part of the provider's window that is left for the transfer and the receiver's clock. With a shorter window,
     * such as the 5 s of Paddle's SDKs, every attempt is signed.
     */
    private static final Duration MARGIN = Duration.ofMinutes(3);

    /**
     * The endpoint that a task came from.
     *
     * @param paths its paths other than {@code /callbacks/NAME}
     */
    public record Source(BoundProvider provider, List<String> paths) {}

    /** @param key for public-key schemes */
    public record Signing(boolean isEnabled, Optional<Resigner.OwnKey> key) {}

    private final Signing signing;
    private final Function<String, Optional<Source>> sources;
    private final StaleSignatures stale;
    private final RevokedSignatures revoked;
    private final InstantSource clock;
    private final Handler unchanged = new Unchanged();

    public ForwardingHandler(
            Handler delegate,
            Signing signing,
            Function<String, Optional<Source>> sources,
            StaleSignatures stale,
            RevokedSignatures revoked,
            InstantSource clock) {
        super(delegate);
        this.signing = signing;
        this.sources = sources;
        this.stale = stale;
        this.revoked = revoked;
        this.clock = clock;
    }

    @Override
    public Handler handlerFor(LeasedTask task) {
        return task.suspicion() == Suspicion.RELEASED ? this : unchanged;
    }

    /**
     * Forwards, without blocking a thread, a webhook that needs no new signature. Signing may be slow, so otherwise
     * {@code tryHandle} returns empty, which leaves the delivery to the blocking {@code handle}.
     */
    private final class Unchanged implements NonBlockingHandler {
        @Override
        public Outcome handle(Delivery delivery) throws InterruptedException {
            return ForwardingHandler.this.handle(delivery);
        }

        @Override
        public CompletionStage<Optional<Outcome>> tryHandle(
                Delivery delivery, CompletionStage<?> cancelled, Consumer<FailedCall> onFailedCall) {
            RawRequest request = delivery.request();
            Optional<Source> source = sources.apply(delivery.endpoint());
            if (source.isEmpty()
                    || request.remoteAddress().startsWith(RecoveredRequests.MARK)
                    || isDueForSignature(request, source.get().provider().resigner(), false, clock.instant())) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            BoundProvider provider = source.get().provider();
            return tryDelegate(
                    withCanonicalTarget(delivery, request, source.get()),
                    provider.successTest(request),
                    cancelled,
                    onFailedCall,
                    outcome -> outcome instanceof Outcome.Done done
                            ? signatureRecord(delivery, request, provider.resigner(), done)
                            : Optional.empty());
        }
    }

    @Override
    public Outcome handle(LeasedTask task) throws InterruptedException {
        return forward(DeliveryFactory.of(task), task.suspicion() == Suspicion.RELEASED);
    }

    @Override
    public Outcome handle(Delivery delivery) throws InterruptedException {
        return forward(delivery, false);
    }

    private Outcome forward(Delivery delivery, boolean isReleased) throws InterruptedException {
        Optional<Source> source = sources.apply(delivery.endpoint());
        if (source.isEmpty()) {
            return delegate.handle(delivery);
        }
        Resigner resigner = source.get().provider().resigner();
        boolean hasRevokedSignature = isReleased
                && lacksCurrentSignature(delivery.request(), source.get().provider());
        RawRequest request;
        try {
            request = signed(delivery, source.get().provider(), hasRevokedSignature);
        } catch (UnusableKeyException e) {
            return new Outcome.Misconfigured(Sentence.of("outcome.signing-key", delivery.provider(), e));
        }
        Outcome outcome = delegate.forward(
                withCanonicalTarget(delivery, request, source.get()),
                source.get().provider().successTest(request));
        try {
            boolean keepsRevokedSignature = hasRevokedSignature && request.equals(delivery.request());
            if (keepsRevokedSignature && !(outcome instanceof Outcome.Done done && done.isConfirmed())) {
                revoked.report(delivery);
                return outcome;
            }
            if (!(outcome instanceof Outcome.Done done)) {
                return outcome;
            }
            if (isReleased) {
                revoked.resolve(delivery);
            }
            Optional<Step> step = signatureRecord(delivery, request, resigner, done);
            return step.isPresent() ? step.get().run() : outcome;
        } catch (StoreException e) {
            return notRecorded(e);
        }
    }

    /**
     * The step that records a success in response to a defective signature, or clears that record after a good attempt.
     * Empty for a first attempt without a defect, which has nothing to record or clear.
     */
    private Optional<Step> signatureRecord(Delivery delivery, RawRequest sent, Resigner resigner, Outcome.Done done) {
        Optional<String> defect = done.isConfirmed() ? Optional.empty() : defect(sent, resigner);
        if (defect.isEmpty() && delivery.handOut() <= 1) {
            return Optional.empty();
        }
        return Optional.of(() -> {
            var task = new TaskId(delivery.taskId());
            try {
                if (defect.isPresent()) {
                    log.warn("task={} route={} success in response to {}", task, delivery.route(), defect.get());
                    stale.add(task);
                } else {
                    stale.remove(task, delivery.source());
                }
                return done;
            } catch (StoreException e) {
                return notRecorded(e);
            }
        });
    }

    private static Outcome notRecorded(StoreException e) {
        return new Outcome.Unknown(Sentence.of("outcome.signature-not-recorded", e));
    }

    /**
     * True if no currently valid key has signed the request, also if its key has left the configuration. False for an
     * event that was recovered from the provider's API or statement, which no key has signed.
     */
    private boolean lacksCurrentSignature(RawRequest request, BoundProvider provider) {
        if (request.remoteAddress().startsWith(RecoveredRequests.MARK)) {
            return false;
        }
        return switch (provider.judge(request, Optional.empty())) {
            case VerificationResult.Genuine genuine ->
                provider.keys().stream().anyMatch(key -> key.id().equals(genuine.keyId()))
                        && !validKeys(provider, clock.instant()).contains(genuine.keyId());
            case VerificationResult.Refused _ -> true;
            case VerificationResult.NeedsConfirmation _, VerificationResult.Handshake _ -> false;
        };
    }

    private static Set<String> allKeys(BoundProvider provider) {
        return provider.keys().stream().map(HeldKey::id).collect(Collectors.toSet());
    }

    /** @param isRevoked the request is released, and no current key has signed it */
    private RawRequest signed(Delivery delivery, BoundProvider provider, boolean isRevoked) {
        Instant now = clock.instant();
        Resigner resigner = provider.resigner();
        RawRequest request = delivery.request();
        if (request.remoteAddress().equals(RecoveredRequests.FROM_EVENT_LIST)
                && request.headers().isEmpty()) {
            // Signed with the first secret, which need not be the current one.
            var keys = new Resigner.Keys(allKeys(provider), validKeys(provider, now), signing.key());
            return resigner.webhookOf(request.body(), now)
                    .map(webhook -> resigner.resign(webhook, now, keys).orElse(webhook))
                    .orElse(request);
        }
        if (!isDueForSignature(request, resigner, isRevoked, now)) {
            return request;
        }
        Set<String> trusted = isRevoked ? allKeys(provider) : validKeys(provider, delivery.receivedAt());
        var keys = new Resigner.Keys(trusted, validKeys(provider, now), signing.key());
        return resigner.resign(request, now, keys).orElse(request);
    }

    private boolean isDueForSignature(RawRequest request, Resigner resigner, boolean isRevoked, Instant now) {
        return signing.isEnabled()
                && resigner.signedTime(request)
                        .filter(time -> isRevoked || needsSignature(time, now))
                        .isPresent();
    }

    /** A receiver that installed our public key may no longer have the provider's, so that key signs every attempt. */
    private static boolean needsSignature(Resigner.SignedTime time, Instant now) {
        Duration fresh = time.window()
                .map(window -> window.minus(MARGIN))
                .filter(part -> part.compareTo(FRESH) < 0)
                .orElse(FRESH);
        return time.isPublicKey() || Duration.between(time.at(), now).compareTo(fresh) > 0;
    }

    private static Set<String> validKeys(BoundProvider provider, Instant at) {
        return provider.keys().stream()
                .filter(key -> key.notBefore().filter(at::isBefore).isEmpty())
                .filter(key -> key.notAfter().filter(end -> !at.isBefore(end)).isEmpty())
                .map(HeldKey::id)
                .collect(Collectors.toSet());
    }

    private static Delivery withCanonicalTarget(Delivery delivery, RawRequest signed, Source source) {
        return delivery.withRequest(
                signed.withTarget(canonicalTarget(delivery.endpoint(), source.paths(), delivery.request())));
    }

    /**
     * The handler forwards what follows {@code /callbacks/NAME}, so the endpoint's other paths are rewritten to that.
     */
    private static String canonicalTarget(String endpoint, List<String> paths, RawRequest request) {
        return paths.stream()
                .map(path -> path.endsWith("/") ? path : path + "/")
                .filter(request.path()::startsWith)
                .findFirst()
                .map(path -> "/callbacks/" + endpoint + "/" + request.target().substring(path.length()))
                .orElse(request.target());
    }

    /** Why a receiver that verifies this request would have refused it. */
    private Optional<String> defect(RawRequest sent, Resigner resigner) {
        if (sent.remoteAddress().startsWith(RecoveredRequests.MARK)) {
            return Optional.of("a recovered event without a signature");
        }
        Instant now = clock.instant();
        return resigner.signedTime(sent)
                .filter(time -> time.window()
                        .filter(window -> !now.isBefore(time.at().plus(window)))
                        .isPresent())
                .map(time -> "a signature that was "
                        + Duration.between(time.at(), now).toSeconds() + " s old");
    }
}
