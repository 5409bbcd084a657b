package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tallygate.gateway.admin.api.ReplayApi;
import tallygate.gateway.admin.console.view.ConfigSummary;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.TaskList;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.identity.Permission;

/** The replay form and its preview. */
public final class ReplayPages {
    private final Views views;
    private final ReplayApi replays;
    private final Supplier<ConfigSummary> config;

    public ReplayPages(Views views, ReplayApi replays, Supplier<ConfigSummary> config) {
        this.views = views;
        this.replays = replays;
        this.config = config;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/replay", Permission.READ, this::preview),
                AdminRoute.post("/replay", Permission.OPERATE, this::plan));
    }

    private AdminResponse preview(AdminRequest call) {
        PageContext context = views.context(call);
        var request = ReplayApi.ReplayRequest.of(call::query);
        TaskList.Filters filters = TaskList.Filters.of(call, context);
        return views.page(
                200,
                context,
                "replay",
                Map.of(
                        "filters",
                        filters,
                        "choices",
                        TaskList.Choices.of(config.get(), filters),
                        "preview",
                        request.from().map(_ -> replays.preview(request, context.zone()))));
    }

    private AdminResponse plan(AdminRequest call) {
        return AdminResponse.seeOther("/jobs/"
                + replays.plan(
                        ReplayApi.ReplayRequest.of(call::form),
                        views.context(call).zone(),
                        call.actor()));
    }
}
