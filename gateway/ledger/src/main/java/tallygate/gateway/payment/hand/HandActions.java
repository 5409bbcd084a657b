package tallygate.gateway.payment.hand;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.plan.BookingPlanner;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;

/**
 * Collects the changes that follow from comparing a provider's movements with operators' hand bookings: tasks to hold
 * or end, hand bookings to save, and questions to ask or close. {@link HandPlanner} and {@link AdjustmentPlanner} fill
 * it without I/O. The caller stores it, and then books the payments, in one transaction.
 */
public final class HandActions {
    /** What happens to a task's delivery. */
    public enum Step {
        KEEP,
        HOLD,
        RELEASE,
        /** It is not delivered, and its event counts. */
        RESOLVE,
        /** It is not delivered, and its event does not count. */
        REJECT
    }

    /** @param info the payment data to store on the task */
    public record TaskAction(PaymentTask task, Step step, PaymentInfo info) {}

    /** Ends the discrepancy of a question. One that has no answer is forgotten. */
    public record Closing(String account, String reference, Sentence how) {}

    final Map<TaskId, TaskAction> tasks = new TreeMap<>();
    final Map<String, Fact> adjustments = new LinkedHashMap<>();
    final List<HandBooking> bookings = new ArrayList<>();
    final List<HandQuestion> questions = new ArrayList<>();
    final List<DiscrepancyFinding> findings = new ArrayList<>();
    final List<Closing> closings = new ArrayList<>();
    final Set<TaskId> postponed = new HashSet<>();

    void hold(PaymentTask task) {
        take(task, Step.HOLD, PaymentInfo.ByHand.ASKED);
    }

    void resolve(PaymentTask task, PaymentInfo.ByHand byHand) {
        take(task, task.info().route().isIgnored() ? Step.RELEASE : Step.RESOLVE, byHand);
    }

    /** Ends the task of an adjustment that its route does not get. */
    void resolveAdjustment(HandBooking adjustment, PaymentTask task) {
        resolve(task, PaymentInfo.ByHand.NONE);
        if (LedgerFindings.isUnknownToPlugin(task, adjustment)) {
            findings.add(LedgerFindings.unknownToPlugin(task, adjustment));
        }
    }

    /** @param order the one that its movement takes unless the provider names another; may be empty */
    void release(PaymentTask task, String order) {
        take(task, Step.RELEASE, PaymentInfo.ByHand.on(order));
    }

    void reject(PaymentTask task) {
        take(task, Step.REJECT, PaymentInfo.ByHand.NONE);
    }

    private void take(PaymentTask task, Step step, PaymentInfo.ByHand byHand) {
        tasks.put(task.id(), new TaskAction(task, step, of(task).info().with(byHand)));
    }

    void change(PaymentTask task, UnaryOperator<PaymentInfo> change) {
        TaskAction known = of(task);
        tasks.put(task.id(), new TaskAction(task, known.step(), change.apply(known.info())));
    }

    TaskAction of(PaymentTask task) {
        return tasks.getOrDefault(task.id(), new TaskAction(task, Step.KEEP, task.info()));
    }

    public List<TaskAction> tasks() {
        return List.copyOf(tasks.values());
    }

    /**
     * The changed facts of adjustments, for {@link BookingPlanner}. Their tasks say the same, unless they have expired.
     */
    public List<Fact> adjustments() {
        return List.copyOf(adjustments.values());
    }

    /** In the order in which they are to be saved. */
    public List<HandBooking> bookings() {
        return List.copyOf(bookings);
    }

    public List<HandQuestion> questions() {
        return List.copyOf(questions);
    }

    public List<DiscrepancyFinding> findings() {
        return List.copyOf(findings);
    }

    /** A task of each payment whose answers can be applied only after an attempt has ended. */
    public Set<TaskId> postponed() {
        return Set.copyOf(postponed);
    }

    public List<Closing> closings() {
        return List.copyOf(closings);
    }
}
