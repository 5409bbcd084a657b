package tallygate.config.key;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tallygate.config.source.Paths;
import tallygate.config.value.BindAddress;
import tallygate.config.value.Cidr;
import tallygate.config.value.DurationText;
import tallygate.config.value.Jitter;
import tallygate.config.value.Secret;
import tallygate.config.value.Size;
import tallygate.config.value.StatusSet;
import tallygate.config.value.UnfitException;

/** Factories for the value types of keys. */
public final class Kinds {
    private Kinds() {}

    public static Kind<Duration> duration(String lower, String upper) {
        Duration min = DurationText.parse(lower);
        Duration max = DurationText.parse(upper);
        return TextKind.of(
                text -> within(DurationText.parse(text), min, max),
                DurationText::format,
                BilingualText.of("kinds.duration.format", lower, upper),
                pattern("^[0-9]{1,12} ?(ms|s|m|h|d)$"));
    }

    public static Kind<Size> size(String lower, String upper) {
        Size min = Size.parse(lower);
        Size max = Size.parse(upper);
        return TextKind.of(
                text -> within(Size.parse(text), min, max),
                Size::toString,
                BilingualText.of("kinds.size.format", lower, upper),
                pattern("^[0-9]{1,12} ?(B|KiB|MiB|GiB)$"));
    }

    public static Kind<Integer> integer(int lower, int upper) {
        return TextKind.of(
                text -> within(wholeNumber(text), lower, upper),
                String::valueOf,
                BilingualText.of("kinds.integer.format", lower, upper),
                Map.of("type", "integer", "minimum", lower, "maximum", upper));
    }

    private static int wholeNumber(String text) {
        if (!text.matches("-?[0-9]{1,9}")) {
            throw new UnfitException("is not a whole number");
        }
        return Integer.parseInt(text);
    }

    private static <T extends Comparable<T>> T within(T value, T lower, T upper) {
        if (value.compareTo(lower) < 0) {
            throw new UnfitException("is too small");
        }
        if (value.compareTo(upper) > 0) {
            throw new UnfitException("is too large");
        }
        return value;
    }

    /** One of the given strings. */
    public static Kind<String> choice(List<String> words) {
        String list = String.join(", ", words);
        return TextKind.of(
                text -> {
                    // Tools that read YAML 1.1, such as Helm, turn an unquoted on or off into a boolean.
                    if (text.equals("false") && words.contains("off")) {
                        return "off";
                    }
                    if (text.equals("true") && words.contains("on")) {
                        return "on";
                    }
                    if (!words.contains(text)) {
                        throw new UnfitException(
                                "is not known", Suggestion.nearest(text, words).orElse(""));
                    }
                    return text;
                },
                Function.identity(),
                words.size() == 1 ? BilingualText.same(list) : BilingualText.of("kinds.choice.format", list),
                Map.of("enum", words));
    }

    /** A constant of an enum, written in lower case with hyphens. */
    public static <E extends Enum<E>> Kind<E> choice(Class<E> type) {
        List<E> constants = List.of(type.getEnumConstants());
        List<String> names = constants.stream().map(Kinds::written).toList();
        return new MappedKind<>(choice(names), name -> constants.get(names.indexOf(name)), Kinds::written);
    }

    private static String written(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Kind<BindAddress> bind() {
        return TextKind.of(
                BindAddress::parse,
                BindAddress::toString,
                BilingualText.of("kinds.bind.format"),
                pattern("^.+:[0-9]{1,5}$"));
    }

    public static Kind<List<Cidr>> cidrs() {
        Kind<Cidr> one = TextKind.of(
                Cidr::parse,
                Cidr::toString,
                BilingualText.of("kinds.cidrs.format"),
                pattern("^[0-9A-Fa-f.:]+(/[0-9]{1,3})?$"));
        return new ListKind<>(one, 0, 1_000);
    }

    public static Kind<StatusSet> statuses() {
        Kind<StatusSet> one = TextKind.of(
                StatusSet::parse,
                StatusSet::toString,
                BilingualText.of("kinds.statuses.format"),
                Map.of(
                        "anyOf",
                        List.of(
                                Map.of("type", "integer", "minimum", 100, "maximum", 599),
                                pattern("^([1-5][0-9]{2}(-[1-5][0-9]{2})?|[1-5]xx)$"))));
        return new MappedKind<>(
                new OneOrMoreKind<>(one, new ListKind<>(one, 0, 50)), StatusSet::union, StatusSet::toString);
    }

    public static Kind<Jitter> jitter() {
        return TextKind.of(
                Jitter::parse,
                Jitter::toString,
                BilingualText.of("kinds.jitter.format"),
                pattern("^([0-9]{1,3} ?%|[0-9]{1,12} ?(ms|s|m|h|d)\\.\\.[0-9]{1,12} ?(ms|s|m|h|d))$"));
    }

    /** A non-empty, single-line string. */
    public static Kind<String> line(int lengthMax) {
        return line("", 1, lengthMax, "is empty, too long or has several lines");
    }

    /** A line that is more than white space. */
    public static Kind<String> nonBlank(int lengthMax) {
        return line("(?!\\p{javaWhitespace}*$)", 1, lengthMax, "is blank, too long or has several lines");
    }

    public static Kind<String> lineOrEmpty(int lengthMax) {
        return line("", 0, lengthMax, "is too long or has several lines");
    }

    private static Kind<String> line(String lookahead, int lengthMin, int lengthMax, String otherwise) {
        Pattern line = Pattern.compile(lookahead + "[^\\p{Cntrl}]{" + lengthMin + "," + lengthMax + "}");
        return TextKind.of(
                text -> checked(text, line, otherwise),
                Function.identity(),
                BilingualText.of("kinds.line.format", lengthMin, lengthMax),
                Map.of("type", List.of("string", "number", "boolean")));
    }

    /** The name of an endpoint, an account or a route. */
    public static Kind<String> name() {
        return TextKind.of(
                text -> checked(text, Paths.NAME, "is not a name"),
                Function.identity(),
                BilingualText.of("kinds.name.format"),
                Map.of("type", List.of("string", "number"), "pattern", "^" + Paths.NAME + "$"));
    }

    static String checked(String text, Pattern pattern, String otherwise) {
        if (!pattern.matcher(text).matches()) {
            throw new UnfitException(otherwise);
        }
        return text;
    }

    public static Kind<Secret> secret() {
        return secret(1);
    }

    public static Kind<Secret> secretOrEmpty() {
        return secret(0);
    }

    private static Kind<Secret> secret(int lengthMin) {
        return TextKind.of(
                        text -> {
                            if (text.length() < lengthMin) {
                                throw new UnfitException("is empty");
                            }
                            return new Secret(text);
                        },
                        Secret::toString,
                        lengthMin > 0
                                ? BilingualText.of("kinds.secret.format")
                                : BilingualText.of("kinds.optional-secret.format"),
                        Map.of("type", List.of("string", "number", "boolean")))
                .secret();
    }

    /** A single value or a list. */
    public static <T> Kind<List<T>> oneOrMore(Kind<T> item, int itemsMax) {
        return new OneOrMoreKind<>(item, new ListKind<>(item, 1, itemsMax));
    }

    /** Marks a type as secret, so that its values are never printed. */
    public static <T> Kind<T> secret(Kind<T> kind) {
        if (!(kind instanceof TextKind<T> text)) {
            throw new IllegalArgumentException("only a scalar type can be secret");
        }
        return text.secret();
    }

    /** The path of a PEM file with at least one block of the type. */
    public static Kind<Path> pemFile(String blockType) {
        return shownInPart(
                text(
                        text -> PemFile.checked(text, blockType),
                        Path::toString,
                        BilingualText.of("kinds.pem-file.format", blockType),
                        "^.+$"),
                text -> text.contains("-----BEGIN") ? "-----BEGIN …" : text);
    }

    /** A path that is not blank. */
    public static Kind<Path> path(BilingualText allowed) {
        return text(Kinds::parsePath, Path::toString, allowed, "^.+$");
    }

    private static Path parsePath(String text) {
        if (text.isBlank()) {
            throw new UnfitException("is empty");
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new UnfitException("is not a path");
        }
    }

    /** Applies a mask to a type's values before they are printed. */
    public static <T> Kind<T> shownInPart(Kind<T> kind, UnaryOperator<String> part) {
        if (!(kind instanceof TextKind<T> text)) {
            throw new IllegalArgumentException("only a scalar type can be masked");
        }
        return text.withMask(part);
    }

    public static <T> Kind<List<T>> list(Kind<T> item, int itemsMin, int itemsMax) {
        return new ListKind<>(item, itemsMin, itemsMax);
    }

    /** A list that is not empty, or {@code off}, which is read as an empty one. */
    public static <T> Kind<List<T>> listOrOff(Kind<T> item, int itemsMax) {
        return new ListOrOffKind<>(list(item, 1, itemsMax));
    }

    /** An absolute http or https URL without user, password or fragment. */
    public static Kind<URI> httpUrl() {
        return urlKind(Kinds::httpUrl);
    }

    /** Like {@link #httpUrl()}, and the host may contain underscores, as Docker Compose names do. */
    public static Kind<URI> serviceUrl() {
        return urlKind(text -> {
            httpUrl(text.contains("://") ? text.replace('_', 'x') : text);
            return URI.create(text);
        });
    }

    private static Kind<URI> urlKind(Function<String, URI> parser) {
        return TextKind.of(parser, URI::toString, BilingualText.of("kinds.url-kind.format"), pattern("^https?://.+$"))
                .withMask(text -> text.replaceAll("//[^/@]*@", "//***@").replaceAll("\\?.*", "?…"));
    }

    private static URI httpUrl(String text) {
        URI url;
        try {
            url = new URI(text);
        } catch (URISyntaxException e) {
            throw new UnfitException("is not a URL");
        }
        boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
        if (!isHttp) {
            throw new UnfitException(
                    "is not an http or https URL",
                    text.matches("[A-Za-z0-9.-]+(:[0-9]+)?(/.*)?") ? "http://" + text : "");
        }
        if (url.getHost() == null || url.getPort() > 65_535) {
            throw new UnfitException("has no usable host");
        }
        if (url.getRawUserInfo() != null) {
            throw new UnfitException("must not contain a user or password");
        }
        if (url.getRawFragment() != null) {
            throw new UnfitException("has a fragment (#…), which is never sent");
        }
        return url;
    }

    /** A scalar type with a custom parser. */
    public static <T> Kind<T> text(
            Function<String, T> parser, Function<T, String> formatter, BilingualText allowed, String jsonPattern) {
        return TextKind.of(parser, formatter, allowed, pattern(jsonPattern));
    }

    static Map<String, Object> pattern(String pattern) {
        return Map.of("type", "string", "pattern", pattern);
    }
}
