package tallygate.gateway.task.store;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.encryption.RequestBytes;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.Row;

/** Keeps the full text of ids that are stored as digests, as {@code column=text} lines. Empty for most tasks. */
public final class LongIds {
    private final StringBuilder lines = new StringBuilder(0);

    /** Returns the column value, and records the full text if that value is a digest. */
    public byte[] column(String column, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (IdColumns.fitsVerbatim(text, bytes)) {
            return bytes;
        }
        add(column, text);
        return IdColumns.digestColumn(text);
    }

    /** The same for a text column. */
    public String text(String column, String text) {
        if (IdColumns.fitsVerbatim(text)) {
            return text;
        }
        add(column, text);
        return IdColumns.text(text);
    }

    private void add(String column, String text) {
        lines.append(column).append('=');
        escape(text);
        lines.append('\n');
    }

    /** Escapes lone surrogates, which UTF-8 cannot encode. */
    private void escape(String text) {
        StringBuilder plain = new StringBuilder(text.length() + 16);
        RequestBytes.escape(text, plain);
        if (IdColumns.isWellFormed(text)) {
            lines.append(plain);
            return;
        }
        for (int i = 0; i < plain.length(); i++) {
            char unit = plain.charAt(i);
            if (Character.isSurrogate(unit)) {
                lines.append("\\u").append(Integer.toHexString(unit));
            } else {
                lines.append(unit);
            }
        }
    }

    public byte @Nullable [] bytes() {
        return lines.isEmpty() ? null : lines.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** The full text of an id column, from a row that also has {@code overlong}. */
    public static String text(Row row, String column) throws SQLException {
        String held = row.text(column);
        return IdColumns.isDigest(held) ? text(column, held, row.getBytes("overlong")) : held;
    }

    /** The full text of a column, or what the column holds when there is none. */
    public static String text(String column, String held, byte @Nullable [] overlong) {
        if (overlong == null || !IdColumns.isDigest(held)) {
            return held;
        }
        return new String(overlong, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith(column + "="))
                .findFirst()
                .map(line -> unescape(line.substring(column.length() + 1)))
                .orElse(held);
    }

    private static String unescape(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        int from = 0;
        for (int at = next(text, 0); at >= 0; at = next(text, from)) {
            plain.append(RequestBytes.unescape(text.substring(from, at)));
            plain.append((char) Integer.parseInt(text.substring(at + 2, at + 6), 16));
            from = at + 6;
        }
        return plain.append(RequestBytes.unescape(text.substring(from))).toString();
    }

    /** Finds the next escape sequence, skipping escaped backslashes. */
    private static int next(String text, int from) {
        for (int i = from; i + 1 < text.length(); i++) {
            if (text.charAt(i) == '\\') {
                if (text.charAt(i + 1) == 'u') {
                    return i;
                }
                i++;
            }
        }
        return -1;
    }
}
