package tallygate.gateway.ledger;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tallygate.callback.EffectKind;

/**
 * A movement that the provider reports and an operator's hand booking that may be the same money. Nothing else in the
 * gateway compares the two. Example: an operator enters a refund of 7.00 on order A, and two days later a refund
 * webhook for A arrives. If reference, amount and order are all equal, the two count once. Otherwise the webhook waits
 * until an operator says whether they are the same.
 */
public record HandPair(Movement movement, HandBooking booking) {
    /**
     * A refund can complete days after it was booked. A later movement on the order, such as a renewal, is another one.
     */
    public static final Duration ORDER_WINDOW = Duration.ofDays(14);

    /** An equal amount alone is evidence only for a movement that had happened when it was booked, by either clock. */
    public static final Duration AMOUNT_WINDOW = Duration.ofMinutes(5);

    private static final Comparator<HandPair> LIKELIEST_FIRST = Comparator.comparing(HandPair::sharesKey)
            .thenComparing(HandPair::hasEqualAmount)
            .thenComparing(pair -> pair.booking.isAdjustment())
            .thenComparing(HandPair::hasEqualReference)
            .reversed()
            .thenComparing(HandPair::distance)
            .thenComparing(pair -> pair.booking.id());

    /** Which of the two the gateway had first. */
    public enum First {
        /** The person could not see the movement, and may have mistyped anything. */
        BOOKING,
        /** The person could see it, so another amount is taken for another movement. */
        MOVEMENT
    }

    /** The pairs that may be the same money, the likeliest first. A person decides, unless one {@link #isCertain}. */
    public static List<HandPair> propose(List<Movement> movements, List<HandBooking> bookings, First first) {
        return movements.stream()
                .flatMap(movement -> bookings.stream().map(booking -> new HandPair(movement, booking)))
                .filter(pair -> pair.isPossible() && (first == First.BOOKING || pair.isLikely()))
                .sorted(LIKELIEST_FIRST)
                .toList();
    }

    /**
     * Reference, amount and order are all equal. An acceptance never is certain: it does not say that the shop has
     * booked it.
     */
    public boolean isCertain() {
        return sharesKey() && hasEqualAmount() && hasEqualOrder();
    }

    /**
     * True if an open booking of a fitting kind is tied to the movement: by a reference or a payment, by its order
     * within {@link #ORDER_WINDOW}, or, for a movement without an order, by its amount within {@link #AMOUNT_WINDOW}.
     */
    private boolean isPossible() {
        if (!booking.isOpen()
                || !(booking.effect().isSameKind(movement.effect()) || isUndoing())
                || isUndoneByLedger()) {
            return false;
        }
        if (movement.amount().isPresent() && movement.minor() == 0) {
            return sharesKey();
        }
        if (movement.links().isTest()) {
            return isOnPayment();
        }
        if (isLinked()) {
            return true;
        }
        if (isOfOrder()) {
            // An operator may have typed another amount, but an accepted one is the provider's own.
            return isWithin(ORDER_WINDOW)
                    && (booking.isAdjustment()
                            || hasEqualAmount()
                            || movement.amount().isEmpty()
                            || mayBeIncluded());
        }
        return booking.isAdjustment() && movement.order().isEmpty() && hasEqualAmount() && isWithin(AMOUNT_WINDOW);
    }

    /**
     * True if the two have more in common than the order number. False for a movement without an amount: an adjustment
     * is how a person supplies a missing amount, so that is no reason to ask.
     */
    public boolean isLikely() {
        return movement.amount().isPresent()
                && (hasEqualReference()
                        || hasEqualAmount()
                        || mayBeIncluded()
                        || (movement.effect().collects() && isLinked()));
    }

    /** Whether the movement is a reversal, of the booking's kind of movement. */
    public boolean isUndoing() {
        return movement.undoes()
                .filter(target -> target.kindCode().equals(Report.COLLECTED)
                        ? booking.effect().collects()
                        : target.isSameKind(booking.effect()))
                .isPresent();
    }

    /**
     * The reversal names the adjustment and agrees with it, so it is booked like any other. Only a dispute is undone in
     * part.
     */
    private boolean isUndoneByLedger() {
        if (!isUndoing() || !isOnPayment()) {
            return false;
        }
        EffectKey target = movement.undoes().orElseThrow();
        boolean isPart = booking.effect().is(EffectKind.CHARGED_BACK)
                && movement.minor() < booking.amount().minor();
        return List.of(Report.COLLECTED, booking.effect().kindCode()).contains(target.kindCode())
                && List.of("*", booking.effect().reference()).contains(target.reference())
                && (movement.amount().isEmpty() || hasEqualAmount() || isPart)
                && hasEqualOrder();
    }

    /** Whether the ledger would take the two for one effect. */
    public boolean sharesKey() {
        return booking.isAdjustment() && booking.effect().equals(movement.effect());
    }

    public boolean hasEqualReference() {
        EffectKey reported = movement.undoes().orElse(movement.effect());
        String typed = booking.effect().reference();
        // A number that the shop has chosen may be used for other payments too.
        return typed.equals(reported.reference())
                || (typed.equals(reported.localReference())
                        && (isOfOrder() || (hasEqualAmount() && isWithin(ORDER_WINDOW))));
    }

    public boolean hasEqualOrder() {
        return !booking.order().isEmpty() && booking.order().equals(movement.order());
    }

    /** Which order a payment ends on can depend on events that still wait, so each one that it names counts. */
    private boolean isOfOrder() {
        return hasEqualOrder() || movement.links().orders().contains(booking.order());
    }

    private boolean hasEqualAmount() {
        return movement.amount().equals(Optional.of(booking.amount()));
    }

    /** True if the movement comes from a running total and is larger than the booking, which may be a part of it. */
    public boolean mayBeIncluded() {
        return movement.isTotal() && movement.minor() > booking.amount().minor();
    }

    /** If the two are different movements: whether the adjustment's reference or payment must have been mistyped. */
    public boolean isMislinked() {
        boolean isOtherOrder = !movement.order().isEmpty() && !hasEqualOrder();
        return isOnPayment()
                && (booking.effect()
                                .reference()
                                .equals(movement.undoes()
                                        .orElse(movement.effect())
                                        .reference())
                        || (movement.effect().collects() && isOtherOrder));
    }

    /** Whether the adjustment was entered on the movement's payment. */
    private boolean isOnPayment() {
        return booking.isAdjustment() && movement.links().adjustments().contains(booking.effect());
    }

    private boolean isLinked() {
        return hasEqualReference()
                || isOnPayment()
                || movement.links().ids().contains(booking.effect().reference());
    }

    /** Whether it is worth a question after a likelier pair was denied. An order can have years of equal renewals. */
    public boolean isClose() {
        return isLinked() || (isOfOrder() && distance().compareTo(ORDER_WINDOW) < 0);
    }

    private boolean isWithin(Duration window) {
        return movement.time().isBefore(booking.bookedAt().plus(window));
    }

    private Duration distance() {
        return Duration.between(movement.time(), booking.time()).abs();
    }
}
