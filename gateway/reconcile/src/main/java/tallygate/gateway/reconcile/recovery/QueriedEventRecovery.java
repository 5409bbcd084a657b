package tallygate.gateway.reconcile.recovery;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.StateQuery;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.routing.Opening;
import tallygate.gateway.task.routing.OpeningFacts;

/**
 * Stores the events that a provider's response to a status query has and no webhook brought, so that they are booked
 * and delivered. It also opens and resolves the discrepancies about movements that cannot be recovered yet.
 * {@link InquiryProcessor} and {@link OrderLookup} make the queries, and choose which method applies.
 */
final class QueriedEventRecovery {
    private static final Logger log = LoggerFactory.getLogger(QueriedEventRecovery.class);

    private final InquiryProcessor.Stores stores;
    private final Recovery recovery;
    private final ProviderClients providerClients;

    QueriedEventRecovery(InquiryProcessor.Stores stores, Recovery recovery, ProviderClients providerClients) {
        this.stores = stores;
        this.recovery = recovery;
        this.providerClients = providerClients;
    }

    /**
     * Stores the events whose movement the gateway lacks, and returns how many were new.
     *
     * @param isRefunded money of the payment has gone back, so no checkout may ship until a refund is booked
     */
    int recover(Inquiry inquiry, List<PaymentEvent> events, boolean isRefunded) {
        return recover(inquiry, events, providerClients.target(inquiry.endpoint()), "query", isRefunded);
    }

    private int recover(
            Inquiry inquiry,
            List<PaymentEvent> events,
            Optional<Account.Target> target,
            String origin,
            boolean isRefunded) {
        Map<String, LocalPayment> booked = stores.tasks()
                .byEffects(
                        inquiry.source(),
                        events.stream()
                                .flatMap(event -> event.effect().stream())
                                .map(PaymentEvent.Effect::key)
                                .collect(Collectors.toSet()));
        int fresh = 0;
        for (PaymentEvent event :
                target.map(to -> withOpeningFacts(inquiry, to, events)).orElse(List.of())) {
            boolean exists = event.effect()
                    .map(effect -> booked.containsKey(effect.key())
                            || stores.tasks().isIgnored(inquiry.source(), effect.key()))
                    .orElse(false);
            if (!exists && isRefunded) {
                recovery.expectRefund(inquiry.source(), target.get(), event);
            }
            if (!exists
                    && recovery.recover(inquiry.source(), target.get(), event, origin)
                            instanceof Recovery.Result.Fresh(var task)
                    && !OpeningFacts.isOpeningFact(event.eventId())) {
                fresh++;
                log.warn(
                        "task={} account={} eventId={} reason={} recovered by a provider query",
                        task,
                        inquiry.source(),
                        event.eventId(),
                        inquiry.reason().code());
            }
        }
        return fresh;
    }

    /** The response's payment, if money has gone back and its refund is neither in the response nor in the ledger. */
    private Optional<PaymentEvent> withoutRefund(String source, StateQuery query, StateQuery.Found.Known known) {
        if (known.standing() != StateQuery.PaymentStatus.PAID_THEN_REFUNDED
                || known.events().stream().anyMatch(RefundRule::paysBack)) {
            return Optional.empty();
        }
        return known.events().stream()
                .filter(RefundRule::collects)
                .filter(payment -> RefundRule.lacksRefunds(query, payment, bookedOn(source, payment)))
                .findFirst();
    }

    /**
     * Whether the caller must recover nothing yet, because the provider says that money has gone back and neither its
     * response nor the ledger has the refund. Delivered alone, the payment would make the order look paid, so it is
     * reported as missing instead. It stays reported if its own webhook then books it, because the shop still lacks the
     * refund.
     */
    boolean awaitsRefund(Inquiry inquiry, StateQuery query, StateQuery.Found.Known known) {
        Optional<PaymentEvent> payment = withoutRefund(inquiry.source(), query, known);
        if (payment.isEmpty()) {
            return false;
        }
        if (bookedOn(inquiry.source(), payment.get()).stream().anyMatch(LocalPayment::collects)) {
            return inquiry.isAbout(payment.get());
        }
        reportRefunded(inquiry, payment.get());
        return true;
    }

    /** Whether the movement that the inquiry is about counts in the ledger. */
    boolean isBooked(Inquiry inquiry) {
        return stores.tasks().byEffects(inquiry.source(), List.of(inquiry.reference())).values().stream()
                .anyMatch(local -> !local.isVoided());
    }

    /** Resolves the report that the movement is missing. */
    void explainMissing(Inquiry inquiry, String standing) {
        stores.discrepancies()
                .explain(
                        inquiry.source(),
                        inquiry.reference(),
                        DiscrepancyKind.CALLBACK_MISSING.code(),
                        Sentence.of("note.provider-reports", standing));
    }

    /** What the ledger has on the event's payment. */
    List<LocalPayment> bookedOn(String source, PaymentEvent event) {
        String id = event.facts().paymentId().isEmpty()
                ? event.providerTxnId()
                : event.facts().paymentId();
        return stores.tasks().byPayments(source, List.of(id)).getOrDefault(id, List.of());
    }

    void reportRefunded(Inquiry inquiry, PaymentEvent payment) {
        // Such an inquiry has its discrepancy already, and a statement's discrepancy lets an operator deliver the row.
        if (inquiry.reason() != Inquiry.Reason.CALLBACK_MISSING) {
            reportMissing(
                    inquiry,
                    payment,
                    Sentence.of(
                            RefundRule.collects(payment) ? "webhook.refunded-payment" : "webhook.returned-payment",
                            payment.bizId().isEmpty() ? payment.providerTxnId() : payment.bizId(),
                            new Money(payment.amountMinor().orElse(0), payment.currency()).text()));
        }
    }

    /** Under the reference that the payment's statement row has, so that recovering the row resolves it. */
    void reportMissing(Inquiry inquiry, PaymentEvent payment, Sentence why) {
        stores.discrepancies()
                .open(DiscrepancyFinding.of(
                                DiscrepancyKind.CALLBACK_MISSING.code(),
                                inquiry.source(),
                                inquiry.reference(),
                                "inquiry: " + inquiry.reason().code(),
                                why)
                        .aboutOrder(payment.bizId())
                        .withTheirs(payment.amountMinor(), payment.currency()));
    }

    /** Books the end of a refund. The provider may send no webhook for it, so a plugin has missed nothing. */
    void recoverRefund(Inquiry inquiry, PaymentEvent refund) {
        if (refund.effect().isPresent() || refund.facts().announcement().isOfMoney()) {
            recover(
                    inquiry,
                    List.of(refund),
                    providerClients
                            .target(inquiry.endpoint())
                            .map(to -> new Account.Target(
                                    to.endpoint(), to.provider(), to.routing().withoutOriginals())),
                    RecoveredRequests.PENDING_REFUND,
                    false);
        }
    }

    /**
     * Marks the events from before the account's opening as history, which is neither entered nor delivered. The
     * movement that the inquiry is about is exempt, since a notification, a statement or the shop has announced it. If
     * it is a payment from before an opening that is not configured, the shop lacks its refunds too, so all events
     * since that payment are exempt.
     */
    private List<PaymentEvent> withOpeningFacts(Inquiry inquiry, Account.Target target, List<PaymentEvent> events) {
        Opening opening = stores.openings().opening(inquiry.source(), target.routing());
        Instant since = events.stream()
                .filter(event -> !opening.isStated() && inquiry.isAbout(event) && RefundRule.collects(event))
                .flatMap(payment -> payment.occurredAt().stream())
                .filter(opening.at()::isAfter)
                .findFirst()
                .orElse(opening.at());
        return OpeningFacts.mark(events, since, event -> events.size() == 1 || inquiry.isAbout(event));
    }

    /**
     * Stores the events of a payment that has ended unpaid, unless that failure has arrived already. A plugin cannot
     * use them, so its lost webhook is reported, here or by {@link GapCheck}.
     */
    void recoverFailure(Inquiry inquiry, List<PaymentEvent> events, PaymentHistory history) {
        if (events.stream().anyMatch(event -> event.effect().isPresent())) {
            recover(inquiry, events, false);
            return;
        }
        Optional<Account.Target> target = providerClients.target(inquiry.endpoint());
        if (target.isEmpty() || history.hasFailure(events)) {
            return;
        }
        // Where there is an event list, the gap check forwards or reports the lost webhook.
        if (target.get().routing().forwardsOriginals()
                && providerClients.events(inquiry.endpoint()).isEmpty()) {
            reportLostFailure(inquiry);
        }
        for (PaymentEvent event : withOpeningFacts(inquiry, target.get(), events)) {
            recovery.recoverState(inquiry.source(), target.get(), event);
        }
    }

    private void reportLostFailure(Inquiry inquiry) {
        Sentence why = Sentence.of(
                "webhook.failure-missing", inquiry.order().isEmpty() ? inquiry.transaction() : inquiry.order());
        stores.discrepancies()
                .open(DiscrepancyFinding.of(
                                DiscrepancyKind.WEBHOOK_MISSING.code(),
                                inquiry.source(),
                                inquiry.reference(),
                                "inquiry: " + inquiry.reason().code(),
                                why)
                        .aboutOrder(inquiry.order()));
    }
}
