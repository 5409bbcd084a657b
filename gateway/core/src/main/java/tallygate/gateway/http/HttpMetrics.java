package tallygate.gateway.http;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.http.codec.HttpRejection;

/**
 * The metrics of one listener, all labelled {@code listener}. Requests that the listener rejects itself are also
 * counted by status. Byte counts include TLS overhead; the direct buffer gauge covers the whole process.
 */
final class HttpMetrics {
    private final MeterRegistry registry;
    private final Tags tags;
    private final Counter opened;
    private final Map<HttpRejection, Counter> connectionsRefused = new EnumMap<>(HttpRejection.class);
    private final Map<HttpRejection, Counter> requestsRefused = new EnumMap<>(HttpRejection.class);
    private final Map<Expired, Counter> expired = new EnumMap<>(Expired.class);
    private final Counter[] byClass = new Counter[6];
    private final Counter displaced;
    private final Counter handshakesFailed;
    private final Counter handlerFailures;
    private final Counter late;
    private final Counter gone;
    private final Counter received;
    private final Counter sent;

    HttpMetrics(MeterRegistry registry, String listener) {
        this.registry = registry;
        this.tags = Tags.of("listener", listener);
        this.opened = counter("connections.opened", Tags.empty());
        this.displaced = counter("connections.displaced", Tags.empty());
        this.handshakesFailed = counter("handshakes.failed", Tags.empty());
        this.handlerFailures = counter("handler.failures", Tags.empty());
        this.late = counter("answers.late", Tags.empty());
        this.gone = counter("clients.gone", Tags.empty());
        this.received = counter("received.bytes", Tags.empty());
        this.sent = counter("sent.bytes", Tags.empty());
        for (HttpRejection rejection : HttpRejection.values()) {
            Tags reason = Tags.of("reason", rejection.label());
            if (rejection.isConnectionLevel()) {
                connectionsRefused.put(rejection, counter("connections.refused", reason));
            } else {
                requestsRefused.put(rejection, counter("requests.refused", reason));
            }
        }
        for (Expired phase : Expired.values()) {
            expired.put(phase, counter("connections.expired", Tags.of("phase", phase.label())));
        }
        for (int hundreds = 2; hundreds < byClass.length; hundreds++) {
            byClass[hundreds] = counter("requests", Tags.of("status", hundreds + "xx"));
        }
    }

    private Counter counter(String name, Tags more) {
        return registry.counter("tallygate.http." + name, tags.and(more));
    }

    /** The registry holds the source weakly, so the caller must keep a reference. */
    <T> void gauge(String name, T source, ToDoubleFunction<T> value) {
        Gauge.builder("tallygate.http." + name, source, value).tags(tags).register(registry);
    }

    void connectionOpened() {
        opened.increment();
    }

    void connectionEvicted() {
        displaced.increment();
    }

    void connectionRefused(HttpRejection rejection) {
        increment(connectionsRefused.get(rejection));
    }

    void refused(HttpRejection rejection) {
        increment(requestsRefused.get(rejection));
    }

    void expired(Expired phase) {
        increment(expired.get(phase));
    }

    void handshakeFailed() {
        handshakesFailed.increment();
    }

    void handlerFailed() {
        handlerFailures.increment();
    }

    void respondedLate() {
        late.increment();
    }

    void clientGone() {
        gone.increment();
    }

    void received(int bytes) {
        received.increment(bytes);
    }

    void sent(int bytes) {
        sent.increment(bytes);
    }

    void responded(int status) {
        byClass[status / 100].increment();
    }

    private static void increment(@Nullable Counter counter) {
        if (counter == null) {
            throw new IllegalStateException("connection and request rejections were mixed up");
        }
        counter.increment();
    }
}
