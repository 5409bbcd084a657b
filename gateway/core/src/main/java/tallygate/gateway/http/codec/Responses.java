package tallygate.gateway.http.codec;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import tallygate.signature.Header;

/** Builds the messages that Netty's encoder writes. */
public final class Responses {
    // Netty's own constants are in lower case, which a simple client may not expect.
    private static final AsciiString DATE = AsciiString.cached("Date");
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("Content-Type");
    private static final AsciiString CONTENT_LENGTH = AsciiString.cached("Content-Length");
    private static final AsciiString CONNECTION = AsciiString.cached("Connection");

    /** {@link HttpReply} has validated its headers. */
    private static final HttpHeadersFactory HEADERS =
            DefaultHttpHeadersFactory.headersFactory().withValidation(false);

    /** Determines the response's Connection header. */
    public enum ConnectionHeader {
        CLOSE,
        /** No header: HTTP/1.1 connections persist by default. */
        NONE,
        /** HTTP/1.0 needs an explicit header. */
        KEEP_ALIVE
    }

    private Responses() {}

    /** The interim response to {@code Expect: 100-continue}. */
    public static FullHttpResponse interimContinue() {
        return new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER);
    }

    /** @param withBody false for a HEAD response, which has a Content-Length but no body */
    public static FullHttpResponse of(
            HttpReply reply, ConnectionHeader connectionHeader, boolean withBody, AsciiString date) {
        HttpHeaders headers = HEADERS.newHeaders();
        for (Header header : reply.headers()) {
            headers.add(header.name(), header.value());
        }
        if (!reply.contentType().isEmpty()) {
            headers.add(CONTENT_TYPE, reply.contentType());
        }
        if (reply.status() != 204 && reply.status() != 304) {
            headers.addInt(CONTENT_LENGTH, reply.body().length);
        }
        headers.add(DATE, date);
        switch (connectionHeader) {
            case CLOSE -> headers.add(CONNECTION, HttpHeaderValues.CLOSE);
            case KEEP_ALIVE -> headers.add(CONNECTION, HttpHeaderValues.KEEP_ALIVE);
            case NONE -> {}
        }
        return new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reply.status()),
                withBody ? Unpooled.wrappedBuffer(reply.body()) : Unpooled.EMPTY_BUFFER,
                headers,
                EmptyHttpHeaders.INSTANCE);
    }
}
