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
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.store.FundStore;
import tallygate.gateway.reconcile.store.ReportStore;

/**
 * Builds an account's {@link Payout}s, each from the statement rows that name it, on whatever days those are. Reports
 * show them, and a reconciliation run calls {@link #check}, which opens {@code payout-gap} for a payout whose amount
 * its rows do not explain. A <em>fund bill</em> is WeChat Pay's or Alipay's list of the changes of the balance, and has
 * their withdrawals.
 */
public final class Payouts {
    /** How far from a period the other rows of its payouts are looked for, if their files have not been summed yet. */
    private static final int REACH_DAYS = 92;

    private record Key(String id, String currency) {
        ReportStore.PayoutFacts withoutFacts() {
            return new ReportStore.PayoutFacts(
                    new PayoutRecord(id, currency, Optional.empty(), "", false), OptionalLong.empty());
        }
    }

    private final Reconciliation.Stores stores;
    private final Account account;

    public Payouts(Reconciliation.Stores stores, Account account) {
        this.stores = stores;
        this.account = account;
    }

    /** The payouts that are dated in the period or have a row in it, by day. */
    public List<Payout> of(Period period) {
        Set<String> ids = Stream.of(
                        transfers(period).map(FundStore.Movement::flow),
                        stores.reports().groups(account.source(), period).stream()
                                .map(group -> group.settlement().payout()),
                        stores.reports().payoutFacts(account.source(), period).stream()
                                .map(facts -> facts.record().id()))
                .flatMap(Function.identity())
                .filter(id -> !id.isEmpty())
                .collect(Collectors.toSet());
        if (!ids.isEmpty()) {
            stores.reports().refreshGroups(account.source(), period.widened(REACH_DAYS, REACH_DAYS));
        }
        return find(ids);
    }

    /** Withdrawals, transfers and top-ups that only a fund bill lists. */
    public Stream<FundStore.Movement> transfers(Period period) {
        return period.days().stream()
                .filter(_ -> account.fund().isPresent())
                .flatMap(day -> stores.funds().transfers(account.source(), day).stream());
    }

    /** A payout is listed once for each currency of its rows. */
    public List<Payout> find(Set<String> ids) {
        Map<Key, ReportStore.PayoutFacts> facts = stores.reports().payoutFacts(account.source(), ids).stream()
                .collect(Collectors.toMap(
                        known -> new Key(known.record().id(), known.record().currency()), known -> known));
        List<RowGroup> groups = stores.reports().groupsOfPayouts(account.source(), ids).stream()
                .filter(group -> !hasWithdrawals() || group.kind() == RowKind.PAYOUT)
                .toList();
        if (groups.isEmpty()) {
            return List.of();
        }
        Period days = facts.values().stream()
                .flatMap(known -> known.record().day().stream())
                .map(Period::of)
                .reduce(days(groups), Period::span);
        var balances = new Balances(stores, account, days);
        return groups.stream()
                .collect(Collectors.groupingBy(
                        group -> new Key(group.settlement().payout(), group.settledCurrency())))
                .entrySet()
                .stream()
                .map(entry -> payout(
                        facts.getOrDefault(entry.getKey(), entry.getKey().withoutFacts()), entry.getValue(), balances))
                .sorted(Comparator.comparing(Payout::day)
                        .thenComparing(Payout::id)
                        .thenComparing(Payout::currency))
                .toList();
    }

    /** PayPal, WeChat Pay and Alipay have no payout batches: the merchant withdraws from a balance. */
    private boolean hasWithdrawals() {
        return account.format() == ProviderFormat.PAYPAL || account.fund().isPresent();
    }

    private static Period days(List<RowGroup> groups) {
        return groups.stream()
                .map(group -> Period.of(group.day()))
                .reduce(Period::span)
                .orElseThrow();
    }

    private static boolean sumsToZero(List<RowGroup> groups) {
        return groups.stream()
                        .map(RowGroup::net)
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .signum()
                == 0;
    }

    /**
     * The rows of the bank transfer itself. A credit is an earlier payout that came back, unless it settles a negative
     * total.
     */
    private static List<RowGroup> transferRows(List<RowGroup> groups) {
        List<RowGroup> own =
                groups.stream().filter(group -> group.kind() == RowKind.PAYOUT).toList();
        List<RowGroup> debits =
                own.stream().filter(group -> group.net().signum() < 0).toList();
        return debits.isEmpty() && (sumsToZero(groups) || own.size() == groups.size()) ? own : debits;
    }

    /** Separates the transfer's own rows, which state its amount, from the rows that it settles, and sums those. */
    private Payout payout(ReportStore.PayoutFacts facts, List<RowGroup> groups, Balances balances) {
        PayoutRecord record = facts.record();
        List<RowGroup> payoutRows = transferRows(groups);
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
                .or(() -> Optional.of(BigDecimal.ZERO).filter(_ -> account.settlesInBatches() && sumsToZero(groups)));
        Optional<BigDecimal> entered = facts.bankMinor().stream()
                .mapToObj(minor -> Amounts.major(minor, record.currency()))
                .findAny();
        Period days = days(groups);
        LocalDate day = record.day()
                .filter(_ -> !hasWithdrawals())
                .orElse(
                        payoutRows.isEmpty()
                                ? days.last()
                                : payoutRows.getFirst().day());
        boolean isListedWhole = !rows.isEmpty() && (record.isWhole() || account.settlesInBatches());
        Payout.Evidence evidence = balances.proves(record.currency(), days.span(Period.of(day)))
                ? Payout.Evidence.BALANCE
                : isListedWhole ? Payout.Evidence.ALL_ROWS : Payout.Evidence.NONE;
        return new Payout(record, day, days, parts, stated, entered, hasWithdrawals(), evidence);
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
