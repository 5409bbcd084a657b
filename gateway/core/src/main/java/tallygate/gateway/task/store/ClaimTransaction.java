package tallygate.gateway.task.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.ContentColumn;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadRows;
import tallygate.gateway.encryption.UnreadableException;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.DedicatedConnection;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.SqlErrorClassifier;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.HoldReason;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.task.work.WorkStore;

/**
 * Leases tasks lane by lane on a dedicated connection. Only requested lanes with due tasks get a locking scan, so the
 * backlog of any other lane costs nothing.
 *
 * <p>A claim takes one or more <em>passes</em>, each a transaction of three steps:
 *
 * <ol>
 *   <li>Find the lanes with due tasks, without locking. This is left out while all are known to have a backlog.
 *   <li>Lock due tasks, dividing the limit among those lanes.
 *   <li>Lease the locked tasks, except those that must wait for an earlier one.
 * </ol>
 *
 * <p>Example: of a limit of 100, two lanes get 50 each. If the second has only 10 tasks, another pass takes 40 more
 * from the first. {@link LowWaterMarks} remember where in the index each lane's scan may start.
 */
public final class ClaimTransaction {
    private static final Logger log = LoggerFactory.getLogger(ClaimTransaction.class);
    private static final int CLAIM_MAX = 500;

    /** Bounds a claim in which every due task is blocked by ordering, so that each pass only parks tasks. */
    private static final int PASSES_MAX = 10;

    private final DedicatedConnection connection;
    private final LaneIds lanes;
    private final LowWaterMarks lowWater = new LowWaterMarks();
    private final PayloadCipher cipher;
    private final ClaimOrder order;
    /** The queries force an index, so they fail outright if it was dropped. */
    private boolean isIndexMissing;

    public ClaimTransaction(DedicatedConnection connection, LaneIds lanes, PayloadCipher cipher, ClaimOrder order) {
        this.order = order;
        this.cipher = cipher;
        this.connection = connection;
        this.lanes = lanes;
    }

    /** The parameters of a claim. */
    record Request(WorkStore.Scan scan, long owner, Duration lease, Optional<Ordering> ordering) {
        /** The status of the tasks to claim. */
        int status() {
            return (scan == WorkStore.Scan.DUE ? TaskStatus.PENDING : TaskStatus.PROCESSING).code();
        }

        /** An expired lease counts as a crash of its task. */
        int addedCrashes() {
            return scan == WorkStore.Scan.EXPIRED ? 1 : 0;
        }
    }

    synchronized List<LeasedTask> claim(Set<String> routes, int limit, boolean fullScan, Request request) {
        if (limit < 1 || limit > CLAIM_MAX) {
            throw new IllegalArgumentException("a claim takes 1..500 tasks, asked for " + limit);
        }
        if (routes.isEmpty()) {
            return List.of();
        }
        if (routes.size() > MultiRowSql.MAX - 1) {
            throw new IllegalArgumentException("a node serves at most 255 routes, has " + routes.size());
        }
        List<LaneIds.Lane> requested = new ArrayList<>();
        for (String route : routes) {
            requested.add(new LaneIds.Lane(lanes.of(route), route));
        }
        return claimInPasses(request, requested, limit, lowWater.of(request.scan(), connection.generation(), fullScan));
    }

    int laneOf(String route) {
        return lanes.of(route);
    }

    private List<LeasedTask> claimInPasses(
            Request request, List<LaneIds.Lane> requested, int limit, LowWaterMarks.Marks marks) {
        List<LaneIds.Lane> remaining = requested;
        List<LeasedTask> claimed = new ArrayList<>();
        try {
            boolean mayAssignLanes = request.scan() == WorkStore.Scan.DUE;
            for (int passes = 0; !remaining.isEmpty() && claimed.size() < limit && passes < PASSES_MAX; passes++) {
                var scope =
                        new Scope(request, remaining, marks, limit - claimed.size(), mayAssignLanes, isIndexMissing);
                PassResult pass = connection.transaction("claim", session -> runPass(session, scope));
                claimed.addAll(pass.claimed());
                remaining = pass.lanesWithMore();
                if (pass.needsLanes()) {
                    assignLanes();
                    mayAssignLanes = false;
                }
            }
        } catch (StoreException e) {
            marks.reset();
            isIndexMissing |= SqlErrorClassifier.isIndexMissing(e.getCause());
            if (claimed.isEmpty()) {
                throw e;
            }
            log.warn(
                    "tasks={} kind={} claim failed part-way; running the tasks already leased",
                    claimed.size(),
                    e.kind());
        }
        return List.copyOf(claimed);
    }

    /**
     * What one pass may claim.
     *
     * @param mayAssignLanes whether to stop for tasks that a shop has inserted directly, which have no lane yet
     */
    private record Scope(
            Request request,
            List<LaneIds.Lane> requested,
            LowWaterMarks.Marks marks,
            int limit,
            boolean mayAssignLanes,
            boolean isIndexMissing) {
        String withUsableHint(String sql) {
            return isIndexMissing ? sql.replace(WorkSql.DUE_INDEX_HINT, "") : sql;
        }
    }

    /**
     * The result of one pass.
     *
     * @param lanesWithMore the lanes that the next pass should scan
     * @param needsLanes nothing was claimed, because directly inserted tasks need a lane first
     */
    private record PassResult(List<LeasedTask> claimed, List<LaneIds.Lane> lanesWithMore, boolean needsLanes) {}

    /** Per lane, the earliest due time and a capped count. Lane 0 holds tasks not yet assigned to a lane. */
    private record Due(Map<Integer, Instant> since, Map<Integer, Integer> tasks) {
        /** Scanning past the last due task would lock leased rows and block their completion. */
        int atMost(LaneIds.Lane lane, int share) {
            int seen = tasks.getOrDefault(lane.number(), WorkSql.PEEK_LIMIT);
            return seen < WorkSql.PEEK_LIMIT ? Math.min(seen, share) : share;
        }
    }

    private static Due findDue(JdbcSession session, Scope scope) throws SQLException {
        List<LaneIds.Lane> requested = scope.requested();
        Params params = session.prepare(scope.withUsableHint(WorkSql.READY.atLeast(requested.size() + 1)));
        // The statement comes in a few sizes. Its spare places, at least one, look for tasks without a lane.
        for (int i = 0; i < MultiRowSql.roundUp(requested.size() + 1); i++) {
            int lane = i < requested.size() ? requested.get(i).number() : LowWaterMarks.UNASSIGNED;
            params.add(scope.request().status()).add(lane).add(scope.marks().of(lane));
        }
        var due = new Due(new HashMap<>(), new HashMap<>());
        Instant now = Instant.EPOCH;
        try (Row row = params.rows()) {
            while (row.next()) {
                int lane = row.getInt("lane");
                if (lane < 0) { // This extra row carries the database's time.
                    now = row.instant("since");
                } else {
                    due.since().merge(lane, row.instant("since"), (a, b) -> a.isBefore(b) ? a : b);
                    due.tasks().merge(lane, 1, Integer::sum);
                }
            }
        }
        scope.marks().advance(requested, due.since(), now);
        return due;
    }

    /** Leaves out the lanes without due tasks. */
    private static List<LaneIds.Lane> longestWaitingFirst(
            List<LaneIds.Lane> requested, Map<Integer, Instant> dueSince) {
        return requested.stream()
                .filter(lane -> dueSince.containsKey(lane.number()))
                .sorted(Comparator.comparing((LaneIds.Lane lane) -> dueSince.getOrDefault(lane.number(), Instant.MAX))
                        .thenComparing(LaneIds.Lane::route))
                .toList();
    }

    private PassResult runPass(JdbcSession session, Scope scope) throws SQLException {
        List<LaneIds.Lane> ready = scope.requested();
        var due = new Due(Map.of(), Map.of());
        if (!scope.marks().hasMore(ready)) {
            due = findDue(session, scope);
            if (scope.mayAssignLanes() && due.since().containsKey(LowWaterMarks.UNASSIGNED)) {
                return new PassResult(List.of(), scope.requested(), true);
            }
            ready = longestWaitingFirst(scope.requested(), due.since());
            scope.marks().begin(ready, due.since());
        }
        Locked locked = lockFairly(session, scope, ready, due);
        return new PassResult(leaseEligible(session, scope.request(), locked.rows()), locked.lanesWithMore(), false);
    }

    private record Locked(List<LeasedRows.Claimed> rows, List<LaneIds.Lane> lanesWithMore) {}

    /** Gives each lane an equal share of what the lanes before it have left of the limit. */
    private Locked lockFairly(JdbcSession session, Scope scope, List<LaneIds.Lane> ready, Due due) throws SQLException {
        List<LeasedRows.Claimed> rows = new ArrayList<>();
        List<LaneIds.Lane> lanesWithMore = new ArrayList<>();
        for (int i = 0; i < ready.size() && rows.size() < scope.limit(); i++) {
            LaneIds.Lane lane = ready.get(i);
            int share = Math.ceilDiv(scope.limit() - rows.size(), ready.size() - i);
            LaneScan scan = lockLane(session, scope, lane, due.atMost(lane, share));
            rows.addAll(scan.runnable());
            if (scan.seen() < share) {
                scope.marks().markDrained(lane.number());
                continue;
            }
            lanesWithMore.add(lane);
            if (!scan.runnable().isEmpty()) {
                scope.marks()
                        .markBacklog(lane.number(), scan.runnable().getLast().due());
            }
        }
        return new Locked(rows, lanesWithMore);
    }

    private List<LeasedTask> leaseEligible(JdbcSession session, Request request, List<LeasedRows.Claimed> locked)
            throws SQLException {
        List<LeasedRows.Claimed> eligible = request.ordering().isPresent()
                ? order.heads(session, request.ordering().get(), locked)
                : locked;
        lease(session, request, eligible);
        List<LeasedTask> claimed = new ArrayList<>(eligible.size());
        for (LeasedRows.Claimed row : eligible) {
            boolean isSibling = row.effectOf() != 0;
            claimed.add(isSibling ? withEffectKey(session, row) : row.task());
        }
        return claimed;
    }

    /** @param seen also counts the rows that cannot run */
    private record LaneScan(List<LeasedRows.Claimed> runnable, int seen) {}

    /**
     * Locks a lane's due tasks. It parks those that cannot be read, moves unbooked ones to the booking lane, and holds
     * suspects. Every retry, resend and replay passes here.
     */
    private LaneScan lockLane(JdbcSession session, Scope scope, LaneIds.Lane lane, int limit) throws SQLException {
        Params params = session.prepare(scope.withUsableHint(WorkSql.CLAIM))
                .add(scope.request().status())
                .add(lane.number())
                .add(scope.marks().of(lane.number()))
                .add(limit);
        int seen = 0;
        List<LeasedRows.Claimed> runnable = new ArrayList<>();
        Map<Long, Sentence> unreadable = new HashMap<>();
        List<Long> unbooked = new ArrayList<>();
        List<TaskId> suspects = new ArrayList<>();
        try (ResultSet rows = params.query()) {
            while (rows.next()) {
                seen++;
                try {
                    LeasedRows.Claimed row =
                            LeasedRows.read(rows, scope.request().addedCrashes(), cipher);
                    if (row.needsBooking()) {
                        unbooked.add(row.task().lease().id().value());
                    } else if (row.task().suspicion() == Suspicion.SUSPECT) {
                        suspects.add(row.id());
                    } else {
                        runnable.add(row);
                    }
                } catch (UnreadableException e) {
                    unreadable.put(rows.getLong("id"), e.sentence());
                }
            }
        }
        park(session, scope.request(), unreadable);
        leaveToLedger(session, scope.request(), unbooked);
        hold(session, scope.request(), suspects);
        return new LaneScan(runnable, seen);
    }

    private static void hold(JdbcSession session, Request request, List<TaskId> suspects) throws SQLException {
        var why = ErrorColumns.of(HoldReason.REVOKED);
        int held = Batches.updateAll(
                session,
                WorkSql.HOLD_SUSPECTS,
                suspects,
                NewTask.Start.Held.WAIT,
                why.text(),
                why.sentence(),
                request.status());
        if (held != suspects.size()) {
            throw new IllegalStateException("suspects changed under their lock");
        }
    }

    private static void leaveToLedger(JdbcSession session, Request request, List<Long> tasks) throws SQLException {
        if (Batches.updateAll(session, WorkSql.TO_BOOKING, tasks, request.status()) != tasks.size()) {
            throw new IllegalStateException("tasks for the booking lane changed under their lock");
        }
    }

    private static void park(JdbcSession session, Request request, Map<Long, Sentence> unreadable) throws SQLException {
        for (Map.Entry<Long, Sentence> row : unreadable.entrySet()) {
            Sentence why = Sentence.of("outcome.parked", row.getValue());
            var stored = ErrorColumns.of(why);
            session.update(WorkSql.PARK_UNREADABLE, stored.text(), stored.sentence(), row.getKey(), request.status());
            log.error("task={} {}", row.getKey(), why);
        }
    }

    private static void lease(JdbcSession session, Request request, List<LeasedRows.Claimed> taken)
            throws SQLException {
        List<TaskId> ids = taken.stream().map(row -> row.task().lease().id()).toList();
        int leased = Batches.updateAll(
                session,
                WorkSql.LEASE,
                ids,
                request.addedCrashes(),
                request.owner(),
                request.lease(),
                request.status());
        if (leased != ids.size()) {
            throw new IllegalStateException(
                    leased + " of " + ids.size() + " locked rows were leased: their state changed under the lock");
        }
    }

    /** A sibling's effect key is stored in the row of its carrier, but can usually be derived. */
    private static LeasedTask withEffectKey(JdbcSession session, LeasedRows.Claimed row) throws SQLException {
        PaymentInfo payment = row.task().payment();
        if (!payment.ledger().effect().isEmpty() && payment.formerAccounts().isEmpty()) {
            return row.task()
                    .withEffectKey(row.task().source() + ":" + payment.ledger().effect());
        }
        String key = session.prepare(WorkSql.EFFECT_KEY, row.effectOf())
                .first(carrier -> LongIds.text(carrier, "effect_key"))
                .orElse("");
        return row.task().withEffectKey(payment.publicKey(key));
    }

    /** Assigns lanes to directly inserted tasks, whether or not this node knows their route, and encrypts them. */
    private void assignLanes() {
        connection.transaction("assign lanes", session -> {
            Map<Long, String> routes =
                    session.prepare(WorkSql.UNASSIGNED).map(row -> row.getLong("id"), row -> row.getString("route"));
            for (Map.Entry<Long, String> row : routes.entrySet()) {
                session.update(WorkSql.ASSIGN_LANE, lanes.ofUnconfigured(row.getValue()), row.getKey());
                PayloadRows.CONTENT.encrypt(session, cipher, new ContentColumn.Range(row.getKey() - 1, row.getKey()));
            }
            return routes.size();
        });
    }
}
