package tallygate.gateway.selection;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.selection.StuckEntryStore.Total;
import tallygate.gateway.selection.StuckEntryStore.Watched;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;

/**
 * Reports ledger entries that cannot reach a receiver, for example because no route selects them or they name no order.
 * Entries with the same cause share one discrepancy. Each run examines the new tasks, and rechecks some reported
 * entries to deliver those that a changed configuration now allows. Deliveries that a plugin accepted with an outdated
 * signature are reported in the same way.
 *
 * <p>An operator who resolves the discrepancy <em>accepts</em> its entries, which then stay undelivered.
 * {@link StuckEntries.Stuck#isAcceptedWith} says which later entries are accepted too, and so are not reported.
 */
public final class StuckEntriesJob {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    /** So many fit into a discrepancy's text. */
    private static final int ORDERS_MAX = 12;

    private static final Logger log = LoggerFactory.getLogger(StuckEntriesJob.class);

    private final StuckEntryStore store;
    private final StuckEntries entries;
    private final DiscrepancyStore discrepancies;

    /** The reports whose entries have changed in this run, with their finding. */
    private final Map<Long, DiscrepancyFinding> changed = new HashMap<>();

    /** By endpoint, for this run. */
    private final Map<String, Boolean> hasHadRefundWebhooks = new HashMap<>();

    private boolean hasSeenHeldCopies;

    public StuckEntriesJob(StuckEntryStore store, StuckEntries entries, DiscrepancyStore discrepancies) {
        this.store = store;
        this.entries = entries;
        this.discrepancies = discrepancies;
    }

    /** @return whether there may be more to do at once */
    public boolean run() {
        if (!hasSeenHeldCopies) {
            // Before 0.8.0, a copy could be held needlessly, or go unreported after another had been accepted.
            store.heldCopies().forEach(task -> isolated(task, () -> examine(task)));
            hasSeenHeldCopies = true;
        }
        boolean hasMore = store.scan(task -> isolated(task, () -> examine(task)));
        int reported = changed.size();
        for (Watched entry : store.next()) {
            isolated(entry.task(), () -> recheck(entry));
        }
        hasMore |= changed.size() > reported;
        changed.forEach(this::refresh);
        changed.clear();
        hasHadRefundWebhooks.clear();
        return hasMore;
    }

    /** A damaged payment has a report of its own, and must not hide the others. */
    private static void isolated(TaskId task, Runnable work) {
        try {
            work.run();
        } catch (IllegalArgumentException | StoreException e) {
            if (e instanceof StoreException failure && failure.kind() != StoreException.Kind.REFUSED) {
                throw failure;
            }
            log.warn("task={} its payment cannot be read: {}", task, e.getMessage());
        }
    }

    private void examine(TaskId id) {
        Optional<TaskRow> task = entries.task(id);
        Optional<StuckEntries.Stuck> found = task.flatMap(entries::stuck);
        found = found.filter(stuck -> !entries.endNeedlessHold(stuck));
        if (found.isEmpty() && task.filter(StuckEntriesJob::awaitsBooking).isPresent()) {
            store.watch(new Watched("unbooked:" + id, id, 0), new Money(0, ""));
        }
        found.filter(stuck -> !StuckEntries.mayNeedNoWebhook(stuck)
                        || hasHadRefundWebhooks.computeIfAbsent(stuck.task().endpoint(), store::hasHadRefundWebhooks))
                .ifPresent(stuck -> unaccepted(stuck.finding(), stuck::isAcceptedWith)
                        .ifPresent(finding -> report(
                                stuck.task().source() + ":" + stuck.effect(),
                                stuck.task().id(),
                                stuck.amount(),
                                finding)));
    }

    /** Accepting a report says nothing of the deliveries that are added afterwards. */
    private void reportStale(Watched entry, TaskRow task) {
        var cause = DiscrepancyFinding.of(
                        DiscrepancyKind.SIGNATURE_STALE.code(),
                        task.source(),
                        task.route(),
                        "delivery",
                        Sentence.of("stuck.signature-stale", task.route()))
                .about(task.id().value(), "");
        String effect = task.payment().ledger().effect();
        int sign = effect.isEmpty() ? 1 : EffectKey.parse(effect).sign();
        var amount = new Money(sign * task.amountMinor().orElse(0), task.currency());
        report(entry.key(), task.id(), amount, unaccepted(cause, _ -> false).orElseThrow());
    }

    /** Empty if an operator has accepted the entry. One that an acceptance does not cover starts a numbered report. */
    private Optional<DiscrepancyFinding> unaccepted(
            DiscrepancyFinding cause, Predicate<DiscrepancyFinding> isAcceptedWith) {
        for (int number = 1; ; number++) {
            String reference = number == 1 ? cause.reference() : cause.reference() + " #" + number;
            Optional<DiscrepancyRow> accepted = discrepancies.findAccepted(cause.source(), reference, cause.kind());
            if (accepted.isEmpty()) {
                return Optional.of(DiscrepancyFinding.of(
                                cause.kind(), cause.source(), reference, cause.statement(), cause.sentence())
                        .about(cause.task(), ""));
            }
            if (isAcceptedWith.test(accepted.get().finding())) {
                return Optional.empty();
            }
        }
    }

    private void report(String key, TaskId task, Money amount, DiscrepancyFinding finding) {
        long report = changed.entrySet().stream()
                .filter(known -> isSameCause(known.getValue(), finding))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> discrepancies.open(finding).id());
        store.watch(new Watched(key, task, report), amount);
        changed.put(report, finding);
    }

    private static boolean isSameCause(DiscrepancyFinding one, DiscrepancyFinding other) {
        return one.source().equals(other.source())
                && one.reference().equals(other.reference())
                && one.kind().equals(other.kind());
    }

    private static boolean awaitsBooking(TaskRow task) {
        return task.status() == TaskStatus.PENDING && task.payment().booking().awaitsBooking();
    }

    /** Leaves the entries of a report that an operator has taken on, who may be booking them by hand. */
    private void recheck(Watched entry) {
        Optional<TaskRow> task = entries.task(entry.task());
        if (entry.discrepancy() == 0 && entry.isStale() && task.isPresent()) {
            reportStale(entry, task.get());
            return;
        }
        if (entry.discrepancy() == 0) {
            if (task.filter(StuckEntriesJob::awaitsBooking).isEmpty()) {
                examine(entry.task());
                store.forget(entry);
            }
            return;
        }
        Optional<DiscrepancyRow> report =
                discrepancies.find(entry.discrepancy()).filter(row -> !row.isAccepted());
        if (report.isEmpty()) {
            store.forget(entry);
            return;
        }
        // An entry stays reported after its task has expired.
        boolean isFree = task.isPresent()
                && !entry.isStale()
                && entries.stuck(task.get())
                        .map(stuck -> report.get().status() == DiscrepancyStatus.OPEN && entries.release(stuck))
                        .orElse(true);
        if (isFree) {
            store.forget(entry);
        }
        // Another node may have resolved the report just as this entry was added.
        if (isFree || report.get().status() == DiscrepancyStatus.RESOLVED) {
            changed.putIfAbsent(entry.discrepancy(), report.get().finding());
        }
    }

    /** Updates the discrepancy with the count and sums of its remaining entries, or resolves it if none is left. */
    private void refresh(long report, DiscrepancyFinding cause) {
        List<Total> totals = store.totals(report);
        if (totals.isEmpty()) {
            discrepancies.explain(
                    cause.source(), cause.reference(), cause.kind(), Sentence.of("outcome.note.not-held"));
            return;
        }
        long count = totals.stream().mapToLong(Total::entries).sum();
        String sum = totals.stream()
                .filter(total -> !total.amount().currency().isEmpty())
                .map(total -> total.amount().text())
                .collect(Collectors.joining(", "));
        Sentence advice = cause.sentence().key().startsWith("stuck.total")
                ? cause.sentence().arguments().getLast()
                : cause.sentence();
        List<String> orders = store.orders(report, ORDERS_MAX + 1);
        Sentence sentence = List.of(DiscrepancyKind.NOT_ROUTED.code(), DiscrepancyKind.NO_ORDER.code())
                        .contains(cause.kind())
                ? Sentence.of("stuck.total", count, sum, advice)
                : Sentence.of("stuck.total-of-orders", count, sum.isEmpty() ? "–" : sum, listed(orders), advice);
        Optional<Money> amount = Optional.of(totals.getFirst().amount()).filter(_ -> totals.size() == 1);
        discrepancies.open(DiscrepancyFinding.of(
                        cause.kind(), cause.source(), cause.reference(), cause.statement(), sentence)
                .about(cause.task(), "")
                .withOurs(
                        amount.map(money -> OptionalLong.of(money.minor())).orElse(OptionalLong.empty()),
                        amount.map(Money::currency).orElse("")));
    }

    private static String listed(List<String> orders) {
        return orders.isEmpty()
                ? "–"
                : String.join(", ", orders.subList(0, Math.min(orders.size(), ORDERS_MAX)))
                        + (orders.size() > ORDERS_MAX ? ", …" : "");
    }
}
