package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tallygate.callback.Cause;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.WaitReason;

/**
 * Ends the backoff of a route's tasks early, on an operator's request or after an outage, and adds up the money that
 * waits. A retry that is made early does not count against the schedule, so sending tasks to a receiver that is still
 * down cannot exhaust them. Tasks are found along the due index without locks, then updated by primary key under the
 * same conditions.
 */
public final class BackoffStore {
    /**
     * The least wait after an attempt that a plugin (a shop's existing webhook script) may still be working on. A
     * script that first checks whether the order is paid would book a second call too. Only an operator shortens it.
     */
    public static final Duration SCRIPT_WAIT = Duration.ofMinutes(2);

    private static final int CHUNK = 500;
    private static final int SUMMED_MAX = 5_000;

    /** Fewer failures in a row are an outage only if the route stayed without a success for {@link #OUTAGE_LENGTH}. */
    private static final int OUTAGE_FAILURES = 3;

    private static final Duration OUTAGE_LENGTH = Duration.ofMinutes(1);

    private static final String LANE = "lane = (SELECT lane FROM lane WHERE route = ?)";
    private static final String NOT_DUE = "status = {task.pending} AND next_retry_time > UTC_TIMESTAMP(3)";
    private static final String AFTER_FAILURE = "wait_reason = {wait.none} AND retry_count > 0";
    private static final String IN_BACKOFF = NOT_DUE + " AND (" + AFTER_FAILURE + " OR wait_reason = {wait.breaker})";
    private static final String MAY_FOLLOW =
            AFTER_FAILURE + " AND NOT " + ErrorColumns.is("last_error", Cause.RATE_LIMITED);

    /** Tasks that fail again meanwhile are left alone. A time in the future is from before the clock went back. */
    private static final String BACKOFF_IDS = """
        SELECT id
          FROM async_task FORCE INDEX (k_due)
         WHERE %s AND %s AND (updated_at <= ? OR updated_at > UTC_TIMESTAMP(3))
         LIMIT ?
        """.formatted(LANE, IN_BACKOFF);

    private static final MultiRowSql MAKE_DUE = makeDue("UTC_TIMESTAMP(3)");

    private static final MultiRowSql FOLLOW_UP =
            makeDue("""
                IF(%s, LEAST(next_retry_time, GREATEST(UTC_TIMESTAMP(3), updated_at + INTERVAL %d SECOND)), UTC_TIMESTAMP(3))
                """.formatted(ErrorColumns.is("last_error", Cause.MAY_BE_RUNNING), SCRIPT_WAIT.toSeconds()));

    /** For a finished task next_retry_time is when it finished. One without attempts never reached the receiver. */
    private static final String SUCCESS = """
        SELECT next_retry_time
          FROM async_task FORCE INDEX (k_due)
         WHERE %s AND status = {task.success} AND attempts > 0 AND next_retry_time > UTC_TIMESTAMP(3) - INTERVAL 7 DAY
        """.formatted(LANE);

    private static final String LAST_SUCCESS = SUCCESS + " ORDER BY next_retry_time DESC LIMIT 1";
    private static final String SUCCESS_BEFORE =
            SUCCESS + " AND next_retry_time < ? ORDER BY next_retry_time DESC LIMIT 1";
    private static final String SUCCESS_AFTER = SUCCESS + " AND next_retry_time > ? ORDER BY next_retry_time LIMIT 1";

    private static final String FAILURES = """
        SELECT updated_at, retry_count
          FROM (SELECT updated_at, retry_count, wait_reason, last_error, last_error_sentence
                  FROM async_task FORCE INDEX (k_due)
                 WHERE %s AND %s
                 ORDER BY next_retry_time
                 LIMIT 1000) t
         WHERE %s AND updated_at < ?
         ORDER BY updated_at
        """.formatted(LANE, NOT_DUE, MAY_FOLLOW);

    /**
     * The tasks that failed in an outage and may be retried early. A task whose early retry failed has only one attempt
     * since the last success, and keeps to its schedule. Otherwise one that always fails would never run out of
     * retries.
     */
    private static final String FOLLOWERS = """
        SELECT id
          FROM async_task t FORCE INDEX (k_due)
         WHERE %s AND %s AND %s AND updated_at >= ? AND updated_at < ?
           AND (attempts = 1 OR (SELECT COUNT(*) FROM task_attempt a WHERE a.task_id = t.id AND a.ended_at > ?) > 1)
         ORDER BY next_retry_time
         LIMIT ?
        """.formatted(LANE, NOT_DUE, MAY_FOLLOW);

    private static final String AMOUNTS = """
        SELECT %s, id, biz_id, wait_reason, COALESCE(NULLIF(HEX(biz_id), ''), id) AS order_key,
               last_outcome <> {outcome.none} AND wait_reason IN ({wait.none}, {wait.breaker}) AS is_retried
          FROM async_task FORCE INDEX (k_due)
         WHERE %s AND status IN ({task.pending}, {task.processing})
         LIMIT %d
        """.formatted(TaskEffects.COLUMNS, LANE, SUMMED_MAX);

    private static final String REQUEST_PROBE = "UPDATE lane SET retry_requests = retry_requests + 1 WHERE route = ?";

    /**
     * A period in which a route had only failures, between two successes by the database's clock.
     *
     * @param after the last success before it, or the epoch
     */
    public record Outage(String route, Instant after, Instant until) {}

    /**
     * The live money that a route has not delivered yet, in one currency and in minor units.
     *
     * @param incomingMinor payments, and refunds or chargebacks that were reversed
     * @param outgoingMinor refunds, chargebacks and reversed payments
     */
    public record Amount(String currency, long incomingMinor, long outgoingMinor) {
        public Amount plus(long deltaMinor) {
            return new Amount(
                    currency, incomingMinor + Math.max(0, deltaMinor), outgoingMinor + Math.max(0, -deltaMinor));
        }
    }

    /** @param isCapped more tasks wait than were added up */
    public record Waiting(List<Amount> amounts, boolean isCapped) {
        public Waiting {
            amounts = List.copyOf(amounts);
        }
    }

    /** @param orders those with a live delivery that is not held; a task without an order counts as one */
    public record Retried(Waiting money, int orders, String newestOrder, long newestTask) {}

    private record Failure(Instant at, int retries) {}

    private final Transactor transactor;

    public BackoffStore(Transactor transactor) {
        this.transactor = transactor;
    }

    private static MultiRowSql makeDue(String time) {
        return MultiRowSql.of("""
            UPDATE async_task FORCE INDEX (PRIMARY)
               SET retry_count = retry_count - (%s), next_retry_time = %s, updated_at = UTC_TIMESTAMP(3)
             WHERE %s AND id IN ((…))
            """.formatted(AFTER_FAILURE, time, IN_BACKOFF), "?");
    }

    /**
     * Makes the tasks that wait for a retry or for the circuit breaker due now, and has open breakers probe at once.
     * Audited.
     *
     * @return how many
     */
    public int retryNow(String route, Actor actor, String reason) {
        Instant began = transactor.read(
                "database time",
                session -> session.prepare("SELECT UTC_TIMESTAMP(3) AS now").one(row -> row.instant("now")));
        int total = 0;
        for (boolean hasMore = true; hasMore; ) {
            List<Long> ids =
                    transactor.list("tasks in backoff", row -> row.getLong("id"), BACKOFF_IDS, route, began, CHUNK);
            total += transactor.transaction("retry now", session -> {
                int changed = Batches.updateAll(session, MAKE_DUE, ids);
                if (changed > 0) {
                    var entry = new AuditSql.Entry("lane-retry-now", "lane", route, "", "due now: " + changed, reason);
                    AuditSql.write(session, actor, entry);
                }
                return changed;
            });
            hasMore = ids.size() == CHUNK;
        }
        transactor.transaction("request probe", session -> session.update(REQUEST_PROBE, route));
        return total;
    }

    /** When a delivery last succeeded, if within the last few days. */
    public Optional<Instant> lastSuccess(String route) {
        return transactor.read("last success", session -> time(session.prepare(LAST_SUCCESS, route)));
    }

    /**
     * An outage that has ended and left tasks in backoff. It takes the middle, last and first of the waiting tasks'
     * failures, and examines the time between the two successes around each. Isolated failures are no outage.
     */
    public Optional<Outage> endedOutage(String route) {
        return transactor.read("ended outage", session -> {
            Optional<Instant> lastSuccess = time(session.prepare(LAST_SUCCESS, route));
            List<Failure> failures = lastSuccess.isEmpty() ? List.of() : failures(session, route, lastSuccess.get());
            if (failures.isEmpty()) {
                return Optional.empty();
            }
            // Isolated failures before or after an outage must not hide it.
            for (Failure sample : new LinkedHashSet<>(
                    List.of(failures.get(failures.size() / 2), failures.getLast(), failures.getFirst()))) {
                Instant at = sample.at();
                var period = new Outage(
                        route,
                        time(session.prepare(SUCCESS_BEFORE, route, at)).orElse(Instant.EPOCH),
                        time(session.prepare(SUCCESS_AFTER, route, at)).orElse(sample.at()));
                if (isOutage(period, failures) && !followers(session, period, 1).isEmpty()) {
                    return Optional.of(period);
                }
            }
            return Optional.empty();
        });
    }

    private static boolean isOutage(Outage period, List<Failure> failures) {
        List<Failure> within = failures.stream()
                .filter(failure ->
                        !failure.at().isBefore(period.after()) && failure.at().isBefore(period.until()))
                .toList();
        return within.stream().mapToInt(Failure::retries).sum() >= OUTAGE_FAILURES
                || within.stream()
                        .anyMatch(failure -> failure.at().plus(OUTAGE_LENGTH).isBefore(period.until()));
    }

    private static List<Failure> failures(JdbcSession session, String route, Instant before) throws SQLException {
        return session.prepare(FAILURES, route, before)
                .list(row -> new Failure(row.instant("updated_at"), row.getInt("retry_count")));
    }

    /**
     * Makes tasks that failed in the outage due now, unless the receiver asked for the delay with status 429.
     *
     * @return how many; 0 when none is left
     */
    public int followUp(Outage outage, int limit) {
        return transactor.transaction(
                "follow up",
                session -> Batches.updateAll(session, FOLLOW_UP, followers(session, outage, Math.min(limit, CHUNK))));
    }

    private static List<Long> followers(JdbcSession session, Outage outage, int limit) throws SQLException {

        return session.prepare(FOLLOWERS, outage.route(), outage.after(), outage.until(), outage.after(), limit)
                .list(row -> row.getLong("id"));
    }

    /** Adds up the route's pending and running tasks. */
    public Waiting waiting(String route) {
        return addUp(route, false).money();
    }

    /** Adds up those of them that have failed an attempt. */
    public Retried retried(String route) {
        return addUp(route, true);
    }

    /** Like {@link #waiting}, with the number of orders. */
    public Retried pending(String route) {
        return addUp(route, false);
    }

    private Retried addUp(String route, boolean isOnlyRetried) {
        return transactor.read("waiting amounts", session -> {
            Map<String, Amount> sums = new TreeMap<>();
            Set<String> orders = new HashSet<>();
            int tasks = 0;
            long newestId = 0;
            String newest = "";
            try (Row rows = session.prepare(AMOUNTS, route).rows()) {
                for (; rows.next(); tasks++) {
                    if ((isOnlyRetried && !rows.getBoolean("is_retried"))
                            || rows.getInt("wait_reason") == WaitReason.HELD.code()
                            || TaskEffects.isTest(rows)) {
                        continue;
                    }
                    orders.add(rows.getString("order_key"));
                    if (rows.getLong("id") > newestId && !rows.text("biz_id").isEmpty()) {
                        newestId = rows.getLong("id");
                        newest = rows.text("biz_id");
                    }
                    long delta = TaskEffects.deltaMinor(rows);
                    if (delta != 0) {
                        String currency = rows.getString("currency");
                        Amount sum = sums.getOrDefault(currency, new Amount(currency, 0, 0));
                        sums.put(currency, sum.plus(delta));
                    }
                }
            }
            return new Retried(
                    new Waiting(List.copyOf(sums.values()), tasks == SUMMED_MAX), orders.size(), newest, newestId);
        });
    }

    private static Optional<Instant> time(Params query) throws SQLException {
        return query.first(row -> row.instant("next_retry_time"));
    }
}
