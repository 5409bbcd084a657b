package tallygate.gateway.payment.query;

import java.util.List;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.TaskRow;

/**
 * All that is stored of one order's money.
 *
 * @param payments those that have an entry on the order
 * @param tasks those that name the order and have not expired
 * @param isWhole false if a record is damaged, the order has too many rows, or the shop has money that was accepted
 *     without an entry
 * @param isReported it has an unresolved {@code effect-missing}
 * @param awaitsCorrection an operator has yet to book a correction in the shop
 */
public record OrderRecords(
        String order,
        List<Payment> payments,
        List<TaskRow> tasks,
        boolean isWhole,
        boolean isReported,
        boolean awaitsCorrection) {}
