package tallygate.gateway.reconcile.recovery;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.task.TaskId;
import tallygate.signature.LetterCase;

/**
 * A status query about a payment or refund of unknown outcome, identified by account, reason and reference.
 *
 * @param reference the effect key without the account
 * @param endpoint whose credentials are used
 * @param transaction the provider's id; may be empty, as may the order
 * @param amountMinor the expected amount, if known
 */
public record Inquiry(
        String source,
        Reason reason,
        String reference,
        String endpoint,
        String transaction,
        String order,
        OptionalLong amountMinor,
        String currency,
        Optional<TaskId> task) {

    public enum Reason {
        /** The last callback reported a non-final status. */
        UNFINISHED,
        /** The callback is held for an operator. */
        HELD,
        /** Several statements have not listed the task. */
        BANK_MISS,
        /** A statement row has no callback, and the query during the run was inconclusive. */
        CALLBACK_MISSING,
        /** A query about an open order has found the payment. It is stored as {@link #CALLBACK_MISSING}. */
        OPEN_ORDER;

        /** The name that is stored and shown. */
        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public static Reason of(String code) {
            return valueOf(LetterCase.upper(code).replace('-', '_'));
        }
    }

    /** For a task that the provider's statements do not list. */
    public static Inquiry notBooked(String source, LocalPayment local) {
        return new Inquiry(
                source,
                Reason.BANK_MISS,
                local.effect(),
                local.endpoint(),
                local.transaction(),
                local.bizId(),
                local.amountMinor(),
                local.currency(),
                Optional.of(local.id()));
    }

    /**
     * Whether a statement or the ledger has this refund but the provider's response does not mention it. The response
     * is then inconclusive, and the inquiry is repeated.
     */
    boolean isRefundMissingFrom(List<PaymentEvent> events) {
        boolean isBooked = reason == Reason.CALLBACK_MISSING || reason == Reason.BANK_MISS;
        return isBooked && isRefund() && events.stream().noneMatch(this::isAbout);
    }

    /** The id of the unfinished refund, if this inquiry follows one up by querying its payment. */
    Optional<String> followedRefund() {
        return Optional.of(reference.substring(reference.indexOf(':') + 1))
                .filter(id -> reason == Reason.UNFINISHED && isRefund() && !id.equals(transaction));
    }

    boolean isAbout(PaymentEvent event) {
        return event.effect().filter(effect -> effect.key().equals(reference)).isPresent();
    }

    /** This inquiry with the reason {@code CALLBACK_MISSING}, under which one about an open order is stored. */
    Inquiry asMissing() {
        return new Inquiry(
                source, Reason.CALLBACK_MISSING, reference, endpoint, transaction, order, amountMinor, currency, task);
    }

    private boolean isRefund() {
        return reference.startsWith("refunded:");
    }

    /** The kind of the discrepancy that was opened with it. */
    String kind() {
        return reason == Reason.BANK_MISS && isRefund() ? DiscrepancyKind.REFUND_MISS.code() : reason.code();
    }

    public Inquiry {
        if (source.isEmpty() || reference.isEmpty()) {
            throw new IllegalArgumentException("an inquiry needs an account and a reference");
        }
    }
}
