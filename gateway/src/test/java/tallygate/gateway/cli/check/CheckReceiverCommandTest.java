package tallygate.gateway.cli.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.json.PlainJson;

/** The command against receivers with one fault each. They verify signatures with the JDK alone. */
class CheckReceiverCommandTest {
    private static final String STRIPE_SECRET = "whsec_shop0123456789";
    private static final byte[] KEY = "0123456789abcdef01234567".getBytes(UTF_8);

    enum Fault {
        NONE,
        NO_VERIFICATION,
        OPTIONAL_SIGNATURE,
        VERIFIES_PARSED_JSON,
        OTHER_SECRET,
        SLOW,
        ACCEPTS_UNKNOWN_ORDER,
        REJECTS_EMPTY_ORDER,
        STORES_KEY_EARLY,
        REJECTS_REPEAT,
        REJECTS_EARLY_REFUND
    }

    @FunctionalInterface
    private interface Shop {
        /** A status, and after a space the body. */
        String respond(Headers headers, String body) throws Exception;
    }

    private final HttpServer server;
    private final Set<String> keys = new HashSet<>();
    private final Map<String, Long> booked = new HashMap<>();
    private final CountDownLatch end = new CountDownLatch(1);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    CheckReceiverCommandTest() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        end.countDown();
        server.stop(0);
    }

    private String serve(Shop shop) {
        server.createContext("/", exchange -> {
            String[] response;
            try {
                response = shop.respond(
                                exchange.getRequestHeaders(),
                                new String(exchange.getRequestBody().readAllBytes(), UTF_8))
                        .split(" ", 2);
            } catch (Exception e) {
                throw new IOException(e);
            }
            exchange.sendResponseHeaders(Integer.parseInt(response[0]), response.length == 1 ? -1 : 0);
            if (response.length > 1) {
                exchange.getResponseBody().write(response[1].getBytes(UTF_8));
            }
            exchange.close();
        });
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }

    private TestCommands.Result check(String handler, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("tallygate.yaml"), """
            endpoints: [{ name: shop, provider: stripe, secrets: [%s], route: shop }]
            routes: { shop: { handler: { kind: http, %s } } }
            """.formatted(STRIPE_SECRET, handler));
        return TestCommands.run(
                Stream.concat(Stream.of("check-receiver", "--config", file.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void aUrlThatMayBeOnlyAPrefixIsNotProven() throws IOException {
        Path file = Files.writeString(
                folder.resolve("tallygate.yaml"), """
                    endpoints: [{ name: shop, provider: stripe, secrets: [%s], route: shop, path: /pay/notify }]
                    routes: { shop: { handler: { kind: http, format: original, url: "%s" } } }
                    """.formatted(STRIPE_SECRET, serve((_, _) -> "404")));

        assertThat(TestCommands.run("check-receiver", "--config", file.toString())
                        .out())
                .contains("[not proven]", "only a prefix");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        200    | 400      | 2xx | [passed]
        200    | 204      | 200 | [passed]
        200    | 204      | 2xx | [passed]
        204    | 204      | 2xx | [not proven]
        200    | 204      | 2xx, html-page: accept | Set success-when: { status: 200 }
        204    | 400      | 200 | Set success-when: { status: 204 }
        200 ok | 200 fail | 2xx | [passed]
        200 ok | 200 no   | 2xx | Set success-when: { body: "ok" }
        204    | 204      | 200 | It has another secret
        200    | 200      | 2xx | counts that as delivered
        500    | 204      | 2xx | its real success response
        500    | 400      | 2xx | [not proven]
        404    | 404      | 2xx | does not lead to a receiver
        508    | 508      | 2xx | leads back to the gateway
        """)
    void saysWhatAPluginsResponsesShow(String toGenuine, String toForged, String success, String expected)
            throws IOException {
        List<String> types = new CopyOnWriteArrayList<>();
        String url = serve((headers, body) -> {
            types.add(PlainJson.MAPPER.readTree(body).path("type").asText());
            String signature = headers.getFirst("Stripe-Signature");
            String signed = signature.substring(2, signature.indexOf(',')) + "." + body;
            return signature.endsWith(HexFormat.of().formatHex(hmac(STRIPE_SECRET.getBytes(UTF_8), signed)))
                    ? toGenuine
                    : toForged;
        });

        TestCommands.Result result =
                check("url: '" + url + "', format: original, success-when: { status: " + success + " }");

        assertThat(result.out()).contains(expected).hasLineCount(1);
        assertThat(result.exit()).isEqualTo(expected.equals("[passed]") ? Exit.OK : Exit.REFUSED);
        assertThat(types).containsExactly("tallygate.check", "tallygate.check");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        200 <xml><return_code>SUCCESS</return_code></xml> | 200 <xml><return_code>FAIL</return_code></xml> | [passed]
        200 <xml><return_code>FAIL</return_code></xml>    | 200 <xml><return_code>FAIL</return_code></xml> | which the route retries
        200 <xml><return_code>FAIL</return_code></xml>    | 400                                            | accepts no event without a real order
        200 <html>Back soon</html>                        | 200 <html>Back soon</html>                     | with an HTML page
        """)
    void readsAResponseAsTheProviderDoes(String toGenuine, String toForged, String expected) throws IOException {
        var calls = new AtomicInteger();
        String url = serve((_, _) -> calls.getAndIncrement() == 0 ? toForged : toGenuine);
        Path file = Files.writeString(folder.resolve("tallygate.yaml"), """
            endpoints: [{ name: shop, provider: wechatpay-v2, secrets: [%s], route: shop }]
            routes: { shop: { handler: { kind: http, url: "%s", format: original } } }
            """.formatted("k".repeat(32), url));

        assertThat(TestCommands.run("check-receiver", "--config", file.toString())
                        .out())
                .contains(expected);
    }

    @Test
    void theChecklistPassesAProvenPlugin() throws Exception {
        var calls = new AtomicInteger();
        String url = serve((_, _) -> calls.getAndIncrement() == 0 ? "400" : "200");
        var config =
                ((Loading.Loaded) GatewayConfig.parse("""
                    endpoints: [{ name: shop, provider: stripe, secrets: [%s], route: shop }]
                    routes: { shop: { handler: { kind: http, url: "%s", format: original } } }
                    """.formatted(STRIPE_SECRET, url), folder, Map.of())).config();

        Checkpoint point = new ReceiverChecks(config, EndpointBindings.of(config.endpoints(), Providers.builtIn()))
                .checkpoint(Map.of(), _ -> false);

        assertThat(point.verdict()).isEqualTo(Checkpoint.Verdict.HELD);
    }

    private String receive(Fault fault, Headers headers, String body) throws Exception {
        if (fault == Fault.SLOW) {
            end.await();
        }
        JsonNode event = PlainJson.MAPPER.readTree(body);
        String signed = headers.getFirst("webhook-id") + "." + headers.getFirst("webhook-timestamp") + "."
                + (fault == Fault.VERIFIES_PARSED_JSON ? event.toString() : body);
        String given = headers.getFirst("webhook-signature");
        byte[] key = fault == Fault.OTHER_SECRET ? STRIPE_SECRET.getBytes(UTF_8) : KEY;
        boolean isTrusted = ("v1," + Base64.getEncoder().encodeToString(hmac(key, signed))).equals(given)
                || fault == Fault.NO_VERIFICATION
                || (fault == Fault.OPTIONAL_SIGNATURE && given == null);
        return !isTrusted ? "401" : event.has("effect") ? book(fault, event) : "204";
    }

    private String book(Fault fault, JsonNode event) {
        String order = event.path("bizId").asText();
        String key = event.path("idempotencyKey").asText();
        long delta = event.at("/effect/deltaMinor").asLong();
        if (keys.contains(key)) {
            return fault == Fault.REJECTS_REPEAT ? "409" : "200";
        }
        if (!order.equals("A-1") && fault != Fault.ACCEPTS_UNKNOWN_ORDER) {
            if (fault == Fault.STORES_KEY_EARLY) {
                keys.add(key);
            }
            return order.isEmpty() && fault == Fault.REJECTS_EMPTY_ORDER ? "400" : "425";
        }
        if (fault == Fault.REJECTS_EARLY_REFUND && booked.getOrDefault(order, 0L) + delta < 0) {
            return "422";
        }
        keys.add(key);
        booked.merge(order, delta, Long::sum);
        return "204";
    }

    @ParameterizedTest
    @CsvSource({
        "NO_VERIFICATION, Rule 7",
        "OPTIONAL_SIGNATURE, Rule 7",
        "VERIFIES_PARSED_JSON, Rule 7",
        "OTHER_SECRET, another secret",
        "SLOW, Rule 6",
        "ACCEPTS_UNKNOWN_ORDER, Rule 3",
        "REJECTS_EMPTY_ORDER, Rule 3",
        "STORES_KEY_EARLY, Rule 3",
        "REJECTS_REPEAT, Rule 1",
        "REJECTS_EARLY_REFUND, Rule 4"
    })
    void namesTheRuleThatAReceiverBreaks(Fault fault, String rule) throws IOException {
        String url = serve((headers, body) -> receive(fault, headers, body));
        String timeout = fault == Fault.SLOW ? "200ms" : "1m";

        TestCommands.Result result = check(
                "url: '" + url + "', timeout: " + timeout + ", secret: '"
                        + Base64.getEncoder().encodeToString(KEY) + "'",
                "--order",
                "A-1");

        assertThat(result.out().lines().filter(line -> !line.startsWith("[passed]")))
                .singleElement()
                .asString()
                .contains("[failed]", rule);
        assertThat(result.exit()).isEqualTo(Exit.REFUSED);
        assertThat(booked.values()).as("every test payment is refunded").allMatch(net -> net == 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        204              | html-page: retry                 | true
        200              | status: 200                      | true
        204              | status: [200, 204], body: ""     | false
        204              | status: 204                      | false
        200 {"code":200} | html-page: retry                 | false
        """)
    void recommendsAnEmptyBodyToAReceiverThatSendsNone(String success, String successWhen, boolean isRecommended)
            throws IOException {
        String url = serve((headers, body) -> receive(Fault.NONE, headers, body).replace("204", success));

        TestCommands.Result result = check(signed(url) + ", success-when: { " + successWhen + " }");

        assertThat(result.exit()).as(result.out()).isZero();
        assertThat(result.out().contains("success-when: { status: [200, 204], body: \"\" }"))
                .isEqualTo(isRecommended);
    }

    @Test
    void namesALoginWallThatRespondsWith200() throws IOException {
        TestCommands.Result result = check(signed(serve((_, _) -> "200 {\"code\":401,\"msg\":\"no token\"}")));

        assertThat(result.out())
                .hasLineCount(1)
                .contains("[failed]", "error 401", "login")
                .doesNotContain("no token");
    }

    @Test
    void aRefusalInTheBodyOfA200IsARefusal() throws IOException {
        String url = serve((headers, body) ->
                receive(Fault.NONE, headers, body).replace("401", "200 {\"code\":500,\"msg\":null}"));

        assertThat(check(signed(url)).out())
                .contains("error 500): rule 7 holds")
                .doesNotContain("[failed]");
    }

    private static String signed(String url) {
        return "url: '" + url + "', timeout: 1m, secret: '"
                + Base64.getEncoder().encodeToString(KEY) + "'";
    }

    @Test
    void aCorrectReceiverPassesWithoutAConfiguration() throws IOException {
        String url = serve((headers, body) -> receive(Fault.NONE, headers, body));
        Path secret = Files.writeString(
                folder.resolve("secret"), "whsec_" + Base64.getEncoder().encodeToString(KEY) + "\n");

        TestCommands.Result result =
                TestCommands.run("check-receiver", "--url", url, "--secret-file", secret.toString(), "--order", "A-1");

        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).hasLineCount(3);
        assertThat(keys).hasSize(2);
        assertThat(booked).containsExactly(Map.entry("A-1", 0L));
    }
}
