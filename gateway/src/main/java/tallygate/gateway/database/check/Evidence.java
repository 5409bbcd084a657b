package tallygate.gateway.database.check;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.schema.Finding;

/**
 * What {@code tallygate checklist} reads from the database to judge whether an installation can go live.
 *
 * @param now by the database's clock
 * @param indexes the columns of each index, by {@code table.index}: {@code unique a,b} or {@code a,b}
 * @param timeouts the timeout in force for each saga step and direction whose latency was measured
 * @param guards the schemas, as far as the database user may see them, in which a saga participant has a
 *     {@code saga_guard} table keyed by request id
 */
public record Evidence(
        Instant now,
        List<Finding> findings,
        Map<String, String> indexes,
        List<StepTimeout> timeouts,
        Letters letters,
        List<String> guards) {
    /** A timeout that was set from measured latencies. */
    public record StepTimeout(String saga, String step, boolean isForward, Duration p99, Duration timeout) {}

    /** Dead letters that are still open; zero age without any. */
    public record Letters(long open, Duration oldest) {}

    public Evidence {
        findings = List.copyOf(findings);
        indexes = Map.copyOf(indexes);
        timeouts = List.copyOf(timeouts);
        guards = List.copyOf(guards);
    }

    /** Empty if the subject could not be checked. */
    public Optional<Finding> finding(String what) {
        return findings.stream().filter(finding -> finding.what().equals(what)).findFirst();
    }

    public boolean isOk(String what) {
        return finding(what)
                .filter(finding -> finding.level() == Finding.Level.OK)
                .isPresent();
    }

    /** As found, or a dash. */
    public String value(String what) {
        return finding(what).map(Finding::value).orElse("–");
    }
}
