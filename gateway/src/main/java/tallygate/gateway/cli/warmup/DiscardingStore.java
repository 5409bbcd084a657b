package tallygate.gateway.cli.warmup;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.encryption.Compression;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.forwarding.StaleSignatures;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.intake.RejectedRequest;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.Rejection;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;
import tallygate.signature.Reason;

/**
 * Replaces the database while the warm-up runs generated webhooks through the real code. It reports every write as
 * successful and keeps nothing, so a real webhook must never reach it.
 */
final class DiscardingStore implements IntakeStore, WorkStore, RejectedStore, StaleSignatures {
    @Override
    public List<Insertion> insert(List<NewTask> batch, long owner, Duration lease) {
        // The real store compresses each request through a foreign call, which is slow until it is compiled.
        batch.forEach(task -> Compression.compress(PayloadCipher.pack(task.request(), Optional.empty())));
        return batch.stream()
                .<Insertion>map(task -> task.needsBooking()
                        ? new Insertion.Unbooked(task.awaitingBooking())
                        : new Insertion.Fresh(task.id()))
                .toList();
    }

    @Override
    public Insertion quarantine(NewTask task, String why) {
        return new Insertion.Quarantined(task.id(), why);
    }

    @Override
    public List<Insertion> release(List<TaskId> ids, long owner) {
        return List.of();
    }

    @Override
    public List<Insertion> find(List<TaskId> ids) {
        return List.of();
    }

    @Override
    public List<LeasedTask> claim(
            Scan scan, Set<String> routes, int limit, long owner, Duration lease, boolean fullScan) {
        return List.of();
    }

    @Override
    public List<LeasedTask> claimInOrder(
            String route, Ordering ordering, int limit, long owner, Duration lease, boolean fullScan) {
        return List.of();
    }

    @Override
    public void wakeNext(String route, String bizId) {}

    @Override
    public Set<Lease> apply(List<TaskTransition> transitions) {
        return Set.of();
    }

    @Override
    public Set<Lease> renew(List<Lease> leases, Duration lease) {
        return Set.of();
    }

    @Override
    public List<TakeOverResult> takeOver(
            List<LateResults.Result> results, Set<String> routes, long owner, Duration lease) {
        return Collections.nCopies(results.size(), new TakeOverResult.Ended());
    }

    @Override
    public List<StoreResult> record(List<Rejection> batch, Quotas caps) {
        return Collections.nCopies(batch.size(), new StoreResult.Capped());
    }

    @Override
    public void addNotKept(String endpoint, Reason reason, long count) {}

    @Override
    public long notKept(String endpoint, Optional<Reason> reason) {
        return 0;
    }

    @Override
    public long countUnaccepted(String endpoint, Optional<Reason> reason, long before) {
        return 0;
    }

    @Override
    public Optional<RejectedRequest> find(long id) {
        return Optional.empty();
    }

    @Override
    public List<RejectedRequest> list(String endpoint, long before, int limit) {
        return List.of();
    }

    @Override
    public boolean markVerifiedAgain(long id, String result, Actor actor) {
        return false;
    }

    @Override
    public void add(TaskId task) {}

    @Override
    public void remove(TaskId task, String account) {}

    @Override
    public int purge(int limit) {
        return 0;
    }
}
