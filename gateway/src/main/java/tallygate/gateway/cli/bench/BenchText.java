package tallygate.gateway.cli.bench;

import static tallygate.gateway.cli.support.Terminal.message;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import tallygate.gateway.cli.support.Table;

/** Renders benchmark results for a terminal. */
final class BenchText {
    private BenchText() {}

    static void print(BenchResult result, PrintWriter out) {
        out.println(headline(result));
        result.reasons().forEach(reason -> out.println(message("bench.not-valid") + ": " + reason));
        result.caveats().forEach(caveat -> out.println(message("bench.caveat") + ": " + caveat));
        out.println();
        out.println(Table.align(parts(result)));
        out.println(single(result));
        out.println();
        result.advice().forEach(out::println);
        out.flush();
    }

    static String headline(BenchResult result) {
        BenchResult.Through job = result.through();
        return message("bench.headline", Math.round(job.donePerSecond()), job.gatewayMicros(), job.databaseMicros());
    }

    static String single(BenchResult result) {
        return message(
                "bench.single",
                result.lone().acknowledgedMicros(),
                result.lone().insertMicros());
    }

    private static List<List<String>> parts(BenchResult result) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(row(
                message("bench.part"),
                message("bench.per-second"),
                message("bench.gateway-micros"),
                message("bench.database-micros"),
                "P50 µs",
                "P99 µs"));
        for (BenchResult.Intake ack : List.of(result.intake(), result.intakeWide())) {
            rows.add(row(
                    message("bench.ack-only", ack.connections()),
                    ack.perSecond(),
                    ack.gatewayMicros(),
                    ack.databaseMicros(),
                    ack.p50Micros(),
                    ack.p99Micros()));
        }
        return rows;
    }

    private static List<String> row(Object... cells) {
        return Stream.of(cells).map(Object::toString).toList();
    }
}
