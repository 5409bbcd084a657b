package tallygate.gateway.reconcile.statement;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import tallygate.gateway.discrepancy.Sentence;
import tallygate.gateway.reconcile.statement.PayPalVocabulary.Column;

/** PayPal's activity download and monthly statement. Amounts are signed major units, and dates follow the account's locale. */
final class PayPalActivityParser extends FlatReportParser {
    private static final Set<String> MEMO = Set.of("memo", "mémo", "promemoria", "nota");

    private final Map<Column, String> names = new EnumMap<>(Column.class);
    private final String typeColumn;
    private final boolean hasStatus;
    private final List<String> orderColumns;

    PayPalActivityParser(Columns header, ReadContext context) throws BadStatementException {
        super(Column.DATE.in(header), Column.GROSS.in(header));
        for (Column column : Column.values()) {
            names.put(column, column.in(header));
        }
        header.require(amountColumn, name(Column.CURRENCY), name(Column.ID), name(Column.TIME));
        // The monthly statement lists only completed movements.
        hasStatus = header.has(name(Column.STATUS));
        typeColumn = header.oneOf(name(Column.TYPE), name(Column.DESCRIPTION));
        orderColumns = PayPalRows.orderColumns(context, name(Column.CUSTOM), name(Column.INVOICE));
        context.requireDayCovered(0);
    }

    /** Empty if the header is not one of these reports. */
    static Optional<String> reportName(Columns header) {
        if (!header.has(Column.DATE.in(header), Column.ZONE.in(header))) {
            return Optional.empty();
        }
        if (header.has(Column.TYPE.in(header), Column.STATUS.in(header))) {
            return Optional.of("PayPal activity download");
        }
        return Optional.of("PayPal monthly statement")
                .filter(_ -> header.has(Column.DESCRIPTION.in(header), Column.ID.in(header)));
    }

    private String name(Column column) {
        return names.getOrDefault(column, "");
    }

    @Override
    StatementRow parse(Cells cells) throws BadRowException {
        String currency = cells.currency(name(Column.CURRENCY));
        BigDecimal gross = cells.decimal(amountColumn, currency);
        String byName = PayPalVocabulary.eventCode(cells.keyword(typeColumn));
        String code = cells.has(name(Column.CODE)) ? cells.text(name(Column.CODE)) : byName;
        // Cart items repeat their payment's id and code.
        boolean isMemo = byName.equals("T1300") || MEMO.contains(cells.keyword(name(Column.IMPACT)));
        RowKind byType = isMemo ? RowKind.OTHER : PayPalRows.kind(code, gross.signum() >= 0);
        RowKind kind =
                byType.isNonPayment() || !hasStatus ? byType : byStatus(byType, cells.keyword(name(Column.STATUS)));
        // A payment's reference may be a billing agreement, which many payments share.
        String reference = cells.key(name(Column.REFERENCE));
        boolean hasAgreement = kind == RowKind.PAY && reference.contains("-");
        String id = cells.requiredKey(name(Column.ID));
        Fee fee = fee(cells, gross, currency);
        boolean movesBalance = !isMemo && (kind == byType || cells.has(name(Column.IMPACT)));
        OptionalLong balance = cells.has(name(Column.BALANCE))
                ? OptionalLong.of(cells.minor(name(Column.BALANCE), currency))
                : OptionalLong.empty();
        return new StatementRow(
                cells.line(),
                kind,
                PayPalRows.ids(kind, id, hasAgreement ? "" : reference, cells.firstId(orderColumns)),
                Math.abs(cells.toMinor(amountColumn, gross, currency)),
                currency,
                fee,
                cells.text(
                        hasStatus && (kind != byType || kind.isPaymentOrRefund()) ? name(Column.STATUS) : typeColumn),
                time(cells),
                movesBalance
                        ? PayPalRows.settlement(
                                kind, id, gross.subtract(fee.amount().orElse(BigDecimal.ZERO)), currency, balance)
                        : Settlement.NOT_STATED,
                StatementRow.Details.of("", hasAgreement || PayPalRows.isRecurring(code)));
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

    private Instant time(Cells cells) throws BadRowException {
        return cells.time(timeColumn, name(Column.TIME), cells.zone(name(Column.ZONE)));
    }
}
