package tallygate.gateway.admin.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;

/** The API's JSON mapping: ISO 8601 times in UTC, absent values omitted, and a {@link Sentence} as its text. */
final class Json {
    /** Of sentences. They are English unless the command line has asked for another language. */
    static final ScopedValue<Language> LANGUAGE = ScopedValue.newInstance();

    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .addModule(new Jdk8Module())
            .addModule(new JavaTimeModule())
            .addModule(new SimpleModule().addSerializer(Sentence.class, new SentenceWriter()))
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_ABSENT, JsonInclude.Include.ALWAYS))
            .build();

    private static final class SentenceWriter extends JsonSerializer<Sentence> {
        @Override
        public void serialize(Sentence sentence, JsonGenerator to, SerializerProvider provider) throws IOException {
            to.writeString(ShownText.of(sentence, LANGUAGE.orElse(Language.ENGLISH)));
        }
    }

    private Json() {}

    public static byte[] bytes(Object value) {
        try {
            return MAPPER.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot be written as JSON: " + value.getClass(), e);
        }
    }

    static JsonParser parser(byte[] body) throws IOException {
        return MAPPER.createParser(body);
    }
}
