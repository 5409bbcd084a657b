package tallygate.gateway.reconcile.run;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.ReportStore;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;

/** Explains an account's payouts by their rows, on whatever days those are. */
public final class Payouts {
    /** How far from a period the other rows of its payouts are looked for, if their files have not been summed yet. */
    private static final int REACH_DAYS = 92;

    /** So many days without a row of it show that a payout has no earlier rows. */
    private static final int LEAD_DAYS = 7;

    private record Key(String id, String currency) {}

    private final Reconciliation.Stores stores;
    private final ReportStore store;
    private final Account account;

    public Payouts(Reconciliation.Stores stores, Account account) {
        this.stores = stores;
        this.store = stores.reports();
        this.account = account;
    }

    /** The payouts that are dated in the period or have a row in it, by day. */
    public List<Payout> of(Period period) {
        Set<String> ids = Stream.concat(
                        store.groups(account.source(), period).stream()
                                .map(group -> group.settlement().payout()),
                        store.payoutFacts(account.source(), period).stream()
                                .map(facts -> facts.record().id()))
                .filter(id -> !id.isEmpty())
                .collect(Collectors.toSet());
        if (!ids.isEmpty()) {
            store.refreshGroups(account.source(), period.widened(REACH_DAYS, REACH_DAYS));
        }
        return find(ids);
    }

    /** A payout is listed once for each currency of its rows. */
    public List<Payout> find(Set<String> ids) {
        Map<Key, ReportStore.PayoutFacts> facts = store.payoutFacts(account.source(), ids).stream()
                .collect(Collectors.toMap(
                        known -> new Key(known.record().id(), known.record().currency()), known -> known));
        // PayPal has no payout batches: the merchant withdraws from a balance.
        boolean isWithdrawal = account.format() instanceof StatementFormat.PayPal;
        List<RowGroup> groups = store.groupsOfPayouts(account.source(), ids).stream()
                .filter(group -> !isWithdrawal || group.kind() == RowKind.PAYOUT)
                .toList();
        Optional<Balances> balances =
                days(groups).filter(_ -> isWithdrawal).map(days -> new Balances(stores, account, days));
        return groups.stream()
                .collect(Collectors.groupingBy(
                        group -> new Key(group.settlement().payout(), group.settledCurrency())))
                .entrySet()
                .stream()
                .map(entry -> payout(
                        facts.getOrDefault(
                                entry.getKey(),
                                new ReportStore.PayoutFacts(
                                        new PayoutRecord(
                                                entry.getKey().id(),
                                                entry.getKey().currency(),
                                                Optional.empty(),
                                                "",
                                                false),
                                        OptionalLong.empty())),
                        entry.getValue(),
                        balances))
                .sorted(Comparator.comparing(Payout::day)
                        .thenComparing(Payout::id)
                        .thenComparing(Payout::currency))
                .toList();
    }

    private static Optional<Period> days(List<RowGroup> groups) {
        return groups.stream().map(group -> Period.of(group.day())).reduce(Period::span);
    }

    /** @param balances present for a withdrawal */
    private Payout payout(ReportStore.PayoutFacts facts, List<RowGroup> groups, Optional<Balances> balances) {
        PayoutRecord record = facts.record();
        boolean isBalanced = groups.stream()
                        .map(RowGroup::net)
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .signum()
                == 0;
        List<RowGroup> own =
                groups.stream().filter(group -> group.kind() == RowKind.PAYOUT).toList();
        List<RowGroup> debits =
                own.stream().filter(group -> group.net().signum() < 0).toList();
        // A credit is an earlier payout that came back, unless the provider debited the bank for a negative total.
        List<RowGroup> payoutRows = debits.isEmpty() && (isBalanced || own.size() == groups.size()) ? own : debits;
        List<RowGroup> rows =
                groups.stream().filter(group -> !payoutRows.contains(group)).toList();
        Map<Category, BigDecimal> parts = new EnumMap<>(Category.class);
        groups.forEach(group -> parts.merge(Category.FEES, group.fees().negate(), BigDecimal::add));
        rows.forEach(group -> parts.merge(
                group.kind() == RowKind.PAYOUT ? Category.OTHER : Category.of(group.kind()),
                group.settled(),
                BigDecimal::add));
        // Adyen closes a batch without a payout by carrying its balance to the next one.
        Optional<BigDecimal> stated = payoutRows.stream()
                .map(group -> group.settled().negate())
                .reduce(BigDecimal::add)
                .or(() -> Optional.of(BigDecimal.ZERO).filter(_ -> isBalanced && account.settlesInBatches()));
        Optional<BigDecimal> entered = facts.bankMinor().stream()
                .mapToObj(minor -> Amounts.major(minor, record.currency()))
                .findAny();
        Period days = days(groups).orElseThrow();
        LocalDate day = record.day()
                .orElse(
                        payoutRows.isEmpty()
                                ? days.last()
                                : payoutRows.getFirst().day());
        boolean isCheckable = balances.map(around -> around.proves(record.currency(), day))
                .orElseGet(() ->
                        !isBalanced && (stated.isPresent() || entered.isPresent()) && hasAllRows(record, rows, day));
        return new Payout(record, day, days, parts, stated, entered, balances.isPresent(), isCheckable);
    }

    /**
     * A report has listed the payout whole; or statements cover its days and those before it, back to a payment of another
     * payout, and none of their rows lacks its payout. A manual payout names no rows.
     */
    private boolean hasAllRows(PayoutRecord payout, List<RowGroup> rows, LocalDate paidOn) {
        if (rows.isEmpty() || payout.isWhole() || account.settlesInBatches()) {
            return !rows.isEmpty();
        }
        Period days = days(rows).orElseThrow();
        Period reach = days.widened(LEAD_DAYS, 0).span(Period.of(paidOn.minusDays(1)));
        List<RowGroup> earlier = store.groups(account.source(), reach).stream()
                .filter(group -> group.settledCurrency().equals(payout.currency())
                        && group.kind() != RowKind.PAYOUT
                        && group.net().signum() != 0)
                .filter(group ->
                        group.day().isBefore(days.last()) || group.day().equals(days.first()))
                .toList();
        LocalDate start = earlier.stream()
                .filter(group -> group.kind() == RowKind.PAY && group.day().isBefore(days.first()))
                .map(RowGroup::day)
                .max(Comparator.naturalOrder())
                .orElse(reach.first());
        Set<LocalDate> covered = stores.statements().files(account.source(), reach).stream()
                .filter(StatementStore.StoredFile::isStatementOfDay)
                .map(StatementStore.StoredFile::day)
                .collect(Collectors.toSet());
        return covered.containsAll(new Period(start, reach.last()).days())
                && earlier.stream()
                        .noneMatch(group -> group.settlement().payout().isEmpty());
    }

    /** Opens and resolves the discrepancies of the period's payouts. */
    void check(Period period, DiscrepancyTracker tracker) {
        List<Payout> payouts = of(period);
        Set<String> found = new HashSet<>();
        for (Payout payout : payouts) {
            if (payout.status() == Payout.Status.DIFFERS) {
                DiscrepancyFinding gap = new Findings(account.source(), payout.day()).payoutGap(payout);
                found.add(gap.reference());
                tracker.open(gap);
            }
        }
        tracker.settleGone(
                DiscrepancyKind.PAYOUT_GAP,
                period,
                reference -> payouts.stream().anyMatch(payout -> reference.endsWith(Findings.payoutSuffix(payout))),
                found);
    }
}
