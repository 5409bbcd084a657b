package tallygate.gateway.reconcile;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import tallygate.gateway.reconcile.FundStore.Booked;
import tallygate.gateway.reconcile.FundStore.Moved;
import tallygate.gateway.reconcile.FundStore.Movement;
import tallygate.gateway.reconcile.statement.RefundState;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;

/**
 * Compares a day's fund statement with its trade statement: settled amounts, fees and balance continuity. It changes
 * no task.
 */
final class FundCheck {
    private static final int CHUNK = 256;
    private static final Moved NOTHING = new Moved(0, 0);

    private final StatementStore statements;
    private final FundStore funds;
    private final Account account;
    private final LocalDate day;
    private final DiscrepancyTracker tracker;
    private final Findings findings;
    private final Consumer<String> counter;
    private final boolean refundsByPayment;
    private final Set<String> found = new HashSet<>();
    private final Set<String> checked = new HashSet<>();

    /** @param counter receives the result code of each comparison */
    FundCheck(
            StatementStore statements,
            FundStore funds,
            Account account,
            LocalDate day,
            DiscrepancyTracker tracker,
            Findings findings,
            Consumer<String> counter) {
        this.statements = statements;
        this.funds = funds;
        this.account = account;
        this.day = day;
        this.tracker = tracker;
        this.findings = findings;
        this.counter = counter;
        this.refundsByPayment = account.format() instanceof StatementFormat.Alipay;
    }

    void run() {
        if (!has(day, true)) {
            return;
        }
        movements();
        if (has(day, false)) {
            booked();
        }
        for (String code : FundResult.CODES) {
            tracker.references(code).stream()
                    .filter(reference -> checked.contains(reference) && !found.contains(code + reference))
                    .forEach(reference -> tracker.settle(reference, code::equals, "agrees", day));
        }
    }

    private boolean has(LocalDate which, boolean isFund) {
        return statements.files(account.source(), which).stream()
                .anyMatch(file -> file.isImported() && file.isFund() == isFund);
    }

    private void movements() {
        boolean isKnown = has(day, false) && has(day.minusDays(1), false);
        BalanceChain chain = new BalanceChain(
                has(day.minusDays(1), true)
                        ? funds.lastBalance(account.source(), day.minusDays(1))
                        : OptionalLong.empty());
        long file = 0;
        long line = 0;
        List<Movement> chunk = funds.movements(account.source(), day, file, line, CHUNK);
        while (!chunk.isEmpty()) {
            for (Movement one : chunk) {
                if (file != 0 && one.file() != file) {
                    // The order of movements across files is unknown.
                    chain.end().ifPresent(this::gap);
                    chain = new BalanceChain(OptionalLong.empty());
                }
                checked.add("fund:" + one.flow());
                chain.next(one).ifPresent(this::gap);
                file = one.file();
                line = one.line();
            }
            if (isKnown) {
                unbooked(chunk);
            }
            chunk = funds.movements(account.source(), day, file, line, CHUNK);
        }
        chain.end().ifPresent(this::gap);
    }

    private void gap(BalanceChain.Gap gap) {
        open(
                FundResult.BALANCE,
                new Findings.Fund(
                        "fund:" + gap.at().flow(),
                        gap.at().line(),
                        gap.at().business(),
                        OptionalLong.of(gap.expectedMinor()),
                        gap.at().balanceMinor(),
                        gap.at().currency()));
    }

    /** Finds movements that no trade statement lists. */
    private void unbooked(List<Movement> chunk) {
        List<Movement> ofAnOrder = chunk.stream()
                .filter(one -> one.kind().isPaymentOrRefund() && !one.business().isEmpty())
                .toList();
        Map<String, Map<RowKind, Booked>> booked = funds.booked(
                account.source(), ofAnOrder.stream().map(Movement::business).toList(), refundsByPayment);
        for (Movement one : ofAnOrder) {
            checked.add(reference(one.kind(), one.business()));
            if (!booked.getOrDefault(one.business(), Map.of()).containsKey(one.kind())) {
                open(
                        FundResult.UNKNOWN,
                        new Findings.Fund(
                                reference(one.kind(), one.business()),
                                one.line(),
                                one.business(),
                                OptionalLong.empty(),
                                one.amountMinor(),
                                one.currency()));
            }
        }
    }

    /** Compares the day's trade rows with their balance movements of any day. */
    private void booked() {
        boolean isLate = has(day.plusDays(1), true);
        long file = 0;
        long line = 0;
        List<StoredStatementRow> chunk = statements.rows(account.source(), day, file, line, CHUNK);
        while (!chunk.isEmpty()) {
            List<StatementRow> rows = chunk.stream()
                    .map(StoredStatementRow::row)
                    .filter(row -> row.kind().isPaymentOrRefund())
                    .toList();
            List<String> businesses =
                    rows.stream().map(this::business).distinct().toList();
            var moved = funds.moved(account.source(), businesses);
            var booked = funds.booked(account.source(), businesses, refundsByPayment);
            for (StatementRow row : rows) {
                Map<RowKind, Moved> money = moved.getOrDefault(business(row), Map.of());
                Optional.ofNullable(booked.getOrDefault(business(row), Map.of()).get(row.kind()))
                        .ifPresent(stated -> compare(row, money, stated, isLate));
            }
            file = chunk.getLast().file();
            line = chunk.getLast().row().line();
            chunk = statements.rows(account.source(), day, file, line, CHUNK);
        }
    }

    private String business(StatementRow row) {
        return refundsByPayment && row.kind() == RowKind.REFUND
                ? row.ids().original()
                : row.ids().transaction();
    }

    private static String reference(RowKind kind, String business) {
        return "fund:" + (kind == RowKind.REFUND ? "refunded:" : "paid:") + business;
    }

    private void compare(StatementRow row, Map<RowKind, Moved> moved, Booked booked, boolean isLate) {
        Optional<BigDecimal> net = booked.net();
        String reference = reference(row.kind(), business(row));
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
            boolean isDue = settled != 0 && RefundState.of(row.status()) == RefundState.COMPLETED;
            if (isDue && isLate) {
                open(FundResult.MISSING, finding);
            } else if (isDue) {
                counter.accept("fund-pending");
            }
            return;
        }
        // Depending on the provider, a refunded fee is netted with the refund or is a separate movement.
        boolean isSame = money.sumMinor() == settled
                || row.kind() == RowKind.REFUND && Math.abs(money.sumMinor() - minor(net.get())) <= booked.rows();
        if (!isSame) {
            open(FundResult.DIFFERS, finding);
        } else if (row.kind() == RowKind.PAY && booked.fee().isPresent() && !isFeeTaken(fee, moved, booked.rows())) {
            open(
                    FundResult.FEE,
                    new Findings.Fund(
                            reference,
                            row.line(),
                            row.ids().order(),
                            OptionalLong.of(-minor(fee)),
                            moved.getOrDefault(RowKind.FEE, NOTHING).sumMinor(),
                            row.currency()));
        } else {
            counter.accept("fund-matched");
        }
    }

    /**
     * Fees are stated with extra decimals, so each row may differ by one minor unit. Part of a fee may have been
     * refunded.
     */
    private static boolean isFeeTaken(BigDecimal fee, Map<RowKind, Moved> moved, long rows) {
        Moved leased = moved.getOrDefault(RowKind.FEE, NOTHING);
        long stated = minor(fee);
        boolean isGivenBack = leased.rows() > rows;
        return isGivenBack ? -leased.sumMinor() <= stated + rows : Math.abs(stated + leased.sumMinor()) <= rows;
    }

    /** Fund statements are always in CNY. */
    private static long minor(BigDecimal major) {
        return major.movePointRight(2)
                .setScale(0, java.math.RoundingMode.HALF_UP)
                .longValueExact();
    }

    private void open(FundResult result, Findings.Fund finding) {
        counter.accept(result.code());
        found.add(result.code() + finding.reference());
        tracker.open(findings.fund(result, finding));
    }
}
