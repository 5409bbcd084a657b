package tallygate.gateway.admin.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.EndpointsApi;
import tallygate.gateway.admin.api.HistoryApi;
import tallygate.gateway.admin.api.TaskView;
import tallygate.gateway.admin.console.view.EndpointStatus;
import tallygate.gateway.admin.console.view.EndpointView;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.history.History;
import tallygate.gateway.admin.history.Subject;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ingest.EndpointService;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.reconcile.books.LostWebhooks;

/** Each endpoint's URL, keys, recent webhooks and test form. */
public final class EndpointPages {
    private static final int SHOWN = 5;

    private final Views views;
    private final EndpointService endpointService;
    private final EndpointsApi api;
    private final OperationsStore tasks;
    private final Function<String, Optional<LostWebhooks>> lostWebhooks;
    private final HistoryApi history;

    /** @param lostWebhooks by endpoint */
    public EndpointPages(
            Views views,
            EndpointService endpointService,
            OperationsStore tasks,
            Function<String, Optional<LostWebhooks>> lostWebhooks,
            HistoryApi history) {
        this.views = views;
        this.endpointService = endpointService;
        this.api = new EndpointsApi(endpointService);
        this.tasks = tasks;
        this.history = history;
        this.lostWebhooks = lostWebhooks;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/endpoints", Permission.READ, this::list),
                AdminRoute.get("/endpoints/{name}", Permission.READ, call -> show(call, Optional.empty())),
                AdminRoute.post("/endpoints/{name}/test", Permission.CONFIGURE, this::test)
                        .requiringConfirmation());
    }

    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        List<Listing.Row> rows = new ArrayList<>();
        for (EndpointService.EndpointUse use : endpointService.endpoints()) {
            EndpointStatus state = EndpointStatus.of(context, use);
            rows.add(new Listing.Row(
                    use.endpoint().name(),
                    "/endpoints/" + LocalUrls.encode(use.endpoint().name()),
                    Cell.of(use.endpoint().name(), use.endpoint().provider()),
                    Cell.withIcon(state.sign(), state.text()),
                    Cell.of(use.last().map(context::ago).orElse("–")),
                    Cell.of(context.number(use.signed())),
                    Cell.of(context.number(use.refused())),
                    Cell.of(Integer.toString(use.keys().size())),
                    Cell.of(use.endpoint().route())));
        }
        Listing list = new Listing(context, context.text("common.endpoints"), context.text("endpoint.lead"), rows)
                .columns(
                        "common.endpoint",
                        "common.status",
                        "endpoint.last-webhook",
                        "endpoint.verified",
                        "common.rejected",
                        "common.keys",
                        "common.route")
                .whenEmpty("endpoint.no-endpoint-yet", "endpoint.add-one-under-endpoints");
        return views.table(call, list);
    }

    private AdminResponse test(AdminRequest call) {
        EndpointsApi.Test wanted = new EndpointsApi.Test(
                call.form("type"),
                call.form("spoil").filter(word -> !word.equals("nothing")),
                Optional.of(call.form("deliver").isPresent()));
        return show(call, Optional.of(api.test(call.path("name"), wanted, call.actor())));
    }

    private AdminResponse show(AdminRequest call, Optional<EndpointService.Tried.Answered> tried) {
        PageContext context = views.context(call);
        EndpointService.EndpointUse use = api.find(call.path("name"));
        TaskSearch.Filter filter = new TaskSearch.Filter(
                Optional.empty(),
                Optional.empty(),
                Optional.of(use.endpoint().name()),
                Optional.empty(),
                Optional.empty());
        List<TaskView> last = tasks
                .search(new TaskSearch(
                        Optional.empty(), Set.of(), filter, TaskSearch.Span.EVER, Optional.empty(), SHOWN))
                .tasks()
                .stream()
                .map(TaskView::of)
                .toList();
        List<Sentence> ifLost = lostWebhooks
                .apply(use.endpoint().name())
                .map(LostWebhooks::sentences)
                .orElse(List.of());
        History hours = history.read(
                new Subject.Endpoint(use.endpoint().name()),
                call,
                context.alertWording().language());
        return views.page(
                call,
                "endpoint",
                Map.of(
                        "view",
                        new EndpointView(use, EndpointStatus.of(context, use), last, tried, ifLost),
                        "history",
                        hours));
    }
}
