package tallygate.gateway.ingest;

import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.ingest.commit.ActiveEndpoint;
import tallygate.gateway.ingest.commit.IngestMetrics;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.RejectedRequest;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.Rejection;
import tallygate.signature.Reason;

/**
 * Verifies rejected requests again after a key or proxy was fixed, using the current keys and the original arrival
 * time. Valid ones are deduplicated and stored like any callback. Idempotent; may block.
 */
public final class Reverification {

    private static final String TAKEN = "genuine";
    private static final String VALUES_DROPPED =
            "card verification values were removed before it was stored, so its signature cannot be verified again;"
                    + " have the provider resend it";
    private static final int PAGE = 100;
    /** Guards against a hung store call; a submission normally completes by its deadline. */
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(15);

    private final EventSubmitter submitter;
    private final IngestMetrics metrics;
    private final LongSupplier nanos;
    private final Function<String, Optional<ActiveEndpoint>> activeEndpoints;
    private final RejectedStore store;

    Reverification(
            EventSubmitter submitter,
            IngestMetrics metrics,
            LongSupplier nanos,
            Function<String, Optional<ActiveEndpoint>> activeEndpoints,
            RejectedStore store) {
        this.submitter = submitter;
        this.metrics = metrics;
        this.nanos = nanos;
        this.activeEndpoints = activeEndpoints;
        this.store = store;
    }

    /** Verifies one stored request and records the result with an audit entry. */
    public ReverificationResult verify(long id, Actor actor) throws InterruptedException {
        Optional<RejectedRequest> found = store.find(id);
        return found.isEmpty()
                ? new ReverificationResult.Impossible("no rejected request " + id + " is stored")
                : verify(found.get(), actor);
    }

    /**
     * Verifies an endpoint's stored requests, newest first, skipping those already accepted.
     *
     * @param reason empty for all
     * @param limit how many at most are verified
     * @return by id, in the order in which they were verified
     */
    public Map<Long, ReverificationResult> verifyAll(String endpoint, Optional<Reason> reason, int limit, Actor actor)
            throws InterruptedException {
        Map<Long, ReverificationResult> results = new LinkedHashMap<>();
        long before = Long.MAX_VALUE;
        while (results.size() < limit) {
            List<RejectedRequest> page = store.list(endpoint, before, PAGE);
            for (RejectedRequest kept : page) {
                before = kept.id();
                boolean isWanted = reason.isEmpty() || kept.rejection().reason() == reason.get();
                if (isWanted && !wasAccepted(kept) && results.size() < limit) {
                    results.put(kept.id(), verify(kept, actor));
                }
            }
            if (page.size() < PAGE) {
                return results;
            }
        }
        return results;
    }

    /** How many requests {@link #verifyAll} did not reach before its limit, given its results. */
    public long countOlder(String endpoint, Optional<Reason> reason, Map<Long, ReverificationResult> results) {
        return results.isEmpty() ? 0 : store.countUnaccepted(endpoint, reason, Collections.min(results.keySet()));
    }

    private static boolean wasAccepted(RejectedRequest kept) {
        return kept.result().startsWith(TAKEN);
    }

    private ReverificationResult verify(RejectedRequest kept, Actor actor) throws InterruptedException {
        if (wasAccepted(kept)) {
            return new ReverificationResult.TakenBefore(kept.result());
        }
        Rejection rejection = kept.rejection();
        Optional<ActiveEndpoint> active = activeEndpoints.apply(rejection.endpoint());
        if (active.isEmpty()) {
            return new ReverificationResult.Impossible("no endpoint is named " + rejection.endpoint() + " any more");
        }
        if (!kept.isIntact()) {
            return new ReverificationResult.Impossible("the stored request is corrupt: its digest differs");
        }
        ReverificationResult verified = verifyAndStore(active.get(), rejection);
        finalResult(verified).ifPresent(result -> store.markVerifiedAgain(kept.id(), result, actor));
        count(rejection.endpoint(), verified);
        if (verified instanceof ReverificationResult.Taken) {
            active.get().monitor().endIfUnconfirmed();
        }
        return verified;
    }

    private ReverificationResult verifyAndStore(ActiveEndpoint activeEndpoint, Rejection rejection)
            throws InterruptedException {
        if (!activeEndpoint.endpoint().allowed().admits(rejection.request().remoteAddress())) {
            return new ReverificationResult.Refused(Reason.CONFIG, "the address is not in the endpoint's list");
        }
        VerificationResult judgement;
        try {
            judgement =
                    activeEndpoint.endpoint().bound().judge(rejection.request(), Optional.of(rejection.arrivedAt()));
        } catch (RuntimeException | StackOverflowError e) {
            activeEndpoint.meters().faults.increment();
            return new ReverificationResult.NotStored(
                    "the provider definition failed with " + e.getClass().getName() + "; please report this bug");
        }
        return switch (judgement) {
            case VerificationResult.Genuine genuine -> {
                ReverificationResult result = storeEvents(activeEndpoint, rejection, genuine);
                if (result instanceof ReverificationResult.Taken) {
                    activeEndpoint.meters().signedWith(genuine.keyId(), rejection.arrivedAt());
                }
                yield result;
            }
            case VerificationResult.Refused refused ->
                CvvRedactor.isMarked(rejection.request())
                        ? new ReverificationResult.Impossible(VALUES_DROPPED)
                        : new ReverificationResult.Refused(refused.reason(), refused.detail());
            case VerificationResult.NeedsConfirmation _ ->
                new ReverificationResult.Refused(Reason.NEEDS_CONFIRMATION, "the request is unsigned");
            case VerificationResult.Handshake _ -> new ReverificationResult.Taken(List.of());
        };
    }

    private ReverificationResult storeEvents(
            ActiveEndpoint activeEndpoint, Rejection rejection, VerificationResult.Genuine genuine)
            throws InterruptedException {
        if (genuine.events().isEmpty()) {
            return new ReverificationResult.Taken(List.of());
        }
        var arrival = new CallbackExchange.Arrival(rejection.arrivedAt(), nanos.getAsLong());
        BlockingSubmission waiting = new BlockingSubmission(genuine.events().size());
        submitter.submit(activeEndpoint, rejection.request(), genuine.events(), arrival, waiting);
        String whenLate = "its commit has not returned within " + STORE_TIMEOUT.toSeconds() + " s";
        return switch (waiting.await(STORE_TIMEOUT, whenLate)) {
            case ConfirmedEventWriter.WriteResult.Stored(var tasks) -> new ReverificationResult.Taken(tasks);
            case ConfirmedEventWriter.WriteResult.RetryLater(var why) -> new ReverificationResult.NotStored(why);
        };
    }

    /** Only final results are recorded, so that a request that was not stored can be verified again. */
    private static Optional<String> finalResult(ReverificationResult verified) {
        return switch (verified) {
            case ReverificationResult.Taken taken -> Optional.of(TAKEN + tasks(taken.tasks()));
            case ReverificationResult.Refused refused ->
                Optional.of(refused.reason().code());
            case ReverificationResult.TakenBefore _,
                    ReverificationResult.NotStored _,
                    ReverificationResult.Impossible _ -> Optional.empty();
        };
    }

    private static String tasks(List<TaskId> tasks) {
        StringBuilder text = new StringBuilder();
        tasks.forEach(task -> text.append(" task=").append(task.value()));
        return text.toString();
    }

    private void count(String endpoint, ReverificationResult verified) {
        String result = switch (verified) {
            case ReverificationResult.Taken _, ReverificationResult.TakenBefore _ -> TAKEN;
            case ReverificationResult.Refused _ -> "refused";
            case ReverificationResult.NotStored _, ReverificationResult.Impossible _ -> "not-stored";
        };
        Counter.builder("tallygate.rejected.verified")
                .description("Rejected requests that were verified again.")
                .tag("endpoint", endpoint)
                .tag("result", result)
                .register(metrics.registry())
                .increment();
    }
}
