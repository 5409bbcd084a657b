package tallygate.callback.provider;

import java.util.OptionalLong;

/**
 * The content of a generated test callback.
 *
 * @param type the provider's event type; empty for a successful payment
 * @param eventId chosen by the caller; two calls with the same id on one UTC day generate two deliveries of one
 *     event
 * @param delivery the attempt number, from 1; nonces and attempt counters depend on it
 * @param amountMinor in ISO 4217 minor units; empty where the event names no amount
 * @param currency ISO 4217 code; empty for the definition's default
 * @param content replaces the sample's content before it is encrypted or signed; for a form, the fields that differ.
 *     Empty keeps the sample. Only the providers with a sample lifecycle support it
 */
public record SampleEvent(
        String type,
        String eventId,
        int delivery,
        String orderId,
        String transactionId,
        OptionalLong amountMinor,
        String currency,
        String content) {
    public SampleEvent {
        if (eventId.isEmpty() || delivery < 1) {
            throw new IllegalArgumentException("a sample needs an event id and a delivery number from 1");
        }
    }

    public SampleEvent(
            String type,
            String eventId,
            int delivery,
            String orderId,
            String transactionId,
            OptionalLong amountMinor,
            String currency) {
        this(type, eventId, delivery, orderId, transactionId, amountMinor, currency, "");
    }

    /** The given content, or else the provider's sample. */
    public String contentOr(String sample) {
        return content.isEmpty() ? sample : content;
    }

    /** The given event type, or else the provider's type for a successful payment. */
    public String typeOr(String usual) {
        return type.isEmpty() ? usual : type;
    }

    /** The given currency, or else the provider's usual one. */
    public String currencyOr(String usual) {
        return currency.isEmpty() ? usual : currency;
    }

    public SampleEvent withDelivery(int number) {
        return new SampleEvent(type, eventId, number, orderId, transactionId, amountMinor, currency, content);
    }

    public SampleEvent withAmountMinor(long amount) {
        return new SampleEvent(
                type, eventId, delivery, orderId, transactionId, OptionalLong.of(amount), currency, content);
    }
}
