package tallygate.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.http.Connection.Phase;
import tallygate.gateway.http.codec.Body;
import tallygate.gateway.http.codec.ChunkedBody;
import tallygate.gateway.http.codec.FixedBody;
import tallygate.gateway.http.codec.HeadScanner;
import tallygate.gateway.http.codec.HttpRejection;
import tallygate.gateway.http.codec.RequestDecoder;
import tallygate.gateway.http.codec.RequestHead;
import tallygate.gateway.http.codec.RequestHead.Expects;
import tallygate.gateway.http.codec.RequestLimits;
import tallygate.gateway.http.codec.Responses;
import tallygate.gateway.http.codec.Scan;

/**
 * Feeds the decoder one request at a time. The next stays unread until the response is written, which keeps responses
 * in order and limits buffering to one request plus one read.
 */
final class RequestReader extends ChannelInboundHandlerAdapter {
    /** A rejected body up to this size is skipped; a larger one closes the connection. */
    private static final int SKIP_MAX = 64 << 10;

    /** Reading pauses at the head limit. One more read can arrive, and with TLS the record that it completes. */
    private static final int READ_AHEAD_MAX = 3 * Buffers.READ_BYTES_MAX;

    private final Connection connection;
    private final ListenerState listener;
    private final HeadScanner scanner = new HeadScanner();
    private final RequestDecoder decoder = new RequestDecoder();
    private @Nullable ChannelHandlerContext context;
    private ByteBuf buffer = Unpooled.EMPTY_BUFFER;
    private @Nullable RequestHead head;
    private @Nullable Body body;
    private long skip;
    private boolean stepping;
    private boolean inputShut;

    RequestReader(Connection connection) {
        this.connection = connection;
        this.listener = connection.listener();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        connection.reading(true);
        if (connection.is(Phase.LINGER) || inputShut) {
            bytes.release();
            return;
        }
        buffer = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(ctx.alloc(), buffer, bytes);
        // After a half-close, epoll passes on all that the kernel has, even while reading is paused. The input then
        // ends here: the requests that were dropped get no response, so their sender repeats them.
        inputShut = buffer.readableBytes() > connection.config().requests().headBytes() + READ_AHEAD_MAX;
        proceed();
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        connection.reading(false);
        ctx.fireChannelReadComplete();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) {
            proceed();
        }
        ctx.fireChannelWritabilityChanged();
    }

    /** Parses as far as the input, the phase and write backpressure allow. */
    void proceed() {
        ChannelHandlerContext ctx = context;
        if (stepping || ctx == null) {
            return;
        }
        stepping = true;
        try {
            while (step(ctx)) {}
        } finally {
            stepping = false;
        }
        releaseParsedBytes(ctx);
        boolean reads = buffer.readableBytes() <= connection.config().requests().headBytes();
        if (ctx.channel().config().isAutoRead() != reads) {
            ctx.channel().config().setAutoRead(reads);
        }
        if (inputShut && isDone(ctx)) {
            connection.closeWhenWritten();
        }
    }

    /**
     * Netty's cumulator only appends. Moving the rest to a new buffer also gives back the old capacity, and doing so
     * only when most bytes are parsed keeps the copying linear.
     */
    private void releaseParsedBytes(ChannelHandlerContext ctx) {
        if (!buffer.isReadable()) {
            dropBuffer();
        } else if (buffer.readerIndex() > buffer.readableBytes()) {
            ByteBuf rest = ctx.alloc().buffer(buffer.readableBytes()).writeBytes(buffer);
            buffer.release();
            buffer = rest;
        }
    }

    /** True if all input before EOF has been answered. A half-closed channel counts as not writable. */
    private boolean isDone(ChannelHandlerContext ctx) {
        return switch (connection.phase()) {
            case ANSWER -> false;
            case LINGER -> true;
            case IDLE, HEAD, BODY -> ctx.channel().isWritable();
        };
    }

    private boolean step(ChannelHandlerContext ctx) {
        return switch (connection.phase()) {
            case IDLE, HEAD -> ctx.channel().isWritable() && buffer.isReadable() && readHead(ctx);
            case BODY -> readBody(ctx);
            case ANSWER -> false;
            case LINGER -> {
                buffer.skipBytes(buffer.readableBytes());
                yield false;
            }
        };
    }

    private boolean readHead(ChannelHandlerContext ctx) {
        boolean between = connection.is(Phase.IDLE);
        if (between) {
            connection.begin(Phase.HEAD);
        }
        RequestLimits limits = connection.config().requests();
        return switch (scanner.scan(buffer, limits)) {
            case Scan.More _ -> {
                if (between && !buffer.isReadable()) {
                    // It was only the empty line that some clients send after a body.
                    connection.begin(Phase.IDLE);
                }
                yield false;
            }
            case HttpRejection rejection -> reject(ctx, rejection, Optional.empty());
            case Scan.Found found -> {
                scanner.reset();
                yield switch (decoder.readHead(buffer, found)) {
                    case HttpRejection rejection -> reject(ctx, rejection, Optional.empty());
                    case RequestHead read -> begin(ctx, read, limits);
                };
            }
        };
    }

    private boolean begin(ChannelHandlerContext ctx, RequestHead read, RequestLimits ofAll) {
        RequestLimits limits = ofAll.withBodyBytesAtMost(listener.handler().bodyBytesMax(read.target()));
        Optional<HttpRejection> refusal = listener.admission().check(read, limits);
        if (refusal.isPresent()) {
            return reject(ctx, refusal.get(), Optional.of(read));
        }
        RequestHead.Framing framing = read.framing();
        head = read;
        body = framing.chunked()
                ? new ChunkedBody(decoder, limits, listener.bodyBytes())
                : new FixedBody(decoder, (int) framing.length(), listener.bodyBytes(), limits.bodyBytesInFlight());
        connection.begin(Phase.BODY);
        if (read.expects() == Expects.CONTINUE && framing.hasBody() && !buffer.isReadable()) {
            ctx.writeAndFlush(Responses.interimContinue());
        }
        return true;
    }

    private boolean readBody(ChannelHandlerContext ctx) {
        int before = buffer.readableBytes();
        if (skip > 0) {
            int count = (int) Math.min(skip, before);
            buffer.skipBytes(count);
            connection.received(count);
            skip -= count;
            if (skip == 0) {
                connection.begin(Phase.IDLE);
            }
            return skip == 0;
        }
        RequestHead read = head;
        Body gathering = body;
        if (read == null || gathering == null) {
            throw new IllegalStateException("a body without a head");
        }
        Body.Progress progress = gathering.read(buffer);
        connection.received(before - buffer.readableBytes());
        return switch (progress) {
            case Body.State.MORE -> false;
            case Body.State.COMPLETE -> {
                byte[] bytes = gathering.gathered().exact();
                body = null;
                head = null;
                connection.begin(Phase.ANSWER);
                ctx.fireChannelRead(new Incoming.Request(read, bytes));
                yield true;
            }
            case HttpRejection rejection -> reject(ctx, rejection, Optional.of(read));
        };
    }

    /** The connection is kept only if the body's length is known and small. */
    private boolean reject(ChannelHandlerContext ctx, HttpRejection rejection, Optional<RequestHead> refused) {
        if (refused.isEmpty()) {
            listener.inspectRefused(buffer, connection.peer());
        }
        boolean bodyBegun = body != null;
        dropBody();
        long length = refused.map(h -> h.framing().length()).orElse(0L);
        boolean closes = bodyBegun
                || refused.isEmpty()
                || refused.get().framing().chunked()
                || length > SKIP_MAX
                || (length > 0 && refused.get().expects() != Expects.NOTHING);
        connection.begin(Phase.ANSWER);
        ctx.fireChannelRead(new Incoming.Rejected(rejection, refused, closes));
        if (connection.is(Phase.IDLE) && length > 0) {
            skip = length;
            connection.begin(Phase.BODY);
        }
        return true;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        switch (event) {
            case Expired expired -> expired(ctx, expired);
            case CloseIdleEvent _ -> {
                if (connection.is(Phase.IDLE) || (connection.is(Phase.HEAD) && !buffer.isReadable())) {
                    connection.closeWhenWritten();
                }
            }
            case ChannelInputShutdownEvent _ -> {
                inputShut = true;
                proceed();
            }
            default -> ctx.fireUserEventTriggered(event);
        }
    }

    private void expired(ChannelHandlerContext ctx, Expired expired) {
        switch (expired) {
            case IDLE -> ctx.close();
            // No request has started, so no response is due.
            case HEAD -> rejectOrClose(ctx, HttpRejection.HEAD_TIMEOUT, buffer.isReadable());
            case BODY -> rejectOrClose(ctx, HttpRejection.BODY_TIMEOUT, skip == 0);
            case BODY_TOO_SLOW -> rejectOrClose(ctx, HttpRejection.BODY_TOO_SLOW, skip == 0);
            case ANSWER, WRITE, LINGER -> ctx.fireUserEventTriggered(expired);
        }
    }

    private void rejectOrClose(ChannelHandlerContext ctx, HttpRejection rejection, boolean answers) {
        if (answers) {
            Optional<RequestHead> read = Optional.ofNullable(head);
            reject(ctx, rejection, read);
            proceed();
        } else {
            ctx.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        dropBody();
        dropBuffer();
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) throws Exception {
        dropBody();
        dropBuffer();
        decoder.handlerRemoved(ctx);
    }

    private void dropBody() {
        if (body != null) {
            body.gathered().release();
        }
        body = null;
        head = null;
    }

    private void dropBuffer() {
        buffer.release();
        buffer = Unpooled.EMPTY_BUFFER;
    }
}
