package tallygate.gateway.operations;

import java.sql.SQLException;
import java.util.Optional;
import tallygate.callback.Cause;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.encryption.AttemptResponses;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.TaskId;

/**
 * Reads what the API must know before it accepts the shop's report of a task's result: whether the shop submitted the
 * task itself, and whether it was ever sent. The shop's token must not end a provider's payment that no receiver has
 * seen. It also audits the reported results.
 */
public final class ShopStore {
    /**
     * True for a task that the shop has made. A task imported from a previous system has no provider either, but may
     * well be a provider's webhook. It is recognised by having no digest and being no newer than the import.
     */
    private static final String IS_SUBMITTED = """
        t.provider = '' AND t.endpoint = '' AND t.effect_key IS NULL
        AND (t.content_digest <> ''
             OR NOT EXISTS (SELECT 1 FROM task_import_mark m WHERE m.source = t.source AND m.newest_at >= t.created_at))
        """;

    private static final String RESULTS =
            "SELECT 1 FROM audit_log WHERE object_type = 'task' AND object_id = ? AND action = 'task-result'";

    /**
     * Reads an {@link Unfinished}. A task counts as sent if it is running, has an unknown outcome, or has an attempt
     * that the receiver answered. It also does if it has more attempts than rows of {@code task_attempt}: an attempt
     * leaves no row while it runs, if its node dies, if it is the first and succeeds, or if a reported result replaces
     * it. The row of such a result looks like that of a refused connection, so its audit entry is read instead.
     */
    private static final String UNFINISHED =
            """
            SELECT t.route, t.wait_reason = {wait.held} AS is_held, (%s) AS is_submitted,
                   t.status IN ({task.failed}, {task.compensated}) AS is_given_up,
                   t.status = {task.processing} OR t.last_outcome = {outcome.unknown} OR t.status_url IS NOT NULL
                   OR t.attempts > (SELECT COUNT(*) FROM task_attempt a WHERE a.task_id = t.id)
                   OR t.attempts > 0 AND EXISTS (
                      SELECT 1 FROM task_attempt a
                       WHERE a.task_id = t.id
                         AND (a.last_outcome = {outcome.unknown} OR a.outcome = 'done' OR a.refusal_status > 0 OR %s))
                   OR EXISTS (%s AND before_state = 'sent') AS was_sent
              FROM async_task t
             WHERE t.id = ? AND t.status <> {task.success} AND (t.status <> {task.compensated} OR t.payment_flags & {flag.ignored} = 0)
            """.formatted(IS_SUBMITTED, ErrorColumns.is("a.error", Cause.TOO_EARLY), RESULTS);

    private static final String REPORTED = RESULTS + " AND actor = ? AND reason = ?";
    private static final String SUBMITTED =
            "SELECT 1 FROM async_task t WHERE t.source = ? AND t.event_id = ? AND " + IS_SUBMITTED;

    /**
     * A task that has not succeeded.
     *
     * @param isSubmitted the shop made it, through the API or by an INSERT
     * @param wasSent an attempt is running, got a response or has an unknown outcome; it need not be the latest
     * @param isGivenUp it has failed, or was resolved or cancelled
     */
    public record Unfinished(String route, boolean isSubmitted, boolean wasSent, boolean isHeld, boolean isGivenUp) {}

    private final Transactor transactor;
    private final AttemptResponses responses;

    public ShopStore(Transactor transactor, AttemptResponses responses) {
        this.transactor = transactor;
        this.responses = responses;
    }

    public Optional<Unfinished> unfinished(long task) {
        return transactor.read("find reported task", session -> {
            Optional<Unfinished> found = session.prepare(UNFINISHED, Long.toString(task), task)
                    .first(row -> new Unfinished(
                            row.getString("route"),
                            row.getBoolean("is_submitted"),
                            row.getBoolean("was_sent"),
                            row.getBoolean("is_held"),
                            row.getBoolean("is_given_up")));
            return found.isPresent() && !found.get().wasSent() && gotResponse(session, task)
                    ? found.map(
                            one -> new Unfinished(one.route(), one.isSubmitted(), true, one.isHeld(), one.isGivenUp()))
                    : found;
        });
    }

    /** Only the stored response tells a 503 from a refused connection. */
    private boolean gotResponse(JdbcSession session, long task) throws SQLException {
        return responses.read(session, new TaskId(task)).values().stream().anyMatch(call -> call.status() != 0);
    }

    /** Audits a result that is about to be applied, so that none takes effect without its author. */
    public void recordResult(long task, boolean wasSent, Actor actor, String outcome) {
        var entry = new AuditSql.Entry("task-result", "task", Long.toString(task), wasSent ? "sent" : "", "", outcome);
        transactor.autocommit("audit result", session -> {
            AuditSql.write(session, actor, entry);
            return entry;
        });
    }

    public boolean hasReported(long task, Actor actor, String outcome) {
        return transactor.exists("find result", REPORTED, Long.toString(task), actor.name(), outcome);
    }

    /** Whether the shop has submitted a task with this identity. */
    public boolean isSubmitted(DedupKey key) {
        return transactor.exists(
                "find submitted task", SUBMITTED, IdColumns.column(key.source()), IdColumns.column(key.eventId()));
    }
}
