package tallygate.gateway.confirm;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.routing.OpeningFacts;

/**
 * Opens an {@code unbooked-event} discrepancy for a refund result that would otherwise be dropped as too old. A query
 * dates every state of a refund by the refund's creation. So a refund that began before the account's opening becomes
 * an <em>opening fact</em>, which is neither booked nor delivered, even if it has completed or failed just now.
 */
public final class OlderRefunds {
    private final BiFunction<String, Collection<String>, Set<String>> stored;
    private final Consumer<DiscrepancyFinding> discrepancies;

    /** @param stored which of these event ids an account has */
    public OlderRefunds(
            BiFunction<String, Collection<String>, Set<String>> stored, Consumer<DiscrepancyFinding> discrepancies) {
        this.stored = stored;
        this.discrepancies = discrepancies;
    }

    /**
     * Reports the old refunds that are not stored yet, unless a new event that will be delivered explains the
     * notification, or the notification itself is about no money.
     *
     * @param claimed the events as the notification states them
     * @param fetched the query's events, with their opening facts marked, and not stored yet
     */
    void report(Endpoint endpoint, List<PaymentEvent> claimed, List<PaymentEvent> fetched) {
        boolean isOnlyInformation = !claimed.isEmpty()
                && claimed.stream()
                        .noneMatch(event -> event.effect().isPresent()
                                || event.facts().announcement().isOfMoney());
        if (isOnlyInformation || fetched.stream().noneMatch(OlderRefunds::isOlderRefund)) {
            return;
        }
        List<String> ids =
                fetched.stream().flatMap(OlderRefunds::ids).distinct().toList();
        Set<String> known = new HashSet<>(stored.apply(endpoint.account(), ids));
        endpoint.routing().formerAccounts().forEach(former -> known.addAll(stored.apply(former, ids)));
        List<PaymentEvent> fresh = fetched.stream()
                .filter(event -> ids(event).noneMatch(known::contains))
                .toList();
        if (fresh.stream().allMatch(event -> OpeningFacts.isOpeningFact(event.eventId()))) {
            fresh.stream()
                    .filter(OlderRefunds::isOlderRefund)
                    .map(refund -> finding(endpoint.account(), refund))
                    .forEach(discrepancies);
        }
    }

    private static Stream<String> ids(PaymentEvent event) {
        return Stream.of(event.eventId(), OpeningFacts.providerId(event.eventId()));
    }

    private static boolean isOlderRefund(PaymentEvent event) {
        return OpeningFacts.isOpeningFact(event.eventId())
                && event.bizType().equals("refund")
                && event.effect().isPresent()
                && event.facts().mode() != PaymentFacts.Mode.TEST;
    }

    private static DiscrepancyFinding finding(String account, PaymentEvent refund) {
        String id = OpeningFacts.providerId(refund.eventId());
        Sentence sentence = Sentence.of(
                "opening.older-refund",
                refund.bizId().isEmpty() ? refund.facts().paymentId() : refund.bizId(),
                refund.eventType(),
                id,
                refund.amountMinor().isPresent()
                        ? new Money(refund.amountMinor().getAsLong(), refund.currency()).text()
                        : "?");
        return DiscrepancyFinding.of(DiscrepancyKind.UNBOOKED_EVENT.code(), account, "older " + id, "query", sentence)
                .aboutOrder(refund.bizId())
                .withTheirs(refund.amountMinor(), refund.currency());
    }
}
