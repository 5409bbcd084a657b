package tallygate.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.ssl.SslContext;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.http.codec.Budget;
import tallygate.gateway.http.codec.HttpRejection;
import tallygate.gateway.http.proxy.Peer;

/** What all connections of one listener share. */
final class ListenerState {
    /** The settings that a reload replaces atomically. */
    record Settings(ListenerConfig config, Optional<SslContext> tls, Optional<X509Certificate> certificate) {}

    private static final Logger log = LoggerFactory.getLogger(ListenerState.class);

    private final LogThrottle throttle = new LogThrottle();
    private final RequestHandler handler;
    private final HttpMetrics metrics;
    private final Admission admission;
    private final RejectionResponses rejections;
    private final Budget inFlight = new Budget();
    private final Budget bodyBytes = new Budget();
    private final ConnectionCounts counts = new ConnectionCounts();
    private final UntrustedProxies untrustedProxies = new UntrustedProxies();
    private volatile Settings settings;
    private volatile boolean closing;

    ListenerState(Settings settings, RequestHandler handler, HttpMetrics metrics) {
        this.settings = settings;
        this.handler = handler;
        this.metrics = metrics;
        Set<String> methods = new TreeSet<>(handler.methods());
        this.admission = new Admission(methods, inFlight);
        this.rejections = new RejectionResponses(methods);
    }

    String name() {
        return settings.config().name();
    }

    ListenerConfig config() {
        return settings.config();
    }

    Settings settings() {
        return settings;
    }

    void settings(Settings next) {
        settings = next;
    }

    RequestHandler handler() {
        return handler;
    }

    HttpMetrics metrics() {
        return metrics;
    }

    /** Counts a request or connection that the listener itself refused, and logs the cause. */
    void recordRejection(HttpRejection rejection, Peer peer) {
        if (rejection.isConnectionLevel()) {
            metrics.connectionRefused(rejection);
        } else {
            metrics.refused(rejection);
        }
        if (throttle.allows(rejection)) {
            log.warn(
                    "listener={} peer={} status={} reason={} Request refused: {}",
                    name(),
                    peer.address().getHostAddress(),
                    rejection.status(),
                    rejection.label(),
                    rejection.text());
        }
    }

    void recordHandshakeFailure(Throwable cause, Peer peer) {
        metrics.handshakeFailed();
        // A health check that only connects and closes is not worth a line.
        if (cause instanceof SSLException && throttle.allows(cause.getClass())) {
            // Other messages can quote the bytes that were received.
            String detail = cause instanceof SSLHandshakeException
                    ? cause.getMessage()
                    : cause.getClass().getSimpleName();
            log.warn(
                    "listener={} peer={} TLS handshake failed: {}",
                    name(),
                    peer.address().getHostAddress(),
                    detail);
        }
    }

    UntrustedProxies untrustedProxies() {
        return untrustedProxies;
    }

    /** Reports a PROXY header at the start of input that has been refused. */
    void inspectRefused(ByteBuf input, Peer peer) {
        untrustedProxies.inspect(input, peer, config().proxies().protocol());
    }

    Admission admission() {
        return admission;
    }

    RejectionResponses rejections() {
        return rejections;
    }

    /** Requests being handled. */
    Budget inFlight() {
        return inFlight;
    }

    /** Bytes of bodies being received or worked on. */
    Budget bodyBytes() {
        return bodyBytes;
    }

    ConnectionCounts counts() {
        return counts;
    }

    /** True once keep-alive is disabled. */
    boolean isClosing() {
        return closing;
    }

    void closing() {
        closing = true;
    }
}
