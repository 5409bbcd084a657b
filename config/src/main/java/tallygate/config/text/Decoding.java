package tallygate.config.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Turns bytes into text, without the byte order mark. Bytes that the charset lacks become U+FFFD. */
public final class Decoding {
    public static final char UNDECODED = '\uFFFD';

    private static final Pattern CHARSET = Pattern.compile("(?i)charset=\"?([\\w-]+)");

    private Decoding() {}

    /** @param declared applies unless a byte order mark names another charset */
    public static InputStreamReader reader(InputStream in, Charset declared) throws IOException {
        BOMInputStream marked = BOMInputStream.builder()
                .setInputStream(in)
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .get();
        return new InputStreamReader(marked, marked.hasBOM() ? Charset.forName(marked.getBOMCharsetName()) : declared);
    }

    public static String utf8(byte[] bytes) {
        return withoutMark(new String(bytes, UTF_8));
    }

    /** For text that something else has decoded, or that begins a line of files that were joined. */
    public static String withoutMark(String text) {
        return text.isEmpty() || text.charAt(0) != ByteOrderMark.UTF_BOM ? text : text.substring(1);
    }

    /** The charset that a {@code Content-Type} header names, or else UTF-8. */
    public static Charset charsetOf(String contentType) {
        Matcher named = CHARSET.matcher(contentType);
        return named.find() ? Charset.forName(named.group(1), UTF_8) : UTF_8;
    }
}
