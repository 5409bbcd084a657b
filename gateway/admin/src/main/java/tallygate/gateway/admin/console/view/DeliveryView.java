package tallygate.gateway.admin.console.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.payment.Correction;
import tallygate.gateway.task.LastOutcome;
import tallygate.gateway.task.TaskEvent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskState;
import tallygate.gateway.task.WaitReason;

/**
 * What the console shows for one delivery: a headline ({@link #next}), the sentence under it ({@link #nextDetail}), and
 * the buttons ({@link #actions}, {@link #correction}).
 *
 * @param row the stored task
 * @param task the same as the API shows it, with its status as a word
 * @param isProbing the delivery has failed, and the gateway is still asking the receiver whether it took effect
 * @param route the state of its route, while it is pending
 * @param requiresApproval a second user has to approve a resend
 * @param canResend a request to send it again would be accepted
 * @param target which void or undo its payment allows; empty if none, or if the reader may not correct
 */
public record DeliveryView(
        TaskRow row,
        TaskView task,
        boolean isProbing,
        Optional<LaneView> route,
        boolean requiresApproval,
        boolean isToBroker,
        boolean canResend,
        Optional<Correction.Target> target) {
    /**
     * An action that the delivery's status allows.
     *
     * @param needsReason it cannot be undone, or a second user has to judge it
     */
    public record Action(String key, String name, String hint, boolean needsReason) {}

    /** The correction that is offered on this order's page. One that would act on another order is not. */
    public Optional<String> correction(String order) {
        return target.filter(one -> isOn(order) && (one.canVoid() || one.canUndoVoid()))
                .map(one -> one.canVoid() ? "void" : "undo-void");
    }

    /** The task that {@link #correction} names. */
    public TaskId correctedTask() {
        return target.map(Correction.Target::task).orElse(row.id());
    }

    /** Whether its payment can be corrected, and has not been moved away from this order. */
    public boolean isOn(String order) {
        return target.filter(one ->
                        order.isEmpty() || one.order().isEmpty() || one.order().equals(order))
                .isPresent();
    }

    boolean isVoided() {
        return target.filter(one -> one.canUndoVoid() || one.isVoidedButInShop())
                .isPresent();
    }

    /** Its void cannot be undone, because someone has said that the shop has its money. */
    public boolean isVoidedButInShop() {
        return target.filter(Correction.Target::isVoidedButInShop).isPresent();
    }

    /** Where an event came from that no webhook brought. */
    public String recovery(PageContext context) {
        return context.text(
                task.eventType().equals("recovered") ? "order.recovered-statement" : "order.recovered-query");
    }

    /** The CSS class for the colour of its status. */
    public String tone() {
        return task.followsCarrier()
                ? ""
                : switch (task.status()) {
                    case "failed" -> "fault";
                    case "pending" -> task.waits().isPresent() ? "wait" : "";
                    case "success" -> "good";
                    default -> "";
                };
    }

    public String next(PageContext context) {
        if (task.followsCarrier()) {
            return context.text("payments.same-movement");
        }
        return switch (task.status()) {
            case "ignored" -> context.text("order.ignored-route-does-not");
            case "pending" ->
                TaskList.isOnHold(task)
                        ? context.text("order.held")
                        : obstacle(context)
                                .map(OverviewView.Verdict::title)
                                .orElseGet(() -> task.nextAt().isAfter(context.now())
                                        ? context.text("order.next-attempt", context.ago(task.nextAt()))
                                        : context.text("order.due-now", task.attempts() + 1));
            case "processing" -> context.text("order.processing", context.ago(task.nextAt()));
            case "failed" -> context.text("order.delivery-failed");
            case "success" -> context.text("order.delivered");
            default ->
                context.text(
                        task.endReason().equals(Optional.of(TaskState.WITHDRAWN.word()))
                                ? "order.withdrawn"
                                : "order.resolved-cancelled-by-operator");
        };
    }

    public String nextDetail(PageContext context) {
        if (task.status().equals("pending") && task.waits().isPresent() && !TaskList.isOnHold(task)) {
            return context.text(
                    "order.waiting-does-not-use", context.waits(task.waits().get()));
        }
        if (row.awaitsVerdict() && task.status().matches("success|compensated") && !task.followsCarrier()) {
            return context.text("order.release-suspect-hint");
        }
        if (isProbing) {
            return context.text("order.probe-pending");
        }
        if (task.status().equals("failed") && task.lastOutcome().orElse("").equals("unknown")) {
            return context.text("order.outcome-unknown");
        }
        Optional<Sentence> error = task.lastError().filter(_ -> task.status().matches("failed|pending"));
        // A failing route's own text is about all its deliveries.
        return obstacle(context)
                .filter(_ -> error.isEmpty() || !route.orElseThrow().isFailing())
                .map(OverviewView.Verdict::text)
                .or(() -> error.map(context::text))
                .orElse("");
    }

    /**
     * The buttons that the task's state allows and that would have an effect. A task that is held, or that arrived
     * under a revoked key, must be released first. A sibling that is not sent has none, since operators act on its
     * carrier.
     */
    public List<Action> actions(PageContext context) {
        if (task.followsCarrier() || task.status().equals("ignored")) {
            return List.of();
        }
        if (offersOnlyRelease(row)) {
            return releases(context);
        }
        List<Action> actions = new ArrayList<>();
        boolean hasFailed = row.state() == TaskState.FAILED;
        if (row.allows(TaskEvent.RETRY)
                && (hasFailed
                        || (isInBackoff(context)
                                && route.flatMap(LaneView::pauseReason).isEmpty()))) {
            actions.add(new Action("retry", context.text("order.retry"), context.text("order.same-key"), false));
        }
        if (row.allows(TaskEvent.RESOLVE) && !(hasFailed && isProbing)) {
            actions.add(new Action(
                    "settle", context.text(hasFailed ? "order.resolve" : "order.cancel"), endHint(context), true));
        }
        if (canResend && row.allows(TaskEvent.TAKE_BACK)) {
            actions.add(new Action(
                    "take-back", context.text("order.take-back"), context.text("order.take-back-hint"), true));
        } else if (canResend) {
            actions.add(new Action(
                    "force",
                    context.text("order.resend"),
                    context.text(requiresApproval ? "order.resend-approval" : "order.same-key"),
                    requiresApproval));
        }
        return List.copyOf(actions);
    }

    /**
     * True if the task waits for a release, so that pages offer no retry, resend or resolve. It is held, or it
     * arrived under a revoked signing key and nobody has checked it.
     */
    public static boolean offersOnlyRelease(TaskRow task) {
        return task.allows(TaskEvent.RELEASE) || task.allows(TaskEvent.RELEASE_SUSPECT);
    }

    /**
     * Says what ending the delivery by hand means. Adds a warning if a broker may have its message, or the receiver has
     * accepted the request for later, since ending it takes back neither.
     */
    private String endHint(PageContext context) {
        boolean mayBeQueued = isToBroker
                ? row.lastOutcome() == LastOutcome.UNKNOWN
                : row.waitReason() == WaitReason.EARLY
                        && row.attempts() > 0
                        && !row.lastError().has(Cause.TOO_EARLY);
        return context.text(row.payment().ledger().effect().isEmpty() ? "order.final" : "order.means-by-hand")
                + (mayBeQueued ? " " + context.text("common.may-be-queued") : "");
    }

    private List<Action> releases(PageContext context) {
        String hint = row.awaitsVerdict() ? "order.release-suspect-hint" : "order.release-hint";
        var release = new Action("release", context.text("order.release"), context.text(hint), true);
        var book = new Action(
                "shop-has-it", context.text("order.shop-has-it"), context.text("order.shop-has-it-hint"), true);
        return row.isCopyHeldForShop() ? List.of(book, release) : List.of(release);
    }

    private boolean isInBackoff(PageContext context) {
        return task.attempts() > 0
                && task.nextAt().isAfter(context.now())
                && task.waits().orElse("early").equals("early");
    }

    /** Why a pending task's route is not delivering. */
    private Optional<OverviewView.Verdict> obstacle(PageContext context) {
        return TaskList.isOnHold(task) ? Optional.empty() : route.flatMap(lane -> lane.obstacle(context));
    }
}
