package tallygate.callback.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Delivery;
import tallygate.callback.JsonTags;
import tallygate.callback.LedgerEffect;
import tallygate.config.text.Decoding;

/** The JSON envelope sent to receivers. Field order is fixed; fields may be added but never removed. */
final class Envelope {
    /** Buffers are pooled across threads, because each delivery runs on a new virtual thread. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .recyclerPool(JsonRecyclerPools.newConcurrentDequePool())
            .build();

    /** Enough for the fields before the payload, unless ids are unusually long. */
    private static final int HEAD_BYTES = 768;

    static final Set<String> FIELDS = Set.of(
            "taskId",
            "source",
            "endpoint",
            "provider",
            "bizType",
            "bizId",
            "eventId",
            "eventType",
            "effectKey",
            "idempotencyKey",
            "amountMinor",
            "currency",
            "attempt",
            "autoRetry",
            "receivedAt",
            "test",
            "relatedEffectKey",
            "effect",
            "payload");
    static final Set<String> EFFECT_FIELDS = Set.of("kind", "deltaMinor", "currency", "paymentId");

    private Envelope() {}

    static byte[] of(Delivery delivery) {
        return of(delivery, "");
    }

    /** @param token comes back with the result; empty where no result is awaited */
    static byte[] of(Delivery delivery, String token) {
        Optional<byte[]> payload = asJson(delivery.content());
        var head = new ByteArrayOutputStream(HEAD_BYTES);
        try (JsonGenerator json = JSON.createGenerator(head)) {
            json.writeStartObject();
            // A string: 64-bit numbers lose their last digits in JavaScript.
            json.writeStringField("taskId", Long.toString(delivery.taskId()));
            json.writeStringField("source", delivery.source());
            json.writeStringField("endpoint", delivery.endpoint());
            json.writeStringField("provider", delivery.provider());
            json.writeStringField("bizType", delivery.bizType());
            json.writeStringField("bizId", delivery.bizId());
            json.writeStringField("eventId", delivery.eventId());
            json.writeStringField("eventType", delivery.eventType());
            json.writeStringField("effectKey", delivery.effectKey());
            json.writeStringField("idempotencyKey", delivery.idempotencyKey());
            if (delivery.amountMinor().isPresent()) {
                json.writeNumberField("amountMinor", delivery.amountMinor().getAsLong());
            } else {
                json.writeNullField("amountMinor");
            }
            json.writeStringField("currency", delivery.currency());
            json.writeNumberField("attempt", delivery.attempt());
            if (delivery.isAutoRetry()) {
                json.writeBooleanField("autoRetry", true);
            }
            json.writeStringField("receivedAt", delivery.receivedAt().toString());
            if (!token.isEmpty()) {
                json.writeStringField(ResultTokens.FIELD, token);
            }
            json.writeBooleanField("test", delivery.isTest());
            writeEffect(json, delivery);
            json.writeFieldName("payload");
            if (payload.isPresent()) {
                // Appended below, digit for digit; the generator would encode it again, character by character.
                json.writeRawValue("");
            } else {
                json.writeString(new String(delivery.content(), StandardCharsets.UTF_8));
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return JsonTags.escape(payload.map(bytes -> insertBeforeClosingBrace(head.toByteArray(), bytes))
                .orElseGet(head::toByteArray));
    }

    private static void writeEffect(JsonGenerator json, Delivery delivery) throws IOException {
        if (!delivery.relatedEffectKey().isEmpty()) {
            json.writeStringField("relatedEffectKey", delivery.relatedEffectKey());
        }
        if (delivery.effect().isPresent()) {
            LedgerEffect effect = delivery.effect().get();
            json.writeObjectFieldStart("effect");
            json.writeStringField("kind", effect.kind().code());
            json.writeNumberField("deltaMinor", effect.deltaMinor());
            json.writeStringField("currency", effect.currency());
            json.writeStringField("paymentId", effect.paymentId());
            json.writeEndObject();
        }
    }

    private static byte[] insertBeforeClosingBrace(byte[] object, byte[] value) {
        return ByteBuffer.allocate(object.length + value.length)
                .put(object, 0, object.length - 1)
                .put(value)
                .put((byte) '}')
                .array();
    }

    /** The content as well-formed UTF-8 without a byte order mark or surrounding blanks; empty for forms and XML. */
    private static Optional<byte[]> asJson(byte[] content) {
        String text = new String(content, StandardCharsets.UTF_8);
        String stripped = Decoding.withoutMark(text).strip();
        boolean isUnchanged = stripped.length() == text.length() && text.indexOf('\uFFFD') < 0;
        byte[] bare = isUnchanged ? content : stripped.getBytes(StandardCharsets.UTF_8);
        return isJson(bare) ? Optional.of(bare) : Optional.empty();
    }

    private static boolean isJson(byte[] text) {
        if (text.length == 0 || (text[0] != '{' && text[0] != '[')) {
            return false;
        }
        try (JsonParser parser = JSON.createParser(text)) {
            parser.nextToken();
            parser.skipChildren();
            JsonToken end = parser.currentToken();
            return (end == JsonToken.END_OBJECT || end == JsonToken.END_ARRAY) && parser.nextToken() == null;
        } catch (IOException _) {
            return false;
        }
    }
}
