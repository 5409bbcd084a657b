package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.admin.api.AlertsApi;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.identity.Permission;

/** The open alerts, each linked to the page where it can be dealt with. */
public final class AlertsPage {
    private final Views views;
    private final AlertsApi alerts;

    public AlertsPage(Views views, AlertsApi alerts) {
        this.views = views;
        this.alerts = alerts;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.get("/alerts", Permission.READ, this::list));
    }

    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        Listing list = new Listing(
                        context,
                        context.text("alerts.title"),
                        context.text("alerts.lead"),
                        alerts.list().stream().map(alert -> row(context, alert)).toList())
                .columns("alerts.alert", "alerts.severity", "common.details", "alerts.runbook")
                .whenEmpty("alerts.none", "alerts.none-hint");
        return views.table(call, list);
    }

    private static Listing.Row row(PageContext context, AlertsApi.AlertView alert) {
        String facts = alert.facts().entrySet().stream()
                .filter(fact -> !fact.getValue().isEmpty())
                .map(fact -> fact.getKey() + "=" + fact.getValue())
                .collect(Collectors.joining(" · "));
        return new Listing.Row(
                alert.kind(),
                target(alert),
                Cell.of(context.label("alert-kind", alert.kind()), alert.subject()),
                Cell.withIcon(
                        alert.severity().equals("critical") ? "failed" : "warn",
                        context.label("severity", alert.severity()),
                        context.ago(alert.since())),
                Cell.of(alert.summary(), facts),
                Cell.of(alert.runbook()));
    }

    private static String target(AlertsApi.AlertView alert) {
        Map<String, String> facts = alert.facts();
        if (alert.kind().equals(Alerts.TASK_FAILED)) {
            return "/failed";
        }
        if (alert.kind().startsWith("discrepancies-")) {
            return "/discrepancies";
        }
        if (alert.subject().equals(facts.get("route"))) {
            return "/lanes/" + LocalUrls.encode(alert.subject());
        }
        return Stream.of("task", "saga", "endpoint")
                .filter(facts::containsKey)
                .map(name -> "/" + name + "s/" + LocalUrls.encode(facts.getOrDefault(name, "")))
                .findFirst()
                .orElse("");
    }
}
