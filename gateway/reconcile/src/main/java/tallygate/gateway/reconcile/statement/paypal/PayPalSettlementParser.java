package tallygate.gateway.reconcile.statement.paypal;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.statement.BadRowException;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Cells;
import tallygate.gateway.reconcile.statement.Columns;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Fee;
import tallygate.gateway.reconcile.statement.Notation;
import tallygate.gateway.reconcile.statement.NumberParser;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ReadContext;
import tallygate.gateway.reconcile.statement.ReportParser;
import tallygate.gateway.reconcile.statement.RowIds;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.Settlement;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.statement.TableReader;
import tallygate.signature.LetterCase;

/**
 * PayPal's settlement (STL) and transaction detail (TRR) reports. The first field is the record type. Amounts are
 * unsigned hundredths in every currency, including yen.
 *
 * <p>SB is a transaction, and CH names the columns. RH, FH and SH start a report, a file and a section. RF and SF state
 * the sums of a report and a section, RC and SC their row counts, and FF must end the file.
 */
public final class PayPalSettlementParser implements ReportParser {
    private static final String DIRECTION = "Transaction Debit or Credit";
    private static final String AMOUNT = "Gross Transaction Amount";
    private static final String CURRENCY = "Gross Transaction Currency";
    private static final String CODE = "Transaction Event Code";
    private static final String COMPLETED = "Transaction Completion Date";
    private static final String INITIATED = "Transaction Initiation Date";
    private static final String STATUS = "Transactional Status";

    private final ReadContext context;
    private final List<String> orderColumns;
    private final Totals report = new Totals();
    private final Totals section = new Totals();
    private Columns columns;
    private boolean ended;

    public PayPalSettlementParser(Columns header, ReadContext context) throws BadStatementException {
        this.context = context;
        this.columns = checked(header);
        this.orderColumns = PayPalRows.orderColumns(context, "Custom Field", "Invoice ID");
        context.declare(Contents.ACTIVITY, Contents.PAYOUTS);
    }

    private static Columns checked(Columns header) throws BadStatementException {
        header.require("Transaction ID", CODE, COMPLETED, DIRECTION, AMOUNT, CURRENCY);
        return header;
    }

    @Override
    public void preamble(Cells cells) throws BadRowException, IOException {
        if (List.of("SH", "SB").contains(cells.row().label())) {
            row(cells);
        }
    }

    @Override
    public void row(Cells cells) throws BadRowException, IOException {
        TableReader.Row row = cells.row();
        ended = row.field(0).equals("FF");
        switch (row.field(0)) {
            case "RH" -> report.clear();
            case "FH", "FF" -> {}
            case "SH" -> startSection(row);
            case "CH" -> columns = checked(new Columns(row.fields()));
            case "SB" -> context.emit(parse(new Cells(columns, row, context)));
            case "SF" -> section.checkSums(row);
            case "RF" -> report.checkSums(row);
            case "SC" -> section.checkCount(row);
            case "RC" -> report.checkCount(row);
            default -> throw cells.invalid("CH", Sentence.of("file.record-type"));
        }
    }

    @Override
    public void finish() throws BadStatementException {
        if (!ended) {
            throw new BadStatementException(Sentence.of("file.no-ff"));
        }
    }

    private void startSection(TableReader.Row row) throws BadRowException {
        section.clear();
        context.expected().requireMerchant(row.field(3));
        if (row.field(1).isEmpty() || row.field(2).isEmpty()) {
            return;
        }
        LocalDate from = context.times().parse(row.field(1), context.zone()).toLocalDate();
        LocalDate to = context.times().parse(row.field(2), context.zone()).toLocalDate();
        Period stated = new Period(from, to.isBefore(from) ? from : to);
        Optional<Period> expected = context.expected().period();
        if (expected.isPresent() && !expected.get().overlaps(stated)) {
            throw new BadRowException(
                    Sentence.of("file.section-days", from, to, expected.get().sentence()));
        }
        context.state(stated);
    }

    private StatementRow parse(Cells cells) throws BadRowException {
        section.count++;
        report.count++;
        cells.requireWidth();
        String currency = cells.currency(CURRENCY);
        BigDecimal hundredths = cells.decimal(AMOUNT, currency);
        if (hundredths.signum() < 0) {
            throw cells.invalid(AMOUNT, Sentence.of("file.negative"));
        }
        boolean isCredit = isCredit(cells, DIRECTION);
        for (Totals totals : List.of(section, report)) {
            (isCredit ? totals.credits : totals.debits).merge(currency, hundredths, BigDecimal::add);
        }
        String code = LetterCase.upper(cells.requiredKey(CODE));
        RowKind byCode = PayPalRows.kind(code, isCredit);
        String state = state(cells, code);
        RowKind kind = switch (state) {
            case "", "s", "v", "f" -> byCode;
            case "p" -> byCode.sign() == 0 && movesBalance(code, byCode, "p") ? byCode : RowKind.OTHER; // pending
            case "d" -> RowKind.OTHER; // denied
            default -> RowKind.UNKNOWN;
        };
        String referenceType = cells.keyword("PayPal Reference ID Type");
        String original = referenceType.equals("txn") ? cells.key("PayPal Reference ID") : "";
        String id = cells.requiredKey("Transaction ID");
        Fee fee = fee(cells);
        BigDecimal gross = hundredths.movePointLeft(2);
        BigDecimal net = (isCredit ? gross : gross.negate())
                .subtract(fee.amount()
                        .filter(_ -> fee.currency().equals(currency))
                        .orElse(BigDecimal.ZERO));
        RowIds ids = PayPalRows.ids(kind, id, original, cells.firstId(orderColumns));
        long amount = cells.toMinor(AMOUNT, gross, currency);
        String status = kind == RowKind.PAY && state.equals("v") ? "Reversed" : code;
        // The balance moved when the row was initiated. Completing later must not take it out of that day.
        boolean mayHaveBeenPending = kind.isNonPayment() && cells.has(STATUS) && cells.has(INITIATED);
        String dated =
                (cells.has(COMPLETED) && !mayHaveBeenPending) || kind.isPaymentOrRefund() ? COMPLETED : INITIATED;
        Settlement settlement = movesBalance(code, byCode, state)
                ? PayPalRows.settlement(kind, id, net, currency, OptionalLong.empty())
                : Settlement.NOT_STATED;
        boolean isRecurring = PayPalRows.isRecurring(code) || referenceType.matches("sub|pap");
        return cells.toRow(kind, ids, amount, currency, fee, status, cells.time(dated, context.zone()), settlement)
                .with(StatementRow.Details.of("", isRecurring));
    }

    /** A denied withdrawal has left the balance like a pending one. It returns in a row of its own, T1101. */
    private static String state(Cells cells, String code) throws BadRowException {
        String status = cells.keyword(STATUS);
        return status.equals("d") && code.startsWith("T04") ? "p" : status;
    }

    /**
     * A hold or an unclaimed payout has left the balance while it is pending, and a hold stays pending after its
     * release. A sale or refund counts once it completes. Authorisations (T13) and pending rows for display only (T98)
     * move nothing.
     */
    private static boolean movesBalance(String code, RowKind byCode, String status) {
        if (code.startsWith("T13") || status.equals("d")) {
            return false;
        }
        return !status.equals("p") || !(byCode.isPaymentOrRefund() || code.startsWith("T98"));
    }

    private static boolean isCredit(Cells cells, String column) throws BadRowException {
        return switch (cells.keyword(column)) {
            case "cr" -> true;
            case "dr" -> false;
            default -> throw cells.invalid(column, Sentence.of("file.cr-or-dr"));
        };
    }

    private static Fee fee(Cells cells) throws BadRowException {
        if (!cells.has("Fee Amount") || !cells.has("Fee Currency")) {
            return Fee.NOT_STATED;
        }
        String currency = cells.currency("Fee Currency");
        BigDecimal amount = cells.decimal("Fee Amount", currency).movePointLeft(2);
        return Fee.charged(
                amount.signum() != 0 && isCredit(cells, "Fee Debit or Credit") ? amount.negate() : amount, currency);
    }

    private static final class Totals {
        private final Map<String, BigDecimal> credits = new HashMap<>();
        private final Map<String, BigDecimal> debits = new HashMap<>();
        private long count;

        void clear() {
            credits.clear();
            debits.clear();
            count = 0;
        }

        /** An STL footer starts with currency, gross credits and gross debits. A TRR footer has only a count. */
        void checkSums(TableReader.Row footer) throws BadRowException {
            if (footer.field(2).isEmpty()) {
                return;
            }
            String currency = footer.field(1);
            check(footer, 2, currency + " credits", credits.getOrDefault(currency, BigDecimal.ZERO));
            check(footer, 3, currency + " debits", debits.getOrDefault(currency, BigDecimal.ZERO));
        }

        void checkCount(TableReader.Row footer) throws BadRowException {
            check(footer, 1, "row count", BigDecimal.valueOf(count));
        }

        private void check(TableReader.Row footer, int field, String what, BigDecimal actual) throws BadRowException {
            if (new NumberParser(Notation.Decimal.POINT)
                            .parse(footer.field(field), "")
                            .compareTo(actual)
                    != 0) {
                throw new BadRowException(
                        Sentence.of("file.footer", footer.field(0), what, footer.field(field), actual.toPlainString()));
            }
        }
    }
}
