package tallygate.callback.outbound;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.http.FullHttpRequest;
import java.io.Closeable;
import java.io.IOException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.HttpExchange.Deadline;
import tallygate.signature.Header;

/**
 * An HTTP/1.1 client for one server, on Netty, with pooled connections. It follows no redirects and writes each
 * request at most once: any failure after the write is {@link CallResult.NoAnswer}, because the server may have acted on
 * the request (RFC 9112 section 9.3.1). The caller limits concurrency.
 */
public final class HttpCalls implements Closeable {
    /** A busy connection never idles out, so only this limit makes calls follow a DNS change. */
    private static final Duration CONNECTION_AGE_MAX = Duration.ofSeconds(15);

    private final Limits limits;
    private final List<Header> headers;
    private final LongSupplier nanos;
    private final HttpConnector connector;
    private final ConcurrentLinkedDeque<HttpConnection> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean isClosed;

    /**
     * The time and size limits of a call.
     *
     * @param connect for the TCP connection, and again for the TLS handshake
     * @param silence the longest wait for the next byte
     * @param total for the whole call, from connecting to the last byte of the response
     */
    public record Limits(Duration connect, Duration silence, Duration total, int bodyBytesMax) {}

    public HttpCalls(Limits limits, ClientOptions options, LongSupplier nanos) {
        this(limits, options, nanos, NameService.SYSTEM, false);
    }

    HttpCalls(Limits limits, ClientOptions options, LongSupplier nanos, NameService names, boolean pinsAddress) {
        this.limits = limits;
        this.headers = options.headers();
        this.nanos = nanos;
        this.connector = new HttpConnector(limits, options, nanos, names, pinsAddress);
    }

    /** @throws InterruptedException if the thread is interrupted; the request may have arrived */
    public CallResult call(HttpCall call) throws InterruptedException {
        return call(call, limits.total());
    }

    /** Like {@link #call(HttpCall)}, with another total timeout. */
    public CallResult call(HttpCall call, Duration total) throws InterruptedException {
        return call(call, total, Optional.empty());
    }

    /** @param download takes the body of a 2xx response; it may hold a partial body after a failure */
    CallResult call(HttpCall call, Duration total, Optional<BodySink> download) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted before an HTTP call");
        }
        var deadline = new Deadline(nanos, nanos.getAsLong(), total);
        Optional<ServerAddress> proxy = connector.forwardProxy(call.target());
        FullHttpRequest request = call.toRequest(headers, proxy);
        while (true) {
            HttpConnection pooled = idle.pollFirst();
            HttpConnection connection;
            try {
                connection = pooled != null ? pooled : open(call.target(), deadline, download.isPresent());
            } catch (IOException e) {
                return notSent(e);
            }
            CallResult result =
                    connection.send(request, new HttpExchange(request.method(), limits, deadline, download));
            release(connection);
            // Only a pooled connection that was found closed before the write is replaced.
            if (pooled == null || !(result instanceof CallResult.NotSent)) {
                return checkProxyResponse(result, proxy);
            }
        }
    }

    /**
     * Makes the call on an idle connection, without blocking.
     *
     * @param call runs on the connection's event loop
     * @param cancelled completing it aborts the call
     * @return completes empty if no open connection was idle, so that nothing was sent
     */
    public CompletionStage<Optional<CallResult>> tryCall(Supplier<HttpCall> call, CompletionStage<?> cancelled) {
        HttpConnection connection = idle.pollFirst();
        if (connection == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        // Two tasks, so that a burst of calls is built first and then written back to back, with fewer wake-ups.
        return CompletableFuture.supplyAsync(call, connection.eventLoop())
                .thenComposeAsync(built -> start(connection, built, cancelled), connection.eventLoop())
                .whenComplete((_, _) -> release(connection));
    }

    private CompletionStage<Optional<CallResult>> start(
            HttpConnection connection, HttpCall call, CompletionStage<?> cancelled) {
        Optional<ServerAddress> proxy = connector.forwardProxy(call.target());
        FullHttpRequest request = call.toRequest(headers, proxy);
        var deadline = new Deadline(nanos, nanos.getAsLong(), limits.total());
        var exchange = new HttpExchange(request.method(), limits, deadline, Optional.empty());
        connection.write(request, exchange);
        cancelled.thenRun(() -> connection.cancel(exchange));
        return exchange.result()
                .thenApply(result -> result instanceof CallResult.NotSent
                        ? Optional.empty()
                        : Optional.of(checkProxyResponse(result, proxy)));
    }

    Optional<X509Certificate> lastCertificate() {
        return connector.lastCertificate();
    }

    private static CallResult checkProxyResponse(CallResult result, Optional<ServerAddress> proxy) {
        return proxy.isPresent() && result instanceof CallResult.Answered response && response.status() == 407
                ? new CallResult.NotSent(Sentence.of("outcome.proxy-credentials"), true)
                : result;
    }

    private HttpConnection open(HttpTarget target, Deadline deadline, boolean isDownload)
            throws IOException, InterruptedException {
        HttpConnection connection = connector.open(target, deadline, isDownload);
        connection.onClose(() -> idle.removeLastOccurrence(connection));
        return connection;
    }

    private void release(HttpConnection connection) {
        if (nanos.getAsLong() - connection.openedNanos() > CONNECTION_AGE_MAX.toNanos()) {
            connection.close();
        } else if (connection.isOpen()) {
            idle.addFirst(connection);
        }
        if (isClosed) {
            close();
        }
    }

    private static CallResult.NotSent notSent(IOException e) {
        Sentence reason = HttpConnector.reason(e);
        return switch (e) {
            case UnknownHostException _ -> new CallResult.NotSent(Sentence.of("saga-error.unknown-host"), true);
            case SSLException _
            when hasCause(e, CertificateExpiredException.class) ->
                new CallResult.NotSent(
                        Sentence.of("outcome.certificate-expired").causedBy(Cause.CERTIFICATE), true);
            case SSLException _
            when hasCause(e, CertPathBuilderException.class) ->
                new CallResult.NotSent(Sentence.of("outcome.untrusted").causedBy(Cause.CERTIFICATE), true);
            case SSLException _ -> new CallResult.NotSent(Sentence.of("outcome.tls", reason), isAboutCertificate(e));
            case ConnectTimeoutException _ ->
                new CallResult.NotSent(Sentence.of("saga-error.connect-timeout").causedBy(Cause.UNREACHABLE), false);
            case HttpConnector.TunnelException tunnel -> new CallResult.NotSent(reason, tunnel.isDenied());
            default ->
                new CallResult.NotSent(
                        Sentence.of("saga-error.no-connection", reason).causedBy(Cause.UNREACHABLE), false);
        };
    }

    private static boolean isAboutCertificate(Throwable e) {
        return hasCause(e, CertificateException.class) || hasCause(e, CertPathValidatorException.class);
    }

    private static boolean hasCause(Throwable e, Class<? extends Throwable> type) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }

    /** Closes idle connections now, and the others when their calls end. */
    @Override
    public void close() {
        isClosed = true;
        for (HttpConnection connection = idle.poll(); connection != null; connection = idle.poll()) {
            connection.close();
        }
    }
}
