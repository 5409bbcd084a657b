package tallygate.gateway.cli.drill;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import tallygate.gateway.cli.support.StripeSigner;

/** A signed Stripe webhook for a successful payment. */
public record StripeEvent(byte[] body, String signature) {

    public static StripeEvent paid(String id, String secret, Instant at) {
        byte[] body = """
            {"id":"%s","object":"event","type":"payment_intent.succeeded","created":%d,"data":{"object":{"id":"pi_%s",\
            "object":"payment_intent","amount":100,"amount_received":100,"currency":"usd","status":"succeeded",\
            "metadata":{"order_id":"o-%s"}}}}\
            """.formatted(id, at.getEpochSecond(), id, id).getBytes(StandardCharsets.UTF_8);
        return new StripeEvent(body, new StripeSigner(secret).sign(at.getEpochSecond(), body));
    }
}
