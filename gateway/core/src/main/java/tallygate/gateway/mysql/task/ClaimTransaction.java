package tallygate.gateway.mysql.task;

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
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.encryption.UnreadableException;
import tallygate.gateway.mysql.jdbc.Batches;
import tallygate.gateway.mysql.jdbc.DedicatedConnection;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.SqlErrorClassifier;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.work.Ordering;
import tallygate.gateway.task.work.WorkStore;

/**
 * Leases tasks lane by lane on a dedicated connection. Only requested lanes with due tasks get a locking scan, so the
 * backlog of any other lane costs nothing.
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
        int status() {
            return (scan == WorkStore.Scan.DUE ? TaskStatus.PENDING : TaskStatus.PROCESSING).code();
        }

        int crash() {
            return scan == WorkStore.Scan.EXPIRED ? 1 : 0;
        }
    }

    synchronized List<LeasedTask> claim(Set<String> routes, int limit, boolean fullScan, Request claimRequest) {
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
        LowWaterMarks.Marks marks = lowWater.of(claimRequest.scan(), connection.generation(), fullScan);
        List<LeasedTask> claimed = new ArrayList<>();
        try {
            boolean mayNeedLanes = claimRequest.scan() == WorkStore.Scan.DUE;
            for (int passes = 0; !requested.isEmpty() && claimed.size() < limit && passes < PASSES_MAX; passes++) {
                var step =
                        new Step(claimRequest, requested, marks, limit - claimed.size(), mayNeedLanes, isIndexMissing);
                Pass pass = connection.transaction("claim", session -> pass(session, step));
                claimed.addAll(pass.claimed());
                requested = pass.full();
                if (pass.needsLanes()) {
                    assignLanes();
                    mayNeedLanes = false;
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

    /** The scope of one transaction. */
    private record Step(
            Request request,
            List<LaneIds.Lane> requested,
            LowWaterMarks.Marks marks,
            int limit,
            boolean mayNeedLanes,
            boolean isIndexMissing) {
        String text(String sql) {
            return isIndexMissing ? sql.replace(WorkSql.DUE_INDEX_HINT, "") : sql;
        }
    }

    /**
     * The result of one transaction.
     *
     * @param full the lanes that may have more
     * @param needsLanes nothing was claimed, because directly inserted tasks need a lane first
     */
    private record Pass(List<LeasedTask> claimed, List<LaneIds.Lane> full, boolean needsLanes) {}

    /** Per lane, the earliest due time and a capped count. Lane 0 holds tasks not yet assigned to a lane. */
    private record Due(Map<Integer, Instant> since, Map<Integer, Integer> tasks) {
        /** Scanning past the last due task would lock leased rows and block their completion. */
        int atMost(LaneIds.Lane lane, int share) {
            int seen = tasks.getOrDefault(lane.number(), WorkSql.PEEK_LIMIT);
            return seen < WorkSql.PEEK_LIMIT ? Math.min(seen, share) : share;
        }
    }

    private static Due findDue(JdbcSession session, Step step) throws SQLException {
        List<LaneIds.Lane> open = step.requested();
        Params params = session.prepare(step.text(WorkSql.READY.atLeast(open.size() + 1)));
        for (int i = 0; i < MultiRowSql.roundUp(open.size() + 1); i++) {
            int lane = i < open.size() ? open.get(i).number() : LowWaterMarks.UNASSIGNED;
            params.add(step.request().status()).add(lane).add(step.marks().of(lane));
        }
        var due = new Due(new HashMap<>(), new HashMap<>());
        Instant now = Instant.EPOCH;
        try (Row row = params.rows()) {
            while (row.next()) {
                int lane = row.getInt("lane");
                if (lane < 0) {
                    now = row.instant("since");
                } else {
                    due.since().merge(lane, row.instant("since"), (a, b) -> a.isBefore(b) ? a : b);
                    due.tasks().merge(lane, 1, Integer::sum);
                }
            }
        }
        step.marks().advance(open, due.since(), now);
        return due;
    }

    /** Lanes with due tasks, longest waiting first. */
    private static List<LaneIds.Lane> ready(List<LaneIds.Lane> open, Map<Integer, Instant> first) {
        return open.stream()
                .filter(lane -> first.containsKey(lane.number()))
                .sorted(Comparator.comparing((LaneIds.Lane lane) -> first.getOrDefault(lane.number(), Instant.MAX))
                        .thenComparing(LaneIds.Lane::route))
                .toList();
    }

    /** Scans each lane once, dividing the limit among them. */
    private Pass pass(JdbcSession session, Step step) throws SQLException {
        List<LaneIds.Lane> ready = step.requested();
        var due = new Due(Map.of(), Map.of());
        if (!step.marks().hasMore(ready)) {
            due = findDue(session, step);
            if (step.mayNeedLanes() && due.since().containsKey(LowWaterMarks.UNASSIGNED)) {
                return new Pass(List.of(), step.requested(), true);
            }
            ready = ready(step.requested(), due.since());
            step.marks().begin(ready, due.since());
        }
        List<LaneIds.Lane> full = new ArrayList<>();
        List<LeasedRows.Claimed> taken = new ArrayList<>();
        for (int i = 0; i < ready.size() && taken.size() < step.limit(); i++) {
            int left = step.limit() - taken.size();
            int share = (left + ready.size() - i - 1) / (ready.size() - i);
            LaneIds.Lane lane = ready.get(i);
            int before = taken.size();
            if (scan(session, step, lane, due.atMost(lane, share), taken) == share) {
                full.add(lane);
                if (taken.size() > before) {
                    step.marks().markBacklog(lane.number(), taken.getLast().due());
                }
            } else {
                step.marks().markDrained(lane.number());
            }
        }
        Request claimRequest = step.request();
        List<LeasedRows.Claimed> eligible = claimRequest.ordering().isPresent()
                ? order.heads(session, claimRequest.ordering().get(), taken)
                : taken;
        lease(session, claimRequest, eligible);
        List<LeasedTask> claimed = new ArrayList<>(eligible.size());
        for (LeasedRows.Claimed row : eligible) {
            claimed.add(row.effectOf() == 0 ? row.task() : withEffectKey(session, row));
        }
        return new Pass(claimed, full, false);
    }

    private int scan(JdbcSession session, Step step, LaneIds.Lane lane, int limit, List<LeasedRows.Claimed> to)
            throws SQLException {
        Params params = session.prepare(step.text(WorkSql.CLAIM))
                .add(step.request().status())
                .add(lane.number())
                .add(step.marks().of(lane.number()))
                .add(limit);
        int seen = 0;
        Map<Long, String> unreadable = new HashMap<>();
        List<Long> unbooked = new ArrayList<>();
        try (ResultSet rows = params.query()) {
            while (rows.next()) {
                seen++;
                try {
                    LeasedRows.Claimed row =
                            LeasedRows.read(rows, step.request().crash(), cipher);
                    if (row.needsBooking()) {
                        unbooked.add(row.task().lease().id().value());
                    } else {
                        to.add(row);
                    }
                } catch (UnreadableException e) {
                    unreadable.put(rows.getLong("id"), String.valueOf(e.getMessage()));
                }
            }
        }
        park(session, step.request(), unreadable);
        leaveToLedger(session, step.request(), unbooked);
        return seen;
    }

    private static void leaveToLedger(JdbcSession session, Request claimRequest, List<Long> tasks) throws SQLException {
        if (Batches.updateAll(session, WorkSql.TO_BOOKING, tasks, claimRequest.status()) != tasks.size()) {
            throw new IllegalStateException("tasks for the booking lane changed under their lock");
        }
    }

    private static void park(JdbcSession session, Request claimRequest, Map<Long, String> unreadable)
            throws SQLException {
        for (Map.Entry<Long, String> row : unreadable.entrySet()) {
            String why = row.getValue() + "; parked for 60 s";
            session.update(WorkSql.PARK_UNREADABLE, TextColumns.error(why), row.getKey(), claimRequest.status());
            log.error("task={} {}", row.getKey(), why);
        }
    }

    private static void lease(JdbcSession session, Request claimRequest, List<LeasedRows.Claimed> taken)
            throws SQLException {
        List<TaskId> ids = taken.stream().map(row -> row.task().lease().id()).toList();
        int leased = Batches.updateAll(
                session,
                WorkSql.LEASE,
                ids,
                claimRequest.crash(),
                claimRequest.owner(),
                claimRequest.lease(),
                claimRequest.status());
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

    /** Assigns lanes to directly inserted tasks, whether or not this node knows their route. */
    private void assignLanes() {
        connection.transaction("assign lanes", session -> {
            Map<Long, String> routes =
                    session.prepare(WorkSql.UNASSIGNED).map(row -> row.getLong("id"), row -> row.getString("route"));
            for (Map.Entry<Long, String> row : routes.entrySet()) {
                session.update(WorkSql.ASSIGN_LANE, lanes.ofUnconfigured(row.getValue()), row.getKey());
            }
            return routes.size();
        });
    }
}
