package tallygate.callback.provider.code;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tallygate.callback.provider.read.JsonValue;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;
import tallygate.signature.WireText;

/**
 * The checks that schemes share. Each returns the checked value, or rejects the request with a
 * {@link VerificationException}.
 */
final class Require {
    private static final int SHOWN_MAX = 40;

    /** About ten times the length of a provider's certificate. */
    private static final int CERTIFICATE_CHARACTERS_MAX = 16_384;

    private Require() {}

    /** Returns a required header. A duplicate is rejected as ambiguous. */
    static String header(RawRequest request, String name, Reason whenMissing) throws VerificationException {
        return optionalHeader(request, name)
                .orElseThrow(() -> new VerificationException(whenMissing, "header " + name + " is missing", true));
    }

    /** Returns an optional header. A duplicate is rejected as ambiguous. */
    static Optional<String> optionalHeader(RawRequest request, String name) throws VerificationException {
        List<String> values = request.headerValues(name);
        if (values.size() > 1) {
            throw new VerificationException(
                    Reason.SIGNATURE_MALFORMED, "header " + name + " appears " + values.size() + " times");
        }
        return values.stream().filter(v -> !v.isEmpty()).findFirst();
    }

    /**
     * Decodes a signature.
     *
     * @param where names the signature's place in the error message
     */
    static byte[] decoded(WireText form, String signature, String where) throws VerificationException {
        return form.decode(signature)
                .orElseThrow(() -> new VerificationException(
                        Reason.SIGNATURE_MALFORMED,
                        where + " has " + signature.length() + " characters that are not " + form));
    }

    /** Returns the body of a request that carries its signature there. */
    static byte[] signedBody(RawRequest request) throws VerificationException {
        if (request.body().length == 0) {
            throw new VerificationException(Reason.SIGNATURE_MISSING, "the body is empty, so it has no signature");
        }
        return request.body();
    }

    static void signatureMatches(boolean matches, String detail) throws VerificationException {
        if (!matches) {
            throw new VerificationException(Reason.SIGNATURE_MISMATCH, detail);
        }
    }

    /**
     * Returns the first key that made the request's signature.
     *
     * @param detail the error message if none did
     */
    static <K> K signer(List<K> keys, Predicate<K> hasSigned, String detail) throws VerificationException {
        return keys.stream()
                .filter(hasSigned)
                .findFirst()
                .orElseThrow(() -> new VerificationException(Reason.SIGNATURE_MISMATCH, detail));
    }

    /**
     * Returns the bytes of base64 content.
     *
     * @param where names the content in the error message
     */
    static byte[] base64(String content, String where) throws VerificationException {
        return WireText.BASE64
                .decode(content)
                .orElseThrow(() -> new VerificationException(Reason.BODY_MALFORMED, where + " is not base64"));
    }

    /** Returns the JSON member that holds the signature. */
    static String signature(JsonValue body, String pointer) throws VerificationException {
        String value = body.scalarAt(pointer);
        if (value.isEmpty()) {
            throw new VerificationException(Reason.SIGNATURE_MISSING, "member " + pointer + " is missing");
        }
        return value;
    }

    /** Requires a JSON field. */
    static void present(JsonValue notification, String pointer) throws VerificationException {
        if (notification.scalarAt(pointer).isEmpty()) {
            throw new VerificationException(Reason.BODY_MALFORMED, "member " + pointer + " is missing");
        }
    }

    /**
     * Requires the configured merchant or application. A notification that names none passes, since its key identifies
     * the account.
     */
    static void identity(String field, Optional<String> expected, String found) throws VerificationException {
        identity(field, expected.stream().toList(), found);
    }

    static void identity(String field, List<String> accepted, String found) throws VerificationException {
        if (!accepted.isEmpty() && !found.isEmpty() && !accepted.contains(found)) {
            throw new VerificationException(
                    Reason.MERCHANT_MISMATCH,
                    field + " is '" + sanitized(found) + "', which differs from the configured value");
        }
    }

    /** Truncates untrusted text and replaces control characters, so that it can be logged. */
    static String sanitized(String text) {
        String cut = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "…" : text;
        return cut.replaceAll("\\p{Cntrl}", "?");
    }

    /** Checks a certificate that a request carries, since parsing its numbers and names takes more than linear time. */
    static String certificateText(String text) throws VerificationException {
        if (text.length() > CERTIFICATE_CHARACTERS_MAX) {
            throw new VerificationException(
                    Reason.CERTIFICATE_UNTRUSTED,
                    "the certificate has more than " + CERTIFICATE_CHARACTERS_MAX + " characters");
        }
        return text;
    }
}
