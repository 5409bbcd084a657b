package tallygate.gateway.reconcile.run;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.EffectKind;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.DayTotals;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.StatementStore.UnlistedPayment;
import tallygate.gateway.reconcile.recovery.Inquiry;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.RowKind;

/**
 * Follows the money that we have booked and no statement lists. The <em>pool</em> is the stored list of such bookings.
 *
 * <p>A payment at 23:59 on 1 May may be in the provider's statement of 2 May. So its absence on 1 May is not reported
 * at once: it joins the pool, and leaves when a later statement lists it. If {@code pool-bills} statements pass without
 * it, it is reported as {@code bank-miss}, or as {@code refund-miss} if the money went out.
 *
 * <p>An instance serves one run, and counts what that run's certificates show.
 */
final class BookingPool {
    private static final int POOL_MAX = 10_000;

    private final StatementStore store;
    private final Account account;
    private final String source;
    private final DiscrepancyTracker tracker;

    /** By day, how many bookings its statement lacks, without those that a person has accepted. */
    private final Map<LocalDate, Long> unlisted = new HashMap<>();

    /** By day, the delivered amounts of those, or of all its unlisted bookings if it has no statement. */
    private final Map<LocalDate, List<DayTotals.Booked>> unlistedSums = new HashMap<>();

    /** By day, how many bookings are in the pool after the run. */
    private final Map<LocalDate, Long> pooled = new HashMap<>();

    BookingPool(StatementStore store, Account account, DiscrepancyTracker tracker) {
        this.store = store;
        this.account = account;
        this.source = account.source();
        this.tracker = tracker;
    }

    /** Ends the wait for the pooled bookings that the ledger has corrected, and returns their days. */
    SortedSet<LocalDate> removeCorrected() {
        Map<String, LocalDate> removed = store.removeCorrectedFromPool(source, POOL_MAX);
        removed.forEach((effect, day) ->
                tracker.settle(effect, kind -> kind.endsWith("-miss"), "corrected in the ledger", day));
        return new TreeSet<>(removed.values());
    }

    /**
     * Sums the day's bookings that no statement lists, and adds them to the pool if the day has a statement.
     *
     * @param notListedElsewhere leaves out the bookings that another day's statement has
     */
    void add(LocalDate day, UnaryOperator<List<LocalPayment>> notListedElsewhere) {
        boolean hasStatement = store.files(source, day).stream().anyMatch(StoredFile::isStatementOfDay);
        store.unlisted(source, account.day(day), batch -> {
            List<LocalPayment> rest = batch;
            if (hasStatement) {
                rest = notListedElsewhere.apply(rest);
                store.addToPool(source, day, rest);
                tracker.loadAccepted(rest.stream().map(LocalPayment::effect));
                rest = rest.stream()
                        .filter(local -> !tracker.isAccepted(miss(local, 0).code(), local.effect()))
                        .toList();
                unlisted.merge(day, (long) rest.size(), Long::sum);
            }
            sumUnlisted(day, rest.stream().filter(LocalPayment::collects), RowKind.PAY);
            sumUnlisted(day, rest.stream().filter(local -> local.is(EffectKind.REFUNDED)), RowKind.REFUND);
        });
    }

    private void sumUnlisted(LocalDate day, Stream<LocalPayment> bookings, RowKind kind) {
        bookings.flatMap(local -> local.delivered().stream())
                .collect(Collectors.groupingBy(Money::currency, Collectors.summingLong(Money::minor)))
                .forEach((currency, sum) -> unlistedSums
                        .computeIfAbsent(day, _ -> new ArrayList<>())
                        .add(new DayTotals.Booked(kind, currency, sum)));
    }

    private static MatchResult miss(LocalPayment local, int statementCount) {
        return local.collects() ? new MatchResult.BankMiss(statementCount) : new MatchResult.RefundMiss(statementCount);
    }

    /**
     * Opens a discrepancy for each booking that has waited long enough, and has the provider asked about it.
     *
     * @param counter receives the day and the result code of each booking that waits or is missing
     */
    void reportMisses(Period period, Reconciliation.Listener listener, BiConsumer<LocalDate, String> counter) {
        List<UnlistedPayment> payments = store.pooled(source, POOL_MAX);
        tracker.loadAccepted(payments.stream().map(one -> one.local().effect()));
        for (UnlistedPayment one : payments) {
            LocalDate reportDay = period.contains(one.day()) ? one.day() : period.last();
            pooled.merge(reportDay, 1L, Long::sum);
            if (one.statementCount() < account.rules().poolBills()) {
                counter.accept(reportDay, new MatchResult.InPool().code());
                continue;
            }
            MatchResult miss = miss(one.local(), one.statementCount());
            tracker.open(new Findings(source, one.day()).unlisted(one, miss));
            if (tracker.isAccepted(miss.code(), one.local().effect())) {
                continue;
            }
            counter.accept(reportDay, miss.code());
            boolean hasEndpoint = !one.local().endpoint().isEmpty();
            if (hasEndpoint && (one.local().collects() || one.local().is(EffectKind.REFUNDED))) {
                listener.scheduleInquiry(Inquiry.notBooked(source, one.local()));
            }
        }
    }

    long unlisted(LocalDate day) {
        return unlisted.getOrDefault(day, 0L);
    }

    List<DayTotals.Booked> unlistedSums(LocalDate day) {
        return unlistedSums.getOrDefault(day, List.of());
    }

    /** Bookings from outside the run's period count for its last day. */
    long size(LocalDate day) {
        return pooled.getOrDefault(day, 0L);
    }
}
