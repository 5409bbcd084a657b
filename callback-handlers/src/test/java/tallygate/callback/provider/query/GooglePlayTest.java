package tallygate.callback.provider.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Signature;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CertificateSource;
import tallygate.callback.provider.EventList;
import tallygate.callback.provider.RsaKeys;
import tallygate.callback.provider.StateQuery.Found;
import tallygate.callback.provider.StateQuery.Subject;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.query.ApiSimulator.Reply;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Pub/Sub push tokens, and API responses in the shape of the discovery document androidpublisher.v3. */
class GooglePlayTest {
    private static final KeyPair KEY = RsaKeys.next();
    private static final String CERTIFICATE = TestCertificate.pem("google", BigInteger.ONE, KEY);
    private static final String APP = "/androidpublisher/v3/applications/com.example.app";
    private static final long NOW = ApiSimulator.NOW.getEpochSecond();
    private static final String CLAIMS =
            "{\"iss\":\"https://accounts.google.com\",\"aud\":\"https://h/callbacks/shop\","
                    + "\"email\":\"push@example.test\",\"email_verified\":true,\"iat\":" + (NOW - 3000) + ",\"exp\":"
                    + (NOW + 600) + "}";
    private static final String PURCHASED =
            "\"oneTimeProductNotification\":{\"notificationType\":1,\"purchaseToken\":\"tok\",\"sku\":\"s\"}";
    private static final String VOIDED = "\"voidedPurchaseNotification\":{\"purchaseToken\":\"tok\","
            + "\"orderId\":\"GPA.1\",\"productType\":2,\"refundType\":1}";
    private static final String PURCHASE = "{\"orderId\":\"GPA.1\",\"obfuscatedExternalProfileId\":\"A-7\"}";
    private static final String PARTIAL = "\"partialRefundEvents\":[{\"createTime\":\"2026-11-02T00:00:00Z\",\"state\":"
        + "\"PROCESSED_SUCCESSFULLY\",\"refundDetails\":{\"total\":{\"currencyCode\":\"EUR\",\"nanos\":500000000}}}]";

    private final ApiSimulator api = new ApiSimulator();
    private final Map<String, Reply> replies = new HashMap<>(Map.of(
            "/token",
            Reply.of("{\"access_token\":\"ya29\",\"expires_in\":3599}"),
            APP + "/purchases/productsv2/tokens/tok",
            Reply.of(PURCHASE)));
    private final BoundProvider provider = api.answering(got -> replies.getOrDefault(got.path(), Reply.of(404, "")))
            .bound(
                    "google-play",
                    Map.of(
                            "package-name", "com.example.app",
                            "push-account", "push@example.test",
                            "certificate", CERTIFICATE,
                            "certificate-download", "on",
                            "service-account-key",
                                    "{\"client_email\":\"api@example.test\",\"private_key\":\"-----BEGIN PRIVATE"
                                            + " KEY-----\\n"
                                            + Base64.getEncoder()
                                                    .encodeToString(
                                                            KEY.getPrivate().getEncoded())
                                            + "\\n-----END PRIVATE KEY-----\\n\"}"));

    @AfterEach
    void close() {
        api.close();
    }

    private static String base64Url(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static RawRequest push(String claims, String packageName, String member) throws GeneralSecurityException {
        String unsigned = base64Url("{\"alg\":\"RS256\",\"kid\":\"7d68\"}".getBytes(UTF_8)) + "."
                + base64Url(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(KEY.getPrivate());
        signature.update(unsigned.getBytes(UTF_8));
        String data = "{\"packageName\":\"" + packageName + "\",\"eventTimeMillis\":\"1503349566168\"," + member + "}";
        String body = "{\"message\":{\"data\":\"" + Base64.getEncoder().encodeToString(data.getBytes(UTF_8))
                + "\",\"messageId\":\"136\"},\"subscription\":\"projects/p/subscriptions/s\"}";
        var header = new Header("Authorization", "Bearer " + unsigned + "." + base64Url(signature.sign()));
        return new RawRequest("POST", "https", "h", "/callbacks/shop", List.of(header), body.getBytes(UTF_8), "");
    }

    private VerificationResult judge(RawRequest request) {
        return provider.judge(request, Optional.of(ApiSimulator.NOW));
    }

    private void order(String id, String state, String history) {
        replies.put(
                APP + "/orders/" + id,
                Reply.of("{\"orderId\":\"" + id + "\",\"state\":\"" + state + "\",\"total\":{\"currencyCode\":\"EUR\","
                        + "\"units\":\"9\",\"nanos\":990000000},\"orderHistory\":{" + history + "}}"));
    }

    private Found confirm(String member) throws Exception {
        RawRequest request = push(CLAIMS, "com.example.app", member);
        var hint = (VerificationResult.NeedsConfirmation) judge(request);
        return provider.stateQuery()
                .orElseThrow()
                .ask(new Subject("", "", request, hint.claimed()), ApiSimulator.tools());
    }

    private List<PaymentEvent> events(String member) throws Exception {
        return ((Found.Known) confirm(member)).events();
    }

    private List<String> bookings(String member) throws Exception {
        return events(member).stream()
                .map(event -> event.effect()
                        .map(effect -> effect.key() + " " + event.amountMinor().orElse(-1) + " " + event.bizId())
                        .orElse(event.facts().announcement().isOfMoney() ? "reported" : event.eventType()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "push@example.test, other@example.test, MERCHANT_MISMATCH",
        ":true, :false, MERCHANT_MISMATCH",
        "https://h/, https://other/, MERCHANT_MISMATCH",
        "accounts.google.com, accounts.example.com, MERCHANT_MISMATCH",
        "exp, other, TIMESTAMP_MISSING"
    })
    void rejectsGenuineTokensOfOtherSenders(String claim, String replacement, Reason reason) throws Exception {
        assertThat(judge(push(CLAIMS.replace(claim, replacement), "com.example.app", PURCHASED)))
                .isInstanceOfSatisfying(
                        VerificationResult.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    @Test
    void rejectsAnotherAppAndOnlyAcknowledgesTheTestNotification() throws Exception {
        assertThat(judge(push(CLAIMS, "com.example.other", PURCHASED))).isInstanceOf(VerificationResult.Refused.class);
        assertThat(judge(push(CLAIMS, "com.example.app", "\"testNotification\":{\"version\":\"1.0\"}")))
                .isInstanceOfSatisfying(
                        VerificationResult.Genuine.class,
                        genuine -> assertThat(genuine.events()).isEmpty());
    }

    @Test
    void booksAPurchaseWithTheOrdersTotal() throws Exception {
        order("GPA.1", "PROCESSED", "");
        assertThat(bookings(PURCHASED)).containsExactly("paid:GPA.1 999 A-7", "one_time_product.purchased");
        assertThat(api.questions().getLast().header("Authorization")).isEqualTo("Bearer ya29");

        String[] assertion =
                api.questions().getFirst().body().split("assertion=", 2)[1].split("\\.", 3);
        assertThat(new String(Base64.getUrlDecoder().decode(assertion[1]), UTF_8))
                .contains("api@example.test", "auth/androidpublisher", "https://oauth2.googleapis.com/token");
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initVerify(KEY.getPublic());
        signature.update((assertion[0] + "." + assertion[1]).getBytes(UTF_8));
        assertThat(signature.verify(Base64.getUrlDecoder().decode(assertion[2])))
                .isTrue();
    }

    @Test
    void booksARenewalAsItsOwnOrder() throws Exception {
        replies.put(
                APP + "/purchases/subscriptionsv2/tokens/tok",
                Reply.of("{\"lineItems\":[{\"latestSuccessfulOrderId\":\"GPA.1..0\"}],\"testPurchase\":{},"
                        + "\"externalAccountIdentifiers\":{\"obfuscatedExternalAccountId\":\"user-1\"}}"));
        order("GPA.1..0", "PROCESSED", "");
        replies.put(APP + "/orders/GPA.1", error(404, "notFound"));
        String renewed = "\"subscriptionNotification\":{\"notificationType\":2,\"purchaseToken\":\"tok\"}";
        assertThat(bookings(renewed)).containsExactly("paid:GPA.1..0 999 user-1", "subscription.renewed");
        assertThat(events(renewed).getFirst().facts().mode()).isEqualTo(PaymentFacts.Mode.TEST);
    }

    @ParameterizedTest
    @CsvSource({"OTHER, refunded", "CHARGEBACK, charged-back"})
    void fullRefundTakesWhatPartialOnesLeft(String reason, String kind) throws Exception {
        order("GPA.1", "REFUNDED", PARTIAL + ",\"refundEvent\":{\"refundReason\":\"" + reason + "\"}");
        assertThat(bookings(VOIDED))
                .containsExactly(
                        "paid:GPA.1 999 A-7",
                        "refunded:GPA.1:2026-11-02T00:00:00Z 50 A-7",
                        kind + ":GPA.1 949 A-7",
                        "voided_purchase");
    }

    private static String subscription(int type) {
        return "\"subscriptionNotification\":{\"notificationType\":" + type + ",\"purchaseToken\":\"tok\"}";
    }

    private void subscribed(String latestOrder, String user) {
        replies.put(
                APP + "/purchases/subscriptionsv2/tokens/tok",
                Reply.of("{\"lineItems\":[{\"latestSuccessfulOrderId\":\"" + latestOrder + "\"}]," + user + "}"));
    }

    private static String processedAt(String time) {
        return "\"processedEvent\":{\"eventTime\":\"" + time + "\"}";
    }

    /** The notifications are dated 2017-08-21T21:06Z. */
    @ParameterizedTest
    @CsvSource({"GPA.1..2", "GPA.1..0"})
    void aRenewalIsBookedWhenThePurchaseIsAheadOfItsNotificationOrBehind(String latest) throws Exception {
        subscribed(latest, "\"externalAccountIdentifiers\":{\"obfuscatedExternalAccountId\":\"user-1\"}");
        order("GPA.1..0", "PROCESSED", processedAt("2017-07-21T21:00:00Z"));
        order("GPA.1..1", "PROCESSED", processedAt("2017-08-21T21:00:00Z"));
        order("GPA.1..2", "PROCESSED", processedAt("2017-09-21T21:00:00Z"));

        assertThat(bookings(subscription(2))).contains("paid:GPA.1..1 999 user-1");
    }

    @Test
    void anExpiryAndAResubscriptionInTheStoreNameTheirUser() throws Exception {
        subscribed(
                "GPA.2",
                "\"outOfAppPurchaseContext\":{\"expiredExternalAccountIdentifiers\":{\"obfuscatedExternalAccountId\":\"user-1\"}}");
        order("GPA.2", "PROCESSED", "");

        assertThat(events(subscription(13))).extracting(PaymentEvent::bizId).containsExactly("user-1", "user-1");
    }

    @Test
    void listsAVoidedPurchaseUnderTheIdOfItsRefundEvent() throws Exception {
        order("GPA.1", "REFUNDED", "");
        replies.put(
                APP + "/purchases/voidedpurchases",
                Reply.of("{\"voidedPurchases\":[{\"purchaseToken\":\"tok\",\"orderId\":\"GPA.1\","
                        + "\"voidedTimeMillis\":\"1795000000000\"}]}"));
        var span = new EventList.Span(ApiSimulator.NOW.minusSeconds(60), ApiSimulator.NOW);

        var page = (EventList.Page) provider.eventList().orElseThrow().page(span, "", ApiSimulator.tools());

        assertThat(page.events()).extracting(EventList.ListedEvent::eventId).containsExactly("order.refunded:GPA.1");
        assertThat(page.next()).isEmpty();
        var listed = new RawRequest(
                "POST", "https", "", "/", List.of(), page.events().getFirst().body(), "");
        assertThat(provider.readProven(listed))
                .usingRecursiveComparison()
                .ignoringFields("content")
                .isEqualTo(events(VOIDED).subList(0, 2));
    }

    @Test
    void paymentStaysADuplicateAfterItsPurchaseHasExpired() throws Exception {
        order("GPA.1", "PROCESSED", "");
        PaymentEvent first = events(PURCHASED).getFirst();
        replies.put(APP + "/purchases/productsv2/tokens/tok", error(410, "purchaseTokenNoLongerValid"));
        order("GPA.1", "REFUNDED", "");
        PaymentEvent again = events(VOIDED).getFirst();
        assertThat(again.eventId()).isEqualTo(first.eventId());
        assertThat(again.digest()).isEqualTo(first.digest());
    }

    @ParameterizedTest
    @CsvSource({"PROCESSED", "PENDING_REFUND"})
    void retriesUntilTheOrderShowsTheRefund(String state) throws Exception {
        order("GPA.1", state, "");
        assertThat(confirm(VOIDED))
                .isInstanceOfSatisfying(
                        Found.Failed.class,
                        failed -> assertThat(failed.isOurs()).isFalse());
    }

    @Test
    void reportsAPurchaseThatGoogleDoesNotKnow() throws Exception {
        replies.put(APP + "/purchases/productsv2/tokens/tok", error(404, "purchaseTokenNotFound"));
        assertThat(bookings(PURCHASED)).containsExactly("reported");
    }

    @Test
    void anyOtherErrorIsAConfigurationFailure() throws Exception {
        for (Reply reply :
                List.of(error(404, "applicationNotFound"), Reply.of(404, "<html>"), error(401, "permissionDenied"))) {
            replies.put(APP + "/purchases/productsv2/tokens/tok", reply);
            assertThat(confirm(PURCHASED))
                    .isInstanceOfSatisfying(
                            Found.Failed.class,
                            failed -> assertThat(failed.isOurs()).isTrue());
        }
    }

    private static Reply error(int status, String reason) {
        return Reply.of(status, "{\"error\":{\"code\":" + status + ",\"errors\":[{\"reason\":\"" + reason + "\"}]}}");
    }

    @Test
    void downloadsGooglesCertificates() throws Exception {
        CertificateSource source = provider.certificateSource().orElseThrow();
        assertThat(source.named(push(CLAIMS, "com.example.app", PURCHASED))).contains("7d68");
        assertThat(source.fetch("", ApiSimulator.tools())).isInstanceOf(CertificateSource.Fetched.Failed.class);
        replies.put("/oauth2/v1/certs", Reply.of("{\"7d68\":\"" + CERTIFICATE.replaceAll("\\R", "\\\\n") + "\"}"));
        assertThat(source.fetch("", ApiSimulator.tools()))
                .isEqualTo(new CertificateSource.Fetched.Certificates(List.of(CERTIFICATE.replace("\r", ""))));
    }
}
