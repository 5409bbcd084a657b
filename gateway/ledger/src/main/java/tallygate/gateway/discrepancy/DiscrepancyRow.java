package tallygate.gateway.discrepancy;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import tallygate.callback.Sentence;

/**
 * A stored discrepancy.
 *
 * @param version for optimistic locking
 * @param owner the assignee; empty if unassigned
 * @param note what its owner wrote last, or why its approved delivery was not made
 * @param resolution empty while unresolved
 * @param resolvedBy a user, or {@code reconcile} if later data explained it
 * @param seenAt when it was last found
 */
public record DiscrepancyRow(
        long id,
        int version,
        DiscrepancyFinding finding,
        DiscrepancyStatus status,
        String owner,
        Sentence note,
        Sentence resolution,
        String resolvedBy,
        Instant openedAt,
        Instant updatedAt,
        Instant seenAt,
        Optional<Instant> resolvedAt) {
    /** The state as written to the audit log. */
    public String stateLine() {
        return "status=" + status.name().toLowerCase(Locale.ROOT) + " owner=" + owner + " version=" + version;
    }

    /** Whether an operator has resolved it. */
    public boolean isAccepted() {
        return status == DiscrepancyStatus.RESOLVED && !resolvedBy.equals(DiscrepancyStore.RECONCILE.name());
    }
}
