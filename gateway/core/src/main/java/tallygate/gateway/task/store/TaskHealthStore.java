package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import tallygate.callback.Cause;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.RefusedType;

/**
 * Finds the failing routes and the tasks that need an operator's attention, for alerts. A route is <em>failing</em> if
 * nothing has succeeded on it since a failure; a delivery <em>fails alone</em> if others succeed between its attempts.
 * The queries are bounded and read lane by lane along the due index, so that their cost does not grow with the table.
 *
 * <p>A refusal is <em>harmless</em> if the receiver has no use for the event: it is of a type that the receiver always
 * refuses ({@link RefusedType}), or reports the end of an order. Harmless refusals never make a route fail, and are
 * left out of the failed tasks unless they concern money. An <em>inquiry</em> is a task that queries a provider.
 */
public final class TaskHealthStore {
    private static final String LATEST_FAILED = """
        SELECT id FROM async_task WHERE status = {task.failed} AND lane = ? ORDER BY next_retry_time DESC, id DESC LIMIT 1
        """;

    /**
     * Tasks waiting for their order, their turn or an operator say nothing about the receiver, and neither does a
     * failed one that has just been reopened. A retry updates its task, so the time is that of the attempt.
     */
    private static final String LATEST_RETRIED = """
        SELECT id, LEAST(COALESCE(a.ended_at, updated_at), UTC_TIMESTAMP(3) - INTERVAL ? SECOND) AS failing_since,
               created_at < UTC_TIMESTAMP(3) - INTERVAL ? SECOND AS is_old, created_at,
               COALESCE(a.ended_at, updated_at) AS failed_at, UTC_TIMESTAMP(3) AS read_at
          FROM ((SELECT id, last_outcome, wait_reason, created_at, updated_at
                   FROM async_task WHERE status = {task.pending} AND lane = ? ORDER BY next_retry_time LIMIT 200)
                UNION ALL
                (SELECT id, last_outcome, wait_reason, created_at, updated_at
                   FROM async_task WHERE status = {task.processing} AND lane = ? ORDER BY next_retry_time LIMIT 200)) t
          LEFT JOIN task_attempt a ON a.task_id = t.id AND a.lease_epoch = (SELECT MAX(lease_epoch) FROM task_attempt WHERE task_id = t.id)
         WHERE t.last_outcome <> {outcome.none} AND t.wait_reason IN ({wait.none}, {wait.breaker}) AND NOT a.outcome <=> 'failed'
         ORDER BY COALESCE(a.ended_at, updated_at) DESC
        """;

    /** For a finished task next_retry_time is when it finished. One without attempts never reached the receiver, and one in the future is from before the clock went back. */
    private static final String SUCCESS_SINCE = """
        SELECT next_retry_time
          FROM async_task
         WHERE status = {task.success} AND lane = (SELECT lane FROM lane WHERE route = ?) AND next_retry_time > ? AND attempts > 0
           AND next_retry_time < UTC_TIMESTAMP(3) + INTERVAL 1 MINUTE
         ORDER BY next_retry_time DESC
         LIMIT 1
        """;

    /** From a task's first failure to its latest. */
    private static final String FAILURE_SPAN = """
        SELECT MIN(a.ended_at) AS first_at, MAX(a.ended_at) AS last_at
          FROM task_attempt a
         WHERE a.task_id = ? AND a.outcome = 'retry'
        HAVING COUNT(*) > 1
        """;

    private static final String FIRST_REFUSAL =
            "SELECT ended_at FROM task_attempt WHERE task_id = ? AND refusal_status > 0 ORDER BY lease_epoch LIMIT 1";

    private static final String SUCCESS_BETWEEN = """
        SELECT 1
          FROM async_task FORCE INDEX (k_due)
         WHERE status = {task.success} AND lane = ? AND next_retry_time > ? AND next_retry_time < ? AND attempts > 0
         LIMIT 1
        """;

    /** Inquiries that have failed are due last. */
    private static final String REFUSED_INQUIRIES = """
        SELECT id, endpoint
          FROM ((SELECT id, endpoint, last_error, last_error_sentence
                   FROM async_task WHERE status = {task.pending} AND lane = ? ORDER BY next_retry_time DESC LIMIT 1000)
                UNION ALL
                (SELECT id, endpoint, last_error, last_error_sentence
                   FROM async_task WHERE status = {task.processing} AND lane = ? ORDER BY next_retry_time LIMIT 200)) t
         WHERE %s
         ORDER BY %s, id
        """.formatted(
                    ErrorColumns.is("last_error", Cause.QUERY_REFUSED) + " OR "
                            + ErrorColumns.is("last_error", Cause.QUERY_REFUSED_WITHOUT_MONEY),
                    ErrorColumns.is("last_error", Cause.QUERY_REFUSED_WITHOUT_MONEY));

    private static final String OPEN_CONFLICTS =
            "SELECT endpoint, task_id FROM callback_conflict WHERE resolved_at IS NULL ORDER BY id DESC LIMIT 1000";

    /**
     * The state of all routes. Each list of tasks has at most one for each route.
     *
     * @param latestFailed the task that ran out of retries last
     * @param failingRoutes a task since whose failure no attempt on its route has succeeded
     * @param failingDeliveries a task that fails alone. Example: A-1 is refused, A-2 is accepted, and A-1 is refused
     *     again
     * @param retried a task that has failed an attempt and waits for another, however new it is
     * @param began for each failing route or delivery, by route, when its failures began
     * @param refusedInquiries for each endpoint whose provider refuses {@link InquiryTasks}, one that is still retried,
     *     if possible about money
     * @param recentFailures for each route with a refused type, how many tasks have failed in the last ten minutes,
     *     apart from the harmless ones
     */
    public record Survey(
            List<TaskRow> latestFailed,
            List<TaskRow> failingRoutes,
            List<TaskRow> failingDeliveries,
            List<TaskRow> retried,
            Map<String, Instant> began,
            List<TaskRow> refusedInquiries,
            List<RefusedType> refusedTypes,
            Map<String, Long> recentFailures) {}

    private record Retried(
            long id, Instant failingSince, boolean isOld, Instant createdAt, Instant failedAt, Instant readAt) {}

    private record FailureSpan(Instant first, Instant last) {}

    private record Failing(
            List<TaskRow> routes, List<TaskRow> deliveries, List<TaskRow> retried, Map<String, Instant> began) {}

    /**
     * Only a route's latest failures are examined. If a success has come between the attempts of each, the route
     * works, whatever the older ones show.
     */
    private static final int EXAMINED_MAX = 20;

    /** Half a minute, and the timeout of an attempt that began within it. */
    private static final Duration DEPLOY_MAX = Duration.ofSeconds(40);

    /** A sparse schedule must not delay the alert for longer. */
    private static final Duration RETRY_AWAITED = Duration.ofMinutes(3);

    private final Transactor transactor;
    private final KnownRefusals known;
    private final Function<JdbcSession, DispensableTasks> dispensable;
    private final BiPredicate<TaskRow, String> isResolved;
    private final Map<String, RouteRefusals> refusals = new ConcurrentHashMap<>();

    /** Where inquiries have failed, for as long as some are refused. */
    private final Set<LaneIds.Lane> troubledInquiryLanes = ConcurrentHashMap.newKeySet();

    /** @param isResolved answers {@link #hasResolvedDiscrepancy} */
    public TaskHealthStore(
            Transactor transactor,
            KnownRefusals known,
            Function<JdbcSession, DispensableTasks> dispensable,
            BiPredicate<TaskRow, String> isResolved) {
        this.isResolved = isResolved;
        this.dispensable = dispensable;
        this.known = known;
        this.transactor = transactor;
    }

    /** A route or a delivery is failing once it has been so for the period. */
    public Survey survey(Duration period) {
        // These two note which routes have failures. The rest looks only there, so a healthy route costs it no query.
        List<TaskRow> latestFailed = latestFailed();
        Failing failing = failing(period);
        return new Survey(
                latestFailed,
                failing.routes(),
                failing.deliveries(),
                failing.retried(),
                failing.began(),
                refusedInquiries(),
                refusedTypes(),
                recentFailures());
    }

    /** Only {@link Survey#failingRoutes}, which is cheaper. */
    public List<TaskRow> failingFor(Duration period) {
        return failing(period).routes();
    }

    private List<TaskRow> latestFailed() {
        return transactor.read("latest failed tasks", session -> {
            List<TaskRow> tasks = new ArrayList<>();
            for (LaneIds.Lane lane : LaneIds.all(session)) {
                Optional<Long> latest =
                        session.prepare(LATEST_FAILED, lane.number()).first(row -> row.getLong("id"));
                RouteRefusals route = refusals(session, lane, latest.isPresent());
                if (latest.isPresent()
                        && (!route.types().isEmpty()
                                || !dispensable
                                        .apply(session)
                                        .endsOfOrders(List.of(new TaskId(latest.get())))
                                        .isEmpty())) {
                    latest = route.latestFailure(session);
                }
                if (latest.isPresent()) {
                    find(session, latest.get()).ifPresent(tasks::add);
                }
            }
            return tasks;
        });
    }

    /** Classifies each lane by its retried tasks that are older than the period, leaving out harmless refusals. */
    private Failing failing(Duration period) {
        return transactor.read("failing routes", session -> {
            var failing = new Failing(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new HashMap<>());
            for (LaneIds.Lane lane : LaneIds.all(session)) {
                long seconds = period.toSeconds();
                List<Retried> all = session.prepare(LATEST_RETRIED, seconds, seconds, lane.number(), lane.number())
                        .list(row -> new Retried(
                                row.getLong("id"),
                                row.instant("failing_since"),
                                row.getLong("is_old") == 1,
                                row.instant("created_at"),
                                row.instant("failed_at"),
                                row.instant("read_at")));
                if (!all.isEmpty() && lane.route().startsWith(InquiryTasks.ROUTE)) {
                    troubledInquiryLanes.add(lane);
                }
                List<Retried> retried = all.stream().filter(Retried::isOld).toList();
                Set<Long> harmless = refusals(session, lane, !retried.isEmpty())
                        .harmless(session, retried.stream().map(Retried::id).toList());
                List<Retried> examined = retried.stream()
                        .filter(task -> !harmless.contains(task.id()))
                        .limit(EXAMINED_MAX)
                        .toList();
                List<Retried> harmful = all.stream()
                        .filter(task -> !harmless.contains(task.id()))
                        .toList();
                boolean isDeploy = period.isPositive() && mayBeDeploy(lane, harmful);
                classify(session, lane, examined, retried.size() == all.size(), isDeploy, failing);
                if (!harmful.isEmpty()) {
                    find(session, harmful.getFirst().id()).ifPresent(failing.retried()::add);
                    failing.began().put(lane.route(), began(session, lane, harmful, failing));
                }
            }
            return failing;
        });
    }

    /** A route has been failing since the first failure after its last success, whatever failed alone before. */
    private static Instant began(JdbcSession session, LaneIds.Lane lane, List<Retried> latestFirst, Failing failing)
            throws SQLException {
        Instant lastSuccess =
                failing.routes().stream().anyMatch(task -> task.route().equals(lane.route()))
                        ? session.prepare(SUCCESS_SINCE, lane.route(), Instant.EPOCH)
                                .first(row -> row.instant("next_retry_time"))
                                .orElse(Instant.EPOCH)
                        : Instant.EPOCH;
        return latestFirst.stream()
                .map(task -> task.createdAt().isBefore(lastSuccess) ? task.failedAt() : task.createdAt())
                .filter(at -> !at.isBefore(lastSuccess))
                .min(Instant::compareTo)
                .orElse(latestFirst.getFirst().failedAt());
    }

    /** Whether all failures fit into a short and recent deploy of the receiver. The next retry will tell. */
    private static boolean mayBeDeploy(LaneIds.Lane lane, List<Retried> latestFirst) {
        if (latestFirst.isEmpty() || lane.route().startsWith(InquiryTasks.ROUTE)) {
            return false;
        }
        Retried latest = latestFirst.getFirst();
        Instant began = latestFirst.stream()
                .map(Retried::createdAt)
                .min(Instant::compareTo)
                .orElseThrow();
        return latest.failedAt().isBefore(began.plus(DEPLOY_MAX))
                && latest.readAt().isBefore(began.plus(RETRY_AWAITED));
    }

    /**
     * Decides whether the route is failing, or only single deliveries are. A task fails alone if another has succeeded
     * between its first failure and its latest.
     *
     * @param retried the latest failure first
     * @param isIdle no newer task is failing
     * @param isDeploy the receiver may be back, and no attempt has shown it yet
     */
    private void classify(
            JdbcSession session,
            LaneIds.Lane lane,
            List<Retried> retried,
            boolean isIdle,
            boolean isDeploy,
            Failing into)
            throws SQLException {
        List<Retried> ofRoute = new ArrayList<>();
        Optional<Retried> alone = Optional.empty();
        for (Retried task : retried) {
            Optional<FailureSpan> span = session.prepare(FAILURE_SPAN, task.id())
                    .first(row -> new FailureSpan(row.instant("first_at"), row.instant("last_at")));
            boolean failsAlone = span.isPresent()
                    && session.prepare(
                                    SUCCESS_BETWEEN,
                                    lane.number(),
                                    span.get().first(),
                                    span.get().last())
                            .exists();
            if (span.isPresent() && !failsAlone && lane.route().startsWith(InquiryTasks.ROUTE)) {
                // Otherwise another inquiry's success would end the alert until this one's next attempt.
                failsAlone = succeededSince(session, lane.route(), task.failingSince());
            }
            if (!failsAlone) {
                ofRoute.add(task);
            } else if (alone.isEmpty()) {
                alone = Optional.of(task);
            }
        }
        if (!ofRoute.isEmpty()
                && !succeededSince(session, lane.route(), ofRoute.getFirst().failingSince())) {
            if (isIdle && areRefusedByWorkingShop(session, lane, ofRoute)) {
                alone = alone.or(() -> Optional.of(ofRoute.getFirst()));
            } else if (!isDeploy) {
                find(session, ofRoute.getFirst().id()).ifPresent(into.routes()::add);
            }
        }
        if (alone.isPresent()) {
            find(session, alone.get().id()).ifPresent(into.deliveries()::add);
        }
    }

    /**
     * On an idle route no later success can show that the shop works, so one just before the refusal does. Example: it
     * accepts a subscription's update, and then refuses its creation. Money that the shop lacks gets no such benefit.
     */
    private boolean areRefusedByWorkingShop(JdbcSession session, LaneIds.Lane lane, List<Retried> tasks)
            throws SQLException {
        for (Retried task : tasks) {
            Optional<Instant> refused =
                    session.prepare(FIRST_REFUSAL, task.id()).first(row -> row.instant("ended_at"));
            if (refused.isEmpty()
                    || !session.prepare(
                                    SUCCESS_BETWEEN,
                                    lane.number(),
                                    refused.get().minus(RouteRefusals.OUTAGE_MARGIN),
                                    refused.get().plus(RouteRefusals.OUTAGE_MARGIN))
                            .exists()) {
                return false;
            }
        }
        List<TaskId> ids = tasks.stream().map(task -> new TaskId(task.id())).toList();
        return dispensable.apply(session).among(ids).containsAll(ids);
    }

    private RouteRefusals refusals(JdbcSession session, LaneIds.Lane lane, boolean hasFailures) throws SQLException {
        RouteRefusals route = refusals.computeIfAbsent(lane.route(), _ -> new RouteRefusals(lane, known, dispensable));
        if (hasFailures || !route.types().isEmpty()) {
            route.survey(session);
        }
        return route;
    }

    private List<RefusedType> refusedTypes() {
        return refusals.values().stream()
                .flatMap(route -> route.types().stream())
                .toList();
    }

    private Map<String, Long> recentFailures() {
        Map<String, Long> counts = new HashMap<>();
        refusals.forEach((name, route) -> {
            if (!route.types().isEmpty()) {
                counts.put(name, route.recentFailures());
            }
        });
        return counts;
    }

    /** Whether the task's latest attempt is a harmless refusal. */
    public boolean isHarmless(TaskRow task) {
        RouteRefusals route = refusals.get(task.route());
        return route != null
                && !transactor
                        .read(
                                "harmless refusal",
                                session -> route.harmless(
                                        session, List.of(task.id().value())))
                        .isEmpty();
    }

    /** @param since by the database's clock */
    public boolean hasSucceededSince(String route, Instant since) {
        return transactor.read("last success", session -> succeededSince(session, route, since));
    }

    private List<TaskRow> refusedInquiries() {
        if (troubledInquiryLanes.isEmpty()) {
            return List.of();
        }
        return transactor.read("refused inquiries", session -> {
            Map<String, Long> byEndpoint = new HashMap<>();
            for (LaneIds.Lane lane : List.copyOf(troubledInquiryLanes)) {
                List<Map.Entry<String, Long>> refused = session.prepare(REFUSED_INQUIRIES, lane.number(), lane.number())
                        .list(row -> Map.entry(row.getString("endpoint"), row.getLong("id")));
                refused.forEach(task -> byEndpoint.putIfAbsent(task.getKey(), task.getValue()));
                if (refused.isEmpty()) {
                    troubledInquiryLanes.remove(lane);
                }
            }
            List<TaskRow> tasks = new ArrayList<>();
            for (long id : byEndpoint.values()) {
                find(session, id).ifPresent(tasks::add);
            }
            return tasks;
        });
    }

    /** By endpoint, the task of its latest unresolved conflict. */
    public Map<String, TaskRow> latestConflicts() {
        return transactor.read("open conflicts", session -> {
            Map<String, TaskRow> tasks = new HashMap<>();
            session.prepare(OPEN_CONFLICTS).forEach(row -> {
                String endpoint = row.getString("endpoint");
                if (!tasks.containsKey(endpoint)) {
                    find(session, row.getLong("task_id")).ifPresent(task -> tasks.put(endpoint, task));
                }
            });
            return tasks;
        });
    }

    /** Whether the task has a discrepancy of this kind that has been resolved. */
    public boolean hasResolvedDiscrepancy(TaskRow task, String kind) {
        return isResolved.test(task, kind);
    }

    private static boolean succeededSince(JdbcSession session, String route, Instant since) throws SQLException {
        return session.prepare(SUCCESS_SINCE, route, since).exists();
    }

    private static Optional<TaskRow> find(JdbcSession session, long id) throws SQLException {
        return TaskRows.read(session.prepare(AdminSql.FIND, id)).stream().findFirst();
    }
}
