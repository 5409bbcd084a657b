package tallygate.gateway.payment.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.check.PaymentRebuilder.Refusal;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.task.EffectKeys;

/** Keeps a rebuild from repeating a correction that a discrepancy has asked an operator to book by hand. */
public final class ReportedCorrections {
    private ReportedCorrections() {}

    /**
     * Marks lost corrections as left to an operator. Booking then enters them without a delivery, even if their route
     * could take one by now.
     *
     * @param undelivered the references of the payment's {@link LedgerFindings#UNDELIVERED} discrepancies, open or not
     */
    public static Payment restore(Payment rebuilt, Collection<PaymentTask> tasks, Collection<String> undelivered)
            throws Refusal {
        requireRestorable(rebuilt, undelivered);
        SequencedSet<Carrier> restored = new LinkedHashSet<>();
        for (String reference : undelivered) {
            EffectKey key = LedgerFindings.undeliveredKey(reference);
            List<EffectKey> due = dueOfSameEffect(rebuilt, key);
            if (due.contains(key)) {
                String scope = scope(rebuilt, LedgerFindings.undeliveredRoute(reference));
                due.stream()
                        .filter(lost -> rebuilt.carrier(scope, lost).isEmpty())
                        .forEach(lost -> restored.add(new Carrier(scope, lost, Optional.empty(), true)));
            }
        }
        if (restored.isEmpty()) {
            return rebuilt;
        }
        // A change that awaits booking could give these keys other amounts or orders than the operator was told.
        if (tasks.stream().anyMatch(task -> task.progress().trigger() != PaymentTask.Trigger.NONE)) {
            EffectKey first = restored.getFirst().key();
            throw new Refusal("rebuild.correction-lost", EntryRules.correctedEffect(first));
        }
        List<Carrier> carriers = new ArrayList<>(rebuilt.carriers());
        carriers.addAll(restored);
        return new Payment(rebuilt.facts(), rebuilt.entries(), rebuilt.members(), carriers);
    }

    /**
     * Corrections that cancel out, such as a void and its undo, leave no trace in the tasks. Without them, a later
     * correction would get a key that an operator has booked already. A reference names only the first entry of its
     * discrepancy. It does not tell what the receiver has if several are lost, or the reversal before it is.
     */
    private static void requireRestorable(Payment rebuilt, Collection<String> undelivered) throws Refusal {
        List<Entry> booked = PaymentRebuilder.afterBooking(rebuilt);
        Set<EffectKey> lost = new HashSet<>();
        for (String reference : undelivered) {
            EffectKey key = LedgerFindings.undeliveredKey(reference);
            dueOfSameEffect(rebuilt, key).stream()
                    .filter(due -> EntryRules.correctionNumber(due) <= EntryRules.correctionNumber(key))
                    .forEach(lost::add);
            boolean isForgotten = EntryRules.correctionNumber(key) > 0
                    && booked.stream().noneMatch(entry -> entry.key().equals(key));
            if (isForgotten || lost.size() > 1) {
                throw new Refusal("rebuild.correction-lost", EntryRules.correctedEffect(key));
            }
        }
    }

    private static List<EffectKey> dueOfSameEffect(Payment payment, EffectKey key) {
        return payment.dueEntries().stream()
                .filter(entry -> entry.effect().equals(EntryRules.correctedEffect(key)))
                .map(Entry::key)
                .toList();
    }

    /** The main route may have been renamed, so it is any that is not an additional one. */
    private static String scope(Payment payment, String route) {
        String additional = EffectKeys.routeScope("", route);
        boolean isAdditional =
                payment.members().stream().anyMatch(member -> member.scope().equals(additional));
        return isAdditional ? additional : Payment.MAIN;
    }
}
