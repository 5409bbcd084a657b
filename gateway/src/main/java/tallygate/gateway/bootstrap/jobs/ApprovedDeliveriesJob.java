package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.ReportStore;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.runtime.NextRun;

/**
 * Reconciles the days of discrepancies whose delivery is approved. The run delivers the rows that still have no
 * webhook.
 */
final class ApprovedDeliveriesJob {
    static final Duration INTERVAL = Duration.ofSeconds(5);

    private final ReportStore store;
    private final Function<String, Optional<Account>> accounts;
    private final Reconciliation reconciliation;

    ApprovedDeliveriesJob(
            ReportStore store, Function<String, Optional<Account>> accounts, Reconciliation reconciliation) {
        this.store = store;
        this.accounts = accounts;
        this.reconciliation = reconciliation;
    }

    NextRun run() throws InterruptedException {
        Set<String> done = new HashSet<>();
        for (DiscrepancyRow approved : store.approvedDeliveries()) {
            Optional<Account> account = accounts.apply(approved.finding().source());
            Optional<LocalDate> day = approved.finding().day();
            if (account.isPresent() && day.isPresent() && done.add(account.get().source() + " " + day.get())) {
                reconciliation.run(account.get(), day.get(), false);
            }
            store.withdrawApproval(approved.id());
        }
        return NextRun.after(INTERVAL);
    }
}
