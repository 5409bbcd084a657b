package tallygate.gateway.operations;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;

/** The arguments of an action that is subject to approval. Its rules are in the handler of the same name. */
public sealed interface OperatorAction {
    /**
     * Resends a delivered task.
     *
     * @param version the {@code status.epoch.retries} that the requester saw
     */
    record ResendTask(TaskId task, String version) implements OperatorAction {}

    /**
     * Delivers a task that a person had declared booked by hand, because the shop lacks its money.
     *
     * @param version the {@code status.epoch.retries} that the requester saw
     */
    record TakeBack(TaskId task, String version) implements OperatorAction {}

    /** Delivers the missing payment of a discrepancy from its statement row. */
    record DeliverMissing(long discrepancy, long amountMinor, Sentence summary) implements OperatorAction {}

    /**
     * Answers the discrepancy {@code success-doubted}: says whether a receiver's unfamiliar 2xx body means success.
     *
     * @param resends for a failure, also sends the deliveries that got this response again
     */
    record AnswerDoubt(long discrepancy, Answer answer, boolean resends) implements OperatorAction {
        /** The names are stored with requests. */
        public enum Answer {
            SUCCESS,
            FAILURE,
            /** This response is the success, and the first one of the route or step, assumed so far, is a failure. */
            FIRST_FAILURE;

            public String code() {
                return name().toLowerCase(Locale.ROOT).replace('_', '-');
            }
        }
    }

    /** Starts a planned bulk job. */
    record StartJob(long job, Sentence summary) implements OperatorAction {}

    /** Replaces the payload of a failed or held task. The original request and the previous payload are kept. */
    @SuppressWarnings("ArrayRecordComponent")
    record EditPayload(TaskId task, byte[] content) implements OperatorAction {}

    /**
     * Erases the requests and payloads of the task's whole payment, and of its customer's events that have no order.
     * Ids and amounts are kept.
     *
     * @param rejected which of the customer's rejected requests to erase too; required if there are any
     */
    record ErasePayload(TaskId task, Optional<List<Long>> rejected) implements OperatorAction {
        public ErasePayload(TaskId task) {
            this(task, Optional.empty());
        }
    }

    /** Moves the task's payment to an order. */
    record AssignOrder(TaskId task, String order) implements OperatorAction {}

    /** Declares that the movement which the task's event reports does not count in the ledger. */
    record VoidEvent(TaskId task) implements OperatorAction {}

    /** Counts the task's voided movement again. */
    record UndoVoid(TaskId task) implements OperatorAction {}

    /** Rebuilds a payment that does not add up. Both names are as the check gives them; the order may be empty. */
    record RebuildPayment(String payment, String order) implements OperatorAction {}

    /**
     * Enters a movement of money by hand.
     *
     * @param amountMinor positive; the kind gives the sign
     * @param paymentId the provider's id of the payment that it belongs to; may be empty
     * @param reference the provider's id of the movement, so that its webhook is not booked again; may be empty
     * @param isInShop the receivers have it already, so it is not delivered
     */
    record Adjust(
            String endpoint,
            String order,
            EffectKind kind,
            long amountMinor,
            String currency,
            Instant time,
            String paymentId,
            String reference,
            boolean isInShop)
            implements OperatorAction {
        /** The key of the part of its preview which says that the order holds less than is refunded. */
        public static final String EXCEEDS_PAYMENT = "effect.adjust-exceeds";

        public static boolean exceedsPayment(Sentence preview) {
            return preview.arguments().stream().anyMatch(part -> part.key().equals(EXCEEDS_PAYMENT));
        }
    }

    /**
     * Holds the tasks that an endpoint has received since its key leaked.
     *
     * @param key as {@code keys list} names it
     * @param from webhooks received since then may be forged
     */
    record RevokeKey(String endpoint, String key, Instant from) implements OperatorAction {}

    /**
     * Releases tasks that a key revocation has held.
     *
     * @param seen the tasks as the requester saw them; not empty
     */
    record ReleaseTasks(List<TaskRow> seen) implements OperatorAction {}

    /** Wraps all payload keys with the newest configured key. */
    record RewrapKeys() implements OperatorAction {}

    /** Re-encrypts all payloads with the current key, including unencrypted ones. */
    record ReencryptPayloads() implements OperatorAction {}

    /** Marks a saga whose compensation failed as compensated. */
    record SettleSaga(String saga) implements OperatorAction {}

    /** The reason for any action, as the audit log stores it. */
    static String checkedReason(@Nullable String given) {
        String reason = given == null ? "" : given.strip();
        if (reason.isEmpty() || reason.length() > 1000) {
            throw new InvalidArgumentException("reason", Sentence.of("error.reason-length", reason.length()));
        }
        return reason;
    }
}
