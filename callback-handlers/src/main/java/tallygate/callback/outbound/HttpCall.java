package tallygate.callback.outbound;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import java.util.Optional;
import tallygate.signature.Header;

/**
 * One request to send.
 *
 * @param headers besides Host, Content-Length and Connection, in this order
 * @param body must not be modified
 */
public record HttpCall(String method, HttpTarget target, List<Header> headers, byte[] body) {
    private static final HttpHeadersFactory UNVALIDATED =
            DefaultHttpHeadersFactory.headersFactory().withValidation(false);

    public HttpCall {
        headers = List.copyOf(headers);
        requireToken(method);
        for (Header header : headers) {
            requireToken(header.name());
            requireOneLine(header.value());
        }
        requireOneLine(target.resource());
    }

    /**
     * @param overrides replace headers of the same name
     * @param proxy the forward proxy that gets this request unencrypted, in absolute form (RFC 9112 section 3.2.2)
     */
    FullHttpRequest toRequest(List<Header> overrides, Optional<ServerAddress> proxy) {
        // Unvalidated, because a forwarded callback must keep its bytes. The constructor rules out header injection.
        HttpHeaders fields = UNVALIDATED.newHeaders().add("Host", target.authority());
        headers.forEach(header -> fields.add(header.name(), header.value()));
        for (Header header : overrides) {
            requireToken(header.name());
            requireOneLine(header.value());
            fields.set(header.name(), header.value());
        }
        if (body.length > 0 || !method.equals("GET")) {
            fields.addInt("Content-Length", body.length);
        }
        proxy.flatMap(ServerAddress::basicCredentials).ifPresent(value -> fields.set("Proxy-Authorization", value));
        String uri = proxy.isPresent() ? "http://" + target.authority() + target.resource() : target.resource();
        return new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(method),
                uri,
                Unpooled.wrappedBuffer(body),
                fields,
                EmptyHttpHeaders.INSTANCE);
    }

    private static void requireToken(String token) {
        boolean isValid = !token.isEmpty();
        for (int i = 0; i < token.length(); i++) {
            char c = token.charAt(i);
            isValid &= c > ' ' && c < 0x7F && c != ':';
        }
        if (!isValid) {
            throw new IllegalArgumentException("not an HTTP token of visible ASCII");
        }
    }

    /** Rejects line breaks, so that forwarded values cannot inject a header or a request. */
    private static void requireOneLine(String value) {
        if (value.indexOf('\r') >= 0 || value.indexOf('\n') >= 0 || value.indexOf(0) >= 0) {
            throw new IllegalArgumentException("a line break or NUL inside an HTTP header or target");
        }
    }
}
