package tallygate.callback.provider.code;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.read.FormFields;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** Helpers for generating test callbacks. */
final class TestRequests {
    private TestRequests() {}

    static RawRequest post(String url, List<Header> headers, byte[] body) {
        URI uri = URI.create(url);
        String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        String target = uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery();
        return new RawRequest("POST", uri.getScheme(), uri.getRawAuthority(), target, headers, body, "");
    }

    static RawRequest json(String url, List<Header> headers, String body) {
        Header type = new Header("Content-Type", "application/json; charset=utf-8");
        List<Header> all = new ArrayList<>(List.of(type));
        all.addAll(headers);
        return post(url, all, body.getBytes(StandardCharsets.UTF_8));
    }

    static RawRequest form(String url, Map<String, String> fields) {
        return post(
                url,
                List.of(new Header("Content-Type", "application/x-www-form-urlencoded; charset=UTF-8")),
                Forms.encode(fields));
    }

    /** Prefixes the value of a signed field with a digit and leaves the signature unchanged. */
    static Optional<RawRequest> withAlteredField(String field, RawRequest form) {
        String body = new String(form.body(), StandardCharsets.US_ASCII).replace(field + "=", field + "=9");
        return Optional.of(form.withBody(body.getBytes(StandardCharsets.US_ASCII)));
    }

    /** The fields in which a sample differs from the usual one. */
    static Map<String, String> overrides(SampleEvent event) {
        try {
            return FormFields.decode(event.content(), StandardCharsets.UTF_8).toMap();
        } catch (UnreadableException e) {
            throw new IllegalArgumentException("the sample's content is not a form", e);
        }
    }

    /** A JSON text with its quotes. */
    static String quoted(String text) {
        return "\"" + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + "\"";
    }

    /** Fills each {@code %s} of a JSON template. Strings are quoted; numbers and {@link Raw} values are not. */
    static String fillJson(String template, Object... values) {
        return template.formatted(Stream.of(values)
                .map(value -> value instanceof String text ? quoted(text) : value)
                .toArray());
    }

    /** Text that is already JSON. */
    record Raw(String json) {
        @Override
        public String toString() {
            return json;
        }
    }

    /** An alphanumeric nonce derived from the delivery number and content. */
    static String nonce(SampleEvent event, String content, int length) {
        String seed = event.eventId() + "\n" + event.delivery() + "\n" + content;
        return HashAlgorithm.SHA256.hex(seed).substring(0, length);
    }
}
