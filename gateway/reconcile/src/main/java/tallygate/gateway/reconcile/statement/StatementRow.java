package tallygate.gateway.reconcile.statement;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import tallygate.callback.Sentence;

/**
 * One movement of a statement, independent of its format.
 *
 * @param line the line number, plus {@link #LINES_PER_FILE} for each earlier file of the same archive, and a
 *     multiple of {@link #LINES_PER_TENDER} in a {@link #tender}
 * @param grossMinor what the payer paid or got back, in minor units; never negative
 * @param status the provider's type or status
 */
public record StatementRow(
        long line,
        RowKind kind,
        RowIds ids,
        long grossMinor,
        String currency,
        Fee fee,
        String status,
        Instant occurredAt,
        Settlement settlement,
        Details details) {
    /**
     * What only some reports state.
     *
     * @param movement the id that the provider's other reports use for the same movement; may be empty
     * @param refundedMinor the total refunded of a payment so far
     * @param disputedMinor the total charged back of a payment so far
     * @param isRecurring a subscription's payment, whose order number repeats
     * @param isOfSubMerchant made through a service provider, whose own balance it does not reach
     */
    public record Details(
            String movement, long refundedMinor, long disputedMinor, boolean isRecurring, boolean isOfSubMerchant) {
        public static final Details NONE = new Details("", 0, 0, false, false);
        public static final Details OF_SUB_MERCHANT = new Details("", 0, 0, false, true);

        public static Details of(String movement, boolean isRecurring) {
            return new Details(movement, 0, 0, isRecurring, false);
        }
    }

    static final long LINES_PER_FILE = 10_000_000_000L;

    private static final long LINES_PER_TENDER = LINES_PER_FILE / 10;

    /** How many parts of a sale can have a line of their own. */
    public static final int TENDERS_MAX = 9;

    public StatementRow {
        if (grossMinor < 0) {
            throw new IllegalArgumentException("a gross amount is at least 0, got " + grossMinor);
        }
    }

    public StatementRow(
            long line,
            RowKind kind,
            RowIds ids,
            long grossMinor,
            String currency,
            Fee fee,
            String status,
            Instant occurredAt,
            Settlement settlement) {
        this(line, kind, ids, grossMinor, currency, fee, status, occurredAt, settlement, Details.NONE);
    }

    /** Describes a value of {@link #line} for people. */
    public static Sentence position(long line) {
        return line < LINES_PER_FILE
                ? Sentence.of("text.line", line % LINES_PER_TENDER)
                : Sentence.of("text.line-of-file", line % LINES_PER_TENDER, line / LINES_PER_FILE + 1);
    }

    public static String location(long line) {
        return position(line).english();
    }

    /** Whether another line of the same upload is in the same archive member or sheet. */
    public boolean sharesTableWith(long otherLine) {
        return line / LINES_PER_FILE == otherLine / LINES_PER_FILE;
    }

    /** The gross amount with the direction of the money, as far as the row shows it. */
    public long signedMinor() {
        int sign = kind.sign() != 0
                ? kind.sign()
                : settlement
                        .net()
                        .map(BigDecimal::signum)
                        .orElse(kind == RowKind.FEE || kind == RowKind.PAYOUT ? -1 : 1);
        return sign < 0 ? -grossMinor : grossMinor;
    }

    public StatementRow at(long otherLine, Instant time) {
        return new StatementRow(otherLine, kind, ids, grossMinor, currency, fee, status, time, settlement, details);
    }

    /** The ids of the payments, if this is a sale that lists several and states only their total. */
    public List<String> tenders() {
        boolean isSale = kind == RowKind.UNKNOWN && status.equalsIgnoreCase("payment") && signedMinor() > 0;
        return isSale && ids.original().contains(",") ? RowIds.split(ids.original()) : List.of();
    }

    /**
     * One of the {@link #tenders} as a row. All keep the sale's list as their original, so that they count as one
     * payment of the order. The fee and the net amount cannot be divided, and stay with the first.
     */
    public StatementRow tender(int index, long minor) {
        String payment = tenders().get(index);
        return new StatementRow(
                line + (index + 1) * LINES_PER_TENDER,
                RowKind.PAY,
                RowIds.of(payment, ids.original(), ids.order(), "paid:" + payment),
                minor,
                currency,
                index == 0 ? fee : Fee.charged(BigDecimal.ZERO, currency),
                status,
                occurredAt,
                index == 0 ? settlement : Settlement.of(BigDecimal.ZERO, currency, settlement.payout()));
    }

    public boolean isTender() {
        return line % LINES_PER_FILE >= LINES_PER_TENDER;
    }

    /** As the ledger knows the movement. */
    public StatementRow as(RowKind otherKind, long minor, String otherCurrency) {
        return new StatementRow(
                line, otherKind, ids, minor, otherCurrency, fee, status, occurredAt, settlement, details);
    }

    /** With the order that the ledger has. A row that names it already stays as it is. */
    public StatementRow onOrder(String order, boolean isRecurring) {
        if (order.equals(ids.order())) {
            return this;
        }
        var named = new RowIds(ids.transaction(), ids.original(), order, ids.refund(), ids.effects());
        var known = new Details(
                details.movement(),
                details.refundedMinor(),
                details.disputedMinor(),
                details.isRecurring() || isRecurring,
                details.isOfSubMerchant());
        return new StatementRow(line, kind, named, grossMinor, currency, fee, status, occurredAt, settlement, known);
    }

    public StatementRow withEffect(String effect) {
        var named = new RowIds(ids.transaction(), ids.original(), ids.order(), ids.refund(), List.of(effect));
        return new StatementRow(line, kind, named, grossMinor, currency, fee, status, occurredAt, settlement, details);
    }

    public StatementRow with(Details other) {
        return new StatementRow(line, kind, ids, grossMinor, currency, fee, status, occurredAt, settlement, other);
    }
}
