package tallygate.callback.outbound;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContentDecompressor;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.signature.LetterCase;

/** One HTTP/1.1 connection with at most one exchange at a time. Its state is confined to the channel's event loop. */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    private static final int MAX_LINE_BYTES = 16 * 1024;
    private static final int MAX_HEADER_BYTES = 64 * 1024;
    private static final int MAX_INFLATED_CHUNK_BYTES = 16 * 1024 * 1024;

    /** Below the 5 s of Node and Apache, so that a request rarely crosses the server's close and ends as unknown. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(4);

    private final Channel channel;
    private final long openedNanos;
    private final ResponseDecoder decoder = new ResponseDecoder();
    private @Nullable HttpExchange current;
    private @Nullable ScheduledFuture<?> timer;

    /** A TLS channel stays active until its close_notify is written. */
    private volatile boolean isClosing;

    private HttpConnection(Channel channel, long openedNanos) {
        this.channel = channel;
        this.openedNanos = openedNanos;
    }

    /** @param decompress whether to decode a gzip or deflate Content-Encoding */
    static HttpConnection install(Channel channel, boolean decompress, long nowNanos) {
        var connection = new HttpConnection(channel, nowNanos);
        channel.pipeline().addLast(new HttpRequestEncoder(), connection.decoder);
        if (decompress) {
            channel.pipeline().addLast(new Decompressor());
        }
        channel.pipeline().addLast(connection);
        return connection;
    }

    /** Blocks until the exchange ends. The result is NotSent only if the connection was closed before the write. */
    CallResult send(FullHttpRequest request, HttpExchange exchange) throws InterruptedException {
        channel.eventLoop().execute(() -> write(request, exchange));
        try {
            return exchange.await();
        } catch (InterruptedException e) {
            close();
            throw e;
        }
    }

    Executor eventLoop() {
        return channel.eventLoop();
    }

    /** Starts the exchange. Call on the event loop only. */
    void write(FullHttpRequest request, HttpExchange exchange) {
        if (!isOpen()) {
            exchange.complete(new CallResult.NotSent(Sentence.of("outcome.closed-before"), false));
            return;
        }
        current = exchange;
        awaitResponse(exchange);
        channel.writeAndFlush(request, channel.voidPromise());
    }

    /** Aborts the exchange unless it has ended. May be called from any thread. */
    void cancel(HttpExchange exchange) {
        channel.eventLoop().execute(() -> {
            if (exchange.equals(current)) {
                abort(Sentence.of("outcome.cancelled"));
            }
        });
    }

    private void awaitResponse(HttpExchange exchange) {
        setTimer(() -> abort(exchange.timeoutMessage()), exchange.nanosUntilTimeout());
    }

    private void setTimer(Runnable action, long delayNanos) {
        if (timer != null) {
            timer.cancel(false);
        }
        timer = channel.isActive() ? channel.eventLoop().schedule(action, delayNanos, TimeUnit.NANOSECONDS) : null;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) throws IOException {
        if (current == null || current.hasResponse()) {
            close(); // unsolicited data must never be read as the response to the next request
        } else {
            current.accept(part);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        HttpExchange exchange = current;
        if (exchange != null && !exchange.hasResponse()) {
            awaitResponse(exchange);
            return;
        }
        if (decoder.hasUnreadBytes() || (exchange != null && !exchange.allowsReuse())) {
            close();
        }
        if (exchange != null) {
            finish(exchange, exchange.response());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        abort(Sentence.of("outcome.closed-during").causedBy(Cause.UNREACHABLE));
    }

    /**
     * Socket and TLS errors name addresses and causes. Decoder errors may quote the response, so they are not shown.
     */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        Throwable cause = failure.getCause() instanceof SSLException tls ? tls : failure;
        abort(cause instanceof IOException io ? HttpConnector.reason(io) : Sentence.of("outcome.undecodable"));
    }

    private void abort(Sentence why) {
        HttpExchange exchange = current;
        current = null; // closing fails a pending write, which calls this method again
        close();
        if (exchange != null) {
            finish(exchange, exchange.hasResponse() ? exchange.response() : new CallResult.NoAnswer(why));
        }
    }

    private void finish(HttpExchange exchange, CallResult result) {
        current = null;
        if (!exchange.opensTunnel()) {
            setTimer(this::close, MAX_IDLE.toNanos());
        } else if (timer != null) {
            timer.cancel(false);
        }
        exchange.complete(result);
    }

    long openedNanos() {
        return openedNanos;
    }

    boolean isOpen() {
        return !isClosing && channel.isActive();
    }

    void onClose(Runnable action) {
        channel.closeFuture().addListener(_ -> action.run());
    }

    /** May be called from any thread. */
    void close() {
        isClosing = true;
        channel.close();
    }

    private final class ResponseDecoder extends HttpResponseDecoder {
        ResponseDecoder() {
            super(new HttpDecoderConfig()
                    .setMaxInitialLineLength(MAX_LINE_BYTES)
                    .setMaxHeaderSize(MAX_HEADER_BYTES)
                    .setAllowDuplicateContentLengths(true)
                    .setStrictLineParsing(false));
        }

        boolean hasUnreadBytes() {
            return actualReadableBytes() > 0;
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage message) {
            return (current != null && current.expectsNoBody()) || super.isContentAlwaysEmpty(message);
        }
    }

    private static final class Decompressor extends HttpContentDecompressor {
        private static final Set<String> ENCODINGS = Set.of("gzip", "x-gzip", "deflate");

        Decompressor() {
            super(MAX_INFLATED_CHUNK_BYTES);
        }

        @Override
        protected @Nullable EmbeddedChannel newContentDecoder(String encoding) throws Exception {
            return ENCODINGS.contains(LetterCase.lower(encoding)) ? super.newContentDecoder(encoding) : null;
        }
    }
}
