package tallygate.gateway.reconcile.statement.stripe;

import java.math.BigDecimal;
import java.time.Instant;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.signature.LetterCase;

/** The export on a payout's page in Stripe's dashboard. It names neither the payout nor its amount. */
public final class StripePayoutParser extends StripeParser {
    private String payout = "";

    public StripePayoutParser(Columns header, ReadContext context) throws BadStatementException {
        super(header, context);
        context.declare(Contents.PAYOUT_ROWS);
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        String currency = cells.currency("Currency");
        String settled = cells.currencyOr("Converted Currency", currency);
        long amount = cells.minor(amountColumn, currency);
        BigDecimal gross = cells.decimal(cells.has("Converted Amount") ? "Converted Amount" : amountColumn, settled);
        BigDecimal fee = cells.decimalOrZero("Fees", settled);
        BigDecimal net = cells.decimal("Net", settled);
        if (gross.subtract(fee).compareTo(net) != 0) {
            throw new BadRowException(Sentence.of("file.net", gross, fee, net));
        }
        // Amount is the authorised one, which a partial capture does not reach.
        if (currency.equals(settled)) {
            amount = cells.toMinor(amountColumn, gross, currency);
        }
        String id = cells.key("ID");
        RowKind kind = StripeBalanceParser.kind(
                LetterCase.lower(cells.text("Type")).replace(' ', '_'), id, Long.signum(amount));
        Instant time = time(cells);
        String order = order(cells);
        RowIds ids;
        if (kind == RowKind.PAY) {
            ids = RowIds.of(cells.requiredKey("ID"), "", order, "paid:" + id);
        } else if (kind == RowKind.REFUND && id.matches("(re|pyr)_.*")) {
            ids = RowIds.of(id, "", order, "refunded:" + id);
        } else if (kind == RowKind.CHARGEBACK && id.matches("d[pu]_.*")) {
            ids = RowIds.of(id, "", order, "charged-back:" + id);
        } else {
            String description = (id.isEmpty() ? cells.keyword("Type") : id) + ":" + time + ":" + amount;
            ids = RowIds.of(derivedId(cells, description), kind.isNonPayment() ? "" : id, order);
        }
        if (payout.isEmpty()) {
            payout = Settlement.UNNAMED_PAYOUT + ids.transaction();
        }
        Settlement settlement = Settlement.of(net, settled, payout);
        return cells.toRow(kind, ids, amount, currency, Fee.charged(fee, settled), cells.text("Type"), time, settlement)
                .with(StatementRow.Details.of(kind == RowKind.PAY ? id : "", isRecurring(cells)));
    }
}
