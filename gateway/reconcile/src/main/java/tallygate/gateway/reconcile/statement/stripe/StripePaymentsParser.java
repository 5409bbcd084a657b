package tallygate.gateway.reconcile.statement.stripe;

import java.math.BigDecimal;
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

/**
 * The dashboard's payments export. It lists attempts too, and shows refunds and disputes only as totals per payment.
 */
public final class StripePaymentsParser extends StripeParser {
    public StripePaymentsParser(Columns header, ReadContext context) throws BadStatementException {
        super(header, context);
        header.require("Status");
        context.declare(Contents.ACTIVITY, Contents.PAYMENTS_ONLY);
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        String currency = cells.currency("Currency");
        long amount = cells.minor(amountColumn, currency);
        String charge = cells.key("id");
        // A payment without a charge was made outside Stripe, as an invoice that is marked paid.
        RowKind kind = charge.isEmpty() && !cells.has("Fee")
                ? RowKind.OTHER
                : kind(cells).withSign(Long.signum(amount));
        String payment = payment(cells, kind == RowKind.PAY ? cells.requiredKey("id") : charge);
        RowIds ids = kind == RowKind.PAY
                ? RowIds.of(payment, "", order(cells), "paid:" + payment, "paid:" + charge)
                : RowIds.of(payment + ":" + charge + ":" + time(cells), "", order(cells));
        String feeCurrency = cells.currencyOr("Converted Currency", currency);
        Fee fee = cells.has("Fee") ? Fee.charged(cells.decimal("Fee", feeCurrency), feeCurrency) : Fee.NOT_STATED;
        Settlement settlement = Settlement.NOT_STATED;
        if (kind == RowKind.PAY && cells.has("Converted Amount") && fee.amount().isPresent()) {
            BigDecimal converted = cells.decimal("Converted Amount", feeCurrency);
            settlement = Settlement.of(converted.subtract(fee.amount().get()), feeCurrency, "");
        }
        long refunded = Math.abs(cells.minorOrZero("Amount Refunded", currency));
        return cells.toRow(kind, ids, amount, currency, fee, cells.text("Status"), time(cells), settlement)
                .with(new StatementRow.Details(
                        kind == RowKind.PAY ? charge : "",
                        refunded,
                        disputed(cells, currency),
                        isRecurring(cells),
                        false));
    }

    /** An inquiry withdraws nothing, and a dispute that was won has been paid back. */
    private static long disputed(Cells cells, String currency) throws BadRowException {
        String status = cells.keyword("Dispute Status");
        if (status.startsWith("warning") || status.equals("won") || status.equals("prevented")) {
            return 0;
        }
        boolean lacksAmount = !status.isEmpty() && !cells.has("Disputed Amount");
        return Math.abs(cells.minorOrZero(lacksAmount ? "Amount" : "Disputed Amount", currency));
    }

    private static RowKind kind(Cells cells) throws BadRowException {
        if (cells.keyword("Mode").equals("test")) {
            return RowKind.TEST;
        }
        return switch (cells.keyword("Status").replace("_", "")) {
            case "paid",
                    "succeeded",
                    "refunded",
                    "partiallyrefunded",
                    "partialrefund",
                    "disputed",
                    "disputelost",
                    "disputewon" ->
                switch (cells.keyword("Captured")) {
                    case "", "true", "wahr", "1" -> RowKind.PAY;
                    case "false", "falsch", "0" -> RowKind.OTHER;
                    default -> throw cells.invalid("Captured", Sentence.of("file.true-or-false"));
                };
            case "failed",
                    "canceled",
                    "cancelled",
                    "blocked",
                    "incomplete",
                    "pending",
                    "processing",
                    "uncaptured",
                    "requirespaymentmethod",
                    "requiresconfirmation",
                    "requiresaction",
                    "requirescapture" -> RowKind.OTHER;
            default -> RowKind.UNKNOWN;
        };
    }
}
