package tallygate.gateway.payment;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/** A task while {@link RoutePlanner} decides what it delivers. */
final class TaskDraft {
    final PaymentTask task;
    /** The ledger's version of the task's fact; for a task that the ledger created, one that is never admitted. */
    final Fact fact;

    String order;
    Action action = Action.KEEP;
    Duration delay = Duration.ZERO;
    /** Its part in the payment is to be decided: it is new, was released, or has lost its entry. */
    boolean isUndecided;

    private OptionalLong amountMinor;
    private String currency;
    private String effectKey;
    private String relatedKey = "";
    private Optional<TaskId> carrier;
    private PaymentInfo info;

    TaskDraft(PaymentTask task, Fact fact) {
        this.task = task;
        this.fact = fact;
        this.order = task.booking().order();
        this.amountMinor = task.booking().amountMinor();
        this.currency = task.booking().currency();
        this.effectKey = task.booking().effectKey();
        this.carrier = task.booking().carrier();
        this.info = task.info();
        this.isUndecided = info.has(Flag.AWAITS_BOOKING) || task.progress().trigger() == Trigger.BOOKING_LANE;
    }

    boolean has(Flag flag) {
        return info.has(flag);
    }

    void set(Flag flag) {
        info = info.with(flag);
    }

    boolean is(TaskStatus status) {
        return task.progress().status() == status;
    }

    boolean isCarrier() {
        return !effectKey.isEmpty();
    }

    boolean isOwnAttempt() {
        return task.progress().trigger() == Trigger.OWN_ATTEMPT;
    }

    boolean isVoided() {
        return fact.admission().state() == Fact.Admission.State.VOIDED;
    }

    boolean isCancelled() {
        return action == Action.CANCEL || is(TaskStatus.COMPENSATED);
    }

    /** Whether the task will run without an operator's action. */
    boolean isRunnable() {
        return is(TaskStatus.PENDING) && !task.isHeld() && action != Action.CANCEL;
    }

    /** Whether the receiver may have booked it, or an operator who resolved it by hand. */
    boolean mayBeApplied() {
        return task.progress().isUncertain()
                || is(TaskStatus.SUCCESS)
                || is(TaskStatus.PROCESSING)
                || (is(TaskStatus.COMPENSATED) && !isVoided());
    }

    /** Whether the effect would follow a delivery that lacked it. */
    boolean wasSentWithoutEffect() {
        return has(Flag.WITHHELD) && !has(Flag.BOOKED) && task.progress().attempts() > 0;
    }

    void takeKey(String key) {
        effectKey = key;
        carrier = Optional.empty();
        info = info.without(Flag.SIBLING);
    }

    void releaseKey() {
        effectKey = "";
        info = info.without(Flag.BOOKED).without(Flag.ALREADY_COUNTED).without(Flag.WITHHELD);
        isUndecided = true;
    }

    /** Makes the task's amount that of the entry. */
    void book(Entry entry) {
        boolean isKeyedByEffect = entry.isCorrection() || wasSentWithoutEffect();
        if (!has(Flag.BOOKED)) {
            info = isKeyedByEffect ? info.with(Flag.WITHHELD) : info.without(Flag.WITHHELD);
        }
        set(Flag.BOOKED);
        if (entry.amount().minor() == 0
                && fact.report().map(Report::basis).equals(Optional.of(Report.Basis.WHOLE_PAYMENT))) {
            set(Flag.ALREADY_COUNTED);
        } else if (entry.key().sign() != 0) {
            amountMinor = OptionalLong.of(Math.abs(entry.amount().minor()));
            currency = entry.amount().currency();
        }
    }

    void follow(TaskId task, String key) {
        carrier = Optional.of(task);
        relatedKey = key;
        set(Flag.SIBLING);
    }

    /** Whether the route gets the task although another one carries its effect. */
    boolean isDeliveredSibling() {
        return info.deliversSiblings() && !has(Flag.RECONSTRUCTED);
    }

    /** Empty if nothing changes. Rows of earlier versions stay as they are unless they are about to be delivered. */
    Optional<TaskChange> change() {
        PaymentTask.Booking before = task.booking();
        boolean isUntouched = action == Action.KEEP && task.progress().trigger() == Trigger.NONE;
        if (!has(Flag.LEDGER)) {
            boolean isFinished = !is(TaskStatus.PENDING) && !is(TaskStatus.PROCESSING);
            if ((action == Action.KEEP || action == Action.RECHECK)
                    && effectKey.equals(before.effectKey())
                    && (isUntouched || isFinished || !isUndecided)) {
                return isUntouched ? Optional.empty() : Optional.of(new TaskChange(task, before, action, delay, ""));
            }
            info = info.enteredAs(
                    fact.ids(),
                    fact.report().map(report -> report.effect().toString()).orElse(""),
                    fact.report()
                            .flatMap(Report::reverses)
                            .map(Object::toString)
                            .orElse(""));
        } else if (isOwnAttempt()) {
            info = info.enteredAs(fact.ids(), info.ledger().effect(), info.reverses());
        }
        // A held task is booked again when it is released.
        info = task.isHeld() && action == Action.KEEP
                ? info.with(Flag.AWAITS_BOOKING)
                : info.without(Flag.AWAITS_BOOKING);
        var after = new PaymentTask.Booking(order, amountMinor, currency, effectKey, carrier, info);
        return isUntouched && after.equals(before)
                ? Optional.empty()
                : Optional.of(new TaskChange(task, after, action, delay, relatedKey));
    }
}
