package tallygate.gateway.reconcile.run;

import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.store.ReportStore;
import tallygate.gateway.runtime.NextRun;

/**
 * Reconciles the days of discrepancies whose delivery is approved. The run delivers the rows that still have no
 * webhook. An approval that several runs have not carried out is withdrawn, and the discrepancy's note says why.
 */
public final class ApprovedDeliveriesJob {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(ApprovedDeliveriesJob.class);

    /** One run proves nothing: it may fail for a passing reason, or meet an import that is still under way. */
    private static final int TRIES_MAX = 5;

    /** A withdrawal changes the version, so the next approval of the same discrepancy gets its own tries. */
    private record Approval(long discrepancy, int version) {
        static Approval of(DiscrepancyRow row) {
            return new Approval(row.id(), row.version());
        }
    }

    private final ReportStore store;
    private final Function<String, Optional<Account>> accounts;
    private final Reconciliation reconciliation;
    private final Map<Approval, Integer> tries = new HashMap<>();

    public ApprovedDeliveriesJob(
            ReportStore store, Function<String, Optional<Account>> accounts, Reconciliation reconciliation) {
        this.store = store;
        this.accounts = accounts;
        this.reconciliation = reconciliation;
    }

    public NextRun run() throws InterruptedException {
        List<DiscrepancyRow> waiting = store.approvedDeliveries();
        tries.keySet().retainAll(waiting.stream().map(Approval::of).collect(Collectors.toSet()));
        Map<String, Sentence> obstacles = new HashMap<>();
        for (DiscrepancyRow approved : waiting) {
            String source = approved.finding().source();
            // Only a statement's row can be delivered, and its discrepancy has a day.
            LocalDate day = approved.finding().day().orElseThrow();
            Sentence why = obstacles.get(source + " " + day);
            if (why == null) {
                why = reconcile(source, day);
                obstacles.put(source + " " + day, why);
            }
            // A run that has delivered the row has resolved the discrepancy, so that nothing is left to withdraw.
            if (tries.merge(Approval.of(approved), 1, Integer::sum) >= TRIES_MAX) {
                store.withdrawApproval(approved, why);
            }
        }
        return NextRun.after(INTERVAL);
    }

    /** Returns why an approved delivery of the day is not made, if one is still waiting afterwards. */
    private Sentence reconcile(String source, LocalDate day) throws InterruptedException {
        Optional<Account> account = accounts.apply(source);
        if (account.isEmpty()) {
            return Sentence.of("outcome.delivery-no-account", source);
        }
        try {
            reconciliation.run(account.get(), day, false);
            return Sentence.of("outcome.delivery-no-row", day);
        } catch (RuntimeException e) {
            log.error("account={} day={} the run for an approved delivery failed", source, day, e);
            return Sentence.of("outcome.delivery-run-failed", day);
        }
    }
}
