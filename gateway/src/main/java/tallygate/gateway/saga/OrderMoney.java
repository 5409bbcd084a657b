package tallygate.gateway.saga;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.ledger.Money;

/**
 * One order's money, as its sagas see it. Has no side effects.
 *
 * @param delivered what routes have delivered to the order's sagas, oldest first
 * @param booked the order's ledger entries
 * @param claims those of running and completed sagas, oldest first
 */
public record OrderMoney(List<Delivered> delivered, List<Booked> booked, List<Claim> claims) {
    public record Delivered(long id, String sagaType, String account, String paymentId, long task, Money amount) {}

    public record Booked(String effectKey, String paymentId, Money amount) {}

    /** @param lastDelivered the id of the newest delivered entry when the saga took the money */
    public record Claim(long sagaRow, String sagaType, Money amount, long lastDelivered) {}

    /**
     * The money that a saga of this type can take. The deliveries say what came through its route. The ledger caps that,
     * because it also knows the refunds that the route does not select, or has not delivered yet.
     */
    public Money unclaimed(String sagaType, String currency) {
        long ofRoute = sum(deliveredTo(sagaType).map(Delivered::amount), currency) - claimed(sagaType, currency);
        long ofLedger = sum(booked.stream().map(Booked::amount), currency)
                - claims.stream()
                        .map(Claim::sagaType)
                        .distinct()
                        .mapToLong(type -> claimed(type, currency))
                        .sum();
        return new Money(Math.max(0, Math.min(ofRoute, ofLedger)), currency);
    }

    /**
     * A claim shrinks when the payments behind it are refunded. Example: an order of 50.00 is paid, completed and
     * refunded. A new payment of 50.00 then pays a second saga, although the net money is no more than the first one took.
     */
    private long claimed(String sagaType, String currency) {
        long claimed = 0;
        for (Claim claim : claims) {
            if (claim.sagaType().equals(sagaType) && claim.amount().currency().equals(currency)) {
                Set<String> payments = deliveredTo(sagaType)
                        .filter(entry -> entry.id() <= claim.lastDelivered())
                        .map(Delivered::paymentId)
                        .collect(Collectors.toSet());
                long left = sum(
                        deliveredTo(sagaType)
                                .filter(entry -> payments.contains(entry.paymentId()))
                                .map(Delivered::amount),
                        currency);
                claimed += Math.clamp(left - claimed, 0, claim.amount().minor());
            }
        }
        return claimed;
    }

    /** How much of one payment the order still holds. A refund counts whether it names the payment or only the order. */
    Money leftOf(String effectKey, Money paid) {
        Optional<String> payment = booked.stream()
                .filter(entry -> entry.effectKey().equals(effectKey))
                .map(Booked::paymentId)
                .findFirst();
        long ofOrder = sum(booked.stream().map(Booked::amount), paid.currency());
        long ofPayment = payment.map(id -> sum(
                        booked.stream()
                                .filter(entry -> entry.paymentId().equals(id))
                                .map(Booked::amount),
                        paid.currency()))
                .orElse(ofOrder);
        return paid.withMinor(Math.clamp(Math.min(ofOrder, ofPayment), 0, paid.minor()));
    }

    Stream<Delivered> deliveredTo(String sagaType) {
        return delivered.stream().filter(entry -> entry.sagaType().equals(sagaType));
    }

    private static long sum(Stream<Money> amounts, String currency) {
        return amounts.filter(amount -> amount.currency().equals(currency))
                .mapToLong(Money::minor)
                .sum();
    }
}
