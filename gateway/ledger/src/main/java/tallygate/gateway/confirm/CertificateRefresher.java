package tallygate.gateway.confirm;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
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
 * Downloads provider certificates: hourly where the provider lists them, and when a callback or an API response names
 * an unknown one. They are cached until expiry and bound to the endpoints. The callback or call succeeds when it is
 * retried.
 */
public final class CertificateRefresher implements CertificateRequests {
    private static final Logger log = LoggerFactory.getLogger(CertificateRefresher.class);
    private static final int MAX_PENDING = 64;
    private static final int NAMES_MAX = 1_000;

    /** Minimum interval between downloads triggered by callbacks. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

    /** Names come from unverified requests, so each is accepted at most this often, unless its download fails. */
    private static final Duration PAUSE = Duration.ofMinutes(10);

    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(20);

    /** Up to so many failures in a row, a download is repeated at the next poll. */
    private static final int QUICK_TRIES = 3;

    /** @param name empty for all current certificates */
    record Request(String endpoint, String name) {}

    /**
     * An endpoint's latest download, which has failed and is repeated.
     *
     * @param count the failures in a row
     */
    private record Failure(String name, int count) {}

    private final CertificateCache cache;
    private final QueryTools tools;
    private final Alerts alerts;
    private final MeterRegistry meters;
    private final Runnable rebind;
    private final Map<String, List<String>> certificates = new ConcurrentHashMap<>();
    private final Map<Request, Instant> ignoredUntil = new ConcurrentHashMap<>();
    private final Map<String, Instant> dueAt = new HashMap<>();
    private final Map<String, Failure> failures = new HashMap<>();
    private final Map<String, Instant> requestedAt = new HashMap<>();
    private final BlockingQueue<Request> requests = new ArrayBlockingQueue<>(MAX_PENDING);
    private volatile Map<String, CertificateSource> sources = Map.of();
    private boolean hasRun;

    /**
     * @param dataDir where fetched certificates are kept
     * @param rebind called when an endpoint's certificates have changed
     */
    public CertificateRefresher(Path dataDir, QueryTools tools, Alerts alerts, MeterRegistry meters, Runnable rebind) {
        this.cache = new CertificateCache(dataDir);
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
        if (ignoredUntil.size() < NAMES_MAX
                && ignoredUntil.putIfAbsent(one, tools.clock().instant().plus(PAUSE)) == null) {
            requests.offer(one);
        }
    }

    /**
     * Fetches one certificate that a request named, and whatever else is due. The first run does nothing unasked.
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
        for (String endpoint : List.copyOf(failures.keySet())) {
            if (isNoLongerNeeded(endpoint, now)) {
                endFailure(endpoint);
            }
        }
        for (Map.Entry<String, CertificateSource> source : sources.entrySet()) {
            Failure failure = failures.get(source.getKey());
            boolean isDue = !now.isBefore(dueAt.getOrDefault(source.getKey(), Instant.MIN));
            if (isDue && (failure != null || source.getValue().every().isPresent())) {
                fetch(new Request(source.getKey(), failure == null ? "" : failure.name()), now);
            }
        }
        ignoredUntil.values().removeIf(now::isAfter);
    }

    /** A name that requests have stopped using may have been invented, if the endpoint has a certificate without it. */
    private boolean isNoLongerNeeded(String endpoint, Instant now) {
        CertificateSource source = sources.get(endpoint);
        return source == null
                || (source.every().isEmpty()
                        && hasValidCertificate(endpoint, now)
                        && now.isAfter(requestedAt
                                .getOrDefault(endpoint, Instant.EPOCH)
                                .plus(PAUSE)));
    }

    private boolean hasValidCertificate(String endpoint, Instant now) {
        return of(endpoint).stream().anyMatch(pem -> !isExpired(pem, now));
    }

    private void fetchRequested(Request one, Instant now) throws InterruptedException {
        Instant last = requestedAt.getOrDefault(one.endpoint(), Instant.EPOCH);
        if (now.isBefore(last.plus(MIN_INTERVAL))) {
            // Rate-limited. The provider's retry will name the certificate again.
            ignoredUntil.remove(one);
            return;
        }
        requestedAt.put(one.endpoint(), now);
        fetch(one, now);
    }

    private void fetch(Request request, Instant now) throws InterruptedException {
        String endpoint = request.endpoint();
        CertificateSource source = sources.get(endpoint);
        if (source == null) {
            return;
        }
        // Set first, so that a source that throws does not starve the others.
        dueAt.put(endpoint, now.plus(PAUSE_AFTER_FAILURE));
        switch (source.fetch(request.name(), tools)) {
            case Fetched.Certificates(List<String> pems)
            when pems.isEmpty() && source.every().isEmpty() -> {
                count(endpoint, "failed");
                log.warn("endpoint={} the provider has no certificate {}", endpoint, request.name());
                Failure failure = failures.get(endpoint);
                if (failure != null && failure.name().equals(request.name())) {
                    endFailure(endpoint);
                }
            }
            case Fetched.Certificates(List<String> pems) -> {
                count(endpoint, "fetched");
                store(endpoint, pems);
                endFailure(endpoint);
                source.every().ifPresent(interval -> dueAt.put(endpoint, now.plus(interval)));
            }
            case Fetched.Failed failed -> recordFailure(request, failed, now);
        }
    }

    private void recordFailure(Request request, Fetched.Failed failed, Instant now) {
        String endpoint = request.endpoint();
        count(endpoint, "failed");
        log.warn("endpoint={} certificate download failed; will retry: {}", endpoint, failed.why());
        int count = failures.getOrDefault(endpoint, new Failure("", 0)).count() + 1;
        failures.put(endpoint, new Failure(request.name(), count));
        boolean persists = count >= QUICK_TRIES;
        dueAt.put(endpoint, now.plus(persists ? PAUSE_AFTER_FAILURE : MIN_INTERVAL));
        ignoredUntil.computeIfPresent(
                request, (_, until) -> Collections.min(List.of(until, now.plus(PAUSE_AFTER_FAILURE))));

        // During a rotation the old certificate is still valid, while the webhooks that name the new one are rejected.
        if (failed.isOurs()
                || !hasValidCertificate(endpoint, now)
                || (persists && !request.name().isEmpty())) {
            alerts.raise(new Alert(
                            AlertKind.CERTIFICATES_NOT_FETCHED,
                            endpoint,
                            Alert.Severity.WARNING,
                            "The provider's certificates cannot be downloaded. Webhooks that need a new one are"
                                    + " rejected until a retry succeeds.",
                            Map.of())
                    .withError(failed.why()));
        }
    }

    private void endFailure(String endpoint) {
        failures.remove(endpoint);
        alerts.resolve(AlertKind.CERTIFICATES_NOT_FETCHED, endpoint);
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
