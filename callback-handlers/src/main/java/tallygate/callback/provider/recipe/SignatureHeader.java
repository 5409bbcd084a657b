package tallygate.callback.provider.recipe;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tallygate.callback.provider.read.UnreadableException;

/**
 * Writes the signature header of a verified request again with a new timestamp and signatures, in the layout in which
 * it arrived, such as Stripe's {@code t=…,v1=…}. {@link RecipeResigner} needs this to forward an old webhook.
 *
 * @param text the header's value as received
 * @param parsed what {@code form} read from it
 */
record SignatureHeader(String name, String text, SignatureForm form, ParsedSignature parsed) {
    /** Signatures of other versions, such as Stripe's {@code v0}, would not match the new timestamp. */
    private static final Pattern VERSION = Pattern.compile("v\\d+");

    /** Empty if the signature is not in a header. */
    static Optional<SignatureHeader> of(SignatureForm form, Scope scope) throws UnreadableException {
        for (Source source : form.values()) {
            if (source instanceof Sources.HeaderValue(String name)
                    && !scope.header(name).isEmpty()) {
                return form.in(scope).map(parsed -> new SignatureHeader(name, scope.header(name), form, parsed));
            }
        }
        return Optional.empty();
    }

    /** Whether the header can hold several signatures. One with empty entries is read by position, and cannot. */
    boolean holdsSeveral() {
        return switch (form.shape()) {
            case SignatureForm.Shape.Entries _ -> true;
            case SignatureForm.Shape.Pairs _ -> !parsed.parameters().containsValue("");
            case SignatureForm.Shape.Raw _, SignatureForm.Shape.Match _ -> false;
        };
    }

    /** The header's value with other signatures, and with these parameters changed. */
    String with(List<String> signatures, Map<String, String> changed) {
        String prefix = text.startsWith(form.prefix()) ? form.prefix() : "";
        String bare = text.substring(prefix.length());
        return prefix
                + switch (form.shape()) {
                    case SignatureForm.Shape.Raw _ -> signatures.getLast();
                    case SignatureForm.Shape.Pairs pairs -> pairs(bare, pairs, signatures, changed);
                    case SignatureForm.Shape.Entries entries -> entries(entries, signatures, changed);
                    case SignatureForm.Shape.Match match -> matched(bare, match, signatures.getLast(), changed);
                };
    }

    private String pairs(
            String bare, SignatureForm.Shape.Pairs shape, List<String> signatures, Map<String, String> changed) {
        var written = new StringJoiner(shape.pairSeparator());
        boolean isSigned = false;
        for (String pair : bare.split(Pattern.quote(shape.pairSeparator()), -1)) {
            int cut = pair.indexOf(shape.separator());
            String key = pair.substring(0, Math.max(cut, 0)).strip();
            String head =
                    pair.substring(0, cut < 0 ? 0 : cut + shape.separator().length());
            if (changed.containsKey(key)) {
                written.add(head + changed.get(key));
            } else if (cut < 0 || parsed.parameters().containsKey(key)) {
                if (!VERSION.matcher(key).matches()) {
                    written.add(pair);
                }
            } else if (!isSigned) {
                signatures.forEach(signature -> written.add(head + signature));
                isSigned = true;
            }
        }
        return written.toString();
    }

    private String entries(SignatureForm.Shape.Entries shape, List<String> signatures, Map<String, String> changed) {
        var written = new StringJoiner(shape.separator());
        if (!shape.first().isEmpty()) {
            written.add(changed.getOrDefault(shape.first(), parsed.parameter(shape.first())));
        }
        signatures.forEach(signature -> written.add(shape.entryPrefix() + signature));
        return written.toString();
    }

    private static String matched(
            String bare, SignatureForm.Shape.Match shape, String signature, Map<String, String> changed) {
        Map<String, String> groups = new HashMap<>(changed);
        groups.put("sig", signature);
        // A group in a lookahead lies outside its match, so the positions are those in the whole text.
        NavigableMap<Integer, Replacement> byStart = new TreeMap<>();
        for (Matcher match = shape.pattern().matcher(bare); match.find(); ) {
            for (Map.Entry<String, String> group : groups.entrySet()) {
                if (match.start(group.getKey()) >= 0) {
                    byStart.put(
                            match.start(group.getKey()), new Replacement(match.end(group.getKey()), group.getValue()));
                }
            }
        }
        var written = new StringBuilder(bare);
        byStart.descendingMap().forEach((start, group) -> written.replace(start, group.end(), group.text()));
        return written.toString();
    }

    private record Replacement(int end, String text) {}
}
