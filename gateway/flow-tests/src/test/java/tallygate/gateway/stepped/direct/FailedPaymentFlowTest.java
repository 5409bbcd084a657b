package tallygate.gateway.stepped.direct;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.direct.ProviderHistory.Sender;

/** Pending payments that fail, for a plugin and a receiver of envelopes. The event list is empty, so only inquiries find anything. */
@Tag("full")
@Tag("mysql")
class FailedPaymentFlowTest {
    private static final String URL = "https://pay.example/callbacks/shop";
    private static final Duration FIRST_QUERY = Duration.ofMinutes(10);

    @TempDir
    Path folder;

    private final Map<String, String> statuses = new ConcurrentHashMap<>();
    private SteppedGateway gateway;
    private String provider;
    private Instant created;
    private String chargeDate = "";
    private int sent;

    private void start(String provider, String routes) throws Exception {
        this.provider = provider;
        Files.writeString(folder.resolve("paypal.pem"), ProviderMessages.PAYPAL_KEY.publicKey());
        String keys = switch (provider) {
            case "stripe" -> "secrets: [SECRET], api-key: rk_live_1";
            case "paypal" -> "webhook-id: WH1, certificate: \"${file:paypal.pem}\", client-id: id, client-secret: key";
            case "mollie" -> "secrets: [SECRET], api-key: live_1";
            default -> "secrets: [SECRET], access-token: token";
        };
        gateway = new SteppedGateway(folder, """
            endpoints:
              - { name: shop, provider: %s, %s, api-url: "RECEIVER/api", public-url: "%s", %s }
            routes:
              plugin: { handler: { kind: http, url: "RECEIVER/plugin", format: original } }
              books: { handler: { kind: http, url: "RECEIVER/books" } }
            """.formatted(provider, keys, URL, routes));
        created = gateway.now().plusSeconds(1);
        gateway.receiver().respond("/api", request -> {
            String id = request.target().replaceAll("\\?.*", "").replaceAll(".*/", "");
            return Reply.json(
                    statuses.containsKey(id)
                            ? payment(id, statuses.get(id))
                            : "{\"access_token\":\"t\",\"expires_in\":3600,\"data\":[],\"events\":[]}");
        });
        gateway.advance(Duration.ofSeconds(2));
    }

    @AfterEach
    void stop() throws Exception {
        try (var closing = gateway) {
            assertThat(closing.command("ledger", "verify").exit()).isZero();
        }
    }

    private String payment(String id, String status) {
        String fields = "'id':'%s','status':'%s','created_at':'%s',".formatted(id, status, created);
        String json = switch (provider) {
            case "mollie" -> "{#'resource':'payment','amount':{'value':'50.00','currency':'EUR'}}";
            case "stripe" -> "{#'amount':5000,'amount_received':5000,'currency':'eur','metadata':{'order_id':'@'}}";
            case "paypal" -> "{#'amount':{'value':'50.00','currency_code':'EUR'},'custom_id':'@'}";
            case "square" -> "{'payment':{#'total_money':{'amount':5000,'currency':'EUR'},'reference_id':'@'}}";
            default ->
                "{'payments':{#'charge_date':'" + chargeDate
                        + "','amount':5000,'currency':'EUR','metadata':{'order_id':'@'}}}";
        };
        return json.replace("#", fields).replace("@", id).replace('\'', '"');
    }

    /** @param event its type and the payment's status, as {@code type/status} */
    private void send(String id, String event) throws Exception {
        String[] parts = event.split("/");
        statuses.put(id, parts[1]);
        Instant now = gateway.now();
        String template = switch (provider) {
            case "mollie" -> "{'id':'e%1$d','type':'%2$s','entityId':'%6$s','_embedded':{'entity':%3$s}}";
            case "stripe" -> "{'id':'e%1$d','type':'%2$s','created':%5$d,'data':{'object':%3$s}}";
            case "paypal" -> "{'id':'e%1$d','event_type':'%2$s','create_time':'%4$s','resource':%3$s}";
            case "square" ->
                "{'event_id':'e%1$d','type':'%2$s','created_at':'%4$s','data':{'id':'%6$s','object':%3$s}}";
            default ->
                "{'events':[{'id':'e%1$d','resource_type':'payments','action':'%2$s','created_at':'%4$s','links':{'payment':'%6$s'}}]}";
        };
        String body = template.replace('\'', '"')
                .formatted(++sent, parts[0], payment(id, parts[1]), now, now.getEpochSecond(), id);
        Map<String, String> headers = switch (provider) {
            case "stripe" -> ProviderMessages.headers(Sender.STRIPE, body, now);
            case "paypal" -> ProviderMessages.headers(Sender.PAYPAL, body, now);
            case "square" ->
                Map.of("x-square-hmacsha256-signature", Base64.getEncoder().encodeToString(hmac(URL + body)));
            case "mollie" -> Map.of("X-Mollie-Signature", HexFormat.of().formatHex(hmac(body)));
            default -> Map.of("Webhook-Signature", HexFormat.of().formatHex(hmac(body)));
        };
        assertThat(gateway.webhook("/callbacks/shop", headers, body.getBytes(UTF_8))
                        .status())
                .isBetween(200, 204);
        gateway.runUntilIdle();
    }

    private static byte[] hmac(String text) throws Exception {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SteppedGateway.SECRET.getBytes(UTF_8), "HmacSHA256"));
        return mac.doFinal(text.getBytes(UTF_8));
    }

    @Test
    void anInstalmentIsOverdueOnlyThirtyDaysAfterItsChargeDate() throws Exception {
        start("gocardless", "route: books");
        chargeDate =
                LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).plusDays(90).toString();
        send("PM1", "created/pending_submission");
        gateway.advance(FIRST_QUERY);

        gateway.advance(Duration.ofDays(115));
        assertThat(gateway.discrepancyKinds()).isEmpty();

        gateway.advance(Duration.ofDays(10));
        assertThat(gateway.discrepancyKinds()).containsExactly(DiscrepancyKind.OUTCOME_UNKNOWN);
    }

    @Test
    void withoutAnEventListOnlyALostFailureIsReported() throws Exception {
        start("mollie", "route: plugin");
        send("tr_told", "payment.pending/pending");
        send("tr_told", "payment.expired/expired");
        send("tr_lost", "payment.pending/pending");
        statuses.put("tr_lost", "expired");
        gateway.advance(FIRST_QUERY);

        assertThat(gateway.column("SELECT CONCAT(kind, ' ', reference) FROM discrepancy"))
                .containsExactly("webhook-missing paid:tr_lost");
        assertThat(gateway.column("SELECT event_id FROM async_task WHERE status = 0"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "stripe, payment_intent.processing/processing, payment_intent.payment_failed/requires_payment_method, false",
        "stripe, payment_intent.processing/processing, payment_intent.canceled/canceled, true",
        "paypal, PAYMENT.CAPTURE.PENDING/PENDING, PAYMENT.CAPTURE.DENIED/DECLINED, true",
        "square, payment.updated/PENDING, payment.updated/FAILED, true",
        "gocardless, submitted/submitted, failed/failed, true"
    })
    void aFailureLeavesNothingToDo(String provider, String pending, String failure, boolean isFinal) throws Exception {
        start(provider, "route: plugin, additional-routes: [books]");
        String failed = failure.split("/")[1];
        for (String id : List.of("pi_early", "pi_late", "pi_lost")) {
            send(id, pending);
        }
        send("pi_early", failure);
        send("pi_reordered", failure);
        send("pi_reordered", pending);
        statuses.put("pi_reordered", failed);
        gateway.advance(FIRST_QUERY);
        send("pi_late", failure);
        statuses.put("pi_lost", failed);
        gateway.advance(Duration.ofHours(2));

        assertThat(gateway.column("SELECT CONCAT(route, ' ', provider_txn_id) FROM async_task WHERE remote_address ="
                        + " 'recovered:query'"))
                .isEqualTo(isFinal ? List.of("books pi_lost") : List.of());

        gateway.advance(Duration.ofDays(31));
        assertThat(gateway.column("SELECT event_id FROM async_task WHERE status = 0"))
                .isEmpty();
        assertThat(gateway.column("SELECT CONCAT(kind, ' ', reference) FROM discrepancy"))
                .isEmpty();
        assertThat(gateway.stores().inquiries().countOpen()).isZero();
        assertThat(gateway.receiver().requests("/plugin")).hasSize(sent);
        assertThat(gateway.receiver().requests("/books"))
                .filteredOn(request -> request.json().path("eventId").asText().equals("pi_lost:" + failed))
                .hasSize(isFinal ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({
        "stripe, payment_intent.processing/processing, payment_intent.payment_failed/requires_payment_method,"
                + " succeeded, 2, false",
        "stripe, payment_intent.processing/processing, payment_intent.payment_failed/requires_payment_method,"
                + " succeeded, 31, true",
        "gocardless, submitted/submitted, failed/failed, confirmed, 2, true"
    })
    void findsTheLostSuccessOfAnotherAttempt(
            String provider, String pending, String failure, String paid, int days, boolean isAnnounced)
            throws Exception {
        start(provider, "route: books");
        send("pi_1", pending);
        send("pi_1", failure);
        gateway.advance(FIRST_QUERY).advance(Duration.ofDays(days));
        if (isAnnounced) {
            send("pi_1", pending);
        }
        statuses.put("pi_1", paid);
        gateway.advance(Duration.ofDays(2));

        assertThat(gateway.column("SELECT delta_minor FROM ledger_entry WHERE delta_minor <> 0"))
                .containsExactly("5000");
        assertThat(gateway.receiver().orders("/books")).containsEntry("pi_1", 5000L);

        send("pi_1", (provider.equals("stripe") ? "payment_intent." : "") + paid + "/" + paid);
        gateway.advance(FIRST_QUERY);
        assertThat(gateway.receiver().orders("/books"))
                .as("after the late webhook")
                .containsEntry("pi_1", 5000L);
        assertThat(gateway.discrepancyKinds()).isEmpty();
    }
}
