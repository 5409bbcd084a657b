package tallygate.gateway.reconcile.statement.acquirer;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.FlatReportParser;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.RefundState;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;

/** Square's transactions export. Amounts have only a currency symbol, and a refund has only the id of its payment. */
public final class SquareParser extends FlatReportParser {
    private static final Map<String, String> SYMBOLS =
            Map.of("$", "USD", "£", "GBP", "€", "EUR", "¥", "JPY", "￥", "JPY");

    /** The export names zones as Ruby on Rails does. */
    private static final Map<String, String> ZONES = Map.of(
            "easterntime(us&canada)",
            "America/New_York",
            "centraltime(us&canada)",
            "America/Chicago",
            "mountaintime(us&canada)",
            "America/Denver",
            "pacifictime(us&canada)",
            "America/Los_Angeles",
            "atlantictime(canada)",
            "America/Halifax",
            "arizona",
            "America/Phoenix",
            "alaska",
            "America/Juneau",
            "hawaii",
            "Pacific/Honolulu",
            "edinburgh",
            "Europe/London",
            "osaka",
            "Asia/Tokyo");

    private final Map<String, ZoneId> zones = new HashMap<>();

    public SquareParser(Columns header, ReadContext context) throws BadStatementException {
        super("Date", "Total Collected");
        header.require(timeColumn, "Time", "Event Type", "Fees");
        context.requireDayCovered(0);
        context.declare(Contents.ACTIVITY);
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        String currency = currency(cells);
        long amount = cells.minor(amountColumn, currency);
        String payment = cells.text("Payment ID").contains(",") ? cells.id("Payment ID") : cells.key("Payment ID");
        RowKind kind = kind(cells, amount, payment);
        Instant time = cells.time(timeColumn, "Time", zone(cells));
        String order = cells.id("Order Reference ID");
        RowIds ids = kind == RowKind.PAY
                ? RowIds.of(payment, "", order, "paid:" + payment)
                : RowIds.of(
                        derivedId(cells, cells.key("Transaction ID") + ":" + time + ":" + amount),
                        kind.isNonPayment() ? "" : payment,
                        order);
        String payout = payout(cells, currency);
        // Cash and other tenders never reach the balance.
        BigDecimal net = cells.decimal("Net Total", currency);
        for (String tender : List.of("Cash", "Square Gift Card", "Other Tender")) {
            net = net.subtract(cells.decimalOrZero(tender, currency));
        }
        Fee fee = Fee.charged(cells.decimalOrZero("Fees", currency).negate(), currency);
        String status = cells.text(kind == RowKind.UNKNOWN ? "Event Type" : "Transaction Status");
        return cells.toRow(kind, ids, amount, currency, fee, status, time, Settlement.of(net, currency, payout));
    }

    /** The row does not divide its money among several deposits, so it then counts for none. */
    private static String payout(Cells cells, String currency) throws BadRowException {
        String listed = cells.id("Deposit ID");
        if (!listed.contains(",")) {
            cells.notePayout(listed, currency, "Deposit Date", "");
            return listed;
        }
        List<String> payouts = RowIds.split(listed);
        return payouts.size() == 1 ? payouts.getFirst() : "";
    }

    private static RowKind kind(Cells cells, long amount, String payment) throws BadRowException {
        if (amount == 0 || RefundState.of(cells.text("Transaction Status")) != RefundState.COMPLETED) {
            return RowKind.OTHER;
        }
        // A sale with several tenders lists all their ids, but only their total. A run divides it by the ledger.
        if (payment.isEmpty() || payment.contains(",")) {
            return RowKind.UNKNOWN;
        }
        return switch (cells.keyword("Event Type")) {
            case "payment" -> RowKind.PAY.withSign(Long.signum(amount));
            case "refund" -> RowKind.REFUND.withSign(Long.signum(amount));
            default -> RowKind.UNKNOWN;
        };
    }

    private String currency(Cells cells) throws BadRowException {
        String configured = cells.context().expected().options().currency();
        if (!configured.isEmpty()) {
            return configured;
        }
        String amount = cells.text(amountColumn);
        for (var symbol : SYMBOLS.entrySet()) {
            if (amount.contains(symbol.getKey())) {
                return symbol.getValue();
            }
        }
        throw cells.invalid(amountColumn, Sentence.of("file.no-currency"));
    }

    private ZoneId zone(Cells cells) throws BadRowException {
        ZoneId named = zones.computeIfAbsent(
                cells.keyword("Time Zone"),
                name -> Optional.ofNullable(ZONES.get(name))
                        .or(() -> ZoneId.getAvailableZoneIds().stream()
                                .sorted()
                                .filter(known -> Columns.normalize(known).endsWith("/" + name))
                                .findFirst())
                        .map(ZoneId::of)
                        .orElse(null));
        Optional<ZoneId> zone =
                Optional.ofNullable(named).or(cells.context().expected().options()::zone);
        return zone.isPresent() ? zone.get() : cells.zone("Time Zone");
    }
}
