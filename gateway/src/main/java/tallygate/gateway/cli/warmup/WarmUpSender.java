package tallygate.gateway.cli.warmup;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import tallygate.callback.outbound.Called;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpCalls;
import tallygate.callback.outbound.HttpTarget;
import tallygate.gateway.cli.support.StripeSigner;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.signature.Header;

/**
 * Sends the events of generated Stripe payments to a loopback port. It uses the delivery client, so sending warms that
 * up too.
 */
final class WarmUpSender {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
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

    private final HttpTarget target;
    private final StripeSigner signer;
    private final RuntimeContext runtime;

    WarmUpSender(int port, String secret, RuntimeContext runtime) {
        this.target = HttpTarget.of(URI.create("http://127.0.0.1:" + port + "/callbacks/warm-up"));
        this.signer = new StripeSigner(secret);
        this.runtime = runtime;
    }

    /** Returns when told to, or when a request has failed on every connection. */
    void sendUntil(int connections, BooleanSupplier isDone) {
        var limits = new HttpCalls.Limits(TIMEOUT, TIMEOUT, TIMEOUT, 1024);
        try (var calls = new HttpCalls(limits, ClientOptions.DEFAULT, runtime.nanos());
                ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < connections; i++) {
                senders.submit(() -> {
                    while (!isDone.getAsBoolean()) {
                        for (HttpCall webhook : payment()) {
                            if (!(calls.call(webhook) instanceof Called.Answered response)
                                    || response.status() != 200) {
                                return false;
                            }
                        }
                    }
                    return true;
                });
            }
        }
    }

    /** Checkout's events in random order, now and then followed by a refund and its duplicate. */
    private List<HttpCall> payment() {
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
