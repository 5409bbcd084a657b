package tallygate.gateway.admin.console.view;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.history.History;
import tallygate.gateway.admin.history.Interval;
import tallygate.gateway.admin.history.SlowPeriod;
import tallygate.gateway.admin.history.Subject;
import tallygate.gateway.admin.history.Window;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.history.Histogram;
import tallygate.gateway.history.RouteCounts;

/** A history in the reader's language and zone: its charts, their table, and the notes below them. */
public final class HistoryView {
    private static final int SLOW_PERIODS_MAX = 5;
    private static final int HOURS_PER_TICK = 6;
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("MM-dd");
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("MM-dd HH:mm");

    /**
     * One figure of a chart.
     *
     * @param height how much it adds to the bar
     */
    private record Series(
            String name, String style, Function<Interval, String> text, ToLongFunction<Interval> height) {}

    /** @param style the CSS class of its colour */
    public record Figure(String name, String style, String text) {}

    /** A chart, with its figures for the whole window as its legend. */
    public record Panel(BarChart chart, List<Figure> totals) {}

    /** A line of the table. */
    public record Line(String time, String href, List<String> values) {}

    /** @param href empty for none */
    public record Note(String time, String text, String href) {}

    private record Measure(
            String title, List<Series> series, LongFunction<String> axis, Function<Interval, String> href) {}

    private final PageContext context;
    private final History history;
    private final Messages words;
    private final List<Interval> intervals;
    private final List<Measure> measures = new ArrayList<>();

    public HistoryView(PageContext context, History history) {
        this.context = context;
        this.history = history;
        this.words = context.messages("history");
        this.intervals = isDaily() ? history.days(context.zone()) : history.hours();
        if (history.subject().hasWebhooks()) {
            measures.add(webhooks());
        }
        if (history.subject().hasDeliveries()) {
            measures.add(deliveries());
            measures.add(times(
                    "history.response-time", RouteCounts::responseTimes, hour -> deliveredIn(history.subject(), hour)));
            measures.add(times("history.delay", RouteCounts::delays, hour -> deliveredIn(history.subject(), hour)));
        }
    }

    /** A month has too many hours for a bar each. */
    private boolean isDaily() {
        return history.window().range() == Window.Range.MONTH;
    }

    public String word(String key) {
        return words.get(key);
    }

    private Measure webhooks() {
        return new Measure(
                word("history.webhooks"),
                List.of(
                        count(
                                "history.accepted",
                                "in-flow",
                                hour -> hour.webhooks().accepted()),
                        count(
                                "history.duplicates",
                                "idle-flow",
                                hour -> hour.webhooks().duplicates()),
                        count(
                                "history.rejected",
                                "dispute-flow",
                                hour -> hour.webhooks().rejected())),
                context::compact,
                this::receivedIn);
    }

    private Measure deliveries() {
        return new Measure(
                word("history.deliveries"),
                List.of(
                        count(
                                "history.on-time",
                                "in-flow",
                                hour -> hour.deliveries().delivered()
                                        - hour.deliveries().late()),
                        count(
                                "history.late",
                                "late-flow",
                                hour -> hour.deliveries().late()),
                        count(
                                "history.failed-attempts",
                                "dispute-flow",
                                hour -> hour.deliveries().failedAttempts())),
                context::compact,
                hour -> deliveredIn(history.subject(), hour));
    }

    private Series count(String key, String style, ToLongFunction<Interval> count) {
        return new Series(word(key), style, hour -> context.number(count.applyAsLong(hour)), count);
    }

    /** The axis has one step for each bucket, so that milliseconds can be told apart beside an hour. */
    private Measure times(String key, Function<RouteCounts, Histogram> times, Function<Interval, String> href) {
        Function<Interval, Histogram> of = times.compose(Interval::deliveries);
        return new Measure(
                word(key),
                List.of(
                        new Series(
                                "p50",
                                "median-flow",
                                hour -> atMost(of.apply(hour), 50),
                                hour -> steps(of.apply(hour), 50)),
                        new Series(
                                "p99",
                                "tail-flow",
                                hour -> atMost(of.apply(hour), 99),
                                hour -> steps(of.apply(hour), 99) - steps(of.apply(hour), 50))),
                steps -> steps < 1 || steps > Histogram.BOUNDS.size()
                        ? ""
                        : bound(Histogram.BOUNDS.get((int) steps - 1)),
                href);
    }

    private static long steps(Histogram times, int percent) {
        return times.percentile(percent)
                .map(bound -> Histogram.BOUNDS.indexOf(bound) + 1)
                .orElse(0);
    }

    private String atMost(Histogram times, int percent) {
        return times.percentile(percent).map(bound -> "≤\u00a0" + bound(bound)).orElse("–");
    }

    /** Every bound is a whole number of its largest unit. */
    private String bound(Duration time) {
        if (time.toDays() > 0) {
            return context.text("duration.days", time.toDays());
        }
        if (time.toHours() > 0) {
            return words.get("history.hours", time.toHours());
        }
        if (time.toMinutes() > 0) {
            return context.text("duration.minutes", time.toMinutes());
        }
        return time.toSeconds() > 0 ? context.span(time) : context.text("duration.millis", time.toMillis());
    }

    private String receivedIn(Interval interval) {
        return deliveryList(history.subject()) + "from=" + interval.from() + "&to=" + interval.until();
    }

    private static String deliveredIn(Subject subject, Interval interval) {
        return deliveryList(subject) + "attempted=" + interval.from() + "/" + interval.until();
    }

    private static String deliveryList(Subject subject) {
        String filter = switch (subject) {
            case Subject.All _ -> "";
            case Subject.Route route -> "route=" + LocalUrls.encode(route.name()) + "&";
            case Subject.Endpoint endpoint -> "endpoint=" + LocalUrls.encode(endpoint.name()) + "&";
        };
        return "/tasks?" + filter;
    }

    /** Names the day once if that is enough, as in 11-30 02:00–04:00. */
    private String span(Instant from, Instant until) {
        ZonedDateTime start = from.atZone(context.zone());
        ZonedDateTime end = until.atZone(context.zone());
        if (end.toLocalDateTime().equals(start.toLocalDate().plusDays(1).atStartOfDay())) {
            return MINUTE.format(start) + "–24:00";
        }
        return MINUTE.format(start) + "–"
                + (start.toLocalDate().equals(end.toLocalDate()) ? context.minute(until) : MINUTE.format(end));
    }

    private String tick(Interval interval) {
        ZonedDateTime start = interval.from().atZone(context.zone());
        return switch (history.window().range()) {
            case DAY -> start.getHour() % HOURS_PER_TICK == 0 ? context.minute(interval.from()) : "";
            case WEEK -> start.getHour() == 0 ? DAY.format(start) : "";
            case MONTH -> DAY.format(start);
        };
    }

    public boolean isEmpty() {
        return history.total().isEmpty();
    }

    public boolean isOverview() {
        return history.subject() instanceof Subject.All;
    }

    public String period() {
        return words.get(
                "history.period", span(history.window().from(), history.window().until()));
    }

    public List<Panel> panels() {
        Interval total = history.total();
        return measures.stream()
                .map(measure -> new Panel(
                        new BarChart(
                                measure.title(),
                                intervals.stream()
                                        .map(interval -> column(measure, interval))
                                        .toList(),
                                history.marks(),
                                measure.axis()),
                        measure.series().stream()
                                .map(series -> new Figure(
                                        series.name(),
                                        series.style(),
                                        series.text().apply(total)))
                                .toList()))
                .toList();
    }

    private BarChart.Column column(Measure measure, Interval interval) {
        String values = measure.series().stream()
                .map(series -> series.name() + " " + series.text().apply(interval))
                .collect(Collectors.joining(" · "));
        return new BarChart.Column(
                interval.from(),
                interval.until(),
                tick(interval),
                span(interval.from(), interval.until()) + "\n" + values,
                interval.isEmpty() ? "" : measure.href().apply(interval),
                measure.series().stream()
                        .map(series -> new BarChart.Part(
                                series.style(), series.height().applyAsLong(interval)))
                        .toList());
    }

    /** The table's columns, with the names of each chart's figures under its title. */
    public Map<String, List<String>> headings() {
        Map<String, List<String>> headings = new LinkedHashMap<>();
        measures.forEach(measure -> headings.put(
                measure.title(), measure.series().stream().map(Series::name).toList()));
        return headings;
    }

    /** Newest first, without the times in which nothing happened. */
    public List<Line> lines() {
        return intervals.reversed().stream()
                .filter(interval -> !interval.isEmpty())
                .map(interval -> new Line(
                        span(interval.from(), interval.until()),
                        history.subject().hasDeliveries()
                                ? deliveredIn(history.subject(), interval)
                                : receivedIn(interval),
                        measures.stream()
                                .flatMap(measure -> measure.series().stream())
                                .map(series -> series.text().apply(interval))
                                .toList()))
                .toList();
    }

    /** Those with the most late deliveries, and then the most failures, oldest first. */
    public List<Note> slowPeriods() {
        Comparator<RouteCounts> harm =
                Comparator.comparingLong(RouteCounts::late).thenComparingLong(RouteCounts::failedAttempts);
        return history.slowPeriods().stream()
                .sorted(Comparator.comparing(period -> period.interval().deliveries(), harm.reversed()))
                .limit(SLOW_PERIODS_MAX)
                .sorted(Comparator.comparing(period -> period.interval().from()))
                .map(this::describe)
                .toList();
    }

    private Note describe(SlowPeriod period) {
        Interval interval = period.interval();
        RouteCounts counts = interval.deliveries();
        String text = counts.late() == 0
                ? words.get(
                        "history.failing",
                        period.route(),
                        context.number(counts.failedAttempts()),
                        context.number(counts.delivered()))
                : words.get(
                        "history.slow",
                        period.route(),
                        context.number(counts.late()),
                        context.number(counts.delivered()),
                        bound(counts.delays().percentile(100).orElseThrow()),
                        context.number(counts.failedAttempts()));
        return new Note(
                span(interval.from(), interval.until()),
                text,
                deliveredIn(new Subject.Route(period.route()), interval));
    }

    /** Says how many slow periods are left out, if any. */
    public Optional<String> moreSlowPeriods() {
        int more = history.slowPeriods().size() - SLOW_PERIODS_MAX;
        return more > 0 ? Optional.of(words.get("history.more-slow", more)) : Optional.empty();
    }

    /** The legend of the charts' bands. */
    public List<Note> marks() {
        return history.marks().stream()
                .map(mark ->
                        new Note(span(mark.from(), mark.until()), context.truncate(mark.label(), 300), mark.href()))
                .toList();
    }

    public boolean isCurrent(Window.Range range) {
        return history.window().range() == range;
    }

    public String name(Window.Range range) {
        return switch (range) {
            case DAY -> word("history.day");
            case WEEK -> word("history.week");
            case MONTH -> word("history.month");
        };
    }

    /** Another range with the same end. */
    public String address(Window.Range range) {
        return address(new Window(range, history.window().until()));
    }

    public Optional<String> earlier() {
        return history.window().earlier(context.now()).map(this::address);
    }

    public Optional<String> later() {
        return history.window().later(context.now()).map(this::address);
    }

    /** The latest window has no end in its address, so that a reload shows new hours. */
    private String address(Window window) {
        String page = switch (history.subject()) {
            case Subject.All _ -> "/";
            case Subject.Route route -> "/lanes/" + LocalUrls.encode(route.name());
            case Subject.Endpoint endpoint -> "/endpoints/" + LocalUrls.encode(endpoint.name());
        };
        String end = window.until().isAfter(context.now()) ? "" : "&to=" + window.until();
        return page + "?range=" + window.range().code() + end + "#history";
    }
}
