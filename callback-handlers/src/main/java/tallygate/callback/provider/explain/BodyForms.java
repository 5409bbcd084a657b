package tallygate.callback.provider.explain;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Minifier;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.LetterCase;

/** Lists what a body may have been before a proxy or framework re-encoded it, so that each variant can be verified. */
public final class BodyForms {
    /** A variant is abandoned when it exceeds both this limit and {@link #GROWTH_MAX} times the received body. */
    private static final int DEFAULT_BODY_LIMIT = 256 << 10;

    private static final int GROWTH_MAX = 3;
    private static final String BOM =
            new String("\uFEFF".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    private static final Pattern PERCENT = Pattern.compile("%[0-9a-fA-F]{2}");

    private BodyForms() {}

    /**
     * One candidate for the original body.
     *
     * @param words describes this variant in a finding
     */
    public record Form(String words, byte[] body) {}

    /** Builds one variant at a time, and returns the first that passes the test. */
    public static Optional<Form> find(byte[] received, Predicate<Form> test) {
        Set<String> tried = new HashSet<>();
        return variants(received)
                .filter(form -> tried.add(HashAlgorithm.SHA256.hex(form.body())))
                .filter(test)
                .findFirst();
    }

    /** @param body gives the received body if the variant does not apply */
    private record Variant(String words, Supplier<byte[]> body) {}

    private static Stream<Form> variants(byte[] received) {
        List<Variant> variants = new ArrayList<>();
        String text = new String(received, StandardCharsets.UTF_8);
        addWhitespaceAndBomVariants(received, variants);
        addCharsetVariants(received, text, variants);
        addJsonVariants(received, text, variants);
        addFormVariants(text, variants);
        return variants.stream()
                .map(variant -> new Form(variant.words(), variant.body().get()))
                .filter(form -> !Arrays.equals(form.body(), received));
    }

    private static void addWhitespaceAndBomVariants(byte[] received, List<Variant> variants) {
        String latin1 = new String(received, StandardCharsets.ISO_8859_1);
        String unix = latin1.replace("\r\n", "\n");
        variants.add(latin1("the body with a trailing line feed: it was trimmed in transit", () -> latin1 + "\n"));
        variants.add(latin1("the body with a trailing CR LF: it was trimmed in transit", () -> latin1 + "\r\n"));
        variants.add(
                latin1("the body without surrounding whitespace: a line break was added in transit", latin1::strip));
        variants.add(latin1("the body with LF line breaks: they were converted to CR LF in transit", () -> unix));
        variants.add(latin1(
                "the body with CR LF line breaks: they were converted in transit", () -> unix.replace("\n", "\r\n")));
        if (latin1.length() > BOM.length() && latin1.startsWith(BOM)) {
            variants.add(latin1(
                    "the body without a byte-order mark: one was added in transit",
                    () -> latin1.substring(BOM.length())));
        } else {
            variants.add(latin1("the body with a byte-order mark: it was removed in transit", () -> BOM + latin1));
        }
    }

    private static void addCharsetVariants(byte[] received, String text, List<Variant> variants) {
        for (String name : List.of("ISO-8859-1", "windows-1252", "GBK")) {
            Charset charset = Charset.forName(name);
            variants.add(new Variant(
                    "the body in UTF-8: it was decoded as " + name + " and re-encoded in transit",
                    () -> text.getBytes(charset)));
            variants.add(utf8("the body in UTF-8: it was converted to " + name, () -> new String(received, charset)));
            variants.add(
                    new Variant("the body in " + name + ": it was converted to UTF-8", () -> text.getBytes(charset)));
        }
    }

    private static void addJsonVariants(byte[] received, String text, List<Variant> variants) {
        JsonValue value;
        try {
            value = JsonReader.read(received);
        } catch (UnreadableException e) {
            return;
        }
        String words = "the same JSON ";
        String explanation = ": it was re-serialised in transit";
        int lengthMax = Math.max(DEFAULT_BODY_LIMIT, GROWTH_MAX * received.length);
        variants.add(new Variant(words + "without spaces" + explanation, () -> Minifier.minify(received)));
        for (JsonStyle style : JsonStyle.ALL) {
            variants.add(utf8(
                    words + style.words() + explanation,
                    () -> style.write(value, lengthMax).orElse(text)));
        }
        variants.add(utf8(words + "with its slashes unescaped" + explanation, () -> text.replace("\\/", "/")));
    }

    private static void addFormVariants(String text, List<Variant> variants) {
        if (!text.contains("=") || text.startsWith("{") || text.startsWith("<")) {
            return;
        }
        String words = "the same form ";
        String explanation = ": it was re-encoded in transit";
        variants.add(utf8(words + "with %20 for spaces" + explanation, () -> text.replace("+", "%20")));
        variants.add(utf8(words + "with + for spaces" + explanation, () -> text.replace("%20", "+")));
        variants.add(utf8(words + "with %2B for plus signs" + explanation, () -> text.replace("+", "%2B")));
        variants.add(utf8(words + "with upper-case escapes" + explanation, () -> escapes(text, true)));
        variants.add(utf8(words + "with lower-case escapes" + explanation, () -> escapes(text, false)));
        try {
            String decoded = URLDecoder.decode(text, StandardCharsets.UTF_8);
            variants.add(utf8(words + "decoded once more" + explanation, () -> decoded));
            variants.add(utf8(words + "re-encoded" + explanation, () -> reencoded(text)));
        } catch (IllegalArgumentException e) {
            variants.add(utf8(words + "as it is" + explanation, () -> text));
        }
    }

    private static String escapes(String text, boolean isUpper) {
        return PERCENT.matcher(text)
                .replaceAll(match -> isUpper ? LetterCase.upper(match.group()) : LetterCase.lower(match.group()));
    }

    private static String reencoded(String text) {
        List<String> pairs = new ArrayList<>();
        for (String pair : text.split("&", -1)) {
            int equals = pair.indexOf('=');
            String name = equals < 0 ? pair : pair.substring(0, equals);
            String value = equals < 0 ? "" : pair.substring(equals + 1);
            pairs.add(reencode(name) + (equals < 0 ? "" : "=" + reencode(value)));
        }
        return String.join("&", pairs);
    }

    private static String reencode(String text) {
        return URLEncoder.encode(URLDecoder.decode(text, StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    private static Variant latin1(String words, Supplier<String> text) {
        return new Variant(words, () -> text.get().getBytes(StandardCharsets.ISO_8859_1));
    }

    private static Variant utf8(String words, Supplier<String> text) {
        return new Variant(words, () -> text.get().getBytes(StandardCharsets.UTF_8));
    }
}
