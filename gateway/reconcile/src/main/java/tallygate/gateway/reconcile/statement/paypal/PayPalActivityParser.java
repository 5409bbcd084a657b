package tallygate.gateway.reconcile.statement.paypal;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.callback.Sentence;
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
import tallygate.gateway.reconcile.statement.paypal.PayPalVocabulary.Column;

/**
 * PayPal's activity download and monthly statement. Amounts are signed major units, and dates follow the account's
 * locale.
 *
 * <p>Type names are in the account's language too. So a row's kind comes from its event code, or else from its type
 * name through {@link PayPalVocabulary}, or else from its sign and fee. A <em>memo</em> row, such as an authorisation
 * or a cart item, moves no money. A row whose kind stays undecided gets all the effect keys that it may have, and
 * reconciliation takes the kind from the ledger entry that has one of them.
 */
public final class PayPalActivityParser extends FlatReportParser {
    private static final Set<String> MEMO = Set.of("memo", "mémo", "promemoria", "nota");

    private final Map<Column, String> names = new EnumMap<>(Column.class);
    private final Map<String, Long> balances = new HashMap<>();
    private final Columns header;
    private final String typeColumn;
    private final boolean hasStatus;
    private final boolean isLanguageKnown;
    private final List<String> orderColumns;
    private Instant previous = Instant.MIN;
    private boolean isOldestFirst = true;

    public static PayPalActivityParser of(Columns header, ReadContext context) throws BadStatementException {
        Optional<Columns> byPosition = byPosition(header);
        return new PayPalActivityParser(
                byPosition.orElseGet(header::withFirstOfEachName), byPosition.isEmpty(), context);
    }

    private PayPalActivityParser(Columns header, boolean isLanguageKnown, ReadContext context)
            throws BadStatementException {
        super(Column.DATE.in(header), Column.GROSS.in(header));
        this.header = header;
        this.isLanguageKnown = isLanguageKnown;
        for (Column column : Column.values()) {
            names.put(column, column.in(header));
        }
        header.require(amountColumn, name(Column.CURRENCY), name(Column.ID), name(Column.TIME));
        // The monthly statement lists only completed movements.
        hasStatus = header.has(name(Column.STATUS));
        typeColumn = header.oneOf(name(Column.TYPE), name(Column.DESCRIPTION));
        orderColumns = PayPalRows.orderColumns(context, name(Column.CUSTOM), name(Column.INVOICE));
        context.requireDayCovered(0);
        context.declare(Contents.ACTIVITY, Contents.PAYOUTS);
    }

    /**
     * Empty if the header is not one of these reports.
     *
     * @param isExpected the account is PayPal's, so that the width of the header is evidence enough
     */
    public static Optional<String> reportName(Columns written, boolean isExpected) {
        Columns header = byPosition(written).filter(_ -> isExpected).orElse(written);
        if (!header.has(Column.DATE.in(header), Column.ZONE.in(header))) {
            return Optional.empty();
        }
        if (header.has(Column.TYPE.in(header), Column.STATUS.in(header))) {
            return Optional.of("PayPal activity download");
        }
        return Optional.of("PayPal monthly statement")
                .filter(_ -> header.has(Column.DESCRIPTION.in(header), Column.ID.in(header)));
    }

    /** A header in an unknown language, if it has the width of a default layout. */
    private static Optional<Columns> byPosition(Columns header) {
        return header.has(Column.ZONE.in(header), Column.ID.in(header)) || !header.startsWithWord()
                ? Optional.empty()
                : PayPalVocabulary.LAYOUTS.stream()
                        .filter(layout -> layout.size() == header.count())
                        .findFirst()
                        .map(header::readAs);
    }

    @Override
    public Columns columns(Columns written) {
        return header;
    }

    private String name(Column column) {
        return names.getOrDefault(column, "");
    }

    @Override
    protected StatementRow parse(Cells cells) throws BadRowException {
        String currency = cells.currency(name(Column.CURRENCY));
        BigDecimal gross = cells.decimal(amountColumn, currency);
        String byName = PayPalVocabulary.eventCode(cells.keyword(typeColumn));
        String code = cells.has(name(Column.CODE)) ? cells.text(name(Column.CODE)) : byName;
        Fee fee = fee(cells, gross, currency);
        boolean hasFee = fee.amount().filter(amount -> amount.signum() > 0).isPresent();
        OptionalLong balance = cells.has(name(Column.BALANCE))
                ? OptionalLong.of(cells.minor(name(Column.BALANCE), currency))
                : OptionalLong.empty();
        Instant time = cells.time(timeColumn, name(Column.TIME), cells.zone(name(Column.ZONE)));
        BigDecimal net = gross.subtract(fee.amount().orElse(BigDecimal.ZERO));
        OptionalLong change = change(currency, balance, time);
        boolean statesImpact = isLanguageKnown && cells.has(name(Column.IMPACT));
        boolean isUnchanged = hasStatus && !statesImpact && change.equals(OptionalLong.of(0));
        // Cart items repeat their payment's id and code.
        boolean isMemo = byName.equals("T1300")
                || MEMO.contains(cells.keyword(name(Column.IMPACT)))
                || (code.isEmpty() && !hasFee && isUnchanged);
        String reference = cells.key(name(Column.REFERENCE));
        String order = cells.firstId(orderColumns);
        boolean isCredit = gross.signum() >= 0;
        RowKind byType = isMemo
                ? RowKind.OTHER
                : code.isEmpty()
                        ? unnamed(isCredit, hasFee, reference.isEmpty() && !order.isEmpty())
                        : PayPalRows.kind(code, isCredit);
        RowKind kind =
                byType.isNonPayment() || !hasStatus ? byType : byStatus(byType, cells.keyword(name(Column.STATUS)));
        // A payment's reference may be a billing agreement, which many payments share.
        boolean hasAgreement = kind == RowKind.PAY && reference.contains("-");
        String id = cells.requiredKey(name(Column.ID));
        // Where the words leave the kind open, the ledger decides it by the row's id.
        boolean isUndecided = kind == RowKind.UNKNOWN || (code.isEmpty() && !isMemo && byType == RowKind.OTHER);
        // A pending or denied row may have moved the balance all the same.
        boolean movesBalance = !isMemo
                && (kind == byType
                        || statesImpact
                        || change.equals(OptionalLong.of(Amounts.minor(net, currency)))
                        || (kind == RowKind.UNKNOWN && !isUnchanged));
        if (kind == RowKind.PAYOUT && !isCredit) {
            cells.notePayout(id, currency, "", "Bank Reference ID");
        }
        RowIds ids = isUndecided
                ? PayPalRows.candidateIds(isCredit, id, reference, order)
                : PayPalRows.ids(kind, id, hasAgreement ? "" : reference, order);
        long amount = cells.toMinor(amountColumn, gross, currency);
        String status = hasStatus && (kind != byType || kind.isPaymentOrRefund()) ? name(Column.STATUS) : typeColumn;
        Settlement settlement =
                movesBalance ? PayPalRows.settlement(kind, id, net, currency, balance) : Settlement.NOT_STATED;
        return cells.toRow(kind, ids, amount, currency, fee, cells.text(status), time, settlement)
                .with(StatementRow.Details.of("", hasAgreement || PayPalRows.isRecurring(code)));
    }

    /** PayPal charges a fee for a sale. A credit without one that names only an order may be a sale too. */
    private static RowKind unnamed(boolean isCredit, boolean hasFee, boolean namesOnlyAnOrder) {
        if (isCredit && hasFee) {
            return RowKind.PAY;
        }
        return isCredit && namesOnlyAnOrder ? RowKind.UNKNOWN : RowKind.OTHER;
    }

    /** How much the balance has changed since the currency's previous row. Empty unless the rows are oldest first. */
    private OptionalLong change(String currency, OptionalLong balance, Instant time) {
        isOldestFirst &= !time.isBefore(previous);
        previous = time;
        Long before = balance.isPresent() ? balances.put(currency, balance.getAsLong()) : null;
        return isOldestFirst && before != null ? OptionalLong.of(balance.getAsLong() - before) : OptionalLong.empty();
    }

    private static RowKind byStatus(RowKind byType, String status) {
        if (PayPalVocabulary.COMPLETED.matcher(status).matches()) {
            return byType;
        }
        return PayPalVocabulary.NOT_COMPLETED.matcher(status).matches() ? RowKind.OTHER : RowKind.UNKNOWN;
    }

    private Fee fee(Cells cells, BigDecimal gross, String currency) throws BadRowException {
        if (!cells.has(name(Column.FEE))) {
            return Fee.NOT_STATED;
        }
        BigDecimal fee = cells.decimal(name(Column.FEE), currency);
        String net = name(Column.NET);
        if (cells.has(net) && gross.add(fee).compareTo(cells.decimal(net, currency)) != 0) {
            throw cells.invalid(net, Sentence.of("file.gross-and-fee", gross.add(fee)));
        }
        return Fee.charged(fee.negate(), currency);
    }
}
