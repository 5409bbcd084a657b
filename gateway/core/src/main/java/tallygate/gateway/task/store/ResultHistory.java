package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Cause;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.WaitReason;
import tallygate.gateway.task.work.LateResultRule;
import tallygate.gateway.text.ErrorText;

/**
 * Reads a task's attempts and audit log in order to judge a <em>late result</em>: a receiver's asynchronous report,
 * such as a queue consumer's, for which no attempt on this node waits. Each lease of a task has the next epoch.
 */
final class ResultHistory {
    private static final MultiRowSql ATTEMPTS = MultiRowSql.of("""
        SELECT task_id, lease_epoch, outcome, wait_reason, error, error_sentence
          FROM task_attempt
         WHERE task_id IN ((…))
         ORDER BY task_id, lease_epoch
        """, "?");

    /** For a finished task next_retry_time is when it finished. One without attempts never reached the receiver. */
    private static final String LAST_SUCCESS = """
        SELECT TIMESTAMPDIFF(MICROSECOND, next_retry_time, UTC_TIMESTAMP(3)) AS age_micros
          FROM async_task FORCE INDEX (k_due)
         WHERE status = {task.success} AND lane = (SELECT lane FROM lane WHERE route = ?) AND attempts > 0
           AND next_retry_time BETWEEN UTC_TIMESTAMP(3) - INTERVAL 7 DAY AND UTC_TIMESTAMP(3)
         ORDER BY next_retry_time DESC
         LIMIT 1
        """;

    private ResultHistory() {}

    /**
     * Collects the facts by which {@link LateResultRule} decides.
     *
     * @param task a row of {@link WorkSql#LOCK_FOR_RESULTS}
     */
    static LateResultRule rule(JdbcSession session, Row task, Outcome result) throws SQLException {
        TaskId id = new TaskId(task.getLong("id"));
        int epoch = task.getInt("lease_epoch");
        TaskStatus status = TaskStatus.of(task.getInt("status"));
        Map<Integer, Outcome> recorded = new HashMap<>();
        Set<Integer> unsent = new HashSet<>();
        Batches.forEach(session, ATTEMPTS, List.of(id), row -> {
            recorded.put(row.getInt("lease_epoch"), outcome(row));
            if (WaitReason.of(row.getInt("wait_reason")).isBeforeStart()) {
                unsent.add(row.getInt("lease_epoch"));
            }
        });
        int lastSent = epoch;
        while (unsent.contains(lastSent)) {
            lastSent--;
        }
        boolean hasFirstEnded = epoch > 1 || (epoch == 1 && status != TaskStatus.PROCESSING);
        int superseded = lastSuperseded(recorded, TaskStates.restarts(session, id), hasFirstEnded, lastSent);
        boolean isHeld = task.getInt("wait_reason") == WaitReason.HELD.code();
        boolean wasSent = epoch > 0 && task.getInt("attempts") > 0;
        boolean isRepeat = recorded.get(epoch) instanceof Outcome.Unknown last && hasError(result, last.error());
        return new LateResultRule(status, isHeld, epoch, wasSent, superseded, lastSent, isRepeat);
    }

    /**
     * The last epoch whose result no longer counts, or 0. Example: epoch 1 succeeds, an operator has the task resent,
     * and epoch 2 is running. A second report that epoch 1 has succeeded must not complete the resend.
     *
     * @param restarts why the task was ever started anew, as by that resend
     */
    private static int lastSuperseded(
            Map<Integer, Outcome> recorded, List<TaskStates.Restart> restarts, boolean hasFirstEnded, int lastSent) {
        int lastRecordedSuccess = recorded.keySet().stream()
                .filter(each -> recorded.get(each) instanceof Outcome.Done)
                .reduce(0, Math::max);
        // A first attempt leaves a row only if it fails.
        boolean hasFirstSucceeded = hasFirstEnded && !recorded.containsKey(1);
        int lastSuccess = Math.max(lastRecordedSuccess, hasFirstSucceeded && !restarts.isEmpty() ? 1 : 0);
        // The ledger has changed the order or the amount, so only the latest message is sure to have the right ones.
        return restarts.contains(TaskStates.Restart.REOPENED_BY_BOOKING)
                ? Math.max(lastSuccess, lastSent - 1)
                : lastSuccess;
    }

    private static boolean hasError(Outcome result, Sentence stored) {
        return switch (result) {
            case Outcome.Retry retry -> ErrorText.of(retry.error()).english().equals(stored.english());
            case Outcome.Unknown unknown ->
                ErrorText.of(unknown.error()).english().equals(stored.english());
            case Outcome.Done _, Outcome.Park _, Outcome.Permanent _, Outcome.Misconfigured _ -> false;
        };
    }

    /**
     * A result may arrive at another node while this one still waits for it. That node ends the lease, and records the
     * result as an attempt of a later epoch. Returns those results, for the leases that have one.
     */
    static Map<Lease, Outcome> resultsAfter(JdbcSession session, List<Lease> leases) throws SQLException {
        Map<TaskId, Lease> byTask = new HashMap<>();
        leases.forEach(lease -> byTask.put(lease.id(), lease));
        Map<Lease, Outcome> results = new HashMap<>();
        Batches.forEach(session, ATTEMPTS, byTask.keySet(), row -> {
            Lease lease = byTask.get(new TaskId(row.getLong("task_id")));
            if (lease != null && row.getInt("lease_epoch") > lease.epoch()) {
                results.putIfAbsent(lease, outcome(row));
            }
        });
        return results;
    }

    /** Does not tell {@code retry} from {@code unknown}, which say the same about a receiver's health. */
    private static Outcome outcome(Row attempt) throws SQLException {
        Sentence error = ErrorColumns.read(attempt, "error");
        return switch (attempt.getString("outcome")) {
            case "done" -> new Outcome.Done("stored already");
            case "park" -> new Outcome.Park(error, Duration.ZERO);
            default ->
                error.is(Cause.PERMANENT)
                        ? new Outcome.Permanent(error.arguments().getFirst())
                        : new Outcome.Unknown(error);
        };
    }

    /** How long ago any node last had a success on the route, which tells a slow consumer from an absent one. */
    static Optional<Duration> sinceLastSuccess(JdbcSession session, String route) throws SQLException {
        return session.prepare(LAST_SUCCESS, route).first(row -> Duration.ofMillis(row.getLong("age_micros") / 1000));
    }
}
