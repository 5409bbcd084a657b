package tallygate.gateway.payment.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.payment.Baseline;
import tallygate.gateway.payment.LogRecord;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.ProvidersOrders;
import tallygate.gateway.payment.ShopComparison;
import tallygate.gateway.payment.ShopMovement;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.plan.ShopReport;
import tallygate.gateway.task.TaskId;

/**
 * The part of the ledger's check that compares a stored payment with the webhooks that were forwarded to plugins,
 * without I/O. Booking makes the same comparison, so this finds only what earlier releases have missed, and a webhook
 * that has arrived after its movement was reported. The caller stores the payment and opens the discrepancies.
 *
 * @param payment as it is to be stored: with the decisions about its tasks, and the baselines of the reports
 * @param reports the new {@code correction-undelivered} discrepancies, at most one for each route
 * @param adjustments the discrepancies that its adjustments must have, open or resolved
 * @param outdated the unfinished webhooks that contradict a decision, for booking to cancel
 */
public record ShopCheck(
        Payment payment, List<ShopReport> reports, List<DiscrepancyFinding> adjustments, List<TaskId> outdated) {
    /**
     * Empty if nothing was ever decided about the payment, or while one of its tasks is due for booking.
     *
     * @param stored may include the tasks of other payments
     * @param bookings may include those of other payments
     */
    public static Optional<ShopCheck> of(
            Payment payment, Map<TaskId, PaymentTask> stored, Collection<HandBooking> bookings) {
        List<PaymentTask> tasks = payment.taskIds().stream()
                .map(stored::get)
                .filter(Objects::nonNull)
                .toList();
        if (!payment.withDecisions(stored).isDecided()
                || tasks.stream().anyMatch(task -> task.progress().trigger() != PaymentTask.Trigger.NONE)) {
            return Optional.empty();
        }
        Payment known = payment.logLength() == 0
                ? ShopComparison.withoutUnknowns(payment, stored)
                : payment.withDecisions(stored);
        List<PaymentTask> webhooks = tasks.stream()
                .filter(task ->
                        task.info().route().forwardsOriginal() && !task.scope().equals(Payment.IGNORED))
                .toList();
        List<ShopReport> reports = new ArrayList<>();
        Set<String> scopes = new HashSet<>();
        for (PaymentTask first : webhooks) {
            if (scopes.add(first.scope())) {
                var comparison = new ShopComparison(known, first.scope(), stored);
                List<ShopMovement> unreported = comparison.unreported();
                if (!unreported.isEmpty()) {
                    reports.add(ShopReport.ofCheck(known, comparison, unreported, first));
                }
            }
        }
        var orders = new ProvidersOrders(payment.facts());
        return Optional.of(new ShopCheck(
                known.with(reports.stream()
                        .flatMap(report -> report.baselines().stream())
                        .toList()),
                reports,
                adjustments(payment, webhooks, bookings),
                webhooks.stream()
                        .filter(task -> task.isOpen()
                                && !task.isHeld()
                                && orders.isOutdated(task.event().id()))
                        .map(PaymentTask::id)
                        .toList()));
    }

    private static List<DiscrepancyFinding> adjustments(
            Payment payment, List<PaymentTask> tasks, Collection<HandBooking> bookings) {
        List<DiscrepancyFinding> findings = new ArrayList<>();
        for (HandBooking adjustment : bookings) {
            payment.factOf(adjustment.task())
                    .filter(fact -> adjustment.isOpen() && !fact.isVoided())
                    .ifPresent(fact -> tasks.stream()
                            .filter(task -> task.event().id().equals(fact.eventId())
                                    && task.carriedKey().isPresent()
                                    && LedgerFindings.isUnknownToPlugin(task, adjustment))
                            .forEach(task -> findings.add(LedgerFindings.unknownToPlugin(task, adjustment))));
        }
        return findings;
    }

    /** The reports that the check has opened, now or earlier, and that no later one has replaced. */
    public List<Baseline.Report> missed() {
        return payment.baselines().stream()
                .flatMap(baseline -> baseline.report().stream())
                .filter(Baseline.Report::wasMissed)
                .distinct()
                .toList();
    }

    /** Whether the stored payment lacks something, such as the first record of its log. */
    public boolean changes(Payment stored) {
        return stored.logLength() == 0 || !LogRecord.areSame(stored, payment);
    }

    /** True if there is something to store, cancel or report, so that the check must be repeated under the lock. */
    public boolean needsLock(Payment stored) {
        return changes(stored) || !adjustments.isEmpty() || !outdated.isEmpty() || !missed().isEmpty();
    }
}
