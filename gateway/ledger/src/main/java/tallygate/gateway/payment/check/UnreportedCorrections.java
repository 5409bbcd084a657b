package tallygate.gateway.payment.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.plan.PluginRule;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Checks a stored payment against {@link PluginRule}, without I/O. It finds the corrections that versions before 0.11.0
 * neither delivered nor reported.
 */
public final class UnreportedCorrections {
    private UnreportedCorrections() {}

    /**
     * The discrepancies that the payment must have, open or resolved. Empty while a booking is due.
     *
     * @param stored may include the tasks of other payments
     * @param adjustments may include those of other payments
     * @param wasRestored see {@link PluginRule#entriesToLeave}
     */
    public static List<DiscrepancyFinding> of(
            Payment payment,
            Map<TaskId, PaymentTask> stored,
            Collection<HandBooking> adjustments,
            boolean wasRestored) {
        List<PaymentTask> tasks = payment.taskIds().stream()
                .map(stored::get)
                .filter(Objects::nonNull)
                .toList();
        if (tasks.stream().noneMatch(task -> task.info().route().forwardsOriginal())
                || tasks.stream().anyMatch(task -> task.progress().trigger() != PaymentTask.Trigger.NONE)) {
            return List.of();
        }
        List<DiscrepancyFinding> findings = new ArrayList<>();
        var rule = new PluginRule(payment);
        tasks.stream()
                .filter(task -> task.info().route().forwardsOriginal()
                        || task.info().event().isFollowUp())
                .collect(Collectors.groupingBy(PaymentTask::scope, TreeMap::new, Collectors.toList()))
                .forEach((scope, own) -> {
                    List<Entry> entries = rule.entriesToLeave(
                            own,
                            _ -> Set.of(),
                            task -> task.progress().status() == TaskStatus.COMPENSATED,
                            key -> payment.carrier(scope, key),
                            wasRestored);
                    if (!entries.isEmpty()) {
                        findings.add(LedgerFindings.unknownToPlugin(
                                own.getFirst(), own.getFirst().event().route(), entries));
                    }
                });
        for (HandBooking adjustment : adjustments) {
            payment.factOf(adjustment.task())
                    .filter(fact -> adjustment.isOpen() && !fact.isVoided())
                    .ifPresent(fact -> tasks.stream()
                            .filter(task -> task.event().id().equals(fact.eventId())
                                    && task.carriedKey().isPresent()
                                    && PluginRule.isLeftToOperator(adjustment, task))
                            .forEach(task -> findings.add(LedgerFindings.unknownToPlugin(task, adjustment))));
        }
        return List.copyOf(findings);
    }
}
