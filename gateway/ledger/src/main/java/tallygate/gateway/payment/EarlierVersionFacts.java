package tallygate.gateway.payment;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.OrderReference.Tier;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.ledger.Report.Basis;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.routing.EventRouting;

/**
 * Reads the fact of a task that version 0.1.0 or 0.2.0 stored, before there was a ledger. What such a task has told its
 * receiver is final, so the ledger continues from that amount and order. Version 0.1.0 stored no payment ids and
 * misread some amounts, so its tasks are read again from their payloads where those still verify.
 */
final class EarlierVersionFacts {
    private final PaymentTask.Event event;
    private final PaymentTask.Booking row;
    private final PaymentTask.Progress progress;
    private final Optional<PaymentEvent> current;
    private final boolean isOfFirstVersion;

    /** @param current the event read again from its payload, or as the provider's API has it */
    EarlierVersionFacts(
            PaymentTask.Event event,
            PaymentTask.Booking row,
            PaymentTask.Progress progress,
            Optional<PaymentEvent> current) {
        this.event = event;
        this.row = row;
        this.progress = progress;
        this.current = current;
        this.isOfFirstVersion = !row.info().event().isTracked();
    }

    /** @param carrierKey the effect key of a sibling's carrier */
    Fact read(String carrierKey) {
        PaymentInfo info = isOfFirstVersion ? current.map(this::infoOf).orElse(row.info()) : row.info();
        String storedKey = row.effectKey().isEmpty() ? carrierKey : row.effectKey();
        Optional<EffectKey> effect =
                FactReader.effect(storedKey.isEmpty() ? info.ledger().effect() : EffectKeys.effect(storedKey));
        var reader = new FactReader(event, row.with(info), current);
        Fact plain = reader.read(effect, isKnown() ? reader.ids() : guessedIds(effect));
        return new Fact(
                plain.eventId(),
                plain.account(),
                plain.ids(),
                plain.report().map(this::asDelivered),
                reference(plain),
                plain.time(),
                plain.mode(),
                history().orElse(plain.source()),
                plain.admission(),
                row.info().ledger().announcement());
    }

    /** False for a task of version 0.1.0 whose payload cannot be read again. */
    private boolean isKnown() {
        return !isOfFirstVersion || current.isPresent();
    }

    private PaymentInfo infoOf(PaymentEvent read) {
        return EventRouting.to(event.route(), false, false)
                .route(event.account(), read, EventRouting.Origin.SINGLE)
                .getFirst()
                .payment();
    }

    private List<String> guessedIds(Optional<EffectKey> effect) {
        return FactReader.distinct(Stream.of(
                effect.filter(EffectKey::collects).map(EffectKey::reference).orElse(""), event.transactionId()));
    }

    private Report asDelivered(Report report) {
        Basis basis = isKnown() ? report.basis() : Basis.UNKNOWN;
        boolean hasFinalAmount = isOfFirstVersion
                ? wasSent() && basis != Basis.RUNNING_TOTAL
                : row.info().booking().hasFinalAmount();
        boolean isFinal = isCarrier() && report.amount().isPresent() && hasFinalAmount;
        // Receivers of version 0.1.0 booked "paid" only, so the whole payment's capture has not been counted.
        boolean isUncounted = row.info().booking().isAlreadyCounted()
                || (isOfFirstVersion
                        && basis == Basis.WHOLE_PAYMENT
                        && report.effect().is(EffectKind.CAPTURED));
        return new Report(
                report.effect(),
                report.amount().map(amount -> isFinal && isUncounted ? amount.withMinor(0) : amount),
                basis,
                report.reverses(),
                report.uncapturedMinor(),
                isFinal,
                isCarrier() && wasSent() ? row.order() : "");
    }

    private OrderReference reference(Fact plain) {
        Tier tier = plain.reference().tier();
        boolean collects =
                plain.report().filter(report -> report.effect().collects()).isPresent();
        if (isCarrier() && wasSent() && !row.order().isEmpty() && collects && tier == Tier.PAYMENT) {
            return new OrderReference(row.order(), Tier.DELIVERED, PaymentFacts.FIRST_RANK);
        }
        if (isOfFirstVersion && current.isPresent()) {
            return FactReader.referenceOf(current.get(), tier);
        }
        // Version 0.1.0 stored the number of some refunds as their order.
        boolean isDoubtful = !isKnown() && tier == Tier.MODIFICATION && wasSent();
        return isDoubtful ? new OrderReference("", tier, plain.reference().rank()) : plain.reference();
    }

    /** Empty for a task that is still to be delivered like a new one. */
    private Optional<Fact.Source> history() {
        // Version 0.1.0 stored no effect keys for every-event routes; such a task is delivered as it is.
        boolean isKeyless = !isCarrier() && row.carrier().isEmpty();
        if (isOfFirstVersion && (isFinished() || isKeyless)) {
            return Optional.of(Fact.Source.UNVERIFIED_HISTORY);
        }
        return isFinished() ? Optional.of(Fact.Source.HISTORY) : Optional.empty();
    }

    private boolean isCarrier() {
        return !row.effectKey().isEmpty();
    }

    private boolean isFinished() {
        return progress.status() != TaskStatus.PENDING && progress.status() != TaskStatus.PROCESSING;
    }

    /** Whether the receiver, or an operator by hand, may have booked the task. */
    private boolean wasSent() {
        return isFinished() || progress.isUncertain();
    }
}
