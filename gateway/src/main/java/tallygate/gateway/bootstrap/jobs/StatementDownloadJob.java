package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.reconcile.imports.StatementFetcher;
import tallygate.gateway.runtime.NextRun;

/** Downloads the statements that are due. */
final class StatementDownloadJob {
    static final Duration INTERVAL = Duration.ofSeconds(30);

    private final ConfiguredAccounts accounts;
    private final StatementFetcher fetcher;
    private final Alerts alerts;
    private List<String> unfetchable = List.of();

    StatementDownloadJob(ConfiguredAccounts accounts, StatementFetcher fetcher, Alerts alerts) {
        this.accounts = accounts;
        this.fetcher = fetcher;
        this.alerts = alerts.forCause("no keys");
    }

    NextRun run() throws InterruptedException {
        reportUnfetchable();
        return fetcher.round(accounts.feeds()) ? NextRun.NOW : NextRun.after(INTERVAL);
    }

    private void reportUnfetchable() {
        List<String> current = accounts.unfetchableAccounts();
        unfetchable.stream()
                .filter(account -> !current.contains(account))
                .forEach(account -> alerts.resolve(AlertKind.STATEMENT_NOT_FETCHED, account));
        current.forEach(account -> alerts.raise(new Alert(
                AlertKind.STATEMENT_NOT_FETCHED,
                account,
                Alert.Severity.WARNING,
                "fetch is on, but no endpoint of this account has the API keys to download statements.",
                Map.of())));
        unfetchable = current;
    }
}
