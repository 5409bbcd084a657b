package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.bootstrap.factory.StatementFeedFactory;
import tallygate.gateway.mysql.MySqlStores;
import tallygate.gateway.reconcile.StatementFetcher;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.task.TaskId;

/** Downloads the statements that are due. */
final class StatementDownloadJob {
    static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final String NOT_FETCHED = "statement-not-fetched";

    private final StatementFeedFactory feeds;
    private final StatementFetcher fetcher;
    private final Alerts alerts;
    private List<String> unfetchable = List.of();

    StatementDownloadJob(
            MySqlStores stores, ReconciliationFactory factory, Supplier<TaskId> newIds, RuntimeContext runtime) {
        this.alerts = runtime.alerts();
        this.feeds = factory.feeds();
        this.fetcher = feeds.fetcher(stores, factory.reconciliation("fetch", stores, newIds, runtime), runtime);
    }

    NextRun run() throws InterruptedException {
        reportUnfetchable();
        return fetcher.round(feeds.feeds()) ? NextRun.NOW : NextRun.after(INTERVAL);
    }

    private void reportUnfetchable() {
        List<String> current = feeds.unfetchableAccounts();
        unfetchable.stream()
                .filter(account -> !current.contains(account))
                .forEach(account -> alerts.resolve(NOT_FETCHED, account));
        current.forEach(account -> alerts.raise(new Alert(
                NOT_FETCHED,
                account,
                Alert.Severity.WARNING,
                "fetch is on, but no endpoint of this account has the API keys to download statements.",
                Map.of())));
        unfetchable = current;
    }
}
