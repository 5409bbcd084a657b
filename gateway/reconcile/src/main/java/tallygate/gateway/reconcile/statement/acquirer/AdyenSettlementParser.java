package tallygate.gateway.reconcile.statement.acquirer;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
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

/** Adyen's settlement details report. It covers a payout batch rather than a day, in major units. */
public final class AdyenSettlementParser extends FlatReportParser {
    private static final List<String> FEES =
            List.of("Commission (NC)", "Markup (NC)", "Scheme Fees (NC)", "Interchange (NC)", "Payment Fees (NC)");
    private static final String MODIFICATION = "Modification Reference";

    public AdyenSettlementParser(Columns header, ReadContext context) throws BadStatementException {
        super(header.oneOf("Creation Date", "Booking Date"), "Gross Credit (GC)");
        header.require(
                "Merchant Account",
                "Merchant Reference",
                timeColumn,
                zoneColumn(header),
                "Type",
                MODIFICATION,
                "Gross Currency",
                "Gross Debit (GC)",
                amountColumn);
        context.declare(Contents.PAYOUT_ROWS, Contents.PAYOUTS);
    }

    private static String zoneColumn(Columns header) {
        return header.oneOf("TimeZone", "Booking Date TimeZone");
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        cells.context().expected().requireMerchant(cells.requiredKey("Merchant Account"));
        boolean hasGross = cells.has("Gross Currency");
        String currency = cells.currency(hasGross ? "Gross Currency" : "Net Currency");
        String debitColumn = hasGross ? "Gross Debit (GC)" : "Net Debit (NC)";
        String creditColumn = hasGross ? amountColumn : "Net Credit (NC)";
        long debit = cells.minorOrZero(debitColumn, currency);
        long credit = cells.minorOrZero(creditColumn, currency);
        RowKind kind = kind(cells.keyword("Type"));
        if ((debit != 0 && credit != 0)
                || (kind.isPaymentOrRefund() && !cells.has(debitColumn) && !cells.has(creditColumn))) {
            throw new BadRowException(Sentence.of("file.debit-or-credit", debitColumn, creditColumn));
        }
        String netCurrency = cells.currencyOr("Net Currency", "");
        Settlement settlement = settlement(cells, netCurrency);
        if (kind == RowKind.PAYOUT) {
            cells.notePayout(settlement.payout(), netCurrency, "", MODIFICATION);
        }
        // Adyen's own sample has settled gross amounts in the debit column, so the net amount may show the direction
        // instead.
        int netSign = settlement.net().map(BigDecimal::signum).orElse(0);
        if (credit < 0 || netSign == 0 || kind.withSign(netSign) != kind) {
            kind = kind.withSign(Long.signum(credit - debit));
        }
        RowIds ids = ids(cells, kind);
        Fee fee = fee(cells, netCurrency);
        Instant time = cells.time(timeColumn, cells.zone(zoneColumn(cells.columns())));
        return cells.toRow(kind, ids, credit - debit, currency, fee, cells.text("Type"), time, settlement);
    }

    private static RowKind kind(String type) {
        return switch (type) {
            case "settled", "settledexternally", "settledexternallywithinfo" -> RowKind.PAY;
            case "refunded", "refundedexternally", "refundedexternallywithinfo" -> RowKind.REFUND;
            case "settledreversed", "capturefailed" -> RowKind.REVERSED;
            case "refundedreversed", "refundfailed" -> RowKind.REFUND_REVERSED;
            case "chargeback", "secondchargeback" -> RowKind.CHARGEBACK;
            case "chargebackreversed" -> RowKind.CHARGEBACK_REVERSED;
            case "fee", "invoicededuction", "misccosts", "paymentcost" -> RowKind.FEE;
            case "merchantpayout" -> RowKind.PAYOUT;
            case "depositcorrection",
                    "balancetransfer",
                    "reserveadjustment",
                    "merchantpayin",
                    "bankinstructionreturned" -> RowKind.OTHER;
            default -> RowKind.UNKNOWN;
        };
    }

    private static RowIds ids(Cells cells, RowKind kind) throws BadRowException {
        String type = cells.requiredKey("Type");
        String payment = cells.key("Psp Reference");
        String order = cells.id("Merchant Reference");
        String refund = cells.id("Modification Merchant Reference");
        if (kind == RowKind.PAY) {
            return paymentIds(cells, order);
        }
        if (kind.isNonPayment() || kind == RowKind.UNKNOWN) {
            String reference = cells.has(MODIFICATION) ? cells.id(MODIFICATION) : "line " + cells.line();
            return new RowIds(type + ":" + batch(cells) + ":" + reference, payment, order, refund, List.of());
        }
        String id = cells.requiredKey(MODIFICATION) + (type.equalsIgnoreCase("SecondChargeback") ? ":second" : "");
        String movement = kind == RowKind.REFUND || kind == RowKind.CHARGEBACK ? id : id + ":" + type;
        return new RowIds(movement, kind == RowKind.REFUND_REVERSED ? id : payment, order, refund, kind.effects(id));
    }

    /** Which callback books a payment depends on the capture mode. Each partial capture is a movement of its own. */
    private static RowIds paymentIds(Cells cells, String order) throws BadRowException {
        String payment = cells.requiredKey("Psp Reference");
        String capture = cells.key(MODIFICATION);
        String mode = cells.context().expected().options().capture();
        List<String> effects = new ArrayList<>();
        if (mode.equals("automatic")) {
            effects.addAll(List.of("paid:" + payment, "authorised:" + payment));
        } else if (!mode.equals("manual") || capture.isEmpty()) {
            effects.addAll(List.of("authorised:" + payment, "paid:" + payment));
        }
        if (capture.isEmpty()) {
            return new RowIds(payment, "", order, "", effects);
        }
        effects.add("captured:" + capture);
        return new RowIds(capture, payment, order, "", effects);
    }

    /** The net amounts of a batch, including its payout, sum to zero. */
    private static Settlement settlement(Cells cells, String currency) throws BadRowException {
        if (currency.isEmpty() || !(cells.has("Net Debit (NC)") || cells.has("Net Credit (NC)"))) {
            return Settlement.NOT_STATED;
        }
        BigDecimal net = cells.decimalOrZero("Net Credit (NC)", currency)
                .subtract(cells.decimalOrZero("Net Debit (NC)", currency));
        return Settlement.of(net, currency, batch(cells));
    }

    private static Fee fee(Cells cells, String currency) throws BadRowException {
        Fee fee = Fee.NOT_STATED;
        for (String column : FEES) {
            if (cells.has(column)) {
                fee = Fee.charged(fee.amount().orElse(BigDecimal.ZERO).add(cells.decimal(column, currency)), currency);
            }
        }
        return fee;
    }

    private static String batch(Cells cells) throws BadRowException {
        return cells.text("Batch Number").replaceFirst("[.,]0+$", "");
    }
}
