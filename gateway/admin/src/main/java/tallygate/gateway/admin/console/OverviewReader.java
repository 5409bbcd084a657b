package tallygate.gateway.admin.console;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tallygate.gateway.admin.api.AlertsApi;
import tallygate.gateway.admin.api.IncidentsApi;
import tallygate.gateway.admin.console.view.Attention;
import tallygate.gateway.admin.console.view.OverviewView;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.alert.RecentDeliveries;
import tallygate.gateway.identity.TokenStore;
import tallygate.gateway.ingest.EndpointService;
import tallygate.gateway.ingest.RejectedPayments;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.publicurl.UrlStatus;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.TaskCounts;

/** Reads the state behind the overview, the list of what needs attention, and its badge. Thread-safe. */
public final class OverviewReader {
    static final Duration REFRESH = Duration.ofSeconds(5);

    private record Reading(OverviewView view, Instant at) {}

    private final AdminStore store;
    private final OperationsStore operations;
    private final TokenStore tokens;
    private final RejectedPayments rejected;
    private final RuntimeContext runtime;
    private final EndpointService endpoints;
    private final RouteStatusReader routeStatus;
    private final AlertsApi alerts;
    private final IncidentsApi incidents;
    private final Supplier<RecentDeliveries> recentDeliveries;
    private final Supplier<List<UrlStatus>> publicUrls;
    private volatile Optional<Reading> last = Optional.empty();

    public OverviewReader(
            AdminStore store,
            OperationsStore operations,
            TokenStore tokens,
            RejectedPayments rejected,
            RuntimeContext runtime,
            EndpointService endpoints,
            RouteStatusReader routeStatus,
            AlertsApi alerts,
            IncidentsApi incidents,
            Supplier<RecentDeliveries> recentDeliveries,
            Supplier<List<UrlStatus>> publicUrls) {
        this.publicUrls = publicUrls;
        this.store = store;
        this.operations = operations;
        this.tokens = tokens;
        this.rejected = rejected;
        this.runtime = runtime;
        this.endpoints = endpoints;
        this.routeStatus = routeStatus;
        this.alerts = alerts;
        this.incidents = incidents;
        this.recentDeliveries = recentDeliveries;
    }

    OverviewView read() {
        TaskCounts counts = store.counts();
        var view = new OverviewView(
                counts,
                operations.waiting(),
                endpoints.endpoints(),
                routeStatus.all(counts),
                rejected.missing(),
                alerts.list(),
                incidents.active(),
                recentDeliveries.get(),
                publicUrls.get(),
                tokens.noticed());
        last = Optional.of(new Reading(view, runtime.clock().instant()));
        return view;
    }

    /** Every page shows this number, so it reuses a recent reading unless a queue has changed. */
    public int attentionCount(PageContext context) {
        OverviewView view = last.filter(reading -> reading.at().plus(REFRESH).isAfter(context.now()))
                .map(Reading::view)
                .filter(recent -> recent.waiting().equals(context.waiting()))
                .orElseGet(this::read);
        return new Attention(context, view).items().size();
    }
}
