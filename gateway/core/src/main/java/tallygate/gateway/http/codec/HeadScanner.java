package tallygate.gateway.http.codec;

import io.netty.buffer.ByteBuf;

/**
 * Holds a request head back until it is complete and within its limits. It also refuses folded headers and repeated
 * empty lines, which Netty's decoder would silently repair.
 */
public final class HeadScanner {
    private int scanned;
    private int lineStart;
    private int headers;
    private boolean skippedBlankLine;

    /** Skips one empty line before the request line (RFC 9112, 2.2), nothing else. */
    public Scan scan(ByteBuf bytes, RequestLimits limits) {
        if (scanned == 0 && bytes.isReadable() && !canStart(bytes.getByte(bytes.readerIndex()))) {
            return HttpRejection.REQUEST_LINE;
        }
        while (true) {
            int start = bytes.readerIndex();
            int lf = bytes.indexOf(start + scanned, bytes.writerIndex(), Ascii.LF);
            int seen = lf < 0 ? bytes.readableBytes() : lf - start + 1;
            if (lineStart == 0 && seen > limits.lineBytes()) {
                return HttpRejection.TARGET_TOO_LONG;
            }
            if (seen > limits.headBytes()) {
                return HttpRejection.HEAD_TOO_LARGE;
            }
            scanned = seen;
            if (lf < 0) {
                return Scan.More.MORE;
            }
            if (seen < lineStart + 2 || bytes.getByte(lf - 1) != Ascii.CR) {
                return HttpRejection.LINE_END;
            }
            boolean empty = seen == lineStart + 2;
            if (empty && lineStart > 0) {
                return new Scan.Found(seen, headers);
            }
            if (empty && skippedBlankLine) {
                return HttpRejection.REQUEST_LINE;
            }
            if (empty) {
                bytes.skipBytes(2);
                skippedBlankLine = true;
                scanned = 0;
                return bytes.isReadable() ? scan(bytes, limits) : Scan.More.MORE;
            }
            if (lineStart > 0) {
                byte first = bytes.getByte(start + lineStart);
                if (first == Ascii.SP || first == Ascii.TAB) {
                    return HttpRejection.HEADER_FOLDED;
                }
                headers++;
                if (headers > limits.headers()) {
                    return HttpRejection.HEAD_TOO_LARGE;
                }
            }
            lineStart = seen;
        }
    }

    public void reset() {
        scanned = 0;
        lineStart = 0;
        headers = 0;
        skippedBlankLine = false;
    }

    /** Rejects other protocols, such as a TLS hello, without waiting for the timeout. */
    private static boolean canStart(byte first) {
        return Ascii.isToken(first) || first == Ascii.CR || first == Ascii.LF;
    }
}
