package tallygate.gateway.admin.console;

import java.util.List;
import tallygate.gateway.admin.api.ReleasesApi;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.identity.Permission;

/** Releases the held tasks selected in the task list. */
public final class ReleasePages {
    private final ReleasesApi releases;

    public ReleasePages(ReleasesApi releases) {
        this.releases = releases;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.post("/tasks/release", Permission.OPERATE, this::release));
    }

    private AdminResponse release(AdminRequest call) {
        ReleasesApi.Released released = releases.release(call.forms("task"), call.actor(), call.formReason());
        return Notice.done(
                        "notice.released-many",
                        released.due(),
                        released.waiting(),
                        released.unchanged().size())
                .showOn(
                        call,
                        released.approval().isPresent()
                                ? "/approvals/" + released.approval().getAsLong()
                                : "/tasks?status=pending");
    }
}
