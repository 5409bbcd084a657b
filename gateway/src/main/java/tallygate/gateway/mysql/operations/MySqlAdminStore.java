package tallygate.gateway.mysql.operations;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditRow;
import tallygate.gateway.mysql.audit.AuditSql;
import tallygate.gateway.mysql.encryption.BatchRequests;
import tallygate.gateway.mysql.encryption.PayloadCipher;
import tallygate.gateway.mysql.encryption.PayloadRows;
import tallygate.gateway.mysql.encryption.PaymentColumns;
import tallygate.gateway.mysql.encryption.UnreadableException;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.mysql.task.AdminSql;
import tallygate.gateway.mysql.task.LaneIds;
import tallygate.gateway.mysql.task.ProbeScheduler;
import tallygate.gateway.mysql.task.TaskRows;
import tallygate.gateway.task.AdminStore;
import tallygate.gateway.task.ChangeResult;
import tallygate.gateway.task.DuplicateCount;
import tallygate.gateway.task.StateChange;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskCounts;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskQuery;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;

/** Reads tasks and applies manual changes, each in one transaction with its audit entry. */
public final class MySqlAdminStore implements AdminStore {
    private static final List<TaskStatus> COUNTED =
            List.of(TaskStatus.PENDING, TaskStatus.PROCESSING, TaskStatus.FAILED);

    private final Transactor transactor;
    private final PayloadCipher cipher;

    public MySqlAdminStore(Transactor transactor, PayloadCipher cipher) {
        this.cipher = cipher;
        this.transactor = transactor;
    }

    @Override
    public Optional<TaskRow> find(TaskId id) {
        return transactor.run("find task", Transactor.Mode.READ, session -> find(session, id));
    }

    @Override
    public Optional<DuplicateCount> copies(TaskId id) {
        return transactor.run(
                "count duplicates of task", Transactor.Mode.READ, session -> Timeline.duplicates(session, id));
    }

    private static Optional<TaskRow> find(JdbcSession session, TaskId id) throws SQLException {
        return TaskRows.one(session.prepare(AdminSql.FIND).add(id.value()));
    }

    @Override
    public Optional<TaskContent> content(TaskId id) {
        return transactor.run("task content", Transactor.Mode.READ, session -> content(session, id, cipher));
    }

    /** @throws StoreException REFUSED if it cannot be decrypted */
    public static Optional<TaskContent> content(JdbcSession session, TaskId id, PayloadCipher cipher)
            throws SQLException {
        try (ResultSet rows = session.prepare(AdminSql.CONTENT).add(id.value()).query()) {
            if (!rows.next()) {
                return Optional.empty();
            }
            PayloadRows.RowBinding at = PayloadRows.RowBinding.read(rows, id.value(), 9);
            TaskContent own = PayloadRows.content(rows, 1, at, cipher);
            return Optional.of(new BatchRequests(session, cipher).restore(own, PaymentColumns.read(rows, 15)));
        } catch (UnreadableException e) {
            throw new StoreException(StoreException.Kind.REFUSED, "task " + id + ": " + e.getMessage());
        }
    }

    @Override
    public List<TaskRow> list(TaskQuery query) {
        return transactor.run(
                "list tasks", Transactor.Mode.READ, session -> list(session, query, TaskFilter.of(query)));
    }

    private static List<TaskRow> list(JdbcSession session, TaskQuery query, TaskFilter filter) throws SQLException {
        Params params = session.prepare(AdminSql.list(filter.conditions()));
        filter.bind(params);
        return TaskRows.read(params.add(query.limit()));
    }

    @Override
    public ScanResult scan(TaskQuery query) {
        return transactor.run("list tasks", Transactor.Mode.READ, session -> {
            TaskFilter filter = TaskFilter.of(query);
            if (query.eventId().isPresent()) {
                filter.ofSources(sources(session));
            }
            Optional<TaskId> end = query.isUnindexed() ? end(session, query) : Optional.empty();
            end.ifPresent(filter::downTo);
            return new ScanResult(list(session, query, filter), end);
        });
    }

    /** Lists the accounts, which prefix the event id index. There are a few dozen at most. */
    private static List<byte[]> sources(JdbcSession session) throws SQLException {
        List<byte[]> sources = new ArrayList<>();
        byte @Nullable [] last = new byte[0];
        while (last != null) {
            try (ResultSet row = session.prepare(AdminSql.NEXT_SOURCE).add(last).query()) {
                last = row.next() ? row.getBytes(1) : null;
            }
            if (last != null) {
                sources.add(last);
            }
        }
        return sources;
    }

    private static Optional<TaskId> end(JdbcSession session, TaskQuery query) throws SQLException {
        Params params = session.prepare(OperationsSql.END_BY_ARRIVAL)
                .add(TaskFilter.before(query))
                .add(query.from().map(TaskIds::firstOf).orElse(0L))
                .add(OperationsSql.MAX_SCAN_BY_ARRIVAL);
        try (ResultSet row = params.query()) {
            return row.next() ? Optional.of(new TaskId(row.getLong(1))) : Optional.empty();
        }
    }

    @Override
    public ChangeResult change(StateChange change) {
        return transactor.run("change task", Transactor.Mode.TRANSACTION, session -> {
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
            int changed = session.prepare(AdminSql.CHANGE)
                    .add(change.to().code())
                    .add(change.to().code())
                    .add(change.task().value())
                    .add(change.from().code())
                    .update();
            return auditChange(
                    session, changed, change.task(), seen.get(), change.actor(), change.action(), change.reason());
        });
    }

    @Override
    public ChangeResult release(TaskId id, Actor actor, String reason) {
        return transactor.run("release task", Transactor.Mode.TRANSACTION, session -> {
            Optional<LockedState> seen = lock(session, id);
            if (seen.isEmpty()) {
                return new ChangeResult.Missing();
            }
            if (seen.get().status() != TaskStatus.PENDING || seen.get().waitReason() != WaitReason.HELD) {
                return new ChangeResult.Stale(find(session, id).orElseThrow());
            }
            if (isSuspect(session, id)) {
                return new ChangeResult.NeedsApproval(find(session, id).orElseThrow());
            }
            int changed = session.prepare(AdminSql.RELEASE).add(id.value()).update();
            return auditChange(session, changed, id, seen.get(), actor, "task-release", reason);
        });
    }

    private static boolean isSuspect(JdbcSession session, TaskId id) throws SQLException {
        try (ResultSet row = session.prepare(AdminSql.SUSPECT).add(id.value()).query()) {
            return row.next();
        }
    }

    /** The state under the row lock. */
    private record LockedState(TaskStatus status, int retryCount, WaitReason waitReason, boolean isEmptied) {
        String line() {
            return TaskRow.stateLine(status, retryCount, waitReason);
        }
    }

    private static Optional<LockedState> lock(JdbcSession session, TaskId id) throws SQLException {
        try (ResultSet rows =
                session.prepare(AdminSql.FIND_LOCKED).add(id.value()).query()) {
            return rows.next()
                    ? Optional.of(new LockedState(
                            TaskStatus.of(rows.getInt(1)),
                            rows.getInt(2),
                            WaitReason.of(rows.getInt(3)),
                            rows.getBoolean(4)))
                    : Optional.empty();
        }
    }

    private static ChangeResult auditChange(
            JdbcSession session, int changed, TaskId id, LockedState before, Actor actor, String action, String reason)
            throws SQLException {
        if (changed != 1) {
            throw new IllegalStateException(changed + " rows of task " + id + " changed under its lock, rolled back");
        }
        TaskRow after = find(session, id).orElseThrow();
        String line = TaskRow.stateLine(after.status(), after.retryCount(), after.waitReason());
        AuditSql.write(session, actor, new AuditSql.Entry(action, "task", id.toString(), before.line(), line, reason));
        return new ChangeResult.Made(after);
    }

    @Override
    public void audit(Actor actor, String action, String objectType, String objectId, String reason) {
        transactor.run("audit", Transactor.Mode.TRANSACTION, session -> {
            AuditSql.write(session, actor, new AuditSql.Entry(action, objectType, objectId, "", "", reason));
            return true;
        });
    }

    @Override
    public List<AuditRow> auditLog(long before, int limit) {
        return transactor.run(
                "audit log",
                Transactor.Mode.READ,
                session -> auditRows(session.prepare(AuditSql.LIST).add(before).add(limit)));
    }

    static List<AuditRow> auditRows(Params query) throws SQLException {
        List<AuditRow> log = new ArrayList<>();
        try (ResultSet rows = query.query()) {
            while (rows.next()) {
                log.add(new AuditRow(
                        rows.getLong(1),
                        Params.instant(rows, 2),
                        new Actor(rows.getString(3), rows.getString(4)),
                        rows.getString(5),
                        rows.getString(6),
                        rows.getString(7),
                        rows.getString(8),
                        rows.getString(9),
                        rows.getString(10),
                        rows.getBoolean(11)));
            }
        }
        return log;
    }

    @Override
    public TaskCounts counts() {
        return transactor.run("count tasks", Transactor.Mode.READ, session -> {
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
    static int depth(JdbcSession session, TaskStatus status, int lane, int limit) throws SQLException {
        try (ResultSet beyond = session.prepare(AdminSql.BEYOND)
                .add(status.code())
                .add(lane)
                .add(limit)
                .query()) {
            if (beyond.next()) {
                return limit + 1;
            }
        }
        try (ResultSet rows =
                session.prepare(AdminSql.COUNT).add(status.code()).add(lane).query()) {
            rows.next();
            return rows.getInt(1);
        }
    }

    private static Optional<TaskCounts.Age> oldestDue(JdbcSession session, LaneIds.Lane lane) throws SQLException {
        try (ResultSet rows =
                session.prepare(AdminSql.OLDEST_DUE).add(lane.number()).query()) {
            return rows.next()
                    ? Optional.of(new TaskCounts.Age(lane.route(), Duration.ofMillis(rows.getLong(1) / 1000)))
                    : Optional.empty();
        }
    }
}
