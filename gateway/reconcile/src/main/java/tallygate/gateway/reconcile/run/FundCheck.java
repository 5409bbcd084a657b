package tallygate.gateway.reconcile.run;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.RefundState;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.store.FundStore.Booked;
import tallygate.gateway.reconcile.store.FundStore.Moved;
import tallygate.gateway.reconcile.store.FundStore.Movement;

/**
 * Compares a day's two statements from WeChat Pay or Alipay. The <em>trade statement</em> lists payments and refunds
 * with their fees. The <em>fund statement</em> lists what has entered and left the merchant's balance. For example, a
 * payment of 88.00 with a fee of 0.06 must appear there as +88.00 and -0.06, perhaps on the next day. The two share the
 * provider's id of the payment or refund, called {@code business} here, and {@link Booked} is what trade statements say
 * of such an id.
 *
 * <p>It also stores the day's balances for {@link Balances} to check, and changes no task.
 */
final class FundCheck {
    private static final int CHUNK = 256;
    private static final Moved NOTHING = new Moved(0, 0);

    private final Reconciliation.Stores stores;
    private final Account account;
    private final LocalDate day;
    private final DiscrepancyTracker tracker;
    private final Consumer<String> counter;
    private final TradeFunds bills;

    /** The kind and reference of each discrepancy that this run has found. */
    private final Set<String> found = new HashSet<>();

    /** The references whose amounts this run has compared. */
    private final Set<String> compared = new HashSet<>();

    /** The references that have a movement in the day's fund statement. Their trade rows may be of another day. */
    private final Set<String> inFundStatement = new HashSet<>();

    /** False for a merchant whose fees leave a separate account, which has its own bill. */
    private boolean hasPaymentFees;

    /** @param counter receives the result code of each comparison */
    FundCheck(
            Reconciliation.Stores stores,
            Account account,
            LocalDate day,
            DiscrepancyTracker tracker,
            Consumer<String> counter) {
        this.stores = stores;
        this.account = account;
        this.day = day;
        this.tracker = tracker;
        this.counter = counter;
        this.bills = new TradeFunds(stores, account);
    }

    void run() {
        if (!bills.hasFundStatement(day)) {
            return;
        }
        hasPaymentFees = hasDroppedRows();
        checkMovements();
        if (bills.hasTradeStatement(day)) {
            checkTradeRows();
        }
        Predicate<String> wasSeen = reference -> compared.contains(reference) || inFundStatement.contains(reference);
        closeUnlessFound(DiscrepancyKind.FUND_MISSING, wasSeen);
        closeUnlessFound(DiscrepancyKind.FUND_UNKNOWN, wasSeen);
        closeUnlessFound(DiscrepancyKind.FUND_DIFFERS, compared::contains);
        closeUnlessFound(DiscrepancyKind.FUND_FEE, compared::contains);
    }

    private void closeUnlessFound(DiscrepancyKind kind, Predicate<String> wasChecked) {
        String code = kind.code();
        tracker.references(code).stream()
                .filter(reference -> wasChecked.test(reference) && !found.contains(code + reference))
                .forEach(reference -> tracker.settle(reference, code::equals, "agrees", day));
    }

    /**
     * Whether a file has more rows than were stored for the day. Earlier versions dropped a fee that had the same row id
     * as its payment. Such a day seems to have no fees, but its merchant has no separate account for them.
     */
    private boolean hasDroppedRows() {
        List<StatementStore.StoredFile> files = stores.statements().files(account.source(), day).stream()
                .filter(StatementStore.StoredFile::isFund)
                .toList();
        long stored =
                files.stream().mapToLong(StatementStore.StoredFile::rowsNew).sum();
        return files.stream().anyMatch(file -> file.rowsNew() + file.rowsKnown() > stored);
    }

    private void checkMovements() {
        boolean hasTradeStatements = bills.hasTradeStatement(day) && bills.hasTradeStatement(day.minusDays(1));
        BalanceColumn balances = new BalanceColumn();
        List<Movement> chunk = stores.funds().movements(account.source(), day, 0, 0, CHUNK);
        while (!chunk.isEmpty()) {
            for (Movement one : chunk) {
                balances.add(one.currency(), one.occurredAt(), one.amountMinor(), one.balanceMinor());
            }
            hasPaymentFees = hasPaymentFees
                    || !bills.booked(chunk.stream()
                                    .filter(one -> one.kind() == RowKind.FEE && one.amountMinor() < 0)
                                    .map(Movement::business)
                                    .toList())
                            .isEmpty();
            if (hasTradeStatements) {
                reportUnlisted(chunk);
            }
            Movement last = chunk.getLast();
            chunk = stores.funds().movements(account.source(), day, last.file(), last.line(), CHUNK);
        }

        stores.reports().saveColumnBalances(account.source(), day, balances.of(day));
    }

    /** Finds movements that no trade statement lists. */
    private void reportUnlisted(List<Movement> chunk) {
        List<Movement> ofAnOrder = chunk.stream()
                .filter(one -> one.kind().isPaymentOrRefund() && !one.business().isEmpty())
                .toList();
        Map<String, Map<RowKind, Booked>> booked =
                bills.booked(ofAnOrder.stream().map(Movement::business).toList());
        for (Movement one : ofAnOrder) {
            String reference = reference(one.kind(), one.business());
            inFundStatement.add(reference);
            if (!booked.getOrDefault(one.business(), Map.of()).containsKey(one.kind())) {
                var finding = new Findings.Fund(
                        reference, one.line(), one.business(), OptionalLong.empty(), one.amountMinor(), one.currency());
                open(DiscrepancyKind.FUND_UNKNOWN, finding);
            }
        }
    }

    /** Compares the day's trade rows with their balance movements of any day. */
    private void checkTradeRows() {
        boolean hasNextDay = bills.hasFundStatement(day.plusDays(1));
        stores.statements().pages(account.source(), day, CHUNK).forEach(chunk -> {
            List<StatementRow> rows = chunk.stream()
                    .map(StoredStatementRow::row)
                    .filter(row -> row.kind().isPaymentOrRefund())
                    .toList();
            List<String> transactions =
                    rows.stream().map(bills::business).distinct().toList();
            var moved = bills.moved(transactions);
            var booked = bills.booked(transactions);
            for (StatementRow row : rows) {
                Map<RowKind, Moved> money = moved.getOrDefault(bills.business(row), Map.of());
                Optional.ofNullable(booked.getOrDefault(bills.business(row), Map.of())
                                .get(row.kind()))
                        .ifPresent(stated -> compare(row, money, stated, hasNextDay));
            }
        });
    }

    /**
     * Refunds that share their payment's id are compared as one sum. That sum is complete only once there is a fund
     * statement for the day of each refund.
     */
    private boolean hasBillsAfterAllRows(StatementRow row) {
        return stores.statements().rowsNaming(account.source(), List.of(bills.business(row))).stream()
                .filter(other -> other.row().kind() == row.kind())
                .allMatch(other -> bills.hasFundStatement(other.day()
                        .plusDays(bills.isJustBeforeMidnight(other.row().occurredAt()) ? 1 : 0)));
    }

    private static String reference(RowKind kind, String business) {
        return "fund:" + (kind == RowKind.REFUND ? "refunded:" : "paid:") + business;
    }

    private void compare(StatementRow row, Map<RowKind, Moved> moved, Booked booked, boolean hasNextDay) {
        Optional<BigDecimal> net = booked.net();
        String reference = reference(row.kind(), bills.business(row));
        if (net.isEmpty() || !compared.add(reference)) {
            return;
        }
        BigDecimal fee = booked.fee().orElse(BigDecimal.ZERO);
        long settled = minor(net.get().add(fee));
        Moved money = moved.getOrDefault(row.kind(), NOTHING);
        Findings.Fund finding = new Findings.Fund(
                reference, row.line(), row.ids().order(), OptionalLong.of(settled), money.sumMinor(), row.currency());
        if (money.rows() == 0) {
            boolean isDue = settled != 0
                    && !row.details().isOfSubMerchant()
                    && RefundState.of(row.status()) == RefundState.COMPLETED;
            if (isDue && hasNextDay) {
                open(DiscrepancyKind.FUND_MISSING, finding);
            } else if (isDue) {
                counter.accept("fund-pending");
            }
            return;
        }
        // Depending on the provider, a refunded fee is netted with the refund or is a separate movement.
        boolean isSame = money.sumMinor() == settled
                || row.kind() == RowKind.REFUND && Math.abs(money.sumMinor() - minor(net.get())) <= booked.rows();
        boolean mayFollow = !hasNextDay && bills.isJustBeforeMidnight(row.occurredAt());
        boolean isFeeDue = moved.containsKey(RowKind.FEE) || (hasPaymentFees && !mayFollow);
        if (!isSame && money.rows() < booked.rows() && !hasBillsAfterAllRows(row)) {
            counter.accept("fund-pending");
        } else if (!isSame) {
            open(DiscrepancyKind.FUND_DIFFERS, finding);
        } else if (row.kind() == RowKind.PAY
                && isFeeDue
                && booked.fee().isPresent()
                && !isFeeTaken(fee, moved, booked.rows())) {
            long taken = moved.getOrDefault(RowKind.FEE, NOTHING).sumMinor();
            OptionalLong stated = OptionalLong.of(-minor(fee));
            open(
                    DiscrepancyKind.FUND_FEE,
                    new Findings.Fund(reference, row.line(), row.ids().order(), stated, taken, row.currency()));
        } else {
            counter.accept("fund-matched");
        }
    }

    /**
     * Fees are stated with extra decimals, so each row may differ by one minor unit. Part of a fee may have been
     * refunded.
     */
    private static boolean isFeeTaken(BigDecimal fee, Map<RowKind, Moved> moved, long rows) {
        Moved charged = moved.getOrDefault(RowKind.FEE, NOTHING);
        long stated = minor(fee);
        boolean isGivenBack = charged.rows() > rows;
        return isGivenBack ? -charged.sumMinor() <= stated + rows : Math.abs(stated + charged.sumMinor()) <= rows;
    }

    /** Fund statements are always in CNY. */
    private static long minor(BigDecimal major) {
        return Amounts.minor(major, "CNY");
    }

    private void open(DiscrepancyKind result, Findings.Fund finding) {
        counter.accept(result.code());
        found.add(result.code() + finding.reference());
        tracker.open(new Findings(account.source(), day).fund(result, finding));
    }
}
