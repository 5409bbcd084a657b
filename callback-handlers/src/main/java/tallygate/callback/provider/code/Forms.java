package tallygate.callback.provider.code;

import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Parses, canonicalises and encodes signed form bodies. */
final class Forms {
    private Forms() {}

    /** Parses the body and rejects duplicate names as ambiguous. */
    static FormFields parseUnique(RawRequest request, Charset charset)
            throws VerificationException, UnreadableException {
        return requireUnique(FormFields.decode(request.body(), charset));
    }

    static FormFields parseUnique(RawRequest request) throws VerificationException, UnreadableException {
        return parseUnique(request, StandardCharsets.UTF_8);
    }

    /** Decodes the fields as ISO 8859-1, which preserves their bytes, for signatures over the decoded bytes. */
    static FormFields parseLatin1(RawRequest request) throws VerificationException, UnreadableException {
        return parseUnique(request, StandardCharsets.ISO_8859_1);
    }

    static FormFields requireUnique(FormFields fields) throws VerificationException {
        Optional<String> repeated = fields.repeated();
        if (repeated.isPresent()) {
            throw new VerificationException(
                    Reason.BODY_MALFORMED, "field '" + Require.sanitized(repeated.get()) + "' appears more than once");
        }
        return fields;
    }

    /** Returns the field that holds the signature. */
    static String signature(FormFields fields, String name) throws VerificationException {
        String value = fields.text(name);
        if (value.isEmpty()) {
            throw new VerificationException(Reason.SIGNATURE_MISSING, "field " + name + " is missing");
        }
        return value;
    }

    /** Requires these fields. Where names are not signed, a missing field may have been renamed. */
    static void requireFields(FormFields fields, List<String> names) throws VerificationException {
        for (String name : names) {
            if (fields.text(name).isEmpty()) {
                throw new VerificationException(Reason.BODY_MALFORMED, "field " + name + " is missing");
            }
        }
    }

    /** Normalises the case of known names, for signatures that ignore case. */
    static FormFields normalizeNames(FormFields fields, List<String> known) throws VerificationException {
        return requireUnique(new FormFields(fields.fields().stream()
                .map(field -> known.stream()
                        .filter(field.name()::equalsIgnoreCase)
                        .findFirst()
                        .map(name -> new FormFields.Field(name, field.value()))
                        .orElse(field))
                .toList()));
    }

    /** {@code name=value} of the selected fields, sorted by name, joined with {@code &}. */
    static String sortedPairs(FormFields fields, Predicate<FormFields.Field> isSigned) {
        Map<String, String> sorted = new TreeMap<>();
        fields.fields().stream().filter(isSigned).forEach(field -> sorted.put(field.name(), field.value()));
        return pairs(sorted);
    }

    /** {@code name=value} in the map's order, joined with {@code &}. */
    static String pairs(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining("&"));
    }

    /** Encodes fields as a form in UTF-8. */
    static byte[] encode(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> URLEncoder.encode(field.getKey(), StandardCharsets.UTF_8) + "="
                        + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Whether the body is a JSON object instead, for providers that send both. */
    static boolean isJson(RawRequest request) {
        return request.body().length > 0 && request.body()[0] == '{';
    }
}
