package tallygate.callback.provider.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.CallbackMaker.Spoil;
import tallygate.callback.provider.SampleEndpoint;

/** Pins which providers skip each conformance check, so that any change gets reviewed. */
class ConformanceSkipsTest {
    private static Set<String> those(Predicate<ProviderFixture> what) {
        return ConformanceTest.signed()
                .filter(endpoint -> what.test(ProviderFixture.of(endpoint)))
                .map(SampleEndpoint::provider)
                .collect(Collectors.toCollection(TreeSet::new));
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
        assertThat(those(fixture -> fixture.maker()
                        .spoiled(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW, Spoil.BODY)
                        .isEmpty()))
                .isEqualTo(names("chargebee", "google-play", "payjp", "phonepe", "xendit"));
    }

    /** For all others, only deduplication stops replays. */
    @Test
    void providersWithReplayWindow() {
        assertThat(those(fixture -> fixture.maker().signsTime()))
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
        assertThat(those(fixture -> fixture.genuine(fixture.request()).events().stream()
                        .map(PaymentEvent::amount)
                        .allMatch(String::isEmpty)))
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

    /** All fields are in the query. */
    @Test
    void providersWithoutABody() {
        assertThat(those(fixture -> fixture.request().body().length == 0)).isEqualTo(names("epay", "vnpay"));
    }
}
