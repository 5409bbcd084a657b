package tallygate.callback.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Delivery;
import tallygate.callback.JsonTags;
import tallygate.config.text.Decoding;

/**
 * The JSON that receivers get. Its fields are written in this order, and the OpenAPI document describes the same record.
 * Fields may be added but never removed. An empty {@code Optional} is left out, and a missing amount is {@code null}.
 *
 * @param taskId a string, since 64-bit numbers lose their last digits in JavaScript
 * @param payload a string, or the bytes of a JSON value
 */
public record EnvelopeJson(
        String taskId,
        String source,
        String endpoint,
        String provider,
        String bizType,
        String bizId,
        String eventId,
        String eventType,
        String effectKey,
        String idempotencyKey,
        OptionalLong amountMinor,
        String currency,
        int attempt,
        Optional<Boolean> autoRetry,
        Instant receivedAt,
        Optional<String> resultToken,
        boolean test,
        Optional<String> relatedEffectKey,
        Optional<Effect> effect,
        Object payload) {

    public record Effect(String kind, long deltaMinor, String currency, String paymentId) {}

    /** Buffers are pooled across threads, because each delivery runs on a new virtual thread. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .recyclerPool(JsonRecyclerPools.newConcurrentDequePool())
            .build();

    /** Enough for the fields before the payload, unless ids are unusually long. */
    private static final int HEAD_BYTES = 768;

    private static final List<RecordComponent> COMPONENTS = List.of(EnvelopeJson.class.getRecordComponents());
    private static final List<RecordComponent> EFFECT_COMPONENTS = List.of(Effect.class.getRecordComponents());

    /** What an expression can read. The token is added only when a message is sent. */
    static final Set<String> FIELDS =
            names(COMPONENTS.stream().filter(field -> !field.getName().equals(ResultTokens.FIELD)));

    static final Set<String> EFFECT_FIELDS = names(EFFECT_COMPONENTS.stream());

    private static Set<String> names(Stream<RecordComponent> fields) {
        return fields.map(RecordComponent::getName).collect(Collectors.toUnmodifiableSet());
    }

    static byte[] of(Delivery delivery) {
        return of(delivery, "");
    }

    /** @param token comes back with the result; empty where no result is awaited */
    static byte[] of(Delivery delivery, String token) {
        Optional<byte[]> json = asJson(delivery.content());
        var envelope = new EnvelopeJson(
                Long.toString(delivery.taskId()),
                delivery.source(),
                delivery.endpoint(),
                delivery.provider(),
                delivery.bizType(),
                delivery.bizId(),
                delivery.eventId(),
                delivery.eventType(),
                delivery.effectKey(),
                delivery.idempotencyKey(),
                delivery.amountMinor(),
                delivery.currency(),
                delivery.attempt(),
                delivery.isAutoRetry() ? Optional.of(true) : Optional.empty(),
                delivery.receivedAt(),
                unlessEmpty(token),
                delivery.isTest(),
                unlessEmpty(delivery.relatedEffectKey()),
                delivery.effect()
                        .map(effect -> new Effect(
                                effect.kind().code(), effect.deltaMinor(), effect.currency(), effect.paymentId())),
                json.isPresent() ? json.get() : new String(delivery.content(), StandardCharsets.UTF_8));
        var head = new ByteArrayOutputStream(HEAD_BYTES);
        try (JsonGenerator out = JSON.createGenerator(head)) {
            write(out, envelope, COMPONENTS);
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("the envelope could not be written", e);
        }
        return JsonTags.escape(json.map(bytes -> insertBeforeClosingBrace(head.toByteArray(), bytes))
                .orElseGet(head::toByteArray));
    }

    private static Optional<String> unlessEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static void write(JsonGenerator out, Record object, List<RecordComponent> fields)
            throws IOException, ReflectiveOperationException {
        out.writeStartObject();
        for (RecordComponent field : fields) {
            Object stated = field.getAccessor().invoke(object);
            Object value = stated instanceof Optional<?> optional ? optional.orElse(null) : stated;
            if (value == null) {
                continue;
            }
            out.writeFieldName(field.getName());
            switch (value) {
                case Effect effect -> write(out, effect, EFFECT_COMPONENTS);
                case OptionalLong amount -> out.writeObject(amount.isPresent() ? amount.getAsLong() : null);
                case Instant time -> out.writeString(time.toString());
                // The caller appends JSON digit for digit; the generator would encode it again, character by character.
                case byte[] _ -> out.writeRawValue("");
                default -> out.writeObject(value);
            }
        }
        out.writeEndObject();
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
