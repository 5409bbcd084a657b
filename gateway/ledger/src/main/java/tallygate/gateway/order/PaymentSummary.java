package tallygate.gateway.order;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.ToLongFunction;
import tallygate.callback.EffectKind;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.query.LedgerRow.Delivery;
import tallygate.gateway.payment.query.Sums;

/**
 * The result of some entries, those of a payment or of an order.
 *
 * @param collected before refunds and disputes; one amount per currency
 * @param net one amount per currency
 * @param deliveries by route, the worst state of its deliveries
 * @param isDamaged a payment's record cannot be read, so deliveries and entries may be missing
 */
public record PaymentSummary(
        PaymentState state,
        List<Money> collected,
        List<Money> net,
        SortedMap<String, Delivery> deliveries,
        boolean isDamaged) {
    /** One entry, with its delivery to each route that takes it. */
    public record Movement(
            Instant time,
            EffectKind kind,
            Money amount,
            String order,
            Map<String, Delivery> deliveries,
            boolean isDamaged) {}

    /** @param movements not empty */
    public static PaymentSummary of(List<Movement> movements) {
        SortedMap<String, Sums> sums = new TreeMap<>();
        SortedMap<String, Delivery> deliveries = new TreeMap<>();
        for (Movement movement : movements) {
            sums.merge(
                    movement.amount().currency(),
                    Sums.ZERO.plus(movement.kind(), movement.amount().minor()),
                    Sums::plus);
            movement.deliveries()
                    .forEach((route, delivery) ->
                            deliveries.merge(route, delivery, BinaryOperator.minBy(Comparator.naturalOrder())));
        }
        boolean hasMoved =
                movements.stream().anyMatch(movement -> movement.amount().minor() != 0);
        return new PaymentSummary(
                PaymentState.of(sums.values(), hasMoved),
                amounts(sums, Sums::collected),
                amounts(sums, Sums::net),
                deliveries,
                movements.stream().anyMatch(Movement::isDamaged));
    }

    private static List<Money> amounts(Map<String, Sums> sums, ToLongFunction<Sums> part) {
        return sums.entrySet().stream()
                .map(currency -> new Money(part.applyAsLong(currency.getValue()), currency.getKey()))
                .toList();
    }
}
