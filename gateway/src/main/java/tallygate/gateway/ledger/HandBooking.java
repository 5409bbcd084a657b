package tallygate.gateway.ledger;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A movement that a person has booked: an adjustment, or a missing webhook that was accepted. The provider may still report it,
 * and under another key.
 *
 * @param task of the adjustment; 0 for an acceptance
 * @param amount without sign
 * @param isInShop the receivers have it without a delivery
 */
public record HandBooking(
        String account,
        EffectKey effect,
        long task,
        String order,
        Money amount,
        boolean isInShop,
        State state,
        Instant bookedAt) {
    /** A refund can complete days after it was booked. A later movement on the order, such as a renewal, is another one. */
    public static final Duration ORDER_WINDOW = Duration.ofDays(14);
    /** An equal amount alone is evidence only for a movement that had happened when it was booked, by either clock. */
    public static final Duration AMOUNT_WINDOW = Duration.ofMinutes(5);

    /** The last error of a task that waits for an operator's answer. It is stored, and tells this hold from others. */
    public static final String HOLD = "may be booked already: resolve it if it is, otherwise release it";

    /** The names are stored. */
    public enum State {
        OPEN,
        /** The provider has reported it, so no other movement can be this one. */
        CONFIRMED,
        /** It was voided, reopened or replaced. */
        WITHDRAWN
    }

    public boolean isAdjustment() {
        return task != 0;
    }

    public HandBooking with(State other) {
        return new HandBooking(account, effect, task, order, amount, isInShop, other, bookedAt);
    }

    /** Brings an adjustment up to date with a payment that has its event, which may have been voided, moved or confirmed. */
    public HandBooking in(List<Fact> facts, Balance balance) {
        Fact own = facts.stream()
                .filter(fact -> isAdjustment() && fact.isAdjustment() && fact.reports(effect))
                .findFirst()
                .orElse(null);
        if (own == null || own.isVoided()) {
            return own == null ? this : with(State.WITHDRAWN);
        }
        boolean isConfirmed = facts.stream()
                .anyMatch(fact -> !fact.isAdjustment()
                        && balance.admits(fact.eventId())
                        && (fact.reports(effect) || includes(fact, own)));
        return new HandBooking(
                account,
                effect,
                task,
                balance.orders().getOrDefault(own.eventId(), order),
                amount,
                isInShop,
                isConfirmed ? State.CONFIRMED : State.OPEN,
                bookedAt);
    }

    /** A running total covers the adjustments up to its time, so only its increase over them is entered. */
    private boolean includes(Fact total, Fact adjustment) {
        return !total.time().isBefore(adjustment.time())
                && total.report()
                        .filter(report -> report.basis() == Report.Basis.RUNNING_TOTAL
                                && report.effect().isSameKind(effect))
                        .isPresent();
    }

    /** Whether it is known to be this movement. An acceptance does not say whether the shop has booked it. */
    public boolean is(EffectKey reported) {
        return effect.equals(reported) && (state == State.CONFIRMED || (state == State.OPEN && isAdjustment()));
    }

    /**
     * Whether a provider's movement may be this one.
     *
     * @param facts those of the movement's payment
     */
    public boolean mayBe(Position movement, List<Fact> facts) {
        if (state != State.OPEN || !effect.isSameKind(movement.effect())) {
            return false;
        }
        if (movement.effect().reference().equals(effect.reference())
                || facts.stream()
                        .anyMatch(fact -> fact.ids().contains(effect.reference())
                                || (fact.isAdjustment() && fact.reports(effect)))) {
            return true;
        }
        Fact source = movement.source();
        if (!order.isEmpty() && order.equals(movement.order())) {
            // An operator may have typed another amount, but an accepted one is the provider's own.
            return source.time().isBefore(bookedAt.plus(ORDER_WINDOW))
                    && (isAdjustment()
                            || hasAmountOf(movement)
                            || movement.lacksAmount()
                            || movement.report().basis() == Report.Basis.RUNNING_TOTAL);
        }
        boolean lacksOrder = movement.order().isEmpty()
                || (source.reference().isProvisional()
                        && source.reference().order().equals(movement.order()));
        return isAdjustment()
                && lacksOrder
                && hasAmountOf(movement)
                && source.time().isBefore(bookedAt.plus(AMOUNT_WINDOW));
    }

    /** One adjustment and one acceptance, since a movement can have both. A running total can cover several of each. */
    public static List<HandBooking> likeliest(Position movement, List<HandBooking> candidates) {
        long covered = movement.report().basis() == Report.Basis.RUNNING_TOTAL
                ? movement.amount().map(total -> total.absolute().minor()).orElse(0L)
                : 0;
        List<HandBooking> chosen = new ArrayList<>();
        for (HandBooking next : candidates.stream()
                .sorted(Comparator.comparing(booking -> !booking.hasAmountOf(movement)))
                .toList()) {
            long taken = next.sumOfItsKind(chosen).minor();
            if (taken == 0 || taken + next.amount.minor() <= covered) {
                chosen.add(next);
            }
        }
        return chosen;
    }

    /** The sum of the adjustments if this is one, and otherwise of the acceptances. */
    public Money sumOfItsKind(List<HandBooking> bookings) {
        return amount.withMinor(bookings.stream()
                .filter(other -> other.isAdjustment() == isAdjustment())
                .mapToLong(other -> other.amount.minor())
                .sum());
    }

    private boolean hasAmountOf(Position movement) {
        return movement.amount().map(Money::absolute).equals(Optional.of(amount));
    }
}
