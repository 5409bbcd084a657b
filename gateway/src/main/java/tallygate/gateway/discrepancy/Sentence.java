package tallygate.gateway.discrepancy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.MissingResourceException;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.json.PlainJson;

/**
 * A message of the {@code findings} bundle with its arguments, so that a result or refusal can be stored and later shown in each
 * reader's language. Sentences nest; plain text is a sentence with an empty key.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Sentence(String key, String text, List<Sentence> arguments) {
    private static final String BUNDLE = "findings";

    /** @param arguments sentences, or values that are inserted as text */
    public static Sentence of(String key, Object... arguments) {
        return new Sentence(
                key,
                "",
                Stream.of(arguments)
                        .map(argument ->
                                argument instanceof Sentence sentence ? sentence : verbatim(argument.toString()))
                        .toList());
    }

    public static boolean isKnown(String key) {
        return Messages.of(BUNDLE, Language.ENGLISH).has(key);
    }

    public static Sentence verbatim(String text) {
        return new Sentence("", text, List.of());
    }

    /** Joins clauses with semicolons. The list must not be empty. */
    public static Sentence clauses(List<Sentence> clauses) {
        return clauses.stream()
                .reduce((first, second) -> of("text.clauses", first, second))
                .orElseThrow();
    }

    public Sentence then(Sentence next) {
        return of("text.sentences", this, next);
    }

    public String in(Language language) {
        return key.isEmpty()
                ? text
                : Messages.of(BUNDLE, language)
                        .get(
                                key,
                                arguments.stream()
                                        .map(argument -> argument.in(language))
                                        .toArray());
    }

    public String english() {
        return in(Language.ENGLISH);
    }

    public JsonNode toJson() {
        return PlainJson.MAPPER.valueToTree(this);
    }

    /** @param english stands in for what another version stored, if this one lacks its keys */
    public static Sentence fromJson(JsonNode json, String english) {
        try {
            Sentence sentence = read(json);
            return sentence.english().isEmpty() ? verbatim(english) : sentence;
        } catch (MissingResourceException | IndexOutOfBoundsException _) {
            return verbatim(english);
        }
    }

    public static Sentence fromJson(String json, String english) {
        try {
            return fromJson(PlainJson.MAPPER.readTree(json), english);
        } catch (JsonProcessingException _) {
            return verbatim(english);
        }
    }

    private static Sentence read(JsonNode json) {
        return new Sentence(
                json.path("key").asText(),
                json.path("text").asText(),
                json.path("arguments").valueStream().map(Sentence::read).toList());
    }
}
