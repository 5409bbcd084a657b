package tallygate.gateway.admin.web;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tallygate.callback.DecimalText;
import tallygate.callback.Sentence;
import tallygate.signature.LetterCase;

/**
 * The type of a query parameter or body field.
 *
 * @param schema its JSON Schema in the OpenAPI document
 * @param expected completes the error for a text that cannot be read
 * @param parser returns nothing for such a text, or throws as the JDK's parsers do
 */
public record ValueType<T>(Map<String, Object> schema, Sentence expected, Function<String, Optional<T>> parser) {
    private static final Map<String, Object> STRING = Map.of("type", "string");
    private static final Map<String, Boolean> FLAGS =
            Map.of("true", true, "1", true, "false", false, "0", false, "no", false, "off", false);

    public static final ValueType<String> TEXT = of(Sentence.of("error.not-text"), text -> text);

    public static final ValueType<Boolean> FLAG = new ValueType<>(
            Map.of("type", "boolean"),
            Sentence.of("error.not-a-flag"),
            text -> Optional.ofNullable(FLAGS.get(LetterCase.lower(text.strip()))));

    /** For a flag that makes a write do more. Up to 0.9.0, {@code 1} meant false there, so it is refused. */
    public static final ValueType<Boolean> FLAG_WITHOUT_ONE = new ValueType<>(
            FLAG.schema,
            FLAG.expected,
            text -> FLAG.parse(text).filter(_ -> !text.strip().equals("1")));

    /** {@code 1200.0} is 1200, and so is {@code 1199.9999999999998}. Any real fraction is refused. */
    public static final ValueType<Long> WHOLE = new ValueType<>(
            Map.of("type", "integer"),
            Sentence.of("error.not-whole"),
            text -> DecimalText.parse(text).flatMap(DecimalText::whole));

    static final ValueType<Long> MINOR_UNITS = WHOLE.expecting(Sentence.of("error.not-minor-units"));

    /** Callers compute delays from clocks, and a fraction of a second does not change what they ask for. */
    static final ValueType<Long> SECONDS = new ValueType<>(
            WHOLE.schema,
            WHOLE.expected,
            text -> DecimalText.parse(text).map(number -> number.toBigInteger().longValueExact()));

    public static final ValueType<GivenTime> TIME = of(Sentence.of("error.invalid-time"), GivenTime::parse);

    /** For a time that is stored, so its year has four digits. */
    public static final ValueType<Instant> INSTANT = TIME.map(GivenTime::exact)
            .filter(time -> time.toString().matches("\\d{4}-.*"))
            .expecting(Sentence.of("error.invalid-instant"));

    static final ValueType<Instant> INSTANT_OR_EPOCH = new ValueType<>(
            STRING,
            INSTANT.expected,
            text -> INSTANT.parse(SECONDS.parse(text)
                    .map(seconds -> Instant.ofEpochSecond(seconds).toString())
                    .orElse(text)));

    public static final ValueType<LocalDate> DAY = new ValueType<>(
            Map.of("type", "string", "format", "date"),
            Sentence.of("error.not-a-day"),
            text -> Optional.of(LocalDate.parse(text)).filter(day -> day.getYear() >= 1970 && day.getYear() < 9999));

    public static final ValueType<LocalDate> STATEMENT_DAY = DAY.filter(
                    day -> day.getYear() >= 2000 && day.getYear() < 3000)
            .expecting(Sentence.of("error.invalid-day"));

    public static final ValueType<ZoneId> ZONE = of(Sentence.of("error.invalid-zone"), ZoneId::of);

    public static <T> ValueType<T> of(Sentence expected, Function<String, T> parser) {
        return new ValueType<>(STRING, expected, parser.andThen(Optional::of));
    }

    public static <T> ValueType<T> cursor(Function<String, T> parser) {
        return of(Sentence.of("error.invalid-cursor"), parser);
    }

    static ValueType<Integer> upTo(int max) {
        return new ValueType<>(
                Map.of("type", "integer", "minimum", 1, "maximum", max),
                Sentence.of("error.not-up-to", max),
                WHOLE.filter(number -> number >= 1 && number <= max).map(Long::intValue).parser);
    }

    /** One of these words, in any case, and with either a hyphen or an underscore. */
    public static ValueType<String> oneOf(String... words) {
        return oneOf(List.of(words), word -> word);
    }

    public static <T> ValueType<T> oneOf(List<T> values, Function<T, String> word) {
        List<String> words = values.stream().map(word).toList();
        return new ValueType<>(
                Map.of("type", "string", "enum", words),
                Sentence.of("error.one-of", String.join(", ", words)),
                text -> values.stream()
                        .filter(value -> word.apply(value).replace('_', '-').equalsIgnoreCase(text.replace('_', '-')))
                        .findFirst());
    }

    public <R> ValueType<R> map(Function<T, R> convert) {
        return new ValueType<>(schema, expected, text -> parser.apply(text).map(convert));
    }

    public ValueType<T> filter(Predicate<T> isValid) {
        return new ValueType<>(schema, expected, text -> parser.apply(text).filter(isValid));
    }

    public ValueType<T> expecting(Sentence other) {
        return new ValueType<>(schema, other, parser);
    }

    public Optional<T> parse(String text) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    /** @throws ProblemException 400 with the name, what is expected and what was given */
    public T read(String name, String text) {
        return parse(text)
                .orElseThrow(() ->
                        ProblemException.badRequest(name, "error.but-was", expected, AdminRequest.truncate(text)));
    }
}
