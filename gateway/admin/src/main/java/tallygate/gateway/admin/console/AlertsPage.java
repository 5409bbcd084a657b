package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.admin.console.view.Attention;
import tallygate.gateway.admin.console.view.DiscrepancyKinds;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.RunbookText;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.identity.Permission;

/** Everything that needs attention, and the runbooks. */
public final class AlertsPage {
    private final Views views;
    private final OverviewReader overview;

    public AlertsPage(Views views, OverviewReader overview) {
        this.views = views;
        this.overview = overview;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/alerts", Permission.READ, this::list),
                // Public text, which must open while no session can be read from the database.
                AdminRoute.open("GET", "/alerts/runbooks/{kind}", "", this::alertRunbook),
                AdminRoute.open("GET", "/alerts/runbooks/discrepancies/{kind}", "", this::discrepancyRunbook));
    }

    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        return views.page(200, context, "alerts", Map.of("attention", new Attention(context, overview.read())));
    }

    private AdminResponse alertRunbook(AdminRequest call) {
        String kind = call.path("kind");
        return runbook(
                call,
                Optional.of(AlertKind.runbookOf(kind)),
                views.context(call).alertTitle(kind));
    }

    private AdminResponse discrepancyRunbook(AdminRequest call) {
        String kind = call.path("kind");
        return runbook(
                call,
                DiscrepancyKind.of(kind).map(DiscrepancyKind::runbook),
                DiscrepancyKinds.of(views.context(call), kind));
    }

    private AdminResponse runbook(AdminRequest call, Optional<String> link, String title) {
        PageContext context = views.context(call);
        String kind = call.path("kind");
        List<RunbookText.Block> blocks = link.flatMap(path ->
                        RunbookText.read(path, kind, context.alertWording().language()))
                .orElseThrow(() -> ProblemException.notFound("error.no-object", kind));
        return views.page(200, context, "runbook", Map.of("title", title, "blocks", blocks));
    }
}
