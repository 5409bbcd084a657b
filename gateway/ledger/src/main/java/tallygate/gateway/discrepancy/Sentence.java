package tallygate.gateway.discrepancy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.MissingResourceException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.json.PlainJson;

/**
 * A message of the {@code findings}, {@code outcomes} or {@code console} bundle with its arguments, so that it can be
 * stored and later shown in each reader's language. Sentences nest. One with an empty key is its plain text,
 * followed by its arguments.
 *
 * <p>Findings are stored as {@link #toJson JSON}, approvals and bulk jobs as {@link #encode lines}. Earlier versions
 * read both.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Sentence(String key, String text, List<Sentence> arguments) {
    private static final String BUNDLE = "findings";
    private static final String VERBATIM = "common.verbatim";

    /** @param arguments sentences, or values that are inserted as text */
    public static Sentence of(String key, Object... arguments) {
        return new Sentence(
                key,
                "",
                Stream.of(arguments)
                        .map(argument ->
                                argument instanceof Sentence sentence ? sentence : verbatim(String.valueOf(argument)))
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

    /** Joins without a separator. */
    public Sentence append(Sentence more) {
        return new Sentence("", "", Stream.concat(parts(), more.parts()).toList());
    }

    private Stream<Sentence> parts() {
        return key.isEmpty() && !arguments.isEmpty() ? arguments.stream() : Stream.of(this);
    }

    public String in(Language language) {
        List<String> values =
                arguments.stream().map(argument -> argument.in(language)).toList();
        return key.isEmpty()
                ? text + String.join("", values)
                : Messages.of(bundle(), language).get(key, values.toArray());
    }

    private String bundle() {
        if (key.startsWith("outcome.") || key.startsWith("saga-error.")) {
            return "outcomes";
        }
        return isKnown(key) ? BUNDLE : "console";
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

    /** One line per part: its key and URL-encoded arguments, separated by spaces. */
    public String encode() {
        return parts().map(part -> part.key.isEmpty() ? of(VERBATIM, part) : part)
                .map(part -> part.key
                        + part.arguments.stream()
                                .map(argument -> " " + URLEncoder.encode(argument.english(), StandardCharsets.UTF_8))
                                .collect(Collectors.joining()))
                .collect(Collectors.joining("\n"));
    }

    /**
     * Falls back to the stored English text, which is what was audited, unless the keys and arguments reproduce it
     * exactly.
     */
    public static Sentence decode(@Nullable String encoded, String english) {
        try {
            return (encoded == null ? "" : encoded)
                    .lines()
                    .map(Sentence::decodePart)
                    .reduce(Sentence::append)
                    .filter(decoded -> decoded.english().equals(english))
                    .orElse(verbatim(english));
        } catch (IllegalArgumentException | IndexOutOfBoundsException | MissingResourceException _) {
            return verbatim(english);
        }
    }

    private static Sentence decodePart(String line) {
        String[] fields = line.split(" ", -1);
        return of(
                fields[0],
                Stream.of(fields)
                        .skip(1)
                        .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
                        .toArray());
    }

    private static Sentence read(JsonNode json) {
        return new Sentence(
                json.path("key").asText(),
                json.path("text").asText(),
                json.path("arguments").valueStream().map(Sentence::read).toList());
    }
}
