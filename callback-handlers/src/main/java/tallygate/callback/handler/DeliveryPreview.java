package tallygate.callback.handler;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Delivery;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpTarget;
import tallygate.signature.Header;

/** Renders a delivery's request for display, without signatures and credentials. */
public final class DeliveryPreview {
    private DeliveryPreview() {}

    /** @throws IllegalArgumentException if the expression fails */
    public static byte[] body(Delivery delivery, Optional<BodyExpression> expression) {
        return expression.map(body -> body.apply(delivery)).orElseGet(() -> EnvelopeJson.of(delivery));
    }

    /**
     * The request of {@code format: original}. The URL's own query, which may hold a key, is left out.
     *
     * @throws IllegalArgumentException if the task has no webhook
     */
    public static HttpCall original(Delivery delivery, URI url) {
        return OriginalRequest.of(
                delivery,
                HttpTarget.of(URI.create(HttpTarget.of(url).shown())),
                List.of(new Header("Idempotency-Key", delivery.idempotencyKey())));
    }
}
