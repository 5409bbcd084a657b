package tallygate.gateway.forwarding;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.json.PlainJson;

/** What the order of Stripe's events means to a shop, where the ledger's facts do not say. */
public final class StripeEvents {
    private static final Set<String> PAID = Set.of(
            "invoice.paid",
            "invoice.payment_succeeded",
            "invoice_payment.paid",
            "checkout.session.completed",
            "checkout.session.async_payment_succeeded");
    private static final Set<String> UNPAID = Set.of("invoice.payment_failed", "invoice.payment_action_required");
    private static final Set<String> PREPARATIONS =
            Set.of("payment_intent.created", "invoice.created", "invoice.finalized");
    private static final Set<String> ACTIVE_STATUSES = Set.of("active", "trialing");

    /**
     * What an event of a Checkout, an invoice or a subscription makes a shop believe.
     *
     * @param subscription empty if the event concerns none
     * @param isPaid false while the purchase or subscription awaits its money, or has ended
     */
    public record Billing(String subscription, boolean isPaid) {}

    private StripeEvents() {}

    /** Whether an event of this type may say that a purchase is paid, even if another event books the money. */
    static boolean confirmsPayment(String type) {
        return PAID.contains(type);
    }

    /** Whether the event only says that a payment will be asked for. */
    static boolean preparesPayment(String type) {
        return PREPARATIONS.contains(type);
    }

    /** Whether shops activate or suspend a subscription on this event, although it is about another object. */
    public static boolean setsSubscription(String type) {
        return PAID.contains(type) || UNPAID.contains(type);
    }

    /** A reminder changes nothing, so no late event undoes it. */
    static boolean isReminder(String type) {
        return type.equals("customer.subscription.trial_will_end");
    }

    static boolean stopsSubscription(String type) {
        return type.equals("customer.subscription.deleted") || type.equals("customer.subscription.paused");
    }

    public static boolean changesSubscription(String type) {
        return type.equals("customer.subscription.updated") || type.equals("customer.subscription.resumed");
    }

    /**
     * The subscription of an invoice or a Checkout Session; empty for any other event. It is read from the payload,
     * because the ledger stores it only where a payment needs it to find its order.
     */
    public static String subscriptionOf(String type, byte[] content) {
        return type.startsWith("invoice.") || type.startsWith("checkout.session.")
                ? subscriptionOf(objectOf(content))
                : "";
    }

    /**
     * Empty if the event says neither paid nor unpaid. The type alone does not tell: with a bank debit, a Checkout is
     * completed days before it is paid.
     */
    public static Optional<Billing> billingOf(String type, byte[] content) {
        if (setsSubscription(type)) {
            JsonNode object = objectOf(content);
            boolean isPaid = PAID.contains(type)
                    && !object.path("payment_status").asText().equals("unpaid");
            return Optional.of(new Billing(subscriptionOf(object), isPaid));
        }
        if (changesSubscription(type)) {
            JsonNode object = objectOf(content);
            return Optional.of(object.path("status").asText())
                    .filter(status -> !status.isEmpty())
                    .map(status -> new Billing(object.path("id").asText(), ACTIVE_STATUSES.contains(status)));
        }
        return Optional.empty();
    }

    private static String subscriptionOf(JsonNode object) {
        return object.path("subscription")
                .asText(object.at("/parent/subscription_details/subscription").asText(""));
    }

    private static JsonNode objectOf(byte[] content) {
        try {
            return PlainJson.MAPPER.readTree(content).at("/data/object");
        } catch (IOException _) {
            // Another provider may use the same names.
            return PlainJson.MAPPER.missingNode();
        }
    }
}
