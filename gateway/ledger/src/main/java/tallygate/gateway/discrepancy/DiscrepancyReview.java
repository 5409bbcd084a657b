package tallygate.gateway.discrepancy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyRule.Verdict;
import tallygate.gateway.runtime.NextRun;
import tallygate.gateway.runtime.StoreException;

/**
 * Looks at the open discrepancies in turn, and closes those whose finding is gone, by whatever way that came about. A
 * kind without a rule here is closed by the watcher or the reconciliation that keeps it, or only by a person.
 */
public final class DiscrepancyReview {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(DiscrepancyReview.class);
    private static final int PAGE = 100;

    /** The review rests this many times as long as it has worked, so that many open ones do not load the database. */
    private static final int REST_FACTOR = 10;

    private static final Duration REST_MAX = Duration.ofMinutes(2);

    private final DiscrepancyStore store;
    private final Map<DiscrepancyKind, DiscrepancyRule> rules;
    private final LongSupplier nanos;

    public DiscrepancyReview(DiscrepancyStore store, Map<DiscrepancyKind, DiscrepancyRule> rules, LongSupplier nanos) {
        this.store = store;
        this.rules = Map.copyOf(rules);
        this.nanos = nanos;
    }

    public NextRun run() {
        long began = nanos.getAsLong();
        List<DiscrepancyKind> open = store.counts().stream()
                .flatMap(count -> DiscrepancyKind.of(count.kind()).stream())
                .distinct()
                .toList();
        rules.forEach((kind, rule) -> {
            if (open.contains(kind)) {
                store.stream(DiscrepancyQuery.unsettled(PAGE).ofKind(kind)).forEach(row -> review(row, rule));
            }
        });
        long rest = (nanos.getAsLong() - began) * REST_FACTOR;
        return NextRun.after(Duration.ofNanos(Math.clamp(rest, INTERVAL.toNanos(), REST_MAX.toNanos())));
    }

    private void review(DiscrepancyRow row, DiscrepancyRule rule) {
        DiscrepancyFinding finding = row.finding();
        try {
            if (rule.check(row) instanceof Verdict.Gone(Sentence how)) {
                store.explain(finding.source(), finding.reference(), finding.kind(), how);
            }
        } catch (IllegalArgumentException | StoreException e) {
            if (e instanceof StoreException failure && failure.kind() != StoreException.Kind.REFUSED) {
                throw failure;
            }
            log.warn("discrepancy={} could not be reviewed: {}", row.id(), e.getMessage());
        }
    }
}
