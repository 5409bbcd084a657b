package tallygate.gateway.order;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.callback.EffectKind;
import tallygate.gateway.task.TaskId;

/**
 * One payment in a list.
 *
 * @param time of its first entry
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
        return PaymentSummary.of(movements);
    }
}
