package tallygate.gateway.probe;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.store.AdminSql;
import tallygate.gateway.task.store.ProbeSql;
import tallygate.gateway.task.store.TaskRows;
import tallygate.gateway.task.work.ProbeParameter;
import tallygate.gateway.task.work.ProbeStore;

/**
 * The SQL of {@link OrderProbes}, which runs a configured <em>query</em> on a shop's database to ask whether a
 * payment's order is paid. Every method may throw {@link StoreException}.
 *
 * <p>A <em>probe</em> is one such question about a task, and a row of {@code task_probe}. There {@code asked} counts
 * the noes, and {@code answered_at} is the latest one. Table {@code probe_query} records how far each query can be
 * trusted: its noes are reported only once it has said yes to some order. A yes is <em>unclear</em> if not every row
 * gave true, 1 or a Unix time.
 */
public final class OrderProbeStore {
    private static final String DUE = """
        SELECT task_id, cause, asked, detail, detail_sentence FROM task_probe
         WHERE route = ? AND answer = {answer.open} AND due_at <= UTC_TIMESTAMP(3)
         ORDER BY due_at LIMIT ? FOR UPDATE SKIP LOCKED
        """;
    private static final MultiRowSql CLAIM = MultiRowSql.of(
            "UPDATE task_probe SET due_at = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND WHERE task_id IN ((…))", "?");
    static final MultiRowSql FORGET = MultiRowSql.of("DELETE FROM task_probe WHERE task_id IN ((…))", "?");
    private static final String END = """
        UPDATE task_probe SET answer = ?, asked = asked + ?, answered_at = UTC_TIMESTAMP(3)
         WHERE task_id = ? AND cause <> {cause.done}
        """;

    /** What {@code detail} says after a no, for an order's timeline. */
    private static final String UNPAID = "outcome.unpaid";

    /** The same, followed by the shop's response if the payment was delivered. */
    private static final String UNPAID_AFTER = "outcome.unpaid-after";

    private static final String NO = """
        UPDATE task_probe
           SET detail = ?, detail_sentence = ?, asked = asked + 1,
               answered_at = UTC_TIMESTAMP(3), due_at = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE task_id = ? AND answer = {answer.open}
        """;
    private static final String ASK_AGAIN = """
        UPDATE task_probe SET due_at = UTC_TIMESTAMP(3), answered_at = NULL
         WHERE route = ? AND answer = {answer.open} AND answered_at IS NOT NULL
        """;

    private static final MultiRowSql NETS = MultiRowSql.of("""
        SELECT order_id, account, currency, SUM(delta_minor) AS net FROM ledger_entry
         WHERE order_id IN ((…)) AND NOT is_test GROUP BY order_id, account, currency
        """, "?");
    /** All payments without an order share the empty one, so the time bounds the scan. */
    private static final String PAYMENT_NET = """
        SELECT SUM(delta_minor) AS net FROM ledger_entry FORCE INDEX (k_order)
         WHERE order_id = ? AND occurred_at >= ? AND payment_id = ? AND account = ? AND currency = ? AND NOT is_test
        HAVING MAX(kind IN ('paid', 'captured'))
        """;

    /** Providers retry a webhook for less than this. */
    private static final Duration WEBHOOK_DELAY_MAX = Duration.ofDays(7);

    private static final String KEEP = """
        UPDATE task_probe SET answered_at = UTC_TIMESTAMP(3), due_at = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE task_id = ? AND answer = {answer.open}
        """;

    private static final String UNCLEAR = "UPDATE probe_query SET is_unclear = TRUE WHERE route = ? AND digest = ?";

    private static final MultiRowSql MISSING = MultiRowSql.of("""
        SELECT reference, source FROM discrepancy
         WHERE status IN ({discrepancy.open}, {discrepancy.in_work}) AND kind = 'effect-missing' AND reference IN ((…))
        """, "?");

    static final String REGISTER =
            "INSERT INTO probe_query (route, digest) VALUES (?, ?) ON DUPLICATE KEY UPDATE route = route";
    static final String YES =
            "UPDATE probe_query SET has_said_yes = TRUE WHERE route = ? AND digest = ? AND NOT has_said_yes";
    private static final String ERROR = """
        UPDATE probe_query
           SET failing_since = COALESCE(failing_since, UTC_TIMESTAMP(3)), failed_at = UTC_TIMESTAMP(3), failed_task = ?, error = ?,
                   error_sentence = ?
         WHERE route = ? AND digest = ?
        """;
    private static final String RECOVERED =
            "UPDATE probe_query SET failing_since = NULL WHERE route = ? AND digest = ? AND failed_task = ?";
    private static final String STANDING = """
        SELECT q.has_said_yes, q.is_unclear, q.failed_task, q.error, q.error_sentence, q.failing_since IS NOT NULL AS has_failed,
               q.failed_at >= q.failing_since + INTERVAL 1 MINUTE AS lasts,
               p.task_id IS NOT NULL AND NOT COALESCE(p.answered_at >= q.failed_at, FALSE) AS is_failing,
               EXISTS (SELECT 1 FROM probe_query o WHERE o.digest = q.digest AND o.has_said_yes) AS is_proven
          FROM probe_query q LEFT JOIN task_probe p ON p.task_id = q.failed_task AND p.answer = {answer.open}
         WHERE q.route = ? AND q.digest = ?
        """;
    private static final String UNJUDGED = """
        SELECT COUNT(DISTINCT t.biz_id)
          FROM (SELECT task_id FROM task_probe
                 WHERE route = ? AND answer = {answer.open} AND cause = {cause.done} AND answered_at IS NOT NULL LIMIT 50) p
          JOIN async_task t ON t.id = p.task_id
        """;

    /**
     * A discrepancy that an operator has taken on is left to them. The last part finds the reports of versions before
     * 0.9.0.
     */
    private static final String REPORTED = """
        SELECT r.id, p.task_id IS NULL AS is_new
          FROM (SELECT s.task_id AS id FROM discrepancy d JOIN stuck_entry s ON s.discrepancy_id = d.id
                 WHERE d.status = {discrepancy.open} AND d.kind IN ('copy-held', 'signature-stale')
                UNION
                SELECT t.id FROM discrepancy d JOIN async_task t ON t.source = d.source AND t.event_id = d.reference
                 WHERE d.status = {discrepancy.open} AND d.kind = 'webhook-missing'
                UNION
                SELECT task_id FROM discrepancy WHERE status = {discrepancy.open} AND kind = 'signature-stale') r
          JOIN async_task t ON t.id = r.id
          LEFT JOIN task_probe p ON p.task_id = r.id
         WHERE t.route = ?
        """;

    private static final String SCHEDULE = """
        INSERT INTO task_probe (task_id, route, cause, due_at) VALUES (?, ?, {cause.reported}, UTC_TIMESTAMP(3))
            ON DUPLICATE KEY UPDATE task_id = task_id
        """;

    private static final String COLLECTED =
            "SELECT effect_key FROM ledger_entry WHERE order_id = ? AND NOT is_test AND kind IN ('paid', 'captured')";
    private static final int TASKS_OF_ORDER_MAX = 100;

    /**
     * @param isDelivered false if it is asked about only because another discrepancy says that the shop may lack it
     * @param noes how often the query has said no
     * @param response the shop's response to the delivery
     * @param netMinor what the ledger has of the order, in the task's account and currency; empty if it has no entry
     * @param reports the references under which the order or the payment has an unresolved {@code effect-missing}
     */
    public record Probe(
            TaskRow task,
            boolean isDelivered,
            int noes,
            String response,
            OptionalLong netMinor,
            List<String> reports) {}

    /** A route's query, by the digest of its text and its database. */
    public record Query(String route, String digest) {}

    /**
     * @param isUnclear it has once given an unclear yes
     * @param unjudged while it has never said yes, how many orders it has said no to, counted up to a few
     * @param lastingError present if it has been failing for a minute
     */
    public record Standing(boolean hasSaidYes, boolean isUnclear, int unjudged, Optional<Sentence> lastingError) {}

    private record Due(TaskId task, boolean isDelivered, int noes, String response) {}

    private record Stored(
            boolean hasSaidYes,
            boolean isProven,
            boolean isUnclear,
            boolean hasFailed,
            boolean isFailing,
            boolean lasts,
            long failedTask,
            Sentence error) {}

    private final Transactor database;

    public OrderProbeStore(Transactor database) {
        this.database = database;
    }

    /** @param again when they become due again unless this node records an answer */
    public List<Probe> claim(String route, int limit, Duration again) {
        List<Due> due = database.transaction("take order probes", session -> {
            List<Due> taken = session.prepare(DUE, route, limit)
                    .list(row -> new Due(
                            new TaskId(row.getLong("task_id")),
                            row.getInt("cause") == ProbeStore.Cause.DONE.code(),
                            row.getInt("asked"),
                            response(ErrorColumns.read(row, "detail"))));
            Batches.updateAll(session, CLAIM, taken.stream().map(Due::task).toList(), again);
            return taken;
        });
        return due.isEmpty() ? List.of() : database.read("read probed orders", session -> read(session, due));
    }

    private static List<Probe> read(JdbcSession session, List<Due> due) throws SQLException {
        Map<TaskId, TaskRow> tasks = new HashMap<>();
        for (List<TaskId> part : Batches.parts(due.stream().map(Due::task).toList())) {
            TaskRows.read(session.prepare(AdminSql.FIND_ALL.exactly(part.size()), part.toArray()))
                    .forEach(task -> tasks.put(task.id(), task));
        }
        List<byte[]> orders = IdColumns.columns(tasks.values().stream()
                .map(TaskRow::bizId)
                .filter(order -> !order.isEmpty())
                .distinct()
                .toList());
        List<byte[]> references = IdColumns.columns(tasks.values().stream()
                .flatMap(OrderProbeStore::references)
                .distinct()
                .toList());
        Map<List<String>, Long> nets = new HashMap<>();
        Batches.forEach(
                session,
                NETS,
                orders,
                row -> nets.put(
                        List.of(row.text("order_id"), row.text("account"), row.getString("currency")),
                        row.getLong("net")));
        var missing = new HashSet<>(
                Batches.list(session, MISSING, references, row -> List.of(row.text("reference"), row.text("source"))));
        List<Probe> probes = new ArrayList<>();
        for (Due probe : due) {
            TaskRow task = tasks.get(probe.task());
            if (task != null) {
                String order = IdColumns.text(task.bizId());
                String account = IdColumns.text(EffectKeys.account(task.source()));
                Long net = nets.get(List.of(order, account, task.currency()));
                probes.add(new Probe(
                        task,
                        probe.isDelivered(),
                        probe.noes(),
                        probe.response(),
                        net == null ? OptionalLong.empty() : OptionalLong.of(net),
                        references(task)
                                .filter(reference -> missing.contains(List.of(IdColumns.text(reference), account)))
                                .toList()));
            }
        }
        return probes;
    }

    /** Both, since the query may have had the other parameter before an edit. */
    private static Stream<String> references(TaskRow task) {
        return Stream.of(ProbeParameter.values())
                .flatMap(parameter -> OrderProbeStore.reference(parameter, task).stream());
    }

    /** What the ledger has of the task's payment; empty if the payment's own entry is not found. */
    public OptionalLong paymentNetMinor(TaskRow task) {
        return database.first(
                        "read a payment's net",
                        row -> OptionalLong.of(row.getLong("net")),
                        PAYMENT_NET,
                        IdColumns.column(task.bizId()),
                        task.createdAt().minus(WEBHOOK_DELAY_MAX),
                        IdColumns.column(task.payment().paymentId()),
                        IdColumns.column(EffectKeys.account(task.source())),
                        task.currency())
                .orElse(OptionalLong.empty());
    }

    /** Keeps a probe whose yes was unclear, to be asked again later or after an edit of the query. */
    public void keep(TaskId task, Duration nextQuestion) {
        database.update("keep an order probe", KEEP, nextQuestion, task);
    }

    public void recordUnclear(Query query) {
        database.update("record an unclear yes", UNCLEAR, query.route(), query.digest());
    }

    /** Deletes the probes of delivered payments. */
    public void forget(Collection<TaskId> tasks) {
        if (!tasks.isEmpty()) {
            database.autocommit("forget order probes", session -> Batches.updateAll(session, FORGET, tasks));
        }
    }

    /** Ends a probe that {@link #askAboutReported} would otherwise schedule again. */
    public void end(TaskId task, ProbeStore.Answer answer) {
        // The timeline shows only probes that were asked.
        database.update("end order probe", END, answer.code(), answer == ProbeStore.Answer.APPLIED ? 1 : 0, task);
    }

    public void recordNo(TaskId task, String response, Duration nextQuestion) {
        var detail = ErrorColumns.of(response.isEmpty() ? Sentence.of(UNPAID) : Sentence.of(UNPAID_AFTER, response));
        database.update("record a no", NO, detail.text(), detail.sentence(), nextQuestion, task);
    }

    /** Until the first no, the detail is the response itself. */
    private static String response(Sentence detail) {
        return switch (detail.key()) {
            case UNPAID -> "";
            case UNPAID_AFTER -> detail.arguments().getFirst().english();
            default -> detail.english();
        };
    }

    public void recordError(Query query, TaskId task, Sentence error, Duration nextQuestion) {
        var stored = ErrorColumns.of(error);
        database.transaction("record a failed query", session -> {
            session.update(ProbeSql.POSTPONE, nextQuestion, task);
            return session.update(ERROR, task, stored.text(), stored.sentence(), query.route(), query.digest());
        });
    }

    /** Makes the probes due that had a no before. */
    public void recordFirstYes(Query query) {
        database.transaction(
                "record the first yes",
                session -> session.update(YES, query.route(), query.digest()) == 1
                        ? session.update(ASK_AGAIN, query.route())
                        : 0);
    }

    /** Makes the route's probes due that have had a no. */
    public void askAgain(String route) {
        database.update("ask about orders again", ASK_AGAIN, route);
    }

    /** Registers a new query, and then asks again. */
    public Standing review(Query query) {
        Stored stored = stored(query).orElseGet(() -> {
            database.transaction("register a query", session -> {
                session.update(REGISTER, query.route(), query.digest());
                return session.update(ASK_AGAIN, query.route());
            });
            return stored(query).orElseThrow();
        });
        if (stored.isProven() && !stored.hasSaidYes()) {
            recordFirstYes(query);
        }
        if (stored.hasFailed() && !stored.isFailing()) {
            database.update("end a query's failure", RECOVERED, query.route(), query.digest(), stored.failedTask());
        }
        long unjudged = stored.isProven()
                ? 0
                : database.read(
                        "count unjudged orders",
                        session -> session.prepare(UNJUDGED, query.route()).number());
        return new Standing(
                stored.isProven(),
                stored.isUnclear(),
                (int) unjudged,
                Optional.of(stored.error()).filter(_ -> stored.isFailing() && stored.lasts()));
    }

    private Optional<Stored> stored(Query query) {
        return database.first(
                "read a query's standing",
                row -> new Stored(
                        row.getBoolean("has_said_yes"),
                        row.getBoolean("is_proven"),
                        row.getBoolean("is_unclear"),
                        row.getBoolean("has_failed"),
                        row.getBoolean("is_failing"),
                        row.getBoolean("lasts"),
                        row.getLong("failed_task"),
                        ErrorColumns.read(row, "error")),
                STANDING,
                query.route(),
                query.digest());
    }

    /**
     * Schedules a probe, unless it has had one, for each task of the route that an open {@code copy-held},
     * {@code webhook-missing} or {@code signature-stale} covers.
     *
     * @return all those tasks
     */
    public Set<TaskId> askAboutReported(String route) {
        Map<TaskId, Boolean> isNew = database.read(
                "list reported payments",
                session -> session.prepare(REPORTED, route)
                        .map(row -> new TaskId(row.getLong("id")), row -> row.getBoolean("is_new")));
        isNew.forEach((task, isUnscheduled) -> {
            if (isUnscheduled) {
                database.update("schedule an order probe", SCHEDULE, task, route);
            }
        });
        return isNew.keySet();
    }

    /** Whether the task's order has no other payment, booked or not, and belongs to no subscription. */
    public boolean isOnlyPayment(TaskRow task) {
        String own = task.payment().ledger().effect();
        if (task.bizId().isEmpty()) {
            return !isOfAnotherPayment(task, own);
        }
        byte[] order = IdColumns.column(task.bizId());
        return database.read("read an order's payments", session -> {
            List<TaskRow> tasks =
                    TaskRows.read(session.prepare(AdminSql.list(List.of("t.biz_id = ?")), order, TASKS_OF_ORDER_MAX));
            return tasks.size() < TASKS_OF_ORDER_MAX
                    && tasks.stream().noneMatch(other -> isOfAnotherPayment(other, own))
                    && session.prepare(COLLECTED, order).list(row -> row.text("effect_key")).stream()
                            .allMatch(key -> EffectKeys.effect(key).equals(own));
        });
    }

    /** The reference of an {@code effect-missing}. Several events can report a payment, and they share it. */
    public static Optional<String> reference(ProbeParameter parameter, TaskRow task) {
        return parameter.valueIn(task).map(value -> parameter.code() + " " + value);
    }

    /** A subscription may have begun before the gateway, so any of its payments may be a renewal. */
    private static boolean isOfAnotherPayment(TaskRow task, String effect) {
        return (task.isLivePayment() && !task.payment().ledger().effect().equals(effect))
                || Subscriptions.mayRecur(task.bizType(), task.eventType())
                || !Subscriptions.idsAmong(task.payment().ids()).isEmpty();
    }
}
