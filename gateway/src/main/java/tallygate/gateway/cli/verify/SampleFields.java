package tallygate.gateway.cli.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.json.PlainJson;

/**
 * Puts the fields of {@code sign --set} into a sample webhook, as JSON members or form fields. Each provider wraps its
 * content differently, so the sample is signed, verified and read back to see whether the fields have survived.
 */
record SampleFields(BoundProvider provider, String url, Instant at, Map<String, String> fields) {
    /** Empty if the provider's sample cannot take the fields. */
    Optional<SampleEvent> addTo(SampleEvent event) {
        if (fields.isEmpty()) {
            return Optional.of(event);
        }
        try {
            Optional<String> usual = content(event);
            if (usual.isEmpty()) {
                return Optional.empty();
            }
            boolean isJson = usual.get().stripLeading().startsWith("{");
            SampleEvent changed = new SampleEvent(
                    event.type(),
                    event.eventId(),
                    event.delivery(),
                    event.orderId(),
                    event.transactionId(),
                    event.amountMinor(),
                    event.currency(),
                    isJson ? json(usual.get()) : form(event.content()));
            return content(changed).filter(content -> hasAll(content, isJson)).map(_ -> changed);
        } catch (JsonProcessingException
                | IllegalArgumentException
                | IllegalStateException
                | NoSuchElementException
                | UnsupportedOperationException _) {
            return Optional.empty();
        }
    }

    /** What a receiver would get as the payload. */
    private Optional<String> content(SampleEvent event) {
        var request = provider.maker().orElseThrow().genuine(event, url, at);
        return provider.judge(request, Optional.of(at)) instanceof VerificationResult.Genuine genuine
                ? genuine.events().stream().findFirst().map(first -> new String(first.content(), UTF_8))
                : Optional.empty();
    }

    private String json(String content) throws JsonProcessingException {
        ObjectNode root = (ObjectNode) PlainJson.MAPPER.readTree(content);
        fields.forEach((name, value) -> {
            int leaf = name.lastIndexOf('.');
            (leaf < 0 ? root : root.withObject(pointer(name.substring(0, leaf)))).put(name.substring(leaf + 1), value);
        });
        return root.toString();
    }

    private static String pointer(String dotted) {
        return "/" + dotted.replace("~", "~0").replace("/", "~1").replace('.', '/');
    }

    /** A sample's form names only the fields that differ from the usual one. */
    private String form(String differing) {
        Stream<String> kept = Stream.of(differing.split("&"))
                .filter(pair ->
                        !pair.isEmpty() && fields.keySet().stream().noneMatch(name -> pair.startsWith(pair(name, ""))));
        return Stream.concat(kept, fields.entrySet().stream().map(field -> pair(field.getKey(), field.getValue())))
                .collect(Collectors.joining("&"));
    }

    private static String pair(String name, String value) {
        return URLEncoder.encode(name, UTF_8) + "=" + URLEncoder.encode(value, UTF_8);
    }

    private boolean hasAll(String content, boolean isJson) {
        return fields.entrySet().stream().allMatch(field -> {
            if (isJson) {
                try {
                    return PlainJson.MAPPER
                            .readTree(content)
                            .at(pointer(field.getKey()))
                            .asText()
                            .equals(field.getValue());
                } catch (JsonProcessingException _) {
                    return false;
                }
            }
            return content.contains(pair(field.getKey(), field.getValue()))
                    || content.contains("<" + field.getKey() + ">");
        });
    }
}
