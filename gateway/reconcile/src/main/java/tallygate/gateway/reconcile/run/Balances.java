package tallygate.gateway.reconcile.run;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatedBalance;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.store.FundStore;
import tallygate.gateway.reconcile.store.ReportStore;

/**
 * Checks that an account's statement rows explain how its balance at the provider has changed, which reveals a missing
 * row or payout. A <em>stated</em> balance comes from a statement's balance column, a provider's summary or a user. A
 * <em>step</em> leads from one stated balance to the next, and agrees if the rows and payouts between them add up to
 * the change.
 *
 * <p>The constructor loads the period's balances, the nearest one on each side, and the movements between them. If
 * there are <em>fund bills</em>, in which WeChat Pay and Alipay list every change of the balance, the movements come
 * from those instead of from the trade bills, which list sales.
 */
public final class Balances {
    /** How long before it leaves the balance a payout's row can be dated. */
    private static final int PAYOUT_LEAD_DAYS = 7;

    private static final List<DiscrepancyKind> GAPS =
            List.of(DiscrepancyKind.BALANCE_GAP, DiscrepancyKind.FUND_BALANCE);

    private static final Comparator<StatedBalance> IN_TIME = Comparator.comparing(StatedBalance::start)
            .thenComparing(StatedBalance::day)
            .thenComparing(StatedBalance::origin);

    /**
     * An amount that has entered or left the balance.
     *
     * @param effectiveDay when a balance summary counts it
     */
    private record Flow(
            String currency, LocalDate day, LocalDate effectiveDay, Optional<String> payout, BigDecimal amount) {}

    private final Period period;
    private final Map<String, List<StatedBalance>> stated = new TreeMap<>();
    private final Map<String, List<Flow>> flows = new TreeMap<>();
    private final Set<LocalDate> covered;
    private final Set<LocalDate> salesDays = new HashSet<>();
    private final StatementFormat format;
    private final boolean isOfFunds;
    private final List<Balance> steps;

    public Balances(Reconciliation.Stores stores, Account account, Period period) {
        this.period = period;
        this.format = account.format();
        stores.reports().balances(account.source(), period.widened(Period.DAYS_MAX, Period.DAYS_MAX)).stream()
                .sorted(IN_TIME)
                .collect(Collectors.groupingBy(StatedBalance::currency))
                .forEach((currency, all) -> stated.put(currency, around(all)));
        Period reach = stated.values().stream()
                .flatMap(List::stream)
                .map(balance -> Period.of(balance.day()))
                .reduce(period, Period::span);
        List<StatementStore.StoredFile> files = stores.statements().files(account.source(), reach);
        // Trade bills lack withdrawals and transfers, which only the fund statement has.
        isOfFunds = files.stream().anyMatch(StatementStore.StoredFile::isFund);
        covered = files.stream()
                .filter(file -> file.isImported() && file.coversDay() && file.isFund() == isOfFunds)
                .map(StatementStore.StoredFile::day)
                .collect(Collectors.toCollection(HashSet::new));
        if (isOfFunds) {
            for (LocalDate day : List.copyOf(covered)) {
                Map<RowKind, Long> sums = stores.funds().sums(account.source(), day);
                addFunds(stores.funds(), account.source(), day, sums);
                // An upload covers the whole period that was entered, also a day whose bill was forgotten.
                if (sums.isEmpty() && new TradeFunds(stores, account).lacksMovements(day)) {
                    covered.remove(day);
                }
            }
            if (!covered.containsAll(period.days())) {
                stores.reports().groups(account.source(), period).stream()
                        .filter(group -> group.kind().isPaymentOrRefund())
                        .map(RowGroup::day)
                        .forEach(salesDays::add);
            }
        } else {
            addRows(stores.reports(), account.source(), reach);
        }
        steps = steps();
    }

    /** The period's balances and the nearest one on each side. */
    private List<StatedBalance> around(List<StatedBalance> all) {
        int before = (int) all.stream()
                .filter(balance -> balance.day().isBefore(period.first()))
                .count();
        int through = (int) all.stream()
                .filter(balance -> !balance.day().isAfter(period.last()))
                .count();
        return all.subList(Math.max(0, before - 1), Math.min(all.size(), through + 1));
    }

    private void addFunds(FundStore funds, String source, LocalDate day, Map<RowKind, Long> sums) {
        sums.forEach((kind, minor) -> {
            if (kind == RowKind.PAYOUT) {
                funds.transfers(source, day).stream()
                        .filter(one -> one.kind() == RowKind.PAYOUT)
                        .forEach(one ->
                                add("CNY", day, Optional.of(one.flow()), Amounts.major(one.amountMinor(), "CNY")));
            } else {
                add("CNY", day, Optional.empty(), Amounts.major(minor, "CNY"));
            }
        });
    }

    private void addRows(ReportStore store, String source, Period reach) {
        List<ReportStore.PayoutFacts> dated =
                store.payoutFacts(source, reach.widened(PAYOUT_LEAD_DAYS, PAYOUT_LEAD_DAYS));
        Map<String, LocalDate> payoutDays = dated.stream()
                .map(ReportStore.PayoutFacts::record)
                .collect(Collectors.toMap(
                        PayoutRecord::id, payout -> payout.day().orElseThrow(), (one, _) -> one));
        Set<String> withRow = new HashSet<>();
        for (RowGroup group : store.groups(source, reach.widened(PAYOUT_LEAD_DAYS, PAYOUT_LEAD_DAYS))) {
            String currency = group.settledCurrency();
            if (group.kind() == RowKind.PAYOUT) {
                String payout = group.settlement().payout();
                withRow.add(payout);
                LocalDate effective =
                        group.net().signum() < 0 ? payoutDays.getOrDefault(payout, group.day()) : group.day();
                add(new Flow(currency, group.day(), effective, Optional.of(payout), group.settled()));
                add(currency, group.day(), Optional.empty(), group.fees().negate());
            } else {
                add(currency, group.day(), Optional.empty(), group.net());
            }
        }
        for (ReportStore.PayoutFacts facts : dated) {
            PayoutRecord payout = facts.record();
            if (facts.bankMinor().isPresent() && !withRow.contains(payout.id())) {
                BigDecimal amount = Amounts.major(-facts.bankMinor().getAsLong(), payout.currency());
                add(payout.currency(), payout.day().orElseThrow(), Optional.of(payout.id()), amount);
            }
        }
    }

    private void add(String currency, LocalDate day, Optional<String> payout, BigDecimal amount) {
        add(new Flow(currency, day, day, payout, amount));
    }

    private void add(Flow flow) {
        if (flow.amount().signum() != 0) {
            flows.computeIfAbsent(flow.currency(), _ -> new ArrayList<>()).add(flow);
        }
    }

    /** The currencies that have a balance or a movement in the period. */
    public Set<String> currencies() {
        return Stream.concat(
                        stated.values().stream()
                                .flatMap(List::stream)
                                .filter(balance -> period.contains(balance.day()))
                                .map(StatedBalance::currency),
                        flows.values().stream()
                                .flatMap(List::stream)
                                .filter(flow -> period.contains(flow.day()))
                                .map(Flow::currency))
                .collect(Collectors.toSet());
    }

    /** Whether the figures come from fund statements, which list every withdrawal. */
    public boolean isOfFunds() {
        return isOfFunds;
    }

    /** The check from the start of the period to its end. */
    public Balance of(String currency) {
        LocalDate end = period.last().plusDays(1);
        // Alipay's bills state their own period. WeChat Pay's is entered, and may include a forgotten bill.
        List<LocalDate> assumedQuiet = Stream.of(period.first(), period.last())
                .distinct()
                .filter(day -> isOfFunds && format != ProviderFormat.ALIPAY && !proves(currency, Period.of(day)))
                .toList();
        return balance(currency, at(currency, period.first()), at(currency, end), period.first(), end)
                .withAssumedQuiet(assumedQuiet);
    }

    /** The balance at the start of a day: one that is stated for then, or across days on which nothing moved. */
    private Optional<StatedBalance> at(String currency, LocalDate day) {
        return stated.getOrDefault(currency, List.of()).stream()
                .filter(balance -> {
                    Balance between = day.isBefore(balance.start())
                            ? balance(currency, Optional.empty(), Optional.empty(), day, balance.start())
                            : balance(currency, Optional.empty(), Optional.empty(), balance.start(), day);
                    return between.gaps().days().isEmpty()
                            && between.net().signum() == 0
                            && between.payouts().signum() == 0;
                })
                .min(Comparator.comparing((StatedBalance balance) -> !period.contains(balance.day()))
                        .thenComparingLong(balance -> Math.abs(ChronoUnit.DAYS.between(day, balance.start())))
                        .thenComparing(StatedBalance::origin, Comparator.reverseOrder()));
    }

    /** From each stated balance to the next. */
    private List<Balance> steps() {
        List<Balance> found = new ArrayList<>();
        stated.forEach((currency, all) -> {
            for (int i = 1; i < all.size(); i++) {
                StatedBalance from = all.get(i - 1);
                StatedBalance to = all.get(i);
                found.add(balance(currency, Optional.of(from), Optional.of(to), from.start(), to.start()));
            }
        });
        return found;
    }

    private Balance balance(
            String currency,
            Optional<StatedBalance> opening,
            Optional<StatedBalance> closing,
            LocalDate from,
            LocalDate until) {
        boolean isOfSummary = Stream.concat(opening.stream(), closing.stream())
                .anyMatch(balance -> balance.origin() == StatedBalance.Origin.SUMMARY);
        BigDecimal net = BigDecimal.ZERO;
        List<Balance.Transfer> transfers = new ArrayList<>();
        for (Flow flow : flows.getOrDefault(currency, List.of())) {
            LocalDate day = isOfSummary ? flow.effectiveDay() : flow.day();
            if (!day.isBefore(from) && day.isBefore(until)) {
                net = flow.payout().isPresent() ? net : net.add(flow.amount());
                flow.payout().ifPresent(id -> transfers.add(new Balance.Transfer(day, id, flow.amount())));
            }
        }
        transfers.sort(Comparator.comparing(Balance.Transfer::day));
        return new Balance(
                currency,
                opening,
                Amounts.scaled(net, currency),
                transfers,
                closing,
                new StatementGaps(
                        format,
                        isOfFunds,
                        from.datesUntil(until)
                                .filter(day -> !covered.contains(day))
                                .toList(),
                        salesDays),
                List.of());
    }

    /** Whether each of the days lies between two balances that agree. */
    boolean proves(String currency, Period days) {
        return steps.stream()
                .filter(step -> step.currency().equals(currency) && step.status() == Balance.Status.AGREES)
                .flatMap(step -> step.opening()
                        .orElseThrow()
                        .start()
                        .datesUntil(step.closing().orElseThrow().start()))
                .collect(Collectors.toSet())
                .containsAll(days.days());
    }

    /**
     * Opens a discrepancy for each step that differs, on the day of its later balance, and resolves those that agree
     * now.
     */
    void check(String source, DiscrepancyTracker tracker) {
        Set<String> checked = new HashSet<>();
        Set<String> found = new HashSet<>();
        for (Balance step : steps) {
            StatedBalance end = step.closing().orElseThrow();
            String reference = Findings.reference(end);
            checked.add(reference);
            if (step.status() == Balance.Status.DIFFERS) {
                boolean isOfFundRows = isOfFunds
                        && end.origin() == StatedBalance.Origin.COLUMN
                        && step.opening().orElseThrow().origin() == StatedBalance.Origin.COLUMN;
                found.add(reference);
                tracker.open(new Findings(source, end.day())
                        .balanceGap(isOfFundRows ? DiscrepancyKind.FUND_BALANCE : DiscrepancyKind.BALANCE_GAP, step));
            }
        }
        GAPS.forEach(kind -> tracker.settleGone(kind, period, checked::contains, found));
    }

    public static boolean isGap(String kind) {
        return DiscrepancyKind.of(kind).filter(GAPS::contains).isPresent();
    }
}
