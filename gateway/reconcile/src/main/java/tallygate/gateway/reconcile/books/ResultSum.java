package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.RowKind;

/**
 * A period's statement rows of one figure and result. Every row is in exactly one.
 *
 * @param amount signed major units, before fees
 */
public record ResultSum(String currency, Category figure, String result, long rows, BigDecimal amount) {

    static List<ResultSum> of(List<RowGroup> groups) {
        Map<ResultSum, ResultSum> sums = new TreeMap<>(Comparator.comparing(ResultSum::currency)
                .thenComparing(ResultSum::figure)
                .thenComparing(ResultSum::result));
        groups.stream().map(ResultSum::of).forEach(sum -> sums.merge(sum, sum, ResultSum::plus));
        return List.copyOf(sums.values());
    }

    private static ResultSum of(RowGroup group) {
        String currency = group.currency();
        BigDecimal amount = group.amount();
        if (group.kind().sign() == 0 && group.net().signum() != 0) {
            currency = group.settledCurrency();
            amount = group.kind() == RowKind.FEE ? group.net() : group.settled();
        } else if (group.kind().sign() == 0) {
            // Test rows and failed attempts state an amount, but move nothing.
            amount = Amounts.major(group.grossMinor(), currency);
        }
        return new ResultSum(
                currency, Category.of(group.kind()), group.result(), group.count(), Amounts.scaled(amount, currency));
    }

    private ResultSum plus(ResultSum other) {
        return new ResultSum(currency, figure, result, rows + other.rows, amount.add(other.amount));
    }
}
