package tallygate.gateway.admin.console.view;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.admin.api.AlertsApi.AlertView;
import tallygate.gateway.admin.api.IncidentsApi;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertProblem;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Incident;
import tallygate.gateway.alert.IncidentKind;
import tallygate.gateway.alert.IncidentWording;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.identity.AccessToken;
import tallygate.gateway.ingest.RejectedPayments;

/**
 * Builds the console's list of what an operator must do now, with each problem listed once.
 *
 * <p>The constructor adds the incidents first, then the problems that the database shows even before an alert opens
 * (obstructed routes, failed tasks, discrepancies and so on), and last the remaining alerts. Each item removes the
 * alerts that it covers from {@code unlisted}. So a failing route and its backlog alert make one item.
 */
public final class Attention {
    private static final Logger log = LoggerFactory.getLogger(Attention.class);
    private static final int BRIEF_ITEMS = 3;
    private static final int EVIDENCE_MAX = 50;
    private static final Set<String> URGENT = Set.of("failed", "dead");

    /**
     * An alert that is a symptom of another is normally hidden. These are listed anyway: each waits for a decision of
     * its own, and no other item leads to it.
     */
    private static final Set<String> DECISIONS = Set.of(AlertKind.SAGA_HELD.code(), AlertKind.SAGA_ROLLED_BACK.code());

    /**
     * @param icon the CSS class of its status icon
     * @param runbook the kind of alert whose runbook applies; may be empty
     * @param retried the routes whose deliveries the reader can retry
     * @param alerts the open alerts that it stands for
     * @param evidence the cause, newest order and alerts of an incident; empty for other items
     */
    public record Item(
            String icon,
            String title,
            String text,
            String href,
            String runbook,
            List<LaneView> retried,
            List<AlertView> alerts,
            String evidence) {}

    private final PageContext context;
    private final OverviewView now;
    private final List<IncidentsApi.Recorded> recorded;
    private final List<Item> items = new ArrayList<>();

    /** The open alerts that no item stands for yet. */
    private final List<AlertView> unlisted;

    public Attention(PageContext context, OverviewView now) {
        this(context, now, List.of());
    }

    /** @param recorded says who was told of the open incidents */
    public Attention(PageContext context, OverviewView now, List<IncidentsApi.Recorded> recorded) {
        this.recorded = recorded;
        this.context = context;
        this.now = now;
        this.unlisted = new ArrayList<>(now.alerts());
        unlisted.removeIf(alert -> Incidents.isSymptom(alert.facts()) && !DECISIONS.contains(alert.kind()));
        now.incidents().forEach(this::addIncident);
        addRoutes();
        addQueues();
        addRejections();
        addTokens();
        addAlerts();
        items.sort(Comparator.comparing((Item item) -> !URGENT.contains(item.icon()))
                .thenComparing(item -> item.evidence().isEmpty())
                .thenComparingInt(item -> AlertProblem.rankOf(item.runbook())));
    }

    /** Most urgent first. */
    public List<Item> items() {
        return List.copyOf(items);
    }

    /** Every incident, and other items while there is room. */
    public List<Item> briefItems() {
        return items.stream()
                .filter(item -> !item.evidence().isEmpty() || items.indexOf(item) < BRIEF_ITEMS)
                .toList();
    }

    boolean concerns(AlertKind.Runbook... topics) {
        return items.stream()
                .flatMap(item -> Stream.concat(
                        Stream.of(item.runbook()), item.alerts().stream().map(AlertView::kind)))
                .flatMap(kind -> AlertKind.of(kind).stream())
                .anyMatch(kind -> List.of(topics).contains(kind.runbook()));
    }

    /** An alert's severity, age and facts. */
    public String details(AlertView alert) {
        List<String> parts =
                new ArrayList<>(List.of(context.label("severity", alert.severity()), context.ago(alert.since())));
        parts.addAll(context.alertWording().facts(alert.facts()));
        return withReason(context, String.join(" · ", parts), AlertWording.error(alert.facts(), AlertWording.ERROR));
    }

    /** Takes the alerts that an item stands for, so that they get no item of their own. */
    private List<AlertView> take(BiPredicate<AlertKind, AlertView> isSameProblem) {
        List<AlertView> taken = unlisted.stream()
                .filter(alert -> AlertKind.of(alert.kind())
                        .filter(kind -> isSameProblem.test(kind, alert))
                        .isPresent())
                .toList();
        unlisted.removeAll(taken);
        return taken;
    }

    private void addIncident(Incident incident) {
        unlisted.removeIf(alert -> incident.has(alert.kind(), alert.subject()));
        IncidentWording wording = context.incidentWording();
        AlertView lead = view(incident.advice(), incident);
        items.add(new Item(
                incident.severity() == Alert.Severity.CRITICAL ? "failed" : "warn",
                wording.title(incident),
                describe(lead),
                page(lead),
                lead.kind(),
                now.routes().stream()
                        .filter(route -> mayRetry(route)
                                && incident.key().kind() == IncidentKind.NOT_DELIVERED
                                && incident.evidence().stream()
                                        .map(Alert::subject)
                                        .anyMatch(route.route()::equals))
                        .toList(),
                incident.evidence().stream()
                        .limit(EVIDENCE_MAX)
                        .map(alert -> view(alert, incident))
                        .toList(),
                causeOf(context, incident)
                        + recorded.stream()
                                .filter(one -> one.until().isEmpty()
                                        && one.incident().worst().key().equals(incident.key()))
                                .findFirst()
                                .map(one -> " · " + EndedIncident.whoWasTold(context, one.incident()))
                                .orElse("")));
    }

    static String causeOf(PageContext context, Incident incident) {
        IncidentWording wording = context.incidentWording();
        String kinds = incident.evidence().stream()
                .map(alert -> context.alertTitle(alert.kind()))
                .distinct()
                .collect(Collectors.joining(", "));
        String cause = Stream.concat(wording.firstLines(incident).stream(), Stream.of(wording.text("evidence", kinds)))
                .collect(Collectors.joining(" · "));
        return withReason(context, cause, incident.error().orElse(Sentence.EMPTY));
    }

    /**
     * Replaces the error that an alert's text quotes by its readable version. That text is made for other systems, so
     * the shop's own words in it are encrypted.
     */
    private static String withReason(PageContext context, String text, Sentence error) {
        return text.replace(error.in(context.alertWording().language()), context.text(error));
    }

    private AlertView view(Alert alert, Incident incident) {
        Instant since = now.alerts().stream()
                .filter(open ->
                        open.kind().equals(alert.kind()) && open.subject().equals(alert.subject()))
                .map(AlertView::since)
                .filter(incident.since()::isBefore)
                .findFirst()
                .orElse(incident.since());
        return new AlertView(
                alert.kind(),
                alert.subject(),
                alert.severity().name().toLowerCase(Locale.ROOT),
                alert.summary(),
                alert.facts(),
                since,
                "");
    }

    private boolean inIncident(BiPredicate<AlertKind, Alert> isWanted) {
        return now.incidents().stream()
                .flatMap(incident -> incident.evidence().stream())
                .anyMatch(alert -> AlertKind.of(alert.kind())
                        .filter(kind -> isWanted.test(kind, alert))
                        .isPresent());
    }

    private boolean mayRetry(LaneView route) {
        return context.may("operate") && route.isFailing();
    }

    /**
     * Adds each paused, failing or saturated route that no incident covers, and then the route with the oldest backlog
     * if it is late and nothing else reports that.
     */
    private void addRoutes() {
        Set<String> obstructed = new HashSet<>();
        for (LaneView route : now.routes()) {
            if (inIncident((kind, alert) -> kind.incident() == IncidentKind.NOT_DELIVERED
                    && alert.subject().equals(route.route()))) {
                obstructed.add(route.route());
                continue;
            }
            obstacle(route).ifPresent(obstacle -> {
                obstructed.add(route.route());
                items.add(new Item(
                        obstacle.sign(),
                        obstacle.title(),
                        obstacle.text(),
                        obstacle.link(),
                        route.alertKind().code(),
                        mayRetry(route) ? List.of(route) : List.of(),
                        take((kind, alert) ->
                                kind.delaysRoute() && alert.subject().equals(route.route())),
                        ""));
            });
        }

        now.late()
                .filter(age -> !obstructed.contains(age.route())
                        && unlisted.stream()
                                .noneMatch(alert -> alert.subject().equals(age.route())
                                        && alert.severity().equals("critical")))
                .ifPresent(age -> add(
                        "failed",
                        context.text("overview.late", age.route(), context.span(age.due())),
                        context.text("overview.late-hint"),
                        "/lanes",
                        AlertKind.BACKLOG_AGE.code(),
                        take((kind, alert) ->
                                kind.delaysRoute() && alert.subject().equals(age.route()))));
    }

    /** A route whose obstacle cannot be worded gets no item, which leaves its alerts to be listed. */
    private Optional<OverviewView.Verdict> obstacle(LaneView route) {
        try {
            return route.obstacle(context);
        } catch (RuntimeException e) {
            log.error("route={} its obstacle could not be rendered", route.route(), e);
            return Optional.empty();
        }
    }

    private void addQueues() {
        var waiting = now.waiting();
        addQueue(
                waiting.failed(),
                "failed",
                "todo.failed",
                TaskList.FAILED,
                AlertKind.TASK_FAILED,
                AlertKind.FAILED_TASK_RATIO);
        addQueue(
                waiting.deadLetters(),
                "dead",
                "todo.dead-letters",
                "/dead-letters",
                AlertKind.SAGA_DEAD_LETTER,
                AlertKind.SAGA_PATROL);
        addQueue(waiting.discrepancies(), "warn", "todo.discrepancies", "/discrepancies", AlertKind.DISCREPANCIES_OPEN);
        addQueue(waiting.conflicts(), "conflict", "todo.conflicts", "/conflicts", AlertKind.EVENT_CONFLICT);
        addQueue(waiting.approvals(), "person", "todo.approvals", "/approvals");
    }

    /** @param kinds the alerts that say the same; the first names the runbook */
    private void addQueue(int count, String icon, String key, String href, AlertKind... kinds) {
        if (count > 0 && !inIncident((kind, _) -> List.of(kinds).contains(kind))) {
            List<AlertView> alerts = take((kind, _) -> List.of(kinds).contains(kind));
            String text = alerts.stream()
                    .filter(alert -> alert.facts().containsKey(AlertWording.WAITING)
                            || alert.subject().startsWith(Incidents.INQUIRY_ROUTES))
                    .map(this::describe)
                    .reduce((one, other) -> one + " " + other)
                    .orElse(context.text(key + "-hint"));
            String title = context.text(key, count >= 1_000 ? "1,000+" : count);
            add(icon, title, text, href, kinds.length == 0 ? "" : kinds[0].code(), alerts);
        }
    }

    /** Listed beside an alert about rejections too, since the payments are still missing when that has ended. */
    private void addRejections() {
        List<RejectedPayments.Missing> missing = now.rejections();
        if (!missing.isEmpty()) {
            add(
                    "warn",
                    context.text("overview.rejected", missing.size() >= 1_000 ? "1,000+" : missing.size()),
                    context.text("overview.rejected-hint"),
                    "/rejected/payments",
                    "",
                    List.of());
        }
    }

    private void addTokens() {
        List<AccessToken> tokens = now.noticedTokens();
        if (tokens.isEmpty() || !context.may("users")) {
            return;
        }
        Map<Boolean, List<AccessToken>> byRevoked = tokens.stream()
                .collect(Collectors.partitioningBy(token -> token.revokedAt().isPresent()));
        Sentence text = TokenWording.add(
                Sentence.of("todo.tokens-hint"), "user.tokens-revoked", byRevoked.getOrDefault(true, List.of()));
        add(
                "warn",
                context.text("todo.tokens", tokens.size()),
                context.text(TokenWording.add(text, "user.tokens-kept", byRevoked.getOrDefault(false, List.of()))),
                "/tokens",
                "",
                List.of());
    }

    /** One item per kind, worded as its most severe alert. */
    private void addAlerts() {
        Map<String, List<AlertView>> byKind = unlisted.stream()
                .collect(Collectors.groupingBy(AlertView::kind, LinkedHashMap::new, Collectors.toList()));
        byKind.forEach((kind, alerts) -> {
            AlertView first = alerts.getFirst();
            String title = context.alertTitle(kind);
            add(
                    first.severity().equals("critical") ? "failed" : "warn",
                    alerts.size() == 1 ? title : context.text("todo.alerts", title, alerts.size()),
                    describe(first),
                    alerts.size() == 1 ? page(first) : "/alerts",
                    kind,
                    alerts);
        });
    }

    public String page(AlertView alert) {
        return AlertKind.pageOf(alert.kind(), alert.subject(), alert.facts());
    }

    public String describe(AlertView alert) {
        String text = context.alertWording().describe(alert.kind(), alert.subject(), alert.summary(), alert.facts());
        return withReason(context, text, AlertWording.error(alert.facts(), AlertWording.ERROR));
    }

    private void add(String icon, String title, String text, String href, String runbook, List<AlertView> alerts) {
        items.add(new Item(icon, title, text, href, runbook, List.of(), alerts, ""));
    }
}
