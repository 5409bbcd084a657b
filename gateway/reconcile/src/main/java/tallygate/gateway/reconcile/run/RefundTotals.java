package tallygate.gateway.reconcile.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.statement.RefundState;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Divides the entry of a running total among the refunds that it includes. Example: Alipay refunds 30.00 and then
 * 25.00, and the first notification is lost or late. The second states a total of 55.00, which becomes one entry. Each
 * of the statement's two rows is compared with its part of that entry.
 */
final class RefundTotals {
    private RefundTotals() {}

    /** Whether the row is a completed refund that has no entry of its own amount. */
    static boolean isUnexplained(StatementRow row, Map<String, LocalPayment> byEffect) {
        return row.kind() == RowKind.REFUND
                && !row.ids().original().isEmpty()
                && !row.ids().effects().isEmpty()
                && RefundState.of(row.status()) == RefundState.COMPLETED
                && row.ids()
                        .firstIn(byEffect)
                        .filter(local -> local.hasAmountOf(row))
                        .isEmpty();
    }

    /**
     * A total is divided only if it equals its own row plus the unbooked rows since the previous total.
     *
     * @param rows those of one payment, of any day
     * @return the parts, by the effect keys of their rows
     */
    static Map<String, LocalPayment> parts(List<StatementRow> rows, Map<String, LocalPayment> byEffect) {
        Map<String, LocalPayment> parts = new HashMap<>();
        List<StatementRow> included = new ArrayList<>();
        for (StatementRow row : rows.stream()
                .filter(one -> isUnexplained(one, byEffect))
                // Within a second, the bill's order says nothing. The notified refund has the total, so it came last.
                .sorted(Comparator.comparing(StatementRow::occurredAt)
                        .thenComparing(one -> one.ids()
                                .firstIn(byEffect)
                                .filter(own -> own.amountMinor().orElse(-1) != 0)
                                .isPresent()))
                .toList()) {
            Optional<LocalPayment> own = row.ids().firstIn(byEffect);
            if (own.isEmpty() || own.get().amountMinor().orElse(-1) == 0) {
                included.add(row);
            } else if (own.get().evidence() == LocalPayment.Evidence.RUNNING_TOTAL) {
                LocalPayment total = own.get();
                included.add(row);
                if (included.stream().mapToLong(StatementRow::grossMinor).sum()
                        == total.amountMinor().orElse(0)) {
                    included.forEach(one -> parts.put(one.ids().effects().getFirst(), total.part(one.grossMinor())));
                }
                included.clear();
            }
        }
        return parts;
    }
}
