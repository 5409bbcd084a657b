package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.bootstrap.factory.ConfiguredAccounts;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.books.Coverage;
import tallygate.gateway.reconcile.store.ReportStore;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.RuntimeContext;

/** Alerts when an account's payments have gone unreconciled for longer than its {@link Coverage} allows. */
final class CoverageJob {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    /** Bounds the search for a payment of an account that has none. */
    private static final Duration LOOK_BACK = Duration.ofDays(14);

    private final ConfiguredAccounts accounts;
    private final ReportStore store;
    private final RuntimeContext runtime;

    CoverageJob(ConfiguredAccounts accounts, ReportStore store, RuntimeContext runtime) {
        this.accounts = accounts;
        this.store = store;
        this.runtime = runtime;
    }

    NextRun run() {
        // Queries about open orders do not change an account's allowance.
        for (Coverage coverage : accounts.coverage(store, List.of())) {
            if (accounts.account(coverage.account())
                    .filter(account -> isOverdue(account, coverage))
                    .isEmpty()) {
                runtime.alerts().resolve(AlertKind.NOT_RECONCILED, coverage.account());
                continue;
            }
            runtime.alerts()
                    .raise(new Alert(
                            AlertKind.NOT_RECONCILED,
                            coverage.account(),
                            Alert.Severity.WARNING,
                            "Payments have not been reconciled for "
                                    + coverage.allowance().toDays() + " days"
                                    + (coverage.detection() == Coverage.Detection.NONE
                                            ? ", and nothing else would find a lost webhook."
                                            : "."),
                            Map.of(
                                    "last complete day",
                                    coverage.lastCompleteDay()
                                            .map(LocalDate::toString)
                                            .orElse("none"))));
        }
        return NextRun.after(INTERVAL);
    }

    private boolean isOverdue(Account account, Coverage coverage) {
        Instant due = runtime.clock().instant().minus(coverage.allowance());
        Instant from = coverage.lastCompleteDay()
                .map(day -> account.day(day).to())
                .filter(due.minus(LOOK_BACK)::isBefore)
                .orElse(due.minus(LOOK_BACK));
        return store.firstEntry(account.source(), from, due).isPresent();
    }
}
