package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tallygate.gateway.admin.api.Mentions;
import tallygate.gateway.admin.api.SearchApi;
import tallygate.gateway.admin.console.view.ConfigSummary;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.TaskList;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.BulkPlans;
import tallygate.gateway.operations.FoundTasks;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.ReplayPlanner;
import tallygate.gateway.operations.TaskSearch;
import tallygate.gateway.operations.TimedScans;
import tallygate.gateway.task.admin.AdminStore;

/** The list of deliveries: its filters, the causes of the failed ones, the preview of a replay and the export. */
public final class DeliveryPages {
    private static final int ROWS = 50;

    private final Views views;
    private final OperationsStore operations;
    private final AdminStore store;
    private final BulkPlans plans;
    private final ReplayPlanner replays;
    private final Supplier<ConfigSummary> config;
    private final Mentions mentions;
    private final TimedScans scans;

    public DeliveryPages(
            Views views,
            OperationsStore operations,
            AdminStore store,
            BulkPlans plans,
            ReplayPlanner replays,
            Supplier<ConfigSummary> config,
            Mentions mentions,
            TimedScans scans) {
        this.scans = scans;
        this.views = views;
        this.operations = operations;
        this.store = store;
        this.plans = plans;
        this.replays = replays;
        this.config = config;
        this.mentions = mentions;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/tasks", Permission.READ, this::list),
                AdminRoute.get("/tasks.csv", Permission.READ, this::export));
    }

    /**
     * Shows the filtered deliveries. The first page of failed ones also groups them by cause, and the parameter
     * {@code replay} adds a preview of sending the selection again.
     */
    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        TaskList.Filters filters = TaskList.Filters.of(call::query, context);
        boolean isReplay = call.query("replay").isPresent() && filters.mayReplay();
        if (differs(call.query("from"), filters.get("from")) || differs(call.query("to"), filters.get("to"))) {
            return AdminResponse.seeOther(filters.listAddress(isReplay)); // form fields are in the user's time zone
        }
        FoundTasks found = scans.tasks(operations, search(filters, call.get(SearchApi.AFTER), context, ROWS));
        if (!filters.get("q").isEmpty() && found.tasks().size() == 1) {
            return AdminResponse.seeOther("/tasks/" + found.tasks().getFirst().id());
        }
        // No task has this id. Look in statements, discrepancies and rejected webhooks, then try it as a prefix.
        if (!filters.get("q").isEmpty() && found.tasks().isEmpty()) {
            List<Mentions.Mention> elsewhere = mentions.find(filters.get("q"), StatementPages.language(context));
            if (!elsewhere.isEmpty()) {
                return views.table(call, BookListings.of(context).mentions(filters.get("q"), elsewhere));
            }
            filters = filters.with("orderPrefix", filters.get("q")).with("q", "");
            found = scans.tasks(operations, search(filters, Optional.empty(), context, ROWS));
        }

        boolean hasBefore = call.query("after").isPresent();
        TaskList list = new TaskList(headline(context, filters), filters, config.get(), found, hasBefore);
        OperationsStore.Failures failures = filters.selectsFailed() && !hasBefore && !isReplay
                ? plans.latestFailures(filters.toSearchFilter(), filters.span(context))
                : new OperationsStore.Failures(List.of(), false);
        TaskSearch.Span span = filters.span(context);
        Optional<ReplayPlanner.Selection> replay =
                isReplay && span.from().isPresent() ? replays.select(filters.toSearchFilter(), span) : Optional.empty();
        return views.page(
                200,
                context,
                "tasks",
                Map.of("list", list, "failures", failures, "isReplay", isReplay, "replay", replay));
    }

    private static boolean differs(Optional<String> given, String filter) {
        return !given.map(String::strip).orElse("").equals(filter);
    }

    private static String headline(PageContext context, TaskList.Filters filters) {
        if (!filters.get("q").isEmpty()) {
            return context.text("tasks.exact-matches-by-order");
        }
        TaskSearch.Span span = filters.span(context);
        if (span.isOfAttempts()) {
            return context.text(
                    "tasks.attempted",
                    context.time(span.from().orElseThrow()),
                    context.time(span.to().orElseThrow()));
        }
        if (!filters.get("orderPrefix").isEmpty()) {
            return context.text("tasks.sorted-by-order");
        }
        if (filters.get("status").isEmpty()) {
            return context.text("tasks.newest-first");
        }
        return filters.span(context).equals(TaskSearch.Span.EVER)
                ? context.text("tasks.most-recently-updated-first")
                : "";
    }

    private TaskSearch search(TaskList.Filters filters, Optional<String> after, PageContext context, int limit) {
        TaskSearch.Filter filter = filters.toSearchFilter();
        return new TaskSearch(
                filters.find("q"),
                filters.get("q").isEmpty() ? Set.of() : config.get().accounts(),
                filter,
                filters.span(context),
                after,
                limit,
                true);
    }

    private AdminResponse export(AdminRequest call) {
        PageContext context = views.context(call);
        TaskList.Filters filters = TaskList.Filters.of(call::query, context);
        // Fail now, because the status cannot change once streaming starts.
        TaskSearch first = search(filters, Optional.empty(), context, 500);
        store.audit(call.actor(), "task-export", "tasks", filters.listAddress(false), "");
        return TaskExport.of(
                after -> operations.search(after.isEmpty() ? first : search(filters, after, context, 500)));
    }
}
