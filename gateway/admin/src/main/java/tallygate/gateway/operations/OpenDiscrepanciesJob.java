package tallygate.gateway.operations;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.AlertWording;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.alert.IncidentWording;
import tallygate.gateway.alert.Incidents;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.probe.BalanceResult;
import tallygate.gateway.probe.ComparisonSummary;
import tallygate.gateway.probe.OrderComparison;
import tallygate.gateway.response.FormReport;
import tallygate.gateway.response.Responder;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.text.ErrorText;

/**
 * Exports the number of unresolved discrepancies as a gauge, and keeps one alert open while there are any.
 *
 * <p>The alert is divided into <em>parts</em>, which channels and the console get in its place: one for each account
 * and kind of discrepancy, with its orders and money. Some kinds alert only after a delay, because they often close by
 * themselves.
 */
public final class OpenDiscrepanciesJob {
    public static final Duration INTERVAL = Duration.ofMinutes(1);

    /** An alert must not go on asking for a decision that has been made. */
    private static final Duration INTERVAL_WHILE_OPEN = Duration.ofSeconds(10);

    /**
     * How long to hold the alert back if all discrepancies are about events that are still being fetched from the
     * provider. A provider whose API fails gets its own alert after a minute, which says more.
     */
    private static final Duration PROVIDER_ALERT_WAIT = Duration.ofSeconds(75);

    private static final String SUBJECT = "reconcile";
    private static final int READ_MAX = 1_000;
    private static final int ORDER_LENGTH_MAX = 128;

    private final DiscrepancyStore store;
    private final FormReports forms;
    private final Alerts alerts;
    private final AtomicLong unsettled = new AtomicLong();

    public OpenDiscrepanciesJob(DiscrepancyStore store, FormReports forms, Alerts alerts, MeterRegistry meters) {
        this.store = store;
        this.forms = forms;
        this.alerts = alerts;
        // Another node's alert is not sent before this one has read what it is about.
        alerts.divide(AlertKind.DISCREPANCIES_OPEN, SUBJECT, List.of());
        Gauge.builder("tallygate.discrepancies.open", unsettled::get)
                .description("Unresolved discrepancies.")
                .register(meters);
    }

    /** Runs, and says when to run again. */
    public NextRun step() {
        run();
        return NextRun.after(unsettled.get() > 0 && unsettled.get() < READ_MAX ? INTERVAL_WHILE_OPEN : INTERVAL);
    }

    public void run() {
        List<DiscrepancyStore.Count> counts = store.counts();
        long open = counts.stream().mapToLong(DiscrepancyStore.Count::unsettled).sum();
        unsettled.set(open);
        List<DiscrepancyStore.Count> due =
                counts.stream().filter(OpenDiscrepanciesJob::isDue).toList();
        boolean awaitsProvider = !due.isEmpty()
                && due.stream().mapToLong(DiscrepancyStore.Count::unsettled).sum() == store.countUnfetchedEvents();
        if (due.isEmpty()
                || (awaitsProvider
                        && due.stream().allMatch(count -> count.oldestSeconds() < PROVIDER_ALERT_WAIT.toSeconds()))) {
            alerts.divide(AlertKind.DISCREPANCIES_OPEN, SUBJECT, List.of());
            alerts.resolve(AlertKind.DISCREPANCIES_OPEN, SUBJECT);
            return;
        }
        List<DiscrepancyRow> newest = store.list(DiscrepancyQuery.unsettled(READ_MAX));
        String newestId =
                newest.isEmpty() ? "" : Long.toString(newest.getFirst().id());
        var alert = new Alert(
                AlertKind.DISCREPANCIES_OPEN,
                SUBJECT,
                Alert.Severity.WARNING,
                "Open discrepancies: " + open,
                Map.of("open", Long.toString(open), "discrepancy", newestId));
        Alert whole = awaitsProvider ? Incidents.explainedBy(AlertKind.PROVIDER_NOT_ASKED, alert) : alert;
        alerts.divide(
                AlertKind.DISCREPANCIES_OPEN,
                SUBJECT,
                due.stream().flatMap(count -> parts(whole, count, newest)).toList());
        alerts.raise(whole);
    }

    /**
     * The parts for one account and kind. Discrepancies about an unfamiliar 2xx response ({@code success-doubted}) get
     * one part for each route or saga step.
     */
    private Stream<Alert> parts(Alert whole, DiscrepancyStore.Count count, List<DiscrepancyRow> newest) {
        List<DiscrepancyRow> rows = newest.stream()
                .filter(row -> row.finding().source().equals(count.source())
                        && row.finding().kind().equals(count.kind()))
                .toList();
        if (rows.isEmpty()) {
            rows = store.list(new DiscrepancyQuery(
                    DiscrepancyQuery.unsettled(1).statuses(),
                    Optional.of(count.source()),
                    Optional.of(count.kind()),
                    Long.MAX_VALUE,
                    1));
        }
        boolean isPartial = newest.size() == READ_MAX && rows.size() < count.unsettled();
        return rows.stream()
                .collect(Collectors.groupingBy(row -> FormReport.responderOf(row.finding())))
                .values()
                .stream()
                .map(group -> part(whole, group, isPartial));
    }

    /**
     * Describes a group of discrepancies by its newest one, with the number of orders and the sum of their money.
     *
     * @param isPartial not all of the group was read, so the number is a lower bound
     */
    private Alert part(Alert whole, List<DiscrepancyRow> newestFirst, boolean isPartial) {
        DiscrepancyRow newest = newestFirst.getFirst();
        DiscrepancyFinding finding = newest.finding();
        Optional<Responder> responder = FormReport.responderOf(finding);
        List<Affected> affected =
                newestFirst.stream().flatMap(this::affected).distinct().toList();
        long orders = affected.stream()
                .map(Affected::order)
                .filter(order -> !order.isEmpty())
                .distinct()
                .count();
        List<Money> money =
                affected.stream().flatMap(one -> one.money().stream()).toList();
        String order =
                affected.isEmpty() ? finding.bizId() : affected.getFirst().order();
        boolean mayBeMore = isPartial || (responder.isPresent() && affected.size() >= FormReport.LISTED_MAX);
        Optional<Sentence> alike = alike(newestFirst);
        Alert part = whole.withFact("discrepancy", Long.toString(newest.id()))
                .withFact(
                        responder.isPresent() ? "route" : "account",
                        responder.map(Responder::name).orElse(finding.source()))
                .withFact(AlertWording.DISCREPANCY_KIND, finding.kind())
                .withFact(AlertWording.ORDER, ErrorText.of(order, ORDER_LENGTH_MAX))
                .withFact(AlertWording.ORDERS, (mayBeMore ? AlertWording.AT_LEAST : "") + orders)
                .withFact(AlertWording.AMOUNT, money.isEmpty() ? "" : Money.sums(money, Money::plain))
                .withText("topic", language -> nameOf(finding.kind(), language))
                .withText(
                        "description",
                        language -> alike.map(text -> text.in(language))
                                .orElseGet(() -> new IncidentWording(language)
                                        .text(
                                                "discrepancy",
                                                Long.toString(newest.id()),
                                                finding.sentence().in(language))))
                .began(Optional.of(newestFirst.getLast().openedAt()));
        if (finding.kind().equals(DiscrepancyKind.PAID_BUT_UNDONE.code())) {
            for (AlertKind cause : List.of(AlertKind.PARTICIPANT_FAILING, AlertKind.SAGA_ROLLED_BACK)) {
                part = Incidents.explainedBy(cause, part);
            }
        }
        return part;
    }

    /** What several of a shop's differing orders have in common, which says more than the advice about one of them. */
    private static Optional<Sentence> alike(List<DiscrepancyRow> rows) {
        List<OrderComparison> orders = rows.stream()
                .map(DiscrepancyRow::finding)
                .filter(finding -> finding.kind().equals(DiscrepancyKind.SHOP_DIFFERS.code()))
                .map(finding -> OrderComparison.of(
                        ErrorText.of(finding.bizId(), ORDER_LENGTH_MAX),
                        BalanceResult.DIFFERS,
                        new Money(finding.oursMinor().orElse(0), finding.currency()),
                        finding.theirsMinor().orElse(0)))
                .toList();
        return new ComparisonSummary().add(orders).patterns().stream().reduce(Sentence::then);
    }

    /** @param movement equal for deliveries that report the same money */
    private record Affected(String order, String movement, Optional<Money> money) {}

    /** The orders and money of a discrepancy, newest first. One about a 2xx response has all that got that response. */
    private Stream<Affected> affected(DiscrepancyRow row) {
        DiscrepancyFinding finding = row.finding();
        if (FormReport.responderOf(finding).isPresent()) {
            return forms.find(finding).stream()
                    .flatMap(report -> report.affected().reversed().stream())
                    .map(one -> new Affected(one.order(), one.movement(), one.money()));
        }
        Optional<Money> money = LongStream.concat(finding.oursMinor().stream(), finding.theirsMinor().stream())
                .mapToObj(minor -> new Money(minor, finding.currency()))
                .findFirst();
        return Stream.of(new Affected(finding.bizId(), finding.reference(), money));
    }

    private static String nameOf(String kind, Language language) {
        Messages labels = Messages.of("console", language);
        String key = "discrepancy-kind." + DiscrepancyKind.shownAs(kind);
        return labels.has(key) ? labels.get(key) : kind;
    }

    private static boolean isDue(DiscrepancyStore.Count count) {
        Duration delay = DiscrepancyKind.of(count.kind())
                .map(DiscrepancyKind::alertDelay)
                .orElse(Duration.ZERO);
        return delay.isZero() || count.oldestSeconds() >= delay.toSeconds();
    }
}
