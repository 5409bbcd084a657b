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
 * Compares a day's fund statement with its trade statement: settled amounts and fees. It stores the day's balances
 * for {@link Balances} to check, and changes no task.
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
    private final Set<String> found = new HashSet<>();
    private final Set<String> checked = new HashSet<>();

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
        if (!bills.hasBill(day, true)) {
            return;
        }
        hasPaymentFees = hasDroppedRows();
        checkMovements();
        if (bills.hasBill(day, false)) {
            checkTradeRows();
        }
        for (DiscrepancyKind kind : List.of(
                DiscrepancyKind.FUND_MISSING,
                DiscrepancyKind.FUND_UNKNOWN,
                DiscrepancyKind.FUND_DIFFERS,
                DiscrepancyKind.FUND_FEE)) {
            String code = kind.code();
            tracker.references(code).stream()
                    .filter(reference -> checked.contains(reference) && !found.contains(code + reference))
                    .forEach(reference -> tracker.settle(reference, code::equals, "agrees", day));
        }
    }

    /** Earlier versions dropped a fee that had its payment's flow number, which must not pass for a fee account. */
    private boolean hasDroppedRows() {
        List<StatementStore.StoredFile> files = stores.statements().files(account.source(), day).stream()
                .filter(StatementStore.StoredFile::isFund)
                .toList();
        long stored =
                files.stream().mapToLong(StatementStore.StoredFile::rowsNew).sum();
        return files.stream().anyMatch(file -> file.rowsNew() + file.rowsKnown() > stored);
    }

    private void checkMovements() {
        boolean hasTradeStatements = bills.hasBill(day, false) && bills.hasBill(day.minusDays(1), false);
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
            checked.add(reference);
            if (!booked.getOrDefault(one.business(), Map.of()).containsKey(one.kind())) {
                var finding = new Findings.Fund(
                        reference, one.line(), one.business(), OptionalLong.empty(), one.amountMinor(), one.currency());
                open(DiscrepancyKind.FUND_UNKNOWN, finding);
            }
        }
    }

    /** Compares the day's trade rows with their balance movements of any day. */
    private void checkTradeRows() {
        boolean hasNextDay = bills.hasBill(day.plusDays(1), true);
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

    /** Refunds that share their payment's id are compared as one sum, which must wait for the fund bill of the last. */
    private boolean hasBillsAfterAllRows(StatementRow row) {
        return stores.statements().rowsNaming(account.source(), List.of(bills.business(row))).stream()
                .filter(other -> other.row().kind() == row.kind())
                .allMatch(other -> bills.hasBill(
                        other.day()
                                .plusDays(bills.isJustBeforeMidnight(other.row().occurredAt()) ? 1 : 0),
                        true));
    }

    private static String reference(RowKind kind, String business) {
        return "fund:" + (kind == RowKind.REFUND ? "refunded:" : "paid:") + business;
    }

    private void compare(StatementRow row, Map<RowKind, Moved> moved, Booked booked, boolean hasNextDay) {
        Optional<BigDecimal> net = booked.net();
        String reference = reference(row.kind(), bills.business(row));
        if (net.isEmpty() || !checked.add(reference + ":booked")) {
            return;
        }
        checked.add(reference);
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
