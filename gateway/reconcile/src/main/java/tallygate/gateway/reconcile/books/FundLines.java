package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.run.Balance;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.run.TradeFunds;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.RefundState;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.store.FundStore;

/**
 * Explains, for a period's report, why WeChat Pay's or Alipay's two daily files have different totals. The <em>trade
 * bill</em> lists payments and refunds with their fees, and the <em>fund bill</em> lists the changes of the merchant's
 * balance. The rows of both are paired by the provider's id of the transaction, called {@code business} here. What a
 * pair leaves over is added to the {@link Settled.FundLine} that names the reason.
 *
 * <p>Example: a payment of 88.00 at 23:59 on the period's last day reaches the balance after midnight, so it counts as
 * {@code IN_TRANSIT} with -88.00. A pair is kept in memory only while it does not add up.
 */
final class FundLines {

    static final String CURRENCY = "CNY";

    private static final int PAGE = 2_000;
    private static final int ITEMS_MAX = 10_000;
    private static final int OPEN_MAX = 50_000;

    private record Key(String business, RowKind kind) {}

    /** The rows of one payment or refund. */
    private static final class Pair {
        private final Key key;
        private Instant time;
        private String order = "";
        private boolean isOfSubMerchant;
        private boolean isPending;
        private int tradeRows;
        private int fundRows;
        private int feeRows;
        private BigDecimal statedFees = BigDecimal.ZERO;

        /** Its fund rows less its trade rows. */
        private BigDecimal amount = BigDecimal.ZERO;

        Pair(Key key, Instant time) {
            this.key = key;
            this.time = time;
        }

        boolean lacksOnlyFee() {
            return fundRows > 0 && feeRows == 0 && amount.compareTo(statedFees) == 0;
        }
    }

    private final Reconciliation.Stores stores;
    private final Account account;
    private final Period period;
    private final TradeFunds bills;
    private final boolean hasNextBill;
    private final Map<Key, Pair> open = new LinkedHashMap<>();
    private final Map<Settled.FundLine, BigDecimal> sums = new EnumMap<>(Settled.FundLine.class);
    private final List<PeriodReports.InTransit> items = new ArrayList<>();
    private Optional<LocalDate> firstGap = Optional.empty();
    private boolean hasOverflowed;
    private boolean hasPairs;
    private boolean paysFees;
    private boolean isSubMerchant;

    FundLines(Reconciliation.Stores stores, Account account, Period period) {
        this.stores = stores;
        this.account = account;
        this.period = period;
        this.bills = new TradeFunds(stores, account);
        this.hasNextBill = bills.hasFundStatement(period.last().plusDays(1));
    }

    /**
     * Returns the period's figures with the fund lines added.
     *
     * @param groups the period's trade rows
     */
    Settled addTo(Settled settled, List<RowGroup> groups) {
        Map<LocalDate, BigDecimal> nets =
                groups.stream().collect(Collectors.toMap(RowGroup::day, RowGroup::net, BigDecimal::add));
        for (LocalDate day : period.days()) {
            Map<RowKind, Long> moved = stores.funds().sums(account.source(), day);
            sums.merge(
                    Settled.FundLine.FUNDS,
                    Amounts.major(moved.getOrDefault(RowKind.OTHER, 0L), CURRENCY),
                    BigDecimal::add);
            long traded = Stream.of(RowKind.PAY, RowKind.REFUND, RowKind.FEE)
                    .mapToLong(kind -> moved.getOrDefault(kind, 0L))
                    .sum();
            boolean isEven = Amounts.major(traded, CURRENCY).compareTo(nets.getOrDefault(day, BigDecimal.ZERO)) == 0;
            // A day whose bills have equal sums need not be read, unless it may complete a pair of the day before.
            if (!isEven || !hasPairs || !open.isEmpty()) {
                read(day);
                conclude(pair ->
                        day.equals(period.last()) || account.dayOf(pair.time).isBefore(day));
            }
        }
        Balance balance = firstGap.map(settled.balance()::withGap).orElse(settled.balance());
        if (balance.status() == Balance.Status.UNCHECKED) {
            // Rows whose fund bill is missing were not compared.
            sums.remove(Settled.FundLine.FUND_DIFFERENCES);
        }
        sums.values().removeIf(sum -> sum.signum() == 0);
        return new Settled(settled.sums(), settled.unknown(), balance, sums, items);
    }

    private Pair pair(String business, boolean isRefund, Instant time) {
        return open.computeIfAbsent(
                new Key(business, isRefund ? RowKind.REFUND : RowKind.PAY), key -> new Pair(key, time));
    }

    /** Reads both bills side by side, because the rows of a pair are close in time. */
    private void read(LocalDate day) {
        Iterator<List<StoredStatementRow>> trades =
                stores.statements().pages(account.source(), day, PAGE).iterator();
        List<FundStore.Movement> funds = stores.funds().movements(account.source(), day, 0, 0, PAGE);
        Instant reached = Instant.MIN;
        while (trades.hasNext() || !funds.isEmpty()) {
            if (funds.isEmpty()
                    || (trades.hasNext() && reached.isBefore(funds.getLast().occurredAt()))) {
                List<StoredStatementRow> page = trades.next();
                page.forEach(this::add);
                reached = page.getLast().row().occurredAt();
            } else {
                funds.stream()
                        .filter(row -> row.kind().isPaymentOrRefund() || row.kind() == RowKind.FEE)
                        .forEach(this::add);
                FundStore.Movement last = funds.getLast();
                funds = stores.funds().movements(account.source(), day, last.file(), last.line(), PAGE);
            }
            if (open.size() > OPEN_MAX) {
                // A pair that this splits is in transit with both halves, which cancel out.
                hasOverflowed = true;
                conclude(open.values().stream().limit(OPEN_MAX / 2).collect(Collectors.toSet())::contains);
            }
        }
    }

    private void add(StoredStatementRow stored) {
        StatementRow row = stored.row();
        RowGroup money = RowGroup.of(stored);
        Pair pair = pair(bills.business(row), row.kind() == RowKind.REFUND, row.occurredAt());
        pair.time = pair.time.isBefore(row.occurredAt()) ? row.occurredAt() : pair.time;
        pair.order = row.ids().order();
        pair.isOfSubMerchant = row.details().isOfSubMerchant();
        pair.isPending = RefundState.of(row.status()) != RefundState.COMPLETED;
        pair.tradeRows++;
        pair.statedFees = pair.statedFees.add(money.fees());
        pair.amount = pair.amount.subtract(money.net());
        observe(pair);
    }

    private void add(FundStore.Movement row) {
        boolean isFee = row.kind() == RowKind.FEE;
        Pair pair = pair(
                row.business().isEmpty() ? row.flow() : row.business(),
                isFee ? row.amountMinor() > 0 : row.kind() == RowKind.REFUND,
                row.occurredAt());
        pair.feeRows += isFee ? 1 : 0;
        pair.fundRows += isFee ? 0 : 1;
        pair.amount = pair.amount.add(Amounts.major(row.amountMinor(), CURRENCY));
        observe(pair);
    }

    /** Rows that are in both bills show what kind of merchant this is. */
    private void observe(Pair pair) {
        if (pair.tradeRows > 0 && pair.fundRows > 0) {
            hasPairs |= pair.key.kind() == RowKind.PAY;
            paysFees |= pair.feeRows > 0;
            isSubMerchant |= pair.isOfSubMerchant;
        }
    }

    /** Forgets the pairs that add up, and counts each due pair that is left on its line. */
    private void conclude(Predicate<Pair> isDue) {
        open.values().removeIf(pair -> pair.amount.signum() == 0);
        open.values().stream().filter(isDue).gather(Gatherers.windowFixed(PAGE)).forEach(pairs -> {
            List<String> unpaired = pairs.stream()
                    .filter(pair ->
                            !isInAnotherBalance(pair) && (pair.tradeRows != pair.fundRows || pair.tradeRows == 0))
                    .map(pair -> pair.key.business())
                    .toList();
            var moved = bills.moved(unpaired);
            var booked = bills.booked(unpaired);
            for (Pair pair : pairs) {
                FundStore.Moved funds =
                        moved.getOrDefault(pair.key.business(), Map.of()).get(pair.key.kind());
                FundStore.Booked trades =
                        booked.getOrDefault(pair.key.business(), Map.of()).get(pair.key.kind());
                count(pair, line(pair, funds != null && trades != null && funds.rows() >= trades.rows()));
            }
        });
        open.values().removeIf(isDue);
    }

    /** A sub-merchant's own bills name it too, but then its money is in the fund bill. */
    private boolean isInAnotherBalance(Pair pair) {
        return pair.isOfSubMerchant && !isSubMerchant;
    }

    /**
     * Chooses the reason why a pair does not add up.
     *
     * @param isPairedOnAnotherDay the bills of other days have the rows that the pair lacks
     */
    private Settled.FundLine line(Pair pair, boolean isPairedOnAnotherDay) {
        if (isPairedOnAnotherDay) {
            return Settled.FundLine.IN_TRANSIT;
        }
        if (pair.tradeRows == 0) {
            return Settled.FundLine.FUND_ONLY;
        }
        if (isInAnotherBalance(pair)) {
            return Settled.FundLine.SUB_MERCHANTS;
        }
        boolean isOfLastDay = account.dayOf(pair.time).equals(period.last());
        boolean hasFeeAccount = !paysFees || sums.containsKey(Settled.FundLine.FEE_ACCOUNT);
        // Only Alipay gives a returned fee a row of its own.
        boolean needsFeeRow = pair.key.kind() == RowKind.PAY || account.format() == ProviderFormat.ALIPAY;
        // On earlier days, the next balance shows that no fee row is missing.
        if (pair.lacksOnlyFee() && (hasFeeAccount || !isOfLastDay || !needsFeeRow)) {
            return Settled.FundLine.FEE_ACCOUNT;
        }
        boolean mayFollow = pair.isPending || (isOfLastDay && bills.isJustBeforeMidnight(pair.time));
        return lacksRow(pair) && mayFollow ? Settled.FundLine.IN_TRANSIT : Settled.FundLine.FUND_DIFFERENCES;
    }

    private static boolean lacksRow(Pair pair) {
        return pair.fundRows < pair.tradeRows || pair.lacksOnlyFee();
    }

    private void count(Pair pair, Settled.FundLine line) {
        LocalDate day = account.dayOf(pair.time);
        sums.merge(line, pair.amount, BigDecimal::add);
        // Other missing rows have a discrepancy.
        if (line == Settled.FundLine.FUND_DIFFERENCES
                && lacksRow(pair)
                && (pair.isOfSubMerchant || (day.equals(period.last()) && !hasNextBill))) {
            firstGap = firstGap.or(() -> Optional.of(day));
        }
        boolean mayBeSplit = hasOverflowed
                && !pair.isPending
                && !bills.isJustBeforeMidnight(pair.time)
                && !bills.isJustBeforeMidnight(pair.time.minus(TradeFunds.DELAY));
        if (((line == Settled.FundLine.IN_TRANSIT && !mayBeSplit) || line == Settled.FundLine.FUND_ONLY)
                && items.size() < ITEMS_MAX) {
            String reason = line == Settled.FundLine.FUND_ONLY
                    ? "transit.fund-only"
                    : lacksRow(pair) ? "transit.fund-later" : "transit.fund-earlier";
            items.add(new PeriodReports.InTransit(
                    Optional.of(day),
                    pair.order,
                    pair.key.business(),
                    Category.OTHER,
                    Amounts.scaled(pair.amount, CURRENCY),
                    CURRENCY,
                    Sentence.of(reason)));
        }
    }
}
