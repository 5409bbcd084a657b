package tallygate.gateway.ingest;

import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.ingest.commit.ActiveEndpoint;
import tallygate.gateway.ingest.commit.CommitThreads;
import tallygate.gateway.ingest.commit.DedupCache;
import tallygate.gateway.ingest.commit.DedupCache.CachedRow;
import tallygate.gateway.ingest.commit.DuplicateCounter;
import tallygate.gateway.ingest.commit.IngestLimits;
import tallygate.gateway.ingest.commit.PendingEvent;
import tallygate.gateway.ingest.commit.Receipt;
import tallygate.gateway.ingest.commit.Submission;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.task.DedupKey;
import tallygate.signature.RawRequest;

/** Turns verified events into rows and queues those that the dedup cache does not know. Never blocks. */
final class EventSubmitter {
    private final CommitThreads writers;
    private final DedupCache cache;
    private final DuplicateCounter duplicateCounter;
    private final IngestLimits limits;
    private final LongSupplier nanos;

    EventSubmitter(
            CommitThreads writers,
            DedupCache cache,
            DuplicateCounter duplicateCounter,
            IngestLimits limits,
            LongSupplier nanos) {
        this.writers = writers;
        this.cache = cache;
        this.duplicateCounter = duplicateCounter;
        this.limits = limits;
        this.nanos = nanos;
    }

    /** Completes the submission when all rows are committed, or as soon as one is not. */
    void submit(
            ActiveEndpoint endpoint,
            RawRequest request,
            List<PaymentEvent> events,
            CallbackExchange.Arrival arrival,
            Submission submission) {
        var factory = new TaskFactory(endpoint.endpoint(), arrival.at(), limits.dedupMemory(), arrival.hold());
        List<PendingEvent.Row> rows = factory.rows(events, redactCvv(endpoint, request));
        submission.expectRows(rows.size());
        for (int i = 0; i < rows.size(); i++) {
            PendingEvent.Row row = rows.get(i);
            DedupKey key = row.key();
            Optional<CachedRow> known = cache.find(key, row.event().digest());
            if (known.isPresent()) {
                endpoint.meters().cacheHits.increment();
                duplicateCounter.count(known.get().task(), request.remoteAddress());
                submission.committed(i, Receipt.of(known.get()));
            } else {
                enqueue(endpoint, key, row, new PendingEvent.Slot(submission, i), arrival.nanos());
            }
        }
    }

    /** Queues one row for commit, and fails its submission if the row is shed. */
    void enqueue(
            ActiveEndpoint endpoint, DedupKey key, PendingEvent.Row row, PendingEvent.Slot claim, long arrivalNanos) {
        var pending = new PendingEvent(
                endpoint,
                key,
                row,
                claim,
                arrivalNanos + limits.responseTimeout().toNanos());
        writers.offer(pending, nanos.getAsLong()).ifPresent(claim.submission()::notStored);
    }

    @SuppressWarnings("ReferenceEquality") // the same instance means that nothing was redacted
    private static RawRequest redactCvv(ActiveEndpoint endpoint, RawRequest request) {
        RawRequest kept = CvvRedactor.redacted(request);
        if (kept != request) {
            endpoint.meters().cvvRedactions.increment();
        }
        return kept;
    }
}
