package tallygate.gateway.bootstrap.jobs;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tallygate.gateway.discrepancy.DiscrepancyReview;
import tallygate.gateway.ingest.RejectedPayments;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.payment.verify.LedgerMonitor;
import tallygate.gateway.reconcile.recovery.InquiryJob;
import tallygate.gateway.reconcile.run.WaitingDaysJob;
import tallygate.gateway.runtime.IdleBackoff;
import tallygate.gateway.runtime.IdleBackoff.Rest;
import tallygate.gateway.runtime.JobScheduler;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.gateway.selection.StuckEntriesJob;

/**
 * Keeps an idle node from polling the database with many jobs. Those jobs rest, and this class polls for all of them
 * with one statement, twice a second. Unfinished work or a new audit row, as after an operator's action, wakes them
 * through {@link IdleBackoff}.
 */
public final class ActivityWatch implements AutoCloseable {
    /** How long the work of another node, an operator or the shop's own INSERT can wait on an idle node. */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private static final Duration AFTER_WORK = Duration.ofSeconds(3);

    /** An action such as a key's revocation goes on in steps for a while. */
    private static final Duration AFTER_ACTION = Duration.ofSeconds(30);

    /** {@link NodeStore#activity} shows whatever these jobs would find, so their own runs are only a safeguard. */
    private static final List<String> COVERED = List.of(
            "work-claimer",
            "work-patrol",
            "work-lanes",
            "work-backlog",
            "work-readings",
            "payment-linking",
            "booking-delay",
            "saga-claimer",
            "saga-alerts",
            "saga-timeouts",
            "bulk-retry",
            "key-revocation",
            "outage-follow-up",
            "audit-chain",
            "audit-anchor",
            "task-alerts",
            "last-seen",
            "approved-deliveries");

    private static final Rest COVERED_REST = new Rest(Duration.ofMillis(150), Duration.ofMinutes(2));

    /** These jobs also have work that the statement does not show, so they keep running at a slower pace. */
    private static final Map<String, Rest> SLOWED = Map.ofEntries(
            Map.entry("ledger-history", new Rest(Duration.ofSeconds(1), Duration.ofMinutes(1))),
            Map.entry("ledger-check", new Rest(LedgerMonitor.INTERVAL, Duration.ofMinutes(1))),
            Map.entry("ledger-sweep", new Rest(LedgerMonitor.INTERVAL, Duration.ofSeconds(40))),
            Map.entry("discrepancy-review", new Rest(DiscrepancyReview.INTERVAL, Duration.ofSeconds(30))),
            Map.entry("stuck-entries", new Rest(StuckEntriesJob.INTERVAL, Duration.ofSeconds(30))),
            Map.entry("payment-inquiry", new Rest(InquiryJob.POLL, Duration.ofSeconds(30))),
            Map.entry("ledger-gaps", new Rest(LedgerMonitor.INTERVAL, Duration.ofSeconds(30))),
            Map.entry("waiting-days", new Rest(WaitingDaysJob.INTERVAL, Duration.ofSeconds(30))),
            Map.entry("rejected-payments", new Rest(RejectedPayments.INTERVAL, Duration.ofMinutes(2))),
            Map.entry("undone-sagas", new Rest(Duration.ofSeconds(1), Duration.ofSeconds(30))),
            Map.entry("retention", new Rest(RetentionJob.INTERVAL, Duration.ofMinutes(2))));

    private final IdleBackoff backoff;
    private final JobScheduler jobs;
    private long lastAuditId = -1;

    public ActivityWatch(RuntimeContext runtime) {
        Map<String, Rest> rests = new HashMap<>(SLOWED);
        COVERED.forEach(job -> rests.put(job, COVERED_REST));
        this.backoff = new IdleBackoff(runtime.jobRunner(), rests, runtime.nanos());
        this.jobs = runtime.newScheduler();
    }

    /** The runner for the node's other jobs. */
    public IdleBackoff backoff() {
        return backoff;
    }

    public void start(NodeStore nodes) {
        backoff.keepAwake(AFTER_ACTION);
        jobs.schedule("activity-watch", INTERVAL, () -> look(nodes));
    }

    private void look(NodeStore nodes) {
        if (backoff.isAwakeFor(INTERVAL.multipliedBy(2))) {
            return;
        }
        NodeStore.Activity activity;
        try {
            activity = nodes.activity();
        } catch (RuntimeException e) {
            backoff.keepAwake(AFTER_ACTION);
            throw e;
        }
        if (activity.lastAuditId() != lastAuditId) {
            lastAuditId = activity.lastAuditId();
            backoff.keepAwake(AFTER_ACTION);
        } else if (activity.hasUnfinishedWork()) {
            backoff.keepAwake(AFTER_WORK);
        }
    }

    @Override
    public void close() {
        jobs.close();
    }
}
