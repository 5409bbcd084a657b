package tallygate.gateway.bootstrap;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.catalog.Providers;
import tallygate.callback.provider.query.ApiQueries;
import tallygate.config.Backoff;
import tallygate.config.EndpointConfig;
import tallygate.config.value.Jitter;
import tallygate.gateway.confirm.ConfirmationHandler;
import tallygate.gateway.confirm.OlderRefunds;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.ingest.CallbackIntake;
import tallygate.gateway.provider.ProviderClient;
import tallygate.gateway.reconcile.recovery.GapStore;
import tallygate.gateway.reconcile.recovery.SkippedMoney;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.worker.policy.RetryPolicy;
import tallygate.gateway.worker.policy.RouteRules;
import tallygate.gateway.worker.policy.WorkRoute;

/** Builds the internal routes that confirm unsigned notifications by querying the provider. */
final class ConfirmationModule {
    /** Retries for a week, so that a provider outage of several days loses nothing. */
    private static final RetryPolicy POLICY = RetryPolicy.of(
            new Backoff.Schedule(List.of(
                    Duration.ofSeconds(5),
                    Duration.ofSeconds(30),
                    Duration.ofMinutes(5),
                    Duration.ofMinutes(30),
                    Duration.ofHours(1),
                    Duration.ofHours(6),
                    Duration.ofDays(1),
                    Duration.ofDays(1),
                    Duration.ofDays(1),
                    Duration.ofDays(1),
                    Duration.ofDays(1),
                    Duration.ofDays(1),
                    Duration.ofDays(1))),
            new Jitter.Share(20));

    /** Low concurrency, so that forged notifications cannot exhaust the account's API quota. */
    private static final WorkRoute.Limits LIMITS = new WorkRoute.Limits(8, 32, Duration.ofSeconds(45));

    /** Inquiries are delayed anyway, so polling every second is enough. */
    private static final RouteRules RULES = RouteRules.DEFAULT.scannedEvery(Duration.ofSeconds(1));

    private final ConfirmationHandler handler;

    ConfirmationModule(CallbackIntake intake, GapStore gaps, DiscrepancyStore discrepancies, RuntimeContext runtime) {
        handler = new ConfirmationHandler(
                intake::endpoint,
                intake.confirmedEventWriter(),
                new ProviderClient(runtime.queryTools(), runtime.alerts()),
                gaps,
                new OlderRefunds(gaps::known, discrepancies::open),
                (endpoint, events) -> new SkippedMoney(gaps.skipped(), discrepancies, endpoint.account())
                        .add(endpoint.routing(), events),
                runtime.meters());
    }

    /**
     * Adds one route per provider with unsigned notifications, each with its own breaker, and the shared route of
     * follow-ups and of earlier versions' inquiries.
     */
    List<WorkRoute> addRoutes(List<WorkRoute> configured, Collection<EndpointConfig> endpoints, Providers providers) {
        List<WorkRoute> all = new ArrayList<>(configured);
        names(endpoints, providers).forEach(name -> all.add(new WorkRoute(name, "", handler, POLICY, LIMITS, RULES)));
        return all;
    }

    static Set<String> names(Collection<EndpointConfig> endpoints, Providers providers) {
        Set<String> names = new TreeSet<>(Set.of(InquiryTasks.ROUTE));
        endpoints.stream()
                .map(EndpointConfig::provider)
                .filter(provider -> providers.named(provider).stream().anyMatch(ProviderDefinition::hasHints))
                .forEach(provider -> names.add(InquiryTasks.route(provider)));
        endpoints.stream()
                .filter(endpoint -> ApiQueries.fetchesFullEvents(
                        endpoint.provider(),
                        key -> endpoint.credentials().value(key).isPresent()))
                .forEach(endpoint -> names.add(InquiryTasks.route(endpoint.provider())));
        return names;
    }
}
