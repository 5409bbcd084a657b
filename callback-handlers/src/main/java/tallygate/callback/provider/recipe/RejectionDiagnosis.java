package tallygate.callback.provider.recipe;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.Finding.Cause;
import tallygate.callback.provider.explain.BodyForms;
import tallygate.callback.provider.explain.UrlForms;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;
import tallygate.signature.LetterCase;
import tallygate.signature.RawRequest;

/**
 * Tells an operator why a callback failed verification, for a provider that is defined in YAML. It verifies the request
 * again under other key ids and decodings of the secret, and with common proxy changes to body and URL undone. The
 * first variant that verifies names the cause. Not on the hot path.
 */
record RejectionDiagnosis(Recipe recipe, Endpoint endpoint, List<BoundMode> modes) {
    private static final int DIGEST_DIGITS = 16;

    List<Finding> of(RawRequest request, Optional<Instant> at) {
        try {
            Scope scope = new Scope(request, endpoint);
            return switch (new Verification(modes).of(scope)) {
                case SignatureResult.Valid signed -> diagnoseTimestamp(scope, signed, at);
                case SignatureResult.Invalid invalid -> diagnose(request, invalid);
            };
        } catch (UnreadableException e) {
            return List.of(); // The rejection already describes the parse error.
        }
    }

    private static List<Finding> diagnoseTimestamp(Scope scope, SignatureResult.Valid signed, Optional<Instant> at)
            throws UnreadableException {
        scope.parsedSignature(signed.parsedSignature());
        Optional<TimeRule> time = signed.mode().time();
        if (time.isEmpty() || at.isEmpty()) {
            return List.of();
        }
        return time.get()
                .checkWindow(scope, at.get())
                .map(fault -> List.of(new Finding(
                        Cause.CLOCK_SKEW,
                        "the signature is valid (key " + signed.keyId() + "); " + fault.detail()
                                + ": a replayed request or clock skew")))
                .orElseGet(List::of);
    }

    private List<Finding> diagnose(RawRequest request, SignatureResult.Invalid invalid) {
        return switch (invalid.reason()) {
            case SIGNATURE_MISSING, TIMESTAMP_MISSING, SIGNATURE_MALFORMED -> diagnoseHeaders(request, invalid);
            case KEY_UNKNOWN ->
                List.of(underAnotherId(request)
                        .orElseGet(() -> new Finding(
                                diagnoseKey(invalid), invalid.detail() + "; configured keys: " + describeKeys())));
            case SIGNATURE_MISMATCH -> diagnoseMismatch(request);
            default -> List.of();
        };
    }

    private Cause diagnoseKey(SignatureResult.Invalid invalid) {
        boolean hasKeyOfMode = modes.stream()
                .anyMatch(bound -> bound.mode().equals(invalid.mode())
                        && !bound.verifiers().isEmpty());
        return hasKeyOfMode ? Cause.WRONG_KEY : Cause.WRONG_MODE;
    }

    private String describeKeys() {
        return modes.stream()
                .flatMap(bound -> bound.verifiers().stream())
                .map(check -> check.key().slot() + " (" + check.key().id() + ")")
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private List<Finding> diagnoseHeaders(RawRequest request, SignatureResult.Invalid invalid) {
        List<Finding> findings = new ArrayList<>();
        Set<String> requiredHeaders = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Mode mode = invalid.mode();
        requiredHeaders.addAll(mode.uniqueHeaders());
        mode.time().flatMap(TimeRule::header).ifPresent(requiredHeaders::add);
        if (!mode.form().allHeaders().isEmpty()) {
            requiredHeaders.add(mode.form().allHeaders());
        }
        for (String header : requiredHeaders) {
            int times = request.headerValues(header).size();
            if (times > 1 && mode.uniqueHeaders().contains(header)) {
                findings.add(new Finding(
                        Cause.HEADER_AMBIGUOUS, header + " appears " + times + " times; a proxy may have added one"));
            } else if (request.headerValues(header).stream().allMatch(String::isEmpty)) {
                findings.add(
                        new Finding(Cause.HEADER_MISSING, header + " is missing" + similarHeader(request, header)));
            }
        }
        return findings;
    }

    /** Finds a header whose name differs only in punctuation, as when a proxy turns hyphens into underscores. */
    private static String similarHeader(RawRequest request, String header) {
        String plain = letters(header);
        return request.headers().stream()
                .map(Header::name)
                .filter(name -> letters(name).equals(plain))
                .findFirst()
                .map(name -> "; the request has " + name + ", which a proxy may have renamed")
                .orElse("; a proxy may have dropped it");
    }

    private static String letters(String name) {
        return LetterCase.lower(name).replaceAll("[^a-z0-9]", "");
    }

    private List<Finding> diagnoseMismatch(RawRequest request) {
        Optional<Finding> found = underAnotherId(request)
                .or(() -> otherDecoding(request))
                .or(() -> alteredBody(request))
                .or(() -> rewrittenUrl(request));
        return List.of(found.orElseGet(() -> new Finding(
                Cause.NO_KEY_FITS,
                "tried " + describeKeys() + " on the request as received and with common proxy changes undone; body of "
                        + request.body().length + " bytes, SHA-256 " + digest(request.body())
                        + ": most likely the secret is another endpoint's or environment's")));
    }

    /** Detects a request that names one key but was signed with another configured key. */
    private Optional<Finding> underAnotherId(RawRequest request) {
        List<BoundMode> anyKeyId = modes.stream().map(BoundMode::ignoringKeyId).toList();
        return verify(request, endpoint, anyKeyId)
                .map(signed -> new Finding(
                        Cause.WRONG_KEY,
                        "signed by the key configured as "
                                + signed.keyId().substring(KeyVerifier.DERIVED_ID_PREFIX.length())
                                + ", but the request names another or none"));
    }

    /** Tries the secret with other decodings. */
    private Optional<Finding> otherDecoding(RawRequest request) {
        for (BoundMode bound : modes) {
            if (bound.mode().algorithm().byDefault() instanceof Algorithm.Keyed keyed) {
                for (SecretDecoding decoding : SecretDecoding.values()) {
                    if (verify(request, endpoint, List.of(bound.decodedAs(decoding, keyed)))
                            .isPresent()) {
                        return Optional.of(new Finding(
                                Cause.WRONG_KEY,
                                "the signature matches when the secret is decoded as "
                                        + Section.yamlName(decoding) + ": the sender's scheme differs from "
                                        + recipe.title()));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Finding> alteredBody(RawRequest request) {
        Function<BodyForms.Form, Optional<SignatureResult.Valid>> signed =
                form -> verify(request.withBody(form.body()), endpoint, modes);
        return BodyForms.find(request.body(), form -> signed.apply(form).isPresent())
                .map(form -> new Finding(
                        Cause.BODY_ALTERED,
                        "key " + signed.apply(form).orElseThrow().keyId() + " matches " + form.words() + "; received "
                                + request.body().length + " bytes, SHA-256 " + digest(request.body()) + "; signed "
                                + form.body().length + " bytes, SHA-256 " + digest(form.body())));
    }

    private Optional<Finding> rewrittenUrl(RawRequest request) {
        EndpointOptions options = endpoint.options();
        for (String url : UrlForms.of(request, options.publicUrl())) {
            EndpointOptions other = new EndpointOptions(
                    options.endpoint(),
                    Optional.of(url),
                    options.merchantId(),
                    options.appId(),
                    options.tolerance(),
                    options.environment(),
                    options.appId().stream().toList(),
                    options.merchantId().stream().toList());
            if (verify(request, new Endpoint(other, endpoint.settings()), modes).isPresent()) {
                return Optional.of(new Finding(
                        Cause.URL_REWRITTEN,
                        "the signature matches " + url + ", seen here as "
                                + options.publicUrl().orElse(request.url()) + ": set public-url to the first"));
            }
        }
        return Optional.empty();
    }

    private static Optional<SignatureResult.Valid> verify(
            RawRequest request, Endpoint endpoint, List<BoundMode> modes) {
        try {
            SignatureResult result = new Verification(modes).of(new Scope(request, endpoint));
            return result instanceof SignatureResult.Valid signed ? Optional.of(signed) : Optional.empty();
        } catch (UnreadableException e) {
            return Optional.empty();
        }
    }

    private static String digest(byte[] bytes) {
        return HashAlgorithm.SHA256.hex(bytes).substring(0, DIGEST_DIGITS) + "…";
    }
}
