package tallygate.gateway.reconcile.run;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.ReportStore;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;

/** Explains an account's payouts by their rows, on whatever days those are. */
public final class Payouts {
    /** How far from a period the other rows of its payouts are looked for, if their files have not been summed yet. */
    private static final int REACH_DAYS = 92;

    private static final int UNLISTED_DAYS = 7;

    private record Key(String id, String currency) {}

    private final StatementStore statements;
    private final ReportStore store;
    private final Account account;

    public Payouts(StatementStore statements, ReportStore store, Account account) {
        this.statements = statements;
        this.store = store;
        this.account = account;
    }

    /** The payouts that have a row in the period, by day. */
    public List<Payout> of(Period period) {
        Set<String> ids = store.groups(account.source(), period).stream()
                .map(group -> group.settlement().payout())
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
                .collect(Collectors.toMap(known -> new Key(known.payout(), known.currency()), known -> known));
        return store.groupsOfPayouts(account.source(), ids).stream()
                .collect(Collectors.groupingBy(
                        group -> new Key(group.settlement().payout(), group.settledCurrency())))
                .entrySet()
                .stream()
                .map(entry -> payout(entry.getKey(), entry.getValue(), facts))
                .sorted(Comparator.comparing(Payout::day)
                        .thenComparing(Payout::id)
                        .thenComparing(Payout::currency))
                .toList();
    }

    private Payout payout(Key key, List<RowGroup> groups, Map<Key, ReportStore.PayoutFacts> factsByKey) {
        ReportStore.PayoutFacts facts =
                factsByKey.getOrDefault(key, ReportStore.PayoutFacts.none(key.id(), key.currency()));
        List<RowGroup> debits = groups.stream()
                .filter(group -> group.kind() == RowKind.PAYOUT && group.net().signum() < 0)
                .toList();
        boolean isBalanced = groups.stream()
                        .map(RowGroup::net)
                        .reduce(BigDecimal.ZERO, BigDecimal::add)
                        .signum()
                == 0;
        // A credit is an earlier payout that came back, unless it is the provider's debit of the bank for a negative
        // total.
        List<RowGroup> payoutRows = debits.isEmpty() && isBalanced
                ? groups.stream()
                        .filter(group -> group.kind() == RowKind.PAYOUT)
                        .toList()
                : debits;
        Map<Category, BigDecimal> parts = new EnumMap<>(Category.class);

        for (RowGroup group : groups) {
            parts.merge(Category.FEES, group.fees().negate(), BigDecimal::add);
            if (!payoutRows.contains(group)) {
                parts.merge(
                        group.kind() == RowKind.PAYOUT ? Category.OTHER : Category.of(group.kind()),
                        group.settled(),
                        BigDecimal::add);
            }
        }
        Period days = groups.stream()
                .map(group -> Period.of(group.day()))
                .reduce(Period::span)
                .orElseThrow();
        // Adyen closes a batch without a payout by carrying its balance to the next one.
        Optional<BigDecimal> stated = payoutRows.stream()
                .map(group -> group.settled().negate())
                .reduce(BigDecimal::add)
                .or(() -> Optional.of(BigDecimal.ZERO).filter(_ -> isBalanced && account.settlesInBatches()));
        boolean hasBalances =
                facts.openingMinor().isPresent() && facts.closingMinor().isPresent();
        long carriedMinor = hasBalances
                ? facts.openingMinor().getAsLong() - facts.closingMinor().getAsLong()
                : 0;
        BigDecimal carried = Amounts.major(carriedMinor, key.currency());
        Optional<BigDecimal> entered = facts.bankMinor().stream()
                .mapToObj(minor -> Amounts.major(minor, key.currency()))
                .findAny();
        Function<Boolean, Payout> payout = isCheckable -> new Payout(
                key.id(),
                key.currency(),
                payoutRows.isEmpty() ? days.last() : payoutRows.getFirst().day(),
                days,
                rows(groups, payoutRows),
                parts,
                stated,
                entered,
                carried,
                isCheckable);
        // A withdrawal may take any part of the balance, and a manual payout names no rows.
        Payout checked = payout.apply(isWithdrawn() ? hasBalances : rows(groups, payoutRows) > 0);
        return checked.status() == Payout.Status.DIFFERS && !payoutRows.isEmpty() && startsBeforeTheStatements(checked)
                ? payout.apply(false)
                : checked;
    }

    private static long rows(List<RowGroup> groups, List<RowGroup> payoutRows) {
        return groups.stream()
                .filter(group -> !payoutRows.contains(group))
                .mapToLong(RowGroup::count)
                .sum();
    }

    /** The first payout of a file usually includes payments of the days before it, which the ledger has but no statement yet. */
    private boolean startsBeforeTheStatements(Payout payout) {
        if (account.settlesInBatches() || isWithdrawn()) {
            return false;
        }
        AtomicBoolean hasUnlisted = new AtomicBoolean();
        for (int back = 1; back <= UNLISTED_DAYS && !hasUnlisted.get(); back++) {
            LocalDate day = payout.days().first().minusDays(back);
            if (!statements.files(account.source(), day).isEmpty()) {
                break;
            }
            statements.unlisted(
                    account.source(), account.day(day), tasks -> hasUnlisted.compareAndSet(false, !tasks.isEmpty()));
        }
        return hasUnlisted.get();
    }

    /** PayPal has no payout batches: the merchant withdraws from a balance. */
    private boolean isWithdrawn() {
        return account.format() instanceof StatementFormat.PayPal;
    }

    /** Opens and resolves the discrepancies of the period's payouts. */
    void check(Period period, DiscrepancyTracker tracker) {
        if (isWithdrawn()) {
            store.assignToWithdrawals(account.source(), period, REACH_DAYS);
        }
        List<Payout> payouts = of(period);
        Set<String> found = new HashSet<>();
        for (Payout payout : payouts) {
            if (payout.status() == Payout.Status.DIFFERS) {
                DiscrepancyFinding gap = new Findings(account.source(), payout.day()).payoutGap(payout);
                found.add(gap.reference());
                tracker.open(gap);
            }
        }
        for (String reference : tracker.references(Findings.PAYOUT_GAP)) {
            boolean isChecked = period.days().stream().anyMatch(day -> reference.startsWith("payout:" + day + ":"))
                    || payouts.stream().anyMatch(payout -> reference.endsWith(Findings.payoutSuffix(payout)));
            if (isChecked && !found.contains(reference)) {
                tracker.settle(reference, Findings.PAYOUT_GAP::equals, "agrees", period.last());
            }
        }
    }
}
