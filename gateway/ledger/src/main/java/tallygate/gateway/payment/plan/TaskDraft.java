package tallygate.gateway.payment.plan;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.payment.DeliveryDecision;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.payment.TaskChange;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * The working copy of one task during a booking. {@link RoutePlanner} and its helpers set the entry that it delivers,
 * its order number and its {@code action}, and {@link #change} then gives the update to write. A task that holds an
 * entry's key is that entry's carrier. It goes out <em>without its effect</em> if the event is delivered while the
 * amount is unknown, so that the receiver books nothing.
 */
final class TaskDraft {
    /** Where the task's event stood in the payment before this booking. */
    enum Past {
        /** The task is new to the payment, or its event was held. */
        UNBOOKED,
        COUNTED,
        VOIDED
    }

    final PaymentTask task;
    /** The ledger's version of the task's fact; for a task that the ledger created, one that is never admitted. */
    final Fact fact;

    final DeliveryDecision decision;

    String order;
    String route;
    Action action = Action.KEEP;
    Duration delay = Duration.ZERO;
    /**
     * True if booking must decide whether the task carries an entry and runs: it is new, released, or has lost its
     * entry.
     */
    boolean isUndecided;

    private final Past past;
    private OptionalLong amountMinor;
    private String currency;
    private String effectKey;
    private String relatedKey = "";
    private Optional<TaskId> carrier;
    private PaymentInfo info;

    TaskDraft(PaymentTask task, PaymentInfo info, Fact fact, Past past, DeliveryDecision decision) {
        this.decision = decision;
        this.task = task;
        this.fact = fact;
        this.past = past;
        this.order = task.booking().order();
        this.route = task.event().route();
        this.amountMinor = task.booking().amountMinor();
        this.currency = task.booking().currency();
        this.effectKey = task.booking().effectKey();
        this.carrier = task.booking().carrier();
        this.info = info;
        this.isUndecided = (info.booking().awaitsBooking() && !task.isRejected())
                || task.progress().trigger() == Trigger.BOOKING_LANE
                || (past == Past.UNBOOKED && !info.booking().isFromEarlierVersion() && wasResolved());
    }

    PaymentInfo info() {
        return info;
    }

    boolean is(TaskStatus status) {
        return task.progress().status() == status;
    }

    boolean isCarrier() {
        return !effectKey.isEmpty();
    }

    /** Whether the worker that holds the task's lease is the one that books it. */
    boolean isOwnAttempt() {
        return task.progress().trigger() == Trigger.OWN_ATTEMPT;
    }

    boolean isCancelled() {
        return action == Action.CANCEL || is(TaskStatus.COMPENSATED);
    }

    /** Whether the task will run without an operator's action. */
    boolean isRunnable() {
        return is(TaskStatus.PENDING) && !task.isHeld() && action != Action.CANCEL;
    }

    /** Whether an operator has ended the task as "booked by hand". */
    boolean wasResolved() {
        if (!task.info().booking().isFromEarlierVersion()) {
            return decision == DeliveryDecision.BY_HAND;
        }
        // Versions before 0.3.0 recorded no decision, not even a rejection.
        return is(TaskStatus.COMPENSATED)
                && !task.info().route().isIgnored()
                && past != Past.VOIDED
                && (past == Past.COUNTED
                        || !fact.isVoided()
                        || task.info().booking().isVoided());
    }

    /** The order on which a person has said that the receiver has the task's movement; empty if nobody has. */
    String handOrder() {
        if (!wasResolved()) {
            return "";
        }
        return fact.isAdjustment()
                ? fact.reference().order()
                : info.ledger().byHand().order();
    }

    /** Whether the receiver may have booked it, or an operator by hand. */
    boolean mayBeApplied() {
        return task.progress().isUncertain() || is(TaskStatus.SUCCESS) || is(TaskStatus.PROCESSING) || wasResolved();
    }

    /** Whether the effect would follow a delivery that lacked it. */
    boolean wasSentWithoutEffect() {
        return info.booking().withholdsEffect() && task.progress().attempts() > 0;
    }

    void takeKey(String key) {
        effectKey = key;
        carrier = Optional.empty();
        info = info.booking().withSibling(false);
    }

    /**
     * Ends the task's role as carrier. A task that went out without its effect keeps its event's idempotency key, or a
     * retry would use up that of the entry.
     */
    void releaseKey() {
        effectKey = "";
        info = info.booking().withoutEntry(wasSentWithoutEffect());
        isUndecided = true;
    }

    void inheritTestFlag() {
        if (fact.mode() == PaymentFacts.Mode.UNKNOWN) {
            info = info.event().asTest();
        }
    }

    /** The event goes out without its effect. */
    void withholdEffect() {
        info = info.booking().withholdingEffect();
    }

    /** Ends the task for good, so that a later change of {@code select} does not bring it back either. */
    void cancel() {
        action = Action.CANCEL;
        info = info.route().withoutDecline();
    }

    /**
     * Makes the task's amount that of the entry. Once booked, it is the evidence of what the receiver was told, and
     * stays.
     */
    void book(Entry entry) {
        if (!info.booking().hasFinalAmount()) {
            boolean isKeyedByEffect = entry.isCorrection() || wasSentWithoutEffect();
            info = info.booking().withFinalAmount(isKeyedByEffect);
        } else if (!info.booking().isFromEarlierVersion() && !hasNewKey()) {
            return;
        }
        // The provider's API has replaced a total with the refund's own amount.
        if (fact.report().map(Report::basis).equals(Optional.of(Report.Basis.INCREMENT))) {
            info = info.event().withoutTotal();
        }
        if (entry.amount().minor() == 0
                && fact.report().map(Report::basis).equals(Optional.of(Report.Basis.WHOLE_PAYMENT))) {
            info = info.booking().asAlreadyCounted();
        } else if (entry.key().sign() != 0) {
            amountMinor = OptionalLong.of(Math.abs(entry.amount().minor()));
            currency = entry.amount().currency();
            // Without the event's own amount, a damaged payment could not be rebuilt.
            fact.report()
                    .flatMap(Report::amount)
                    .filter(reported -> reported.minor() != amountMinor.getAsLong())
                    .ifPresent(reported -> info = info.withReportedAmount(reported.minor()));
        }
    }

    /** The booked entry goes out under its own key, also on a route that gets every event under the event's. */
    void keyByEffect() {
        info = info.booking().keyedByEffect();
    }

    boolean hasNewKey() {
        return !effectKey.equals(task.booking().effectKey());
    }

    /** For an entry without an order: the task may have taken one from an event that no longer counts. */
    void dropOrderOfPayment() {
        if (info.booking().hasOrderOfPayment() && !is(TaskStatus.PROCESSING)) {
            order = fact.reference().order();
        }
    }

    void follow(TaskId task, String key) {
        carrier = Optional.of(task);
        relatedKey = key;
        info = info.booking().withSibling(true);
    }

    /** Whether the route gets the task although another one carries its effect. */
    boolean isDeliveredSibling() {
        return info.route().deliversSiblings() && !info.event().isRecovered();
    }

    /** Shows on the task whether its event is voided, once the operators' corrections are booked. */
    void showVerdict(boolean isMovementVoided) {
        boolean isShown = info.booking().isVoided()
                || (isMovementVoided && !info.booking().isFromEarlierVersion());
        info = info.booking().withVoided(fact.isVoided() && isShown);
    }

    /** Empty if nothing changes. Rows of earlier versions stay as they are unless they are about to be delivered. */
    Optional<TaskChange> change() {
        PaymentTask.Booking after = info.booking().isFromEarlierVersion() && staysAsStored()
                ? task.with(task.info().booking().withVoided(info.booking().isVoided()))
                        .booking()
                : new PaymentTask.Booking(order, amountMinor, currency, effectKey, carrier, bookedInfo());
        return isUntouched() && after.equals(task.booking())
                ? Optional.empty()
                : Optional.of(new TaskChange(task, after, route, action, delay, relatedKey));
    }

    private boolean isUntouched() {
        return action == Action.KEEP && task.progress().trigger() == Trigger.NONE;
    }

    private boolean staysAsStored() {
        boolean isFinished = !is(TaskStatus.PENDING) && !is(TaskStatus.PROCESSING);
        return (action == Action.KEEP || action == Action.RECHECK)
                && !hasNewKey()
                && (isUntouched() || isFinished || !isUndecided);
    }

    /** The payment data to store. If the idempotency key of a sent task changes, the first key is recorded too. */
    private PaymentInfo bookedInfo() {
        PaymentInfo booked = info;
        if (info.booking().isFromEarlierVersion()) {
            booked = info.enteredAs(
                    fact.ids(),
                    fact.report().map(report -> report.effect().toString()).orElse(""),
                    fact.report()
                            .flatMap(Report::reverses)
                            .map(Object::toString)
                            .orElse(""));
        } else if (isOwnAttempt()) {
            booked = info.enteredAs(fact.ids(), info.ledger().effect(), info.reverses());
        }
        if (!order.equals(task.booking().order())) {
            booked = booked.booking()
                    .withOrderOfPayment(!order.equals(fact.reference().order()));
        }
        if (task.progress().attempts() > (isOwnAttempt() ? 1 : 0)) {
            String sentKey = task.info().keyDigest(task.booking().effectKey());
            booked = sentKey.equals(booked.keyDigest(effectKey)) ? booked : booked.withFirstKey(sentKey);
        }
        // A held task is booked again when it is released, and a rejected one is recognised by the flag.
        boolean isRestored = past == Past.VOIDED && !fact.isVoided();
        boolean staysHeld = task.isHeld() && action == Action.KEEP;
        return booked.booking().withAwaitsBooking(staysHeld || (task.isRejected() && !isRestored));
    }
}
