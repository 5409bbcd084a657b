package tallygate.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.worker.ReceiverGuide;
import tallygate.project.InstalledPrograms;
import tallygate.project.TestPorts;

/** Webhooks in the providers' shapes, signed by their documented schemes, through to the PHP receiver of the guide. */
@Tag("slow")
class PaymentsIT {
    private static final String STRIPE_SECRET = "whsec_payments0123456789";
    private static final String WEBHOOK_ID = "1AB23456CD789012E";
    /** As {@code openssl rand -base64 32} prints it, without a prefix. */
    private static final String HANDLER_SECRET = base64("0123456789abcdef0123456789abcdef".getBytes(UTF_8));

    private final TestDatabases.TestDatabase shop = TestDatabases.embedded();
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

    @TempDir
    Path folder;

    @Test
    void stripePayPalAndAlipayPaymentsEndAtTheRightSums() throws Exception {
        InstalledPrograms.assumePhpWithMySql();
        KeyStore.PrivateKeyEntry key = providerKey();
        int port = TestPorts.next();
        Process php = startReceiver(port);
        try (var gateway = new RunningGateway(folder, config(key, port))) {
            gateway.awaitReady();
            stripeCheckoutWithRefund(gateway);
            payPalCapture(gateway, key.getPrivateKey());
            alipay(gateway, key.getPrivateKey(), "n1", Map.of());
            alipay(gateway, key.getPrivateKey(), "n2", refund("R1", "10.00"));
            alipay(gateway, key.getPrivateKey(), "n3", refund("R2", "30.00"));

            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(ledger()).isEqualTo("A-1 10000 3000,P-1 2550 0,S-1 4200 1000"));
            JsonNode totals = totals(gateway, "A-1");
            assertThat(totals.path("collectedMinor").asLong()).isEqualTo(10_000);
            assertThat(totals.path("refundedMinor").asLong()).isEqualTo(3_000);
        } finally {
            php.destroyForcibly();
        }
    }

    private String config(KeyStore.PrivateKeyEntry key, int port) throws Exception {
        Files.writeString(
                folder.resolve("paypal.pem"),
                "-----BEGIN CERTIFICATE-----\n" + base64(key.getCertificate().getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        return """
            endpoints:
              - { name: stripe, provider: stripe, route: orders, secrets: [%s] }
              - { name: paypal, provider: paypal, route: orders, webhook-id: %s, certificate: "${file:paypal.pem}" }
              - { name: alipay, provider: alipay, route: orders, public-key: "%s" }
            routes:
              orders:
                effects: every-event
                handler: { kind: http, url: "http://127.0.0.1:%d/", secret: "%s" }
            """.formatted(
                        STRIPE_SECRET,
                        WEBHOOK_ID,
                        base64(key.getCertificate().getPublicKey().getEncoded()),
                        port,
                        HANDLER_SECRET);
    }

    /** Only the session names the order, and it arrives last. */
    private void stripeCheckoutWithRefund(RunningGateway gateway) throws Exception {
        stripe(gateway, "charge.succeeded", """
            {"id":"ch_1","object":"charge","amount":4200,"amount_captured":4200,"amount_refunded":0,"captured":true,
             "currency":"usd","metadata":{},"paid":true,"payment_intent":"pi_1","status":"succeeded"}
            """);
        stripe(gateway, "payment_intent.succeeded", """
            {"id":"pi_1","object":"payment_intent","amount":4200,"amount_received":4200,"currency":"usd",
             "latest_charge":"ch_1","metadata":{},"status":"succeeded"}
            """);
        stripe(gateway, "refund.created", """
            {"id":"re_1","object":"refund","amount":1000,"charge":"ch_1","currency":"usd","metadata":{},
             "payment_intent":"pi_1","status":"succeeded"}
            """);
        stripe(gateway, "charge.refunded", """
            {"id":"ch_1","object":"charge","amount":4200,"amount_captured":4200,"amount_refunded":1000,"captured":true,
             "currency":"usd","metadata":{},"paid":true,"payment_intent":"pi_1","status":"succeeded"}
            """);
        stripe(gateway, "checkout.session.completed", """
            {"id":"cs_1","object":"checkout.session","amount_total":4200,"client_reference_id":"S-1","currency":"usd",
             "metadata":{},"mode":"payment","payment_intent":"pi_1","payment_status":"paid","status":"complete"}
            """);
    }

    private void stripe(RunningGateway gateway, String type, String object) throws Exception {
        long time = Instant.now().getEpochSecond();
        String body = """
            {"id":"evt_%s","object":"event","api_version":"2025-03-31.basil","created":%d,"livemode":true,"type":"%s",
             "data":{"object":%s}}
            """.formatted(type, time, type, object);
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(STRIPE_SECRET.getBytes(UTF_8), "HmacSHA256"));
        String signature = HexFormat.of().formatHex(mac.doFinal((time + "." + body).getBytes(UTF_8)));
        post(gateway, "stripe", body, Map.of("Stripe-Signature", "t=" + time + ",v1=" + signature));
    }

    private void payPalCapture(RunningGateway gateway, PrivateKey key) throws Exception {
        String body = """
            {"id":"WH-1","event_version":"1.0","create_time":"%s","resource_type":"capture","resource_version":"2.0",
             "event_type":"PAYMENT.CAPTURE.COMPLETED",
             "resource":{"id":"42311647XV020574X","status":"COMPLETED","final_capture":true,"invoice_id":"P-1",
                         "amount":{"currency_code":"USD","value":"25.50"},
                         "supplementary_data":{"related_ids":{"order_id":"8U481631H66031715"}}}}
            """.formatted(now);
        var checksum = new CRC32();
        checksum.update(body.getBytes(UTF_8));
        post(
                gateway,
                "paypal",
                body,
                Map.of(
                        "PAYPAL-TRANSMISSION-ID",
                        "t-1",
                        "PAYPAL-TRANSMISSION-TIME",
                        now.toString(),
                        "PAYPAL-AUTH-ALGO",
                        "SHA256withRSA",
                        "PAYPAL-TRANSMISSION-SIG",
                        sign(key, "t-1|" + now + "|" + WEBHOOK_ID + "|" + checksum.getValue()),
                        "cal_poolstack",
                        "amqunphttpdeliveryd",
                        "client_pid",
                        "1234"));
    }

    private Map<String, String> refund(String number, String runningTotal) {
        return Map.of("out_biz_no", number, "refund_fee", runningTotal, "gmt_refund", beijingTime() + ".320");
    }

    private void alipay(RunningGateway gateway, PrivateKey key, String id, Map<String, String> more) throws Exception {
        Map<String, String> fields = new TreeMap<>(more);
        fields.putAll(Map.of(
                "notify_id",
                id,
                "notify_type",
                "trade_status_sync",
                "notify_time",
                beijingTime(),
                "gmt_payment",
                beijingTime(),
                "charset",
                "utf-8",
                "app_id",
                "2021000000000001",
                "out_trade_no",
                "A-1",
                "trade_no",
                "2026050222001400001",
                "trade_status",
                "TRADE_SUCCESS",
                "total_amount",
                "100.00"));
        fields.put("sign", sign(key, join(fields)));
        fields.put("sign_type", "RSA2");
        fields.replaceAll((_, value) -> URLEncoder.encode(value, UTF_8));
        post(gateway, "alipay", join(fields), Map.of("Content-Type", "application/x-www-form-urlencoded"));
    }

    private String beijingTime() {
        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
                .format(now.atOffset(ZoneOffset.ofHours(8)));
    }

    private static String join(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining("&"));
    }

    /** Like a provider, sends again after a 503. */
    private static void post(RunningGateway gateway, String endpoint, String body, Map<String, String> headers) {
        int status = await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> gateway.callback("/callbacks/" + endpoint, body.getBytes(UTF_8), headers)
                                .statusCode(),
                        code -> code != 503);
        assertThat(status).as(endpoint).isEqualTo(200);
    }

    private static JsonNode totals(RunningGateway gateway, String order) throws Exception {
        var request = HttpRequest.newBuilder(
                        URI.create(gateway.managementUrl() + "/api/v1/orders/totals?orderId=" + order))
                .header("Authorization", "Bearer " + gateway.token())
                .build();
        try (var client = HttpClient.newHttpClient()) {
            return new ObjectMapper()
                    .readTree(client.send(request, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .at("/totals/0");
        }
    }

    private Process startReceiver(int port) throws Exception {
        ReceiverGuide guide = ReceiverGuide.in("en");
        try (Connection db = shop.connect();
                Statement statement = db.createStatement()) {
            for (String table : guide.code("sql").strip().split(";\n", -1)) {
                statement.execute(table);
            }
            statement.execute(
                    "INSERT INTO orders (order_no, total_minor, currency) VALUES ('S-1', 4200, 'USD'), ('P-1', 2550,"
                            + " 'USD'), ('A-1', 10000, 'CNY')");
            Path script = Files.writeString(folder.resolve("receiver.php"), guide.code("php"));
            var php = new ProcessBuilder("php", "-S", "127.0.0.1:" + port, script.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("php.log").toFile());
            php.environment()
                    .putAll(Map.of(
                            "DB_DSN",
                            "mysql:host=127.0.0.1;port=" + shop.port() + ";dbname=" + db.getCatalog(),
                            "DB_USER",
                            shop.settings().username(),
                            "DB_PASSWORD",
                            shop.settings().password(),
                            "TALLYGATE_SECRET",
                            HANDLER_SECRET));
            return php.start();
        }
    }

    private String ledger() throws SQLException {
        try (Connection db = shop.connect();
                Statement statement = db.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT GROUP_CONCAT(CONCAT_WS(' ', order_no, paid_minor, refunded_minor) ORDER BY order_no)"
                                + " FROM orders")) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        }
    }

    private KeyStore.PrivateKeyEntry providerKey() throws Exception {
        Path store = folder.resolve("provider.p12");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keystore",
                store.toString()));
        command.addAll(List.of("-storepass", "secret", "-alias", "key", "-keyalg", "RSA", "-keysize", "2048"));
        command.addAll(List.of("-startdate", "-1d", "-dname", "CN=messageverificationcerts.paypal.com"));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        char[] password = "secret".toCharArray();
        return (KeyStore.PrivateKeyEntry) KeyStore.getInstance(store.toFile(), password)
                .getEntry("key", new KeyStore.PasswordProtection(password));
    }

    private static String sign(PrivateKey key, String text) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(key);
        signature.update(text.getBytes(UTF_8));
        return base64(signature.sign());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
