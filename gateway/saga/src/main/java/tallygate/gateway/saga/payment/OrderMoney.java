package tallygate.gateway.saga.payment;

import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.task.EffectKeys;

/**
 * Answers what one order's money means for its sagas: how much a waiting saga can take, and whether a saga still has
 * what it took. A saga takes its price by making a <i>claim</i> on the payments delivered so far. Example: of 80.00
 * paid, one saga claims 50.00, which leaves 30.00 unclaimed for the next. {@code MoneyShares} does the arithmetic. Has
 * no side effects.
 *
 * @param delivered what routes have delivered to the order's sagas, oldest first
 * @param booked the order's ledger entries
 * @param claims the claims of running and completed sagas, oldest first
 * @param acceptances the order's discrepancies that an operator has ended by keeping the money
 */
public record OrderMoney(
        List<Delivered> delivered, List<Booked> booked, List<Claim> claims, List<Acceptance> acceptances) {
    public static final OrderMoney NONE = new OrderMoney(List.of(), List.of(), List.of(), List.of());

    /**
     * A ledger entry that a route has delivered to the sagas of one type. Ids grow in the order of delivery.
     *
     * @param account {@code account@route} if an additional route has delivered it
     */
    public record Delivered(
            long id, String sagaType, String account, String effectKey, String paymentId, long task, Money amount) {
        /** The entry's key in the ledger, which is the same through every route. */
        public String ledgerKey() {
            return EffectKeys.account(account) + ":" + EffectKeys.effect(effectKey);
        }
    }

    /**
     * A ledger entry of the order.
     *
     * @param effectKey with its account, such as {@code shop:paid:pi_1}; it equals {@link Delivered#ledgerKey}
     * @param isDispute it is a chargeback, its reversal, or a correction of either
     */
    public record Booked(
            String account, String effectKey, String paymentId, Money amount, Instant time, boolean isDispute) {}

    /** @param lastDelivered the id of the newest delivered entry when the saga took the money */
    public record Claim(long sagaRow, String sagaType, Money amount, long lastDelivered) {}

    /**
     * An operator has resolved a discrepancy about money that no saga has, and so keeps it. No later saga gets that
     * payment, or what is left of earlier ones. Example: 50.00 came after its saga had rolled back, and the operator
     * has shipped by hand. A new saga of the order then needs a new payment.
     */
    public sealed interface Acceptance {
        /** Resolves {@code paid-but-undone}, a discrepancy that names the task of the order's newest payment. */
        record Undone(long task) implements Acceptance {}

        /** Resolves {@code paid-twice} or {@code paid-elsewhere}. The first saga may still take its price. */
        record Surplus(String ledgerKey) implements Acceptance {}
    }

    /** The money that a saga of this type can take. */
    public Money unclaimed(String sagaType, String currency) {
        return new Money(new MoneyShares(this, sagaType, currency).unclaimed(), currency);
    }

    /**
     * Whether the money that a saga has claimed was refunded in full, or is short because of a dispute. If the order
     * was paid twice, one refund leaves the saga its money.
     */
    public boolean hasGoneBack(Claim claim) {
        var shares = new MoneyShares(this, claim.sagaType(), claim.amount().currency());
        long share = shares.of(claim);
        return share < claim.amount().minor() && (share == 0 || shares.isDisputed(claim));
    }

    /** The claim extended to the payments that came after it was made; empty unless it then has its full amount. */
    public Optional<Claim> renewed(Claim claim) {
        var renewed = new Claim(claim.sagaRow(), claim.sagaType(), claim.amount(), lastDelivered());
        var after = new OrderMoney(
                delivered,
                booked,
                Stream.concat(claims.stream().filter(other -> !other.equals(claim)), Stream.of(renewed))
                        .toList(),
                acceptances);
        long share = new MoneyShares(after, claim.sagaType(), claim.amount().currency()).of(renewed);
        return Optional.of(renewed).filter(_ -> share == claim.amount().minor());
    }

    /** How much of its amount the claim still has; empty if all of it, or if later payments make up for the rest. */
    public Optional<Money> shareIfShort(Claim claim) {
        long share = new MoneyShares(this, claim.sagaType(), claim.amount().currency()).of(claim);
        return Optional.of(claim.amount().withMinor(share))
                .filter(_ -> share < claim.amount().minor() && renewed(claim).isEmpty());
    }

    /** How much the claim has after voids and moves alone, as if nothing had been refunded; empty if its full amount. */
    public Optional<Money> shareIfShortWithoutRefunds(Claim claim) {
        var collected = new OrderMoney(
                delivered, booked.stream().filter(OrderMoney::collects).toList(), claims, List.of());
        return collected.shareIfShort(claim);
    }

    /**
     * True if no saga needs this payment. Example: a saga has taken 50.00, and another 50.00 comes. That is a surplus,
     * until the first payment is refunded or voided and the second replaces it.
     */
    public boolean isSurplus(Delivered payment) {
        Instant paidAt = entry(payment.effectKey()).map(Booked::time).orElse(Instant.MIN);
        boolean isUntouched = isUnused(payment) || withoutRefundsSince(paidAt).isUnused(payment);
        return isUntouched && hasRestAfterReplacingLosses(payment, paidAt);
    }

    private boolean isUnused(Delivered payment) {
        return new MoneyShares(this, payment.sagaType(), payment.amount().currency()).isUnused(payment);
    }

    /** The order's money as if nothing had gone back at or after this time. */
    private OrderMoney withoutRefundsSince(Instant time) {
        List<Booked> kept = booked.stream()
                .filter(entry -> collects(entry) || entry.time().isBefore(time))
                .toList();
        return new OrderMoney(delivered, kept, claims, acceptances);
    }

    /**
     * Whether some of the payment is left if every saga may draw on it for the money that it has lost. A loss counts if
     * it happened after the payment, or if the sagas learnt of it only then.
     */
    private boolean hasRestAfterReplacingLosses(Delivered payment, Instant paidAt) {
        Set<String> deliveredLater = delivered.stream()
                .filter(other -> other.id() > payment.id())
                .map(Delivered::ledgerKey)
                .collect(Collectors.toSet());
        List<Booked> counted = booked.stream()
                .filter(entry ->
                        collects(entry) || !entry.time().isBefore(paidAt) || deliveredLater.contains(entry.effectKey()))
                .toList();
        List<Claim> onAllPayments = claims.stream()
                .map(claim -> new Claim(claim.sagaRow(), claim.sagaType(), claim.amount(), lastDelivered()))
                .toList();
        var money = new OrderMoney(delivered, counted, onAllPayments, acceptances);
        return new MoneyShares(money, payment.sagaType(), payment.amount().currency()).hasRest(payment);
    }

    /** True for a payment or a capture, and for a correction of one. */
    private static boolean collects(Booked entry) {
        return effectOf(entry.effectKey()).collects();
    }

    /** The amount of the entry with this key, if it takes money from that payment, or from the order as a whole. */
    public Optional<Money> takenFrom(StartingPayment payment, String effectKey) {
        Set<String> otherPayments = booked.stream()
                .filter(entry -> entry.amount().minor() > 0)
                .map(Booked::paymentId)
                .collect(Collectors.toCollection(HashSet::new));
        entry(payment.effectKey()).ifPresent(own -> otherPayments.remove(own.paymentId()));
        return entry(effectKey)
                .filter(entry -> entry.amount().minor() < 0 && !otherPayments.contains(entry.paymentId()))
                .map(Booked::amount);
    }

    /** Ignores the account, since a delivered key may carry a route's name there. */
    private Optional<Booked> entry(String effectKey) {
        return booked.stream()
                .filter(entry -> EffectKeys.effect(entry.effectKey()).equals(EffectKeys.effect(effectKey)))
                .findFirst();
    }

    /** The effect that the entry with this key books or corrects. */
    public static EffectKey effectOf(String effectKey) {
        return EntryRules.correctedEffect(EffectKey.parse(EffectKeys.effect(effectKey)));
    }

    /** What sagas of this type were given by a time, as the provider dates it, whatever has gone back since. */
    public long paidBy(Instant time, String sagaType, String currency) {
        return sum(
                deliveredTo(sagaType)
                        .filter(entry -> entry.amount().minor() > 0
                                && booked.stream()
                                        .noneMatch(one -> one.effectKey().equals(entry.ledgerKey())
                                                && one.time().isAfter(time)))
                        .map(Delivered::amount),
                currency);
    }

    /** True if money went back at or after this time, allowing one second for the providers' rounding. */
    public boolean hasLostMoneySince(Instant time) {
        return booked.stream()
                .anyMatch(entry -> entry.amount().minor() < 0
                        && !entry.time().plusSeconds(1).isBefore(time));
    }

    public Optional<Claim> claimOf(long sagaRow) {
        return claims.stream().filter(claim -> claim.sagaRow() == sagaRow).findFirst();
    }

    public long lastDelivered() {
        return delivered.isEmpty() ? 0 : delivered.getLast().id();
    }

    /** As it will be once these movements are booked. */
    public OrderMoney with(List<Booked> expected) {
        return new OrderMoney(
                delivered, Stream.concat(booked.stream(), expected.stream()).toList(), claims, acceptances);
    }

    /** Whether sagas of the two types were given the same entry. */
    public boolean isShared(String sagaType, String otherType) {
        Set<String> keys = deliveredTo(sagaType).map(Delivered::ledgerKey).collect(Collectors.toSet());
        return deliveredTo(otherType).anyMatch(entry -> keys.contains(entry.ledgerKey()));
    }

    /**
     * How much of one payment the order still holds. A refund counts whether it names the payment or only the order.
     */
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

    /** Each entry once, although several routes may have delivered it. */
    Stream<Delivered> deliveredTo(String sagaType) {
        Map<String, Delivered> first = new LinkedHashMap<>();
        delivered.stream()
                .filter(entry -> entry.sagaType().equals(sagaType))
                .forEach(entry -> first.putIfAbsent(entry.ledgerKey(), entry));
        return first.values().stream();
    }

    private static long sum(Stream<Money> amounts, String currency) {
        return amounts.filter(amount -> amount.currency().equals(currency))
                .mapToLong(Money::minor)
                .sum();
    }
}
