package tallygate.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import javax.net.ssl.SSLException;
import tallygate.config.ProxyProtocol;

/** Builds the Netty pipeline of a connection. */
final class ListenerPipeline extends ChannelInitializer<SocketChannel> {
    private final ListenerState listener;
    private final Loops loops;
    private final ConnectionEvictor evictor;

    ListenerPipeline(ListenerState listener, Loops loops) {
        this.listener = listener;
        this.loops = loops;
        this.evictor = loops.evictor();
    }

    @Override
    protected void initChannel(SocketChannel channel) {
        Buffers.limit(channel);
        ListenerState.Settings settings = listener.settings();
        var connection = new Connection(listener, loops.of(channel.eventLoop()), channel);
        var gate = new ConnectionLimitHandler(connection, evictor);
        var requests = new RequestReader(connection);
        ChannelPipeline pipeline = channel.pipeline();
        pipeline.addLast("gate", gate);
        if (settings.config().proxies().protocol() != ProxyProtocol.OFF) {
            pipeline.addLast("proxy-header", new ProxyHeaderReader(connection, gate));
        }
        settings.tls().ifPresent(tls -> {
            pipeline.addLast("tls", tls(tls, channel, connection));
            pipeline.addLast("handshake", new TlsHandshakeHandler(connection));
        });
        pipeline.addLast("encoder", new HttpResponseEncoder());
        pipeline.addLast("requests", requests);
        pipeline.addLast("answers", new RequestDispatchHandler(connection, requests));
    }

    /** The deadline for the head bounds the handshake too, so it needs no timer of its own. */
    private static SslHandler tls(SslContext context, SocketChannel channel, Connection connection) {
        SslHandler handler = new SslHandler(context.newEngine(channel.alloc())) {
            @Override
            protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) throws SSLException {
                try {
                    super.decode(ctx, in, out);
                } catch (NotSslRecordException e) {
                    connection.listener().inspectRefused(in, connection.peer());
                    throw e;
                }
            }
        };
        handler.setHandshakeTimeoutMillis(0);
        // By default, records that are already decrypted stay in the buffer for 16 reads.
        handler.setDiscardAfterReads(1);
        return handler;
    }
}
