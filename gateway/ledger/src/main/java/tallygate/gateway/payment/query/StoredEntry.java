package tallygate.gateway.payment.query;

import java.time.Instant;
import java.util.List;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;

/**
 * A row of {@code ledger_entry}, which repeats an entry of a payment for totals and exports.
 *
 * @param corrects empty unless it is a correction
 * @param task the main route's carrier; 0 for none
 */
public record StoredEntry(
        Instant time,
        String effectKey,
        String account,
        String kind,
        Money amount,
        String order,
        String paymentId,
        String corrects,
        long task,
        boolean isTest,
        boolean isUnverified) {

    /** The rows that the payment must have. An effect of a kind that only a custom definition knows is no money. */
    public static List<StoredEntry> of(Payment payment) {
        return payment.entries().stream()
                .filter(entry -> entry.key().kind().isPresent())
                .map(entry -> of(payment, entry))
                .toList();
    }

    public static StoredEntry of(Payment payment, Entry entry) {
        return new StoredEntry(
                entry.time(),
                entry.publicKey(),
                entry.account(),
                entry.key().kindCode(),
                entry.amount(),
                entry.order(),
                entry.paymentId(),
                entry.isCorrection() ? entry.account() + ":" + entry.effect() : "",
                payment.taskOf(entry).map(TaskId::value).orElse(0L),
                entry.isTest(),
                entry.isUnverified());
    }

    public EffectKey key() {
        return EffectKey.parse(EffectKeys.effect(effectKey));
    }

    /**
     * The effect that the row books or corrects. A correction's key names it, even where {@code corrects} is a digest.
     */
    public EffectKey effect() {
        return corrects.isEmpty() ? key() : EntryRules.correctedEffect(key());
    }
}
