package tallygate.gateway.reconcile;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tallygate.config.text.Messages;

/**
 * Where the rows of one imported file went. The other counts sum to {@code rows}.
 *
 * @param pending not reconciled yet, or waiting for a task
 * @param nonPayment fees, payouts, test rows, other systems' orders, and payments that were undone or are older than
 *     the account
 * @param duplicates counted in another row or file, or removed by retention
 */
public record RowAccounting(
        String file,
        long rows,
        long matched,
        long discrepancies,
        long pending,
        long nonPayment,
        long notUnderstood,
        long duplicates) {
    private enum Group {
        MATCHED,
        DISCREPANCY,
        PENDING,
        NON_PAYMENT,
        NOT_UNDERSTOOD
    }

    public static RowAccounting of(StatementStore.StoredFile file, List<DayTotals.RowTotal> totals) {
        long rows = file.rowsNew() + file.rowsKnown();
        Map<Group, Long> counts = totals.stream()
                .collect(Collectors.toMap(total -> group(total.result()), DayTotals.RowTotal::count, Long::sum));
        return new RowAccounting(
                file.name(),
                rows,
                counts.getOrDefault(Group.MATCHED, 0L),
                counts.getOrDefault(Group.DISCREPANCY, 0L),
                counts.getOrDefault(Group.PENDING, 0L),
                counts.getOrDefault(Group.NON_PAYMENT, 0L),
                counts.getOrDefault(Group.NOT_UNDERSTOOD, 0L),
                rows - totals.stream().mapToLong(DayTotals.RowTotal::count).sum());
    }

    private static Group group(String result) {
        return switch (result) {
            case "", "task-open", "recovered", "split-incomplete" -> Group.PENDING;
            case "noted", "foreign", "reversed", "environment", "before-opening" -> Group.NON_PAYMENT;
            case MatchResult.ACCEPTED -> Group.DISCREPANCY;
            case "not-understood" -> Group.NOT_UNDERSTOOD;
            default -> CompletenessCertificate.DONE.contains(result) ? Group.MATCHED : Group.DISCREPANCY;
        };
    }

    public String describe(Messages messages) {
        return messages.get("accounting", rows, matched, discrepancies, pending, nonPayment, notUnderstood, duplicates);
    }
}
