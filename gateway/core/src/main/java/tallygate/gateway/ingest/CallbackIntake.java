package tallygate.gateway.ingest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.http.LogThrottle;
import tallygate.gateway.http.RequestHandler;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.ingest.commit.ActiveEndpoint;
import tallygate.gateway.ingest.commit.CommitThread;
import tallygate.gateway.ingest.commit.CommitThreads;
import tallygate.gateway.ingest.commit.DedupCache;
import tallygate.gateway.ingest.commit.DuplicateCounter;
import tallygate.gateway.ingest.commit.GroupCommitter;
import tallygate.gateway.ingest.commit.IngestLimits;
import tallygate.gateway.ingest.commit.IngestMetrics;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.commit.ShedReason;
import tallygate.gateway.ingest.commit.StoreBreaker;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointMeters;
import tallygate.gateway.ingest.endpoint.EndpointTable;
import tallygate.gateway.ingest.endpoint.RejectionLimits;
import tallygate.gateway.ingest.endpoint.RejectionMonitors;
import tallygate.gateway.ingest.rejection.CertificateRequests;
import tallygate.gateway.ingest.rejection.RejectionRateLimiter;
import tallygate.gateway.ingest.rejection.RejectionRecorder;
import tallygate.gateway.publicurl.CheckProtocol;
import tallygate.gateway.runtime.Meters;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.runtime.TimeLeft;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.intake.DuplicateStore;
import tallygate.gateway.task.intake.HandOver;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.signature.RawRequest;

/**
 * Entry point for callbacks: route, verify, deduplicate, commit, acknowledge. Runs on event loops and never blocks
 * them.
 */
public final class CallbackIntake implements RequestHandler {
    /** How long shutdown waits for a hung store call. */
    private static final Duration LAST_CALL_TIMEOUT = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(CallbackIntake.class);

    private final LogThrottle logThrottle = new LogThrottle();
    private final RuntimeContext runtime;
    private final IngestLimits limits;
    private final RejectedStore rejected;
    private final IngestMetrics metrics;
    private final DedupCache cache;
    private final DuplicateCounter duplicateCounter;
    private final StoreBreaker breaker;
    private final CommitThreads writers;
    private final EventSubmitter submitter;
    private final UnsignedNotifications unsignedNotifications;
    private final RejectionRecorder rejections;
    private final RejectionRateLimiter rateLimiter;
    private final RejectionMonitors monitors;
    private final CallbackVerifier verifier;
    private final VerifyPool verifyPool;
    private volatile EndpointRouter router;
    private volatile EndpointTable table;
    private volatile Optional<CheckProtocol> checks = Optional.empty();

    /**
     * @param stores creates one store per commit thread
     * @param identity empty while this node has no node lease; callbacks then get a retry response
     */
    public CallbackIntake(
            Supplier<IntakeStore> stores,
            RejectedStore rejected,
            DuplicateStore duplicates,
            HandOver handOver,
            Supplier<Optional<NodeIdentity>> identity,
            CertificateRequests certificates,
            RuntimeContext runtime,
            IngestLimits limits,
            RejectionLimits rejectionLimits,
            EndpointTable table) {
        this.runtime = runtime;
        this.limits = limits;
        this.rejected = rejected;
        metrics = IngestMetrics.in(runtime.meters(), runtime.spans());
        cache = new DedupCache(limits.cacheBytes());
        duplicateCounter = new DuplicateCounter(duplicates, metrics.duplicatesDropped(), runtime.nanos());
        breaker = new StoreBreaker(limits.responseTimeout());
        List<CommitThread> threads = new ArrayList<>();
        for (int i = 0; i < Math.max(limits.writers(), CommitThreads.COUNT_MIN); i++) {
            var committer = new GroupCommitter(
                    stores.get(),
                    handOver,
                    cache,
                    breaker,
                    identity,
                    metrics,
                    runtime.clock(),
                    runtime.nanos(),
                    new SplittableRandom(runtime.random().nextLong()),
                    duplicateCounter,
                    limits);
            threads.add(new CommitThread(committer, "writer-" + i));
        }
        writers = new CommitThreads(threads, limits.writers());
        submitter = new EventSubmitter(writers, cache, duplicateCounter, limits, runtime.nanos());
        unsignedNotifications = new UnsignedNotifications(submitter, identity, runtime.nanos());
        rejections = new RejectionRecorder(rejected, rejectionLimits, metrics, runtime.nanos());
        rateLimiter = new RejectionRateLimiter(rejectionLimits.rates(), runtime.nanos());
        monitors = new RejectionMonitors(rejectionLimits.alarm(), runtime.alerts(), runtime.meters());
        verifier = new CallbackVerifier(submitter, unsignedNotifications, rejections, rateLimiter, certificates);
        verifyPool = new VerifyPool(limits.verifyThreads(), limits.verifyQueue(), limits.largeBodyBytes());
        router = router(table);
        this.table = table;
        registerGauges();
    }

    public void start() {
        writers.start();
        var jobs = runtime.newScheduler();
        rejections.start(jobs);
        duplicateCounter.start(jobs);
    }

    /** Replaces all endpoints atomically. Requests in progress finish with the old table. */
    public void replace(EndpointTable table) {
        EndpointRouter previous = router;
        router = router(table);
        for (Endpoint endpoint : table.endpoints()) {
            EndpointMeters meters = router.named(endpoint.name()).orElseThrow().meters();
            previous.named(endpoint.name()).ifPresent(before -> meters.continueFrom(before.meters()));
        }
        monitors.reset(table.endpoints().stream()
                .filter(endpoint -> this.table.endpoints().stream().anyMatch(before -> hasSameKeys(before, endpoint)))
                .map(Endpoint::name)
                .collect(Collectors.toSet()));
        this.table = table;
    }

    /** False for a provider that does not list its keys. */
    private static boolean hasSameKeys(Endpoint before, Endpoint now) {
        return before.name().equals(now.name())
                && !now.bound().keys().isEmpty()
                && before.bound().keys().equals(now.bound().keys());
    }

    /** Clears the caches after a possible failover: the new server may lack recent commits. */
    public void databaseChanged() {
        cache.invalidateAll();
        unsignedNotifications.invalidateAll();
    }

    @Override
    public int bodyBytesMax(String target) {
        return router.find(target)
                .map(activeEndpoint -> activeEndpoint.endpoint().bodyBytesMax())
                .orElse(Integer.MAX_VALUE);
    }

    @Override
    public void handle(RawRequest request, Reply reply) {
        handle(request, reply, Sentence.EMPTY);
    }

    /** @param hold why the tasks are held for an operator; empty for provider callbacks */
    void handle(RawRequest request, Reply reply, Sentence hold) {
        if (table.isOwnDelivery(request)) {
            reply.send(CallbackResponses.LOOP);
            return;
        }
        Optional<ActiveEndpoint> found = router.find(request.target());
        if (found.isEmpty()) {
            metrics.unrouted().increment();
            logUnknownPath(request);
            reply.send(CallbackResponses.NOT_FOUND);
            return;
        }
        ActiveEndpoint activeEndpoint = found.get();
        Endpoint endpoint = activeEndpoint.endpoint();
        if (!endpoint.methods().contains(request.method())) {
            activeEndpoint.meters().countResponse(EndpointMeters.ResponseKind.OTHER_METHOD);
            reply.send(CallbackResponses.otherMethod(request.method(), endpoint.methods()));
            return;
        }
        Optional<HttpReply> toCheck =
                CheckProtocol.tokenOf(request).flatMap(token -> respondToCheck(token, endpoint, request));
        if (toCheck.isPresent()) {
            reply.send(toCheck.get());
            return;
        }
        CallbackExchange exchange = new CallbackExchange(
                metrics,
                runtime.traffic(),
                runtime.nanos(),
                activeEndpoint,
                request,
                reply,
                new CallbackExchange.Arrival(
                        runtime.clock().instant(), runtime.nanos().getAsLong(), hold));
        if (!endpoint.allowed().admits(request.remoteAddress())) {
            verifier.rejectAddress(exchange);
        } else if (!endpoint.admits(reply.clientNames())) {
            verifier.rejectClient(exchange);
        } else if (verifier.isRateLimited(exchange)) {
            exchange.rateLimit();
        } else if (writers.areOverloaded()) {
            // Shed before verifying, to save CPU for the callbacks that can be stored.
            exchange.retryLater(ShedReason.QUEUE_FULL);
        } else if (endpoint.bound().isSlow() || VerifyPool.isLarge(request.body().length)) {
            verifyOnPool(exchange);
        } else {
            verifier.verify(exchange);
        }
    }

    /** Lets this node respond to the checks of the public URLs. Their key is in the database. */
    public void respondToChecks(CheckProtocol protocol) {
        checks = Optional.of(protocol);
    }

    /** Empty for a forged token, so that the request is verified and rejected like any other. */
    private Optional<HttpReply> respondToCheck(String token, Endpoint endpoint, RawRequest request) {
        Optional<CheckProtocol> protocol = checks;
        return protocol.isEmpty()
                ? Optional.of(CallbackResponses.NOT_OPEN)
                : protocol.get().respond(token, endpoint.name(), request.body()).map(CallbackResponses::toCheck);
    }

    public boolean hasAcknowledgedAny() {
        return metrics.acknowledgeTime().count() > 0;
    }

    /** The writers that have rows to commit, or committed rows to hand over. */
    public int activeCommits() {
        return writers.active();
    }

    /** Why the latest insert failed; empty if it succeeded. */
    public Optional<Sentence> storeError() {
        return breaker.lastError();
    }

    public EndpointTable table() {
        return table;
    }

    public RejectionMonitors rejectionMonitors() {
        return monitors;
    }

    public Reverification reverification() {
        return new Reverification(
                submitter, metrics, runtime.nanos(), name -> router.find(EndpointTable.PREFIX + name), rejected);
    }

    /**
     * Stops accepting callbacks, responds to those in progress and stops the threads.
     *
     * @param timeout time to commit accepted rows; the rest get a retry response
     */
    public void drain(Duration timeout) throws InterruptedException {
        TimeLeft left = new TimeLeft(runtime.nanos(), timeout);
        verifyPool.close(left);
        writers.drain(left, LAST_CALL_TIMEOUT);
        rejections.close(left.remaining());
        duplicateCounter.close(left.remaining());
    }

    public ConfirmedEventWriter confirmedEventWriter() {
        return new ConfirmedEventWriter(submitter, monitors, metrics, limits, runtime.nanos());
    }

    public EndpointService endpointService(AdminStore tasks) {
        return new EndpointService(this, tasks, runtime);
    }

    Optional<ActiveEndpoint> findActive(String name) {
        return router.named(name);
    }

    /** Looks up an endpoint in the current configuration. */
    public Optional<Endpoint> endpoint(String name) {
        return router.named(name).map(ActiveEndpoint::endpoint);
    }

    /** For tests that step the committers instead of starting their threads. */
    public List<GroupCommitter> committers() {
        return writers.committers();
    }

    private void verifyOnPool(CallbackExchange exchange) {
        Runnable verification = () -> {
            if (runtime.nanos().getAsLong() - exchange.arrival().nanos()
                    > limits.responseTimeout().toNanos()) {
                exchange.retryLater(ShedReason.DEADLINE);
            } else if (verifier.isRateLimited(exchange)) {
                exchange.rateLimit();
            } else {
                verifier.verify(exchange);
            }
        };
        if (!verifyPool.run(exchange.request().body().length, verification)) {
            exchange.retryLater(ShedReason.VERIFY_QUEUE_FULL);
        }
    }

    private EndpointRouter router(EndpointTable table) {
        List<ActiveEndpoint> activeEndpoints = table.endpoints().stream()
                .map(e -> ActiveEndpoint.of(e, metrics, monitors))
                .toList();
        return new EndpointRouter(activeEndpoints);
    }

    private void registerGauges() {
        Meters meters = Meters.in(runtime.meters());

        meters.gauge("tallygate.intake.queue.rows", "Events accepted and not yet committed.", writers::rows);
        meters.gauge(
                "tallygate.intake.queue.bound",
                "Current limit of the commit queues; reduced under sustained overload.",
                writers::bound);
        meters.gauge(
                "tallygate.intake.queue.bytes", "Size of the events accepted and not yet committed.", writers::bytes);
        meters.gauge(
                "tallygate.intake.queue.age.seconds",
                "How long the oldest queued event has waited for a commit.",
                () -> writers.busyFor(runtime.nanos().getAsLong()) / 1e9);
        meters.gauge("tallygate.verify.queue", "Requests that wait for a verification thread.", verifyPool::waiting);
        meters.gauge(
                "tallygate.refused.sources",
                "Sources with a rejected callback in the last minute.",
                rateLimiter::bucketCount);
        meters.gauge("tallygate.dedup.cache.entries", "Committed events in the dedup cache.", cache::size);
    }

    /** Logs only the first two segments: the rest of a webhook URL may be a secret. */
    private void logUnknownPath(RawRequest request) {
        if (logThrottle.allows("unknown-path")) {
            String path = request.target().replaceFirst("(?s)^((?:/[\\w.-]{0,24}){0,2}).*", "$1");
            log.warn(
                    "No endpoint matches the request: path={} from={}; check the URL registered with the provider",
                    path,
                    request.remoteAddress());
        }
    }
}
