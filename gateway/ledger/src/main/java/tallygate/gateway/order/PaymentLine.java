package tallygate.gateway.order;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.EffectKind;
import tallygate.gateway.payment.query.LedgerRow.Delivery;
import tallygate.gateway.task.TaskId;

/**
 * One payment in a list.
 *
 * @param time of its first entry that has not been reversed, or of its first if all have
 * @param order that of its latest entry; empty if no event has named one
 * @param task one that shows the payment's events; empty if it has none
 */
public record PaymentLine(
        Instant time,
        String account,
        String provider,
        String paymentId,
        String order,
        List<PaymentSummary.Movement> movements,
        Optional<TaskId> task) {
    /** A refund that was booked by hand for a whole day can be dated before its payment. */
    public Instant paidAt() {
        return movements.stream()
                .filter(movement -> movement.kind() == EffectKind.PAID || movement.kind() == EffectKind.CAPTURED)
                .map(PaymentSummary.Movement::time)
                .min(Instant::compareTo)
                .orElse(time);
    }

    public PaymentSummary summary() {
        return PaymentSummary.of(
                movements.stream().map(this::withoutFormerHandWork).toList());
    }

    /**
     * Hides a delivery that an operator resolved while the payment was on another order, if the same route has a
     * delivery on the present order. The old one says nothing about how the money reached this order.
     */
    private PaymentSummary.Movement withoutFormerHandWork(PaymentSummary.Movement movement) {
        Map<String, Delivery> deliveries = new HashMap<>(movement.deliveries());
        deliveries
                .entrySet()
                .removeIf(route -> route.getValue() == Delivery.RESOLVED
                        && !movement.order().equals(order)
                        && movements.stream()
                                .anyMatch(other -> other.order().equals(order)
                                        && other.deliveries().containsKey(route.getKey())));
        return new PaymentSummary.Movement(
                movement.time(),
                movement.kind(),
                movement.amount(),
                movement.order(),
                deliveries,
                movement.isDamaged());
    }

    /** The former order on which a route's delivery is in this state, if none on the present order is. */
    public Optional<String> formerOrderWith(String route, Delivery delivery) {
        List<String> orders = movements.stream()
                .filter(movement -> movement.deliveries().get(route) == delivery)
                .map(PaymentSummary.Movement::order)
                .toList();
        return orders.contains(order)
                ? Optional.empty()
                : orders.stream().filter(other -> !other.isEmpty()).findFirst();
    }
}
