package tallygate.gateway.http.codec;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Netty's decoder in strict mode, for one connection. The reader calls it for one part of a request at a time: as a
 * pipeline stage it would decode every pipelined request at once, and keep reading while a response is pending.
 */
public final class RequestDecoder extends HttpRequestDecoder {
    private final List<Object> decoded = new ArrayList<>(2);
    private @Nullable RequestLine line;

    /** The configured limits can be reloaded, so {@link HeadScanner} and {@link ChunkedBody} apply them. */
    public RequestDecoder() {
        super(new HttpDecoderConfig()
                .setStrictLineParsing(true)
                .setUseRfc9112TransferEncoding(true)
                .setAllowDuplicateContentLengths(false)
                .setMaxInitialLineLength(RequestLimits.HEAD_BYTES_MAX)
                .setMaxHeaderSize(RequestLimits.HEAD_BYTES_MAX)
                .setMaxChunkSize(Integer.MAX_VALUE));
    }

    /** Consumes and checks a complete head. After a rejection the connection must be closed. */
    public Head readHead(ByteBuf bytes, Scan.Found found) {
        // Netty may still expect a body: one that was refused and skipped, or that of a draft WebSocket handshake.
        reset();
        int start = bytes.readerIndex();
        try {
            decodeAtMost(bytes, found.length());
            RequestLine words = line;
            if (words == null || !words.isSpelledAt(bytes, start)) {
                return HttpRejection.REQUEST_LINE;
            }
            Optional<HttpRejection> refusal = words.check();
            return refusal.isPresent()
                    ? refusal.get()
                    : HeadFields.check(words, (HttpMessage) decoded.getFirst(), found.headers());
        } finally {
            line = null;
            releaseDecoded();
        }
    }

    /** Keeps the words as they were sent, before Netty normalises them. */
    @Override
    protected HttpMessage createMessage(String[] words) throws Exception {
        line = new RequestLine(words[0], words[1], words[2]);
        return super.createMessage(words);
    }

    /** Consumes up to {@code count} bytes of the current body, and appends their content. */
    Body.Progress readContent(ByteBuf bytes, int count, BodyBytes body) {
        try {
            decodeAtMost(bytes, count);
            for (Object message : decoded) {
                HttpContent part = (HttpContent) message;
                if (part.decoderResult().isFailure()) {
                    return HttpRejection.CHUNK;
                }
                if (!body.append(part.content(), part.content().readableBytes())) {
                    return HttpRejection.BODY_MEMORY;
                }
                if (part instanceof LastHttpContent) {
                    return Body.State.COMPLETE;
                }
            }
            return Body.State.MORE;
        } finally {
            releaseDecoded();
        }
    }

    private void decodeAtMost(ByteBuf bytes, int count) {
        int end = bytes.writerIndex();
        bytes.writerIndex(bytes.readerIndex() + count);
        try {
            // Decoding does not use the handler context.
            decode(null, bytes, decoded);
        } catch (Exception e) {
            throw new DecoderException(e);
        } finally {
            bytes.writerIndex(end);
        }
    }

    private void releaseDecoded() {
        decoded.forEach(ReferenceCountUtil::release);
        decoded.clear();
    }
}
