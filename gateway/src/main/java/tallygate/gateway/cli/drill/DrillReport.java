package tallygate.gateway.cli.drill;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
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
    private Map<String, String> header() {
        Map<String, String> header = new LinkedHashMap<>();
        header.put("began", began.toString());
        header.put("ended", ended.toString());
        header.put("tallygate", ProcessInfo.version());
        header.put("database", database);
        header.put("java", System.getProperty("java.runtime.version"));
        header.put("system", System.getProperty("os.name") + " " + System.getProperty("os.version"));
        header.put("scope", only.isEmpty() ? "whole" : "a part, --only " + String.join(",", only));
        header.put("rounds", Integer.toString(rounds));
        header.put("seed", Long.toString(seed));
        logs.ifPresent(folder -> header.put("logs", folder.toString()));
        return header;
    }

    private DrillResults.Tally tally(DrillResults.Invariant invariant) {
        return results.tallies().getOrDefault(invariant, new DrillResults.Tally(0, 0));
    }

    void text(PrintWriter out) {
        out.println();
        out.println(message("drill.title"));
        header().forEach((name, value) -> out.printf("  %-10s %s%n", name, value));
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
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("round", verdict.round());
        json.put("exercise", verdict.exercise());
        json.put("outcome", verdict.outcome().name().toLowerCase(Locale.ROOT));
        json.put("detail", verdict.detail());
        json.put("millis", verdict.millis());
        return json;
    }

    void json(PrintWriter out) {
        Map<String, Object> all = new LinkedHashMap<>(header());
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
        out.println(PlainJson.MAPPER.<JsonNode>valueToTree(all));
        out.flush();
    }
}
