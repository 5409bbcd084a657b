package tallygate.gateway.confirm;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.CertificateSource.Fetched;
import tallygate.callback.provider.QueryTools;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.runtime.NextRun;
import tallygate.signature.ProviderCertificate;
import tallygate.signature.UnusableKeyException;

/**
 * Downloads provider certificates: hourly where the provider lists them, and when a rejected callback names an unknown
 * one. They are cached until expiry and bound to the endpoints. The rejected callback succeeds when the provider
 * retries.
 */
public final class CertificateRefresher implements CertificateRequests {
    private static final Logger log = LoggerFactory.getLogger(CertificateRefresher.class);
    private static final int MAX_PENDING = 64;
    private static final int NAMES_MAX = 1_000;

    /** Minimum interval between downloads triggered by callbacks. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

    /** Names come from unverified requests, so each is tried at most this often. */
    private static final Duration PAUSE = Duration.ofMinutes(10);

    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(20);

    record Request(String endpoint, String name) {}

    private final CertificateCache cache;
    private final QueryTools tools;
    private final Alerts alerts;
    private final MeterRegistry meters;
    private final Runnable rebind;
    private final Map<String, List<String>> certificates = new ConcurrentHashMap<>();
    private final Map<Request, Instant> triedAt = new ConcurrentHashMap<>();
    private final Map<String, Instant> dueAt = new HashMap<>();
    private final Map<String, Instant> requestedAt = new HashMap<>();
    private final BlockingQueue<Request> requests = new ArrayBlockingQueue<>(MAX_PENDING);
    private volatile Map<String, CertificateSource> sources = Map.of();
    private boolean hasRun;

    /**
     * @param folder where fetched certificates are kept
     * @param rebind called when an endpoint's certificates have changed
     */
    public CertificateRefresher(Path folder, QueryTools tools, Alerts alerts, MeterRegistry meters, Runnable rebind) {
        this.cache = new CertificateCache(folder);
        this.tools = tools;
        this.alerts = alerts;
        this.meters = meters;
        this.rebind = rebind;
    }

    /** Replaces the endpoints whose certificates are downloaded. */
    public void setSources(Map<String, CertificateSource> now) {
        sources = Map.copyOf(now);
    }

    /** An endpoint's downloaded certificates, one PEM text each. */
    public List<String> of(String endpoint) {
        return certificates.computeIfAbsent(endpoint, cache::read);
    }

    /** Called on event loops. Drops the request if too many are pending. */
    @Override
    public void request(String endpoint, String name) {
        Request one = new Request(endpoint, name);
        if (triedAt.size() < NAMES_MAX && triedAt.putIfAbsent(one, tools.clock().instant()) == null) {
            requests.offer(one);
        }
    }

    /**
     * Fetches one certificate that a request named, and whatever else is due. A node's start alone calls no provider.
     */
    public NextRun run() throws InterruptedException {
        if (hasRun || !requests.isEmpty()) {
            fetchDue(Optional.ofNullable(requests.poll()));
        }
        hasRun = true;
        return requests.isEmpty() ? NextRun.after(POLL_INTERVAL) : NextRun.NOW;
    }

    void fetchDue(Optional<Request> named) throws InterruptedException {
        Instant now = tools.clock().instant();
        if (named.isPresent()) {
            fetchRequested(named.get(), now);
        }
        for (Map.Entry<String, CertificateSource> source : sources.entrySet()) {
            Optional<Duration> every = source.getValue().every();
            Instant due = dueAt.getOrDefault(source.getKey(), Instant.MIN);
            if (every.isPresent() && !now.isBefore(due)) {
                // Set first, so that a source that throws does not starve the others.
                dueAt.put(source.getKey(), now.plus(PAUSE_AFTER_FAILURE));
                boolean isDone = fetch(source.getKey(), "");
                dueAt.put(source.getKey(), now.plus(isDone ? every.get() : PAUSE_AFTER_FAILURE));
            }
        }
        triedAt.values().removeIf(at -> at.isBefore(now.minus(PAUSE)));
    }

    private void fetchRequested(Request one, Instant now) throws InterruptedException {
        Instant last = requestedAt.getOrDefault(one.endpoint(), Instant.EPOCH);
        if (now.isBefore(last.plus(MIN_INTERVAL))) {
            // Rate-limited. The provider's retry will name the certificate again.
            triedAt.remove(one);
            return;
        }
        requestedAt.put(one.endpoint(), now);
        fetch(one.endpoint(), one.name());
    }

    private boolean fetch(String endpoint, String name) throws InterruptedException {
        CertificateSource source = sources.get(endpoint);
        if (source == null) {
            return false;
        }
        return switch (source.fetch(name, tools)) {
            case Fetched.Certificates(List<String> pems) -> {
                count(endpoint, "fetched");
                alerts.resolve(AlertKind.CERTIFICATES_NOT_FETCHED, endpoint);
                store(endpoint, pems);
                yield true;
            }
            case Fetched.Failed(String why, boolean isOurs) -> {
                count(endpoint, "failed");
                log.warn("endpoint={} certificate download failed; will retry: {}", endpoint, why);
                if (isOurs) {
                    alerts.raise(new Alert(
                            AlertKind.CERTIFICATES_NOT_FETCHED,
                            endpoint,
                            Alert.Severity.WARNING,
                            "The provider's certificates cannot be downloaded. Cached ones remain in use until they"
                                    + " expire.",
                            Map.of("error", why)));
                }
                yield false;
            }
        };
    }

    private void store(String endpoint, List<String> fetched) {
        Instant now = tools.clock().instant();
        List<String> all = new ArrayList<>(of(endpoint));
        fetched.stream().filter(pem -> !all.contains(pem)).forEach(all::add);
        all.removeIf(pem -> isExpired(pem, now));
        if (all.equals(of(endpoint))) {
            return;
        }
        cache.write(endpoint, all);
        certificates.put(endpoint, List.copyOf(all));
        log.info("endpoint={} certificates={} provider certificates updated", endpoint, all.size());
        rebind.run();
    }

    private static boolean isExpired(String pem, Instant now) {
        try {
            return !now.isBefore(ProviderCertificate.readAll(pem).getFirst().notAfter());
        } catch (UnusableKeyException e) {
            return true;
        }
    }

    private void count(String endpoint, String result) {
        Counter.builder("tallygate.certificates.fetches")
                .description("Attempts to fetch a provider's certificates.")
                .tag("endpoint", endpoint)
                .tag("result", result)
                .register(meters)
                .increment();
    }
}
