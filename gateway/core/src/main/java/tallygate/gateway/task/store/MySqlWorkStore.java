package tallygate.gateway.task.store;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.encryption.ShopReasons;
import tallygate.gateway.http.codec.Scan;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;

/** Leases and completes tasks; claiming and completing have a connection each, so neither waits for the other. */
public final class MySqlWorkStore implements WorkStore {

    private final ClaimTransaction claims;
    private final CompletionTransaction completions;
    private final LateResultLease takeOver;
    private final KnownRefusals refusals;
    private final ShopReasons reasons;

    public MySqlWorkStore(
            ClaimTransaction claims,
            CompletionTransaction completions,
            LateResultLease takeOver,
            KnownRefusals refusals,
            ShopReasons reasons) {
        this.reasons = reasons;
        this.refusals = refusals;
        this.claims = claims;
        this.completions = completions;
        this.takeOver = takeOver;
    }

    @Override
    public Sentence encryptReason(TaskId task, Sentence error) {
        return reasons.encryptForTask(task, error);
    }

    @Override
    public List<LeasedTask> claim(
            Scan scan, Set<String> routes, int limit, long owner, Duration lease, boolean fullScan) {
        return claims.claim(
                routes, limit, fullScan, new ClaimTransaction.Request(scan, owner, lease, Optional.empty()));
    }

    @Override
    public List<LeasedTask> claimInOrder(
            String route, Ordering ordering, int limit, long owner, Duration lease, boolean fullScan) {
        return claims.claim(
                Set.of(route),
                limit,
                fullScan,
                new ClaimTransaction.Request(Scan.DUE, owner, lease, Optional.of(ordering)));
    }

    @Override
    public void wakeNext(String route, String bizId) {
        completions.wakeNext(route, bizId);
    }

    @Override
    public void wakeNext(String route, Set<String> bizIds) {
        completions.wakeNext(route, bizIds);
    }

    @Override
    public boolean wakeRelated(List<TaskId> ended) {
        return completions.wakeRelated(ended);
    }

    @Override
    public boolean hasWaiting(String route, Duration within) {
        return completions.hasWaiting(claims.laneOf(route), within);
    }

    @Override
    public boolean isUnwanted(String route, String type) {
        return refusals.isUnwanted(route, type);
    }

    @Override
    public Set<Lease> apply(List<TaskTransition> transitions) {
        return completions.apply(transitions);
    }

    @Override
    public Set<Lease> renew(List<Lease> leases, Duration lease) {
        return completions.renew(leases, lease);
    }

    @Override
    public List<TakeOverResult> takeOver(
            List<LateResults.Result> results, Set<String> routes, long owner, Duration lease) {
        return takeOver.acquire(results, routes, owner, lease);
    }

    @Override
    public List<LeasedTask> completeRunning(List<Lease> attempts, Set<String> routes) {
        return takeOver.completeRunning(attempts, routes);
    }

    @Override
    public Map<Lease, Outcome> resultsAfter(List<Lease> leases) {
        return takeOver.resultsAfter(leases);
    }

    @Override
    public Optional<Duration> sinceLastSuccess(String route) {
        return takeOver.sinceLastSuccess(route);
    }
}
