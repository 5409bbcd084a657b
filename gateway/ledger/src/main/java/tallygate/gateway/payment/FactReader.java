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
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.OpeningFacts;

/** Converts a task's stored columns into a typed fact, whichever version stored them. */
final class FactReader {
    private final PaymentTask.Event event;
    private final PaymentTask.Booking row;
    private final PaymentTask.Progress progress;
    private final Optional<PaymentEvent> current;
    private final Optional<EffectKey> effect;

    /** Version 0.1.0 stored no facts, so they come from the payload where it can still be read. */
    private final PaymentInfo info;

    FactReader(
            PaymentTask.Event event,
            PaymentTask.Booking row,
            PaymentTask.Progress progress,
            String carrierKey,
            Optional<PaymentEvent> current) {
        this.event = event;
        this.row = row;
        this.progress = progress;
        this.current = current;
        this.info = current.filter(_ -> !row.info().event().isTracked())
                .map(read -> EventRouting.to(event.route(), false, false)
                        .route(event.account(), read, EventRouting.Origin.SINGLE)
                        .getFirst()
                        .payment())
                .orElse(row.info());
        String storedKey = row.effectKey().isEmpty() ? carrierKey : row.effectKey();
        String key = !row.info().booking().isFromEarlierVersion() || storedKey.isEmpty()
                ? info.ledger().effect()
                : EffectKeys.effect(storedKey);
        this.effect = key.isEmpty() ? Optional.empty() : Optional.of(EffectKey.parse(key));
    }

    Fact read() {
        List<String> ids = ids();
        return new Fact(
                event.id(),
                event.account(),
                ids,
                effect.map(this::report),
                reference(ids),
                event.time(),
                info.event().mode(),
                source(),
                Fact.Admission.ADMITTED,
                row.info().ledger().announcement());
    }

    private List<String> ids() {
        if (!info.event().isTracked()) {
            return distinct(Stream.of(
                    effect.filter(EffectKey::collects).map(EffectKey::reference).orElse(""), event.transactionId()));
        }
        return current.map(read -> distinct(Stream.of(
                                List.of(read.facts().paymentId()),
                                info.ids(),
                                Subscriptions.idsAmong(read.facts().references()))
                        .flatMap(List::stream)))
                .orElse(info.ids());
    }

    private static List<String> distinct(Stream<String> ids) {
        return ids.filter(id -> !id.isEmpty()).distinct().toList();
    }

    private Report report(EffectKey key) {
        Basis basis = basis();
        OptionalLong reported = row.info().ledger().reportedMinor();
        OptionalLong minor = reported.isPresent() ? reported : row.amountMinor();
        String currency = row.currency();
        if (current.isPresent() && current.get().amountMinor().isPresent()) {
            minor = current.get().amountMinor();
            currency = current.get().currency();
        }
        boolean isTracked = row.info().event().isTracked();
        boolean isFinal = isEarlierCarrier()
                && minor.isPresent()
                && (isTracked ? row.info().booking().hasFinalAmount() : wasSent() && basis != Basis.RUNNING_TOTAL);
        // Receivers of version 0.1.0 booked "paid" only, so the whole payment's capture has not been counted.
        boolean isUncounted = row.info().booking().isAlreadyCounted()
                || (!isTracked && basis == Basis.WHOLE_PAYMENT && key.is(EffectKind.CAPTURED));
        return new Report(
                key,
                minor.isPresent()
                        ? Optional.of(new Money(isFinal && isUncounted ? 0 : minor.getAsLong(), currency))
                        : Optional.empty(),
                basis,
                info.reverses().isEmpty() ? Optional.empty() : Optional.of(EffectKey.parse(info.reverses())),
                info.event().offsetsUncaptured() ? Report.RELEASE_ALREADY_OFFSET : info.uncapturedMinor(),
                isFinal,
                isEarlierCarrier() && wasSent() ? row.order() : "");
    }

    private Basis basis() {
        if (!info.event().isTracked()) {
            return Basis.UNKNOWN;
        }
        return switch (info.event().basis()) {
            case INCREMENT -> Basis.INCREMENT;
            case RUNNING_TOTAL -> Basis.RUNNING_TOTAL;
            case LATEST_STATE -> Basis.LATEST_STATE;
            case WHOLE_PAYMENT -> Basis.WHOLE_PAYMENT;
            case CAPTURED_FUNDS -> Basis.CAPTURED_FUNDS;
            case CORRECTS_PAYMENT -> Basis.CORRECTS_PAYMENT;
            case AFTER_TARGET -> Basis.AFTER_TARGET;
        };
    }

    private OrderReference reference(List<String> ids) {
        Tier tier = tier(ids);
        if (isEarlierCarrier()
                && wasSent()
                && !row.order().isEmpty()
                && effect.filter(EffectKey::collects).isPresent()
                && tier == Tier.PAYMENT) {
            return new OrderReference(row.order(), Tier.DELIVERED, PaymentFacts.FIRST_RANK);
        }
        if (current.isPresent() && (row.order().isEmpty() || !row.info().event().isTracked())) {
            PaymentFacts facts = current.get().facts();
            return new OrderReference(facts.inheritsOrder() ? "" : current.get().bizId(), tier, facts.orderRank());
        }
        // Version 0.1.0 stored the number of some refunds as their order.
        boolean isDoubtful = !info.event().isTracked() && tier == Tier.MODIFICATION && wasSent();
        return new OrderReference(
                isDoubtful || row.info().booking().hasOrderOfPayment() ? "" : row.order(),
                tier,
                info.ledger().orderRank());
    }

    private Tier tier(List<String> ids) {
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
        if (row.info().booking().isFromEarlierVersion()) {
            // Version 0.1.0 stored no effect keys for every-event routes; such a task is delivered as it is.
            boolean isKeyless = row.effectKey().isEmpty() && row.carrier().isEmpty();
            if (!row.info().event().isTracked() && (isFinished() || isKeyless)) {
                return Fact.Source.UNVERIFIED_HISTORY;
            }
            if (isFinished()) {
                return Fact.Source.HISTORY;
            }
        }
        if (OpeningFacts.isOpeningFact(event.id()) || row.info().ledger().isOpeningFact()) {
            return Fact.Source.OPENING;
        }
        return info.event().isRecovered() ? Fact.Source.RECOVERED : Fact.Source.WEBHOOK;
    }

    private boolean isEarlierCarrier() {
        return row.info().booking().isFromEarlierVersion() && !row.effectKey().isEmpty();
    }

    private boolean isFinished() {
        return progress.status() != TaskStatus.PENDING && progress.status() != TaskStatus.PROCESSING;
    }

    /** Whether the receiver, or an operator by hand, may have booked the task. */
    private boolean wasSent() {
        return isFinished() || progress.isUncertain();
    }
}
