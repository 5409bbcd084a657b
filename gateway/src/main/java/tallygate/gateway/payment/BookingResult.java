package tallygate.gateway.payment;

import java.util.List;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.Fact;

/**
 * What booking decided for one payment. All of it is committed together.
 *
 * @param settled findings of earlier bookings that no longer hold
 */
public record BookingResult(
        Payment payment,
        List<TaskChange> changes,
        List<FollowUp> followUps,
        List<DiscrepancyFinding> findings,
        List<DiscrepancyFinding> settled,
        List<OpenGap> openedGaps,
        List<Fact> closedGaps) {}
