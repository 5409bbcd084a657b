package tallygate.gateway.cli.bench;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import tallygate.gateway.cli.support.StripeSigner;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** Generates signed requests of equal size for benchmarks that bypass HTTP. */
final class SignedRequests {
    private static final int BODY_BYTES = 1024;

    private final String run;
    private final long signedAt;

    /**
     * @param run makes the events of two runs different
     * @param signedAt seconds since 1970
     */
    SignedRequests(String run, long signedAt) {
        this.run = run;
        this.signedAt = signedAt;
    }

    RawRequest request(long number) {
        byte[] body = body(number);
        return new RawRequest(
                "POST",
                "http",
                "127.0.0.1:8080",
                "/callbacks/" + BenchGateway.ENDPOINT,
                List.of(
                        new Header("Host", "127.0.0.1:8080"),
                        new Header("User-Agent", "Stripe/1.0"),
                        new Header("Accept", "*/*; q=0.5, application/xml"),
                        new Header("Cache-Control", "no-cache"),
                        new Header("Content-Type", "application/json; charset=utf-8"),
                        new Header(StripeSigner.HEADER, new StripeSigner(BenchGateway.SECRET).sign(signedAt, body)),
                        new Header("Content-Length", Integer.toString(body.length))),
                body,
                "127.0.0.1");
    }

    private byte[] body(long number) {

        String name = run + HexFormat.of().toHexDigits(scatter(number));
        long amount = 100 + number % 900_000;
        String head = ("{\"id\":\"evt_%s\",\"object\":\"event\",\"created\":%d,\"livemode\":true,"
                        + "\"type\":\"payment_intent.succeeded\",\"data\":{\"object\":{\"id\":\"pi_%s\","
                        + "\"object\":\"payment_intent\",\"amount\":%d,\"amount_received\":%d,\"currency\":\"usd\","
                        + "\"status\":\"succeeded\",\"metadata\":{\"order_id\":\"o%s\"},\"description\":\"")
                .formatted(name, signedAt, name, amount, amount, name);
        String tail = "\"}}}";
        return (head + ".".repeat(BODY_BYTES - head.length() - tail.length()) + tail)
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Maps a counter to unique values in random order, because providers' ids do not arrive in index order. */
    static long scatter(long number) {
        return number * 0x9E3779B97F4A7C15L;
    }
}
