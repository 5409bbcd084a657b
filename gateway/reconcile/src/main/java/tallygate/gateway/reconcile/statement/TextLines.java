package tallygate.gateway.reconcile.statement;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.config.text.Decoding;

/** Reads lines of bounded length. */
public final class TextLines {
    private final Reader reader;
    private final int maxChars;
    private final char[] buffer = new char[8192];
    private int position;
    private int limit;
    private boolean afterCarriageReturn;
    private long number;

    public TextLines(InputStream in, Charset charset, int maxChars) throws IOException {
        this.reader = Decoding.reader(in, charset);
        this.maxChars = maxChars;
    }

    /** The number of the last line read, from 1. */
    public long number() {
        return number;
    }

    /** The next line without its terminator, or null at the end. */
    @Nullable
    public String next() throws IOException {
        number++;
        StringBuilder line = new StringBuilder(256);
        int c = read();
        if (c == '\n' && afterCarriageReturn) {
            c = read();
        }
        for (; c >= 0 && c != '\n' && c != '\r'; c = read()) {
            if (line.length() == maxChars) {
                throw new BadStatementException(Sentence.of("file.line-too-long", number, maxChars));
            }
            line.append((char) c);
        }
        afterCarriageReturn = c == '\r';
        return c < 0 && line.isEmpty() ? null : Decoding.withoutMark(line.toString());
    }

    private int read() throws IOException {
        if (position >= limit) {
            position = 0;
            limit = reader.read(buffer);
        }
        return limit < 0 ? -1 : buffer[position++];
    }
}
