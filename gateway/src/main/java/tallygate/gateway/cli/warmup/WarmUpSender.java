package tallygate.gateway.cli.warmup;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import tallygate.callback.outbound.Called;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpCalls;
import tallygate.callback.outbound.HttpTarget;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.signature.Header;
import tallygate.signature.Hmac;

/** Sends generated Stripe events to a loopback port. It uses the delivery client, so sending warms that up too. */
final class WarmUpSender {
    private static final int CONNECTIONS = 32;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String EVENT = """
        {"id": "evt_@id", "object": "event", "created": @time, "livemode": true, "type": "payment_intent.succeeded",
         "data": {"object": {"id": "pi_@id", "object": "payment_intent", "amount": 1099, "amount_received": 1099,
          "currency": "usd", "status": "succeeded", "customer": null, "payment_method_types": ["card"],
          "description": "A generated payment that is neither stored nor delivered", "metadata": {"order_id": "@id"}}}}\
        """;

    private final HttpTarget target;
    private final Hmac key;
    private final RuntimeContext runtime;

    WarmUpSender(int port, String secret, RuntimeContext runtime) {
        this.target = HttpTarget.of(URI.create("http://127.0.0.1:" + port + "/callbacks/warm-up"));
        this.key = Hmac.Hash.SHA256.keyed(secret.getBytes(StandardCharsets.UTF_8));
        this.runtime = runtime;
    }

    /** Returns when told to, or when a request has failed on every connection. */
    void sendUntil(BooleanSupplier isDone) {
        var limits = new HttpCalls.Limits(TIMEOUT, TIMEOUT, TIMEOUT, 1024);
        try (var calls = new HttpCalls(limits, ClientOptions.DEFAULT, runtime.nanos());
                ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < CONNECTIONS; i++) {
                senders.submit(() -> {
                    boolean isAccepted = true;
                    while (isAccepted && !isDone.getAsBoolean()) {
                        isAccepted =
                                calls.call(webhook()) instanceof Called.Answered response && response.status() == 200;
                    }
                    return isAccepted;
                });
            }
        }
    }

    private HttpCall webhook() {
        String time = Long.toString(runtime.clock().instant().getEpochSecond());
        byte[] body = EVENT.replace("@time", time)
                .replace("@id", Long.toHexString(runtime.random().nextLong()))
                .getBytes(StandardCharsets.UTF_8);
        String signature = HexFormat.of().formatHex(key.of((time + ".").getBytes(StandardCharsets.UTF_8), body));
        List<Header> headers = List.of(
                new Header("Content-Type", "application/json"),
                new Header("Stripe-Signature", "t=" + time + ",v1=" + signature));
        return new HttpCall("POST", target, headers, body);
    }
}
