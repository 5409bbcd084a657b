package tallygate.gateway.admin.web;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpResponseWriter;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.common.logging.RequestLogProperty;
import com.linecorp.armeria.common.util.EventLoopGroups;
import com.linecorp.armeria.common.util.ThreadFactories;
import com.linecorp.armeria.server.HttpStatusException;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServerTlsConfig;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.netty.channel.Channel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.http.tls.ReloadingTls;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** The Armeria server of the management listener. Each request runs on its own virtual thread and may block. */
public final class WebServer implements AutoCloseable {
    /** Enough for a large shop's compressed monthly statement. */
    private static final long UPLOAD_MAX = 512L << 20;

    /** A shop in a sale keeps a connection for each of its threads, and must leave some to the console and probes. */
    private static final int CONNECTIONS_MAX = 4096;
    /** Connections are accepted in batches, before any is closed to make room. */
    private static final int ACCEPTED_AT_ONCE = 256;

    /** HTTP/2 streams per connection: a page, its assets and a few event streams. */
    private static final int STREAMS_MAX = 64;

    private static final Duration REQUEST_MAX = Duration.ofSeconds(60);
    private static final Duration IDLE_MAX = Duration.ofSeconds(75);
    private final Server server;
    private final ExecutorService threads;
    private final Handler handler;
    private final BodyBudget budget;
    private final OpenConnections connections;
    private final boolean isEncrypted;
    private final SecurityHeaders securityHeaders;
    private final RequestAge age = new RequestAge(System::nanoTime);

    private WebServer(
            InetSocketAddress bind, Optional<ReloadingTls> tls, Handler handler, long heapBytes, int connectionsMax) {
        this.connections = new OpenConnections(connectionsMax);
        this.handler = handler;
        this.budget = new BodyBudget(heapBytes);
        this.isEncrypted = tls.isPresent();
        this.securityHeaders = new SecurityHeaders(isEncrypted);
        this.threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("management-", 0).factory());
        // One thread accepts and serves. Armeria would give an acceptor of its own a quiet period of 2 s at shutdown.
        var eventLoop = EventLoopGroups.builder()
                .numThreads(1)
                .threadFactory(ThreadFactories.newEventLoopThreadFactory("management-io", false))
                .gracefulShutdownMillis(0, 500)
                .build();
        ScheduledExecutorService timer = eventLoop;
        var _ = timer.scheduleWithFixedDelay(age::tick, 0, RequestAge.TICK.toMillis(), TimeUnit.MILLISECONDS);
        ServerBuilder builder = Server.builder()
                .bossGroupFactory(_ -> eventLoop)
                .workerGroup(eventLoop, true)
                .maxNumConnections(connectionsMax + ACCEPTED_AT_ONCE)
                .childChannelPipelineCustomizer(pipeline -> connections.add(pipeline.channel()))
                .http2MaxStreamsPerConnection(STREAMS_MAX)
                // Lets a client finish sending a refused upload, so that it gets the response and no stream reset.
                .requestAutoAbortDelay(Duration.ofSeconds(2))
                .maxRequestLength(UPLOAD_MAX)
                .requestTimeoutMillis(REQUEST_MAX.toMillis())
                .idleTimeout(IDLE_MAX)
                .gracefulShutdownTimeoutMillis(0, 500)
                .disableServerHeader()
                // Armeria's own meters are not exported, and those of two servers would clash.
                .meterRegistry(new CompositeMeterRegistry())
                .errorHandler(new ServerErrorResponses(securityHeaders))
                .serviceUnder("/", this::serve);
        tls.ifPresentOrElse(
                identity -> builder.https(bind)
                        .tlsProvider(
                                new ReloadingTlsProvider(identity),
                                ServerTlsConfig.builder()
                                        .tlsCustomizer(identity.current().settings())
                                        .build()),
                () -> builder.http(bind));
        this.server = builder.build();
    }

    @FunctionalInterface
    public interface Handler {
        /** Whether the request's body is streamed. */
        default boolean isUpload(String method, String path) {
            return false;
        }

        /** Whether a request, whose body is still unread, has a valid token or session. May block. */
        default boolean isAuthenticated(RawRequest head) {
            return true;
        }

        /** @param body the streamed body of an upload, whose request then has none */
        AdminResponse handle(RawRequest request, InputStream body);
    }

    /** @throws UncheckedIOException if the address cannot be bound */
    public static WebServer start(InetSocketAddress bind, Optional<ReloadingTls> tls, Handler handler) {
        return start(bind, tls, handler, Runtime.getRuntime().maxMemory(), CONNECTIONS_MAX);
    }

    static WebServer start(
            InetSocketAddress bind, Optional<ReloadingTls> tls, Handler handler, long heapBytes, int connectionsMax) {
        WebServer web = new WebServer(bind, tls, handler, heapBytes, connectionsMax);
        try {
            web.server.start().join();
        } catch (CompletionException e) {
            web.close();
            throw new UncheckedIOException(new IOException(
                    "cannot listen on " + bind.getHostString() + ":" + bind.getPort() + " for management: "
                            + (e.getCause() == null ? e : e.getCause()).getMessage(),
                    e));
        }
        return web;
    }

    public int port() {
        return server.activeLocalPort();
    }

    /** A body is read only once it has its share of the budget. */
    private HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
        BodyBudget.Share share = budget.new Share();
        boolean isUpload = handler.isUpload(request.method().name(), context.path());
        Channel connection = Objects.requireNonNull(
                context.log().ensureAvailable(RequestLogProperty.SESSION).channel());
        if (isUpload || request.isEmpty()) {
            connections.markBusy(connection);
        } else {
            var _ = request.whenComplete()
                    .thenRunAsync(
                            () -> {
                                if (!context.log().isComplete()) {
                                    connections.markBusy(connection);
                                }
                            },
                            connection.eventLoop());
        }
        var _ = context.log()
                .whenComplete()
                .thenRunAsync(() -> connections.markWaiting(connection), connection.eventLoop());

        CompletableFuture<AdminResponse> reply =
                isUpload ? upload(context, request, share) : bounded(context, request, share);
        // A response may quote the body, and a handler may outlive its connection, so the share waits for both.
        var _ = context.log().whenComplete().thenRun(() -> reply.whenComplete((_, _) -> share.shrinkTo(0)));
        return HttpResponse.of(reply.thenApply(response -> toResponse(context, response)));
    }

    private CompletableFuture<AdminResponse> bounded(
            ServiceRequestContext context, HttpRequest request, BodyBudget.Share share) {
        long arrivedAt = age.tick();
        Function<byte[], AdminResponse> handle = body -> age.during(
                arrivedAt,
                () -> handler.handle(request(context, request.headers(), body), InputStream.nullInputStream()));
        context.setMaxRequestLength(BodyBudget.BODY_MAX);
        long length = request.isEmpty() ? 0 : request.headers().contentLength();
        if (length > BodyBudget.BODY_MAX) {
            return request.subscribe().thenApply(_ -> {
                throw HttpStatusException.of(HttpStatus.REQUEST_ENTITY_TOO_LARGE);
            });
        }
        if (length >= 0 && length <= BodyBudget.SMALL_MAX && share.trySmall((int) length)) {
            return request.aggregate()
                    .thenApplyAsync(buffered -> handle.apply(buffered.content().array()), threads);
        }
        return CompletableFuture.supplyAsync(
                () -> readAndHandle(context, request, (int) length, share, handle), threads);
    }

    /**
     * @param length -1 for a chunked body, which counts as small until it proves to be larger, and then as the largest
     */
    private AdminResponse readAndHandle(
            ServiceRequestContext context,
            HttpRequest request,
            int length,
            BodyBudget.Share share,
            Function<byte[], AdminResponse> handle) {
        RawRequest head = request(context, request.headers(), new byte[0]);
        InputStream body = stream(request);
        try {
            byte[] start = new byte[0];
            if (length < 0) {
                if (!share.trySmall(BodyBudget.SMALL_MAX)
                        && !share.tryAs(handler.isAuthenticated(head), BodyBudget.SMALL_MAX)) {
                    return refuse(body);
                }
                start = body.readNBytes(BodyBudget.SMALL_MAX + 1);
                if (start.length <= BodyBudget.SMALL_MAX) {
                    share.shrinkTo(start.length);
                    return handle.apply(start);
                }
            }
            if (!share.tryAs(handler.isAuthenticated(head), length < 0 ? BodyBudget.BODY_MAX : length)) {
                return refuse(body);
            }
            byte[] whole = new SequenceInputStream(new ByteArrayInputStream(start), body).readAllBytes();
            share.shrinkTo(whole.length);
            return handle.apply(whole);
        } catch (IOException e) {
            throw new CompletionException(e.getCause() == null ? e : e.getCause());
        }
    }

    /** Discards the body as it arrives. Many clients read no response until they have sent all of it. */
    private static AdminResponse refuse(InputStream body) {
        try {
            body.transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // The client is gone, or Armeria has responded to a body over the limit.
        }
        return AdminDispatcher.busy();
    }

    /** Streams the body, so memory stays constant and unauthorised uploads are rejected without reading the file. */
    private CompletableFuture<AdminResponse> upload(
            ServiceRequestContext context, HttpRequest request, BodyBudget.Share share) {
        context.clearRequestTimeout();
        return CompletableFuture.supplyAsync(
                () -> {
                    RawRequest head = request(context, request.headers(), new byte[0]);
                    return share.tryAs(handler.isAuthenticated(head), BodyBudget.UPLOAD_WEIGHT)
                            ? handler.handle(head, stream(request))
                            : AdminDispatcher.busy();
                },
                threads);
    }

    /** Must not be closed while it is unread, which would abort the request with a 500. Armeria releases it. */
    private static InputStream stream(HttpRequest request) {
        return request.split().body().toInputStream(data -> data);
    }

    private RawRequest request(ServiceRequestContext context, RequestHeaders head, byte[] body) {
        List<Header> headers = new ArrayList<>();
        for (Map.Entry<? extends CharSequence, String> header : head) {
            String name = String.valueOf((Object) header.getKey());
            if (!name.startsWith(":")) {
                headers.add(new Header(name, header.getValue()));
            }
        }
        return new RawRequest(
                head.method().name(),
                isEncrypted ? "https" : "http",
                Optional.ofNullable(head.authority()).orElse(""),
                head.path(),
                headers,
                body,
                context.remoteAddress().getAddress().getHostAddress());
    }

    private HttpResponse toResponse(ServiceRequestContext context, AdminResponse reply) {
        return switch (reply) {
            case AdminResponse.Whole(HttpReply http) -> buffered(http);
            case AdminResponse.Chunked chunked -> chunked(context, chunked);
            case AdminResponse.EventStream eventStream -> eventStream(context, eventStream);
        };
    }

    private HttpResponse buffered(HttpReply http) {
        return HttpResponse.of(
                securityHeaders
                        .of(http.status(), http.contentType(), http.headers())
                        .build(),
                HttpData.wrap(http.body()));
    }

    private HttpResponse chunked(ServiceRequestContext context, AdminResponse.Chunked reply) {
        HttpResponseWriter writer = HttpResponse.streaming();
        context.clearRequestTimeout();
        writer.write(
                securityHeaders.of(200, reply.contentType(), reply.headers()).build());
        threads.execute(() -> {
            try {
                while (writer.isOpen() && reply.chunks().hasNext()) {
                    writer.write(HttpData.wrap(reply.chunks().next()));
                    writer.whenConsumed().join();
                }
                writer.close();
            } catch (RuntimeException e) {
                writer.close(e);
            }
        });
        return writer;
    }

    private HttpResponse eventStream(ServiceRequestContext context, AdminResponse.EventStream reply) {
        HttpResponseWriter writer = HttpResponse.streaming();
        context.clearRequestTimeout();
        CountDownLatch gone = new CountDownLatch(1);
        writer.whenComplete().handle((_, _) -> {
            gone.countDown();
            return true;
        });
        writer.write(securityHeaders.of(200, "text/event-stream", List.of()).build());
        threads.execute(() -> {
            try {
                do {
                    String event = reply.next()
                            .get()
                            .map(data -> event(reply.event(), data))
                            .orElse(":\n\n");
                    writer.write(HttpData.ofUtf8(event));
                } while (!gone.await(reply.every().toMillis(), TimeUnit.MILLISECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                writer.close();
            } catch (RuntimeException e) {
                writer.close(e);
            }
        });
        return writer;
    }

    private static String event(String name, String data) {
        StringBuilder event = new StringBuilder("event: ").append(name).append('\n');
        data.lines().forEach(line -> event.append("data: ").append(line).append('\n'));
        return event.append('\n').toString();
    }

    @Override
    public void close() {
        server.closeAsync().join();
        threads.shutdownNow();
    }
}
