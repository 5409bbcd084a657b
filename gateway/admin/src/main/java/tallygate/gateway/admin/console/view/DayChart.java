package tallygate.gateway.admin.console.view;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A bar chart with one column per day. Coordinates are percentages, so that the chart stretches and its labels do not.
 */
public final class DayChart {
    private static final int STEPS_MAX = 4;
    private static final int DATES_MAX = 4;
    private static final double GAP = 0.15;

    /** Positive parts of a column are stacked above the zero line, and negative ones below it. */
    public record Part(String style, long value) {}

    /** @param text the day's value in words */
    public record Column(LocalDate day, String text, List<Part> parts) {
        private long sum(int sign) {
            return parts.stream()
                    .mapToLong(Part::value)
                    .filter(value -> Long.signum(value) == sign)
                    .sum();
        }
    }

    public record Bar(String style, String text, String x, String y, String width, String height) {}

    /** A label of an axis. */
    public record Tick(String text, String at, boolean isZero) {}

    private final String title;
    private final List<Column> columns;
    private final LongFunction<String> format;
    private final long step;
    private final long top;
    private final long bottom;

    /**
     * @param columns consecutive days, oldest first
     * @param format words a value of the axis
     */
    public DayChart(String title, List<Column> columns, LongFunction<String> format) {
        this.title = title;
        this.columns = List.copyOf(columns);
        this.format = format;
        long lowest = columns.stream().mapToLong(column -> column.sum(-1)).min().orElse(0);
        long highest = Math.max(
                lowest == 0 ? 1 : 0,
                columns.stream().mapToLong(column -> column.sum(1)).max().orElse(0));
        this.step = roundStep(((double) highest - lowest) / STEPS_MAX);
        this.top = Math.ceilDiv(highest, step);
        this.bottom = Math.floorDiv(lowest, step);
    }

    /** The next of 1, 2, 5, 10, 20 and so on. */
    private static long roundStep(double least) {
        long power = (long) Math.pow(10, Math.floor(Math.log10(Math.max(1, least))));
        return power
                * LongStream.of(1, 2, 5)
                        .filter(factor -> factor * power >= least)
                        .findFirst()
                        .orElse(10);
    }

    public String title() {
        return title;
    }

    public List<Column> columns() {
        return columns;
    }

    private double y(double value) {
        return (top - value / step) / (top - bottom);
    }

    private static String percent(double fraction) {
        return String.format(Locale.ROOT, "%.2f%%", 100 * fraction);
    }

    public List<Tick> valueTicks() {
        return LongStream.rangeClosed(bottom, top)
                .mapToObj(steps -> new Tick(format.apply(steps * step), percent(y((double) steps * step)), steps == 0))
                .toList();
    }

    /** Evenly spaced, ending with the last day. */
    public List<Tick> dayTicks() {
        int every = Math.ceilDiv(columns.size(), DATES_MAX);
        return IntStream.range(0, columns.size())
                .filter(i -> (columns.size() - 1 - i) % every == 0)
                .mapToObj(i -> new Tick(
                        columns.get(i).day().toString().substring("2026-".length()),
                        percent((i + 0.5) / columns.size()),
                        false))
                .toList();
    }

    public List<Bar> bars() {
        List<Bar> bars = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            double above = 0;
            double below = 0;
            for (Part part : column.parts()) {
                above += Math.max(0, part.value());
                if (part.value() != 0) {
                    bars.add(new Bar(
                            part.style(),
                            column.day() + ": " + column.text(),
                            percent((i + GAP) / columns.size()),
                            percent(y(part.value() > 0 ? above : below)),
                            percent((1 - 2 * GAP) / columns.size()),
                            percent(y(0) - y(Math.abs((double) part.value())))));
                }
                below += Math.min(0, part.value());
            }
        }
        return bars;
    }
}
