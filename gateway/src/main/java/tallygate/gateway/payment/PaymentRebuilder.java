package tallygate.gateway.payment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.ledger.Report.Basis;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.Payment.Member;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Puts a damaged payment together again from its rows of {@code ledger_entry} and the tasks that still exist, without I/O.
 * The rows count as entered and the tasks as told, so the result calls for no delivery that was made already.
 */
public final class PaymentRebuilder {
    private final List<StoredEntry> rows;
    private final List<PaymentTask> tasks;
    private final List<Entry> entries = new ArrayList<>();

    private PaymentRebuilder(List<StoredEntry> rows, List<PaymentTask> tasks) {
        this.rows = rows;
        this.tasks = tasks;
    }

    /** @param tasks the booked ones, oldest first */
    public static Payment rebuild(List<StoredEntry> rows, List<PaymentTask> tasks) {
        var rebuilder = new PaymentRebuilder(rows, tasks);
        rebuilder.readEntries();
        List<Member> members = tasks.stream()
                .map(task -> new Member(task.id(), task.scope(), task.event().route(), eventId(task)))
                .toList();
        var payment = new Payment(rebuilder.facts(members, false), rebuilder.entries, members, rebuilder.carriers());
        return PaymentCheck.isSound(payment)
                ? payment
                : new Payment(rebuilder.facts(members, true), payment.entries(), members, payment.carriers());
    }

    private static String eventId(PaymentTask task) {
        return task.info().isFollowUp() ? "" : task.event().id();
    }

    private void readEntries() {
        Map<EffectKey, EffectKey> latest = new HashMap<>();
        List<StoredEntry> ordered = new ArrayList<>(rows);
        ordered.sort(Comparator.comparingInt((StoredEntry row) -> EntryRules.correctionNumber(row.key()))
                .thenComparing(StoredEntry::time));
        for (StoredEntry row : ordered) {
            EffectKey previous = latest.put(row.effect(), row.key());
            if (!row.key().equals(previous)) {
                boolean isReversal = previous != null && EntryRules.correctionNumber(row.key()) % 2 == 1;
                entries.add(new Entry(
                        row.account(),
                        row.key(),
                        row.effect(),
                        row.amount(),
                        row.order(),
                        row.paymentId(),
                        row.time(),
                        isReversal ? String.valueOf(previous) : "",
                        row.isTest(),
                        row.isUnverified()));
            }
        }
    }

    /** @param trustsEntries whether all amounts and orders are taken from the entries, because the tasks do not explain them */
    private List<Fact> facts(List<Member> members, boolean trustsEntries) {
        var facts = new FactSet(List.of());
        tasks.forEach(task -> facts.update(task, Payment.isRepetition(members, task)));
        for (PaymentTask task : tasks) {
            boolean wasSuppressed = task.scope().equals(Payment.MAIN)
                    && task.progress().status() == TaskStatus.SUCCESS
                    && task.progress().attempts() == 0;
            task.booking()
                    .carrier()
                    .filter(_ -> wasSuppressed)
                    .flatMap(this::find)
                    .ifPresent(carrier ->
                            facts.follow(task.event().id(), carrier.event().id(), true));
        }
        facts.correct(tasks);
        List<Fact> all = facts.all();
        Balance balance = Balance.of(all);
        for (Entry entry : EntryRules.standing(entries).values()) {
            Optional<Report> known = all.stream()
                    .filter(fact -> fact.reports(entry.effect()))
                    .flatMap(fact -> fact.report().stream())
                    .findFirst();
            boolean isReported = balance.positions().stream()
                    .anyMatch(position -> position.effect().equals(entry.effect()));
            if (trustsEntries || !isReported) {
                all.add(factOf(entry, known));
            }
        }
        return all;
    }

    private static Fact factOf(Entry entry, Optional<Report> known) {
        var report = new Report(
                entry.effect(),
                Optional.of(entry.amount().withMinor(Math.abs(entry.amount().minor()))),
                known.map(Report::basis).orElse(Basis.INCREMENT),
                known.flatMap(Report::reverses),
                known.map(Report::uncapturedMinor).orElse(0L),
                true,
                entry.order());

        return new Fact(
                "#entry:" + entry.key(),
                entry.account(),
                entry.paymentId().isEmpty() ? List.of() : List.of(entry.paymentId()),
                Optional.of(report),
                entry.effect().collects()
                        ? new OrderReference(entry.order(), OrderReference.Tier.DELIVERED, PaymentFacts.FIRST_RANK)
                        : OrderReference.NONE,
                entry.time(),
                entry.isTest() ? PaymentFacts.Mode.TEST : PaymentFacts.Mode.UNKNOWN,
                Fact.Source.HISTORY,
                Fact.Admission.ADMITTED,
                Announcement.NOTHING);
    }

    private List<Carrier> carriers() {
        Map<String, Map<EffectKey, TaskId>> byScope = new TreeMap<>();
        for (PaymentTask task : tasks) {
            Map<EffectKey, TaskId> own = byScope.computeIfAbsent(task.scope(), _ -> new LinkedHashMap<>());
            if (!task.booking().effectKey().isEmpty()) {
                own.put(EffectKey.parse(EffectKeys.effect(task.booking().effectKey())), task.id());
            }
        }
        Map<EffectKey, TaskId> main = byScope.computeIfAbsent(Payment.MAIN, _ -> new LinkedHashMap<>());
        for (StoredEntry row : rows) {
            if (row.task() != 0 && find(new TaskId(row.task())).isEmpty()) {
                main.putIfAbsent(row.key(), new TaskId(row.task()));
            }
        }
        List<Carrier> carriers = new ArrayList<>();
        byScope.forEach((scope, own) -> carriers.addAll(carriers(scope, own)));
        return carriers;
    }

    /** Where a route has tasks for an effect but none for one of its entries, that entry has expired or was booked by hand. */
    private Collection<Carrier> carriers(String scope, Map<EffectKey, TaskId> own) {
        Map<EffectKey, Carrier> carriers = new LinkedHashMap<>();
        own.forEach((key, task) -> carriers.put(key, new Carrier(scope, key, Optional.of(task), false)));
        for (Entry entry : entries) {
            if (scope.equals(Payment.IGNORED) || !hasHeardOf(scope, entry.effect(), own)) {
                continue;
            }
            Carrier reversed = carriers.get(EffectKey.parse(entry.reverses()));
            if (wasWithdrawn(entry, own)
                    || (reversed != null && !reversed.reachesReceiver() && !own.containsKey(entry.key()))) {
                carriers.put(entry.key(), new Carrier(scope, entry.key(), Optional.empty(), false));
            } else {
                carriers.putIfAbsent(
                        entry.key(),
                        new Carrier(
                                scope,
                                entry.key(),
                                Optional.empty(),
                                entry.amount().minor() != 0));
            }
        }
        return carriers.values();
    }

    private boolean hasHeardOf(String scope, EffectKey effect, Map<EffectKey, TaskId> own) {
        return own.keySet().stream()
                        .anyMatch(key -> EntryRules.correctedEffect(key).equals(effect))
                || tasks.stream()
                        .anyMatch(task ->
                                task.scope().equals(scope) && task.fact().reports(effect));
    }

    /** An entry was withdrawn if it is reversed, no task has that reversal, and none that ran has the entry. */
    private boolean wasWithdrawn(Entry entry, Map<EffectKey, TaskId> own) {
        TaskId carrier = own.get(entry.key());
        boolean mayHaveRun = carrier != null
                && find(carrier)
                        .map(task -> task.progress().status() != TaskStatus.COMPENSATED
                                || mayBeBookedByHand(task, entry, own.keySet()))
                        .orElse(true);
        return !mayHaveRun
                && entries.stream()
                        .anyMatch(other ->
                                other.reverses().equals(entry.key().toString()) && !own.containsKey(other.key()));
    }

    /**
     * An ended carrier does not show whether an operator resolved it or a void stopped it. In doubt it counts as resolved, so
     * that a later entry goes to an operator instead of being booked twice. A route that took a correction was not in that state.
     */
    private static boolean mayBeBookedByHand(PaymentTask task, Entry entry, Set<EffectKey> carried) {
        return task.info().hasFinalAmount()
                && task.booking().order().equals(entry.order())
                && !task.isRejected()
                && !task.info().isFollowUp()
                && !task.info().isIgnored()
                && !task.info().isFromEarlierVersion()
                && carried.stream()
                        .noneMatch(key -> !key.equals(entry.key())
                                && EntryRules.correctedEffect(key).equals(entry.effect()));
    }

    private Optional<PaymentTask> find(TaskId id) {
        return tasks.stream().filter(task -> task.id().equals(id)).findFirst();
    }
}
