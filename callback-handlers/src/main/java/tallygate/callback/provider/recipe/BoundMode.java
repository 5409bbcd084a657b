package tallygate.callback.provider.recipe;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Reason;

/**
 * Checks a request's signature by one signing scheme (a <em>mode</em>) of a provider's YAML definition.
 *
 * @param verifiers the endpoint's keys for this mode; empty if it has none
 */
record BoundMode(Mode mode, List<KeyVerifier> verifiers) {
    BoundMode {
        verifiers = List.copyOf(verifiers);
    }

    /** Checks the signature with each of the mode's keys. The timestamp is checked later. */
    SignatureResult check(Scope scope) throws UnreadableException {
        scope.useMode(mode);
        if (mode.perItem().isEmpty()) {
            return checkOne(scope);
        }
        Optional<List<JsonValue>> items = mode.perItem().get().in(scope.json());
        if (items.isEmpty() || items.get().isEmpty()) {
            return invalid(Reason.SIGNATURE_MISSING, "the body has no list of signed items");
        }
        return checkAll(scope, items.get());
    }

    /** One invalid item rejects the whole request. */
    private SignatureResult checkAll(Scope scope, List<JsonValue> items) throws UnreadableException {
        SignatureResult last = invalid(Reason.SIGNATURE_MISSING, "no item");
        for (int i = 0; i < items.size(); i++) {
            scope.item(items.get(i));
            last = checkOne(scope);
            if (last instanceof SignatureResult.Invalid invalid) {
                scope.item(null);
                return invalid(invalid.reason(), "item " + i + " of " + items.size() + ": " + invalid.detail());
            }
        }
        scope.item(null);
        return last;
    }

    private SignatureResult checkOne(Scope scope) throws UnreadableException {
        for (String header : mode.uniqueHeaders()) {
            if (scope.request().headerValues(header).size() > 1) {
                return invalid(Reason.SIGNATURE_MALFORMED, "header " + header + " appears more than once");
            }
        }
        Optional<ParsedSignature> parsedSignature = mode.form().in(scope);
        if (parsedSignature.isEmpty()) {
            return invalid(Reason.SIGNATURE_MISSING, "no signature found for mode '" + mode.name() + "'");
        }
        for (String header : mode.headers()) {
            if (scope.header(header).isEmpty()) {
                return invalid(Reason.SIGNATURE_MISSING, "header " + header + " is missing");
            }
        }
        if (parsedSignature.get().candidates().isEmpty()) {
            return invalid(Reason.SIGNATURE_MALFORMED, "the signature value has no entry for this scheme");
        }
        scope.parsedSignature(parsedSignature.get());
        Optional<TimeRule.Fault> missingTimestamp =
                mode.time().isPresent() ? mode.time().get().missing(scope) : Optional.empty();
        if (missingTimestamp.isPresent()) {
            return invalid(
                    missingTimestamp.get().reason(), missingTimestamp.get().detail());
        }
        return checkKeys(scope, parsedSignature.get());
    }

    /** Valid if any candidate key made any of the request's signatures over any of the mode's signed contents. */
    private SignatureResult checkKeys(Scope scope, ParsedSignature parsedSignature) throws UnreadableException {
        Optional<Algorithm> algorithm = mode.algorithm().of(scope);
        if (algorithm.isEmpty()) {
            return invalid(
                    Reason.ALGORITHM_NOT_ALLOWED,
                    "the request names an algorithm that is not allowed: "
                            + mode.algorithm().expectation());
        }
        List<KeyVerifier> known = candidateKeys(scope);
        if (known.isEmpty()) {
            return invalid(Reason.KEY_UNKNOWN, "the request names a key that is not configured");
        }
        List<byte[]> signatures = new ArrayList<>();
        parsedSignature.candidates().forEach(text -> mode.text().decode(text).ifPresent(signatures::add));
        for (Template content : mode.contents()) {
            Optional<KeyVerifier> matchingKey = findMatchingKey(scope, known, content, algorithm.get(), signatures);
            if (matchingKey.isPresent()) {
                return new SignatureResult.Valid(
                        mode,
                        matchingKey.get().key().id(),
                        parsedSignature,
                        matchingKey.get().secret());
            }
        }
        return invalid(
                Reason.SIGNATURE_MISMATCH,
                known.size() + " keys tried on " + signatures.size() + " of "
                        + parsedSignature.candidates().size() + " signatures, body of "
                        + scope.request().body().length + " bytes");
    }

    private Optional<KeyVerifier> findMatchingKey(
            Scope scope, List<KeyVerifier> known, Template content, Algorithm algorithm, List<byte[]> signatures)
            throws UnreadableException {
        boolean isPerKey = content.uses("secret");
        byte[][] parts = isPerKey ? new byte[0][] : content.render(scope);
        for (KeyVerifier verifier : known) {
            if (isPerKey) {
                scope.secret(verifier.secret());
                parts = content.render(scope);
            }
            if (verifier.check().matches(algorithm, signatures, parts)) {
                return Optional.of(verifier);
            }
        }
        return Optional.empty();
    }

    /** The keys that the request may have been signed with. */
    private List<KeyVerifier> candidateKeys(Scope scope) throws UnreadableException {
        String id = mode.keys().id().isPresent() ? mode.keys().id().get().text(scope) : "";
        return verifiers.stream()
                .filter(verifier -> !hasOwnId(verifier) || verifier.key().id().equals(id))
                .toList();
    }

    /** Whether the key has an explicit id, which the request must then name. */
    private static boolean hasOwnId(KeyVerifier verifier) {
        return !verifier.key().id().startsWith(KeyVerifier.DERIVED_ID_PREFIX);
    }

    /** For diagnosing a rejection: a copy that tries the keys with explicit ids, whichever id the request names. */
    BoundMode ignoringKeyId() {
        return new BoundMode(
                mode,
                verifiers.stream()
                        .filter(BoundMode::hasOwnId)
                        .map(KeyVerifier::ignoringKeyId)
                        .toList());
    }

    /** A copy that decodes the secrets differently. */
    BoundMode decodedAs(SecretDecoding decoding, Algorithm.Keyed algorithm) {
        List<KeyVerifier> others = new ArrayList<>();
        for (KeyVerifier verifier : verifiers) {
            KeyVerifier.hmac(verifier.key(), verifier.secret(), decoding, algorithm)
                    .ifPresent(others::add);
        }
        return new BoundMode(mode, others);
    }

    private SignatureResult.Invalid invalid(Reason reason, String detail) {
        return new SignatureResult.Invalid(mode, reason, detail);
    }
}
