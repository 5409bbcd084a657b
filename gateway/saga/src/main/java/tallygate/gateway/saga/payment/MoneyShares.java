package tallygate.gateway.saga.payment;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.saga.payment.OrderMoney.Acceptance;
import tallygate.gateway.saga.payment.OrderMoney.Booked;
import tallygate.gateway.saga.payment.OrderMoney.Claim;
import tallygate.gateway.saga.payment.OrderMoney.Delivered;
import tallygate.gateway.task.EffectKeys;

/**
 * Works out how much of an order's money in one currency each saga has, and how much is free for another. The payments
 * are shared out, oldest first, among <i>claims</i> (the prices that sagas have taken) and <i>acceptances</i> (money
 * that an operator has kept by resolving a discrepancy). A saga may use only payments that a route has delivered to its
 * type. The ledger says what is left of each, because it also knows the refunds that a route does not select, or has
 * not delivered yet.
 *
 * <p>A claim shrinks when the payments behind it are refunded. Example: an order of 50.00 is paid, completed and
 * refunded. A new payment of 50.00 then pays a second saga, although the net money is no more than the first one took.
 */
final class MoneyShares {
    private final OrderMoney money;
    private final String sagaType;
    private final String currency;
    /** The accounts that have paid this saga type. The same order number at another account is another order. */
    private final Set<String> accounts;

    private final Map<String, String> paymentByKey = new HashMap<>();
    private final List<Booked> entries;
    /** By payment id, the minor units that are neither refunded nor shared out yet. */
    private final Map<String, Long> left = new HashMap<>();

    private final Map<Claim, Long> shares = new HashMap<>();
    /** The payments of which a claim or an acceptance has taken something. */
    private final Set<String> used = new HashSet<>();

    private long taken;

    MoneyShares(OrderMoney money, String sagaType, String currency) {
        this.money = money;
        this.sagaType = sagaType;
        this.currency = currency;
        this.accounts = money.deliveredTo(sagaType)
                .map(entry -> EffectKeys.account(entry.account()))
                .collect(Collectors.toSet());
        money.booked().forEach(entry -> paymentByKey.put(entry.effectKey(), entry.paymentId()));
        this.entries = ownEntries();
        entries.forEach(entry -> left.merge(entry.paymentId(), entry.amount().minor(), Long::sum));
        deductUnlinkedRefunds();
        limitToDelivered();
        shareOut();
    }

    /** What a further saga can take: the rest of the delivered payments, at most the order's untaken net money. */
    long unclaimed() {
        long ofPayments = payments(sagaType, Long.MAX_VALUE).keySet().stream()
                .mapToLong(this::leftOf)
                .sum();
        long ofOrder =
                entries.stream().mapToLong(entry -> entry.amount().minor()).sum() - taken;
        return Math.max(0, Math.min(ofPayments, ofOrder));
    }

    /** Whether the payment holds money, and none of it was taken. */
    boolean isUnused(Delivered payment) {
        return hasRest(payment) && !used.contains(paymentOf(payment));
    }

    boolean hasRest(Delivered payment) {
        return leftOf(paymentOf(payment)) > 0;
    }

    /** How much of its amount the claim still has. */
    long of(Claim claim) {
        return shares.getOrDefault(claim, 0L);
    }

    /** True if a chargeback stands against a payment that the claim may use, or against no known payment. */
    boolean isDisputed(Claim claim) {
        Set<String> own = payments(claim.sagaType(), claim.lastDelivered()).keySet();
        Set<String> all = collections().map(Booked::paymentId).collect(Collectors.toSet());
        return entries.stream()
                        .filter(entry -> entry.isDispute()
                                && (own.contains(entry.paymentId()) || !all.contains(entry.paymentId())))
                        .mapToLong(entry -> entry.amount().minor())
                        .sum()
                < 0;
    }

    /**
     * The ledger entries of {@link #accounts}. A delivered payment's entries under another account count too, since an
     * account may have been renamed, unless the ledger has payments under both names.
     */
    private List<Booked> ownEntries() {
        Set<String> ids = money.deliveredTo(sagaType).map(this::paymentOf).collect(Collectors.toSet());
        Set<String> paid = money.booked().stream()
                .filter(entry -> EffectKeys.collects(entry.effectKey()))
                .map(Booked::account)
                .collect(Collectors.toSet());
        boolean isKnown = accounts.stream().anyMatch(paid::contains);
        return money.booked().stream()
                .filter(entry -> entry.amount().currency().equals(currency))
                .filter(entry -> accounts.contains(entry.account())
                        || (ids.contains(entry.paymentId()) && !(isKnown && paid.contains(entry.account()))))
                .toList();
    }

    private Stream<Booked> collections() {
        return entries.stream().filter(entry -> entry.amount().minor() > 0);
    }

    /** A refund that names only the order comes off the payments before it, newest first. */
    private void deductUnlinkedRefunds() {
        List<Booked> newestFirst = entries.stream()
                .sorted(Comparator.comparing(Booked::time).reversed())
                .toList();
        for (Booked refund : newestFirst) {
            for (Booked payment : newestFirst) {
                long amount = Math.min(-left.getOrDefault(refund.paymentId(), 0L), leftOf(payment.paymentId()));
                if (amount > 0
                        && payment.amount().minor() > 0
                        && !payment.time().isAfter(refund.time())) {
                    left.merge(refund.paymentId(), amount, Long::sum);
                    left.merge(payment.paymentId(), -amount, Long::sum);
                }
            }
        }
    }

    private void limitToDelivered() {
        Map<String, Long> delivered = new HashMap<>();
        money.delivered().stream()
                .map(Delivered::sagaType)
                .distinct()
                .forEach(type -> payments(type, Long.MAX_VALUE)
                        .forEach((payment, amount) -> delivered.merge(payment, amount, Math::max)));
        delivered.forEach((payment, amount) -> left.merge(payment, amount, Math::min));
    }

    /**
     * Serves the claims, oldest first. Accepted money is set aside before a claim that was made after a later delivery,
     * so that claim cannot use it. An accepted surplus is set aside only after the first claim.
     */
    private void shareOut() {
        long accepted = acceptedThrough(Acceptance.Undone.class);
        long surplus = acceptedThrough(Acceptance.Surplus.class);
        long through = accepted;
        for (Claim claim : money.claims()) {
            if (claim.amount().currency().equals(currency)) {
                takeAccepted(through < claim.lastDelivered() ? through : 0);
                shares.put(
                        claim,
                        take(
                                payments(claim.sagaType(), claim.lastDelivered())
                                        .keySet(),
                                claim.amount().minor()));
                through = Math.max(accepted, surplus);
            }
        }
        takeAccepted(through);
    }

    /** The id of the newest delivery that such an acceptance covers; 0 if there is none. */
    private long acceptedThrough(Class<? extends Acceptance> kind) {
        Set<String> keys = money.delivered().stream()
                .filter(entry ->
                        money.acceptances().stream().filter(kind::isInstance).anyMatch(one -> covers(one, entry)))
                .map(Delivered::ledgerKey)
                .collect(Collectors.toSet());
        return money.deliveredTo(sagaType)
                .filter(entry -> keys.contains(entry.ledgerKey()))
                .mapToLong(Delivered::id)
                .max()
                .orElse(0);
    }

    private boolean covers(Acceptance acceptance, Delivered entry) {
        return switch (acceptance) {
            case Acceptance.Undone(long task) -> task == entry.task();
            case Acceptance.Surplus(String key) -> key.equals(entry.ledgerKey()) || isNoLater(entry.ledgerKey(), key);
        };
    }

    /**
     * Compares two payments by the provider's clock. A statement calls the later of two payments the surplus, but its
     * webhook may have come first and paid the saga. The money that is left over is then the earlier payment's.
     */
    private boolean isNoLater(String key, String otherKey) {
        return timeOf(key)
                .flatMap(time -> timeOf(otherKey).map(other -> !time.isAfter(other)))
                .orElse(false);
    }

    private Optional<Instant> timeOf(String ledgerKey) {
        return collections()
                .filter(entry -> entry.effectKey().equals(ledgerKey))
                .map(Booked::time)
                .findFirst();
    }

    /** Sets aside the payments up to this delivery, but not what came later under the same id, such as a capture. */
    private void takeAccepted(long lastDelivered) {
        Map<String, Long> all = payments(sagaType, Long.MAX_VALUE);
        payments(sagaType, lastDelivered)
                .forEach((payment, amount) -> take(
                        Set.of(payment), Math.max(0, leftOf(payment) - (all.getOrDefault(payment, amount) - amount))));
    }

    private long take(Set<String> payments, long wanted) {
        long got = 0;
        for (String payment : payments) {
            long part = Math.min(wanted - got, leftOf(payment));
            left.merge(payment, -part, Long::sum);
            got += part;
            if (part > 0) {
                used.add(payment);
            }
        }
        taken += got;
        return got;
    }

    private long leftOf(String payment) {
        return Math.max(0, left.getOrDefault(payment, 0L));
    }

    /** What has come in for a type up to a delivery, by payment id, oldest first. */
    private Map<String, Long> payments(String type, long lastDelivered) {
        Map<String, Long> payments = new LinkedHashMap<>();
        money.deliveredTo(type)
                .filter(entry -> entry.id() <= lastDelivered && accounts.contains(EffectKeys.account(entry.account())))
                .filter(entry ->
                        entry.amount().minor() > 0 && entry.amount().currency().equals(currency))
                .forEach(
                        entry -> payments.merge(paymentOf(entry), entry.amount().minor(), Long::sum));
        return payments;
    }

    /** An event may know its payment by another id than the ledger does. */
    private String paymentOf(Delivered delivered) {
        return paymentByKey.getOrDefault(delivered.ledgerKey(), delivered.paymentId());
    }
}
