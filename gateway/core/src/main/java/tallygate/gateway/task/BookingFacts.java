package tallygate.gateway.task;

import java.util.OptionalLong;

/**
 * The view of a task's payment flags that says what booking has decided about it, and which corrections operators have
 * recorded on it. The task's <em>effect</em> is the movement of money that its event reports. An effect is
 * <em>withheld</em> if the event is delivered without it, because it could not be booked then.
 *
 * <p>The flag {@code WITHHELD} has two meanings. Without a final amount, the effect is withheld. With one, the task is
 * delivered under the effect's idempotency key. The methods that return a {@link PaymentInfo} give a changed copy.
 */
public record BookingFacts(PaymentInfo info) {
    /** Whether a version without the ledger stored the task, and the ledger has not taken it over. */
    public boolean isFromEarlierVersion() {
        return !info.has(PaymentFlag.LEDGER);
    }

    /** It must be booked before it may be delivered. On an ended task, this marks a rejection. */
    public boolean awaitsBooking() {
        return info.has(PaymentFlag.AWAITS_BOOKING);
    }

    /**
     * Whether a worker must leave the task to the ledger first: it is new or was held, or an earlier version stored it.
     *
     * @param hasEffect whether the row carries an effect or is linked to a carrier
     */
    public boolean needsBooking(boolean hasEffect) {
        return isFromEarlierVersion() ? hasEffect || !info.ids().isEmpty() : awaitsBooking();
    }

    /** Whether the task's amount is what its effect alone moves. */
    public boolean hasFinalAmount() {
        return info.has(PaymentFlag.BOOKED);
    }

    /** Whether the receiver can book the amount. An event from before payments were tracked counts with any amount. */
    public boolean isBooked(OptionalLong amountMinor) {
        return hasFinalAmount() || (!info.event().isTracked() && amountMinor.isPresent());
    }

    /** Another effect has booked this amount, so the task changes nothing. */
    public boolean isAlreadyCounted() {
        return info.has(PaymentFlag.ALREADY_COUNTED);
    }

    /** The part of a task's amount that changes the ledger. */
    public long countedMinor(OptionalLong amountMinor) {
        return isAlreadyCounted() ? 0 : amountMinor.orElse(0);
    }

    /** Whether the event goes out without its effect, which could not be booked. */
    public boolean withholdsEffect() {
        return info.has(PaymentFlag.WITHHELD) && !hasFinalAmount();
    }

    /** Another task carries its effect. */
    public boolean isSibling() {
        return info.has(PaymentFlag.SIBLING);
    }

    public boolean isDeliveredSibling() {
        return isSibling() && info.route().deliversSiblings();
    }

    /**
     * Whether the idempotency key is the effect key rather than the event's. An effect that follows its event in a
     * second delivery always uses the effect key, because the receiver has seen the event's key.
     */
    public boolean isKeyedByEffect() {
        return info.has(PaymentFlag.WITHHELD)
                ? hasFinalAmount()
                : !info.route().deliversEveryEvent() && !isDeliveredSibling();
    }

    /** Booking has given it the order of its payment, which its own event does not name. */
    public boolean hasOrderOfPayment() {
        return info.has(PaymentFlag.ORDER_OF_PAYMENT);
    }

    public boolean isVoided() {
        return info.has(PaymentFlag.VOIDED);
    }

    /** An operator has undone its void, and the ledger has yet to book that. */
    public boolean isRestored() {
        return info.has(PaymentFlag.RESTORED);
    }

    public PaymentInfo withAwaitsBooking(boolean awaits) {
        return info.with(PaymentFlag.AWAITS_BOOKING, awaits);
    }

    public PaymentInfo withSibling(boolean isSibling) {
        return info.with(PaymentFlag.SIBLING, isSibling);
    }

    public PaymentInfo withOrderOfPayment(boolean hasIt) {
        return info.with(PaymentFlag.ORDER_OF_PAYMENT, hasIt);
    }

    /** @param isKeyedByEffect also on a route that gets every event under the event's key */
    public PaymentInfo withFinalAmount(boolean isKeyedByEffect) {
        return info.with(PaymentFlag.BOOKED, true).with(PaymentFlag.WITHHELD, isKeyedByEffect);
    }

    /** For a task with a final amount. */
    public PaymentInfo keyedByEffect() {
        return info.with(PaymentFlag.WITHHELD, true);
    }

    /** For a task without a final amount. */
    public PaymentInfo withholdingEffect() {
        return info.with(PaymentFlag.WITHHELD, true);
    }

    public PaymentInfo asAlreadyCounted() {
        return info.with(PaymentFlag.ALREADY_COUNTED, true);
    }

    /** For a task that no longer carries an entry. */
    public PaymentInfo withoutEntry(boolean withholdsEffect) {
        return info.with(PaymentFlag.BOOKED, false)
                .with(PaymentFlag.ALREADY_COUNTED, false)
                .with(PaymentFlag.WITHHELD, withholdsEffect);
    }

    /** Also drops an undo that is recorded on the task. */
    public PaymentInfo withVoided(boolean isVoided) {
        return info.with(PaymentFlag.VOIDED, isVoided).with(PaymentFlag.RESTORED, false);
    }

    public PaymentInfo asRestored() {
        return info.with(PaymentFlag.RESTORED, true).with(PaymentFlag.VOIDED, false);
    }
}
