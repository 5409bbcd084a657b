package tallygate.gateway.reconcile.statement.acquirer;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import tallygate.callback.Sentence;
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

/** Razorpay's settlement reconciliation and combined reports, in major units. */
public final class RazorpayParser extends FlatReportParser {
    private final String typeColumn;
    private final List<String> orderColumns;

    public RazorpayParser(Columns header, ReadContext context) throws BadStatementException {
        super(header.oneOf("entity_created_at", "created_at"), "amount");
        typeColumn = header.oneOf("transaction_entity", "type");
        header.require(timeColumn, amountColumn, typeColumn, "credit", "currency");
        orderColumns = context.expected().options().orderKeys("order_id").stream()
                .map(key -> key.equals("receipt") ? "order_receipt" : key)
                .toList();
        context.requireDayCovered(0);
        // The combined report is of a range of time, the reconciliation report of settlements.
        if (typeColumn.equals("type")) {
            context.declare(Contents.ACTIVITY, Contents.PAYOUTS);
        } else {
            context.declare(Contents.PAYOUT_ROWS);
        }
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        if (cells.text(timeColumn).matches("\\d{10}")) {
            // The API's response has the same fields, but in minor units.
            throw cells.invalid(timeColumn, Sentence.of("file.razorpay-api"));
        }
        String currency = cells.currency("currency");
        long amount = cells.minor(amountColumn, currency);
        BigDecimal net = cells.decimalOrZero("credit", currency).subtract(cells.decimalOrZero("debit", currency));
        String id = cells.requiredKey("entity_id");
        String dispute = cells.key("dispute_id");
        RowKind kind = kind(cells.keyword(typeColumn), !dispute.isEmpty(), net.signum());
        String payment = cells.key("payment_id");
        String order = cells.firstId(orderColumns);
        String booked = kind.isPaymentOrRefund() || dispute.isEmpty() ? id : dispute;
        RowIds ids = new RowIds(id, kind == RowKind.PAY ? "" : payment, order, "", kind.effects(booked));
        // One report's fee includes the tax on it, the other's does not.
        BigDecimal fee = cells.has("fee (exclusive tax)")
                ? cells.decimal("fee (exclusive tax)", currency).add(cells.decimalOrZero("tax", currency))
                : cells.decimalOrZero("fee", currency);
        String payout = kind == RowKind.PAYOUT ? id : cells.id("settlement_id");
        cells.notePayout(payout, currency, "settled_at", "settlement_utr");
        String dated = cells.has("payment_captured_at") && kind == RowKind.PAY ? "payment_captured_at" : timeColumn;
        Instant time = cells.time(dated, cells.context().zone());
        Settlement settled = Settlement.of(net, currency, payout);
        return cells.toRow(
                kind, ids, amount, currency, Fee.charged(fee, currency), cells.text(typeColumn), time, settled);
    }

    private static RowKind kind(String type, boolean isDisputed, int sign) {
        RowKind chargeback = sign > 0 ? RowKind.CHARGEBACK_REVERSED : RowKind.CHARGEBACK;
        return switch (type) {
            case "payment" -> RowKind.PAY.withSign(sign);
            case "refund" -> RowKind.REFUND.withSign(sign);
            case "dispute" -> chargeback;
            case "adjustment" -> isDisputed ? chargeback : RowKind.OTHER;
            case "settlement" -> RowKind.PAYOUT;
            case "transfer", "reversal" -> RowKind.OTHER;
            default -> RowKind.UNKNOWN;
        };
    }
}
