package tallygate.gateway.payment;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.OrderReference.Tier;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.ledger.Report.Basis;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.routing.OpeningFacts;

/**
 * Reads what a task's event says about money. The stored columns say it, unless the provider's API has just been asked,
 * because the webhook lacked the amount or the order. {@link EarlierVersionFacts} adds the rules for old tasks.
 */
final class FactReader {
    private final PaymentTask.Event event;
    private final PaymentTask.Booking row;
    private final PaymentInfo info;
    private final Optional<PaymentEvent> queried;

    /** @param queried the event as the provider's API has it, or as it was read again from its payload */
    FactReader(PaymentTask.Event event, PaymentTask.Booking row, Optional<PaymentEvent> queried) {
        this.event = event;
        this.row = row;
        this.info = row.info();
        this.queried = queried;
    }

    Fact read() {
        return read(effect(info.ledger().effect()), ids());
    }

    /** @param effect empty for an event that moves no money */
    Fact read(Optional<EffectKey> effect, List<String> ids) {
        return new Fact(
                event.id(),
                event.account(),
                ids,
                effect.map(this::report),
                reference(tier(effect, ids)),
                event.time(),
                info.event().mode(),
                source(),
                Fact.Admission.ADMITTED,
                info.ledger().announcement());
    }

    static Optional<EffectKey> effect(String key) {
        return key.isEmpty() ? Optional.empty() : Optional.of(EffectKey.parse(key));
    }

    /** The ids of the payment. A query can add the payment's own id, which comes first, and that of a subscription. */
    List<String> ids() {
        if (queried.isEmpty()) {
            return info.ids();
        }
        PaymentFacts facts = queried.get().facts();
        return distinct(Stream.of(List.of(facts.paymentId()), info.ids(), Subscriptions.idsAmong(facts.references()))
                .flatMap(List::stream));
    }

    static List<String> distinct(Stream<String> ids) {
        return ids.filter(id -> !id.isEmpty()).distinct().toList();
    }

    private Report report(EffectKey effect) {
        long uncaptured = info.event().offsetsUncaptured() ? Report.RELEASE_ALREADY_OFFSET : info.uncapturedMinor();
        return new Report(effect, amount(), basis(), effect(info.reverses()), uncaptured, false, "");
    }

    /**
     * The event's own amount. Booking may have replaced the row's with that of an entry, such as the increase of a
     * running total, and has then kept the reported one aside.
     */
    private Optional<Money> amount() {
        if (queried.isPresent() && queried.get().amountMinor().isPresent()) {
            return Optional.of(new Money(
                    queried.get().amountMinor().getAsLong(), queried.get().currency()));
        }
        OptionalLong reported = info.ledger().reportedMinor();
        OptionalLong minor = reported.isPresent() ? reported : row.amountMinor();
        return minor.isPresent() ? Optional.of(new Money(minor.getAsLong(), row.currency())) : Optional.empty();
    }

    private Basis basis() {
        boolean isOwnAmount = info.event().basis() == PaymentFacts.Basis.RUNNING_TOTAL
                && queried.filter(read ->
                                read.amountMinor().isPresent() && read.facts().basis() == PaymentFacts.Basis.INCREMENT)
                        .isPresent();
        return switch (isOwnAmount ? PaymentFacts.Basis.INCREMENT : info.event().basis()) {
            case INCREMENT -> Basis.INCREMENT;
            case RUNNING_TOTAL -> Basis.RUNNING_TOTAL;
            case LATEST_STATE -> Basis.LATEST_STATE;
            case WHOLE_PAYMENT -> Basis.WHOLE_PAYMENT;
            case CAPTURED_FUNDS -> Basis.CAPTURED_FUNDS;
            case CORRECTS_PAYMENT -> Basis.CORRECTS_PAYMENT;
            case AFTER_TARGET -> Basis.AFTER_TARGET;
        };
    }

    /** The order that the event itself names. One that booking has copied from the payment is no evidence. */
    private OrderReference reference(Tier tier) {
        if (queried.isPresent() && row.order().isEmpty()) {
            return referenceOf(queried.get(), tier);
        }
        return new OrderReference(
                info.booking().hasOrderOfPayment() ? "" : row.order(),
                tier,
                info.ledger().orderRank());
    }

    static OrderReference referenceOf(PaymentEvent read, Tier tier) {
        return new OrderReference(
                read.facts().inheritsOrder() ? "" : read.bizId(),
                tier,
                read.facts().orderRank());
    }

    /** A payment's reference outranks that of a separate capture, which outranks that of a refund or dispute. */
    private Tier tier(Optional<EffectKey> effect, List<String> ids) {
        if (effect.isEmpty() || effect.get().kind().isEmpty()) {
            return List.of("refund", "dispute").contains(event.bizType()) ? Tier.MODIFICATION : Tier.PAYMENT;
        }
        EffectKey key = effect.get();
        if (key.is(EffectKind.CAPTURED)) {
            return ids.isEmpty() || ids.getFirst().equals(key.reference()) ? Tier.PAYMENT : Tier.CAPTURE;
        }
        return key.is(EffectKind.PAID) || key.is(EffectKind.AUTHORISED) ? Tier.PAYMENT : Tier.MODIFICATION;
    }

    private Fact.Source source() {
        if (OpeningFacts.isOpeningFact(event.id()) || info.ledger().isOpeningFact()) {
            return Fact.Source.OPENING;
        }
        return info.event().isRecovered() ? Fact.Source.RECOVERED : Fact.Source.WEBHOOK;
    }
}
