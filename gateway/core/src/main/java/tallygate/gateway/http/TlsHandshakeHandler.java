package tallygate.gateway.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import javax.net.ssl.SSLSession;
import tallygate.gateway.http.codec.HttpRejection;
import tallygate.gateway.http.tls.ClientNames;

/** Limits concurrent TLS handshakes and marks the connection as encrypted. */
final class TlsHandshakeHandler extends ChannelInboundHandlerAdapter {
    private final Connection connection;
    private final ListenerState listener;
    private boolean counted;

    TlsHandshakeHandler(Connection connection) {
        this.connection = connection;
        this.listener = connection.listener();
    }

    /** Nothing costly has happened yet: that begins with the client's first bytes. */
    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        counted = listener.counts()
                .handshakes()
                .tryAcquire(1, connection.config().connections().handshakesMax());
        if (counted) {
            ctx.fireChannelActive();
        } else {
            listener.recordRejection(HttpRejection.HANDSHAKES, connection.peer());
            ctx.close();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            releasePermit();
            if (handshake.isSuccess()) {
                connection.peer(connection.peer().address(), true);
                connection.clientNames(ClientNames.of(session(ctx)));
            } else {
                listener.recordHandshakeFailure(handshake.cause(), connection.peer());
            }
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    private static SSLSession session(ChannelHandlerContext ctx) {
        return ctx.pipeline().get(SslHandler.class).engine().getSession();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        releasePermit();
        ctx.fireChannelInactive();
    }

    private void releasePermit() {
        if (counted) {
            counted = false;
            listener.counts().handshakes().release(1);
        }
    }
}
