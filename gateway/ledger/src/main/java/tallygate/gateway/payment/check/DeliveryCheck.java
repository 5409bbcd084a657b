package tallygate.gateway.payment.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.DeliveryDecision;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Checks that one route has a task for each ledger entry that it is owed, and that each task delivers its entry's
 * amount and order. It returns a sentence for each difference, and does no I/O. Routes that forward original webhooks
 * are not checked here.
 *
 * <p>It reads the tasks themselves. The payment's list of carriers counts only for tasks that retention has deleted,
 * and for entries that an operator was asked to book by hand.
 */
final class DeliveryCheck {
    /** Whether the route's receiver has an entry, or is going to get it. */
    private enum Told {
        /** The entry is delivered, unfinished, or booked by hand. */
        YES,
        LEFT_TO_OPERATOR,
        /** Its task was withdrawn after an attempt that the receiver may have applied. */
        MAYBE,
        NO
    }

    private final Payment payment;
    private final Balance balance;
    private final String scope;
    private final List<PaymentTask> tasks;
    private final String route;
    private final Map<EffectKey, PaymentTask> senders = new HashMap<>();
    private final Map<EffectKey, Carrier> carriers = new HashMap<>();
    private final Map<TaskId, DeliveryDecision> decisions = new HashMap<>();
    private final List<Sentence> differences = new ArrayList<>();

    private DeliveryCheck(Payment payment, Balance balance, List<PaymentTask> tasks) {
        this.payment = payment;
        this.balance = balance;
        this.scope = tasks.getLast().scope();
        this.tasks = tasks;
        this.route = tasks.getLast().event().route();
        tasks.forEach(task -> task.carriedKey().ifPresent(key -> senders.put(key, task)));
        payment.carriers().stream()
                .filter(carrier -> carrier.scope().equals(scope))
                .forEach(carrier -> carriers.put(carrier.key(), carrier));
        payment.members().forEach(member -> decisions.put(member.task(), member.decision()));
    }

    /**
     * @param payment with the decisions about its tasks
     * @param tasks the route's that have not expired; at least one
     */
    static List<Sentence> differences(Payment payment, Balance balance, List<PaymentTask> tasks) {
        var check = new DeliveryCheck(payment, balance, tasks);
        payment.entries().stream().filter(entry -> entry.amount().minor() != 0).forEach(check::checkEntry);
        check.checkTasks();
        return check.differences;
    }

    private void checkEntry(Entry entry) {
        Told told = told(entry.key());
        if (told == Told.NO || told == Told.MAYBE) {
            if (entry.isReversal() ? isReversalOwed(entry) : isOwed(entry)) {
                report("check.delivery-missing", entry);
            }
        } else if (told == Told.YES && isLeftToOperator(entry.key())) {
            report("check.delivery-twice", entry);
        } else if (told == Told.YES && entry.isReversal()) {
            Told reversed = told(EffectKey.parse(entry.reverses()));
            if (reversed == Told.NO || reversed == Told.MAYBE) {
                report("check.delivery-surplus", entry);
            }
        }
    }

    /**
     * True if the receiver may have the reversed entry. A payment with only the finished events of an earlier version
     * is owed nothing, because an upgrade delivers nothing by itself.
     */
    private boolean isReversalOwed(Entry reversal) {
        return told(EffectKey.parse(reversal.reverses())) != Told.NO
                && payment.facts().stream().anyMatch(fact -> !fact.source().isHistory());
    }

    /** A route is owed the standing entries that its events report, and every correction of an entry that it has had. */
    private boolean isOwed(Entry entry) {
        List<Entry> ofEffect = payment.entries().stream()
                .filter(other -> other.effect().equals(entry.effect()))
                .toList();
        // A rejected carrier is replaced once the operator has decided on the other suspects.
        boolean awaitsVerdict = tasks.stream()
                .anyMatch(
                        task -> task.isSuspect() && task.isOpen() && task.fact().reports(entry.effect()));
        if (!ofEffect.getLast().equals(entry) || awaitsVerdict) {
            return false;
        }
        Set<String> reporters = payment.facts().stream()
                .filter(fact -> fact.reports(entry.effect())
                        && balance.admits(fact.eventId())
                        && !fact.source().isHistory())
                .map(Fact::eventId)
                .collect(Collectors.toSet());
        return payment.members().stream()
                        .anyMatch(member -> member.scope().equals(scope) && reporters.contains(member.eventId()))
                || ofEffect.stream().anyMatch(other -> other.isReversal() && told(other.key()) == Told.YES);
    }

    private Told told(EffectKey key) {
        Told told = Optional.ofNullable(senders.get(key))
                // The tasks of versions before 0.3.0 record no decision, so the carrier says whether one was withdrawn.
                .filter(sender -> !sender.info().booking().isFromEarlierVersion()
                        || carrier(key).isPresent())
                .map(PaymentTask::id)
                .or(() -> carrier(key)
                        .filter(id -> tasks.stream().noneMatch(task -> task.id().equals(id))))
                .map(task -> switch (decisions.getOrDefault(task, DeliveryDecision.NONE)) {
                    case NONE, HELD, BY_HAND -> Told.YES;
                    case STOPPED -> Told.MAYBE;
                    case UNSENT, DECLINED -> Told.NO;
                })
                .orElse(Told.NO);
        return told != Told.YES && isLeftToOperator(key) ? Told.LEFT_TO_OPERATOR : told;
    }

    private Optional<TaskId> carrier(EffectKey key) {
        return Optional.ofNullable(carriers.get(key)).flatMap(Carrier::task);
    }

    private boolean isLeftToOperator(EffectKey key) {
        return Optional.ofNullable(carriers.get(key))
                .filter(Carrier::isLeftToOperator)
                .isPresent();
    }

    private void checkTasks() {
        Map<TaskId, Entry> carried = new HashMap<>();
        payment.entries().forEach(entry -> carrier(entry.key()).ifPresent(task -> carried.put(task, entry)));
        for (PaymentTask task : tasks) {
            Entry entry = carried.get(task.id());
            if (entry != null ? !delivers(task, entry) : deliversMoney(task)) {
                differences.add(Sentence.of(
                        "check.task-differs", route, task.id(), entry == null ? "–" : LedgerFindings.describe(entry)));
            }
        }
    }

    private void report(String key, Entry entry) {
        differences.add(Sentence.of(key, route, LedgerFindings.describe(entry)));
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
}
