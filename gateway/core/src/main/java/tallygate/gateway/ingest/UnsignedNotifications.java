package tallygate.gateway.ingest;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.VerificationResult.NeedsConfirmation;
import tallygate.gateway.ingest.commit.NodeIdentity;
import tallygate.gateway.ingest.commit.PendingEvent;
import tallygate.gateway.ingest.commit.Receipt;
import tallygate.gateway.ingest.commit.ShedReason;
import tallygate.gateway.ingest.commit.Submission;
import tallygate.gateway.ingest.endpoint.EndpointMeters.ResponseKind;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.InquiryTasks;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.RawRequest;

/**
 * Turns each unsigned notification (a hint) into an <em>inquiry</em>: a task on {@link InquiryTasks#route} that asks
 * the provider's API what really happened. The task has its own event id, {@code hint:<id>:<number>}; under the claimed
 * id, a forgery would make the real event a duplicate. It has no effect key or amount and never reaches a merchant's
 * handler.
 *
 * <p>Notifications for one id share an inquiry if they arrive concurrently or within {@link InquiryTasks#WINDOW} of its
 * insert. No update is missed, provided the inquiry runs at least {@link InquiryTasks#WINDOW} after the row's
 * {@code created_at}.
 */
public final class UnsignedNotifications {
    public static final String PREFIX = InquiryTasks.ID_PREFIX;
    private static final int REMEMBERED_MAX = 100_000;

    private record StoredInquiry(long sentAt, Receipt receipt) {}

    private final EventSubmitter submitter;
    private final Supplier<Optional<NodeIdentity>> identity;
    private final LongSupplier nanos;
    private final ConcurrentHashMap<DedupKey, Inquiry> open = new ConcurrentHashMap<>();
    private final Cache<DedupKey, StoredInquiry> recent;
    private final UnsignedRateLimiter rates;

    UnsignedNotifications(EventSubmitter submitter, Supplier<Optional<NodeIdentity>> identity, LongSupplier nanos) {
        this.submitter = submitter;
        this.identity = identity;
        this.nanos = nanos;
        rates = new UnsignedRateLimiter(nanos);
        recent = Caffeine.newBuilder()
                .executor(Runnable::run)
                .ticker(nanos::getAsLong)
                .maximumSize(REMEMBERED_MAX)
                .expireAfterWrite(InquiryTasks.WINDOW)
                .build();
    }

    void accept(CallbackExchange exchange, NeedsConfirmation hint) {
        DedupKey key = new DedupKey(exchange.endpoint().account(), hint.hintId());
        StoredInquiry before = recent.getIfPresent(key);
        if (before != null && nanos.getAsLong() - before.sentAt < InquiryTasks.WINDOW.toNanos()) {
            exchange.acknowledge(Acknowledgement.unsigned(hint, before.receipt), ResponseKind.HINT, List.of());
            return;
        }
        if (!open.containsKey(key) && !rates.admits(exchange)) {
            exchange.retryLater(ShedReason.HINTS);
            return;
        }
        Inquiry inquiry = new Inquiry(key, nanos.getAsLong());
        inquiry.join(exchange, hint);
        Inquiry other = open.putIfAbsent(key, inquiry);
        if (other == null || !other.join(exchange, hint)) {
            submitInquiry(inquiry, exchange, hint);
        }
    }

    /** Called after a possible database failover. */
    void invalidateAll() {
        recent.invalidateAll();
    }

    private void submitInquiry(Inquiry inquiry, CallbackExchange exchange, NeedsConfirmation hint) {
        Optional<NodeIdentity> node = identity.get();
        if (node.isEmpty()) {
            inquiry.notStored(ShedReason.DATABASE);
            return;
        }
        RawRequest kept = CvvRedactor.redacted(exchange.request());
        PaymentEvent event = event(kept.body(), hint, node.get());
        submitter.enqueue(
                exchange.activeEndpoint(),
                new DedupKey(inquiry.key.source(), event.eventId()),
                PendingEvent.Row.inquiry(exchange.endpoint(), event, kept),
                new PendingEvent.Slot(inquiry, 0),
                exchange.arrival().nanos());
    }

    private static PaymentEvent event(byte[] body, NeedsConfirmation hint, NodeIdentity node) {
        return new PaymentEvent(
                PREFIX + hint.hintId() + ":" + node.ids().next(),
                "hint",
                "hint",
                hint.claimed().stream().map(PaymentEvent::bizId).findFirst().orElse(""),
                "",
                "",
                OptionalLong.empty(),
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                HashAlgorithm.SHA256.of(body),
                body);
    }

    /** One inquiry row and the notifications that share it. */
    private final class Inquiry extends Submission {
        private record Waiter(CallbackExchange exchange, NeedsConfirmation hint) {}

        private final DedupKey key;
        private final long sentAt;
        private final List<Waiter> waiters = new ArrayList<>();
        private boolean isComplete;

        Inquiry(DedupKey key, long sentAt) {
            super(1);
            this.key = key;
            this.sentAt = sentAt;
        }

        /** @return false if the submission has already completed */
        synchronized boolean join(CallbackExchange exchange, NeedsConfirmation hint) {
            return !isComplete && waiters.add(new Waiter(exchange, hint));
        }

        private synchronized List<Waiter> complete() {
            isComplete = true;
            return waiters;
        }

        @Override
        protected void stored(List<Receipt> all) {
            Receipt receipt = all.getFirst();
            recent.put(key, new StoredInquiry(sentAt, receipt));
            open.remove(key, this);
            complete()
                    .forEach(a -> a.exchange.acknowledge(
                            Acknowledgement.unsigned(a.hint, receipt), ResponseKind.HINT, List.of()));
        }

        @Override
        protected void unavailable(ShedReason why) {
            open.remove(key, this);
            complete().forEach(a -> a.exchange.retryLater(why));
        }
    }
}
