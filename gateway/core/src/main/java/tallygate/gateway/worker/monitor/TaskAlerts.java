package tallygate.gateway.worker.monitor;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertManager;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.store.TaskHealthStore;
import tallygate.gateway.text.ErrorText;

/**
 * Keeps the alerts about tasks in line with the database. They therefore last as long as their cause, whichever node or
 * path changed the task, and survive restarts.
 */
public final class TaskAlerts {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Duration FAILING_PERIOD = Duration.ofMinutes(1);

    /** A success on one route this long before a failure on another shows that their receiver is up. */
    private static final Duration SUCCESS_SHOWS_LIFE = Duration.ofSeconds(30);

    private static final int MAX_ID_LENGTH = 128;

    private final TaskHealthStore health;
    private final AdminStore tasks;
    private final AlertManager alerts;
    private final String node;
    private final Function<String, Optional<Instant>> failingHereSince;

    /** By route, the task that last showed it to be failing. */
    private final Map<String, TaskRow> failingRoutes = new HashMap<>();

    /** For each route whose circuit breaker has raised an alert on this node, when it was seen to fail. */
    private final Map<String, Instant> awayRoutes = new HashMap<>();

    private Set<String> failingEndpoints = Set.of();
    private Set<String> routesWithFailedTasks = Set.of();

    /** @param failingHereSince by route, since when all attempts of this node have failed */
    public TaskAlerts(
            TaskHealthStore health,
            AdminStore tasks,
            AlertManager alerts,
            String node,
            Function<String, Optional<Instant>> failingHereSince) {
        this.node = node;
        this.failingHereSince = failingHereSince;
        this.health = health;
        this.tasks = tasks;
        this.alerts = alerts;
    }

    /** Returns what the alerts are based on. */
    public TaskHealthStore.Survey update() {
        TaskHealthStore.Survey survey = health.survey(FAILING_PERIOD);
        List<TaskRow> failed = survey.latestFailed();
        routesWithFailedTasks = failed.stream().map(TaskRow::route).collect(Collectors.toSet());
        alerts.replace(
                AlertKind.TASK_FAILED,
                failed.stream().map(TaskAlerts::taskFailed).toList());
        updateFailingRoutes(survey.failingRoutes(), survey.began());
        updateFailingDeliveries(survey);
        resolveReturnedReceivers(survey.retried());
        alerts.addFacts(AlertKind.ROUTE_FAILING, this::succeedingRoutes);
        alerts.addFacts(AlertKind.RECEIVER_AWAY, this::succeedingRoutes);
        updateFailingInquiries(survey.refusedInquiries(), survey.failingDeliveries());
        alerts.replace(
                AlertKind.EVENT_CONFLICT,
                health.latestConflicts().entrySet().stream()
                        .map(conflict -> new Alert(
                                        AlertKind.EVENT_CONFLICT,
                                        conflict.getKey(),
                                        Alert.Severity.WARNING,
                                        "An event id arrived again with different content, and the conflict is"
                                                + " unresolved.",
                                        facts(conflict.getValue()))
                                .withError(conflict.getValue().lastError()))
                        .toList());
        keepWhile(AlertKind.ORDER_BLOCKED, task -> task.status() == TaskStatus.FAILED);
        keepWhile(AlertKind.EARLY_OVERDUE, TaskAlerts::isUnsettled);
        keepWhile(AlertKind.EFFECT_MISSING, this::isEffectInDoubt);
        return survey;
    }

    /** As of the last update. */
    public Set<String> routesWithFailedTasks() {
        return routesWithFailedTasks;
    }

    /** A task of each route that the last update found failing. */
    public List<TaskRow> failing() {
        return List.copyOf(failingRoutes.values());
    }

    private static Alert taskFailed(TaskRow task) {
        return new Alert(
                        AlertKind.TASK_FAILED,
                        task.route(),
                        Alert.Severity.WARNING,
                        "Failed deliveries are waiting for an operator. The latest is " + task.id() + ".",
                        facts(task))
                .withError(task.lastError());
    }

    /** A route whose tasks have run out of retries is still failing: only a success or an operator ends the alert. */
    private void updateFailingRoutes(List<TaskRow> found, Map<String, Instant> began) {
        failingRoutes
                .values()
                .removeIf(task -> health.hasSucceededSince(task.route(), task.updatedAt())
                        || health.isHarmless(task)
                        || tasks.find(task.id()).filter(TaskAlerts::isUnsettled).isEmpty());
        found.forEach(task -> failingRoutes.put(task.route(), task));
        // These have an alert of their own, which names the cause.
        failingRoutes.values().removeIf(InquiryTasks::isRefused);
        alerts.replace(
                AlertKind.ROUTE_FAILING,
                failingRoutes.values().stream()
                        .map(task -> new Alert(
                                        AlertKind.ROUTE_FAILING,
                                        task.route(),
                                        Alert.Severity.CRITICAL,
                                        "For over a minute no attempt on this route has succeeded. Check the receiver"
                                                + " or the queue's consumer.",
                                        facts(task))
                                .withError(task.lastError())
                                .began(Optional.ofNullable(began.get(task.route()))))
                        .toList());
    }

    /**
     * The route's other successes do not end this alert, and it does not hide a later outage of the route. Once it is
     * open, it covers every retried delivery to the same receiver, so that its message counts them all.
     */
    private void updateFailingDeliveries(TaskHealthStore.Survey survey) {
        Map<String, TaskRow> failing = new HashMap<>();
        survey.failingDeliveries().forEach(task -> failing.put(task.route(), task));
        Set<String> open = new HashSet<>(failing.keySet());
        alerts.unresolved(AlertKind.DELIVERY_FAILING).forEach(alert -> open.add(alert.subject()));
        survey.retried().stream()
                .filter(task -> open.stream()
                        .anyMatch(route -> alerts.routesOfSameReceiver(route).contains(task.route())))
                .filter(task -> !failing.containsKey(task.route()) && !health.isHarmless(task))
                .forEach(task -> failing.put(task.route(), task));
        alerts.replace(
                AlertKind.DELIVERY_FAILING,
                failing.values().stream()
                        .filter(task -> !isInquiry(task))
                        .map(task -> new Alert(
                                        AlertKind.DELIVERY_FAILING,
                                        task.route(),
                                        Alert.Severity.WARNING,
                                        "The receiver keeps failing this delivery.",
                                        facts(task))
                                .withError(task.lastError())
                                .began(Optional.ofNullable(survey.began().get(task.route()))))
                        .map(this::withFailingNode)
                        .toList());
    }

    private Alert withFailingNode(Alert alert) {
        return failingHereSince
                        .apply(alert.subject())
                        .filter(since -> health.hasSucceededSince(alert.subject(), since))
                        .isPresent()
                ? alert.withFact(AlertWording.REASON, AlertWording.ONE_NODE).withFact("node", node)
                : alert;
    }

    /** A receiver is not down while one of its routes succeeds. */
    private Map<String, String> succeedingRoutes(String route) {
        Instant since = Optional.ofNullable(failingRoutes.get(route))
                .map(TaskRow::updatedAt)
                .orElseGet(() -> awayRoutes.getOrDefault(route, Instant.MAX));
        return Map.of(
                AlertWording.SUCCEEDING,
                alerts.routesOfSameReceiver(route).stream()
                        .filter(other -> !since.equals(Instant.MAX) && !failingRoutes.containsKey(other))
                        .filter(other -> health.hasSucceededSince(other, since.minus(SUCCESS_SHOWS_LIFE)))
                        .collect(Collectors.joining(Incidents.SEPARATOR)));
    }

    /** A breaker stays half-open until it gets enough deliveries, but other nodes may have taken the whole backlog. */
    private void resolveReturnedReceivers(List<TaskRow> retried) {
        Set<String> away = alerts.open().stream()
                .filter(alert -> alert.kind().equals(AlertKind.RECEIVER_AWAY.code()))
                .map(Alert::subject)
                .collect(Collectors.toSet());
        retried.forEach(task -> awayRoutes.putIfAbsent(task.route(), task.updatedAt()));
        awayRoutes.keySet().retainAll(away);
        awayRoutes.forEach((route, since) -> {
            if (retried.stream().noneMatch(task -> task.route().equals(route))
                    && health.hasSucceededSince(route, since)) {
                alerts.resolve(AlertKind.RECEIVER_AWAY, route);
            }
        });
    }

    /** Inquiries that the provider refuses, or that have failed for a minute, whether or not others succeed. */
    private void updateFailingInquiries(List<TaskRow> refused, List<TaskRow> failingAlone) {
        Alerts ofInquiries = alerts.forCause("inquiries");
        Set<String> endpoints = new HashSet<>();
        List<TaskRow> failing = new ArrayList<>(refused);
        Stream.concat(failingRoutes.values().stream(), failingAlone.stream())
                .filter(task -> isInquiry(task) && !InquiryTasks.isRefused(task))
                .forEach(failing::add);
        for (TaskRow task : failing) {
            endpoints.add(task.endpoint());
            ofInquiries.raise(new Alert(
                            AlertKind.PROVIDER_NOT_ASKED,
                            task.endpoint(),
                            InquiryTasks.mayMoveMoney(task) ? Alert.Severity.CRITICAL : Alert.Severity.WARNING,
                            "The provider cannot be queried, so some events are not confirmed or booked. The queries"
                                    + " will be retried.",
                            facts(task))
                    .withError(task.lastError()));
        }
        failingEndpoints.stream()
                .filter(endpoint -> !endpoints.contains(endpoint))
                .forEach(endpoint -> ofInquiries.resolve(AlertKind.PROVIDER_NOT_ASKED, endpoint));
        failingEndpoints = endpoints;
    }

    /** For alerts that the worker raises once, with the task id as their subject. */
    private void keepWhile(AlertKind kind, Predicate<TaskRow> causeRemains) {
        for (Alert alert : alerts.unresolved(kind)) {
            tasks.find(TaskId.of(alert.subject()))
                    .filter(causeRemains)
                    .ifPresentOrElse(
                            task -> alerts.raise(
                                    new Alert(kind, alert.subject(), alert.severity(), alert.summary(), facts(task))
                                            .withError(task.lastError())),
                            () -> alerts.resolve(kind, alert.subject()));
        }
    }

    /** The discrepancy has the same code as the alert. */
    private boolean isEffectInDoubt(TaskRow task) {
        return task.status() != TaskStatus.COMPENSATED
                && !health.hasResolvedDiscrepancy(task, AlertKind.EFFECT_MISSING.code());
    }

    private static boolean isInquiry(TaskRow task) {
        return task.route().startsWith(Incidents.INQUIRY_ROUTES);
    }

    private static boolean isUnsettled(TaskRow task) {
        return task.status() != TaskStatus.SUCCESS && task.status() != TaskStatus.COMPENSATED;
    }

    private static Map<String, String> facts(TaskRow task) {
        return Map.of(
                "task",
                task.id().toString(),
                "route",
                task.route(),
                "endpoint",
                task.endpoint(),
                "account",
                task.source(),
                "biz_type",
                task.bizType(),
                "biz_id",
                ErrorText.of(task.bizId(), MAX_ID_LENGTH),
                "event_id",
                ErrorText.of(task.eventId(), MAX_ID_LENGTH));
    }
}
