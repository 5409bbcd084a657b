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

    /** @param isDispute it is a chargeback, its reversal, or a correction of either */
    public record Booked(
            String account, String effectKey, String paymentId, Money amount, Instant time, boolean isDispute) {}

    /** @param lastDelivered the id of the newest delivered entry when the saga took the money */
    public record Claim(long sagaRow, String sagaType, Money amount, long lastDelivered) {}

    /** An operator's decision to keep one payment and what is left of those before it, so no later saga gets them. */
    public sealed interface Acceptance {
        /** Of {@code paid-but-undone}, which names the task of the newest payment. */
        record Undone(long task) implements Acceptance {}

        /** Of {@code paid-twice} or {@code paid-elsewhere}. The first saga may still take its price. */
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
    public Optional<Money> rest(Claim claim) {
        long share = new MoneyShares(this, claim.sagaType(), claim.amount().currency()).of(claim);
        return Optional.of(claim.amount().withMinor(share))
                .filter(_ -> share < claim.amount().minor() && renewed(claim).isEmpty());
    }

    /** How much of its amount the claim would have if nothing had been refunded or disputed; empty if all of it. */
    public Optional<Money> afterCorrections(Claim claim) {
        var collected = new OrderMoney(
                delivered,
                booked.stream()
                        .filter(entry -> effectOf(entry.effectKey()).collects())
                        .toList(),
                claims,
                List.of());
        return collected.rest(claim);
    }

    /**
     * True if no saga needed any of this payment when it was made, and some of it is still left. Example: a saga has
     * taken 50.00, and another 50.00 comes. That is a surplus, until the first payment is refunded or voided and the
     * second replaces it.
     */
    public boolean isSurplus(Delivered payment) {
        String currency = payment.amount().currency();
        Instant paidAt = entry(payment.effectKey()).map(Booked::time).orElse(Instant.MIN);
        var whenPaid = new OrderMoney(
                delivered,
                booked.stream()
                        .filter(entry -> effectOf(entry.effectKey()).collects()
                                || entry.time().isBefore(paidAt))
                        .toList(),
                claims,
                acceptances);
        if (Stream.of(this, whenPaid)
                .noneMatch(money -> new MoneyShares(money, payment.sagaType(), currency).isUnused(payment))) {
            return false;
        }
        // Let every claim use every payment, and leave out money that went back before this one came. Is any left?
        Set<String> later = delivered.stream()
                .filter(other -> other.id() > payment.id())
                .map(Delivered::ledgerKey)
                .collect(Collectors.toSet());
        var renewed = new OrderMoney(
                delivered,
                booked.stream()
                        .filter(entry -> effectOf(entry.effectKey()).collects()
                                || !entry.time().isBefore(paidAt)
                                || later.contains(entry.effectKey()))
                        .toList(),
                claims.stream()
                        .map(claim -> new Claim(claim.sagaRow(), claim.sagaType(), claim.amount(), lastDelivered()))
                        .toList(),
                acceptances);
        return new MoneyShares(renewed, payment.sagaType(), currency).hasRest(payment);
    }

    /** The amount of the entry with this key, if it takes money from that payment, or from the order as a whole. */
    public Optional<Money> takenFrom(StartingPayment payment, String effectKey) {
        Set<String> others = booked.stream()
                .filter(entry -> entry.amount().minor() > 0)
                .map(Booked::paymentId)
                .collect(Collectors.toCollection(HashSet::new));
        entry(payment.effectKey()).ifPresent(own -> others.remove(own.paymentId()));
        return entry(effectKey)
                .filter(entry -> entry.amount().minor() < 0 && !others.contains(entry.paymentId()))
                .map(Booked::amount);
    }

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
