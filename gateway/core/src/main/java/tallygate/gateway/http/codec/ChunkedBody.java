package tallygate.gateway.http.codec;

import io.netty.buffer.ByteBuf;
import java.util.HexFormat;

/**
 * Limits a chunked body while Netty decodes it. Netty reports neither announced sizes nor extensions, so it gets the
 * lines between the data one at a time, and they are measured here. Extensions and trailers are dropped.
 */
public final class ChunkedBody implements Body {
    private static final int SIZE_LINE_MAX = 256;
    /** Further digits are padding, and count like extensions. */
    private static final int SIZE_DIGITS = 8;

    private static final int CRLF_BYTES = 2;

    private final RequestDecoder decoder;
    private final RequestLimits limits;
    private final BodyBytes gathered;
    private long bytesBeforeLine;
    private boolean inTrailers;
    private int extensionBytes;
    private int trailerBytes;
    private int trailers;

    public ChunkedBody(RequestDecoder decoder, RequestLimits limits, Budget budget) {
        this.decoder = decoder;
        this.limits = limits;
        this.gathered = new BodyBytes(limits.bodyBytes(), budget, limits.bodyBytesInFlight());
    }

    @Override
    public BodyBytes gathered() {
        return gathered;
    }

    @Override
    public Progress read(ByteBuf bytes) {
        while (bytes.isReadable()) {
            int before = bytes.readableBytes();
            Progress progress = bytesBeforeLine > 0 ? readData(bytes) : readLine(bytes);
            if (progress != State.MORE || bytes.readableBytes() == before) {
                return progress;
            }
        }
        return State.MORE;
    }

    private Progress readData(ByteBuf bytes) {
        int before = bytes.readableBytes();
        Progress progress = decoder.readContent(bytes, (int) Math.min(bytesBeforeLine, before), gathered);
        bytesBeforeLine -= before - bytes.readableBytes();
        return progress;
    }

    private Progress readLine(ByteBuf bytes) {
        int start = bytes.readerIndex();
        int max = inTrailers ? limits.headBytes() - trailerBytes : SIZE_LINE_MAX;
        int length = bytes.bytesBefore(Math.min(max, bytes.readableBytes()), Ascii.LF) + 1;
        if (length == 0) {
            return bytes.readableBytes() >= max ? HttpRejection.CHUNK : State.MORE;
        }
        Progress progress = decoder.readContent(bytes, length, gathered);
        if (progress != State.MORE) {
            return progress;
        }
        return inTrailers ? countTrailer(length) : checkSize(bytes, start, length);
    }

    /**
     * Refuses a chunk that is too large before its data arrives. Netty has accepted the line, so the size fits an int.
     */
    private Progress checkSize(ByteBuf bytes, int start, int length) {
        long size = 0;
        int digits = 0;
        while (HexFormat.isHexDigit(bytes.getByte(start + digits))) {
            size = size * 16 + HexFormat.fromHexDigit(bytes.getByte(start + digits));
            digits++;
        }
        extensionBytes += length - Math.min(digits, SIZE_DIGITS) - CRLF_BYTES;
        if (extensionBytes > limits.headBytes()) {
            return HttpRejection.CHUNK;
        }
        inTrailers = size == 0;
        bytesBeforeLine = inTrailers ? 0 : size + CRLF_BYTES;
        return size > limits.bodyBytes() - gathered.size() ? HttpRejection.BODY_TOO_LARGE : State.MORE;
    }

    private Progress countTrailer(int length) {
        trailers++;
        trailerBytes += length;
        return trailers > limits.headers() ? HttpRejection.CHUNK : State.MORE;
    }
}
