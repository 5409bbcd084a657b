package tallygate.gateway.payment.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.payment.plan.FactSet;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;

/**
 * Verifies one payment, without I/O: its facts add up to its entries, its rows repeat those entries, and each route's
 * deliveries add up to the entries that it selects. It lists every task that was booked for it, and only
 * retention has removed any.
 */
public final class PaymentCheck {
    /**
     * What is stored of the tasks that one or more payments list.
     *
     * @param doneWithoutSuccess those whose status is success although their last attempt did not succeed, or they had
     *     none
     * @param expiredThrough retention has deleted no task with a higher id
     */
    public record Tasks(Map<TaskId, PaymentTask> found, Set<TaskId> doneWithoutSuccess, long expiredThrough) {}

    private static final String ENTRY_DUE = "check.entry-missing";

    private final Payment payment;
    private final Balance balance;
    private final List<Sentence> differences = new ArrayList<>();

    private PaymentCheck(Payment payment) {
        this.payment = payment;
        this.balance = Balance.of(payment.facts());
    }

    /**
     * @param rows all rows of {@code ledger_entry} that belong to the payment
     * @param unlisted the booked tasks that name the payment, but that no record lists
     * @return empty if everything agrees
     */
    public static List<Sentence> differences(
            Payment payment, List<StoredEntry> rows, Tasks stored, List<PaymentTask> unlisted) {
        var check = new PaymentCheck(payment);
        check.checkEntries();
        check.checkRows(rows);
        unlisted.forEach(
                task -> check.report("check.task-unlisted", task.event().id(), task.id()));
        List<PaymentTask> tasks = check.checkMembers(stored);
        // Tasks are ahead of their payment until a booking that is due has run.
        if (tasks.stream().allMatch(task -> task.progress().trigger() == Trigger.NONE)) {
            check.checkVerdicts(tasks);
            tasks.stream()
                    .collect(Collectors.groupingBy(PaymentTask::scope, TreeMap::new, Collectors.toList()))
                    .forEach(check::checkDeliveries);
        }
        return check.differences;
    }

    /**
     * The rows that {@code hand_booking} lacks for the payment's adjustments. Without one, the provider's webhook would
     * count again.
     */
    public static List<HandBooking> lostHandBookings(
            Payment payment, Collection<HandBooking> stored, Map<TaskId, PaymentTask> tasks) {
        if (payment.facts().stream().noneMatch(Fact::isAdjustment)) {
            return List.of();
        }
        Balance balance = Balance.of(payment.facts());
        List<HandBooking> lost = new ArrayList<>();
        for (Payment.Member member : payment.members()) {
            TaskId task = member.task();
            Fact fact = payment.factOf(task.value())
                    .filter(own -> own.isAdjustment() && !own.isVoided())
                    .orElse(null);
            if (fact == null
                    || fact.report().isEmpty()
                    || !List.of(Payment.MAIN, Payment.IGNORED).contains(member.scope())) {
                continue;
            }
            Report report = fact.report().get();
            if (stored.stream().noneMatch(booking -> booking.task() == task.value())) {
                PaymentTask row = tasks.get(task);
                boolean isInShop = row == null || row.progress().status() == TaskStatus.COMPENSATED;
                boolean isConfirmed = balance.admits(fact.eventId())
                        && payment.movements().stream()
                                .anyMatch(movement -> movement.effect().equals(report.effect()));
                lost.add(new HandBooking(
                        fact.account(),
                        report.effect(),
                        task.value(),
                        balance.orders()
                                .getOrDefault(fact.eventId(), fact.reference().order()),
                        report.amount().orElseThrow(),
                        fact.time(),
                        isInShop,
                        isConfirmed ? HandBooking.State.CONFIRMED : HandBooking.State.OPEN,
                        TaskIds.instantOf(task)));
            }
        }
        return List.copyOf(lost);
    }

    /** The differences that booking the payment does not end. */
    public static List<Sentence> withoutDueEntries(List<Sentence> differences) {
        return differences.stream()
                .filter(found -> !found.key().equals(ENTRY_DUE))
                .toList();
    }

    /** Whether the payment's own record is free of contradictions. */
    static boolean isSound(Payment payment) {
        var check = new PaymentCheck(payment);
        check.checkEntries();
        return check.differences.isEmpty();
    }

    private void checkEntries() {
        Map<EffectKey, Entry> standing = new HashMap<>();
        Set<EffectKey> keys = new HashSet<>();
        for (Entry entry : payment.entries()) {
            Entry before = entry.isReversal() ? standing.remove(entry.effect()) : standing.put(entry.effect(), entry);
            boolean fits = entry.isReversal()
                    ? before != null
                            && before.key().toString().equals(entry.reverses())
                            && before.amount().negated().equals(entry.amount())
                            && before.order().equals(entry.order())
                    : before == null;
            if (!keys.add(entry.key()) || !fits) {
                report("check.entry-out-of-turn", describe(entry));
            }
        }
        List<Entry> due = new ArrayList<>(EntryRules.enter(balance, payment.entries()));
        due.removeAll(payment.entries());
        due.forEach(entry -> report(ENTRY_DUE, describe(entry)));
    }

    private void checkRows(List<StoredEntry> rows) {
        List<StoredEntry> surplus = new ArrayList<>(rows);
        for (StoredEntry expected : StoredEntry.of(payment)) {
            if (!surplus.remove(expected)) {
                report("check.row-missing", describe(expected));
            }
        }
        surplus.forEach(row -> report("check.row-surplus", describe(row)));
    }

    /** Returns the payment's tasks that still exist. */
    private List<PaymentTask> checkMembers(Tasks stored) {
        List<PaymentTask> tasks = new ArrayList<>();
        for (Payment.Member member : payment.members()) {
            PaymentTask task = stored.found().get(member.task());
            if (task != null) {
                tasks.add(task);
                // A sibling ends without an attempt.
                if (!task.booking().effectKey().isEmpty()
                        && stored.doneWithoutSuccess().contains(task.id())) {
                    report("check.task-undelivered", member.route(), task.id());
                }
            } else if (member.task().value() > stored.expiredThrough()) {
                report("check.task-missing", member.route(), member.task());
            }
        }
        tasks.sort(Comparator.comparing(PaymentTask::id));
        return tasks;
    }

    /** Booking the tasks again must not change which events count. */
    private void checkVerdicts(List<PaymentTask> tasks) {
        var facts = new FactSet(payment.facts());
        for (PaymentTask task : tasks) {
            // A held recovered event stays held in the ledger when its webhook comes and ends its task.
            boolean isSuperseded =
                    task.info().event().isRecovered() && task.info().booking().isSibling();
            if (!task.info().booking().isFromEarlierVersion() && !isSuperseded) {
                facts.update(task, payment.members());
            }
        }
        facts.correct(tasks);
        Map<String, Fact.Admission> stored = new HashMap<>();
        payment.facts().forEach(fact -> stored.put(fact.eventId(), fact.admission()));
        for (Fact fact : facts.all()) {
            if (!fact.admission().equals(stored.get(fact.eventId()))) {
                report("check.verdict-missing", fact.eventId());
            }
        }
    }

    private void checkDeliveries(String scope, List<PaymentTask> tasks) {
        if (scope.equals(Payment.IGNORED)
                || tasks.stream().anyMatch(task -> task.info().route().forwardsOriginal())) {
            return;
        }
        String route = tasks.getLast().event().route();
        Map<TaskId, Entry> carried = new HashMap<>();
        for (Entry entry : payment.entries()) {
            Optional<Carrier> carrier = payment.carrier(scope, entry.key());
            carrier.flatMap(Carrier::task).ifPresent(task -> carried.put(task, entry));
            boolean isSent = carrier.filter(Carrier::reachesReceiver).isPresent();
            if (entry.amount().minor() != 0 && !isSent && isOwed(scope, entry)) {
                report("check.delivery-missing", route, describe(entry));
            } else if (isSent && entry.isReversal() && !reachesReceiver(scope, entry.reverses())) {
                report("check.delivery-surplus", route, describe(entry));
            }
        }
        for (PaymentTask task : tasks) {
            Entry entry = carried.get(task.id());
            if (entry != null ? !delivers(task, entry) : deliversMoney(task)) {
                report("check.task-differs", route, task.id(), entry == null ? "–" : describe(entry));
            }
        }
    }

    /** A route is owed the standing entries that its events report, and the reversal of every entry that it has had. */
    private boolean isOwed(String scope, Entry entry) {
        if (entry.isReversal()) {
            return reachesReceiver(scope, entry.reverses())
                    && payment.facts().stream().anyMatch(fact -> !fact.source().isHistory());
        }
        boolean isReversed = payment.entries().stream()
                .anyMatch(other -> other.reverses().equals(entry.key().toString()));
        Set<String> reporters = payment.facts().stream()
                .filter(fact -> fact.reports(entry.effect())
                        && balance.admits(fact.eventId())
                        && !fact.source().isHistory())
                .map(Fact::eventId)
                .collect(Collectors.toSet());
        return !isReversed
                && payment.members().stream()
                        .anyMatch(member -> member.scope().equals(scope) && reporters.contains(member.eventId()));
    }

    private boolean reachesReceiver(String scope, String key) {
        return payment.carrier(scope, EffectKey.parse(key))
                .filter(Carrier::reachesReceiver)
                .isPresent();
    }

    /** An earlier version's task keeps its order when the ledger learns more, and 0.1.0 misread some amounts. */
    static boolean delivers(PaymentTask task, Entry entry) {
        PaymentTask.Booking row = task.booking();
        if (!EffectKeys.effect(row.effectKey()).equals(entry.key().toString())) {
            return false;
        }
        if (task.info().booking().isFromEarlierVersion()) {
            return !task.info().booking().hasFinalAmount()
                    || delta(task) == entry.amount().minor();
        }
        return task.info().booking().hasFinalAmount()
                && !task.info().booking().isSibling()
                && delta(task) == entry.amount().minor()
                && (delta(task) == 0 || row.currency().equals(entry.amount().currency()))
                && (entry.order().isEmpty() || entry.order().equals(row.order()));
    }

    private static boolean deliversMoney(PaymentTask task) {
        return !task.info().booking().isFromEarlierVersion()
                && task.info().booking().hasFinalAmount()
                && task.progress().status() != TaskStatus.COMPENSATED
                && delta(task) != 0;
    }

    static long delta(PaymentTask task) {
        int sign = EffectKeys.kind(task.booking().effectKey())
                .map(EffectKind::sign)
                .orElse(0);
        return sign * task.info().booking().countedMinor(task.booking().amountMinor());
    }

    private static Sentence describe(Entry entry) {
        return Sentence.of("ledger.entry", entry.amount().text(), entry.order(), entry.publicKey());
    }

    private static Sentence describe(StoredEntry row) {
        return Sentence.of("ledger.entry", row.amount().text(), row.order(), row.effectKey() + ", " + row.time());
    }

    private void report(String key, Object... arguments) {
        differences.add(Sentence.of(key, arguments));
    }
}
