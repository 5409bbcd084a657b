package tallygate.gateway.reconcile.statement.acquirer;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

/** Mollie's settlement export. The id's prefix shows a row's kind; withheld fees have neither an id nor a date. */
public final class MollieParser extends FlatReportParser {
    private static final Pattern PAYMENT = Pattern.compile("tr_\\w+");

    /** The Dutch names of the columns. */
    private static final Map<String, String> DUTCH = Map.of(
            "Date",
            "Datum",
            "Payment method",
            "Betaalmethode",
            "Currency",
            "Valuta",
            "Amount",
            "Bedrag",
            "Description",
            "Omschrijving",
            "Settlement currency",
            "Uitbetalingsvaluta",
            "Settlement amount",
            "Uitbetalingsbedrag",
            "Settlement reference",
            "Uitbetalingsreferentie");

    private final Columns header;
    private final ReadContext context;
    private final Set<String> settlements = new HashSet<>();

    public MollieParser(Columns header, ReadContext context) throws BadStatementException {
        super(header.oneOf("Date", "Datum"), header.oneOf("Amount", "Bedrag"));
        this.header = header;
        this.context = context;
        header.require(timeColumn, amountColumn, name("Currency"), "ID", "Status");
        context.requireDayCovered(0);
    }

    private String name(String english) {
        return header.oneOf(english, DUTCH.getOrDefault(english, english));
    }

    /** The export of a range of dates has the same columns, but several settlements or none. */
    @Override
    public void finish() {
        context.declare(
                settlements.size() == 1 && !settlements.contains("") ? Contents.PAYOUT_ROWS : Contents.ACTIVITY);
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        String currency = cells.currency(name("Currency"));
        String settled = cells.currencyOr(name("Settlement currency"), currency);
        long amount = cells.minor(amountColumn, currency);
        String id = cells.key("ID");
        String payout = cells.text(name("Settlement reference"));
        settlements.add(payout);
        cells.notePayout(payout, settled, "", name("Settlement reference"));
        RowKind kind = kind(cells, id, amount);
        Instant time =
                id.isEmpty() && !cells.has(timeColumn) ? context.undated() : cells.time(timeColumn, context.zone());
        Matcher payment = PAYMENT.matcher(id + " " + cells.text(name("Description")));
        String original = payment.find() ? payment.group() : "";
        RowIds ids;
        if (kind == RowKind.PAY) {
            ids = RowIds.of(id, "", "", "paid:" + id);
        } else if (id.startsWith("re_") || id.startsWith("chb_")) {
            ids = new RowIds(id, original, "", "", kind.effects(id));
        } else {
            ids = RowIds.of(derivedId(cells, payout + ":" + id + ":" + amount), original, "");
        }
        // Other providers, such as PayPal, settle their methods themselves.
        BigDecimal net = cells.decimalOrZero(name("Settlement amount"), settled);
        BigDecimal deducted = Amounts.major(amount, currency).subtract(net);
        Fee fee = kind.sign() != 0 && currency.equals(settled) && net.signum() != 0
                ? Fee.charged(deducted, settled)
                : Fee.NOT_STATED;
        String status = cells.text(id.isEmpty() ? name("Description") : "Status");
        return cells.toRow(kind, ids, amount, currency, fee, status, time, Settlement.of(net, settled, payout));
    }

    private RowKind kind(Cells cells, String id, long amount) throws BadRowException {
        if (id.isEmpty()) {
            // A rolling reserve is withheld like a fee, but paid back later.
            boolean isReserve =
                    (cells.keyword(name("Payment method")) + cells.keyword(name("Description"))).contains("reserve");
            return isReserve ? RowKind.OTHER : amount < 0 ? RowKind.FEE : RowKind.UNKNOWN;
        }
        if (id.startsWith("re_")) {
            return amount > 0 ? RowKind.REFUND_REVERSED : RowKind.REFUND;
        }
        if (id.startsWith("chb_")) {
            return amount > 0 ? RowKind.CHARGEBACK_REVERSED : RowKind.CHARGEBACK;
        }
        if (!id.startsWith("tr_")) {
            return RowKind.UNKNOWN;
        }
        String status = cells.keyword("Status").replace("_", "");
        if (amount < 0) {
            return status.startsWith("charge")
                    ? RowKind.CHARGEBACK
                    : status.contains("refund") ? RowKind.REFUND : RowKind.UNKNOWN;
        }
        return switch (status) {
            case "paid", "paidout", "settled", "refunded", "chargedback" -> RowKind.PAY;
            case "open", "pending", "authorized", "canceled", "cancelled", "expired", "failed" -> RowKind.OTHER;
            default -> RowKind.UNKNOWN;
        };
    }
}
