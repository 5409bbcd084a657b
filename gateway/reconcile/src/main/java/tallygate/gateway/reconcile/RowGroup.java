package tallygate.gateway.reconcile;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Optional;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * The sums of a day's statement rows that agree in kind, match result, currencies, payout and direction. Period
 * reports, balances and payouts are computed from these groups instead of from single rows.
 *
 * <p>A group has two sides, which may differ in currency. For a payment of 50.00 with a fee of 1.50, the payer's side
 * is an {@link #amount} of 50.00. The merchant's balance has {@link #settled} 50.00, {@link #fees} 1.50 and
 * {@link #net} 48.50.
 *
 * @param result the code of the {@link MatchResult} from the last run; empty before the first
 * @param bookedDay the day of their ledger entries, if that is another day
 */
public record RowGroup(
        LocalDate day,
        RowKind kind,
        String result,
        long count,
        long grossMinor,
        String currency,
        Fee fee,
        Settlement settlement,
        Optional<LocalDate> bookedDay) {
    public static RowGroup of(StoredStatementRow stored) {
        StatementRow row = stored.row();
        return new RowGroup(
                stored.day(),
                row.kind(),
                stored.result(),
                1,
                row.grossMinor(),
                row.currency(),
                row.fee(),
                row.settlement(),
                stored.bookedDay());
    }

    public DayTotals.RowTotal total() {
        return new DayTotals.RowTotal(kind, currency, result, count, grossMinor);
    }

    /**
     * The figure that it counts for. Payments of other systems, and those undone before delivery, are not the ledger's.
     */
    public Category category() {
        return kind.sign() != 0 && (result.equals("foreign") || result.equals("reversed"))
                ? Category.OTHER
                : Category.of(kind);
    }

    /** The currency of the merchant's balance. */
    public String settledCurrency() {
        return settlement.net().isPresent() ? settlement.currency() : currency;
    }

    /**
     * What the payer paid or got back, signed and in {@link #currency}. For other rows, their effect on the balance
     * before fees.
     */
    public BigDecimal amount() {
        if (kind.sign() != 0) {
            return Amounts.major(kind.sign() * grossMinor, currency);
        }
        return settledCurrency().equals(currency) ? settled() : BigDecimal.ZERO;
    }

    /** The effect on the balance before fees, in {@link #settledCurrency}. */
    public BigDecimal settled() {
        return net().add(fees());
    }

    /** Positive if charged, in {@link #settledCurrency}. */
    public BigDecimal fees() {
        if (kind == RowKind.FEE) {
            return net().negate();
        }
        return movesNoMoney()
                ? BigDecimal.ZERO
                : fee.amount()
                        .filter(_ -> fee.currency().equals(settledCurrency()))
                        .orElse(BigDecimal.ZERO);
    }

    /** The effect on the balance, in {@link #settledCurrency}. */
    public BigDecimal net() {
        if (movesNoMoney()) {
            return BigDecimal.ZERO;
        }
        return settlement
                .net()
                .orElseGet(() -> kind == RowKind.FEE
                        ? Amounts.major(-grossMinor, currency)
                        : Amounts.major(kind == RowKind.PAYOUT ? -grossMinor : kind.sign() * grossMinor, currency)
                                .subtract(fees()));
    }

    /** Test rows, and rows such as failed attempts that state no net amount. */
    private boolean movesNoMoney() {
        return kind == RowKind.TEST
                || (Category.of(kind) == Category.OTHER && settlement.net().isEmpty());
    }

    /** Fees are also part of other rows. */
    public boolean countsFor(Category figure) {
        return figure == Category.FEES ? fees().signum() != 0 : category() == figure;
    }
}
