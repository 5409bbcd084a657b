package tallygate.gateway.cli.warmup;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpTarget;
import tallygate.gateway.cli.support.StripeSigner;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.signature.Header;

/** Generates the events of Stripe payments. */
record StripeCheckouts(HttpTarget target, StripeSigner signer, RuntimeContext runtime) implements WarmUpSender.Source {
    private static final int REFUND_EVERY = 8;

    private static final String EVENT = """
        {"id": "evt_%s_@id", "object": "event", "created": @time, "livemode": true, "type": "%s",
         "data": {"object": {%s, "currency": "usd", "customer": null, "payment_method_types": ["card"],
          "description": "A generated payment that is neither stored nor delivered", "metadata": {}}}}\
        """;

    private static final List<String> CHECKOUT = List.of(
            EVENT.formatted("intent", "payment_intent.succeeded", """
                "id": "pi_@id", "object": "payment_intent", "status": "succeeded", "amount": 1099, "amount_received": 1099,
                "latest_charge": "ch_@id"\
                """),
            EVENT.formatted("charge", "charge.succeeded", """
                "id": "ch_@id", "object": "charge", "status": "succeeded", "amount": 1099, "amount_captured": 1099,
                "captured": true, "paid": true, "payment_intent": "pi_@id"\
                """),
            EVENT.formatted("session", "checkout.session.completed", """
                "id": "cs_@id", "object": "checkout.session", "status": "complete", "amount_total": 1099, "mode": "payment",
                "payment_status": "paid", "payment_intent": "pi_@id", "client_reference_id": "@id"\
                """));

    private static final String REFUND = EVENT.formatted("refund", "refund.created", """
        "id": "re_@id", "object": "refund", "status": "succeeded", "amount": 100, "payment_intent": "pi_@id"\
        """);

    /** Checkout's events in random order, now and then followed by a refund and its duplicate. */
    @Override
    public List<HttpCall> next() {
        List<String> events = new ArrayList<>(CHECKOUT);
        Collections.shuffle(events, runtime.random());
        if (runtime.random().nextInt(REFUND_EVERY) == 0) {
            events.addAll(List.of(REFUND, REFUND));
        }
        String id = Long.toHexString(runtime.random().nextLong());
        return events.stream().map(event -> webhook(event, id)).toList();
    }

    private HttpCall webhook(String event, String paymentId) {
        long time = runtime.clock().instant().getEpochSecond();
        byte[] body = event.replace("@time", Long.toString(time))
                .replace("@id", paymentId)
                .getBytes(StandardCharsets.UTF_8);
        List<Header> headers = List.of(
                new Header("Content-Type", "application/json"),
                new Header(StripeSigner.HEADER, signer.sign(time, body)));
        return new HttpCall("POST", target, headers, body);
    }
}
