package tallygate.gateway.task;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.callback.handler.LateResults;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditRow;
import tallygate.gateway.node.NodeLease;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.admin.TaskCounts;
import tallygate.gateway.task.admin.TaskQuery;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.intake.RejectedRequest;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.gateway.task.intake.Rejection;
import tallygate.gateway.task.work.ArrivalStore;
import tallygate.gateway.task.work.LaneStore;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.task.work.ProbeStore;
import tallygate.gateway.task.work.TaskTransition;
import tallygate.gateway.task.work.WorkStore;
import tallygate.signature.Reason;

/**
 * All stores in memory, for tests and the simulation. Deterministic: the clock is handed in and plays the database's
 * clock, and routes are served in a fixed order. Passes the same contract as the real one.
 */
public final class InMemoryStore
        implements IntakeStore, WorkStore, LaneStore, ArrivalStore, RejectedStore, NodeStore, AdminStore {
    /** Calls into which a fault can be injected. */
    public enum Call {
        INSERT,
        QUARANTINE,
        RELEASE,
        CLAIM,
        APPLY,
        RENEW
    }

    /** Safeguards that mutation tests remove, to prove that the simulation detects their absence. */
    public enum Guard {
        EPOCH,
        STATUS,
        /** The look-up of own ids by id, account and event id: by the id alone it finds another event's row. */
        OWN_ID_UNDER_OWN_KEY,
        /** A claim in order looks for an older unfinished task of the key. */
        ORDER,
        /** A success on a probed route schedules a probe. */
        PROBE,
        WAIT_IS_NO_TRY,
        WAIT_TAKES_START_BACK,
        RETENTION_ENDED,
        RETENTION_AGE
    }

    /** Another content under a stored event's id. */
    public record StoredConflict(TaskId task, NewTask other) {}

    private final MemoryTasks tasks;
    private final MemoryIntake intake;
    private final MemoryWork work;
    private final MemoryAdmin admin;
    private final MemoryRejected rejected;
    private final MemoryNodes nodes;
    private final MemoryLanes lanes;
    private final MemoryProbes probes;
    private final MemoryRetention retention;
    private final InjectedFaults faults = new InjectedFaults();

    public InMemoryStore(InstantSource clock) {
        var spareIds = new TaskIds(TaskIds.NODE_MAX, 0, clock);
        tasks = new MemoryTasks(clock);
        intake = new MemoryIntake(tasks, spareIds::next);
        probes = new MemoryProbes(tasks);
        retention = new MemoryRetention(tasks);
        work = new MemoryWork(tasks, probes);
        admin = new MemoryAdmin(tasks);
        rejected = new MemoryRejected(clock, admin);
        nodes = new MemoryNodes(clock);
        lanes = new MemoryLanes(clock, admin);
    }

    /**
     * The next such call throws; with {@code isAfterCommit} only after it has done its work, as a lost connection may.
     */
    public synchronized void failNext(Call call, StoreException.Kind kind, boolean isAfterCommit) {
        faults.inject(call, kind, isAfterCommit);
    }

    public synchronized void without(Guard guard) {
        work.without(guard);
        tasks.isOrderForgotten |= guard == Guard.ORDER;
        intake.without(guard);
        retention.without(guard);
    }

    public MemoryRetention retention() {
        return retention;
    }

    /** From now on such rows are refused by insert, until they come through quarantine. */
    public synchronized void refuse(Predicate<NewTask> rows) {
        intake.refuse(rows);
    }

    /** Simulates a failover to another server. */
    public synchronized void server(String identity) {
        nodes.server(identity);
    }

    public synchronized List<TaskRow> rows() {
        return tasks.all().stream().map(MemoryRow::view).toList();
    }

    public synchronized List<StoredConflict> conflicts() {
        return intake.conflicts();
    }

    private <T> T call(Call call, Supplier<T> body) {
        return faults.call(call, body);
    }

    @Override
    public synchronized List<Insertion> insert(List<NewTask> batch, long owner, Duration lease) {
        return call(Call.INSERT, () -> intake.insert(batch, owner, lease));
    }

    @Override
    public synchronized Insertion quarantine(NewTask task, String why) {
        return call(Call.QUARANTINE, () -> intake.quarantine(task, why));
    }

    @Override
    public synchronized List<Insertion> release(List<TaskId> ids, long owner) {
        return call(Call.RELEASE, () -> intake.release(ids, owner));
    }

    @Override
    public synchronized List<Insertion> find(List<TaskId> ids) {
        return call(Call.RELEASE, () -> intake.find(ids));
    }

    @Override
    public synchronized List<LeasedTask> claim(
            Scan scan, Set<String> routes, int limit, long owner, Duration lease, boolean whole) {
        return call(Call.CLAIM, () -> tasks.claim(scan, routes, limit, owner, lease));
    }

    @Override
    public synchronized List<LeasedTask> claimInOrder(
            String route, Ordering ordering, int limit, long owner, Duration lease, boolean whole) {
        return call(Call.CLAIM, () -> tasks.claimInOrder(route, ordering, limit, owner, lease));
    }

    @Override
    public synchronized void wakeNext(String route, String bizId) {
        tasks.wakeNext(route, bizId);
    }

    @Override
    public synchronized Set<Lease> apply(List<TaskTransition> transitions) {
        return call(Call.APPLY, () -> work.apply(transitions));
    }

    @Override
    public synchronized Set<Lease> renew(List<Lease> leases, Duration lease) {
        return call(Call.RENEW, () -> work.renew(leases, lease));
    }

    @Override
    public synchronized List<TakeOverResult> takeOver(
            List<LateResults.Result> results, Set<String> routes, long owner, Duration lease) {
        return call(
                Call.CLAIM,
                () -> results.stream()
                        .map(result -> work.takeOver(result, routes, owner, lease))
                        .toList());
    }

    /** Whether any outcome probe is open. */
    public synchronized boolean hasOpenProbes() {
        return probes.isProbing();
    }

    /** As retention does it: the row stays, its content does not. */
    public synchronized void empty(TaskId task) {
        tasks.find(task).orElseThrow().isEmptied = true;
    }

    public ProbeStore probes() {
        return probes;
    }

    @Override
    public synchronized int arrived(String bizId, Optional<String> route) {
        return tasks.arrived(bizId, route);
    }

    @Override
    public synchronized List<LaneRow> lanes() {
        return lanes.lanes();
    }

    @Override
    public synchronized boolean pause(String route, Actor actor, String why) {
        return lanes.pause(route, actor, why);
    }

    @Override
    public synchronized boolean pauseVersion(String route, String version, Actor actor, Sentence why) {
        return lanes.pauseVersion(route, version, actor, why);
    }

    @Override
    public synchronized boolean resume(String route, Actor actor, String why) {
        return lanes.resume(route, actor, why);
    }

    @Override
    public synchronized boolean order(String route, boolean isOrdered, Actor actor, String why) {
        return lanes.order(route, isOrdered, actor, why);
    }

    @Override
    public synchronized Optional<TaskRow> find(TaskId id) {
        return admin.find(id);
    }

    @Override
    public synchronized Map<TaskId, TaskContent> contents(List<TaskId> ids) {
        return admin.contents(ids);
    }

    @Override
    public synchronized List<TaskRow> list(TaskQuery query) {
        return admin.list(query);
    }

    @Override
    public synchronized ScanResult scan(TaskQuery query) {
        return admin.scan(query);
    }

    @Override
    public synchronized ChangeResult change(StateChange change) {
        return admin.change(change);
    }

    @Override
    public synchronized ChangeResult release(TaskId id, Actor actor, Sentence reason) {
        return admin.release(id, actor, reason);
    }

    @Override
    public synchronized void audit(Actor actor, String action, String objectType, String objectId, String reason) {
        admin.audit(actor, action, objectType, objectId, reason);
    }

    @Override
    public synchronized List<AuditRow> auditLog(long before, int limit) {
        return admin.auditLog(before, limit);
    }

    @Override
    public synchronized TaskCounts counts() {
        return admin.counts();
    }

    @Override
    public synchronized List<StoreResult> record(List<Rejection> batch, Quotas caps) {
        return rejected.record(batch, caps);
    }

    @Override
    public synchronized void addNotKept(String endpoint, Reason reason, long count) {
        rejected.addNotKept(endpoint, reason, count);
    }

    @Override
    public synchronized long notKept(String endpoint, Optional<Reason> reason) {
        return rejected.notKept(endpoint, reason);
    }

    @Override
    public synchronized long countUnaccepted(String endpoint, Optional<Reason> reason, long before) {
        return rejected.countUnaccepted(endpoint, reason, before);
    }

    @Override
    public synchronized Optional<RejectedRequest> find(long id) {
        return rejected.find(id);
    }

    @Override
    public synchronized List<RejectedRequest> list(String endpoint, long before, int limit) {
        return rejected.list(endpoint, before, limit);
    }

    @Override
    public synchronized boolean markVerifiedAgain(long id, String result, Actor actor) {
        return rejected.markVerifiedAgain(id, result, actor);
    }

    @Override
    public synchronized int purge(int limit) {
        return rejected.purge(limit);
    }

    @Override
    public synchronized NodeLease join(Registration introduction, Duration term) {
        return nodes.join(introduction, term);
    }

    @Override
    public synchronized HeartbeatResult heartbeat(NodeLease lease, Heartbeat pulse, Duration term) {
        return nodes.heartbeat(lease, pulse, term);
    }

    @Override
    public synchronized void leave(NodeLease lease, long idHighWaterMillis) {
        nodes.leave(lease, idHighWaterMillis);
    }

    @Override
    public synchronized List<NodeRow> nodes() {
        return nodes.nodes();
    }

    @Override
    public Activity activity() {
        return nodes.activity();
    }

    @Override
    public synchronized ChangeResult releaseUnsent(TaskId id, Actor actor, Sentence reason) {
        return admin.releaseUnsent(id, actor, reason);
    }
}
