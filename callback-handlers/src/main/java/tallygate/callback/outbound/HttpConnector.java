package tallygate.callback.outbound;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Explained;
import tallygate.callback.ExplainedIOException;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.HttpExchange.Deadline;

/** Opens connections: TCP, a proxy tunnel if needed, then TLS. A failure here proves that no request was sent. */
final class HttpConnector {
    /** How long one address has before the next is tried in parallel (RFC 8305 section 5). */
    private static final Duration NEXT_ADDRESS_DELAY = Duration.ofMillis(250);

    /** How long addresses are reused while DNS fails. Any longer, and they may belong to another server. */
    private static final Duration STALE_ADDRESS_MAX = Duration.ofMinutes(1);

    private static final EventLoopGroup CALL_LOOPS =
            eventLoops("outbound", Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4));

    /** Downloads write to files from their event loop, which must not delay deliveries. */
    private static final EventLoopGroup DOWNLOAD_LOOP = eventLoops("outbound-download", 1);

    private final HttpCalls.Limits limits;
    private final ClientOptions options;
    private final NameService names;
    private final boolean pinsAddress;
    private final LongSupplier nanos;
    private volatile @Nullable Resolved lastResolved;
    private volatile @Nullable X509Certificate lastCertificate;
    private @Nullable SSLContext tls;

    private record Resolved(List<InetAddress> addresses, long atNanos) {}

    /** A proxy refused to open a tunnel. */
    static final class TunnelException extends ExplainedIOException {
        private static final long serialVersionUID = 1L;

        private final int status;

        TunnelException(int status) {
            super(Sentence.of("outcome.proxy-status", Sentence.status(status)));
            this.status = status;
        }

        boolean isDenied() {
            return status < 500;
        }
    }

    /** @param pinsAddress whether a proxy is given the address from {@code names} instead of the host name */
    HttpConnector(
            HttpCalls.Limits limits,
            ClientOptions options,
            LongSupplier nanos,
            NameService names,
            boolean pinsAddress) {
        this.nanos = nanos;
        this.limits = limits;
        this.options = options;
        this.names = names;
        this.pinsAddress = pinsAddress;
    }

    private static EventLoopGroup eventLoops(String name, int threads) {
        var loops = new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
        // Starts the threads now: at the first delivery the process may have reached its thread limit.
        loops.forEach(loop -> loop.execute(() -> {}));
        return loops;
    }

    /** The proxy that requests are addressed to; empty for direct connections and tunnels. */
    Optional<ServerAddress> forwardProxy(HttpTarget target) {
        return target.isTls() || pinsAddress
                ? Optional.empty()
                : options.proxyFor(target).map(ServerAddress::of);
    }

    HttpConnection open(HttpTarget target, Deadline deadline, boolean isDownload)
            throws IOException, InterruptedException {
        Optional<ServerAddress> proxy = options.proxyFor(target).map(ServerAddress::of);
        EventLoopGroup loops = isDownload ? DOWNLOAD_LOOP : CALL_LOOPS;
        Channel channel = proxy.isPresent()
                ? connect(
                        loops,
                        resolve(NameService.SYSTEM, proxy.get().host()),
                        proxy.get().portOr(80),
                        deadline)
                : connect(loops, resolve(names, target.host()), target.port(), deadline);
        try {
            // A download keeps its exact bytes, which the provider's checksum covers.
            HttpConnection connection = HttpConnection.install(channel, !isDownload, nanos.getAsLong());
            channel.config().setAutoRead(true);
            if (proxy.isPresent() && forwardProxy(target).isEmpty()) {
                tunnel(connection, proxy.get(), target, deadline);
            }
            if (target.isTls()) {
                handshake(channel, target, deadline);
            }
            return connection;
        } catch (IOException | InterruptedException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Falls back to recently resolved addresses while name resolution fails. */
    private List<InetAddress> resolve(NameService service, String host) throws UnknownHostException {
        try {
            List<InetAddress> addresses = service.addressesOf(host);
            lastResolved = new Resolved(addresses, nanos.getAsLong());
            return addresses;
        } catch (UnknownHostException e) {
            Resolved last = lastResolved;
            if (last == null || nanos.getAsLong() - last.atNanos() > STALE_ADDRESS_MAX.toNanos()) {
                throw e;
            }
            return last.addresses();
        }
    }

    /** Returns the first connection that succeeds and closes the other attempts. */
    private Channel connect(EventLoopGroup loops, List<InetAddress> addresses, int port, Deadline deadline)
            throws IOException, InterruptedException {
        Bootstrap bootstrap = new Bootstrap()
                .group(loops)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.AUTO_READ, false)
                .option(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(limits.connect().toMillis()));
        long staggerNanos = Math.min(NEXT_ADDRESS_DELAY.toNanos(), deadline.remainingNanos() / (addresses.size() + 1));
        Iterator<InetAddress> untried = addresses.iterator();
        List<ChannelFuture> pending = new ArrayList<>();
        BlockingQueue<ChannelFuture> finished = new LinkedBlockingQueue<>();
        Throwable failure = new ConnectTimeoutException();
        try {
            while ((untried.hasNext() || !pending.isEmpty()) && deadline.remainingNanos() > 0) {
                if (untried.hasNext()) {
                    ChannelFuture attempt = bootstrap
                            .handler(new ChannelInboundHandlerAdapter())
                            .connect(untried.next(), port);
                    pending.add(attempt);
                    attempt.addListener(_ -> finished.add(attempt));
                }
                ChannelFuture done = finished.poll(
                        untried.hasNext() ? staggerNanos : deadline.remainingNanos(), TimeUnit.NANOSECONDS);
                if (done != null) {
                    pending.remove(done);
                    if (done.isSuccess()) {
                        return done.channel();
                    }
                    failure = done.cause();
                }
            }
            throw asIoException(failure);
        } finally {
            for (ChannelFuture attempt : pending) {
                if (!attempt.cancel(false) && attempt.isSuccess()) {
                    attempt.channel().close();
                }
            }
        }
    }

    private void tunnel(HttpConnection connection, ServerAddress proxy, HttpTarget target, Deadline deadline)
            throws IOException, InterruptedException {
        String host = pinsAddress ? names.addressesOf(target.host()).getFirst().getHostAddress() : target.host();
        String authority = NetUtil.toSocketAddressString(host, target.port());
        var request =
                new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.CONNECT, authority, Unpooled.EMPTY_BUFFER);
        request.headers().set("Host", authority);
        proxy.basicCredentials().ifPresent(value -> request.headers().set("Proxy-Authorization", value));
        CallResult result =
                connection.send(request, new HttpExchange(request.method(), limits, deadline, Optional.empty()));
        if (!(result instanceof CallResult.Answered response)) {
            throw new ExplainedIOException(Sentence.of("outcome.proxy-silent"));
        }
        if (response.status() >= 300) {
            throw new TunnelException(response.status());
        }
    }

    private void handshake(Channel channel, HttpTarget target, Deadline deadline)
            throws IOException, InterruptedException {
        SSLEngine engine = tls().createSSLEngine(target.host(), target.port());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS"); // verifies the host name
        parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        parameters.setServerNames(serverNames(target.host()));
        engine.setSSLParameters(parameters);
        var handler = new SslHandler(engine);
        handler.setHandshakeTimeoutMillis(0);
        channel.pipeline().addFirst(handler);
        Future<Channel> handshake = handler.handshakeFuture();
        if (!handshake.await(Math.min(limits.connect().toNanos(), deadline.remainingNanos()), TimeUnit.NANOSECONDS)) {
            throw new ConnectTimeoutException();
        }
        if (!handshake.isSuccess()) {
            throw asIoException(handshake.cause());
        }
        if (engine.getSession().getPeerCertificates()[0] instanceof X509Certificate certificate) {
            lastCertificate = certificate;
        }
    }

    /** The server's certificate in the latest handshake that succeeded. */
    Optional<X509Certificate> lastCertificate() {
        return Optional.ofNullable(lastCertificate);
    }

    /** On its own, the JDK sends no server name for a host without a dot, such as a container's. */
    private static List<SNIServerName> serverNames(String host) throws SSLPeerUnverifiedException {
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            return List.of();
        }
        try {
            return List.of(new SNIHostName(host.endsWith(".") ? host.substring(0, host.length() - 1) : host));
        } catch (IllegalArgumentException e) {
            var why = new ExplainedIOException(Sentence.of("outcome.host-name", host), new CertificateException(e));
            var unverifiable = new SSLPeerUnverifiedException(why.getMessage());
            unverifiable.initCause(why);
            throw unverifiable;
        }
    }

    private synchronized SSLContext tls() {
        if (tls == null) {
            tls = options.sslContext();
        }
        return tls;
    }

    private static IOException asIoException(Throwable failure) {
        return failure instanceof IOException io ? io : new IOException(failure);
    }

    static Sentence reason(IOException failure) {
        if (failure instanceof NotSslRecordException) {
            return Sentence.of("outcome.no-tls"); // Netty's message may dump the bytes received
        }
        if (failure instanceof Explained explained) {
            return explained.sentence();
        }
        if (failure.getCause() instanceof Explained explained) {
            return explained.sentence();
        }
        return Sentence.verbatim(Objects.requireNonNullElse(
                failure.getMessage(), failure.getClass().getSimpleName()));
    }
}
