package tallygate.gateway.jdbc;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import tallygate.signature.HashAlgorithm;

/**
 * Encodes external ids into 255-byte columns without truncation. A longer id is stored as {@code sha256:} plus hex,
 * with its full text in {@code overlong}.
 */
public final class IdColumns {
    static final int BYTES_MAX = 255;
    private static final String PREFIX = "sha256:";

    private IdColumns() {}

    public static byte[] column(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return fitsVerbatim(text, bytes) ? bytes : digestColumn(text);
    }

    /** The columns of the distinct ids. */
    public static List<byte[]> columns(Collection<String> ids) {
        return ids.stream().distinct().map(IdColumns::column).toList();
    }

    /** The digest form, for an id that is too long or not representable. */
    public static byte[] digestColumn(String text) {
        return digest(text).getBytes(StandardCharsets.US_ASCII);
    }

    /** The same for a text column. */
    public static String text(String text) {
        return fitsVerbatim(text) ? text : digest(text);
    }

    public static boolean fitsVerbatim(String text) {
        // A UTF-16 unit takes at most three bytes.
        return text.length() <= BYTES_MAX / 3
                ? isWellFormed(text)
                : fitsVerbatim(text, text.getBytes(StandardCharsets.UTF_8));
    }

    /** UTF-8 turns a lone surrogate into a question mark, which would make different ids equal. */
    public static boolean fitsVerbatim(String text, byte[] bytes) {
        return bytes.length <= BYTES_MAX && isWellFormed(text);
    }

    public static boolean isWellFormed(String text) {
        for (int i = 0; i < text.length(); i++) {
            char unit = text.charAt(i);
            if (unit >= Character.MIN_SURROGATE && Character.isSurrogate(unit)) {
                boolean isPair = Character.isHighSurrogate(unit)
                        && i + 1 < text.length()
                        && Character.isLowSurrogate(text.charAt(i + 1));
                if (!isPair) {
                    return false;
                }
                i++;
            }
        }
        return true;
    }

    /** Hashes UTF-16, which can represent any Java string. */
    private static String digest(String text) {
        ByteBuffer units = ByteBuffer.allocate(text.length() * 2);
        units.asCharBuffer().put(text);
        return PREFIX + HashAlgorithm.SHA256.hex(units.array());
    }

    public static boolean isDigest(String column) {
        return column.length() == PREFIX.length() + 64 && column.startsWith(PREFIX);
    }
}
