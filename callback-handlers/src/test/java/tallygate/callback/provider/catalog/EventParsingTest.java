package tallygate.callback.provider.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.callback.provider.catalog.StripeSigned.signed;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.CallbackResponse;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Credentials.Value;
import tallygate.callback.provider.SampleEndpoint;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Amounts, merchant checks, test events and batches. */
class EventParsingTest {
    private static final String ADYEN_KEY = "0011223344556677889900AABBCCDDEEFF00112233445566778899AABBCCDDEE";

    private static ProviderFixture with(SampleEndpoint endpoint, String key, String value) {
        Map<String, Value> values = new LinkedHashMap<>(endpoint.credentials().values());
        values.put(key, new Value.Text(value));
        return ProviderFixture.of(endpoint.provider(), new Credentials(values));
    }

    private static SampleEndpoint stripe() {
        return SampleEndpoint.withSecret("stripe", StripeSigned.SECRET);
    }

    private static String payment(String type, String object) {
        return "{\"id\":\"evt_1\",\"type\":\"" + type + "\",\"livemode\":true,\"data\":{\"object\":" + object + "}}";
    }

    private static PaymentEvent read(String type, String object) {
        return StripeSigned.endpoint()
                .genuine(signed(payment(type, object)))
                .events()
                .getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "10000,jpy,10000,JPY",
        "1050,krw,1050,KRW",
        "1234,kwd,1234,KWD",
        "1099,usd,1099,USD",
        "50000,isk,500,ISK",
        "500,mga,50000,MGA"
    })
    void minorUnitsFollowTheCurrencysOwnDecimals(String written, String code, long minor, String currency) {
        PaymentEvent event = read(
                "payment_intent.succeeded",
                "{\"id\":\"pi_1\",\"amount\":" + written + ",\"currency\":\"" + code + "\"}");
        assertThat(event.amountMinor()).hasValue(minor);
        assertThat(event.currency()).isEqualTo(currency);
    }

    @Test
    @Tag("O-130")
    void oneAmountReadsTheSameFromMajorAndMinorUnits() {
        ProviderFixture major = ProviderFixture.of(SampleEndpoint.withSecret("airwallex", "s"));
        ProviderFixture minor = ProviderFixture.of(SampleEndpoint.withSecret("checkout-com", "s"));
        assertThat(major.genuine(major.request()).events().getFirst().amountMinor())
                .hasValue(12_300);
        assertThat(minor.genuine(minor.request()).events().getFirst().amountMinor())
                .hasValue(12_300);
    }

    @Test
    @Tag("O-096")
    void acknowledgesEveryAdyenDelivery() {
        ProviderFixture adyen = ProviderFixture.of(SampleEndpoint.withSecret("adyen", "0011223344556677".repeat(4)));
        for (int delivery = 0; delivery < 2; delivery++) {
            CallbackResponse answer = adyen.genuine(adyen.request()).success();
            assertThat(answer.status()).isEqualTo(200);
            assertThat(new String(answer.body(), StandardCharsets.US_ASCII)).isEqualTo("[accepted]");
        }
    }

    @Test
    void siblingEventsShareOneEffect() {
        String intent = "{\"id\":\"pi_7\",\"amount\":1,\"currency\":\"eur\",\"status\":\"succeeded\"}";
        String charge =
                "{\"id\":\"ch_7\",\"payment_intent\":\"pi_7\",\"captured\":true,\"amount\":1,\"currency\":\"eur\"}";
        String session = "{\"id\":\"cs_7\",\"payment_intent\":\"pi_7\",\"payment_status\":\"paid\"}";
        assertThat(List.of(
                        read("payment_intent.succeeded", intent),
                        read("charge.succeeded", charge),
                        read("checkout.session.completed", session)))
                .extracting(event -> event.effect().orElseThrow().key())
                .containsOnly("paid:pi_7");
    }

    @Test
    void anAuthorisationThatIsNotCapturedIsNoPayment() {
        assertThat(read("charge.succeeded", "{\"id\":\"ch_8\",\"captured\":false}")
                        .effect())
                .isEmpty();
    }

    @Test
    void aNegativeAmountHasNoEffect() {
        PaymentEvent event = read("payment_intent.succeeded", "{\"id\":\"pi_1\",\"amount\":-100,\"currency\":\"usd\"}");
        assertThat(event.amountMinor()).hasValue(-100);
        assertThat(event.effect()).isEmpty();
    }

    @Test
    void rejectsNotificationForAnotherMerchant() {
        SampleEndpoint adyen = SampleEndpoint.withSecret("adyen", ADYEN_KEY);
        RawRequest request = ProviderFixture.of(adyen).request();
        with(adyen, "merchant-id", "ShopECOM").genuine(request);
        assertThat(with(adyen, "merchant-id", "SomebodyElse").refused(request).reason())
                .isEqualTo(Reason.MERCHANT_MISMATCH);
    }

    @Test
    @Tag("O-069")
    void aTestEventOnALiveEndpointIsStoredButHeld() {
        String body = StripeSigned.BODY.replace("\"livemode\":true", "\"livemode\":false");
        assertThat(with(stripe(), "environment", "live")
                        .genuine(signed(body))
                        .events()
                        .getFirst()
                        .hold())
                .isEqualTo("test");
        assertThat(with(stripe(), "environment", "test")
                        .genuine(signed(body))
                        .events()
                        .getFirst()
                        .hold())
                .isEmpty();
        assertThat(with(stripe(), "environment", "live")
                        .genuine(signed(StripeSigned.BODY))
                        .events()
                        .getFirst()
                        .hold())
                .isEmpty();
    }

    @ParameterizedTest
    @Tag("O-068")
    @CsvSource({"'\"false\"',test", "false,test", "'\"true\"',''"})
    void adyensLiveFlagIsReadAsTextAndAsBoolean(String flag, String hold) {
        SampleEndpoint adyen = SampleEndpoint.withSecret("adyen", ADYEN_KEY);
        RawRequest request = ProviderFixture.of(adyen).request();
        String body =
                new String(request.body(), StandardCharsets.UTF_8).replace("\"live\":\"true\"", "\"live\":" + flag);
        VerificationResult.Genuine genuine = with(adyen, "environment", "live")
                .genuine(ProviderFixture.withBody(request, body.getBytes(StandardCharsets.UTF_8)));
        assertThat(genuine.events().getFirst().hold()).isEqualTo(hold);
    }

    @Test
    @Tag("O-089")
    void rejectsBatchWithOneAlteredItem() {
        ProviderFixture adyen = ProviderFixture.of(SampleEndpoint.withSecret("adyen", ADYEN_KEY));
        String first = new String(adyen.request().body(), StandardCharsets.UTF_8);
        String item = first.substring(first.indexOf("[{") + 1, first.lastIndexOf(']'));
        String twice = first.replace(item, item + "," + item.replace("7000000001", "7000000002"));
        VerificationResult.Refused refused =
                adyen.refused(ProviderFixture.withBody(adyen.request(), twice.getBytes(StandardCharsets.UTF_8)));
        assertThat(refused.reason()).isEqualTo(Reason.SIGNATURE_MISMATCH);
        assertThat(refused.detail()).startsWith("item 1 of 2");
    }

    @Test
    void everyEventOfABatchHasItsOwnContent() {
        ProviderFixture gocardless = ProviderFixture.of(SampleEndpoint.withSecret("gocardless", "s"));
        PaymentEvent event = gocardless.genuine(gocardless.request()).events().getFirst();
        assertThat(new String(event.content(), StandardCharsets.UTF_8)).startsWith("{\"id\":\"evt-70001\"");
    }

    @Test
    void aHandshakeIsAnsweredAndStoresNothing() {
        ProviderFixture worldline = ProviderFixture.of(
                "worldline-connect", new Credentials(Map.of("secrets-by-id", new Value.TextMap(Map.of("k", "s")))));
        RawRequest get = new RawRequest(
                "GET",
                "https",
                "pay.example.com",
                "/callbacks/shop",
                List.of(new tallygate.signature.Header("X-GCS-Webhooks-Endpoint-Verification", "challenge-1")),
                new byte[0],
                "");
        VerificationResult judgement = worldline.judge(get);
        assertThat(judgement).isInstanceOf(VerificationResult.Handshake.class);
        assertThat(new String(
                        ((VerificationResult.Handshake) judgement).answer().body(), StandardCharsets.UTF_8))
                .isEqualTo("challenge-1");
    }

    @Test
    void rejectsUnsignedBodyThatNamesAnotherObject() {
        ProviderFixture fixture = ProviderFixture.of(SampleEndpoint.withSecret("mercadopago", "s"));
        String body = new String(fixture.request().body(), StandardCharsets.UTF_8).replace("7000000001", "7000000009");
        assertThat(fixture.refused(ProviderFixture.withBody(fixture.request(), body.getBytes(StandardCharsets.UTF_8)))
                        .reason())
                .isEqualTo(Reason.SIGNATURE_MISMATCH);
    }

    @Test
    void tokenAuthenticatedEventHasNoEffect() {
        ProviderFixture xendit = ProviderFixture.of(SampleEndpoint.withSecret("xendit", "token"));
        PaymentEvent event = xendit.genuine(xendit.request()).events().getFirst();
        assertThat(event.amountMinor()).isEqualTo(OptionalLong.of(12_300));
        assertThat(event.effect()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"transfer-va/payment, 2002500", "debit/notify, 2005600", "qr/qr-mpm-notify, 2005200"})
    void answersMidtransSnapWithTheCodeOfItsService(String path, String code) throws UnreadableException {
        ProviderFixture snap = ProviderFixture.of(RecipeEndpoints.all().stream()
                .filter(endpoint -> endpoint.variant().equals("snap-bi"))
                .findFirst()
                .orElseThrow());
        CallbackResponse answer = snap.genuine(snap.maker()
                        .genuine(ProviderFixture.EVENT, ProviderFixture.URL + "/v1.0/" + path, ProviderFixture.NOW))
                .success();
        assertThat(JsonReader.read(answer.body()).scalarAt("/responseCode")).isEqualTo(code);
    }

    @Test
    void verifiesPrzelewy24RefundsWithTheirOwnChecksum() {
        ProviderFixture p24 = ProviderFixture.of(SampleEndpoint.withSecret("przelewy24", "crc"));
        String refund = """
            {
             "orderId": 31,
             "sessionId": "A-7",
             "refundsUuid": "u1",
             "merchantId": 5,
             "amount": 1000,
             "currency": "PLN",
             "status": 0,
             "sign": "dfcb679aa5736660ab4b81cb40442d591b03bb0517cf37fac69dda6212bd0f942a4ee72d76484039a145e217b8adfaa1"
            }
            """;
        assertThat(p24.genuine(post(refund)).events().getFirst().effect())
                .map(PaymentEvent.Effect::key)
                .contains("refunded:31:u1");

        String paymentAsRefund = new String(p24.request().body(), StandardCharsets.UTF_8)
                .replace("{", "{\"refundsUuid\":\"u1\",\"status\":0,");
        assertThat(p24.refused(post(paymentAsRefund)).reason()).isEqualTo(Reason.SIGNATURE_MISMATCH);
    }

    @Test
    void acceptsTrustPayWithoutEndToEndId() {
        String payment = """
            {
             "PaymentInformation": {
              "CreditDebitIndicator": "CRDT",
              "References": {
               "MerchantReference": "A-7",
               "PaymentId": "1"
              },
              "Status": "Paid",
              "Amount": {
               "Amount": 90.5,
               "Currency": "EUR"
              }
             },
             "Signature": "835C294296C511E03BA3D821E70A825E8D7FDCF580FD3CC290AF7E41FD220CEA"
            }
            """;
        assertThat(ProviderFixture.of(SampleEndpoint.withSecret("trustpay", "key"))
                        .genuine(post(payment))
                        .events())
                .extracting(PaymentEvent::bizId)
                .containsExactly("A-7");
    }

    private static RawRequest post(String body) {
        return new RawRequest("POST", "https", "", "/", List.of(), body.getBytes(StandardCharsets.UTF_8), "");
    }
}
