package tallygate.callback.provider.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tallygate.callback.provider.SampleEndpoint;

/** Pins which providers each conformance check leaves out, so that any change gets reviewed. */
class ConformanceSkipsTest {
    private static Set<String> providers(Stream<SampleEndpoint> cases) {
        return cases.map(SampleEndpoint::provider).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The providers of which at least one sample endpoint is missing. */
    private static Set<String> leftOutOf(Stream<SampleEndpoint> cases) {
        List<String> left =
                ConformanceTest.signed().map(SampleEndpoint::provider).collect(Collectors.toCollection(ArrayList::new));
        cases.map(SampleEndpoint::provider).forEach(left::remove);
        return new TreeSet<>(left);
    }

    private static Set<String> names(String... names) {
        return new TreeSet<>(Set.of(names));
    }

    /** These are tested as unsigned notifications. */
    @Test
    void unsignedProviders() {
        assertThat(ProviderFixture.PROVIDERS.names().stream()
                        .filter(name -> ProviderFixture.PROVIDERS
                                .named(name)
                                .orElseThrow()
                                .isUnsigned()))
                .containsExactlyInAnyOrder("linepay", "gmo-pg", "mollie-legacy", "paypal-ipn");
    }

    /** A token or password authenticates the sender but not the body. */
    @Test
    void providersWhoseProofDoesNotCoverTheBody() {
        assertThat(leftOutOf(ConformanceTest.signingContent()))
                .isEqualTo(names("chargebee", "google-play", "payjp", "phonepe", "xendit"));
    }

    /** For all others, only deduplication stops replays. */
    @Test
    void providersWithReplayWindow() {
        assertThat(providers(ConformanceTest.signingTime()))
                .isEqualTo(names(
                        "airwallex",
                        "bluesnap",
                        "finix",
                        "google-play",
                        "omise",
                        "paddle",
                        "paymongo",
                        "portone",
                        "recurly",
                        "revolut",
                        "standard-webhooks",
                        "stripe",
                        "svix",
                        "wechatpay-v3",
                        "wechatpay-v3-sm"));
    }

    /** Without an amount there can be no amount conflict. */
    @Test
    void providersWhoseSampleNamesNoAmount() {
        assertThat(leftOutOf(ConformanceTest.withAmount()))
                .isEqualTo(names(
                        "dwolla",
                        "github",
                        "gocardless",
                        "google-play",
                        "iyzico",
                        "mercadopago",
                        "noon",
                        "opayo",
                        "portone",
                        "revolut",
                        "riskified",
                        "wise"));
    }

    /** All fields are in the query, or a token is the only proof. */
    @Test
    void providersWithoutASignedBody() {
        assertThat(leftOutOf(ConformanceTest.signingBody()))
                .isEqualTo(names("chargebee", "epay", "google-play", "payjp", "phonepe", "vnpay", "xendit"));
    }

    @Test
    void providersWithoutASecretList() {
        assertThat(leftOutOf(ConformanceTest.withSecretList())).containsExactly(words("""
            alipay allinpay antom app-store chargebee douyin-trade douyinpay ecpay google-play huifu jdpay
            klarna lakala midtrans newebpay opayo paddle-classic paypal paytm payu-latam phonepe toss
            unionpay wechatpay-v3 wechatpay-v3-sm wise worldline-connect
            """));
    }

    @Test
    void providersWithoutAnUnknownDisputeEvent() {
        assertThat(leftOutOf(ConformanceTest.withOpenEventTypes())).containsExactly(words("""
            adyen-platform alipay cryptopay doku dwolla ecpay epay finix github google-play huifu jdpay
            lakala momo newebpay paytm przelewy24 riskified robokassa shopify vnpay wechat-virtual
            wechatpay-v2 wise zalopay
            """));
    }

    @Test
    void providersThatAcceptAnAddedLineFeed() {
        assertThat(leftOutOf(RejectionDiagnosisTest.refusingLineFeed())).containsExactly(words("""
            adyen app-store chargebee douyin-mini google-play iyzico jdpay mercadopago midtrans momo noon
            novalnet nuvei payfast payjp paytm payu-latam phonepe przelewy24 skrill trustpay vnpay
            wechat-virtual wechatpay-v2 xendit zalopay zen
            """));
    }

    @Test
    void providersThatDoNotSignRawJson() {
        assertThat(leftOutOf(RejectionDiagnosisTest.refusingSpacedJson())).containsExactly(words("""
            2checkout adyen alipay allinpay app-store bluesnap braintree chargebee douyin-mini ecpay epay
            fiuu google-play huifu iyzico jdpay mercadopago midtrans momo newebpay noon novalnet nuvei opayo
            paddle-classic payfast payjp paytm payu-india payu-latam phonepe przelewy24 redsys robokassa
            skrill stripe tpay trustpay unionpay vnpay wechat-virtual wechatpay-v2 xendit zalopay zen
            """));
    }

    @Test
    void providersThatNeedNoHyphenatedHeader() {
        assertThat(leftOutOf(RejectionDiagnosisTest.refusingRenamedHeaders())).containsExactly(words("""
            2checkout adyen adyen-platform alipay allinpay app-store braintree chargebee douyin-mini ecpay
            epay fiuu google-play huifu iatapay jdpay lakala midtrans momo newebpay noon novalnet nuvei
            opayo paddle-classic payfast paytm payu-india payu-latam phonepe przelewy24 rapyd redsys
            robokassa skrill trustpay unionpay vnpay wechat-virtual wechatpay-v2 zalopay zen
            """));
    }

    @Test
    void providersWithoutATruncationCheck() {
        assertThat(leftOutOf(RejectionDiagnosisTest.refusingTruncatedBody())).containsExactly(words("epay vnpay"));
    }

    private static String[] words(String text) {
        return text.strip().split("\\s+");
    }
}
