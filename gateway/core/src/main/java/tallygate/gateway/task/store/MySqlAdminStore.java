package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditRow;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskEvent;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.admin.ChangeResult;
import tallygate.gateway.task.admin.DuplicateCount;
import tallygate.gateway.task.admin.StateChange;
import tallygate.gateway.task.admin.TaskCounts;
import tallygate.gateway.task.admin.TaskQuery;
import tallygate.gateway.task.intake.AccountStore;

/** Reads tasks and applies manual changes, each in one transaction with its audit entry. */
public final class MySqlAdminStore implements AdminStore {
    private static final int NEAR_SCAN_FACTOR = 2;

    private static final List<TaskStatus> COUNTED =
            List.of(TaskStatus.PENDING, TaskStatus.PROCESSING, TaskStatus.FAILED);

    /** Runs under the lock of a held task that an operator wants to release. */
    @FunctionalInterface
    public interface ReleaseCheck {
        boolean needsApproval(JdbcSession session, TaskId task) throws SQLException;
    }

    private static final String RELEASED_UNSENT = "task-shop-has-it";

    private final Transactor transactor;
    private final PayloadCipher cipher;
    private final ReleaseCheck releaseCheck;

    public MySqlAdminStore(Transactor transactor, PayloadCipher cipher, ReleaseCheck releaseCheck) {
        this.releaseCheck = releaseCheck;
        this.cipher = cipher;
        this.transactor = transactor;
    }

    @Override
    public Optional<TaskRow> find(TaskId id) {
        return transactor.read("find task", session -> find(session, id));
    }

    @Override
    public Optional<DuplicateCount> copies(TaskId id) {
        return transactor.read("count duplicates of task", session -> duplicates(session, id));
    }

    public static Optional<DuplicateCount> duplicates(JdbcSession session, TaskId task) throws SQLException {
        return session.prepare(AdminSql.DUPLICATES_OF, task)
                .first(row -> new DuplicateCount(
                        row.getLong("copies"),
                        row.instant("first_seen"),
                        row.instant("last_seen"),
                        row.text("last_address")));
    }

    private static Optional<TaskRow> find(JdbcSession session, TaskId id) throws SQLException {
        return TaskRows.one(session.prepare(AdminSql.FIND, id));
    }

    @Override
    public Map<TaskId, TaskContent> contents(List<TaskId> ids) {
        return transactor.read("task content", session -> TaskRows.contents(session, ids, cipher));
    }

    @Override
    public List<TaskRow> list(TaskQuery query) {
        return transactor.read("list tasks", session -> list(session, query, TaskFilter.of(query)));
    }

    private static List<TaskRow> list(JdbcSession session, TaskQuery query, TaskFilter filter) throws SQLException {
        return TaskRows.read(session.prepare(
                        AdminSql.list(filter.conditions()), filter.values().toArray())
                .add(query.limit()));
    }

    @Override
    public ScanResult scan(TaskQuery query) {
        return transactor.read("list tasks", session -> {
            // Finding where a scan ends costs as much as the scan, so a short one comes first.
            ScanResult near = scan(session, query, NEAR_SCAN_FACTOR * query.limit());
            return near.end().isEmpty() || near.tasks().size() == query.limit()
                    ? near
                    : scan(session, query, AdminSql.MAX_SCAN_BY_ARRIVAL);
        });
    }

    private static ScanResult scan(JdbcSession session, TaskQuery query, int rows) throws SQLException {
        TaskFilter filter = TaskFilter.of(query);
        if (query.eventId().isPresent()) {
            filter.ofSources(AccountStore.sources(session));
        }
        Optional<TaskId> end = query.isUnindexed() ? end(session, query, rows) : Optional.empty();
        end.ifPresent(filter::downTo);
        return new ScanResult(list(session, query, filter), end);
    }

    private static Optional<TaskId> end(JdbcSession session, TaskQuery query, int rows) throws SQLException {
        Params params = session.prepare(
                AdminSql.END_BY_ARRIVAL,
                TaskFilter.before(query),
                query.from().map(TaskIds::firstOf).orElse(0L),
                rows);
        return params.first(row -> new TaskId(row.getLong("id")));
    }

    @Override
    public ChangeResult change(StateChange change) {
        return transactor.transaction("change task", session -> {
            Optional<LockedState> seen = lock(session, change.task());
            if (seen.isEmpty()) {
                return new ChangeResult.Missing();
            }
            if (seen.get().status() != change.from()) {
                return new ChangeResult.Stale(find(session, change.task()).orElseThrow());
            }
            boolean isSettling = change.from() == TaskStatus.FAILED && change.to() == TaskStatus.COMPENSATED;
            if (isSettling && ProbeScheduler.isPending(session, change.task())) {
                return new ChangeResult.ProbePending(
                        find(session, change.task()).orElseThrow());
            }
            if (change.to() == TaskStatus.PENDING && seen.get().isEmptied()) {
                return new ChangeResult.Emptied(find(session, change.task()).orElseThrow());
            }
            // COMPENSATED means that the operator ends the task. A genuine held event is then booked, but not sent.
            if (change.to() == TaskStatus.COMPENSATED && seen.get().waitReason() == WaitReason.HELD) {
                TaskRow held = find(session, change.task()).orElseThrow();
                if (held.isHeldThoughGenuine() && !releaseCheck.needsApproval(session, held.id())) {
                    if (held.isCopyHeldForShop()) {
                        return releaseUnsent(session, releaseCheck, held.id(), change.actor(), change.reason());
                    }
                    // Ending it while held would keep its money out of the ledger.
                    OperatorUpdates.release(session, held.id());
                }
            }
            if (change.to() == TaskStatus.COMPENSATED
                    && OperatorUpdates.endResend(session, change.task(), change.from())) {
                return auditChange(
                        session, true, change.task(), seen.get(), change.actor(), "task-resend-end", change.reason());
            }
            boolean changed = change.to() == TaskStatus.PENDING
                    ? OperatorUpdates.reopen(session, change.task(), change.from())
                    : OperatorUpdates.resolve(session, change.task(), change.from());
            return auditChange(
                    session, changed, change.task(), seen.get(), change.actor(), change.action(), change.reason());
        });
    }

    @Override
    public ChangeResult release(TaskId id, Actor actor, Sentence reason) {
        return transactor.transaction("release task", session -> {
            Optional<LockedState> seen = lock(session, id);
            if (seen.isEmpty()) {
                return new ChangeResult.Missing();
            }
            TaskRow task = find(session, id).orElseThrow();
            if (task.allows(TaskEvent.RELEASE_SUSPECT) || (task.isHeld() && releaseCheck.needsApproval(session, id))) {
                return new ChangeResult.NeedsApproval(task);
            }
            if (!task.allows(TaskEvent.RELEASE)) {
                return new ChangeResult.Stale(task);
            }
            boolean changed = OperatorUpdates.release(session, id);
            return auditChange(session, changed, id, seen.get(), actor, "task-release", reason);
        });
    }

    @Override
    public ChangeResult releaseUnsent(TaskId id, Actor actor, Sentence reason) {
        return transactor.transaction(
                "release copy unsent", session -> releaseUnsent(session, releaseCheck, id, actor, reason));
    }

    /** Inside the caller's transaction. */
    public static ChangeResult releaseUnsent(
            JdbcSession session, ReleaseCheck releaseCheck, TaskId id, Actor actor, Sentence reason)
            throws SQLException {
        Optional<LockedState> seen = lock(session, id);
        if (seen.isEmpty()) {
            return new ChangeResult.Missing();
        }
        TaskRow task = find(session, id).orElseThrow();
        if (!task.isCopyHeldForShop() || releaseCheck.needsApproval(session, id)) {
            return new ChangeResult.Stale(task);
        }
        boolean changed = OperatorUpdates.releaseUnsent(session, id);
        return auditChange(session, changed, id, seen.get(), actor, RELEASED_UNSENT, reason);
    }

    /** By the audit log, which outlives the task. */
    public static boolean wasReleasedUnsentBy(JdbcSession session, TaskId id, Actor actor) throws SQLException {
        return session.prepare(AdminSql.COUNT_ACTIONS, id.toString(), RELEASED_UNSENT, actor.name())
                        .number()
                > 0;
    }

    /** The state under the row lock. */
    private record LockedState(TaskStatus status, int retryCount, WaitReason waitReason, boolean isEmptied) {
        String line() {
            return TaskRow.stateLine(status, retryCount, waitReason);
        }
    }

    private static Optional<LockedState> lock(JdbcSession session, TaskId id) throws SQLException {
        return session.prepare(AdminSql.FIND_LOCKED, id)
                .first(row -> new LockedState(
                        TaskStatus.of(row.getInt("status")),
                        row.getInt("retry_count"),
                        WaitReason.of(row.getInt("wait_reason")),
                        row.getBoolean("is_emptied")));
    }

    private static ChangeResult auditChange(
            JdbcSession session,
            boolean changed,
            TaskId id,
            LockedState before,
            Actor actor,
            String action,
            Sentence reason)
            throws SQLException {
        if (!changed) {
            throw new IllegalStateException("task " + id + " changed under its lock, rolled back");
        }
        TaskRow after = find(session, id).orElseThrow();
        String line = TaskRow.stateLine(after.status(), after.retryCount(), after.waitReason());
        AuditSql.write(session, actor, new AuditSql.Entry(action, "task", id.toString(), before.line(), line, reason));
        return new ChangeResult.Made(after);
    }

    @Override
    public void audit(Actor actor, String action, String objectType, String objectId, String reason) {
        transactor.transaction("audit", session -> {
            AuditSql.write(session, actor, new AuditSql.Entry(action, objectType, objectId, "", "", reason));
            return true;
        });
    }

    @Override
    public List<AuditRow> auditLog(long before, int limit) {
        return transactor.list("audit log", MySqlAdminStore::auditRow, AdminSql.AUDIT.formatted(""), before, limit);
    }

    public static AuditRow auditRow(Row row) throws SQLException {
        return new AuditRow(
                row.getLong("id"),
                row.instant("at"),
                new Actor(row.getString("actor"), row.getString("origin")),
                row.getString("action"),
                row.getString("object_type"),
                row.getString("object_id"),
                row.getString("before_state"),
                row.getString("after_state"),
                row.getString("reason"),
                row.getBoolean("is_chained"));
    }

    @Override
    public TaskCounts counts() {
        return transactor.read("count tasks", session -> {
            List<TaskCounts.Count> counts = new ArrayList<>();
            List<TaskCounts.Age> ages = new ArrayList<>();
            List<LaneIds.Lane> lanes = new ArrayList<>(LaneIds.all(session));
            lanes.add(new LaneIds.Lane(0, TaskCounts.UNASSIGNED));
            lanes.add(new LaneIds.Lane(LaneIds.OTHER, TaskCounts.TOO_MANY_ROUTES));
            lanes.add(new LaneIds.Lane(LaneIds.BOOKING, TaskCounts.BOOKING));
            for (LaneIds.Lane lane : lanes) {
                for (TaskStatus status : COUNTED) {
                    count(session, lane, status).ifPresent(counts::add);
                }
                oldestDue(session, lane).ifPresent(ages::add);
            }
            return new TaskCounts(counts, ages);
        });
    }

    private static Optional<TaskCounts.Count> count(JdbcSession session, LaneIds.Lane lane, TaskStatus status)
            throws SQLException {
        int found = depth(session, status, lane.number(), TaskCounts.COUNT_MAX);
        boolean isCapped = found > TaskCounts.COUNT_MAX;
        return found == 0
                ? Optional.empty()
                : Optional.of(
                        new TaskCounts.Count(lane.route(), status, isCapped ? TaskCounts.COUNT_MAX : found, isCapped));
    }

    /** Tasks of one lane and state; one more than the limit stands for any number above it. */
    public static int depth(JdbcSession session, TaskStatus status, int lane, int limit) throws SQLException {
        // Most lanes are empty in most states, which one statement can tell.
        if (!session.prepare(AdminSql.BEYOND, status.code(), lane, 0).exists()) {
            return 0;
        }
        if (session.prepare(AdminSql.BEYOND, status.code(), lane, limit).exists()) {
            return limit + 1;
        }
        return (int) session.prepare(AdminSql.COUNT, status.code(), lane).number();
    }

    private static Optional<TaskCounts.Age> oldestDue(JdbcSession session, LaneIds.Lane lane) throws SQLException {
        return session.prepare(AdminSql.OLDEST_DUE, lane.number())
                .first(row ->
                        new TaskCounts.Age(lane.route(), Duration.ofMillis(row.getLong("overdue_micros") / 1000)));
    }
}
