package tallygate.gateway.payment.plan;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Fact.Admission;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.Payment.Member;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.TaskState;

/**
 * The events that a booking voids or rejects before they have an entry, although a plugin may have them. They are
 * entered and reversed at once, so that {@link PluginRule} finds a reversal to leave to an operator.
 *
 * <p>Example: a payment is held on two routes. An operator releases it on the additional one, which forwards it, and
 * later voids it. The ledger has never counted it, but that shop shows the order as paid.
 */
final class ForwardedVoids {
    private final List<Fact> facts;
    private final List<Member> forwarded;

    /**
     * @param facts with this booking's corrections
     * @param isPlugin whether the route of an expired task has {@code format: original}
     */
    ForwardedVoids(
            Payment before,
            List<Fact> facts,
            Collection<Member> members,
            List<PaymentTask> tasks,
            Predicate<Member> isPlugin) {
        this.facts = facts;
        this.forwarded = facts.stream()
                .filter(fact -> fact.isVoided() && wasNewOrHeld(before, fact))
                .flatMap(fact ->
                        members.stream().filter(member -> member.eventId().equals(fact.eventId())))
                .filter(member -> !member.scope().equals(Payment.IGNORED))
                .filter(member -> tasks.stream()
                        .filter(task -> task.id().equals(member.task()))
                        .findFirst()
                        .map(ForwardedVoids::mayBeInPlugin)
                        .orElseGet(() -> isPlugin.test(member)))
                .toList();
    }

    private static boolean wasNewOrHeld(Payment before, Fact fact) {
        return before.facts().stream()
                .filter(old -> old.eventId().equals(fact.eventId()))
                .allMatch(old -> old.admission().state() == Admission.State.HELD);
    }

    private static boolean mayBeInPlugin(PaymentTask task) {
        TaskState state = task.state();
        return task.info().route().forwardsOriginal()
                && !task.info().booking().isFromEarlierVersion()
                && (task.progress().isUncertain()
                        || state == TaskState.PROCESSING
                        || state == TaskState.DELIVERED
                        || state == TaskState.RESOLVED);
    }

    /** Adds the entries that the events would have had without the void. */
    List<Entry> enter(List<Entry> entries) {
        if (forwarded.isEmpty()) {
            return entries;
        }
        Set<String> events = forwarded.stream().map(Member::eventId).collect(Collectors.toSet());
        Predicate<Fact> lacksEntry = fact ->
                events.contains(fact.eventId()) && entries.stream().noneMatch(entry -> fact.reports(entry.effect()));
        List<Fact> admitted = facts.stream()
                .map(fact -> lacksEntry.test(fact) ? fact.with(Admission.ADMITTED) : fact)
                .toList();
        return EntryRules.enter(Balance.of(admitted), entries);
    }

    /** The ids of those that one route may have forwarded. */
    List<String> eventsOf(String scope) {
        return forwarded.stream()
                .filter(member -> member.scope().equals(scope))
                .map(Member::eventId)
                .toList();
    }
}
