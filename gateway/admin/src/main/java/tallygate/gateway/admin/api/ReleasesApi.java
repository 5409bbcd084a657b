package tallygate.gateway.admin.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Input;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction.ReleaseTasks;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.ChangeResult;

/**
 * Releases held tasks in bulk. Most become due at once. Tasks that arrived under a revoked signing key may be forged,
 * so they are released only through an approval request, which they all share.
 */
public final class ReleasesApi {
    /** Each task is released in its own transaction. */
    public static final int TASKS_MAX = 500;

    private final AdminStore store;
    private final ApprovalStore approvals;

    public ReleasesApi(AdminStore store, ApprovalStore approvals) {
        this.store = store;
        this.approvals = approvals;
    }

    /** @param tasks the ids of 1..500 held tasks */
    public record Wanted(@Input(Input.Rule.FILTER) List<String> tasks, String reason) {}

    /**
     * The result of a release.
     *
     * @param due how many are due at once
     * @param waiting how many await approval
     * @param unchanged ids of tasks that are missing or no longer held
     * @param approval the approval request
     */
    public record Released(int due, int waiting, List<String> unchanged, OptionalLong approval) {}

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.post("/api/v1/tasks/release", Permission.OPERATE, "tasks.release-many", this::release)
                .body(Wanted.class)
                .responseType(Released.class));
    }

    private AdminResponse release(AdminRequest call) {
        Wanted wanted = call.body(Wanted.class);
        Released released = release(
                Optional.ofNullable(wanted.tasks()).orElse(List.of()), call.actor(), TasksApi.reason(wanted.reason()));
        return AdminResponse.json(released.approval().isPresent() ? 202 : 200, released);
    }

    /** @throws ProblemException 400 if the ids are missing, invalid or too many; 409 if no task is held */
    public Released release(List<String> numbers, Actor actor, String reason) {
        List<TaskId> wanted = TasksApi.ids(numbers, TASKS_MAX);
        int due = 0;
        List<TaskRow> needingApproval = new ArrayList<>();
        List<String> unchanged = new ArrayList<>();
        for (TaskId id : wanted) {
            switch (store.release(id, actor, reason)) {
                case ChangeResult.Made _ -> due++;
                case ChangeResult.NeedsApproval(TaskRow now) -> needingApproval.add(now);
                case ChangeResult.Stale _,
                        ChangeResult.ProbePending _,
                        ChangeResult.Emptied _,
                        ChangeResult.Missing _ -> unchanged.add(id.toString());
            }
        }
        if (unchanged.size() == wanted.size()) {
            throw ProblemException.conflict("error.none-held");
        }
        if (!needingApproval.isEmpty() && !approvals.isRequired()) {
            approvals.request(new ReleaseTasks(needingApproval), actor, reason);
            return new Released(due + needingApproval.size(), 0, unchanged, OptionalLong.empty());
        }
        return new Released(
                due,
                needingApproval.size(),
                unchanged,
                needingApproval.isEmpty()
                        ? OptionalLong.empty()
                        : OptionalLong.of(approvals.request(new ReleaseTasks(needingApproval), actor, reason)));
    }
}
