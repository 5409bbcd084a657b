package tallygate.gateway.text;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.MissingResourceException;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.json.PlainJson;

/** The stored form of a {@link Sentence}. Empty members are left out. */
public final class SentenceJson {
    private SentenceJson() {}

    public static JsonNode write(Sentence sentence) {
        ObjectNode json = PlainJson.MAPPER.createObjectNode();
        put(json, "key", sentence.key());
        put(json, "text", sentence.text());
        sentence.arguments()
                .forEach(argument -> json.withArrayProperty("arguments").add(write(argument)));
        put(json, "cause", sentence.cause().code());
        return json;
    }

    private static void put(ObjectNode json, String name, String value) {
        if (!value.isEmpty()) {
            json.put(name, value);
        }
    }

    /** @param english stands in for the words that another version stored, if this one lacks its keys */
    public static Sentence read(JsonNode json, String english) {
        Sentence sentence = parse(json);
        try {
            return sentence.english().isEmpty() ? Sentence.verbatim(english).causedBy(sentence.cause()) : sentence;
        } catch (MissingResourceException | IndexOutOfBoundsException _) {
            return plain(english, sentence.cause(), sentence.causes().toList());
        }
    }

    public static Sentence read(String json, String english) {
        try {
            return read(PlainJson.MAPPER.readTree(json), english);
        } catch (JsonProcessingException _) {
            return Sentence.verbatim(english);
        }
    }

    /** A text without a key, which has a cause of its own and quotes others. */
    static Sentence plain(String text, Cause cause, List<Cause> quoted) {
        return new Sentence(
                "", text, quoted.stream().map(Sentence.EMPTY::causedBy).toList(), cause);
    }

    private static Sentence parse(JsonNode json) {
        return new Sentence(
                json.path("key").asText(),
                json.path("text").asText(),
                json.path("arguments").valueStream().map(SentenceJson::parse).toList(),
                new Cause(json.path("cause").asText()));
    }
}
