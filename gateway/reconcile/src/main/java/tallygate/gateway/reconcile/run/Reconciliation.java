package tallygate.gateway.reconcile.run;

import java.time.LocalDate;
import java.util.List;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.store.PaymentStore;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.recovery.GapStore;
import tallygate.gateway.reconcile.recovery.Inquiry;
import tallygate.gateway.reconcile.recovery.ProviderClients;
import tallygate.gateway.reconcile.recovery.Recovery;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.store.FundStore;
import tallygate.gateway.reconcile.store.OrderStore;
import tallygate.gateway.reconcile.store.ReportStore;

/**
 * Reconciles statement days of an account with the ledger. Runs are idempotent: a repeated run updates discrepancies
 * and resolves those that newer data explains.
 */
public final class Reconciliation {
    public record Stores(
            StatementStore statements,
            ReportStore reports,
            FundStore funds,
            OrderStore orders,
            DiscrepancyStore discrepancies,
            GapStore openings) {}

    /** Receives a run's follow-up work and alerts. */
    public interface Listener {
        /** Schedules a provider inquiry. */
        void scheduleInquiry(Inquiry inquiry);

        /** Reports how many discrepancies exceeded the limit, which may be 0. More suggest wrong account settings. */
        void beyondLimit(Account account, LocalDate day, long notOpened);

        /** Reports the day's number of test rows, which may be 0. */
        void testRowsFound(Account account, LocalDate day, long rows);
    }

    private final Stores stores;
    private final PaymentStore payments;
    private final Recovery recovery;
    private final ProviderClients providerClients;
    private final Listener listener;

    public Reconciliation(
            Stores stores,
            PaymentStore payments,
            Recovery recovery,
            ProviderClients providerClients,
            Listener listener) {
        this.stores = stores;
        this.payments = payments;
        this.recovery = recovery;
        this.providerClients = providerClients;
        this.listener = listener;
    }

    public Stores stores() {
        return stores;
    }

    Recovery recovery() {
        return recovery;
    }

    ProviderClients providerClients() {
        return providerClients;
    }

    Listener listener() {
        return listener;
    }

    /** @param dryRun match only, without writing or querying the provider */
    public RunReport run(Account account, LocalDate day, boolean dryRun) throws InterruptedException {
        return run(account, Period.of(day), dryRun, Progress.NONE).getFirst();
    }

    /** Reconciles the days as one run and returns a report for each. */
    public List<RunReport> run(Account account, Period period, boolean dryRun, Progress progress)
            throws InterruptedException {
        awaitLedger();
        return new ReconciliationRun(this, account, period).execute(dryRun, progress);
    }

    /**
     * Reconciles a day again without anyone having asked. While a row of the account waits because a run reached
     * {@code recover-max}, this recovers nothing, since it would otherwise defeat that limit.
     */
    void rerun(Account account, LocalDate day) throws InterruptedException {
        awaitLedger();
        var run = new ReconciliationRun(this, account, Period.of(day));
        run.keepToEarlierLimit();
        run.execute(false, Progress.NONE);
    }

    /** A run reads only the ledger, so it first helps to enter the tasks of an earlier version. */
    private void awaitLedger() throws InterruptedException {
        while (payments.enterHistory() != LedgerState.COMPLETE) {
            ReconciliationRun.checkInterrupt();
        }
    }
}
