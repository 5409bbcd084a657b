package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.gateway.admin.api.HistoryApi;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.reconcile.books.Coverage;

/** The status of ingestion, delivery and reconciliation, updated by server-sent events. */
public final class OverviewPage {
    private final Views views;
    private final OverviewReader overview;
    private final Supplier<List<Coverage>> coverage;
    private final ActivityReader activity;
    private final HistoryApi history;
    private final boolean isEncrypted;

    public OverviewPage(
            Views views,
            OverviewReader overview,
            Supplier<List<Coverage>> coverage,
            ActivityReader activity,
            HistoryApi history,
            boolean isEncrypted) {
        this.isEncrypted = isEncrypted;
        this.views = views;
        this.overview = overview;
        this.coverage = coverage;
        this.activity = activity;
        this.history = history;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/", Permission.READ, this::page),
                AdminRoute.get("/overview/live", Permission.READ, this::live));
    }

    private AdminResponse page(AdminRequest call) {
        PageContext context = views.context(call);
        return views.page(
                200,
                context,
                "overview",
                Map.of(
                        "now",
                        overview.read(),
                        "coverage",
                        coverage.get(),
                        "activity",
                        activity.read(context.now(), context.zone()),
                        "isEncrypted",
                        isEncrypted,
                        "history",
                        history.lastDay(context.alertWording().language())));
    }

    private AdminResponse live(AdminRequest call) {
        return new AdminResponse.EventStream(
                "part",
                () -> Optional.of(views.text(
                        views.context(call),
                        "overviewStatus",
                        Map.of("now", overview.read(), "coverage", coverage.get()))),
                OverviewReader.REFRESH);
    }
}
