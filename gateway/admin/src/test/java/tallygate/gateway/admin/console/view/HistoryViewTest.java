package tallygate.gateway.admin.console.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.config.text.Language;
import tallygate.gateway.admin.history.History;
import tallygate.gateway.admin.history.HistoryReader;
import tallygate.gateway.admin.history.Mark;
import tallygate.gateway.admin.history.Subject;
import tallygate.gateway.admin.history.Window;
import tallygate.gateway.history.EndpointCounts;
import tallygate.gateway.history.Histogram;
import tallygate.gateway.history.HistoryStore;
import tallygate.gateway.history.HistoryStore.HourRow;
import tallygate.gateway.history.RouteCounts;
import tallygate.gateway.history.Traffic;
import tallygate.gateway.identity.Role;
import tallygate.gateway.identity.User;

/** The history's card, for a reader in Shanghai at 10:30 on 30 November. */
class HistoryViewTest {
    private static final Instant NOW = Instant.parse("2026-11-30T02:30:00Z");

    private final List<HourRow<RouteCounts>> rows = new ArrayList<>();
    private final List<Mark> marks = new ArrayList<>();

    private final HistoryStore store = new HistoryStore() {
        @Override
        public void add(long writer, long number, Duration age, Traffic traffic) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<HourRow<EndpointCounts>> endpoints(Optional<String> endpoint, Instant from, Instant until) {
            return List.of();
        }

        @Override
        public List<HourRow<RouteCounts>> routes(Optional<String> route, Instant from, Instant until) {
            return rows;
        }

        @Override
        public int purge(int rowsMax) {
            throw new UnsupportedOperationException();
        }
    };

    private static PageContext context(boolean isChinese) {
        var reader = new PageContext.Reader("ada", Role.VIEWER, User.Preferences.STANDARD, ZoneId.of("Asia/Shanghai"));
        return new PageContext(isChinese, reader, Views.NOTHING_KNOWN, "", "/", "/", Optional.empty(), "", NOW, _ -> 0);
    }

    /** @param time on 29 November, in UTC */
    private static Instant at(String time) {
        return Instant.parse("2026-11-29T" + time + ":00Z");
    }

    private void hour(String route, String start, int punctual, int late, int failed) {
        Histogram delays = Histogram.of(Collections.nCopies(punctual, Duration.ofMillis(30)))
                .plus(Histogram.of(Collections.nCopies(late, Duration.ofMinutes(7))));
        rows.add(new HourRow<>(route, at(start), new RouteCounts(failed, Histogram.EMPTY, delays)));
    }

    private History history(Subject subject, Window window) {
        return new HistoryReader(store, (_, _, _, _) -> marks).read(subject, window, Language.ENGLISH);
    }

    private HistoryView view(Subject subject, Window.Range range) {
        return new HistoryView(context(false), history(subject, Window.latest(range, NOW)));
    }

    private String html(Subject subject, boolean isChinese) {
        var out = new StringOutput();
        History history = history(subject, Window.latest(Window.Range.DAY, NOW));
        TemplateEngine.createPrecompiled(ContentType.Html)
                .render("history.jte", Map.of("context", context(isChinese), "history", history), out);
        return out.toString();
    }

    @ParameterizedTest
    @CsvSource({"99, 1, 0, false", "98, 1, 0, true", "0, 0, 4, false", "45, 0, 5, false", "44, 0, 5, true"})
    void anHourIsSlowByItsLateDeliveriesOrItsFailures(int punctual, int late, int failed, boolean isSlow) {
        hour("orders", "18:00", punctual, late, failed);

        assertThat(view(new Subject.All(), Window.Range.DAY).slowPeriods()).hasSize(isSlow ? 1 : 0);
    }

    @Test
    void aSlowPeriodNamesItsRouteAndLeadsToItsLateDeliveries() {
        hour("orders", "19:00", 4, 30, 2);
        hour("mail", "17:00", 1, 0, 9);
        hour("orders", "18:00", 0, 0, 50);
        hour("orders", "20:00", 5, 0, 0);
        hour("orders", "21:00", 0, 1, 0);

        assertThat(view(new Subject.All(), Window.Range.DAY).slowPeriods())
                .containsExactly(
                        new HistoryView.Note(
                                "11-30 01:00–02:00",
                                "Route mail was failing. Failed attempts: 9. Delivered: 1.",
                                "/tasks?route=mail&attempted=2026-11-29T17:00:00Z/2026-11-29T18:00:00Z"),
                        new HistoryView.Note(
                                "11-30 02:00–04:00",
                                "Route orders had delays: 30 of 34 deliveries took over a minute, and none over 10 min."
                                        + " Failed attempts: 52.",
                                "/tasks?route=orders&attempted=2026-11-29T18:00:00Z/2026-11-29T20:00:00Z"),
                        new HistoryView.Note(
                                "11-30 05:00–06:00",
                                "Route orders had delays: 1 of 1 delivery took over a minute, and none over 10 min."
                                        + " Failed attempts: 0.",
                                "/tasks?route=orders&attempted=2026-11-29T21:00:00Z/2026-11-29T22:00:00Z"));
    }

    @Test
    void ofManySlowPeriodsTheWorstAreListed() {
        for (int i = 0; i < 7; i++) {
            hour("orders", (10 + 2 * i) + ":00", 0, i == 0 ? 100 : i, 0);
        }
        HistoryView view = view(new Subject.Route("orders"), Window.Range.WEEK);

        assertThat(view.slowPeriods())
                .extracting(note -> note.time().substring(0, 11))
                .containsExactly("11-29 18:00", "11-30 00:00", "11-30 02:00", "11-30 04:00", "11-30 06:00");
        assertThat(view.moreSlowPeriods().orElseThrow()).contains(": 2.");
    }

    @Test
    void aMonthHasABarForEachOfTheReadersDays() {
        hour("orders", "15:00", 1, 0, 0);
        hour("orders", "16:00", 20, 0, 0);
        hour("orders", "23:00", 300, 0, 0);

        assertThat(view(new Subject.Route("orders"), Window.Range.MONTH).lines())
                .extracting(HistoryView.Line::time, line -> line.values().getFirst())
                .containsExactly(tuple("11-30 00:00–11:00", "320"), tuple("11-29 00:00–24:00", "1"));
    }

    @Test
    void earlierAndLaterStayWithinTheHistory() {
        var route = new Subject.Route("a b");
        HistoryView latest = view(route, Window.Range.WEEK);
        var oldest = new HistoryView(
                context(false), history(route, new Window(Window.Range.MONTH, Instant.parse("2026-10-01T00:00:00Z"))));

        assertThat(latest.later()).isEmpty();
        assertThat(latest.earlier()).contains("/lanes/a%20b?range=7d&to=2026-11-23T03:00:00Z#history");
        assertThat(latest.address(Window.Range.DAY)).isEqualTo("/lanes/a%20b?range=24h#history");
        assertThat(oldest.earlier()).isEmpty();
        assertThat(oldest.later()).contains("/lanes/a%20b?range=30d&to=2026-10-31T00:00:00Z#history");
    }

    /** The day runs from 03:00 UTC on 29 November. */
    @Test
    void marksAreBandsThatAreCutToTheChartAndNeverInvisible() {
        marks.add(new Mark(at("00:00"), at("01:00"), "before", ""));
        marks.add(new Mark(at("01:00"), at("09:00"), "begun earlier", ""));
        marks.add(new Mark(at("15:00"), at("16:30"), "inside", "/a"));
        marks.add(new Mark(at("21:00"), at("21:00"), "a moment", ""));
        marks.add(new Mark(NOW, NOW.plus(Duration.ofDays(1)), "still open", ""));

        assertThat(view(new Subject.All(), Window.Range.DAY).panels())
                .hasSize(4)
                .allSatisfy(panel -> assertThat(panel.chart().bands())
                        .extracting(BarChart.Band::text, BarChart.Band::x, BarChart.Band::width)
                        .containsExactly(
                                tuple("begun earlier", "0.00%", "25.00%"),
                                tuple("inside", "50.00%", "6.25%"),
                                tuple("a moment", "75.00%", "0.50%"),
                                tuple("still open", "97.92%", "2.08%")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMarkIsDrawnWithItsLegendEvenWithoutTraffic(boolean isChinese) {
        assertThat(html(new Subject.Endpoint("shop"), isChinese)).doesNotContain("<svg");

        marks.add(new Mark(at("15:00"), at("16:30"), "<b>down</b>", "/alerts?id=1"));

        assertThat(html(new Subject.Endpoint("shop"), isChinese))
                .containsOnlyOnce("<rect class=\"band\" x=\"50.00%\" y=\"0\" width=\"6.25%\"")
                .contains("<a href=\"/alerts?id=1\">11-29 23:00–11-30 00:30</a> <bdi>&lt;b&gt;down&lt;/b&gt;</bdi>")
                .doesNotContain("<b>");
    }
}
