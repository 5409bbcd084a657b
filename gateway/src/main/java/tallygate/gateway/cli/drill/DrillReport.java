package tallygate.gateway.cli.drill;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tallygate.config.text.Language;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.node.ProcessInfo;

/**
 * The drill's report: environment, seed and the result for each invariant.
 *
 * @param only the name filters; empty if all exercises ran
 * @param database the server's version
 * @param logs where the process logs were kept after a failure
 */
record DrillReport(
        Instant began,
        Instant ended,
        int rounds,
        List<String> only,
        long seed,
        String database,
        DrillResults results,
        Optional<Path> logs) {
    private Map<String, String> head() {
        Map<String, String> head = new LinkedHashMap<>();
        head.put("began", began.toString());
        head.put("ended", ended.toString());
        head.put("tallygate", ProcessInfo.version());
        head.put("database", database);
        head.put("java", System.getProperty("java.runtime.version"));
        head.put("system", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        head.put("scope", only.isEmpty() ? "whole" : "a part, --only " + String.join(",", only));
        head.put("rounds", Integer.toString(rounds));
        head.put("seed", Long.toString(seed));
        logs.ifPresent(folder -> head.put("logs", folder.toString()));
        return head;
    }

    private DrillResults.Tally tally(DrillResults.Invariant invariant) {
        return results.tallies().getOrDefault(invariant, new DrillResults.Tally(0, 0));
    }

    void text(PrintWriter out) {
        out.println();
        out.println(message("drill.title"));
        head().forEach((name, value) -> out.printf("  %-10s %s%n", name, value));
        List<DrillResults.Verdict> faults = results.faults();
        long failed = faults.stream()
                .filter(verdict -> verdict.outcome() == DrillResults.Outcome.FAILED)
                .count();
        out.printf(
                "  %-10s %d, broken %d, failed %d%n",
                "exercises", results.verdicts().size(), faults.size() - failed, failed);
        for (DrillResults.Invariant invariant : DrillResults.Invariant.values()) {
            DrillResults.Tally tally = tally(invariant);
            String word = tally.broken() > 0 ? "BROKEN" : tally.checked() == 0 ? "unseen" : "held";
            out.printf(
                    "  %-8s %-20s %s%n",
                    word,
                    invariant,
                    message("drill.tally", tally.checked(), tally.broken(), invariant.text(Terminal.language())));
        }
        faults.forEach(verdict -> out.println("  " + line(verdict)));
        out.println(end());
        out.flush();
    }

    private String end() {
        if (results.hasPassed()) {
            return message("drill.passed");
        }
        return results.tallies().values().stream().anyMatch(tally -> tally.broken() > 0)
                ? message("drill.broken")
                : message("drill.incomplete");
    }

    /** One exercise as it is shown when it ends. */
    static String line(DrillResults.Verdict verdict) {
        return "%-7s round %d, %d s: %s (%s)"
                .formatted(
                        verdict.outcome() == DrillResults.Outcome.HELD ? "held" : verdict.outcome(),
                        verdict.round(),
                        verdict.millis() / 1_000,
                        verdict.exercise(),
                        verdict.detail());
    }

    private static Map<String, Object> json(DrillResults.Verdict verdict) {
        Map<String, Object> one = new LinkedHashMap<>();
        one.put("round", verdict.round());
        one.put("exercise", verdict.exercise());
        one.put("outcome", verdict.outcome().name().toLowerCase(Locale.ROOT));
        one.put("detail", verdict.detail());
        one.put("millis", verdict.millis());
        return one;
    }

    void json(PrintWriter out) {
        Map<String, Object> all = new LinkedHashMap<>(head());
        all.put("rounds", rounds);
        all.put("seed", seed);
        all.put("held", results.hasPassed());
        List<Map<String, Object>> invariants = new ArrayList<>();
        for (DrillResults.Invariant invariant : DrillResults.Invariant.values()) {
            DrillResults.Tally tally = tally(invariant);
            invariants.add(Map.of(
                    "name", invariant.name(),
                    "text", invariant.text(Language.ENGLISH),
                    "checked", tally.checked(),
                    "broken", tally.broken()));
        }
        all.put("invariants", invariants);
        all.put("exercises", results.verdicts().stream().map(DrillReport::json).toList());
        try {
            out.println(PlainJson.MAPPER.writeValueAsString(all));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the verdict cannot be written as JSON", e);
        }
        out.flush();
    }
}
