package tallygate.gateway.payment.plan;

import java.util.List;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.FollowUp;
import tallygate.gateway.payment.OpenGap;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.TaskChange;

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
