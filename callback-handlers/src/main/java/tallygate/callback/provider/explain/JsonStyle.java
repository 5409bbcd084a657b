package tallygate.callback.provider.explain;

import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;

/**
 * The JSON formatting of a common library, used to reconstruct a body that was re-serialised.
 *
 * @param indent spaces a level, 0 for one line
 * @param afterColon what follows a colon
 * @param afterComma what follows a comma on one line
 * @param isAscii everything beyond ASCII is escaped
 * @param escapesSlash a slash is escaped, as PHP does
 * @param padsDecimals numbers with decimals have two
 */
record JsonStyle(
        String words,
        int indent,
        String afterColon,
        String afterComma,
        boolean isAscii,
        boolean escapesSlash,
        boolean padsDecimals) {
    private static final JsonStyle COMPACT = new JsonStyle("without spaces", 0, "", "", false, false, false);

    /** The default formats of common libraries. */
    static final List<JsonStyle> ALL = List.of(
            COMPACT,
            new JsonStyle("without spaces, in ASCII", 0, "", "", true, false, false),
            new JsonStyle("without spaces, slashes escaped", 0, "", "", false, true, false),
            new JsonStyle("without spaces, in ASCII, slashes escaped", 0, "", "", true, true, false),
            new JsonStyle("without spaces, amounts with two decimals", 0, "", "", false, false, true),
            new JsonStyle("with spaces after colons and commas", 0, " ", " ", false, false, false),
            new JsonStyle("with spaces after colons and commas, in ASCII", 0, " ", " ", true, false, false),
            new JsonStyle(
                    "with spaces after colons and commas, amounts with two decimals", 0, " ", " ", false, false, true),
            new JsonStyle("indented by two", 2, " ", "", false, false, false),
            new JsonStyle("indented by two, in ASCII", 2, " ", "", true, false, false),
            new JsonStyle("indented by four", 4, " ", "", false, false, false),
            new JsonStyle("indented by four, slashes escaped, in ASCII", 4, " ", "", true, true, false));

    /** Empty if the text would be longer than this, as indentation can make it a hundredfold. */
    Optional<String> write(JsonValue value, int lengthMax) {
        var out = new StringBuilder();
        append(out, value, 0, lengthMax);
        return out.length() > lengthMax ? Optional.empty() : Optional.of(out.toString());
    }

    private void append(StringBuilder out, JsonValue value, int level, int lengthMax) {
        switch (value) {
            case JsonValue.Text text -> out.append(quoted(text.value()));
            case JsonValue.Numeral numeral -> out.append(number(numeral.literal()));
            case JsonValue.Truth truth -> out.append(truth.value());
            case JsonValue.Nothing _ -> out.append("null");
            case JsonValue.Items items -> {
                out.append('[');
                appendEach(out, items.values(), level, lengthMax, item -> append(out, item, level + 1, lengthMax));
                out.append(']');
            }
            case JsonValue.Fields fields -> {
                out.append('{');
                appendEach(out, fields.values().entrySet(), level, lengthMax, member -> {
                    out.append(quoted(member.getKey())).append(':').append(afterColon);
                    append(out, member.getValue(), level + 1, lengthMax);
                });
                out.append('}');
            }
        }
    }

    private <T> void appendEach(
            StringBuilder out, Iterable<T> parts, int level, int lengthMax, Consumer<T> appendPart) {
        Iterator<T> rest = parts.iterator();
        while (rest.hasNext() && out.length() <= lengthMax) {
            startLine(out, level + 1);
            appendPart.accept(rest.next());
            if (rest.hasNext()) {
                out.append(',').append(afterComma);
            } else {
                startLine(out, level);
            }
        }
    }

    private void startLine(StringBuilder out, int level) {
        if (indent > 0) {
            out.append('\n').repeat(' ', indent * level);
        }
    }

    private String number(String literal) {
        boolean hasOneDecimal = literal.startsWith(".", literal.length() - 2);
        return padsDecimals && hasOneDecimal ? literal + "0" : literal;
    }

    private String quoted(String text) {
        String quoted = escapesSlash ? JsonWriter.quoted(text).replace("/", "\\/") : JsonWriter.quoted(text);
        return isAscii ? ascii(quoted) : quoted;
    }

    private static String ascii(String text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 128) {
                out.append(c);
            } else {
                out.append("\\u").append(HexFormat.of().toHexDigits(c));
            }
        }
        return out.toString();
    }
}
