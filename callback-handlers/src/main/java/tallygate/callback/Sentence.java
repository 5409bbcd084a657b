package tallygate.callback;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.MissingResourceException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.config.value.DurationText;

/**
 * A message of the {@code findings}, {@code outcomes} or {@code console} bundle with its arguments, so that it can be
 * stored and later shown in each reader's language. Sentences nest. One with an empty key is its plain text,
 * followed by its arguments.
 *
 * <p>A sentence that explains a failure or a hold may have a {@link Cause}, and so may each of its arguments: "retries
 * exhausted" quotes a timeout. Decisions read the causes, never the words.
 *
 * <p>Findings and errors are stored as JSON, approvals and bulk jobs as {@link #encode lines}.
 */
public record Sentence(String key, String text, List<Sentence> arguments, Cause cause) {
    public static final Sentence EMPTY = verbatim("");

    private static final String BUNDLE = "findings";
    private static final String VERBATIM = "common.verbatim";

    /** @param arguments sentences, exceptions for their messages, or values that are inserted as text */
    public static Sentence of(String key, Object... arguments) {
        return new Sentence(
                key, "", Stream.of(arguments).map(Sentence::argument).toList(), Cause.NONE);
    }

    private static Sentence argument(@Nullable Object value) {
        return switch (value) {
            case Sentence sentence -> sentence;
            case Throwable failure -> messageOf(failure);
            case Duration duration -> verbatim(DurationText.format(duration));
            case null, default -> verbatim(String.valueOf(value));
        };
    }

    /** The exception's own sentence if it is {@link Explained}, and otherwise its message as plain text. */
    public static Sentence messageOf(Throwable failure) {
        return failure instanceof Explained explained
                ? explained.sentence()
                : verbatim(String.valueOf(failure.getMessage()));
    }

    /** An HTTP status, as the argument of another sentence. */
    public static Sentence status(int status) {
        return verbatim(Integer.toString(status)).causedBy(Cause.http(status));
    }

    /** A response of which only the status is told. */
    public static Sentence http(int status) {
        return verbatim("HTTP " + status).causedBy(Cause.http(status));
    }

    public static boolean isKnown(String key) {
        return Messages.of(BUNDLE, Language.ENGLISH).has(key);
    }

    public static Sentence verbatim(String text) {
        return new Sentence("", text, List.of(), Cause.NONE);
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

    /** Joins without a separator. The result has this one's cause. */
    public Sentence append(Sentence more) {
        return more.isEmpty()
                ? this
                : new Sentence("", "", Stream.concat(parts(), more.parts()).toList(), cause);
    }

    private Stream<Sentence> parts() {
        boolean isJoined = key.isEmpty() && text.isEmpty() && !arguments.isEmpty() && is(Cause.NONE);
        return isJoined ? arguments.stream() : Stream.of(this);
    }

    public boolean isEmpty() {
        return equals(EMPTY);
    }

    public Sentence causedBy(Cause other) {
        return new Sentence(key, text, arguments, other);
    }

    /** Whether this is its own cause, and not only that of a sentence which it quotes. */
    public boolean is(Cause wanted) {
        return cause.equals(wanted);
    }

    /** Whether it, or a sentence that it quotes, has this cause. */
    public boolean has(Cause wanted) {
        return causes().anyMatch(wanted::equals);
    }

    /** Whether it, or a sentence that it quotes, has this key. */
    public boolean contains(String partKey) {
        return key.equals(partKey) || arguments.stream().anyMatch(argument -> argument.contains(partKey));
    }

    /** Its own cause, and then those of the sentences that it quotes. */
    public Stream<Cause> causes() {
        return Stream.concat(Stream.of(cause), arguments.stream().flatMap(Sentence::causes))
                .filter(one -> !one.equals(Cause.NONE));
    }

    /** Changes each plain text, in reading order, for example to mask it. Keys and causes stay. */
    public Sentence mapTexts(UnaryOperator<String> change) {
        return new Sentence(
                key,
                text.isEmpty() ? text : change.apply(text),
                arguments.stream().map(argument -> argument.mapTexts(change)).toList(),
                cause);
    }

    /** Replaces each part with this key. Causes stay. */
    Sentence mapParts(String partKey, UnaryOperator<Sentence> change) {
        return key.equals(partKey)
                ? change.apply(this).causedBy(cause)
                : new Sentence(
                        key,
                        text,
                        arguments.stream()
                                .map(argument -> argument.mapParts(partKey, change))
                                .toList(),
                        cause);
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

    /** In English, as logs show it. */
    @Override
    public String toString() {
        return english();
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
}
