package tallygate.gateway.reconcile.statement.acquirer;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.discrepancy.Sentence;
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
    }

    /** The combined report is of a range of time, the reconciliation report of settlements. */
    @Override
    public Set<Contents> contents() {
        return typeColumn.equals("type") ? Set.of(Contents.ACTIVITY, Contents.PAYOUTS) : Set.of(Contents.PAYOUT_ROWS);
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        if (cells.text(timeColumn).matches("\\d{10}")) {
            // The API's response has the same fields, but in minor units.
            throw cells.invalid(timeColumn, Sentence.of("file.razorpay-api"));
        }
        String currency = cells.currency("currency");
        long amount = Math.abs(cells.minor(amountColumn, currency));
        BigDecimal net = cells.decimalOrZero("credit", currency).subtract(cells.decimalOrZero("debit", currency));
        String id = cells.requiredKey("entity_id");
        String dispute = cells.key("dispute_id");
        RowKind kind = kind(cells.keyword(typeColumn), !dispute.isEmpty(), net.signum());
        String payment = cells.key("payment_id");
        String order = cells.firstId(orderColumns);
        RowIds ids = switch (kind) {
            case PAY -> RowIds.of(id, "", order, "paid:" + id);
            case REFUND -> RowIds.of(id, payment, order, "refunded:" + id);
            case CHARGEBACK -> RowIds.of(id, payment, order, "charged-back:" + (dispute.isEmpty() ? id : dispute));
            case CHARGEBACK_REVERSED ->
                RowIds.of(id, payment, order, "chargeback-reversed:" + (dispute.isEmpty() ? id : dispute));
            default -> RowIds.of(id, payment, order);
        };
        // One report's fee includes the tax on it, the other's does not.
        BigDecimal fee = cells.has("fee (exclusive tax)")
                ? cells.decimal("fee (exclusive tax)", currency).add(cells.decimalOrZero("tax", currency))
                : cells.decimalOrZero("fee", currency);
        String payout = kind == RowKind.PAYOUT ? id : cells.id("settlement_id");
        cells.notePayout(payout, currency, "settled_at", "settlement_utr");
        return new StatementRow(
                cells.line(),
                kind,
                ids,
                amount,
                currency,
                Fee.charged(fee, currency),
                cells.text(typeColumn),
                cells.time(
                        cells.has("payment_captured_at") && kind == RowKind.PAY ? "payment_captured_at" : timeColumn,
                        cells.context().zone()),
                new Settlement(Optional.of(net), currency, payout));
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
