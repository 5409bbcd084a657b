package tallygate.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.handler.codec.haproxy.HAProxyProtocolException;
import io.netty.handler.codec.haproxy.HAProxySSLTLV;
import java.net.InetAddress;
import java.util.List;
import tallygate.config.ProxyProtocol;
import tallygate.gateway.http.codec.HttpRejection;
import tallygate.gateway.http.proxy.Peer;

/** Decides whether a connection may or must begin with a PROXY header, and then lets Netty's decoder read it. */
final class ProxyHeaderReader extends ByteToMessageDecoder {
    /** Far above what proxies send; without a limit a header could be 64 KiB. */
    private static final int MAX_TLV_BYTES = 2_048;

    private final Connection connection;
    private final ConnectionLimitHandler limitHandler;

    ProxyHeaderReader(Connection connection, ConnectionLimitHandler limitHandler) {
        this.connection = connection;
        this.limitHandler = limitHandler;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        boolean required = connection.config().proxies().protocol() == ProxyProtocol.REQUIRED;
        Peer peer = connection.peer();
        // An internal peer is refused after its first bytes, which show whether it is a load balancer.
        if (!peer.isTrusted() && required && !UntrustedProxies.isInternal(peer.address())) {
            connection.listener().untrustedProxies().logRefusal(peer);
            reject(ctx);
            return;
        }
        if (!peer.isTrusted() && !required) {
            ctx.pipeline().remove(this);
        }
        ctx.fireChannelActive();
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        switch (HAProxyMessageDecoder.detectProtocol(in).state()) {
            case NEEDS_MORE_DATA -> {}
            case DETECTED -> {
                if (connection.peer().isTrusted()) {
                    ctx.pipeline()
                            .addAfter(ctx.name(), "proxy-client", new ClientHandler())
                            .replace(this, "proxy-decoder", new HAProxyMessageDecoder(MAX_TLV_BYTES));
                } else {
                    connection.listener().inspectRefused(in, connection.peer());
                    in.skipBytes(in.readableBytes());
                    reject(ctx);
                }
            }
            case INVALID -> {
                if (connection.config().proxies().protocol() == ProxyProtocol.REQUIRED
                        || !connection.peer().isTrusted()) {
                    in.skipBytes(in.readableBytes());
                    reject(ctx);
                } else {
                    ctx.pipeline().remove(this);
                }
            }
        }
    }

    /** Takes the client from the decoded header. If the connection is refused, it stays and discards what follows. */
    private final class ClientHandler extends SimpleChannelInboundHandler<Object> {
        private boolean failed;

        @Override
        protected void channelRead0(ChannelHandlerContext ctx, Object message) {
            if (!failed && message instanceof HAProxyMessage header && admit(ctx, header)) {
                ctx.pipeline().remove(this);
            }
        }

        private boolean admit(ChannelHandlerContext ctx, HAProxyMessage header) {
            return switch (header.proxiedProtocol()) {
                // A health check of the proxy, or a client without an IP address: the socket's peer counts.
                case UNKNOWN, UNIX_STREAM, UNIX_DGRAM -> true;
                case UDP4, UDP6 -> throw new HAProxyProtocolException("not a TCP connection");
                case TCP4, TCP6 -> {
                    boolean secure = header.tlvs().stream()
                            .anyMatch(tlv -> tlv instanceof HAProxySSLTLV ssl && ssl.isPP2ClientSSL());
                    connection.peer(InetAddress.ofLiteral(header.sourceAddress()), secure);
                    yield limitHandler.count(ctx);
                }
            };
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (!failed) {
                failed = true;
                reject(ctx);
            }
        }
    }

    /** The PROXY protocol has no error response, so the connection is closed. */
    private void reject(ChannelHandlerContext ctx) {
        connection.listener().recordRejection(HttpRejection.PROXY_HEADER, connection.peer());
        ctx.close();
    }
}
