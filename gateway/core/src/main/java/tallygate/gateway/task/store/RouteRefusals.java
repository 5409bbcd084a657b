package tallygate.gateway.task.store;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.gateway.encryption.PaymentColumns;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.admin.RefusedType;

/**
 * Learns which event types one route's receiver has no use for, so that refusing them does not look like an outage.
 * Only a type that the route has never accepted qualifies, and there are two levels of proof:
 *
 * <table>
 *   <caption>What is concluded about such a type</caption>
 *   <tr><th>Level<th>Proof<th>Consequence
 *   <tr><td>Refused ({@link RefusedType})<td>The receiver accepted some event between two refusals of the type
 *       <td>{@code event-type-refused} is raised, instead of the alerts about failures
 *   <tr><td>Unwanted<td>The same after refusals for three objects, under {@code format: original}
 *       <td>Its events block no others, and are retried at most hourly; see {@link KnownRefusals}
 * </table>
 *
 * <p>A delivery of a refused type is <em>expected</em> to fail, unless it moves money that the receiver has not heard
 * of otherwise. No index has the event type, so {@link #survey} reads bounded windows of the due index and remembers
 * the result. Thread-safe.
 */
final class RouteRefusals {
    /** The next survey waits this long for each row that the last one has read. */
    private static final Duration REST_PER_ROW = Duration.ofMillis(10);

    /** Covers calls that overlap the end of an outage. */
    static final Duration OUTAGE_MARGIN = Duration.ofSeconds(10);

    /** A task's time is set before its commit, so incremental reads overlap. */
    private static final Duration COMMIT_MARGIN = Duration.ofSeconds(30);

    private static final Duration RATIO_WINDOW = Duration.ofMinutes(10);

    /** The most tasks of one status that a survey reads. */
    private static final int WINDOW = 5_000;

    /** A shop may refuse a type that it wants for one or two objects, such as updates of what it never saw created. */
    private static final int UNWANTED_FROM_OBJECTS = 3;

    private static final String SELECT = """
        SELECT id, event_type, provider_txn_id, biz_type, next_retry_time, payment_flags, payment_facts, status = {task.failed} AS is_failed,
               effect_key IS NOT NULL OR effect_of IS NOT NULL AS has_effect,
               wait_reason = {wait.order} AND attempts = 0 AND created_at < UTC_TIMESTAMP(3) - INTERVAL 1 MINUTE AS is_blocked,
               (SELECT ended_at FROM task_attempt WHERE task_id = t.id AND refusal_status > 0 ORDER BY lease_epoch LIMIT 1) AS first_refused,
               (SELECT ended_at FROM task_attempt WHERE task_id = t.id AND refusal_status > 0 ORDER BY lease_epoch DESC LIMIT 1) AS last_refused,
               COALESCE((SELECT refusal_status > 0 FROM task_attempt WHERE task_id = t.id ORDER BY lease_epoch DESC LIMIT 1), 0) AS is_refused
          FROM async_task t
        """;

    private static final MultiRowSql BY_ID = MultiRowSql.of(SELECT + "FORCE INDEX (PRIMARY) WHERE id IN ((…))", "?");

    /** One statement, so that a task which changes its status is not missed. */
    private static final String UNSETTLED = List.of("{task.pending}", "{task.processing}", "{task.failed}").stream()
            .map(status -> "(" + SELECT + "FORCE INDEX (k_due) WHERE status = " + status
                    + " AND lane = ? ORDER BY next_retry_time DESC LIMIT " + WINDOW + ")")
            .collect(Collectors.joining(" UNION ALL "));

    private static final String FAILED_PAGE = SELECT + """
         FORCE INDEX (k_due)
         WHERE status = {task.failed} AND lane = ? AND next_retry_time BETWEEN ? AND ? AND (next_retry_time < ? OR id < ?)
         ORDER BY next_retry_time DESC, id DESC
         LIMIT 200
        """;

    private static final String SUCCESS_BETWEEN = """
        SELECT 1 FROM async_task FORCE INDEX (k_due)
         WHERE status = {task.success} AND lane = ? AND next_retry_time > ? AND next_retry_time < ? AND attempts > 0
         LIMIT 1
        """;

    private static final String ACCEPTED_TYPES = """
        SELECT DISTINCT event_type
          FROM (SELECT event_type, attempts FROM async_task FORCE INDEX (k_due)
                 WHERE status = {task.success} AND lane = ? AND next_retry_time > ?
                 ORDER BY next_retry_time DESC LIMIT 20000) t
         WHERE attempts > 0
        """;

    /**
     * A task that has not succeeded.
     *
     * @param object the provider's id of what the event is about, such as a subscription; may be empty
     * @param time when it is due, or when it failed for good
     * @param isBlocked it has waited behind another task for over a minute, without an attempt
     * @param isRefused its latest attempt was refused
     * @param refusals the times of its first and its latest refusal; empty if it has had none
     */
    private record Delivery(
            long id,
            String type,
            String object,
            boolean isOriginal,
            Instant time,
            boolean isFailed,
            boolean isBlocked,
            boolean isRefused,
            boolean movesMoney,
            List<Instant> refusals) {}

    private final LaneIds.Lane lane;
    private final KnownRefusals shared;
    private final Function<JdbcSession, DispensableTasks> dispensable;

    // The types that the route has accepted. They are read incrementally.
    private final Set<String> accepted = new HashSet<>();
    private Instant acceptedReadUntil = Instant.EPOCH;

    // The result of the last survey.
    private final Set<String> unwanted = new HashSet<>();
    private Set<RefusedType> types = Set.of();
    private boolean hasBlocked;
    private long recentFailures;
    private Instant nextSurvey = Instant.EPOCH;

    // The latest unexpected failure. Failed tasks are read incrementally too.
    private Optional<Delivery> latestFailure = Optional.empty();
    private Instant failedReadUntil = Instant.EPOCH;

    RouteRefusals(LaneIds.Lane lane, KnownRefusals shared, Function<JdbcSession, DispensableTasks> dispensable) {
        this.dispensable = dispensable;
        this.shared = shared;
        this.lane = lane;
    }

    synchronized Set<RefusedType> types() {
        return types;
    }

    /** The unexpected failures of the last ten minutes. */
    synchronized long recentFailures() {
        return recentFailures;
    }

    /** Brings {@link #types} up to date, if that is due. */
    synchronized void survey(JdbcSession session) throws SQLException {
        Instant now = now(session);
        if (now.isBefore(nextSurvey)) {
            return;
        }
        List<Delivery> unsettled = session.prepare(UNSETTLED, lane.number(), lane.number(), lane.number())
                .list(RouteRefusals::read);
        Map<String, List<Delivery>> byType = neverAccepted(session, unsettled, now);
        Set<RefusedType> found = refusedTypes(session, byType);
        updateUnwanted(session, byType);
        if (!found.equals(types)) {
            types = Set.copyOf(found);
            forgetFailures();
        }
        hasBlocked = unsettled.stream().anyMatch(Delivery::isBlocked);
        recentFailures = unexpected(
                        dispensable.apply(session),
                        unsettled.stream()
                                .filter(task -> task.isFailed() && task.time().isAfter(now.minus(RATIO_WINDOW)))
                                .toList())
                .size();
        nextSurvey = now.plus(REST_PER_ROW.multipliedBy(unsettled.size()));
    }

    /** The tasks by type, for the types that were refused and never accepted. */
    private Map<String, List<Delivery>> neverAccepted(JdbcSession session, List<Delivery> unsettled, Instant now)
            throws SQLException {
        Map<String, List<Delivery>> byType = unsettled.stream()
                .filter(task -> !task.type().isEmpty())
                .collect(Collectors.groupingBy(Delivery::type));
        byType.values().removeIf(ofType -> refusalTimes(ofType).isEmpty());
        if (!accepted.containsAll(byType.keySet())) {
            accepted.addAll(session.prepare(ACCEPTED_TYPES, lane.number(), acceptedReadUntil)
                    .list(row -> row.getString("event_type")));
            acceptedReadUntil = now.minus(COMMIT_MARGIN);
        }
        byType.keySet().removeAll(accepted);
        return byType;
    }

    /**
     * A broken receiver sends the same responses as one that refuses, so the proof is a success between two refusals.
     * Two things are easier under {@code format: original}:
     *
     * <ul>
     *   <li>The success may come just before the first refusal, because a purchase's events come in any order.
     *   <li>Once one type is proven, the others need no proof. An outage still shows in the accepted types.
     * </ul>
     *
     * @param byType the result of {@link #neverAccepted}
     */
    private Set<RefusedType> refusedTypes(JdbcSession session, Map<String, List<Delivery>> byType) throws SQLException {
        Set<RefusedType> proven = new HashSet<>();
        Set<RefusedType> likely = new HashSet<>();
        for (List<Delivery> ofType : byType.values()) {
            Delivery any = ofType.getFirst();
            var type = new RefusedType(lane.route(), any.type(), ofType.stream().anyMatch(Delivery::movesMoney));
            Instant first = Collections.min(refusalTimes(ofType));
            if (isRefusedType(any.type())
                    || isRefusedAfterSuccess(session, ofType, any.isOriginal() ? first.minus(OUTAGE_MARGIN) : first)) {
                proven.add(type);
            } else if (any.isOriginal()) {
                likely.add(type);
            }
        }
        if (!proven.isEmpty()) {
            proven.addAll(likely);
        }
        return proven;
    }

    /** A type stays unwanted until it is accepted, or no refused task of it is left. */
    private void updateUnwanted(JdbcSession session, Map<String, List<Delivery>> byType) throws SQLException {
        unwanted.retainAll(byType.keySet());
        for (Map.Entry<String, List<Delivery>> ofType : byType.entrySet()) {
            if (!unwanted.contains(ofType.getKey()) && isUnwanted(session, ofType.getValue())) {
                unwanted.add(ofType.getKey());
            }
        }
        shared.set(lane.route(), unwanted);
    }

    /** Looks for the success only after the third object's first refusal. */
    private boolean isUnwanted(JdbcSession session, List<Delivery> ofType) throws SQLException {
        Optional<Instant> since = ofType.stream()
                .filter(task -> task.isOriginal() && !task.refusals().isEmpty())
                .collect(Collectors.groupingBy(
                        task -> task.object().isEmpty() ? Long.toString(task.id()) : task.object()))
                .values()
                .stream()
                .map(ofObject -> Collections.min(refusalTimes(ofObject)))
                .sorted()
                .skip(UNWANTED_FROM_OBJECTS - 1)
                .findFirst();
        return since.isPresent() && isRefusedAfterSuccess(session, ofType, since.get());
    }

    /** Whether the route had a success after {@code since}, and the type was refused again well after that. */
    private boolean isRefusedAfterSuccess(JdbcSession session, List<Delivery> ofType, Instant since)
            throws SQLException {
        return session.prepare(
                        SUCCESS_BETWEEN,
                        lane.number(),
                        since,
                        Collections.max(refusalTimes(ofType)).minus(OUTAGE_MARGIN))
                .exists();
    }

    private static List<Instant> refusalTimes(List<Delivery> tasks) {
        return tasks.stream().flatMap(task -> task.refusals().stream()).toList();
    }

    /**
     * Those of the tasks that say nothing about the route's health, because their type is refused or they only end an
     * order. Empty while any delivery is blocked, since a refusal may be what blocks it.
     */
    synchronized Set<Long> harmless(JdbcSession session, List<Long> ids) throws SQLException {
        if (hasBlocked) {
            return Set.of();
        }
        List<Delivery> tasks = Batches.list(session, BY_ID, ids, RouteRefusals::read);
        Set<TaskId> ends = endsOfOrders(dispensable.apply(session), tasks);
        return tasks.stream()
                .filter(task ->
                        (task.isRefused() && isRefusedType(task.type())) || ends.contains(new TaskId(task.id())))
                .map(Delivery::id)
                .collect(Collectors.toSet());
    }

    /** The latest unexpected failure, however many expected ones follow it. Those are not read again. */
    synchronized Optional<Long> latestFailure(JdbcSession session) throws SQLException {
        List<Delivery> known = latestFailure.stream().toList();
        if (!known.equals(
                Batches.list(session, BY_ID, known.stream().map(Delivery::id).toList(), RouteRefusals::read))) {
            forgetFailures();
        }
        Instant now = now(session);
        List<Delivery> page = failedBefore(session, now, Long.MAX_VALUE);
        var covered = dispensable.apply(session);
        List<Delivery> failures = unexpected(covered, page);
        while (!page.isEmpty() && failures.isEmpty()) {
            page = failedBefore(session, page.getLast().time(), page.getLast().id());
            failures = unexpected(covered, page);
        }
        latestFailure = failures.stream().findFirst().or(() -> latestFailure);
        failedReadUntil = now.minus(COMMIT_MARGIN);
        return latestFailure.map(Delivery::id);
    }

    private List<Delivery> failedBefore(JdbcSession session, Instant time, long id) throws SQLException {
        return session.prepare(FAILED_PAGE, lane.number(), failedReadUntil, time, time, id)
                .list(RouteRefusals::read);
    }

    private void forgetFailures() {
        failedReadUntil = Instant.EPOCH;
        latestFailure = Optional.empty();
    }

    private boolean isRefusedType(String type) {
        return types.stream().anyMatch(refused -> refused.type().equals(type));
    }

    /** The failed tasks without the expected ones. */
    private List<Delivery> unexpected(DispensableTasks events, List<Delivery> failed) throws SQLException {
        Predicate<Delivery> isOfRefusedType = task -> task.isRefused() && isRefusedType(task.type());
        Set<TaskId> covered = events.among(failed.stream()
                .filter(isOfRefusedType)
                .filter(task -> task.movesMoney() && task.isOriginal())
                .map(task -> new TaskId(task.id()))
                .toList());
        Set<TaskId> ends = endsOfOrders(events, failed);
        return failed.stream()
                .filter(task -> !ends.contains(new TaskId(task.id())))
                .filter(task ->
                        !isOfRefusedType.test(task) || (task.movesMoney() && !covered.contains(new TaskId(task.id()))))
                .toList();
    }

    private static Set<TaskId> endsOfOrders(DispensableTasks events, List<Delivery> tasks) throws SQLException {
        return events.endsOfOrders(tasks.stream()
                .filter(task -> task.isRefused() && task.isOriginal())
                .map(task -> new TaskId(task.id()))
                .toList());
    }

    private static Instant now(JdbcSession session) throws SQLException {
        return session.prepare("SELECT UTC_TIMESTAMP(3) AS now").one(row -> row.instant("now"));
    }

    private static Delivery read(Row row) throws SQLException {
        PaymentInfo payment = payment(row);
        boolean movesMoney = !payment.event().isTracked()
                || payment.event().announcesMoney()
                || payment.event().isFollowUp()
                || row.getString("biz_type").equals("dispute")
                || EffectKeys.kind(":" + payment.ledger().effect())
                        .map(kind -> kind.sign() != 0)
                        .orElse(row.getBoolean("has_effect"));
        List<Instant> refusals = new ArrayList<>();
        // A route's events setting does not apply to the tasks that a shop inserts.
        if (payment.event().isTracked()) {
            row.optionalInstant("first_refused").ifPresent(refusals::add);
            row.optionalInstant("last_refused").ifPresent(refusals::add);
        }
        return new Delivery(
                row.getLong("id"),
                row.getString("event_type"),
                row.text("provider_txn_id"),
                payment.route().forwardsOriginal(),
                row.instant("next_retry_time"),
                row.getBoolean("is_failed"),
                row.getBoolean("is_blocked"),
                row.getBoolean("is_refused"),
                movesMoney,
                refusals);
    }

    /** A damaged row must not stop the alerts. It counts as untracked, so its failure is never expected. */
    private static PaymentInfo payment(Row row) throws SQLException {
        try {
            return PaymentColumns.read(row);
        } catch (IllegalArgumentException _) {
            return PaymentInfo.NONE;
        }
    }
}
