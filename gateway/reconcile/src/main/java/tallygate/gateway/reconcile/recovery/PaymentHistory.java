package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.StateQuery;

/** Compares a provider's response with the failures that were stored for the payment before the query. */
final class PaymentHistory {
    private final StateQuery provider;
    private final List<InquiryStore.StoredEvent> stored;

    PaymentHistory(StateQuery provider, List<InquiryStore.StoredEvent> stored) {
        this.provider = provider;
        this.stored = stored;
    }

    boolean isFailure(PaymentEvent event) {
        return provider.reportsFailure(event.eventType(), event.content());
    }

    private boolean isFailure(InquiryStore.StoredEvent event) {
        return provider.reportsFailure(event.type(), event.content());
    }

    /** Whether the failure that the queried events describe has already arrived, and so needs no recovery. */
    boolean hasFailure(List<PaymentEvent> queried) {
        return stored.stream()
                .anyMatch(event -> isFailure(event)
                        || queried.stream().anyMatch(state -> state.eventType().equals(event.type())));
    }

    /**
     * Dates a queried payment one second after its latest stored failure. Example: a direct debit is created on 1 May,
     * fails on 3 May, and succeeds when it is tried again. The query gives it the time of its creation, so the ledger
     * would let the failure reverse it. Events that do not give an object's latest state are returned unchanged.
     */
    PaymentEvent afterFailures(PaymentEvent event) {
        Optional<Instant> time = stored.stream()
                .filter(this::isFailure)
                .flatMap(failure -> failure.occurredAt().stream())
                .max(Instant::compareTo)
                .map(failed -> failed.plusSeconds(1));
        if (time.isEmpty() || event.facts().basis() != PaymentFacts.Basis.LATEST_STATE) {
            return event;
        }
        return new PaymentEvent(
                event.eventId(),
                event.eventType(),
                event.bizType(),
                event.bizId(),
                event.providerTxnId(),
                event.amount(),
                event.amountMinor(),
                event.currency(),
                event.status(),
                time,
                event.effect(),
                event.digest(),
                event.content(),
                event.hold(),
                event.facts());
    }
}
