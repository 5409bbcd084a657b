package tallygate.gateway.ledger;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A movement of money as the provider reports it, without the operators' unconfirmed adjustments. {@link HandPair}
 * compares it with what was booked by hand, so that the same money does not count twice.
 *
 * @param amount what the ledger enters for it, without sign; empty if that is not known
 * @param order the shop's order number; empty while that is not known
 * @param isTotal its amount is the increase of a running total, and includes any movement whose own webhook was lost
 * @param undoes for a reversal, its target if the provider has not reported that
 * @param series shared by the movements whose amounts depend on each other
 */
public record Movement(
        EffectKey effect,
        Optional<Money> amount,
        String order,
        Instant time,
        boolean isTotal,
        Optional<EffectKey> undoes,
        String series,
        Links links) {

    /**
     * What ties a hand booking to the movement's payment.
     *
     * @param adjustments those that were entered on the payment
     * @param orders all that any event or adjustment of the payment names
     */
    public record Links(Set<String> ids, Set<EffectKey> adjustments, Set<String> orders, boolean isTest) {
        Links withOrder(String order) {
            return order.isEmpty()
                    ? this
                    : new Links(
                            ids,
                            adjustments,
                            Stream.concat(orders.stream(), Stream.of(order)).collect(Collectors.toSet()),
                            isTest);
        }
    }

    /**
     * A payment's movements, as they would be without some of its adjustments.
     *
     * @param entries those that are stored, without those of the adjustments that are left out
     */
    public static List<Movement> of(List<Fact> facts, List<Entry> entries, Predicate<Fact> isLeftOut) {
        Balance balance = Balance.of(facts.stream().filter(isLeftOut.negate()).toList());
        // A refund takes the order of its payment, even of one that only an adjustment has entered.
        Balance withPayments = Balance.of(
                facts.stream().filter(isLeftOut.negate().or(Fact::collects)).toList());
        // A move to another order would share a running total out anew among its entries.
        List<Entry> unmoved = entries.stream().map(entry -> entry.withOrder("")).toList();
        Map<EffectKey, Entry> standing = EntryRules.standing(EntryRules.enter(balance, unmoved));
        Map<EffectKey, Entry> stored = EntryRules.standing(entries);
        Map<String, Links> links = new HashMap<>();
        for (List<Fact> period : Subscriptions.periods(facts)) {
            Links own = links(period, balance.isTest());
            period.forEach(fact -> links.put(fact.eventId(), own));
        }
        List<Movement> movements = new ArrayList<>();
        for (Position position : balance.counted()) {
            EffectKey effect = position.effect();
            if (effect.sign() == 0
                    || facts.stream()
                            .noneMatch(fact ->
                                    !fact.isAdjustment() && fact.reports(effect) && balance.admits(fact.eventId()))) {
                continue;
            }
            Report report = position.report();
            Optional<EffectKey> undoes =
                    report.reverses().filter(_ -> position.amount().isEmpty());
            String order = shopsOrder(position.order(), facts);
            if (order.isEmpty() && !effect.collects()) {
                order = shopsOrder(
                        withPayments.orders().getOrDefault(position.source().eventId(), ""), facts);
            }
            // An entry stays on the order of a voided adjustment until something else names one.
            Entry entry = stored.get(effect);
            String keptOrder = entry != null && position.order().isEmpty() ? entry.order() : "";
            movements.add(new Movement(
                    effect,
                    undoes.isPresent()
                            ? report.amount()
                            : Optional.ofNullable(standing.get(effect))
                                    .map(planned -> planned.amount().absolute()),
                    order,
                    position.source().time(),
                    report.basis() == Report.Basis.RUNNING_TOTAL,
                    undoes,
                    effect.collects() ? position.paymentKey() : position.pool(),
                    Objects.requireNonNull(links.get(position.source().eventId()))
                            .withOrder(keptOrder)));
        }
        return movements;
    }

    /** An earlier adjustment, which a new one may repeat. */
    public static Movement of(HandBooking adjustment) {
        return new Movement(
                adjustment.effect(),
                Optional.of(adjustment.amount()),
                adjustment.order(),
                adjustment.time(),
                false,
                Optional.empty(),
                adjustment.id(),
                new Links(Set.of(), Set.of(), Set.of(), false));
    }

    private static Links links(List<Fact> facts, boolean isTest) {
        return new Links(
                facts.stream().flatMap(fact -> fact.ids().stream()).collect(Collectors.toSet()),
                facts.stream()
                        .filter(Fact::isAdjustment)
                        .flatMap(fact -> fact.report().stream())
                        .map(Report::effect)
                        .collect(Collectors.toSet()),
                facts.stream()
                        .filter(fact -> !fact.reference().isProvisional() && !(fact.isAdjustment() && fact.isVoided()))
                        .map(fact -> fact.reference().order())
                        .filter(order -> !order.isEmpty())
                        .collect(Collectors.toSet()),
                isTest);
    }

    /** Empty if only the provider's own id stands in for the order. */
    private static String shopsOrder(String order, List<Fact> facts) {
        List<OrderReference> naming = facts.stream()
                .map(Fact::reference)
                .filter(named -> named.order().equals(order))
                .toList();
        return !naming.isEmpty() && naming.stream().allMatch(OrderReference::isProvisional) ? "" : order;
    }

    /** For a movement without an order, a copy that is also compared with the hand bookings of these orders. */
    public Movement mayTake(List<String> orders) {
        Links wider = links;
        for (String other : order.isEmpty() ? orders : List.<String>of()) {
            wider = wider.withOrder(other);
        }
        return new Movement(effect, amount, order, time, isTotal, undoes, series, wider);
    }

    public long minor() {
        return amount.map(Money::minor).orElse(0L);
    }
}
