package tallygate.gateway.operations;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.NoteColumns;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.store.Corrections;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.store.OperatorUpdates;

/**
 * Stores bulk jobs, which retry failed tasks or replay delivered ones. Planning fixes a job's tasks as rows of
 * {@code bulk_item}. An item goes from waiting to sent when its task is made pending for the ordinary workers, and to
 * done, failed or skipped when that task ends. All progress is committed, so any node can continue a job after a crash.
 */
public final class BulkStore {
    /** Larger jobs need approval. */
    public static final int APPROVAL_THRESHOLD = 100;

    public static final String ANY_RUNNING = "SELECT 1 FROM bulk_job WHERE status = {job.runs}";

    private static final int SENT_TOGETHER = 32;

    private static final String PLAN =
            "INSERT INTO bulk_job (action, selection, cause, requested_by, origin, total) VALUES (?, ?, ?, ?, ?, ?)";
    private static final MultiRowSql ITEMS =
            MultiRowSql.of("INSERT INTO bulk_item (job_id, seq, task_id, lease_epoch) VALUES (…)", "(?, ?, ?, ?)");

    private static final String JOB = """
        SELECT id, cause, requested_by, reason, per_second, canary, status, note, note_sentence, created_at, selection, action, total
          FROM bulk_job
        """;

    private static final String BY_ID = JOB + " WHERE id = ?";
    private static final String LIST = JOB + " ORDER BY id DESC LIMIT ?";
    private static final String IN_FLIGHT =
            "SELECT task_id FROM bulk_item FORCE INDEX (k_state) WHERE job_id = ? AND state = {item.sent}"
                    + " ORDER BY seq LIMIT 10";
    private static final String FIRST_HELD = """
        SELECT t.id FROM bulk_item i STRAIGHT_JOIN async_task t ON t.id = i.task_id
         WHERE i.job_id = ? AND i.state = {item.sent} AND t.status = {task.pending} AND t.wait_reason = {wait.held}
         LIMIT 1
        """;
    /** A task that waits for a retry, for its order or for an operator takes none of the route's concurrency. */
    private static final String UNDER_WAY = """
        SELECT COUNT(*) AS total FROM bulk_item i STRAIGHT_JOIN async_task t ON t.id = i.task_id
         WHERE i.job_id = ? AND i.state = {item.sent} AND t.status IN ({task.pending}, {task.processing}) AND t.retry_count = 0
           AND t.wait_reason NOT IN ({wait.held}, {wait.early})
        """;

    private static final String NEXT_ROUTES = """
        SELECT DISTINCT t.route
          FROM (SELECT task_id FROM bulk_item FORCE INDEX (k_state) WHERE job_id = ? AND state = {item.waiting} ORDER BY seq LIMIT 100) i
          STRAIGHT_JOIN async_task t ON t.id = i.task_id
        """;

    private static final String COUNT = """
        SELECT state, COUNT(*) AS total FROM bulk_item FORCE INDEX (k_state)
         WHERE job_id = ? AND state IN ({item.sent}, {item.failed}, {item.skipped}) AND seq <= ? GROUP BY state
        """;

    private static final String START = """
        UPDATE bulk_job
           SET status = ?, reason = ?, per_second = ?, canary = ?, updated_at = UTC_TIMESTAMP(3)
         WHERE id = ? AND status = {job.planned}
        """;

    private static final String SET_STATUS =
            "UPDATE bulk_job SET status = ?, note = ?, note_sentence = ?, updated_at = UTC_TIMESTAMP(3) WHERE id = ?"
                    + " AND status = ?";

    private static final String LEASABLE = """
        SELECT id
          FROM bulk_job
         WHERE status = {job.runs} AND (lease_owner = ? OR lease_until <= UTC_TIMESTAMP(3))
         ORDER BY id
           FOR UPDATE
        """;

    private static final String LEASE = """
        UPDATE bulk_job SET lease_owner = ?, lease_until = UTC_TIMESTAMP(3) + INTERVAL 30 SECOND WHERE id = ?
        """;

    /** Records the results of requeued tasks. A compensated one was resolved manually meanwhile. */
    private static final String SETTLE = """
        UPDATE bulk_item i
          JOIN async_task t ON t.id = i.task_id
           SET i.state = CASE t.status WHEN {task.success} THEN {item.done} WHEN {task.failed} THEN {item.failed} ELSE {item.skipped} END
         WHERE i.job_id = ? AND i.state = {item.sent} AND t.status IN ({task.success}, {task.failed}, {task.compensated})
        """;

    private static final String RUNNING =
            "SELECT requested_by, origin, reason FROM bulk_job WHERE id = ? AND status = {job.runs} FOR UPDATE";
    /** Without the hint, MariaDB reads all that the job has sent. */
    private static final String NEXT = """
        SELECT seq, task_id, COALESCE(lease_epoch, -1) AS lease_epoch FROM bulk_item FORCE INDEX (k_state)
         WHERE job_id = ? AND state = {item.waiting} ORDER BY seq LIMIT ?
        """;

    /**
     * Locks an item's task if it may still be sent. A bulk retry, marked by an epoch of -1, takes failed tasks only. A
     * replay also takes delivered ones, but none that was attempted again since the planning.
     */
    private static final String LOCK_TASK = """
        SELECT status
          FROM async_task
         WHERE id = ? AND payload IS NOT NULL AND IF(? < 0, status = {task.failed}, status IN ({task.success}, {task.failed}) AND lease_epoch = ?)
           FOR UPDATE
        """;

    private static final String SET_ITEM_STATE =
            "UPDATE bulk_item SET state = ? WHERE job_id = ? AND seq = ? AND state = {item.waiting}";

    /** @param nextRoutes those of the tasks that the job sends next */
    public record Load(int underWay, List<String> nextRoutes) {}

    private final Transactor transactor;

    public BulkStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /**
     * Plans a job for these tasks, in this order.
     *
     * @return the job id
     */
    public long plan(Sentence cause, List<TaskId> tasks, Actor actor) {
        return insert(
                "retry",
                cause,
                tasks.stream().map(id -> new Selected(id, OptionalLong.empty())).toList(),
                actor);
    }

    /** Plans a job that also resends delivered tasks. A task that is attempted again before its turn is skipped. */
    public long planReplay(Sentence cause, List<TaskRow> tasks, Actor actor) {
        boolean hasDelivered = tasks.stream().anyMatch(task -> task.status() == TaskStatus.SUCCESS);
        return insert(
                hasDelivered ? "replay" : "retry",
                cause,
                tasks.stream()
                        .map(task -> new Selected(task.id(), OptionalLong.of(task.leaseEpoch())))
                        .toList(),
                actor);
    }

    private record Selected(TaskId id, OptionalLong epoch) {}

    private long insert(String action, Sentence selection, List<Selected> tasks, Actor actor) {
        String cause = TextColumns.truncate(selection.english(), 1000);
        return transactor.transaction("plan job", session -> {
            session.update(
                    PLAN,
                    action,
                    TextColumns.truncate(selection.encode(), 16_000),
                    cause,
                    actor.name(),
                    actor.origin(),
                    tasks.size());
            long job = session.lastInsertId();
            var seq = new AtomicInteger();
            Batches.update(
                    session,
                    ITEMS,
                    tasks,
                    (to, task) -> to.addAll(job, seq.incrementAndGet(), task.id(), task.epoch()));
            audit(session, actor, "job-plan", job, "tasks=" + tasks.size(), cause);
            return job;
        });
    }

    private static void audit(JdbcSession session, Actor actor, String action, long job, String after, String reason)
            throws SQLException {
        AuditSql.write(session, actor, new AuditSql.Entry(action, "job", Long.toString(job), "", after, reason));
    }

    public Optional<BulkJob> find(long job) {
        return transactor.read(
                "find job",
                session -> read(session, session.prepare(BY_ID, job)).stream().findFirst());
    }

    /** Newest first. */
    public List<BulkJob> list(int limit) {
        return transactor.read("list jobs", session -> read(session, session.prepare(LIST, limit)));
    }

    /**
     * From planned to running, or to waiting for approval.
     *
     * @return false when it is not planned any more
     */
    public boolean start(long job, BulkJob.Plan plan, boolean needsApproval, Actor actor) {
        return transactor.transaction("start job", session -> {
            BulkJob.State to = needsApproval ? BulkJob.State.WAITS_FOR_APPROVAL : BulkJob.State.RUNS;
            String reason = TextColumns.truncate(plan.reason(), 1000);
            boolean isStarted = session.update(START, to.ordinal(), reason, plan.pace(), plan.hasCanary(), job) == 1;
            if (isStarted) {
                audit(session, actor, "job-start", job, "state=" + to, plan.reason());
            }
            return isStarted;
        });
    }

    /**
     * Between running, paused and stopped.
     *
     * @return false when the job is not in the state it is moved from
     */
    public boolean move(long job, BulkJob.State from, BulkJob.State to, Actor actor, Sentence note) {
        return transactor.transaction("change job state", session -> {
            boolean isMoved = session.update(
                            SET_STATUS,
                            to.ordinal(),
                            NoteColumns.text(note),
                            NoteColumns.sentence(note),
                            job,
                            from.ordinal())
                    == 1;
            if (isMoved) {
                audit(session, actor, "job-" + to.name().toLowerCase(Locale.ROOT), job, "state=" + to, note.english());
            }
            return isMoved;
        });
    }

    /** Leases to this node, for 30 seconds, all running jobs that no other live node works on. */
    public List<Long> lease(long owner) {
        return transactor.transaction("lease job", session -> {
            List<Long> jobs = session.prepare(LEASABLE, owner).list(row -> row.getLong("id"));
            for (long job : jobs) {
                session.update(LEASE, owner, job);
            }
            return jobs;
        });
    }

    /** The first ten tasks that the job has sent and is waiting for. */
    public List<TaskId> inFlight(long job) {
        return transactor.list(
                "read in-flight tasks of job", row -> new TaskId(row.getLong("task_id")), IN_FLIGHT, job);
    }

    public Load load(long job) {
        return transactor.read(
                "read load of job",
                session -> new Load(
                        session.prepare(UNDER_WAY, job).one(row -> row.getInt("total")),
                        session.prepare(NEXT_ROUTES, job).list(row -> row.getString("route"))));
    }

    /**
     * Records the results of the tasks sent so far.
     *
     * @return the updated job
     */
    public BulkJob settle(long job) {
        return transactor.transaction("settle job", session -> {
            session.update(SETTLE, job);
            return read(session, session.prepare(BY_ID, job)).getFirst();
        });
    }

    /** The next task of a job. */
    private record Item(int seq, long task, int epoch) {}

    /**
     * Makes the next tasks pending, each in one transaction with its audit entry. Tasks that have changed are skipped.
     */
    public void send(long job, int count) {
        for (int left = count; left > 0; left -= SENT_TOGETHER) {
            int part = Math.min(left, SENT_TOGETHER);
            if (transactor.transaction("send tasks of job", session -> send(session, job, part)) < part) {
                return;
            }
        }
    }

    /** Returns how many items it has taken. The lock on the job keeps others from taking the same. */
    private static int send(JdbcSession session, long job, int count) throws SQLException {
        Optional<Requester> requester = session.prepare(RUNNING, job)
                .first(row -> new Requester(
                        new Actor(row.getString("requested_by"), row.getString("origin")), row.getString("reason")));
        if (requester.isEmpty()) {
            return 0;
        }
        String reason = "job " + job + ": " + requester.get().reason();
        List<Item> items = next(session, job, count);
        for (Item item : items) {
            Optional<TaskStatus> before = session.prepare(LOCK_TASK, item.task(), item.epoch(), item.epoch())
                    .first(row -> TaskStatus.of(row.getInt("status")));
            var task = new TaskId(item.task());
            // A forwarded webhook whose payment was voided or moved since would undo that correction in the shop.
            boolean isSent = before.isPresent()
                    && !Corrections.isOutdatedWebhook(session, task)
                    && OperatorUpdates.reopenAndAudit(
                            session, task, before.get(), requester.get().actor(), reason);
            AdminCodes.BulkItem state = isSent ? AdminCodes.BulkItem.SENT : AdminCodes.BulkItem.SKIPPED;
            session.update(SET_ITEM_STATE, state.ordinal(), job, item.seq());
        }
        return items.size();
    }

    private static List<Item> next(JdbcSession session, long job, int count) throws SQLException {
        return session.prepare(NEXT, job, count)
                .list(row -> new Item(row.getInt("seq"), row.getLong("task_id"), row.getInt("lease_epoch")));
    }

    private record Requester(Actor actor, String reason) {}

    private static List<BulkJob> read(JdbcSession session, Params query) throws SQLException {
        return query.list(row -> new BulkJob(
                row.getLong("id"),
                Sentence.decode(row.getString("selection"), row.getString("cause")),
                row.getString("action").equals("replay"),
                new BulkJob.Plan(
                        row.getString("requested_by"),
                        row.getString("reason"),
                        row.getInt("per_second"),
                        row.getBoolean("canary")),
                BulkJob.State.values()[row.getInt("status")],
                progress(session, row.getLong("id"), row.getInt("total")),
                note(session, row),
                row.instant("created_at")));
    }

    /** The job's stored note, or the held task that keeps a running job from ending its stage. */
    private static Sentence note(JdbcSession session, Row job) throws SQLException {
        Optional<TaskId> held = job.getInt("status") == BulkJob.State.RUNS.ordinal()
                ? session.prepare(FIRST_HELD, job.getLong("id")).first(row -> new TaskId(row.getLong("id")))
                : Optional.empty();
        return held.map(task -> Sentence.of("outcome.job-held", task)).orElse(NoteColumns.read(job, "note"));
    }

    /** Items are taken in their order, so the many that wait or are done need not be counted. */
    private static BulkJob.Progress progress(JdbcSession session, long job, int total) throws SQLException {
        int taken = next(session, job, 1).stream()
                .mapToInt(item -> item.seq() - 1)
                .findFirst()
                .orElse(total);
        // An item that is sent between the two reads must not count as done.
        int[] counts = new int[5];
        session.prepare(COUNT, job, taken).forEach(row -> counts[row.getInt("state")] = row.getInt("total"));
        // The indexes are item states: 1 is sent, 3 failed and 4 skipped.
        return new BulkJob.Progress(
                total - taken, counts[1], taken - counts[1] - counts[3] - counts[4], counts[3], counts[4]);
    }
}
