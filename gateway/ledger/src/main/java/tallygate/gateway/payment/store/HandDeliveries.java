package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.payment.DeliveryDecision;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.ProvidersOrders;
import tallygate.gateway.task.TaskId;

/**
 * Decides whether an operator may take back the answer "the shop has it", with which a task was ended undelivered, and
 * have the task sent after all. That is refused if the payment has since been corrected on the assumption that the shop
 * had the money, if the money went out as an adjustment, or if there is no webhook to forward. It takes no lock.
 */
public final class HandDeliveries {
    private HandDeliveries() {}

    /**
     * Why the task cannot be sent, with the operator's next step; empty if its entry can be delivered under its key.
     */
    public static Optional<Sentence> obstacle(JdbcSession session, TaskId id) throws SQLException {
        Optional<PaymentTask> found = PaymentTaskRows.withoutPayloads(session).read(List.of(id)).stream()
                .filter(task -> DeliveryDecision.of(task, DeliveryDecision.NONE) == DeliveryDecision.BY_HAND)
                .filter(task -> task.carriedKey().isPresent()
                        || (task.info().route().forwardsOriginal()
                                && task.fact().report().isPresent()))
                .findFirst();
        if (found.isEmpty()) {
            return refusal("take-back.not-by-hand", id);
        }
        PaymentTask task = found.get();
        boolean isWebhook = task.info().route().forwardsOriginal();
        if (isWebhook && (task.fact().isAdjustment() || !hasPayload(session, id))) {
            return refusal("take-back.no-webhook", id);
        }
        Optional<Payment> payment = BookingTransaction.tryDryRun(session, false, task);
        if (payment.isEmpty()) {
            return refusal("take-back.damaged", id);
        }
        Optional<Entry> standing = EntryRules.standing(payment.get().entries()).values().stream()
                .filter(entry -> task.carriedKey()
                        .map(entry.key()::equals)
                        .orElseGet(() -> task.fact().reports(entry.effect())))
                .findFirst();
        if (standing.isEmpty()
                || isReliedOn(payment.get(), task, standing.get())
                || (isWebhook
                        && new ProvidersOrders(payment.get().facts())
                                .isOutdated(task.event().id()))) {
            return refusal("take-back.corrected", id);
        }
        return wasDeliveredAsAdjustment(session, task, standing.get())
                ? refusal("take-back.adjusted", id)
                : Optional.empty();
    }

    private static boolean hasPayload(JdbcSession session, TaskId id) throws SQLException {
        return session.prepare("SELECT 1 FROM async_task WHERE id = ? AND payload IS NOT NULL", id)
                .exists();
    }

    /** An operator has been told to make an unchanged shop show the movement, and may have done so. */
    private static boolean isReliedOn(Payment payment, PaymentTask task, Entry entry) {
        return payment.baselines().stream()
                .anyMatch(baseline -> baseline.scope().equals(task.scope())
                        && baseline.effect().equals(entry.effect()));
    }

    /** The event was called the same money as an adjustment, which the receiver has under another key. */
    private static boolean wasDeliveredAsAdjustment(JdbcSession session, PaymentTask task, Entry entry)
            throws SQLException {
        return !task.info().route().forwardsOriginal()
                && new HandQuestions(session).hasReplacedDeliveredAdjustment(task.accounts(), entry.effect());
    }

    private static Optional<Sentence> refusal(String key, TaskId task) {
        return Optional.of(Sentence.of(key, task));
    }
}
