package tallygate.gateway.reconcile.statement.stripe;

import java.math.BigDecimal;
import java.util.regex.Pattern;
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

/** Stripe's balance transactions: the itemized reports and the dashboard's balance export. */
public final class StripeBalanceParser extends StripeParser {
    private static final String FACING_AMOUNT = "customer_facing_amount";
    private static final String FACING_CURRENCY = "customer_facing_currency";
    private static final Pattern NON_PAYMENT = Pattern.compile(
            "(advance|anticipation|application_fee|climate|connect_|contribution|currency_conversion|financing|issuing|other_adjustment|"
                + "payment_network_reserve|payout_minimum|platform_earning|reserve|risk_reserved|topup|transfer).*");

    private final String idColumn;
    private final String typeColumn;
    private final String sourceColumn;

    public StripeBalanceParser(Columns header, ReadContext context) throws BadStatementException {
        super(header, context);
        idColumn = header.oneOf("balance_transaction_id", "id");
        typeColumn = header.oneOf("reporting_category", "Type");
        sourceColumn = header.oneOf("source_id", "Source");
        if (!header.has(sourceColumn)) {
            header.require(sourceColumn, "payment_intent_id");
        }
        // The payout reconciliation report differs from the activity report only in starting with the payout.
        if (header.startsWith("automatic_payout_id")) {
            context.declare(Contents.PAYOUT_ROWS);
        } else if (typeColumn.equals("Type")) {
            context.declare(Contents.ACTIVITY, Contents.PAYOUTS);
        } else {
            context.declare(Contents.ACTIVITY);
        }
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        String settled = cells.currency("currency");
        BigDecimal gross = cells.decimal(amountColumn, settled);
        BigDecimal fee = cells.decimalOrZero("fee", settled);
        BigDecimal net = cells.decimalOrZero("net", settled);
        BigDecimal platformFee = cells.decimalOrZero("Destination Platform Fee", settled);
        if (cells.has("fee")
                && cells.has("net")
                && platformFee.signum() == 0
                && gross.subtract(fee).compareTo(net) != 0) {
            throw new BadRowException(Sentence.of("file.net", gross, fee, net));
        }
        // Callbacks state what the customer paid, before conversion.
        boolean converted = cells.has(FACING_AMOUNT) && cells.has(FACING_CURRENCY);
        String currency = converted ? cells.currency(FACING_CURRENCY) : settled;
        long amount = Math.abs(cells.minor(converted ? FACING_AMOUNT : amountColumn, currency));
        String type = cells.text(typeColumn);
        RowKind kind = kind(Columns.keyword(type), cells.text(sourceColumn), gross.signum());
        if (kind == RowKind.PAY && currency.equals(settled) && amount != cells.minor(amountColumn, settled)) {
            throw cells.invalid(FACING_AMOUNT, Sentence.of("file.facing-amount", amountColumn, gross));
        }
        String payout = payout(cells, settled);
        Settlement settlement = cells.has("net") ? Settlement.of(net, settled, payout) : Settlement.NOT_STATED;
        Fee charged = cells.has("fee") ? Fee.charged(fee, settled) : Fee.NOT_STATED;
        // Every report names a payment's charge, and the balance transaction of anything else.
        String movementColumn = kind == RowKind.PAY ? sourceColumn : idColumn;
        return cells.toRow(kind, ids(cells, kind), amount, currency, charged, type, time(cells), settlement)
                .with(StatementRow.Details.of(cells.key(movementColumn), isRecurring(cells)));
    }

    /** A payout that has failed returns to the balance and is part of a later one. */
    private String payout(Cells cells, String currency) throws BadRowException {
        String source = cells.id(sourceColumn);
        if (cells.keyword(typeColumn).equals("payout") && !source.isEmpty()) {
            cells.notePayout(source, currency, "Available On (UTC)", "trace_id");
            return source;
        }
        Columns header = cells.columns();
        String payout = cells.id(header.oneOf("automatic_payout_id", "Transfer"));
        if (payout.equals(source)) {
            return "";
        }
        cells.notePayout(
                payout,
                currency,
                header.oneOf(
                        "automatic_payout_effective_at_utc", "automatic_payout_effective_at", "Transfer Date (UTC)"),
                "trace_id");
        return payout;
    }

    static RowKind kind(String type, String source, int sign) {
        RowKind kind = switch (type) {
            case "charge", "payment" -> RowKind.PAY;
            case "refund", "payment_refund" -> RowKind.REFUND;
            case "charge_failure", "payment_failure_refund", "payment_reversal" -> RowKind.REVERSED;
            case "refund_failure" -> RowKind.REFUND_REVERSED;
            case "partial_capture_reversal" -> RowKind.NOT_CAPTURED;
            case "dispute" -> RowKind.CHARGEBACK;
            case "dispute_reversal" -> RowKind.CHARGEBACK_REVERSED;
            case "adjustment" ->
                !source.matches("(dp|du|ch|py)_.*")
                        ? RowKind.UNKNOWN
                        : sign < 0 ? RowKind.CHARGEBACK : RowKind.CHARGEBACK_REVERSED;
            case "fee", "tax", "network_cost", "stripe_fee", "stripe_fx_fee", "tax_fee" -> RowKind.FEE;
            case "payout", "payout_reversal", "payout_cancel", "payout_failure" -> RowKind.PAYOUT;
            default -> NON_PAYMENT.matcher(type).matches() ? RowKind.OTHER : RowKind.UNKNOWN;
        };
        return kind.withSign(sign);
    }

    private RowIds ids(Cells cells, RowKind kind) throws BadRowException {
        String source = kind.isNonPayment() || kind == RowKind.UNKNOWN
                ? cells.key(sourceColumn)
                : cells.requiredKey(sourceColumn);
        String payment = payment(cells, cells.has("charge_id") ? cells.key("charge_id") : source);
        String order = order(cells);
        String movement = cells.has(idColumn)
                ? cells.key(idColumn)
                : source.isEmpty()
                        ? time(cells) + ":" + cells.line()
                        : kind == RowKind.NOT_CAPTURED ? source + ":not-captured" : source;
        if (kind != RowKind.PAY && RowIds.isStripeCharge(source)) {
            // The dashboard may give the charge as the source of its refund or dispute.
            return RowIds.of(movement, payment, order);
        }
        return switch (kind) {
            case PAY -> RowIds.of(payment, "", order, "paid:" + payment, "paid:" + source);
            case REFUND -> RowIds.of(source, payment, order, "refunded:" + source);
            case REFUND_REVERSED -> RowIds.of(movement, source, order, "refund-reversed:" + source);
            case CHARGEBACK -> RowIds.of(source, payment, order, "charged-back:" + source);
            case CHARGEBACK_REVERSED ->
                RowIds.of(source + ":reversed", payment, order, "chargeback-reversed:" + source);
            default -> RowIds.of(movement, kind.isNonPayment() ? "" : payment, order);
        };
    }
}
