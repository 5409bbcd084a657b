package tallygate.gateway.publicurl;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.callback.outbound.GuardedOutbound;
import tallygate.callback.outbound.OutboundAnswer;

/**
 * Checks that providers can reach the gateway, by sending a request to each endpoint's public URL when a check is due
 * and storing the result. Every node runs it, and the first to claim a check sends it. Only one thread may call
 * {@link #run}.
 */
public final class PublicUrlCheck {
    public static final Duration INTERVAL = Duration.ofSeconds(15);

    private static final Logger log = LoggerFactory.getLogger(PublicUrlCheck.class);

    private final PublicUrlStore store;
    private final CheckProtocol protocol;
    private final GuardedOutbound outbound;
    private final RandomGenerator random;
    private final ToLongFunction<String> acknowledged;
    private final Map<String, Long> acknowledgedBefore = new HashMap<>();
    private final Set<PublicUrl> failedHere = new HashSet<>();
    private final AtomicBoolean isRequested = new AtomicBoolean(true);

    private record Result(UrlStatus claimed, Optional<Sentence> failure, Optional<CertificateLife> certificate) {}

    /** @param acknowledged by endpoint, the webhooks that this node has acknowledged since it started */
    public PublicUrlCheck(
            PublicUrlStore store,
            CheckProtocol protocol,
            GuardedOutbound outbound,
            RandomGenerator random,
            ToLongFunction<String> acknowledged) {
        this.store = store;
        this.protocol = protocol;
        this.outbound = outbound;
        this.random = random;
        this.acknowledged = acknowledged;
    }

    /** Makes the next run check the URLs, as the first does. Any thread may call this. */
    public void request() {
        isRequested.set(true);
    }

    /** Returns the status of each URL afterwards. */
    public List<UrlStatus> run(List<PublicUrl> urls) throws InterruptedException {
        urls.forEach(this::noteWebhooks);
        List<UrlStatus> before = store.read(urls);
        boolean isEachWanted = isRequested.getAndSet(false);
        List<Callable<Result>> checks = new ArrayList<>();
        for (UrlStatus status : before) {
            // Several nodes that start together must not add up to three failures.
            if (((isEachWanted && !status.isFailing()) || isDue(status)) && store.claim(status)) {
                checks.add(() -> check(status));
            }
        }
        if (checks.isEmpty()) {
            return before;
        }
        // At once, because behind a firewall each waits for its timeout.
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Result> result : threads.invokeAll(checks)) {
                record(result.get());
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("the check of a public URL threw an exception", e);
        }
        return store.read(urls);
    }

    /** After a recent failure the other nodes go first, so that one node without a way out raises no alert. */
    private boolean isDue(UrlStatus status) {
        if (failedHere.contains(status.url())) {
            return status.isDue(Duration.ZERO);
        }
        boolean goesFirst = status.failures() > 0 || status.recent().failures() != 0;
        return status.isRecovering() || status.isDue(goesFirst ? INTERVAL : Duration.ZERO);
    }

    /** How soon to run again. */
    public static Duration pauseAfter(List<UrlStatus> urls) {
        return urls.stream().anyMatch(UrlStatus::isRecovering) ? UrlStatus.WHILE_RECOVERING : INTERVAL;
    }

    private void noteWebhooks(PublicUrl url) {
        long count = acknowledged.applyAsLong(url.endpoint());
        if (count > acknowledgedBefore.getOrDefault(url.endpoint(), 0L)) {
            store.noteWebhook(url);
            acknowledgedBefore.put(url.endpoint(), count);
        }
    }

    private Result check(UrlStatus claimed) throws InterruptedException {
        String token = protocol.newToken(random);
        var certificate = new AtomicReference<Optional<CertificateLife>>(Optional.empty());
        OutboundAnswer answer = outbound.send(
                CheckProtocol.request(claimed.url().url(), token),
                seen -> certificate.set(Optional.of(CertificateLife.of(seen))));
        return new Result(claimed, protocol.failure(token, claimed.url(), answer), certificate.get());
    }

    private void record(Result result) {
        UrlStatus claimed = result.claimed();
        String endpoint = claimed.url().endpoint();
        if (result.failure().isEmpty()) {
            failedHere.remove(claimed.url());
            store.recordPass(claimed, claimed.recent().afterPass(), result.certificate());
            if (claimed.failures() > 0 || claimed.passedAt().isEmpty()) {
                log.info("endpoint={} its public URL reaches the gateway", endpoint);
            }
            return;
        }
        Sentence error = result.failure().get();
        failedHere.add(claimed.url());
        store.recordFailure(claimed, error, claimed.nextFailure());
        if (!error.equals(claimed.error())) {
            log.info("endpoint={} the check of its public URL failed: {}", endpoint, error);
        }
    }
}
