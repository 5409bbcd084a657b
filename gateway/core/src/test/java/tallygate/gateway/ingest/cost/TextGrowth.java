package tallygate.gateway.ingest.cost;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One way to grow a header or a body.
 *
 * @param place the name or value that grows, or the position where something is inserted
 * @param text the whole text, grown by about the given size
 */
record TextGrowth(String place, String how, IntFunction<String> text) {
    private static final Pattern JSON_TOKEN = Pattern.compile("[^\"\\\\{}\\[\\],:\\s][^\"\\\\{}\\[\\],]*");
    private static final Pattern OBJECT_START = Pattern.compile("\\{\\s*\"");
    private static final Pattern XML_TOKEN = Pattern.compile("(?<=[<>\\[])[^<>\\[\\]/!\\s][^<>\\[\\]]*");
    private static final Pattern FORM_TOKEN = Pattern.compile("[^&=]+");
    private static final List<Pattern> HEADER_TOKENS =
            List.of(Pattern.compile(".+"), Pattern.compile("[^,;: ]+"), Pattern.compile("[^,;: =\"]+"));
    private static final Pattern ENCODED_JSON = Pattern.compile("eyJ[\\w-]+(?=\\.)");

    static List<TextGrowth> ofHeader(String value) {
        List<TextGrowth> all = insideJws(value);
        HEADER_TOKENS.stream()
                .flatMap(token -> token.matcher(value).results())
                .map(Span::of)
                .distinct()
                .forEach(token -> addFillers(all, value, token, List.of()));
        return all;
    }

    /** @param body JSON, XML or a form */
    static List<TextGrowth> ofBody(String body) {
        List<TextGrowth> all = insideJws(body);
        List<Span> tokens = tokens(body);
        tokens.forEach(token -> addFillers(all, body, token, tokens));
        if (isJson(body)) {
            addJsonStructures(all, body);
        } else if (body.startsWith("<")) {
            var end = Span.at(body.lastIndexOf('<'));
            all.add(end.growth(body, "FIELDS", size -> Filler.fill(size, i -> "<f" + i + ">value</f" + i + ">")));
            all.add(end.growth(body, "NESTING", size -> nested("<a>", "<b>123456789</b>", "</a>", size, size / 2_200)));
        } else {
            var end = Span.at(body.length());
            all.add(end.growth(body, "FIELDS", size -> Filler.fill(size, i -> "&" + name(i) + "=1")));
            all.add(end.growth(
                    body,
                    "FIELDS_AND_LONG_NAME",
                    size -> "&" + "Z".repeat(size / 2) + "=1" + Filler.fill(size / 2, i -> "&" + name(i) + "=1")));
        }
        return all;
    }

    /** Lengthens the body's longest value, so that the body stays well-formed. */
    static String padded(String body, int size) {
        return tokens(body).stream()
                .filter(token -> !body.startsWith("\":", token.end) && !body.startsWith("=", token.end))
                .max(Comparator.comparingInt(Span::length))
                .map(longest -> Span.at(longest.start).replace(body, "A".repeat(size)))
                .orElse(body);
    }

    private static boolean isJson(String body) {
        return body.startsWith("{") || body.startsWith("[");
    }

    private static List<Span> tokens(String body) {
        Pattern token = isJson(body) ? JSON_TOKEN : body.startsWith("<") ? XML_TOKEN : FORM_TOKEN;
        return token.matcher(body).results().map(Span::of).toList();
    }

    /** Beside a list of signatures, what they sign grows too: the longest of the other tokens. */
    private static void addFillers(List<TextGrowth> all, String text, Span token, List<Span> others) {
        String original = text.substring(token.start, token.end);
        String place = token.describe(text);
        for (Filler filler : Filler.values()) {
            all.add(new TextGrowth(place, filler.name(), size -> {
                String grown = token.replace(text, filler.grow(original, size));
                int shift = grown.length() - text.length();
                return others.stream()
                        .filter(other -> filler.isList() && !other.equals(token))
                        .max(Comparator.comparingInt(Span::length))
                        .map(longest -> Span.at(longest.start + (longest.start > token.start ? shift : 0)))
                        .map(start -> start.replace(grown, "A".repeat(size)))
                        .orElse(grown);
            }));
        }
    }

    private static void addJsonStructures(List<TextGrowth> all, String json) {
        for (int at :
                OBJECT_START.matcher(json).results().map(MatchResult::start).toList()) {
            var inside = Span.at(at + 1);
            all.add(inside.growth(json, "FIELDS", size -> Filler.fill(size, i -> "\"" + name(i) + "\":1,")));
            all.add(inside.growth(
                    json,
                    "NESTING",
                    size -> "\"n\":"
                            + nested("[", "1,", "]", size, size / 1_200).replace(",]", "]") + ","));
            all.add(inside.growth(
                    json,
                    "OVERFLOWING_EXPONENTS",
                    size -> "\"n\":[" + Filler.fill(size, _ -> "1e99999999999,") + "1],"));
            if (json.substring(0, at).stripTrailing().endsWith("[")) {
                String item = objectAt(json, at);
                all.add(Span.at(at).growth(json, "ITEMS", size -> Filler.fill(size, _ -> item + ",")));
            }
        }
    }

    private static String objectAt(String json, int start) {
        int end = start + 1;
        for (int depth = 1; depth > 0; end++) {
            depth += json.charAt(end) == '{' ? 1 : json.charAt(end) == '}' ? -1 : 0;
        }
        return json.substring(start, end);
    }

    /** The header and payload of a JWS are read before its signature is verified. */
    private static List<TextGrowth> insideJws(String text) {
        List<TextGrowth> all = new ArrayList<>();
        ENCODED_JSON.matcher(text).results().forEach(part -> {
            for (TextGrowth inner : ofBody(new String(Base64.getUrlDecoder().decode(part.group()), UTF_8))) {
                all.add(new TextGrowth(
                        inner.place,
                        inner.how,
                        size -> Span.of(part)
                                .replace(
                                        text,
                                        Base64.getUrlEncoder()
                                                .withoutPadding()
                                                .encodeToString(
                                                        inner.text.apply(size).getBytes(UTF_8)))));
            }
        });
        return all;
    }

    /** In no sorted order, and long enough that the number of fields stays below the limit of a form. */
    private static String name(int number) {
        return "F" + Integer.reverse(number) + "x".repeat(24);
    }

    private static String nested(String open, String item, String close, int size, int depth) {
        return open.repeat(depth) + item.repeat(size / item.length()) + close.repeat(depth);
    }

    private record Span(int start, int end) {
        static Span of(MatchResult match) {
            return new Span(match.start(), match.end());
        }

        static Span at(int position) {
            return new Span(position, position);
        }

        int length() {
            return end - start;
        }

        String replace(String text, String with) {
            return text.substring(0, start) + with + text.substring(end);
        }

        /** For example {@code &mc_currency=«USD»}. */
        String describe(String text) {
            return text.substring(Math.max(0, start - 16), start) + "«"
                    + text.substring(start, Math.min(end, start + 16)) + "»";
        }

        TextGrowth growth(String text, String how, IntFunction<String> with) {
            return new TextGrowth(describe(text), how, size -> replace(text, with.apply(size)));
        }
    }
}
