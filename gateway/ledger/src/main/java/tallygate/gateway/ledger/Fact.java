package tallygate.gateway.ledger;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tallygate.callback.Announcement;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.gateway.task.DedupKey;

/**
 * What one event says about its payment. {@link Balance} adds up a payment's facts. An operator's adjustment or choice
 * of an order is a fact too, with an event id that starts with one of the prefixes below.
 *
 * @param ids the known ids of the payment, the provider's payment id first
 * @param report the movement of money that the event books; empty if it books none
 * @param reference the order number that the event names, and how far that is trusted
 * @param time by the provider's clock, or when the event was stored if it names no time
 * @param announcement money that the event mentions without booking it, which is reported while no entry matches
 */
public record Fact(
        String eventId,
        String account,
        List<String> ids,
        Optional<Report> report,
        OrderReference reference,
        Instant time,
        Mode mode,
        Source source,
        Admission admission,
        Announcement announcement) {

    /** Starts the event id of a movement that an operator has entered. */
    public static final String ADJUSTMENT_PREFIX = DedupKey.ADJUSTMENT_PREFIX;

    /** With an event's id, the id of the fact that names the order on which its movement was booked by hand. */
    public static final String BY_HAND_PREFIX = "#by-hand:";

    /** With a task's id, the id of the fact that names the order which an operator has assigned to it. */
    public static final String ASSIGNMENT_PREFIX = "#assignment:";

    /** Where a fact comes from. The names are stored. */
    public enum Source {
        WEBHOOK,
        /** Rebuilt from a statement or a status query. */
        RECOVERED,
        /** Returned by a query or only restated, and older than the account's opening. It is known but not entered. */
        OPENING,
        OPERATOR,
        /** Version 0.2.0 stored the event and finished its task. */
        HISTORY,
        /** Version 0.1.0 did, which misread some amounts. */
        UNVERIFIED_HISTORY;

        public boolean isHistory() {
            return this == HISTORY || this == UNVERIFIED_HISTORY;
        }
    }

    /**
     * Whether the fact counts.
     *
     * @param carrierEvent for an undelivered repetition of another event, that event: the two are held and voided
     *     together
     * @param coversMovement an operator has voided the movement itself, so every other event that reports it is voided
     *     too
     */
    public record Admission(State state, String carrierEvent, boolean coversMovement) {
        public static final Admission ADMITTED = new Admission(State.ADMITTED, "");
        public static final Admission MOVEMENT_VOIDED = new Admission(State.VOIDED, "", true);

        public Admission(State state, String carrierEvent) {
            this(state, carrierEvent, false);
        }

        /** The names are stored. */
        public enum State {
            ADMITTED,
            HELD,
            VOIDED
        }
    }

    public Fact {
        ids = List.copyOf(ids);
    }

    /** Facts that share a key belong together. There is always at least one. */
    public List<String> keys() {
        List<String> keys = new ArrayList<>(ids);
        report.ifPresent(reported -> {
            addOnce(keys, reported.effect().lookupKey());
            reported.reverses()
                    .filter(target -> !target.reference().equals("*"))
                    .ifPresent(target -> addOnce(keys, target.lookupKey()));
        });
        if (keys.isEmpty() && !announcement.reference().equals(Announcement.ANY)) {
            keys.add(announcedEffect().lookupKey());
        }
        return keys.isEmpty() ? List.of("#event:" + eventId) : keys;
    }

    private EffectKey announcedEffect() {
        boolean isOut = announcement.direction() == Announcement.Direction.OUT;
        EffectKind ofDispute = isOut ? EffectKind.CHARGED_BACK : EffectKind.CHARGEBACK_REVERSED;
        EffectKind ofOther = isOut ? EffectKind.REFUNDED : EffectKind.PAID;
        return new EffectKey((announcement.isDispute() ? ofDispute : ofOther).code(), announcement.reference());
    }

    private static void addOnce(List<String> keys, String key) {
        if (!keys.contains(key)) {
            keys.add(key);
        }
    }

    /** The provider's payment id, or a stand-in if the event names none. */
    public String paymentKey() {
        return ids.isEmpty() ? keys().getFirst() : ids.getFirst();
    }

    public boolean reports(EffectKey effect) {
        return report.isPresent() && report.get().effect().equals(effect);
    }

    public boolean isAdjustment() {
        return eventId.startsWith(ADJUSTMENT_PREFIX);
    }

    /**
     * Whether it is an adjustment that counts in full. Up to version 0.5.0, adjustments were part of the provider's
     * running totals.
     */
    public boolean isSeparate() {
        return isAdjustment() && report.map(Report::basis).equals(Optional.of(Report.Basis.CAPTURED_FUNDS));
    }

    /**
     * True if the movement is older than the account's opening, and so gets no entry. False for a later round of a
     * dispute, because one that began before the opening can still move money again after it.
     */
    public boolean isOpening() {
        return source == Source.OPENING
                && report.map(Report::effect)
                        .filter(effect -> !effect.equals(DisputeRounds.firstRound(effect)))
                        .isEmpty();
    }

    /** Whether an operator has made it, or it is held, rejected or voided. */
    public boolean isDecision() {
        return admission.state() != Admission.State.ADMITTED
                || source == Source.OPERATOR
                || isAdjustment()
                || eventId.startsWith(BY_HAND_PREFIX);
    }

    public boolean isVoided() {
        return admission.state() == Admission.State.VOIDED;
    }

    /**
     * Whether the other event reports the money that this one does: as the same effect, or as another stage of the same
     * payment. A webhook that names another amount for the effect is a rival claim, of which only one is true.
     */
    public boolean isSameMovement(Fact other) {
        if (report.isEmpty() || other.report.isEmpty()) {
            return false;
        }
        Report own = report.get();
        Report theirs = other.report.get();
        if (own.effect().equals(theirs.effect())) {
            return !(claimsAmount() && other.claimsAmount()) || own.amount().equals(theirs.amount());
        }
        return collects()
                && other.collects()
                && !isSeparate()
                && !other.isSeparate()
                && paymentKey().equals(other.paymentKey())
                && (own.basis() == Report.Basis.WHOLE_PAYMENT
                        || theirs.basis() == Report.Basis.WHOLE_PAYMENT
                        || (own.effect().is(EffectKind.PAID) && theirs.basis() == Report.Basis.CORRECTS_PAYMENT));
    }

    private boolean claimsAmount() {
        return source == Source.WEBHOOK
                && report.filter(own -> own.isIncrement() && own.effect().sign() != 0)
                        .flatMap(Report::amount)
                        .isPresent();
    }

    /** A capture of a payment that was booked as paid when it was authorised. */
    public boolean isCorrectingCapture() {
        return collects() && report.orElseThrow().basis() == Report.Basis.CORRECTS_PAYMENT;
    }

    boolean collects() {
        return report.isPresent() && report.get().effect().collects();
    }

    /** The fact without its money and its order. It still belongs to its payment. */
    public Fact withoutReport() {
        var none = new OrderReference("", reference.tier(), reference.rank());
        return new Fact(eventId, account, keys(), Optional.empty(), none, time, mode, source, admission, announcement);
    }

    /**
     * The adjustment as if neither a reference nor a payment had been typed. It stays in the record that has its
     * entries.
     */
    public Fact detached() {
        Report typed = report.orElseThrow();
        List<String> own =
                Stream.concat(Stream.of(eventId), keys().stream()).distinct().toList();
        Report renamed = typed.withEffect(new EffectKey(typed.effect().kindCode(), eventId));
        return new Fact(
                eventId, account, own, Optional.of(renamed), reference, time, mode, source, admission, announcement);
    }

    public Fact with(Admission other) {
        return new Fact(eventId, account, ids, report, reference, time, mode, source, other, announcement);
    }

    public Fact with(Report other) {
        return new Fact(
                eventId, account, ids, Optional.of(other), reference, time, mode, source, admission, announcement);
    }

    Fact withIds(List<String> others) {
        return new Fact(eventId, account, others, report, reference, time, mode, source, admission, announcement);
    }
}
