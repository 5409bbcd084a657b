package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.api.TasksApi;
import tallygate.gateway.admin.console.view.DeliveryView;
import tallygate.gateway.admin.console.view.PaymentWording;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.operations.TimelineEntry;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.AdminStore;

/**
 * Carries out the buttons of one delivery in the console: retry, resend, release, resolve, "The shop has it" (book a
 * recovered payment without sending it) and "The shop lacks this" (deliver what was declared booked by hand). Except
 * for a retry, an action is refused with 409 if the task has changed since its page was shown.
 */
public final class DeliveryActions {
    private final AdminStore store;
    private final OperationsStore operations;
    private final TasksApi tasks;
    private final DiscrepancyStore discrepancies;

    public DeliveryActions(
            AdminStore store, OperationsStore operations, TasksApi tasks, DiscrepancyStore discrepancies) {
        this.store = store;
        this.operations = operations;
        this.tasks = tasks;
        this.discrepancies = discrepancies;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.post("/tasks/{id}/change", Permission.OPERATE, this::change));
    }

    private AdminResponse change(AdminRequest call) {
        TaskRow task = store.find(new TaskId(call.id("id")))
                .orElseThrow(() -> ProblemException.notFound("error.no-task", call.path("id")));
        String order =
                call.query("orderId").map(PaymentWording::address).orElse(PaymentWording.address(TaskView.of(task)));
        String action = call.requiredField("to");
        if (action.equals("retry")) {
            return retry(call, task).showOnFormPage(call, order);
        }
        call.forms("discrepancy").forEach(this::requireOpen);
        if (isOutdated(call, task, action)) {
            throw ProblemException.conflict("error.stale-page", task.id());
        }
        return switch (action) {
            case "settle" -> {
                TaskRow after = tasks.transition(task, TaskStatus.COMPENSATED, call.actor(), call.formReason());
                yield Notice.done(
                                after.status() == TaskStatus.SUCCESS ? "notice.resend-ended" : "notice.delivery-closed")
                        .showOnFormPage(call, order);
            }
            case "release" ->
                tasks.release(task, call.actor(), call.formReason()) instanceof TasksApi.Released.Asked asked
                        ? awaitApproval(call, asked.approval())
                        : Notice.done("notice.released")
                                .showOn(call, ownPage(call, task).orElse(order));
            case "shop-has-it" -> {
                tasks.shopHasIt(task, call.actor(), call.formReason());
                yield Notice.done("notice.shop-has-it").showOnFormPage(call, order);
            }
            case "force", "take-back" -> {
                long approval =
                        tasks.requestResend(task, action.equals("take-back"), call.actor(), optionalReason(call));
                yield tasks.requiresApproval()
                        ? awaitApproval(call, approval)
                        : Notice.done("notice.resent").showOnFormPage(call, order);
            }
            default -> throw ProblemException.badRequest("to", "error.invalid-action");
        };
    }

    /**
     * The delivery's page, if the form was on it. A release can also come from the page of a discrepancy, which is no
     * place to return to once that is answered.
     */
    private static Optional<String> ownPage(AdminRequest call, TaskRow task) {
        return call.formPage().filter(("/tasks/" + task.id())::equals);
    }

    /**
     * True if the task has changed since the page was shown. Holding or releasing a task does not change its version,
     * so this also checks that the action is a release (or "The shop has it") exactly if the task awaits one.
     */
    private static boolean isOutdated(AdminRequest call, TaskRow task, String action) {
        return !TaskView.of(task).version().equals(call.requiredField("version"))
                || (call.formPage().isPresent()
                        && DeliveryView.offersOnlyRelease(task) != action.matches("release|shop-has-it"));
    }

    /** Ignores the version, which every attempt changes: a retry is right for as long as the delivery is unfinished. */
    private Notice retry(AdminRequest call, TaskRow task) {
        String reason = optionalReason(call);
        return switch (task.status()) {
            case FAILED -> {
                tasks.transition(task, TaskStatus.PENDING, call.actor(), reason);
                yield Notice.done("notice.retried");
            }
            case PENDING ->
                operations.skipBackoff(task.id(), call.actor(), reason)
                        ? Notice.done("notice.retried")
                        : TaskView.of(task)
                                .waits()
                                .map(why -> Notice.notDone("notice.waits", Sentence.of("wait-reason." + why)))
                                .orElse(Notice.done("notice.under-way"));
            case PROCESSING -> Notice.done("notice.under-way");
            case SUCCESS -> Notice.done("notice.delivered-meanwhile");
            case COMPENSATED -> throw ProblemException.conflict("error.stale-page", task.id());
        };
    }

    /**
     * If a discrepancy asks whether a held event is the same money as a hand booking, releasing the event answers "no".
     * So the discrepancy that the page showed must still be open.
     */
    private void requireOpen(String discrepancy) {
        if (!discrepancy.matches("\\d{1,18}")
                || discrepancies
                        .find(Long.parseLong(discrepancy))
                        .filter(row -> row.status() != DiscrepancyStatus.RESOLVED)
                        .isEmpty()) {
            throw ProblemException.conflict("error.question-closed");
        }
    }

    private static String optionalReason(AdminRequest call) {
        return call.form("reason")
                .filter(text -> !text.isBlank())
                .map(OperatorAction::checkedReason)
                .orElse(TimelineEntry.NO_REASON);
    }

    private static AdminResponse awaitApproval(AdminRequest call, long approval) {
        return Notice.done("notice.awaits-approval").showOn(call, "/approvals/" + approval);
    }
}
