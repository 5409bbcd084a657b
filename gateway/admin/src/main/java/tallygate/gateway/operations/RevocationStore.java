package tallygate.gateway.operations;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdWindow;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.FollowUp;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.store.OperatorUpdates;

/**
 * Stores the revocations of leaked signing keys, and stops the tasks that may be forged.
 *
 * <p>Each task that the endpoint has received since the leak is marked as a <em>suspect</em>, which is not sent until
 * an operator releases it. Pending suspects are held here; the claim holds the others when they become due.
 * {@link #step} scans by task id, which grows with time, in audited transactions. Since that reaches the newest tasks
 * last, {@link #stopUnfinished} marks the unfinished ones ahead of it.
 */
public final class RevocationStore {
    private static final String LIST = """
        SELECT id, endpoint, key_id, from_at, seen, held, status, asked_by, created_at
          FROM key_revocation
         ORDER BY id DESC
         LIMIT ?
        """;
    private static final String LOCK_NEXT = """
        SELECT id, endpoint, key_id, last_id, created_at, created_at < UTC_TIMESTAMP(3) - INTERVAL 10 SECOND AS may_end,
               GREATEST(from_at, UTC_TIMESTAMP(3) - INTERVAL ? MICROSECOND) AS late_since
          FROM key_revocation
         WHERE status = {revocation.running}
         ORDER BY id
         LIMIT 1
           FOR UPDATE SKIP LOCKED
        """;
    private static final String WINDOW = """
        SELECT COALESCE(MAX(w.id), 0) AS last_id, COUNT(*) AS total, COALESCE(SUM(w.endpoint = ?), 0) AS of_endpoint
          FROM (SELECT id, endpoint FROM async_task WHERE id > ? ORDER BY id LIMIT ?) w
        """;
    /**
     * Selects the endpoint's tasks that are to become suspects. It leaves out what operators have caused: adjustments,
     * corrections, and the entry that is repeated for a reversal. It also leaves out a task that was ended while it was
     * held and not yet booked, which must not turn into a rejected forgery afterwards.
     *
     * <p>A released task is marked again only if an earlier revocation must have marked it: it lies ahead of this
     * revocation's cursor, and has not changed since this revocation began.
     */
    private static final String NEEDS_MARK =
            """
            endpoint = ? AND (suspect IS NULL OR suspect = {suspicion.released} AND id > ? AND updated_at <= CAST(? AS DATETIME(3)))
               AND event_type NOT IN ('%s', '%s')
               AND NOT (status = {task.compensated} AND payment_flags & {flag.awaits_booking} <> 0)
               AND NOT (payment_flags & {flag.follow_up} <> 0 AND event_id LIKE '%%%s')
            """.formatted(AdjustmentTasks.EVENT_TYPE, FollowUp.CORRECTION_TYPE, FollowUp.REPEAT_SUFFIX);

    private static final String SET_MARK =
            "UPDATE async_task FORCE INDEX (PRIMARY) SET suspect = {suspicion.suspect} WHERE " + NEEDS_MARK;

    private static final String MARK = SET_MARK + " AND id > ? AND id <= ?";

    private static final MultiRowSql MARK_EACH = MultiRowSql.of(SET_MARK + " AND id IN ((…))", "?");

    private static final String UNFINISHED = "SELECT id FROM async_task FORCE INDEX (k_due) WHERE " + NEEDS_MARK
            + " AND status IN ({task.pending}, {task.processing}, {task.failed}) AND id > ?";

    private static final String CURSORS =
            "SELECT endpoint, last_id, created_at FROM key_revocation WHERE status = {revocation.running}";

    private static final String KEYS = "SELECT DISTINCT endpoint, key_id FROM key_revocation";

    private static final String RECENT_UNDO = """
        SELECT 1 FROM (SELECT action, decided_at FROM approval ORDER BY id DESC LIMIT 1000) newest
         WHERE action = 'void-undo' AND decided_at > UTC_TIMESTAMP(3) - INTERVAL 10 MINUTE
         LIMIT 1
        """;

    private static final int SUSPECTS_MAX = 10_000;

    private static final String RUNNING = "SELECT endpoint FROM key_revocation WHERE status = {revocation.running}";

    /** A task gets its id before it is committed, so one may appear behind the cursor for about this long. */
    private static final Duration LATE_COMMITS = Duration.ofSeconds(20);

    private static final String ADVANCE_CURSOR =
            "UPDATE key_revocation SET last_id = ?, seen = seen + ?, held = held + ? WHERE id = ?";
    private static final String END = "UPDATE key_revocation SET status = {revocation.done} WHERE id = ?";

    /**
     * A revocation's progress.
     *
     * @param seen tasks checked
     * @param held pending tasks put on hold; the others are held when they become due
     */
    public record Row(
            long id,
            String endpoint,
            String key,
            Instant from,
            long seen,
            long held,
            boolean isDone,
            String askedBy,
            Instant askedAt) {}

    /**
     * What an endpoint's revocations have left for an operator to check.
     *
     * @param tasks those without a verdict, delivered or not; unfinished ones first, and then the newest
     * @param hasMore more tasks than the limit are suspect
     * @param isDone false while a revocation may still find further ones
     */
    public record Suspects(List<TaskRow> tasks, boolean hasMore, List<Saga> sagas, boolean isDone) {}

    /** A saga that may still go forward, and that a suspect has started or paid. */
    public record Saga(String id, String type, String order, TaskId task) {}

    private final Transactor transactor;

    public RevocationStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /** Newest first. */
    public List<Row> list(int limit) {
        return transactor.read(
                "list revocations",
                session -> session.prepare(LIST, limit)
                        .list(row -> new Row(
                                row.getLong("id"),
                                row.getString("endpoint"),
                                row.getString("key_id"),
                                row.instant("from_at"),
                                row.getLong("seen"),
                                row.getLong("held"),
                                row.getInt("status") == AdminCodes.Revocation.DONE.ordinal(),
                                row.getString("asked_by"),
                                row.instant("created_at"))));
    }

    /** The names of the revoked keys, by endpoint. */
    Map<String, List<String>> revokedKeys() {
        return transactor
                .list("find revocations", row -> Map.entry(row.getString("endpoint"), row.getString("key_id")), KEYS)
                .stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** Whether a void may have been undone in the last ten minutes, which leaves a suspect without its verdict. */
    boolean hasRecentUndo() {
        return transactor.read(
                "find undone voids", session -> session.prepare(RECENT_UNDO).exists());
    }

    /** Empty if the endpoint has had no revocation. */
    public Optional<Suspects> suspects(String endpoint) {
        return transactor.read("list suspects", session -> SuspectList.read(session, endpoint, SUSPECTS_MAX));
    }

    private record Window(IdWindow ids, long ofEndpoint) {}

    private record Run(
            long id, String endpoint, String key, long after, Instant began, boolean mayEnd, Instant lateSince) {}

    private record Cursor(String endpoint, long after, String began) {}

    /** The endpoints of the revocations that are not done. */
    public Set<String> runningEndpoints() {
        return Set.copyOf(transactor.list("find running revocations", row -> row.getString("endpoint"), RUNNING));
    }

    /** Marks the unfinished tasks of every running revocation, so that no attempt starts. Reads all unfinished tasks. */
    public void stopUnfinished() {
        List<Cursor> cursors = transactor.list(
                "find running revocations",
                row -> new Cursor(
                        row.getString("endpoint"), row.getLong("last_id"), Params.text(row.instant("created_at"))),
                CURSORS);
        for (Cursor cursor : cursors) {
            List<Long> ids = transactor.list(
                    "find unfinished suspects",
                    row -> row.getLong("id"),
                    UNFINISHED,
                    cursor.endpoint(),
                    cursor.after(),
                    cursor.began(),
                    cursor.after());
            for (List<Long> part : Batches.parts(ids)) {
                transactor.transaction(
                        "mark unfinished suspects",
                        session -> session.prepare(
                                        MARK_EACH.exactly(part.size()),
                                        cursor.endpoint(),
                                        cursor.after(),
                                        cursor.began())
                                .addAll(part.toArray())
                                .update());
            }
        }
    }

    /**
     * Processes the next batch of a running revocation. A row lock serialises nodes.
     *
     * @return false when there is nothing to do
     */
    public boolean step(int rows) {
        return transactor.transaction("hold tasks of a revoked key", session -> {
            Optional<Run> run = session.prepare(LOCK_NEXT, LATE_COMMITS)
                    .first(row -> new Run(
                            row.getLong("id"),
                            row.getString("endpoint"),
                            row.getString("key_id"),
                            row.getLong("last_id"),
                            row.instant("created_at"),
                            row.getBoolean("may_end"),
                            row.instant("late_since")));
            return run.isPresent() && step(session, run.get(), rows);
        });
    }

    /**
     * Keeps running for ten seconds, to catch callbacks that were in flight at the revocation. After that it ends as
     * soon as it has caught up, also while callbacks keep arriving.
     */
    private static boolean step(JdbcSession session, Run run, int rows) throws SQLException {
        Window window = session.prepare(WINDOW, run.endpoint(), run.after(), rows)
                .one(row -> new Window(IdWindow.read(row), row.getLong("of_endpoint")));
        boolean isLast = run.mayEnd() && window.ids().rows() < rows;
        if (window.ids().isEmpty() && !isLast) {
            return false;
        }
        // The last step goes back over the latest ids, for tasks that were committed behind the cursor.
        long after = isLast ? Math.min(run.after(), TaskIds.firstOf(run.lateSince()) - 1) : run.after();
        long last = Math.max(run.after(), window.ids().lastId());
        session.update(MARK, run.endpoint(), run.after(), Params.text(run.began()), after, last);
        int held = OperatorUpdates.holdSuspects(session, run.endpoint(), after, last, run.key());
        session.update(ADVANCE_CURSOR, last, window.ofEndpoint(), held, run.id());
        if (held > 0) {
            String state = held + " tasks with ids " + after + " .. " + last + " are on hold";
            String reason = "key " + run.key() + " is revoked";
            var entry = new AuditSql.Entry("tasks-hold", "endpoint", run.endpoint(), "", state, reason);
            AuditSql.write(session, new Actor("tallygate", "key-revocation " + run.id()), entry);
        }
        return !isLast || session.update(END, run.id()) == 1;
    }
}
