package tallygate.gateway.alert;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.gateway.text.UrlText;

/**
 * What an alert is about, with its incident and how long it must last before it is sent. Within an incident, the
 * likelier cause comes first. An alert keeps the code as text, because a newer node may raise one that is not here.
 */
public enum AlertKind {
    DATABASE_DOWN(IncidentKind.NOT_RECORDED, Runbook.DATABASE, AlertProblem.DATABASE),
    CALLBACKS_NOT_STORED(IncidentKind.NOT_RECORDED, Runbook.DATABASE, AlertProblem.DATABASE),
    BOOKING_STALLED(IncidentKind.NOT_RECORDED, Runbook.DATABASE, AlertProblem.DATABASE),

    DATA_RESTORED(IncidentKind.NOT_DELIVERED, Runbook.DATABASE, AlertProblem.DATABASE),
    LANE_PAUSED(IncidentKind.NOT_DELIVERED, Runbook.DELIVERIES, AlertProblem.SHOP_REFUSES),
    CONSUMERS_GONE(IncidentKind.NOT_DELIVERED, Runbook.BACKLOG, AlertProblem.SHOP_DOWN),
    HANDLER_STUCK(IncidentKind.NOT_DELIVERED, Runbook.DELIVERIES, AlertProblem.LATE_DELIVERIES),
    ROUTE_FAILING(IncidentKind.NOT_DELIVERED, Runbook.DELIVERIES, AlertProblem.SHOP_DOWN),
    DELIVERY_FAILING(IncidentKind.NOT_DELIVERED, Runbook.DELIVERIES, AlertProblem.SHOP_REFUSES),
    /** An open breaker usually precedes {@code route-failing}, which takes up to three minutes and says more. */
    RECEIVER_AWAY(IncidentKind.NOT_DELIVERED, Runbook.DELIVERIES, AlertProblem.SHOP_DOWN, Duration.ofSeconds(195)),
    EARLY_OVERDUE(IncidentKind.NOT_DELIVERED, Runbook.DELIVERIES, AlertProblem.SHOP_REFUSES),
    BACKLOG_AGE(IncidentKind.NOT_DELIVERED, Runbook.BACKLOG, AlertProblem.LATE_DELIVERIES),
    WORK_DELAY(IncidentKind.NOT_DELIVERED, Runbook.BACKLOG, AlertProblem.LATE_DELIVERIES),
    PARTICIPANT_FAILING(IncidentKind.NOT_DELIVERED, Runbook.SAGAS, AlertProblem.SAGAS),
    SAGA_COMPENSATION_STUCK(IncidentKind.NOT_DELIVERED, Runbook.SAGAS, AlertProblem.SAGAS),
    SAGA_WAITING(IncidentKind.NOT_DELIVERED, Runbook.SAGAS, AlertProblem.SAGAS),
    SAGA_UNKNOWN_KIND(IncidentKind.NOT_DELIVERED, Runbook.SAGAS, AlertProblem.SAGAS),

    PROXY_NOT_TRUSTED(IncidentKind.NOT_ARRIVING, Runbook.WEBHOOKS, AlertProblem.NO_WEBHOOKS),
    ENDPOINT_UNREACHABLE(IncidentKind.NOT_ARRIVING, Runbook.WEBHOOKS, AlertProblem.NO_WEBHOOKS),
    ENDPOINT_REFUSES_EVERYTHING(IncidentKind.NOT_ARRIVING, Runbook.WEBHOOKS, AlertProblem.NO_WEBHOOKS),
    WEBHOOKS_REJECTED(IncidentKind.NOT_ARRIVING, Runbook.WEBHOOKS, AlertProblem.NO_WEBHOOKS),
    OWN_MERCHANT_REJECTED(IncidentKind.NOT_ARRIVING, Runbook.WEBHOOKS, AlertProblem.PAYMENTS),
    GAP_FOUND(IncidentKind.NOT_ARRIVING, Runbook.WEBHOOKS, AlertProblem.NO_WEBHOOKS),
    NO_TRAFFIC(IncidentKind.NOT_ARRIVING, Runbook.WEBHOOKS, AlertProblem.NO_WEBHOOKS),

    FAILED_TASK_RATIO(IncidentKind.NEEDS_DECISION, Runbook.DELIVERIES, AlertProblem.SHOP_REFUSES),
    TASK_FAILED(IncidentKind.NEEDS_DECISION, Runbook.DELIVERIES, AlertProblem.SHOP_REFUSES),
    ORDER_BLOCKED(IncidentKind.NEEDS_DECISION, Runbook.DELIVERIES, AlertProblem.SHOP_REFUSES),
    SAGA_DEAD_LETTER(IncidentKind.NEEDS_DECISION, Runbook.SAGAS, AlertProblem.SAGAS),
    SAGA_HELD(IncidentKind.NEEDS_DECISION, Runbook.SAGAS, AlertProblem.SAGAS),
    SAGA_ROLLED_BACK(IncidentKind.NEEDS_DECISION, Runbook.SAGAS, AlertProblem.SAGAS),
    WEBHOOKS_LOST(IncidentKind.NEEDS_DECISION, Runbook.DATABASE, AlertProblem.PAYMENTS),
    EFFECT_MISSING(IncidentKind.NEEDS_DECISION, Runbook.DELIVERIES, AlertProblem.PAYMENTS),
    EVENT_CONFLICT(IncidentKind.NEEDS_DECISION, Runbook.WEBHOOKS, AlertProblem.PAYMENTS),
    DISCREPANCIES_CAPPED(IncidentKind.NEEDS_DECISION, Runbook.RECONCILIATION, AlertProblem.PAYMENTS),
    DISCREPANCIES_OPEN(IncidentKind.NEEDS_DECISION, Runbook.RECONCILIATION, AlertProblem.PAYMENTS),

    NODE_DOWN(IncidentKind.NONE, Runbook.NODES, AlertProblem.NODE),
    EVENT_TYPE_REFUSED(IncidentKind.NONE, Runbook.DELIVERIES, AlertProblem.SHOP_REFUSES),
    JAR_CONFLICT(IncidentKind.NONE, Runbook.DELIVERIES, AlertProblem.SETUP),
    PROBE_FAILING(IncidentKind.NONE, Runbook.DELIVERIES, AlertProblem.PAYMENTS),
    CERTIFICATES_NOT_FETCHED(IncidentKind.NONE, Runbook.WEBHOOKS, AlertProblem.PROVIDER),
    CERTIFICATE_ENDS(IncidentKind.NONE, Runbook.WEBHOOKS, AlertProblem.SETUP),
    KEY_ENDS(IncidentKind.NONE, Runbook.WEBHOOKS, AlertProblem.SETUP),
    PROVIDER_NOT_ASKED(IncidentKind.NONE, Runbook.WEBHOOKS, AlertProblem.PROVIDER),
    WEBHOOK_MISCONFIGURED(IncidentKind.NONE, Runbook.WEBHOOKS, AlertProblem.NO_WEBHOOKS),
    TEST_ENVIRONMENT(IncidentKind.NONE, Runbook.WEBHOOKS, AlertProblem.SETUP),
    EVENT_QUARANTINED(IncidentKind.NONE, Runbook.WEBHOOKS, AlertProblem.PAYMENTS),
    MAYBE_FORGED(IncidentKind.NONE, Runbook.WEBHOOKS, AlertProblem.PAYMENTS),
    PROVIDER_FAULT(IncidentKind.NONE, Runbook.WEBHOOKS, AlertProblem.PAYMENTS),
    PLAN_UNSAFE(IncidentKind.NONE, Runbook.DATABASE, AlertProblem.DATABASE),
    /** After a start, the backup needs some minutes to catch up. */
    BACKUP_STALE(IncidentKind.NONE, Runbook.DATABASE, AlertProblem.DATABASE, Duration.ofMinutes(15)),
    JOB_STALE(IncidentKind.NONE, Runbook.NODES, AlertProblem.NODE),
    CLOCK_SKEW(IncidentKind.NONE, Runbook.NODES, AlertProblem.NODE),
    CLOCK_STOPS_WORK(IncidentKind.NONE, Runbook.NODES, AlertProblem.NODE),
    LANE_ORDER_UNKNOWN(IncidentKind.NONE, Runbook.NODES, AlertProblem.SETUP),
    /** Configurations differ during every rollout. */
    CONFIG_DRIFT(IncidentKind.NONE, Runbook.NODES, AlertProblem.SETUP, Duration.ofMinutes(15)),
    ALERTS_NOT_DELIVERED(IncidentKind.NONE, Runbook.NODES, AlertProblem.SETUP),
    TEST(IncidentKind.NONE, Runbook.NODES, AlertProblem.NONE),
    STATE_UNEXPLAINED(IncidentKind.NONE, Runbook.INTEGRITY, AlertProblem.INTEGRITY),
    ILLEGAL_MOVE(IncidentKind.NONE, Runbook.INTEGRITY, AlertProblem.INTEGRITY),
    PAYLOAD_UNREADABLE(IncidentKind.NONE, Runbook.INTEGRITY, AlertProblem.INTEGRITY),
    AUDIT_HEADS(IncidentKind.NONE, Runbook.INTEGRITY, AlertProblem.SETUP),
    RECONCILE(IncidentKind.NONE, Runbook.RECONCILIATION, AlertProblem.PROVIDER),
    NOT_RECONCILED(IncidentKind.NONE, Runbook.RECONCILIATION, AlertProblem.NO_STATEMENT),
    STATEMENT_LATE(IncidentKind.NONE, Runbook.RECONCILIATION, AlertProblem.NO_STATEMENT),
    STATEMENT_NOT_FETCHED(IncidentKind.NONE, Runbook.RECONCILIATION, AlertProblem.NO_STATEMENT),
    STATEMENT_REFUSED(IncidentKind.NONE, Runbook.RECONCILIATION, AlertProblem.NO_STATEMENT),
    STATEMENT_TEST_ROWS(IncidentKind.NONE, Runbook.RECONCILIATION, AlertProblem.SETUP),
    SAGA_PATROL(IncidentKind.NONE, Runbook.SAGAS, AlertProblem.SAGAS),
    SAGA_STEP_SLOW(IncidentKind.NONE, Runbook.SAGAS, AlertProblem.SAGAS);

    public enum Runbook {
        DELIVERIES,
        BACKLOG,
        WEBHOOKS,
        DATABASE,
        NODES,
        INTEGRITY,
        RECONCILIATION,
        SAGAS
    }

    private static final Map<String, AlertKind> BY_CODE =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(AlertKind::code, kind -> kind));

    private final String code = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final IncidentKind incident;
    private final Runbook runbook;
    private final AlertProblem problem;
    private final Duration minAge;

    AlertKind(IncidentKind incident, Runbook runbook, AlertProblem problem) {
        this(incident, runbook, problem, Duration.ZERO);
    }

    AlertKind(IncidentKind incident, Runbook runbook, AlertProblem problem, Duration minAge) {
        this.incident = incident;
        this.runbook = runbook;
        this.problem = problem;
        this.minAge = minAge;
    }

    public static Optional<AlertKind> of(String code) {
        return Optional.ofNullable(BY_CODE.get(code));
    }

    /** A path relative to the runbooks folder. */
    public static String runbookOf(String code) {
        return of(code).map(kind -> kind.runbook.name().toLowerCase(Locale.ROOT))
                        .orElse("README") + ".md#" + code;
    }

    /** As stored and sent. */
    public String code() {
        return code;
    }

    public Runbook runbook() {
        return runbook;
    }

    public IncidentKind incident() {
        return incident;
    }

    AlertProblem problem() {
        return problem;
    }

    Duration minAge() {
        return minAge;
    }

    /** Whether an outage can leave such an alert behind: a delay, a recovery, a stale job or a misread clock. */
    boolean followsOutage() {
        return List.of(BACKLOG_AGE, WORK_DELAY, GAP_FOUND, NO_TRAFFIC, JOB_STALE, CLOCK_SKEW, CLOCK_STOPS_WORK)
                .contains(this);
    }

    /** Its subject is a route whose deliveries are kept waiting. */
    public boolean delaysRoute() {
        return runbook == Runbook.BACKLOG || this == ROUTE_FAILING || this == RECEIVER_AWAY || this == LANE_PAUSED;
    }

    /** Its subject is a route with failed deliveries. */
    public boolean isOfFailures() {
        return this == TASK_FAILED || this == FAILED_TASK_RATIO;
    }

    /** The console page where an alert can be dealt with. */
    public static String pageOf(String code, String subject, Map<String, String> facts) {
        return switch (of(code).orElse(null)) {
            case TASK_FAILED, FAILED_TASK_RATIO -> "/tasks?status=failed&route=" + UrlText.encode(subject);
            case DELIVERY_FAILING -> pageNamedBy(facts, "task").orElse("/alerts");
            case DATA_RESTORED -> "/lanes";
            case DISCREPANCIES_OPEN ->
                facts.containsKey(AlertWording.DISCREPANCY_KIND)
                        ? "/discrepancies/" + UrlText.encode(facts.getOrDefault("discrepancy", ""))
                        : "/discrepancies";
            case DISCREPANCIES_CAPPED -> "/discrepancies";
            case NOT_RECONCILED, WEBHOOKS_LOST -> "/books";
            case EVENT_CONFLICT -> "/conflicts";
            case KEY_ENDS ->
                facts.containsKey(AlertWording.TOKEN)
                        ? "/tokens"
                        : pageNamedBy(facts, "endpoint").orElse("/alerts");
            case ENDPOINT_UNREACHABLE, NO_TRAFFIC -> "/";
            case CONFIG_DRIFT, NODE_DOWN -> "/nodes";
            case ENDPOINT_REFUSES_EVERYTHING, WEBHOOKS_REJECTED, OWN_MERCHANT_REJECTED -> "/rejected";
            case SAGA_DEAD_LETTER, SAGA_PATROL -> "/dead-letters";
            case PARTICIPANT_FAILING -> facts.getOrDefault("dead_letters", "").isEmpty() ? "/sagas" : "/dead-letters";
            case SAGA_ROLLED_BACK -> "/sagas/" + UrlText.encode(subject);
            case SAGA_HELD, SAGA_WAITING, SAGA_COMPENSATION_STUCK, SAGA_STEP_SLOW, SAGA_UNKNOWN_KIND -> {
                String order = facts.getOrDefault("biz_id", "");
                yield order.isEmpty() ? "/sagas" : "/sagas?order=" + UrlText.encode(order);
            }
            case null, default ->
                subject.equals(facts.get("route"))
                        ? routePage(subject)
                        : pageNamedBy(facts, "task", "endpoint").orElse("/alerts");
        };
    }

    /** An internal queue, such as {@code (booking)}, has no page of its own. */
    private static String routePage(String route) {
        return route.startsWith("(") ? "/lanes" : "/lanes/" + UrlText.encode(route);
    }

    /** The console page of the first of these facts that is there. */
    static Optional<String> pageNamedBy(Map<String, String> facts, String... names) {
        return Stream.of(names)
                .filter(name -> !facts.getOrDefault(name, "").isEmpty())
                .map(name -> "/" + name + "s/" + UrlText.encode(facts.getOrDefault(name, "")))
                .findFirst();
    }
}
