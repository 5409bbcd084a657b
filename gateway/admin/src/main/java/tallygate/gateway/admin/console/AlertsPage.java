package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Map;
import tallygate.gateway.admin.api.IncidentsApi;
import tallygate.gateway.admin.console.view.Attention;
import tallygate.gateway.admin.console.view.EndedIncident;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.identity.Permission;

/** Everything that needs attention, and the incidents that have ended. */
public final class AlertsPage {
    private static final int ENDED_MAX = 100;

    private final Views views;
    private final IncidentsApi incidents;
    private final OverviewReader overview;

    public AlertsPage(Views views, OverviewReader overview, IncidentsApi incidents) {
        this.incidents = incidents;
        this.views = views;
        this.overview = overview;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.get("/alerts", Permission.READ, this::list));
    }

    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        List<IncidentsApi.Recorded> latest = incidents.latest(ENDED_MAX);
        return views.page(
                200,
                context,
                "alerts",
                Map.of(
                        "attention",
                        new Attention(context, overview.read(), latest),
                        "ended",
                        EndedIncident.of(context, latest),
                        "isCut",
                        latest.size() == ENDED_MAX));
    }
}
