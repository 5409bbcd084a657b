package tallygate.loadtest.drive;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * A minimal HTTP/1.1 response parser: status, framing and keep-alive. It skips 1xx responses. The method for each state
 * returns whether the whole response is complete.
 */
final class ResponseParser {
    private static final int HEAD_BYTES_MAX = 16 << 10;

    private enum State {
        HEAD,
        BODY,
        CHUNK_SIZE,
        CHUNK_DATA,
        TRAILER,
        UNTIL_CLOSE
    }

    private final StringBuilder line = new StringBuilder(64);
    private State state = State.HEAD;
    private int headBytes;
    private int status;
    private boolean keepAlive;
    private boolean chunked;
    private long remainingBytes;

    int status() {
        return status;
    }

    boolean isKeepAlive() {
        return keepAlive;
    }

    /** Whether the response is delimited by the end of the stream. */
    boolean endsWithStream() {
        return state == State.UNTIL_CLOSE;
    }

    /**
     * Consumes the available bytes.
     *
     * @return true if a response is complete; later bytes stay in the buffer
     * @throws MalformedResponseException if the bytes are not an HTTP response
     */
    boolean read(ByteBuffer in) throws MalformedResponseException {
        while (in.hasRemaining()) {
            boolean complete = switch (state) {
                case HEAD -> lineEnds(in) && headLine();
                case BODY -> skip(in) && ended();
                case CHUNK_SIZE -> lineEnds(in) && chunkSize();
                case CHUNK_DATA -> chunkData(in);
                case TRAILER -> lineEnds(in) && trailer();
                case UNTIL_CLOSE -> {
                    in.position(in.limit());
                    yield false;
                }
            };
            if (complete) {
                state = State.HEAD;
                return true;
            }
        }
        return false;
    }

    private boolean lineEnds(ByteBuffer in) throws MalformedResponseException {
        while (in.hasRemaining()) {
            if (++headBytes > HEAD_BYTES_MAX) {
                throw new MalformedResponseException("head over " + HEAD_BYTES_MAX + " bytes");
            }
            byte next = in.get();
            if (next == '\n') {
                return true;
            }
            if (next != '\r') {
                line.append((char) (next & 0xff));
            }
        }
        return false;
    }

    private boolean headLine() throws MalformedResponseException {
        if (line.isEmpty()) {
            return status != 0 && headEnds();
        }
        if (status == 0) {
            statusLine();
        } else {
            header();
        }
        line.setLength(0);
        return false;
    }

    private void statusLine() throws MalformedResponseException {
        if (line.length() < 12 || line.indexOf("HTTP/1.") != 0) {
            throw new MalformedResponseException("not a status line: " + line.length() + " characters");
        }
        status = number(line.substring(9, 12), 10);
        if (status < 100) {
            throw new MalformedResponseException("status " + status);
        }
        keepAlive = line.charAt(7) == '1';
        chunked = false;
        remainingBytes = -1;
    }

    private void header() throws MalformedResponseException {
        int colon = line.indexOf(":");
        // Skip irrelevant headers by the length of their name.
        if (colon != "content-length".length()
                && colon != "transfer-encoding".length()
                && colon != "connection".length()) {
            return;
        }
        String name = line.substring(0, colon).toLowerCase(Locale.ROOT);
        String value = line.substring(colon + 1).strip();
        switch (name) {
            case "content-length" -> remainingBytes = number(value, 10);
            case "transfer-encoding" -> chunked = value.toLowerCase(Locale.ROOT).endsWith("chunked");
            case "connection" -> keepAlive = !value.equalsIgnoreCase("close") && keepAlive;
            default -> {}
        }
    }

    private boolean headEnds() {
        headBytes = 0;
        if (status < 200) {
            status = 0;
            return false;
        }
        if (status == 204 || status == 304 || (!chunked && remainingBytes == 0)) {
            return ended();
        }
        if (chunked) {
            state = State.CHUNK_SIZE;
        } else if (remainingBytes > 0) {
            state = State.BODY;
        } else {
            state = State.UNTIL_CLOSE;
            keepAlive = false;
        }
        return false;
    }

    /** Skips as much of the body or chunk as has arrived, and returns whether that was all of it. */
    private boolean skip(ByteBuffer in) {
        int step = (int) Math.min(remainingBytes, in.remaining());
        in.position(in.position() + step);
        remainingBytes -= step;
        return remainingBytes == 0;
    }

    private boolean chunkSize() throws MalformedResponseException {
        int semicolon = line.indexOf(";");
        remainingBytes = number((semicolon < 0 ? line.toString() : line.substring(0, semicolon)).strip(), 16);
        line.setLength(0);
        headBytes = 0;
        // The line end after the data counts as data.
        state = remainingBytes == 0 ? State.TRAILER : State.CHUNK_DATA;
        remainingBytes += 2;
        return false;
    }

    private boolean chunkData(ByteBuffer in) {
        if (skip(in)) {
            state = State.CHUNK_SIZE;
        }
        return false;
    }

    private boolean trailer() {
        boolean last = line.isEmpty();
        line.setLength(0);
        return last && ended();
    }

    private boolean ended() {
        headBytes = 0;
        line.setLength(0);
        return true;
    }

    /** Prepares for the next response. */
    void reset() {
        state = State.HEAD;
        status = 0;
        headBytes = 0;
        line.setLength(0);
    }

    private static int number(String text, int radix) throws MalformedResponseException {
        try {
            return Integer.parseUnsignedInt(text, radix);
        } catch (NumberFormatException e) {
            throw new MalformedResponseException(
                    "not a number: " + text.getBytes(StandardCharsets.UTF_8).length + " bytes");
        }
    }

    /** A malformed response, after which the connection is unusable. */
    static final class MalformedResponseException extends Exception {
        private static final long serialVersionUID = 1L;

        MalformedResponseException(String message) {
            super(message);
        }
    }
}
