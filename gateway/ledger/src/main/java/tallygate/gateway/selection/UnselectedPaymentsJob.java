package tallygate.gateway.selection;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.task.TaskId;

/** Delivers reported payments once a changed expression or a late event selects them. Each run takes the next page. */
public final class UnselectedPaymentsJob {
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(UnselectedPaymentsJob.class);
    private static final int PAGE = 50;

    private final PaymentSelection selection;
    private final DiscrepancyStore discrepancies;
    private long before = Long.MAX_VALUE;

    public UnselectedPaymentsJob(PaymentSelection selection, DiscrepancyStore discrepancies) {
        this.selection = selection;
        this.discrepancies = discrepancies;
    }

    /** Leaves those that an operator has taken on, who may be booking them by hand. */
    public void run() {
        List<DiscrepancyRow> page = discrepancies.list(new DiscrepancyQuery(
                Set.of(DiscrepancyStatus.OPEN),
                Optional.empty(),
                Optional.of(DiscrepancyKind.NOT_SELECTED.code()),
                before,
                PAGE));
        before = page.size() < PAGE ? Long.MAX_VALUE : page.getLast().id();
        for (DiscrepancyRow row : page) {
            DiscrepancyFinding finding = row.finding();
            try {
                if (finding.task().isPresent()
                        && selection.reconsider(new TaskId(finding.task().getAsLong()))) {
                    discrepancies.explain(
                            finding.source(),
                            finding.reference(),
                            finding.kind(),
                            Sentence.of("outcome.note.selected"));
                }
            } catch (IllegalArgumentException e) {
                log.warn("discrepancy={} its payment cannot be read: {}", row.id(), e.getMessage());
            }
        }
    }
}
