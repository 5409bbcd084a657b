package tallygate.gateway.task.intake;

import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.Reason;

/**
 * Tells the monitors of endpoints when any node last accepted or rejected a webhook. The console's test webhooks and
 * recovered events do not count. Each call reads a bounded number of the latest rows, so ask for long periods only
 * while something is wrong.
 *
 * <p>No index leads to an endpoint's tasks, so the queries read a range of task ids, which are ordered by time.
 */
public final class WebhookHistory {
    /** Stands for every endpoint. */
    public static final String ANY_ENDPOINT = "";

    private static final String TASKS = """
        SELECT id, created_at, endpoint, effect_key, payment_flags, remote_address NOT LIKE 'recovered:%%' AS is_webhook
          FROM (SELECT id, created_at, endpoint, remote_address, event_id, biz_id, effect_key, payment_flags FROM async_task
                 WHERE id >= ? AND id < ? ORDER BY id DESC LIMIT 20000) latest
         WHERE ? IN ('', endpoint) AND remote_address <> '' AND event_id NOT LIKE '%1$s%%' AND biz_id NOT LIKE '%1$s%%'
        """.formatted(EventRouting.TRIAL_PREFIX);

    private static final String LAST_WEBHOOK = """
        SELECT COALESCE(c.last_seen, t.created_at) AS arrived_at
          FROM (%s) t
          LEFT JOIN callback_copy c ON c.task_id = t.id AND c.last_address NOT LIKE 'recovered:%%'
         WHERE t.is_webhook OR c.task_id IS NOT NULL
         ORDER BY arrived_at DESC LIMIT 1
        """.formatted(TASKS);

    /**
     * Counts each payment once, by its effect key without the scope, which on an additional route has the route's name.
     */
    private static final String ARRIVALS = """
        SELECT endpoint, MAX(created_at) AS last_at,
               COUNT(DISTINCT IF(payment_flags & {flag.test} = 0 AND (effect_key LIKE '%%:paid:%%' OR effect_key LIKE '%%:captured:%%'),
                                 SUBSTRING(effect_key, LOCATE(':', effect_key)), NULL)) AS payments
          FROM (%s) t WHERE is_webhook GROUP BY endpoint
        """.formatted(TASKS);

    private static final MultiRowSql STORED = MultiRowSql.of("SELECT id FROM async_task WHERE id IN ((…))", "?");

    private static final String LAST_BEFORE = "SELECT created_at FROM async_task WHERE id < ? ORDER BY id DESC LIMIT 1";

    private static final String HAS_WEBHOOK = "SELECT 1 FROM (" + TASKS + ") t WHERE is_webhook LIMIT 1";

    private static final String FIRST_WEBHOOK =
            "SELECT created_at FROM (" + TASKS + ") t WHERE is_webhook ORDER BY id LIMIT 1";

    private static final String REJECTIONS = """
        SELECT reason, arrived_at
          FROM (SELECT reason, arrived_at, remote_address FROM rejected_callback
                 WHERE endpoint = ? ORDER BY id DESC LIMIT 200) latest
         WHERE arrived_at > CAST(? AS DATETIME(3)) AND remote_address <> ''
        """;

    private static final String ACCEPTED_AGAIN = """
        SELECT 1
          FROM (SELECT reason, result, verified_at FROM rejected_callback
                 WHERE endpoint = ? ORDER BY id DESC LIMIT 1000) latest
         WHERE reason = ? AND result LIKE 'genuine%' AND verified_at >= CAST(? AS DATETIME(3))
         LIMIT 1
        """;

    public record Rejected(Reason reason, Instant at) {}

    /** @param payments the live payments among them, each once */
    public record Arrivals(Instant last, long payments) {}

    private final Transactor transactor;

    public WebhookHistory(Transactor transactor) {
        this.transactor = transactor;
    }

    /** When the last webhook arrived, also a repeated one. Only events that were stored since that time are read. */
    public Optional<Instant> lastWebhook(String endpoint, Instant since) {
        return transactor.first(
                "find last webhook",
                row -> row.instant("arrived_at"),
                LAST_WEBHOOK,
                TaskIds.firstOf(since),
                Long.MAX_VALUE,
                endpoint);
    }

    /** When the first new webhook was stored since that time. */
    public Optional<Instant> firstWebhook(String endpoint, Instant since) {
        return transactor.first(
                "find next webhook",
                row -> row.instant("created_at"),
                FIRST_WEBHOOK,
                TaskIds.firstOf(since),
                Long.MAX_VALUE,
                endpoint);
    }

    /** Whether a new webhook was stored within that time. */
    public boolean hasWebhookBetween(String endpoint, Instant from, Instant until) {
        return transactor.exists(
                "find earlier webhook", HAS_WEBHOOK, TaskIds.firstOf(from), TaskIds.firstOf(until), endpoint);
    }

    /** The latest stored rejections after that time. */
    public List<Rejected> rejections(String endpoint, Instant after) {
        return transactor.list(
                "latest rejections",
                row -> new Rejected(reason(row.getString("reason")), row.instant("arrived_at")),
                REJECTIONS,
                endpoint,
                after);
    }

    /** A newer node may have stored a reason that this one does not know. */
    private static Reason reason(String code) {
        return Stream.of(Reason.values())
                .filter(reason -> reason.code().equals(code))
                .findFirst()
                .orElse(Reason.CONFIG);
    }

    /** Whether a request that was rejected for this reason has been verified again and accepted since that time. */
    public boolean hasAcceptedAgain(String endpoint, String reason, Instant since) {
        return transactor.exists("find reverified request", ACCEPTED_AGAIN, endpoint, reason, since);
    }

    /** By endpoint, the new webhooks that were stored within that time. */
    public Map<String, Arrivals> arrivals(Instant from, Instant until) {
        return transactor.read(
                "count webhooks",
                session -> session.prepare(ARRIVALS, TaskIds.firstOf(from), TaskIds.firstOf(until), ANY_ENDPOINT)
                        .map(
                                row -> row.getString("endpoint"),
                                row -> new Arrivals(row.instant("last_at"), row.getLong("payments"))));
    }

    /** Those of the tasks that are not stored. */
    public Set<TaskId> missing(Collection<TaskId> tasks) {
        Set<TaskId> missing = new HashSet<>(tasks);
        transactor
                .read(
                        "find acknowledged tasks",
                        session -> Batches.list(session, STORED, tasks, row -> new TaskId(row.getLong("id"))))
                .forEach(missing::remove);
        return missing;
    }

    /** When the last task before this one was received. */
    public Optional<Instant> lastBefore(TaskId task) {
        return transactor.first("find earlier task", row -> row.instant("created_at"), LAST_BEFORE, task);
    }
}
