package tallygate.gateway.reconcile.statement.stripe;

import java.math.BigDecimal;
import java.time.Instant;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.FlatReportParser;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Stripe's list of payouts, as an itemized report or the dashboard's export. Amounts are positive if they go to the
 * bank.
 */
public final class StripePayoutListParser extends FlatReportParser {
    private final String idColumn;
    private final String movementColumn;

    public StripePayoutListParser(Columns header, ReadContext context) throws BadStatementException {
        super(header.oneOf("effective_at_utc", "effective_at", "Arrival Date (UTC)"), header.oneOf("gross", "Amount"));
        idColumn = header.oneOf("payout_id", "id");
        movementColumn = header.oneOf("balance_transaction_id", "Balance Transaction");
        header.require(timeColumn, amountColumn, "currency", movementColumn);
        context.declare(Contents.PAYOUTS);
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        String currency = cells.currency("currency");
        String payout = cells.requiredKey(idColumn);
        String movement = cells.requiredKey(movementColumn);
        long amount = cells.minor(amountColumn, currency);
        BigDecimal fee = cells.decimalOrZero("fee", currency).abs();
        Instant time = cells.time(timeColumn, cells.context().zoneOf(timeColumn));
        // A payout that came back is a credit, and part of a later payout.
        boolean isReturned = cells.keyword("reporting_category").equals("payout_reversal");
        // The dashboard has one row for a failed payout and its return, which cancel out.
        boolean isVoid = cells.has("Failure Balance Transaction");
        if (!isReturned && !isVoid) {
            cells.notePayout(payout, currency, timeColumn, "trace_id");
        }
        BigDecimal gross = Amounts.major(isReturned ? Math.abs(amount) : -amount, currency);
        return new StatementRow(
                cells.line(),
                isVoid ? RowKind.OTHER : RowKind.PAYOUT,
                RowIds.of(movement, "", ""),
                Math.abs(amount),
                currency,
                Fee.charged(fee, currency),
                "payout",
                time,
                isVoid ? Settlement.NOT_STATED : Settlement.of(gross.subtract(fee), currency, isReturned ? "" : payout),
                StatementRow.Details.of(movement, false));
    }
}
