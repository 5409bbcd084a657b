package tallygate.gateway.http;

import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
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
            pipeline.addLast("tls", tls(tls, channel));
            pipeline.addLast("handshake", new TlsHandshakeHandler(connection));
        });
        pipeline.addLast("encoder", new HttpResponseEncoder());
        pipeline.addLast("requests", requests);
        pipeline.addLast("answers", new RequestDispatchHandler(connection, requests));
    }

    /** The deadline for the head bounds the handshake too, so it needs no timer of its own. */
    private static SslHandler tls(SslContext context, SocketChannel channel) {
        SslHandler handler = context.newHandler(channel.alloc());
        handler.setHandshakeTimeoutMillis(0);
        // By default, records that are already decrypted stay in the buffer for 16 reads.
        handler.setDiscardAfterReads(1);
        return handler;
    }
}
