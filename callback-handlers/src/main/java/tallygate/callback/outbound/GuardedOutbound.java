package tallygate.callback.outbound;

import io.netty.util.NetUtil;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.signature.Header;

/**
 * The client for all URLs other than those of handlers. It resolves a name once, checks every address and connects only
 * to those, which defeats DNS rebinding. It uses no redirects, cookies or pooled connections.
 *
 * <p>An egress proxy resolves configured and allow-listed names itself, since the gateway may have no external DNS. For
 * a URL from outside, the proxy is given the checked address.
 */
public final class GuardedOutbound implements Outbound {
    /** DNS lookups cannot be interrupted, so this bounds the threads that an outage can block. */
    private static final int LOOKUPS_MAX = 16;

    private final UrlGuard guard;
    private final NameService names;
    private final ClientOptions options;
    private final LongSupplier nanos;
    private final Semaphore lookups = new Semaphore(LOOKUPS_MAX);

    GuardedOutbound(UrlGuard guard, NameService names, ClientOptions options, LongSupplier nanos) {
        this.guard = guard;
        this.names = names;
        this.options = options;
        this.nanos = nanos;
    }

    public static GuardedOutbound of(InsideHosts inside, ClientOptions options, LongSupplier nanos) {
        return new GuardedOutbound(new UrlGuard(inside), NameService.SYSTEM, options, nanos);
    }

    @Override
    public OutboundAnswer send(OutboundRequest request) throws InterruptedException {
        return send(request, _ -> {});
    }

    /** @param onCertificate gets the server's certificate, if a TLS handshake succeeded */
    public OutboundAnswer send(OutboundRequest request, Consumer<X509Certificate> onCertificate)
            throws InterruptedException {
        return send(request, Optional.empty(), onCertificate);
    }

    @Override
    public OutboundAnswer download(OutboundRequest request, OutputStream into, long bytesMax)
            throws InterruptedException {
        return send(request, Optional.of(new BodySink(into, bytesMax)), _ -> {});
    }

    private OutboundAnswer send(
            OutboundRequest request, Optional<BodySink> into, Consumer<X509Certificate> onCertificate)
            throws InterruptedException {
        long startNanos = nanos.getAsLong();
        HttpTarget target;
        HttpCall call;
        try {
            target = guard.target(request.to());
            call = call(request, target);
        } catch (ForbiddenException | IllegalArgumentException e) {
            return forbidden(e);
        }
        boolean isAddress = NetUtil.isValidIpV4Address(target.host()) || NetUtil.isValidIpV6Address(target.host());
        boolean isForeign = request.to() instanceof Destination.Foreign;
        if (options.proxyFor(target).isPresent() && !isForeign && !isAddress) {
            return exchange(call, List.of(), false, request.limits(), into, onCertificate);
        }
        List<InetAddress> addresses;
        try {
            addresses = lookUp(target.host(), request.limits().total());
            guard.check(request.to(), target, addresses);
        } catch (ForbiddenException e) {
            return forbidden(e);
        } catch (UnknownHostException | TimeoutException _) {
            return new OutboundAnswer.NotSent(Sentence.of("outcome.lookup-failed", target.host()), false);
        }
        Duration left = request.limits().total().minusNanos(nanos.getAsLong() - startNanos);
        if (left.toMillis() < 1) {
            return new OutboundAnswer.NotSent(
                    Sentence.of("outcome.lookup-timeout", target.host()).causedBy(Cause.UNREACHABLE), false);
        }
        return exchange(call, addresses, isForeign, request.limits().withTotal(left), into, onCertificate);
    }

    private OutboundAnswer exchange(
            HttpCall call,
            List<InetAddress> addresses,
            boolean pinsAddress,
            OutboundLimits limits,
            Optional<BodySink> into,
            Consumer<X509Certificate> onCertificate)
            throws InterruptedException {
        var bounds = new HttpCalls.Limits(limits.connect(), limits.total(), limits.total(), limits.bodyBytesMax());
        String host = call.target().authority();
        try (var calls = new HttpCalls(bounds, options, nanos, _ -> addresses, pinsAddress)) {
            CallResult called = calls.call(call, limits.total(), into);
            calls.lastCertificate().ifPresent(onCertificate);
            return switch (called) {
                case CallResult.Answered answer
                when answer.isCut() ->
                    new OutboundAnswer.Unknown(
                            Sentence.of(
                                    "outcome.query.too-large",
                                    host,
                                    Sentence.status(answer.status()),
                                    into.map(BodySink::bytesMax).orElse((long) limits.bodyBytesMax())),
                            true);
                case CallResult.Answered answer ->
                    new OutboundAnswer.Answered(answer.status(), answer.headers(), answer.body());
                case CallResult.NotSent(Sentence why, boolean _) ->
                    new OutboundAnswer.NotSent(Sentence.of("outcome.of-host", host, why), false);
                case CallResult.NoAnswer(Sentence why) ->
                    new OutboundAnswer.Unknown(Sentence.of("outcome.of-host", host, why));
            };
        }
    }

    private static HttpCall call(OutboundRequest request, HttpTarget target) {
        List<Header> headers = new ArrayList<>(request.headers());
        if (headers.stream().noneMatch(header -> header.isNamed("User-Agent"))) {
            headers.add(new Header("User-Agent", "Tallygate"));
        }
        headers.add(new Header("Connection", "close"));
        return new HttpCall(request.method(), target, headers, request.body());
    }

    private static OutboundAnswer forbidden(Exception e) {
        return new OutboundAnswer.NotSent(Sentence.of("outcome.not-called", e), true);
    }

    /** DNS lookups have no timeout parameter, so they run on a thread that can be abandoned. */
    private List<InetAddress> lookUp(String host, Duration within)
            throws InterruptedException, UnknownHostException, TimeoutException {
        if (!lookups.tryAcquire(within.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new TimeoutException();
        }
        var found = new CompletableFuture<List<InetAddress>>();
        Thread.ofPlatform().daemon().name("outbound-lookup").start(() -> {
            try {
                found.complete(names.addressesOf(host));
            } catch (UnknownHostException | RuntimeException e) {
                found.completeExceptionally(e);
            } finally {
                lookups.release();
            }
        });
        try {
            return found.get(within.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new UnknownHostException(host);
        }
    }
}
