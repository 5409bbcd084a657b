package tallygate.callback.provider.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.SampleEndpoint;
import tallygate.callback.provider.code.CodeEndpoints;
import tallygate.callback.provider.offline.VerificationReport;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

@Tag("slow")
class EndpointSettingsTest {
    static Stream<SampleEndpoint> endpoints() {
        return Stream.concat(RecipeEndpoints.all().stream(), CodeEndpoints.all().stream());
    }

    private static SampleEndpoint endpoint(String provider) {
        return endpoints()
                .filter(endpoint -> endpoint.provider().equals(provider))
                .findFirst()
                .orElseThrow();
    }

    private static PaymentEvent event(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        return fixture.genuine(fixture.request()).events().getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "stripe, object.id, 7000000001",
        "stripe, /id, evt-70001",
        "stripe, /status, ''",
        "stripe, metadata.absent, ''",
        "alipay, trade_no, 7000000001",
        "braintree, transaction.id, 7000000001",
        "wechatpay-v3, transaction_id, 7000000001",
        "zalopay, zp_trans_id, 7000000001"
    })
    void readsTheOrderFieldWithoutChangingTheDigest(String provider, String field, String order) {
        PaymentEvent event = event(endpoint(provider).and("order-field", field));
        assertThat(event.bizId()).isEqualTo(order);
        assertThat(event.digest()).isEqualTo(event(endpoint(provider)).digest());
    }

    @ParameterizedTest
    @CsvSource({
        "adyen, capture, auto",
        "xendit, trust-unsigned-fields, maybe",
        "authorizenet, currency, dollar",
        "stripe, order-field, metadata..id"
    })
    void rejectsAnInvalidSetting(String provider, String key, String value) {
        assertThatThrownBy(() -> ProviderFixture.of(endpoint(provider).and(key, value)))
                .hasMessageContaining(key + ": must be");
    }

    @Test
    void warnsThatAnOpayoEndpointServesOneTransaction() {
        assertThat(BookingSettings.limit("opayo", Locale.ENGLISH))
                .get()
                .asString()
                .contains("verifies only one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"xendit", "midtrans", "chargebee", "payjp", "phonepe", "novalnet", "zen"})
    void booksUnsignedFieldsOnlyAfterOptIn(String provider) {
        SampleEndpoint trusting = endpoint(provider).and("trust-unsigned-fields", "true");
        assertThat(event(endpoint(provider)).effect()).isEmpty();
        assertThat(event(trusting).effect()).map(PaymentEvent.Effect::kind).contains("paid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FEFF", "200B", "00A0", "2060"})
    void namesAnInvisibleCharacterInASecret(String code) {
        String secret = "whsec_abc" + Character.toString(Integer.parseInt(code, 16));
        assertThatThrownBy(() -> ProviderFixture.of(SampleEndpoint.withSecret("stripe", secret)))
                .hasMessageContaining("U+" + code)
                .hasMessageNotContaining("abc");
    }

    @Test
    void acceptsAnUnpaddedSecret() {
        String secret = "whsec_" + Base64.getEncoder().encodeToString(HashAlgorithm.SHA256.of(new byte[1]));
        RawRequest request =
                ProviderFixture.of(SampleEndpoint.withSecret("svix", secret)).request();
        assertThat(ProviderFixture.of(SampleEndpoint.withSecret("svix", secret.replace("=", "")))
                        .genuine(request)
                        .events())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,000.00", "", "1e3"})
    void reportsNoEffectKeyForAnUnreadableAmount(String amount) {
        RawRequest request = StripeSigned.signed(
                "{\"id\":\"evt_1\",\"type\":\"payment_intent.succeeded\",\"data\":{\"object\":{\"id\":\"pi_1\",\"currency\":\"usd\",\"amount\":\""
                        + amount + "\"}}}");
        assertThat(VerificationReport.of("shop", StripeSigned.endpoint().provider(), request, Optional.empty()))
                .contains("\"effectKey\":null", "\"effectWithoutAmount\":\"paid:pi_1\"");
    }

    /** Toss Payments sends most events unsigned; they are confirmed by a query. */
    static Stream<SampleEndpoint> signingEndpoints() {
        return endpoints().filter(endpoint -> !endpoint.provider().equals("toss"));
    }

    @ParameterizedTest
    @MethodSource("signingEndpoints")
    void reportsAnAbsentSignatureAsMissing(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest signed = fixture.request();
        String field =
                "(?i)\\b(\\w*signature\\w*|sign|skey|\\w*hash|\\w*checksum|mac|md5sig|sha2sig|CheckMacValue|TradeSha|encrypt|signedPayload)(?=[\"=>])";
        byte[] body = new String(signed.body(), StandardCharsets.UTF_8)
                .replaceAll(field, "no_$1")
                .getBytes(StandardCharsets.UTF_8);
        List<Header> others = signed.headers().stream()
                .filter(
                        header -> !header.name()
                                .matches(
                                        "(?i).*(signature(-v3|-sha-?256|-256)?|-sig|hmac.*|authorization|token|checksum.*|verify|signed)"))
                .toList();
        for (List<Header> headers : List.of(others, List.<Header>of())) {
            var unsigned = new RawRequest(
                    signed.method(),
                    signed.scheme(),
                    signed.authority(),
                    signed.target().replaceAll(field, "no_$1"),
                    headers,
                    body,
                    "");
            assertThat(fixture.refused(unsigned).reason()).isEqualTo(Reason.SIGNATURE_MISSING);
        }
    }

    @ParameterizedTest
    @MethodSource("signingEndpoints")
    void reportsAnEmptyRequestAsSignatureMissing(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        List<Header> contentType = fixture.request().headers().stream()
                .filter(header -> header.isNamed("Content-Type"))
                .toList();
        for (List<Header> headers :
                List.of(contentType, List.of(new Header("Content-Type", "application/json")), List.<Header>of())) {
            assertThat(fixture.refused(new RawRequest("POST", "https", "", "/", headers, new byte[0], ""))
                            .reason())
                    .isEqualTo(Reason.SIGNATURE_MISSING);
        }
    }
}
