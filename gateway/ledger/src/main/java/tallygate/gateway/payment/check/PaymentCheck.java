package tallygate.gateway.payment.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.payment.plan.FactSet;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;

/**
 * Verifies one stored payment without I/O, and returns a sentence for each difference. The payment's facts must add up
 * to its entries, its rows of {@code ledger_entry} must repeat those entries, and each route's deliveries must match
 * the entries that the route selects. The payment must list every task that was booked for it, and a listed task may be
 * missing only if retention has deleted it.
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
            Payment ended = payment.withDecisions(stored.found());
            tasks.stream()
                    .collect(Collectors.groupingBy(PaymentTask::scope, TreeMap::new, Collectors.toList()))
                    .forEach((scope, own) -> {
                        if (!scope.equals(Payment.IGNORED)
                                && own.stream()
                                        .noneMatch(task -> task.info().route().forwardsOriginal())) {
                            check.differences.addAll(DeliveryCheck.differences(ended, check.balance, own));
                        }
                    });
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

    /** Leaves out the entries that are merely missing, since booking the payment again adds those. */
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
                report("check.entry-out-of-turn", LedgerFindings.describe(entry));
            }
        }
        List<Entry> due = new ArrayList<>(EntryRules.enter(balance, payment.entries()));
        due.removeAll(payment.entries());
        due.forEach(entry -> report(ENTRY_DUE, LedgerFindings.describe(entry)));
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

    private static Sentence describe(StoredEntry row) {
        return Sentence.of("ledger.entry", row.amount().text(), row.order(), row.effectKey() + ", " + row.time());
    }

    private void report(String key, Object... arguments) {
        differences.add(Sentence.of(key, arguments));
    }
}
