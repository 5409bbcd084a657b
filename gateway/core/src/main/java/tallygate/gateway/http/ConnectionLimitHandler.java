package tallygate.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.util.Optional;
import tallygate.config.ConnectionLimits;
import tallygate.gateway.http.Connection.Phase;
import tallygate.gateway.http.codec.HttpRejection;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.http.codec.Responses;
import tallygate.gateway.http.codec.Responses.ConnectionHeader;
import tallygate.gateway.http.proxy.Peer;

/**
 * Enforces connection limits before any other work. A plain connection over the limit gets 503; a TLS one is closed, to
 * avoid the handshake. At the total limit an idle connection is evicted, unless the new client's address is at its own
 * limit.
 */
final class ConnectionLimitHandler extends ChannelDuplexHandler {
    /** Beyond this many pending rejections, connections are closed without a response. */
    private static final int MAX_REJECTING = 256;

    private final Connection connection;
    private final ListenerState listener;
    private final ConnectionEvictor evictor;
    private Optional<InetAddress> counted = Optional.empty();
    private State state = State.NEW;

    private enum State {
        NEW,
        ADMITTED,
        TURNED_AWAY,
        GONE
    }

    ConnectionLimitHandler(Connection connection, ConnectionEvictor evictor) {
        this.connection = connection;
        this.listener = connection.listener();
        this.evictor = evictor;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        Peer peer = connection.peer();
        ConnectionLimits limits = connection.config().connections();
        if (tryAcquireSlot()) {
            admit(ctx);
        } else if (!peer.isTrusted() && listener.counts().isFull(peer.address(), limits.connectionsPerAddressMax())) {
            reject(ctx, HttpRejection.CONNECTIONS_OF_ADDRESS);
        } else {
            ctx.channel().config().setAutoRead(false);
            evictor.freeSlot(connection.loop(), made -> decide(ctx, made));
        }
    }

    private boolean tryAcquireSlot() {
        return listener.counts()
                .open()
                .tryAcquire(1, connection.config().connections().connectionsMax());
    }

    private void decide(ChannelHandlerContext ctx, boolean slotFreed) {
        if (state != State.NEW) {
            return;
        }
        if (tryAcquireSlot()) {
            admit(ctx);
        } else if (slotFreed) {
            // Another connection took the slot, or a reload has lowered the limit.
            ctx.executor().execute(() -> evictor.freeSlot(connection.loop(), made -> decide(ctx, made)));
            return;
        } else {
            reject(ctx, HttpRejection.CONNECTIONS);
        }
        ctx.channel().config().setAutoRead(true);
    }

    private void admit(ChannelHandlerContext ctx) {
        state = State.ADMITTED;
        listener.metrics().connectionOpened();
        connection.loop().add(connection);
        if (count(ctx)) {
            ctx.fireChannelActive();
        }
    }

    /** Counts the connection under its client address, which may come from a PROXY header. False if it is rejected. */
    boolean count(ChannelHandlerContext ctx) {
        Peer peer = connection.peer();
        if (peer.isTrusted()) {
            return true;
        }
        if (!listener.counts()
                .enter(peer.address(), connection.config().connections().connectionsPerAddressMax())) {
            leave();
            reject(ctx, HttpRejection.CONNECTIONS_OF_ADDRESS);
            return false;
        }
        counted = Optional.of(peer.address());
        return true;
    }

    private void reject(ChannelHandlerContext ctx, HttpRejection rejection) {
        listener.recordRejection(rejection, connection.peer());
        boolean plain = connection.config().tls().isEmpty();
        if (!plain || !listener.counts().rejecting().tryAcquire(1, MAX_REJECTING)) {
            state = State.GONE;
            ctx.close();
            return;
        }
        state = State.TURNED_AWAY;
        connection.begin(Phase.LINGER);
        connection.loop().add(connection);
        HttpReply reply = listener.rejections().reply(rejection);
        FullHttpResponse response = Responses.of(
                reply, ConnectionHeader.CLOSE, true, connection.loop().date());
        // Written from the end of the pipeline, so that it passes the encoder.
        ctx.channel().writeAndFlush(response).addListener(_ -> connection.shutOutput());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (state == State.ADMITTED) {
            listener.metrics().received(((ByteBuf) message).readableBytes());
            ctx.fireChannelRead(message);
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        listener.metrics().sent(((ByteBuf) message).readableBytes());
        ctx.write(message, promise);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event == CloseIdleEvent.EVICTION) {
            // Free the slot before the socket closes, so that the new connection need not wait.
            leave();
            listener.metrics().connectionEvicted();
            ctx.channel().close();
        } else if (state == State.ADMITTED) {
            ctx.fireUserEventTriggered(event);
        } else if (event instanceof ChannelInputShutdownEvent || event instanceof Expired) {
            ctx.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        leave();
        ctx.fireChannelInactive();
    }

    private void leave() {
        switch (state) {
            case ADMITTED -> {
                listener.counts().open().release(1);
                connection.loop().remove(connection);
                counted.ifPresent(listener.counts()::leave);
                counted = Optional.empty();
            }
            case TURNED_AWAY -> {
                listener.counts().rejecting().release(1);
                connection.loop().remove(connection);
            }
            case NEW, GONE -> {}
        }
        state = State.GONE;
    }
}
