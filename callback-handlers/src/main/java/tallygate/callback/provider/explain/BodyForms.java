package tallygate.callback.provider.explain;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.Minifier;
import tallygate.callback.provider.read.UnreadableException;

/** Lists what a body may have been before a proxy or framework re-encoded it, so that each variant can be verified. */
public final class BodyForms {
    private static final byte[] BOM = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
    private static final Pattern PERCENT = Pattern.compile("%[0-9a-fA-F]{2}");

    private BodyForms() {}

    /**
     * One candidate for the original body.
     *
     * @param words describes this variant in a finding
     */
    public record Form(String words, byte[] body) {}

    /** All variants that differ from the received body. */
    public static List<Form> of(byte[] received) {
        List<Form> forms = new ArrayList<>();
        addWhitespaceAndBomVariants(received, forms);
        addCharsetVariants(received, forms);
        String text = new String(received, StandardCharsets.UTF_8);
        addJsonVariants(received, text, forms);
        addFormVariants(text, forms);
        return forms.stream()
                .filter(form -> !Arrays.equals(form.body(), received))
                .toList();
    }

    private static void addWhitespaceAndBomVariants(byte[] received, List<Form> forms) {
        String latin1 = new String(received, StandardCharsets.ISO_8859_1);
        UnaryOperator<String> unix = t -> t.replace("\r\n", "\n");
        add(forms, "the body with a trailing line feed: it was trimmed in transit", latin1 + "\n");
        add(forms, "the body with a trailing CR LF: it was trimmed in transit", latin1 + "\r\n");
        add(forms, "the body without surrounding whitespace: a line break was added in transit", latin1.strip());
        add(forms, "the body with LF line breaks: they were converted to CR LF in transit", unix.apply(latin1));
        add(
                forms,
                "the body with CR LF line breaks: they were converted in transit",
                unix.apply(latin1).replace("\n", "\r\n"));
        boolean hasBom = received.length > BOM.length && Arrays.equals(Arrays.copyOf(received, BOM.length), BOM);
        if (hasBom) {
            forms.add(new Form(
                    "the body without a byte-order mark: one was added in transit",
                    Arrays.copyOfRange(received, BOM.length, received.length)));
        } else {
            add(
                    forms,
                    "the body with a byte-order mark: it was removed in transit",
                    new String(BOM, StandardCharsets.ISO_8859_1) + latin1);
        }
    }

    private static void add(List<Form> forms, String words, String latin1) {
        forms.add(new Form(words, latin1.getBytes(StandardCharsets.ISO_8859_1)));
    }

    private static void addCharsetVariants(byte[] received, List<Form> forms) {
        for (String name : List.of("ISO-8859-1", "windows-1252", "GBK")) {
            Charset charset = Charset.forName(name);
            forms.add(new Form(
                    "the body in UTF-8: it was decoded as " + name + " and re-encoded in transit",
                    new String(received, StandardCharsets.UTF_8).getBytes(charset)));
            forms.add(new Form(
                    "the body in UTF-8: it was converted to " + name,
                    new String(received, charset).getBytes(StandardCharsets.UTF_8)));
            forms.add(new Form(
                    "the body in " + name + ": it was converted to UTF-8",
                    new String(received, StandardCharsets.UTF_8).getBytes(charset)));
        }
    }

    private static void addJsonVariants(byte[] received, String text, List<Form> forms) {
        JsonValue value;
        try {
            value = JsonReader.read(received);
        } catch (UnreadableException e) {
            return;
        }
        String words = "the same JSON ";
        forms.add(new Form(words + "without spaces: it was re-serialised in transit", Minifier.minify(received)));
        for (JsonStyle style : JsonStyle.ALL) {
            forms.add(new Form(
                    words + style.words() + ": it was re-serialised in transit",
                    style.write(value).getBytes(StandardCharsets.UTF_8)));
        }
        forms.add(new Form(
                words + "with its slashes unescaped: it was re-serialised in transit",
                text.replace("\\/", "/").getBytes(StandardCharsets.UTF_8)));
    }

    private static void addFormVariants(String text, List<Form> forms) {
        if (!text.contains("=") || text.startsWith("{") || text.startsWith("<")) {
            return;
        }
        String words = "the same form ";
        String explanation = ": it was re-encoded in transit";
        addText(forms, words + "with %20 for spaces" + explanation, text.replace("+", "%20"));
        addText(forms, words + "with + for spaces" + explanation, text.replace("%20", "+"));
        addText(forms, words + "with %2B for plus signs" + explanation, text.replace("+", "%2B"));
        addText(forms, words + "with upper-case escapes" + explanation, escapes(text, true));
        addText(forms, words + "with lower-case escapes" + explanation, escapes(text, false));
        try {
            addText(forms, words + "decoded once more" + explanation, URLDecoder.decode(text, StandardCharsets.UTF_8));
            addText(forms, words + "re-encoded" + explanation, reencoded(text));
        } catch (IllegalArgumentException e) {
            addText(forms, words + "as it is" + explanation, text);
        }
    }

    private static String escapes(String text, boolean isUpper) {
        return PERCENT.matcher(text)
                .replaceAll(match -> isUpper
                        ? match.group().toUpperCase(Locale.ROOT)
                        : match.group().toLowerCase(Locale.ROOT));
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

    private static void addText(List<Form> forms, String words, String text) {
        forms.add(new Form(words, text.getBytes(StandardCharsets.UTF_8)));
    }
}
