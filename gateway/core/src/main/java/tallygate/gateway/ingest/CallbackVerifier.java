package tallygate.gateway.ingest;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.CallbackResponse;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.ingest.commit.ShedReason;
import tallygate.gateway.ingest.endpoint.EndpointMeters.ResponseKind;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.ingest.rejection.RejectionRateLimiter;
import tallygate.gateway.ingest.rejection.RejectionRecorder;
import tallygate.gateway.task.intake.Rejection;
import tallygate.signature.Reason;

/**
 * Has the provider verify a callback, then submits its events or records the rejection. Every path leads to a response.
 */
final class CallbackVerifier {
    private static final Logger log = LoggerFactory.getLogger(CallbackVerifier.class);

    private final EventSubmitter submitter;
    private final UnsignedNotifications unsignedNotifications;
    private final RejectionRecorder rejections;
    private final RejectionRateLimiter rateLimiter;
    private final CertificateRequests certificates;

    CallbackVerifier(
            EventSubmitter submitter,
            UnsignedNotifications unsignedNotifications,
            RejectionRecorder rejections,
            RejectionRateLimiter rateLimiter,
            CertificateRequests certificates) {
        this.submitter = submitter;
        this.unsignedNotifications = unsignedNotifications;
        this.rejections = rejections;
        this.rateLimiter = rateLimiter;
        this.certificates = certificates;
    }

    /** True while the sender has had too many rejections. */
    boolean isRateLimited(CallbackExchange exchange) {
        return !rateLimiter.admits(
                exchange.endpoint().name(), exchange.request().remoteAddress());
    }

    /** Verifies the signature as of the arrival time. */
    void verify(CallbackExchange exchange) {
        VerificationResult judgement;
        try {
            judgement = exchange.endpoint()
                    .bound()
                    .judge(exchange.request(), Optional.of(exchange.arrival().at()));
        } catch (RuntimeException | StackOverflowError e) {
            handleProviderError(exchange, e);
            return;
        }
        switch (judgement) {
            case VerificationResult.Genuine genuine -> accept(exchange, genuine);
            case VerificationResult.Refused refused -> {
                rateLimiter.recordRejected(
                        exchange.endpoint().name(), exchange.request().remoteAddress());
                reject(exchange, refused);
            }
            case VerificationResult.NeedsConfirmation hint -> unsignedNotifications.accept(exchange, hint);
            case VerificationResult.Handshake handshake ->
                exchange.respond(CallbackResponses.of(handshake.answer()), ResponseKind.HANDSHAKE);
        }
    }

    /** Rejects a sender outside the endpoint's IP allow list, without verifying. */
    void rejectAddress(CallbackExchange exchange) {
        rejectSender(
                exchange,
                "the address is not in the endpoint's list; behind a proxy, check"
                        + " server.callbacks.trusted-proxies");
    }

    /** Rejects a sender without an allowed client certificate, without verifying. */
    void rejectClient(CallbackExchange exchange) {
        rejectSender(
                exchange,
                "the client's certificate carries none of the endpoint's client-names; it carries "
                        + (exchange.clientNames().isEmpty()
                                ? "no name, or no certificate was presented"
                                : exchange.clientNames()));
    }

    private void rejectSender(CallbackExchange exchange, String detail) {
        reject(exchange, new VerificationResult.Refused(Reason.CONFIG, detail, CallbackResponse.empty(401)));
    }

    private void accept(CallbackExchange exchange, VerificationResult.Genuine genuine) {
        rateLimiter.recordVerified(exchange.request().remoteAddress());
        exchange.activeEndpoint().monitor().recordVerified();
        exchange.activeEndpoint()
                .meters()
                .signedWith(genuine.keyId(), exchange.arrival().at());
        if (genuine.events().isEmpty()) {
            exchange.acknowledge(Acknowledgement.nothingToStore(genuine), ResponseKind.NOTHING_TO_STORE, List.of());
            return;
        }
        submitter.submit(
                exchange.activeEndpoint(),
                exchange.request(),
                genuine.events(),
                exchange.arrival(),
                exchange.acknowledgeOnCommit(genuine));
    }

    private void reject(CallbackExchange exchange, VerificationResult.Refused refused) {
        if (refused.reason() == Reason.SIGNATURE_MISSING
                && !exchange.request().method().equals("POST")) {
            // Not a callback: a browser, a link checker, or a proxy that turned a POST into a GET.
            exchange.respond(
                    CallbackResponses.otherMethod(exchange.request().method(), Set.of("POST")),
                    ResponseKind.OTHER_METHOD);
            return;
        }
        boolean isProbe = refused.reason() == Reason.PROBE;
        exchange.activeEndpoint().meters().refused(refused.reason());
        if (!isProbe) {
            rejections.record(rejection(exchange, refused));
            exchange.activeEndpoint()
                    .monitor()
                    .recordRejected(
                            exchange.endpoint(),
                            exchange.request(),
                            refused,
                            exchange.arrival().at(),
                            exchange.arrival().nanos());
            // Fetch the certificate that the request names, so that the provider's retry can be verified.
            exchange.endpoint()
                    .bound()
                    .certificateSource()
                    .flatMap(source -> source.named(exchange.request()))
                    .ifPresent(name -> certificates.request(exchange.endpoint().name(), name));
        }
        exchange.respond(
                CallbackResponses.of(refused.answer()),
                isProbe ? ResponseKind.PROBE : ResponseKind.REFUSED,
                refused.reason().code());
    }

    private Rejection rejection(CallbackExchange exchange, VerificationResult.Refused refused) {
        return new Rejection(
                exchange.endpoint().name(),
                exchange.endpoint().provider(),
                refused.reason(),
                refused.detail(),
                exchange.arrival().at(),
                rejections.retention(exchange.endpoint().bound()),
                exchange.request());
    }

    private void handleProviderError(CallbackExchange exchange, Throwable e) {
        exchange.activeEndpoint().meters().faults.increment();
        // The message and stack trace are left out because they may quote the request.
        log.error(
                "endpoint={} provider={} error={} at={} provider definition failed; sent a retry response. Please"
                        + " report this bug",
                exchange.endpoint().name(),
                exchange.endpoint().provider(),
                e.getClass().getName(),
                e.getStackTrace().length == 0 ? "unknown" : e.getStackTrace()[0]);
        exchange.retryLater(ShedReason.FAULT);
    }
}
