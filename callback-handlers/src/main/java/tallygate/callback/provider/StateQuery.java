package tallygate.callback.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.signature.RawRequest;

/**
 * Queries a provider's API for the state of a payment or refund, for example to confirm an unsigned notification, to
 * complete a webhook that lacks its amount, or to follow up a pending payment. Blocking and thread-safe.
 */
public interface StateQuery {
    /** Queries the provider without changing anything there. */
    Found ask(Subject subject, QueryTools tools) throws InterruptedException;

    /**
     * The event types that are not final and move no money, such as {@code payment_intent.processing}. If no further
     * callback follows such an event, the gateway queries the payment. For a refund's type it calls
     * {@link #queryRefund} with the refund's id. That response lists the payment with its refunds, or the refund alone
     * with {@link PaymentStatus#IN_PROGRESS} until it has ended.
     */
    default Set<String> openTypes() {
        return Set.of();
    }

    /**
     * Whether a stored or queried event says that the payment is unpaid after a failure, cancellation or expiry. A
     * provider whose webhooks have the types of its queried states, and whose failures are final, need not implement
     * this.
     *
     * @param content empty if it is no longer available
     */
    default boolean reportsFailure(String eventType, byte[] content) {
        return false;
    }

    /**
     * What to query. Each provider uses the identifiers that it supports.
     *
     * @param transactionId the provider's id of the payment or refund; empty if unknown
     * @param orderId the merchant's id; empty if unknown
     * @param request the notification that triggered the query; has an empty body if there was none
     * @param claimed the unconfirmed events of that notification
     */
    record Subject(String transactionId, String orderId, RawRequest request, List<PaymentEvent> claimed) {
        private static final RawRequest NONE = new RawRequest("GET", "https", "", "/", List.of(), new byte[0], "");

        public Subject {
            claimed = List.copyOf(claimed);
        }

        /** Whether only the order number is known. */
        public boolean isOrderOnly() {
            return transactionId.isEmpty() && claimed.isEmpty();
        }

        /** A query that no notification triggered. */
        public static Subject of(String transactionId, String orderId) {
            return new Subject(transactionId, orderId, NONE, List.of());
        }
    }

    /**
     * Looks up one refund. By default this queries the subject.
     *
     * @param refundNumber the merchant's refund number, by which WeChat Pay and Alipay are queried
     */
    default Found queryRefund(Subject subject, String refundNumber, QueryTools tools) throws InterruptedException {
        return ask(subject, tools);
    }

    /**
     * Looks up the objects that may name a payment's order, if no stored event does. By default this
     * queries the payment.
     */
    default Found queryOrderReferences(String paymentId, QueryTools tools) throws InterruptedException {
        return ask(Subject.of(paymentId, ""), tools);
    }

    /**
     * Where a webhook holds what a query returns, as a JSON pointer; empty if the two have nothing in common. An
     * {@code order-field} that is written for webhooks then applies to queried events too.
     */
    default String objectInWebhook() {
        return "";
    }

    /** The status of a payment according to the provider's API. */
    enum PaymentStatus {
        /** Paid and not refunded. */
        PAID,
        /** Paid, then partly or fully refunded. */
        PAID_THEN_REFUNDED,
        /** Not paid, and still can be. */
        OPEN,
        /** Authorised or being processed. */
        IN_PROGRESS,
        /** Not paid, and never will be. */
        ENDED_UNPAID
    }

    /** The result of a query. */
    sealed interface Found {
        /**
         * The object exists.
         *
         * @param events its state, refunds and chargebacks as separate events. Event ids include the state, so a later
         *     state is a new event
         */
        record Known(PaymentStatus standing, List<PaymentEvent> events) implements Found {
            public Known {
                events = List.copyOf(events);
            }
        }

        /**
         * The provider confirms that the object does not exist. This is not final for an order that can still be paid.
         */
        record NoSuch(Sentence detail) implements Found {}

        /** The subject has no usable identifier, so retrying cannot help. */
        record NotAskable(Sentence detail) implements Found {}

        /**
         * The query failed, and may be retried.
         *
         * @param isOurs whether our credentials or address were rejected, which affects every query and raises an alert
         * @param notBefore the provider's Retry-After
         */
        record Failed(Sentence why, boolean isOurs, Optional<Duration> notBefore) implements Found {
            public static Failed later(Sentence why) {
                return new Failed(why, false, Optional.empty());
            }

            /** A failure that lasts until an operator corrects the credentials or the address. */
            public static Failed misconfigured(Sentence why) {
                return new Failed(why, true, Optional.empty());
            }
        }
    }

    /** Whether this signed event lacks data needed for booking, so that the query's result is delivered instead. */
    default boolean completes(PaymentEvent signed) {
        return false;
    }

    /**
     * Whether this signed event is <em>thin</em>: it only names its object, so its full form is fetched and stored
     * beside it. Given the thin event as the claimed one, {@link #ask} returns at most one event, whose content is for
     * {@link BoundProvider#readProven}.
     */
    default boolean fetchesFullEvent(PaymentEvent signed) {
        return false;
    }

    /**
     * Reads a notification that the provider sends unsigned although it signs its others. The query must confirm it.
     */
    default Optional<PaymentEvent> unsignedClaim(RawRequest request) {
        return Optional.empty();
    }

    /**
     * Whether this queried payment was refunded in full, although the response lists no refund. The gateway then
     * expects the ledger to have refunds of the whole amount.
     */
    default boolean hidesFullRefund(PaymentEvent queried) {
        return false;
    }

    /**
     * Whether {@link #ask} finds a payment by the merchant's order number alone. A number that the provider does not
     * allow must then give {@link Found.NoSuch}, because the order may be paid through another provider.
     */
    default boolean findsByOrder() {
        return false;
    }

    /** How many requests {@link #ask} may need to find an order, as with one for each sub-merchant. */
    default int requestsPerOrder() {
        return 1;
    }

    /** Splits the response about a combined payment into those about its sub-orders, each with its own standing. */
    default List<Found.Known> subOrders(Found.Known found) {
        return List.of(found);
    }

    /**
     * An order that a webhook has reported as paid, so that {@link #ask} must find it by its number. The gateway
     * queries such an order to prove that the endpoint's credentials can see this merchant's orders at all.
     *
     * @param merchant whom the webhook names as the payee; empty if it names none
     * @param missingKey the endpoint's key that does not cover this merchant; empty if the keys seem to
     */
    record PaidOrder(String order, String merchant, String missingKey) {}

    /**
     * Reads the stored content of a payment's webhook. Empty if this query cannot find that kind of payment by its
     * order number.
     */
    default Optional<PaidOrder> paidOrder(byte[] content) {
        return Optional.empty();
    }

    /** When the provider is to collect this queried payment, if it says so. Until then the payment is not overdue. */
    default Optional<Instant> dueAt(PaymentEvent queried) {
        return Optional.empty();
    }
}
