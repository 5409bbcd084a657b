package tallygate.callback.provider.explain;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.Finding.Cause;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.VerificationResult;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * Diagnoses why a request was rejected. It asks the provider's scheme first. Then it undoes common proxy changes to
 * headers, body and URL and verifies again, which works for any scheme.
 *
 * @param publicUrl as configured, where the endpoint has one
 */
public record VariantCheck(BoundProvider provider, Optional<String> publicUrl) {
    private static final int DIGEST_DIGITS = 16;

    /** Findings, most likely first; empty if the request is valid or no cause is found. */
    public List<Finding> of(RawRequest request, Optional<Instant> at) {
        if (!(provider.judge(request, at) instanceof VerificationResult.Refused refused)) {
            return List.of();
        }
        Optional<Finding> header =
                mayBeCausedByHeaders(refused.reason()) ? changedHeader(request, refused.reason()) : Optional.empty();
        if (header.isPresent()) {
            return List.of(header.get());
        }
        List<Finding> schemeFindings = provider.explain(request, at);
        return schemeFindings.isEmpty() ? diagnose(request, refused) : schemeFindings;
    }

    private Optional<Finding> changedHeader(RawRequest request, Reason reason) {
        boolean isOneMissing = reason == Reason.SIGNATURE_MISSING || reason == Reason.TIMESTAMP_MISSING;
        return new HeaderVariants(this::hasValidSignature).finding(request, isOneMissing);
    }

    /** Whether a renamed, duplicated or dropped header can cause this rejection. */
    private static boolean mayBeCausedByHeaders(Reason reason) {
        return switch (reason) {
            case SIGNATURE_MISSING,
                    SIGNATURE_MALFORMED,
                    SIGNATURE_MISMATCH,
                    TIMESTAMP_MISSING,
                    KEY_UNKNOWN,
                    CERTIFICATE_UNTRUSTED,
                    ALGORITHM_NOT_ALLOWED -> true;
            case TIMESTAMP_EXPIRED,
                    TIMESTAMP_IN_FUTURE,
                    DECRYPT_FAILED,
                    PROBE,
                    BODY_MALFORMED,
                    MERCHANT_MISMATCH,
                    NEEDS_CONFIRMATION,
                    CONFIG -> false;
        };
    }

    private List<Finding> diagnose(RawRequest request, VerificationResult.Refused refused) {
        return switch (refused.reason()) {
            case TIMESTAMP_EXPIRED, TIMESTAMP_IN_FUTURE ->
                singleFinding(
                        Cause.CLOCK_SKEW,
                        "the signature is valid; " + refused.detail() + ": a replayed request or clock skew");
            case SIGNATURE_MISSING, TIMESTAMP_MISSING -> diagnoseChanges(request, missingSignature(refused));
            case SIGNATURE_MISMATCH, SIGNATURE_MALFORMED -> diagnoseChanges(request, noMatchingKey(request, refused));
            case BODY_MALFORMED -> diagnoseChanges(request, List.of());
            case DECRYPT_FAILED, KEY_UNKNOWN, CERTIFICATE_UNTRUSTED ->
                diagnoseChanges(request, singleFinding(Cause.WRONG_KEY, refused.detail() + describeKeys()));
            case ALGORITHM_NOT_ALLOWED -> singleFinding(Cause.WRONG_MODE, refused.detail());
            case MERCHANT_MISMATCH ->
                singleFinding(
                        Cause.OTHER_MERCHANT,
                        "the signature is valid; " + refused.detail()
                                + ": this endpoint's URL is registered at another merchant, or merchant-id or app-id"
                                + " is not this merchant's");
            case PROBE, NEEDS_CONFIRMATION, CONFIG -> List.of();
        };
    }

    private static List<Finding> singleFinding(Cause cause, String detail) {
        return List.of(new Finding(cause, detail));
    }

    private static List<Finding> missingSignature(VerificationResult.Refused refused) {
        return refused.lacksHeader()
                ? singleFinding(Cause.HEADER_MISSING, refused.detail() + "; a proxy may have dropped it")
                : singleFinding(Cause.FIELD_MISSING, refused.detail());
    }

    private List<Finding> noMatchingKey(RawRequest request, VerificationResult.Refused refused) {
        return singleFinding(
                Cause.NO_KEY_FITS,
                refused.detail() + "; tried the request as received and with common proxy changes undone; body of "
                        + describe(request.body()) + describeKeys()
                        + ": most likely the key is another endpoint's or environment's, or your own in place of the"
                        + " provider's");
    }

    private String describeKeys() {
        List<HeldKey> keys = provider.keys();
        return keys.isEmpty()
                ? ""
                : "; configured keys: "
                        + keys.stream()
                                .map(key -> key.slot() + " (" + key.id() + ")")
                                .distinct()
                                .collect(Collectors.joining(", "));
    }

    private List<Finding> diagnoseChanges(RawRequest request, List<Finding> fallback) {
        Optional<Finding> found = alteredBody(request).or(() -> rewrittenUrl(request));
        if (found.isPresent()) {
            return List.of(found.get());
        }
        List<Finding> all = new ArrayList<>();
        HeaderVariants.otherLength(request).ifPresent(all::add);
        all.addAll(fallback);
        return List.copyOf(all);
    }

    private Optional<Finding> alteredBody(RawRequest request) {
        return BodyForms.find(request.body(), form -> hasValidSignature(request.withBody(form.body())))
                .map(form -> new Finding(
                        Cause.BODY_ALTERED,
                        "the signature matches " + form.words() + "; received " + describe(request.body()) + "; signed "
                                + describe(form.body())));
    }

    private Optional<Finding> rewrittenUrl(RawRequest request) {
        return UrlForms.of(request, publicUrl).stream()
                .filter(url -> hasValidSignature(withUrl(request, url)))
                .findFirst()
                .map(url -> new Finding(
                        Cause.URL_REWRITTEN,
                        "the signature matches " + url + ", seen here as " + publicUrl.orElse(request.url())
                                + ": set public-url to the first"));
    }

    /** Whether the signature is valid, ignoring timestamp and merchant. */
    private boolean hasValidSignature(RawRequest changed) {
        return switch (provider.judge(changed, Optional.empty())) {
            case VerificationResult.Genuine _ -> true;
            case VerificationResult.Refused refused -> refused.reason() == Reason.MERCHANT_MISMATCH;
            case VerificationResult.NeedsConfirmation _, VerificationResult.Handshake _ -> false;
        };
    }

    private static RawRequest withUrl(RawRequest request, String url) {
        int authority = url.indexOf("://") + "://".length();
        int target = url.indexOf('/', authority);
        return new RawRequest(
                request.method(),
                url.substring(0, authority - "://".length()),
                url.substring(authority, target < 0 ? url.length() : target),
                target < 0 ? "/" : url.substring(target),
                request.headers(),
                request.body(),
                request.remoteAddress());
    }

    private static String describe(byte[] body) {
        return body.length + " bytes, SHA-256 " + HashAlgorithm.SHA256.hex(body).substring(0, DIGEST_DIGITS) + "…";
    }
}
