package tallygate.gateway.admin.console.view;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.api.TasksApi;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.operations.TimelineEntry;
import tallygate.gateway.payment.OrderLedger;
import tallygate.gateway.payment.OrderTotals;

/**
 * An order's page: its tasks, everything that happened, and what comes next.
 *
 * @param task the requested task
 * @param isProbing an outcome probe of the failed task is pending
 */
public record OrderView(
        TaskView task,
        List<TaskView> tasks,
        List<TimelineEntry> timeline,
        boolean isProbing,
        OrderLedger.Account ledger,
        List<TasksApi.AttemptView> attempts,
        Optional<LaneView> route,
        boolean requiresApproval) {
    /**
     * One row of the timeline.
     *
     * @param column the actor's, from 1; 0 for none
     * @param style empty, hot, plan, now or gap
     */
    public record Item(
            Instant at, int column, String actorLabel, String eventLabel, String text, String sign, String style) {}

    /** An action that the task's status allows. */
    public record Action(String key, String name, String hint) {
        /** Sending again is safe to repeat; the other actions cannot be undone. */
        public boolean needsReason() {
            return !key.equals("retry") && !key.equals("force");
        }
    }

    public String title(PageContext context) {
        return task.bizId().isEmpty()
                ? context.text("common.task-named", task.id())
                : context.text("order.order-named", task.bizId());
    }

    public List<OrderTotals> totals() {
        return ledger.totals();
    }

    /** Another task of the order that is in a worse state than the requested one. The banner reports it first. */
    public Optional<TaskView> worse() {
        return tasks.stream()
                .filter(other -> !other.followsCarrier() && severity(other) > severity(task))
                .max(Comparator.comparingInt(OrderView::severity));
    }

    private static int severity(TaskView task) {
        return switch (task.status()) {
            case "failed" -> 2;
            case "pending", "processing" -> 1;
            default -> 0;
        };
    }

    public String tone() {
        return switch (task.status()) {
            case "failed" -> "fault";
            case "pending" -> task.waits().isPresent() ? "wait" : "";
            case "success" -> "good";
            default -> "";
        };
    }

    public String next(PageContext context) {
        if (task.followsCarrier()) {
            return context.text("order.another-task-carries-effect", context.status(task.status()));
        }
        return switch (task.status()) {
            case "ignored" -> context.text("order.ignored-route-does-not");
            case "pending" ->
                TaskList.isOnHold(task)
                        ? context.text("order.held")
                        : obstacle(context)
                                .map(OverviewView.Verdict::title)
                                .orElseGet(() -> task.nextAt().isAfter(context.now())
                                        ? context.text(
                                                "order.next-attempt", task.attempts() + 1, context.ago(task.nextAt()))
                                        : context.text("order.due-now", task.attempts() + 1));
            case "processing" -> context.text("order.processing", context.ago(task.nextAt()));
            case "failed" -> context.text("order.delivery-failed");
            case "success" -> context.text("order.delivered");
            default -> context.text("order.resolved-cancelled-by-operator");
        };
    }

    public String nextDetail(PageContext context) {
        if (task.status().equals("pending") && task.waits().isPresent()) {
            return context.text(
                    "order.waiting-does-not-use", context.waits(task.waits().get()));
        }
        if (isProbing) {
            return context.text("order.probe-pending");
        }
        if (task.status().equals("failed") && task.lastOutcome().orElse("").equals("unknown")) {
            return context.text("order.outcome-unknown");
        }
        return task.status().equals("failed")
                ? task.lastError().orElse("")
                : obstacle(context).map(OverviewView.Verdict::text).orElse("");
    }

    public List<Action> actions(PageContext context) {
        if (task.followsCarrier()) {
            return List.of();
        }
        var retry = new Action("retry", context.text("order.retry"), context.text("order.same-key"));
        var cancel = new Action("settle", context.text("order.cancel"), context.text("order.final"));
        return switch (task.status()) {
            case "failed" ->
                isProbing
                        ? List.of(retry)
                        : List.of(
                                retry,
                                new Action("settle", context.text("order.resolve"), context.text("order.final")));
            case "pending" ->
                TaskList.isOnHold(task)
                        ? List.of(new Action(
                                "release", context.text("order.release"), context.text("order.release-hint")))
                        : isInBackoff(context) ? List.of(retry, cancel) : List.of(cancel);
            case "success" ->
                List.of(new Action(
                        "force",
                        context.text("order.resend"),
                        requiresApproval ? context.text("order.resend-approval") : context.text("order.same-key")));
            default -> List.of();
        };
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

    public String summary(PageContext context) {
        return context.text("order.summary", timeline.size(), tasks.size());
    }

    public List<String> columns(PageContext context) {
        return Arrays.stream(TimelineEntry.Actor.values())
                .map(actor -> actorLabel(context, actor))
                .toList();
    }

    public String endpointAddress() {
        return LocalUrls.encode(task.endpoint());
    }

    public List<Item> items(PageContext context) {
        List<Item> items = new ArrayList<>();
        String day = "";
        for (TimelineEntry entry : timeline) {
            day = gap(context, items, entry.at(), day);
            items.add(item(context, entry));
        }
        if (!day.isEmpty()) {
            gap(context, items, context.now(), day);
        }
        items.add(new Item(context.now(), 0, "", context.text("order.now"), "", "", "now"));
        if (task.status().equals("pending") && !task.followsCarrier() && !TaskList.isOnHold(task)) {
            String what = context.text("order.attempt-named", task.attempts() + 1);
            int column = TimelineEntry.Actor.WORKER.ordinal() + 1;
            boolean isDue = !task.nextAt().isAfter(context.now());
            items.add(new Item(
                    isDue ? context.now() : task.nextAt(),
                    column,
                    actorLabel(context, TimelineEntry.Actor.WORKER),
                    what,
                    isDue ? context.text("order.due-since", context.time(task.nextAt())) : context.ago(task.nextAt()),
                    "planned",
                    "plan"));
        }
        return items;
    }

    /** The separator between two days, with the elapsed time. */
    private static String gap(PageContext context, List<Item> items, Instant at, String before) {
        String day = context.weekday(at);
        if (!day.equals(before)) {
            String quiet = items.isEmpty()
                    ? ""
                    : context.text(
                            "order.later",
                            context.span(Duration.between(items.getLast().at(), at)));
            items.add(new Item(at, 0, "", quiet + day, "", "", "gap"));
        }
        return day;
    }

    private static Item item(PageContext context, TimelineEntry entry) {
        boolean isHot = entry.kind().equals("failed") || entry.kind().equals("dead");
        return new Item(
                entry.at(),
                entry.actor().ordinal() + 1,
                actorLabel(context, entry.actor()),
                eventLabel(context, entry),
                detail(context, entry),
                sign(entry),
                isHot ? "hot" : "");
    }

    /** An attempt's text starts with its bare number, which gets a label here. */
    private static String detail(PageContext context, TimelineEntry entry) {
        boolean isAttempt =
                entry.actor() == TimelineEntry.Actor.WORKER && !entry.kind().startsWith("probe-");
        return isAttempt
                ? entry.text().replaceFirst("^\\d+(?=: |$)", context.text("order.attempt", "$0"))
                : entry.text();
    }

    private static String actorLabel(PageContext context, TimelineEntry.Actor actor) {
        return switch (actor) {
            case PROVIDER -> context.text("common.provider");
            case GATE -> context.text("order.gateway");
            case WORKER -> context.text("order.worker");
            case SAGA -> context.text("common.saga");
            case PERSON -> context.text("order.user");
        };
    }

    private static String eventLabel(PageContext context, TimelineEntry entry) {
        return context.label("event", entry.kind());
    }

    private static String sign(TimelineEntry entry) {
        return switch (entry.kind()) {
            case "received" -> "got";
            case "duplicate-effect", "copy" -> "duplicate";
            case "saga-sent", "probe-open", "question-open" -> "processing";
            case "verified", "done", "saga-done", "probe-applied", "question-answered", "statement-row" -> "success";
            case "failed", "saga-refused" -> "failed";
            case "dead" -> "dead";
            case "retry", "lost", "probe-not-applied" -> "warn";
            case "unknown" -> "unknown";
            case "park", "given-back" -> "waits";
            case "conflict" -> "conflict";
            case "saga-undone", "task-settle", "task-cancel" -> "compensated";
            default -> entry.actor() == TimelineEntry.Actor.PERSON ? "person" : "idle";
        };
    }
}
