package tallygate.gateway.cli.bench;

import static tallygate.gateway.cli.support.Terminal.message;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tallygate.gateway.cli.support.FileErrors;
import tallygate.gateway.cli.support.Terminal;

/** Renders benchmark results as a self-contained HTML page with charts. */
final class BenchPage {
    private static final int WIDTH = 640;
    private static final int ROW = 26;
    private static final int LABEL = 250;
    private static final int VALUE = 90;
    private static final String STYLE = """
        body{font:15px/1.5 system-ui,sans-serif;max-width:720px;margin:2em auto;padding:0 1em;color:#1c2330;background:#fff}
        h1{font-size:1.4em}h2{font-size:1.1em;margin-top:1.6em}svg{width:100%;height:auto}
        text{font:13px system-ui,sans-serif;fill:#1c2330}.g{fill:#2563a8}.d{fill:#d98324}.o{fill:#8792a5}
        li{margin:.3em 0}
        @media(prefers-color-scheme:dark){body{color:#dfe5ee;background:#14181f}text{fill:#dfe5ee}}
        """;

    /** A stacked bar of a chart. */
    private record Bar(String name, List<Part> parts, String value) {
        double sum() {
            return parts.stream().mapToDouble(Part::size).sum();
        }
    }

    /** @param kind the CSS class of its colour */
    private record Part(String kind, double size) {}

    private BenchPage() {}

    static void write(BenchResult result, Instant at, Path file) {
        try {
            Files.writeString(file, page(result, at));
        } catch (IOException e) {
            throw new BenchException(FileErrors.cannotWrite(file, e), e);
        }
    }

    static String page(BenchResult result, Instant at) {
        BenchResult.Box box = result.box();
        var page = new StringBuilder(
                "<!doctype html><html lang=\"" + Terminal.language().locale().toLanguageTag()
                        + "\"><meta charset=\"utf-8\"><title>tallygate bench</title>");
        page.append("<meta name=\"viewport\" content=\"width=device-width\"><style>")
                .append(STYLE)
                .append("</style>");
        page.append("<h1>tallygate bench</h1><p>")
                .append(escaped("%s · %d CPU · Java %s · %s · %s"
                        .formatted(
                                at.truncatedTo(ChronoUnit.SECONDS),
                                box.cores(),
                                box.java(),
                                box.database(),
                                box.disk())))
                .append("</p>");
        page.append("<p><strong>").append(escaped(BenchText.headline(result))).append("</strong></p>");
        if (!result.valid()) {
            list(page, message("bench.not-valid"), result.reasons());
        }
        if (!result.caveats().isEmpty()) {
            list(page, message("bench.caveat"), result.caveats());
        }
        plot(page, message("bench.throughput-per-second"), rates(result));
        plot(page, message("bench.cpu-time-per"), costs(result));
        plot(page, message("bench.latency-s-p"), latencies(result));
        page.append("<p>").append(escaped(BenchText.single(result))).append("</p>");
        list(page, message("bench.advice"), result.advice());
        return page.append("</html>\n").toString();
    }

    private static List<Bar> rates(BenchResult result) {
        return List.of(
                rate(label(result.intake()), result.intake().perSecond()),
                rate(label(result.intakeWide()), result.intakeWide().perSecond()),
                rate(
                        message("bench.received-and-delivered"),
                        Math.round(result.through().donePerSecond())));
    }

    private static Bar rate(String name, long perSecond) {
        return new Bar(name, List.of(new Part("g", (double) perSecond)), Long.toString(perSecond));
    }

    private static String label(BenchResult.Intake intake) {
        return message("bench.ack-only", intake.connections());
    }

    private static List<Bar> costs(BenchResult result) {
        return List.of(
                cost(
                        label(result.intake()),
                        result.intake().gatewayMicros(),
                        result.intake().databaseMicros()),
                cost(
                        label(result.intakeWide()),
                        result.intakeWide().gatewayMicros(),
                        result.intakeWide().databaseMicros()),
                cost(
                        message("bench.received-and-delivered"),
                        result.through().gatewayMicros(),
                        result.through().databaseMicros()));
    }

    private static Bar cost(String name, double gateway, double database) {
        return new Bar(
                name,
                List.of(new Part("g", gateway), new Part("d", database)),
                String.format(Locale.ROOT, "%.0f + %.0f", gateway, database));
    }

    private static List<Bar> latencies(BenchResult result) {
        return Stream.of(result.intake(), result.intakeWide())
                .map(intake -> latency(label(intake), intake.p50Micros(), intake.p99Micros()))
                .toList();
    }

    private static Bar latency(String name, long p50, long p99) {
        return new Bar(
                name,
                List.of(new Part("g", (double) p50), new Part("o", (double) Math.max(0, p99 - p50))),
                p50 + " / " + p99);
    }

    private static void plot(StringBuilder page, String title, List<Bar> bars) {
        double longest = Math.max(1, bars.stream().mapToDouble(Bar::sum).max().orElse(1));
        page.append("<h2>").append(escaped(title)).append("</h2>");
        page.append("<svg role=\"img\" viewBox=\"0 0 %d %d\"><title>%s</title>"
                .formatted(WIDTH, ROW * bars.size(), escaped(title)));
        for (int i = 0; i < bars.size(); i++) {
            Bar bar = bars.get(i);
            int top = ROW * i;
            page.append("<text x=\"0\" y=\"%d\">%s</text>".formatted(top + 18, escaped(bar.name())));
            double x = LABEL;
            for (Part part : bar.parts()) {
                double width = part.size() / longest * (WIDTH - LABEL - VALUE);
                page.append(String.format(
                        Locale.ROOT,
                        "<rect class=\"%s\" x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"18\"/>",
                        part.kind(),
                        x,
                        top + 4,
                        width));
                x += width;
            }
            page.append(String.format(
                    Locale.ROOT, "<text x=\"%.1f\" y=\"%d\">%s</text>", x + 6, top + 18, escaped(bar.value())));
        }
        page.append("</svg>");
    }

    private static void list(StringBuilder page, String title, List<String> lines) {
        page.append("<h2>").append(escaped(title)).append("</h2><ul>");
        lines.forEach(line -> page.append("<li>").append(escaped(line)).append("</li>"));
        page.append("</ul>");
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
