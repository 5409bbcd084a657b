package tallygate.gateway.reconcile.statement;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;

/**
 * Reads lines of bounded length. A byte order mark or a configured charset decides the encoding. Otherwise it is
 * detected at the first line that is not ASCII, which may be far down the file.
 */
public final class TextLines {
    /** A superset of GBK. */
    public static final Charset GB18030 = Charset.forName("GB18030");

    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");
    /** Two Chinese characters in a row. Western text does not have four accented letters in a row. */
    private static final Pattern CHINESE_BYTES = Pattern.compile("[\\x81-\\xfe]{4}");

    private final InputStreamReader reader;
    private final boolean detectsCharset;
    private final int maxChars;
    private final char[] buffer = new char[8192];
    private int position;
    private int limit;
    private boolean afterCarriageReturn;
    private long number;
    private @Nullable Charset charset;

    /** @param configured UTF-8, the default, turns detection on */
    public TextLines(BufferedInputStream in, Charset configured, int maxChars) throws IOException {
        this.charset = byteOrderMark(in).orElse(configured.equals(StandardCharsets.UTF_8) ? null : configured);
        this.detectsCharset = charset == null;
        this.reader = new InputStreamReader(in, (charset == null ? StandardCharsets.ISO_8859_1 : charset).newDecoder());
        this.maxChars = maxChars;
    }

    private static Optional<Charset> byteOrderMark(BufferedInputStream in) throws IOException {
        String start = Archives.signature(in);
        if (start.startsWith("efbbbf")) {
            return Optional.of(StandardCharsets.UTF_8);
        }
        return start.startsWith("fffe") || start.startsWith("feff")
                ? Optional.of(StandardCharsets.UTF_16)
                : Optional.empty();
    }

    /** The number of the last line read, from 1. */
    public long number() {
        return number;
    }

    /** The next line without its terminator, or null at the end. */
    @Nullable
    public String next() throws IOException {
        number++;
        try {
            StringBuilder line = new StringBuilder(256);
            int allBits = 0;
            int c = read();
            if (c == '\n' && afterCarriageReturn) {
                c = read();
            }
            for (; c >= 0 && c != '\n' && c != '\r'; c = read()) {
                if (line.length() == maxChars) {
                    throw new BadStatementException(Sentence.of("file.line-too-long", number, maxChars));
                }
                allBits |= c;
                line.append((char) c);
            }
            afterCarriageReturn = c == '\r';
            if (c < 0 && line.isEmpty()) {
                return null;
            }
            String text = detectsCharset && allBits > 0x7f ? decode(line.toString()) : line.toString();
            return text.startsWith("\uFEFF") ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new BadStatementException(Sentence.of("file.charset", number, String.valueOf(charset)), e);
        }
    }

    private int read() throws IOException {
        if (position >= limit) {
            position = 0;
            limit = reader.read(buffer);
        }
        return limit < 0 ? -1 : buffer[position++];
    }

    private String decode(String raw) throws CharacterCodingException {
        byte[] bytes = raw.getBytes(StandardCharsets.ISO_8859_1);
        if (charset == null || charset.equals(WINDOWS_1252)) {
            charset = detect(raw);
        }
        return charset.equals(WINDOWS_1252)
                ? new String(bytes, charset)
                : charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    }

    /** @param raw bytes, one per character */
    public static Charset detect(String raw) {
        byte[] bytes = raw.getBytes(StandardCharsets.ISO_8859_1);
        if (isValid(bytes, StandardCharsets.UTF_8)) {
            return StandardCharsets.UTF_8;
        }
        return CHINESE_BYTES.matcher(raw).find() && isValid(bytes, GB18030) ? GB18030 : WINDOWS_1252;
    }

    private static boolean isValid(byte[] bytes, Charset charset) {
        return Arrays.equals(new String(bytes, charset).getBytes(charset), bytes);
    }
}
