package tallygate.gateway.reconcile.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.Sentence;
import tallygate.callback.provider.Webhooks;

class SubscriptionTest {
    private static final Subscription.Expected EXPECTED = new Subscription.Expected(
            Set.of("/callbacks/shop", "https://shop.example/?wc-api=stripe"), List.of("paid", "refunded"));

    private static Subscription of(String url, boolean isEnabled, String... types) {
        var webhooks = new Webhooks.Listed(List.of(
                new Webhooks.Webhook("https://other.example/hook", true, Set.of("*")),
                new Webhooks.Webhook(url, isEnabled, Set.of(types))));
        return Subscription.of(webhooks, EXPECTED, Set.of(), () -> Set.of("received"));
    }

    @ParameterizedTest
    @CsvSource({"https://pay.example/gateway/callbacks/shop/", "https://shop.example/?wc-api=stripe"})
    void takesTheTypesOfItsOwnWebhook(String url) {
        assertThat(of(url, true, "paid", "refund*"))
                .returns(Set.of("paid", "refund*"), Subscription::types)
                .returns(Optional.empty(), Subscription::problem);
    }

    @Test
    void namesTheMissingTypes() {
        assertThat(of("https://h/callbacks/shop", true, "paid").problem().orElseThrow())
                .endsWith("Subscribe it to refunded.");
    }

    @Test
    void aDisabledWebhookIsReportedAndStillRecovered() {
        Subscription subscription = of("https://h/callbacks/shop", false, "*");
        assertThat(subscription.problem().orElseThrow()).contains("disabled");
        assertThat(subscription.has("paid")).isTrue();
    }

    @Test
    void aVanishedWebhookIsReportedAndLeavesTheReceivedTypes() {
        Subscription subscription = of("https://h/callbacks/shop-eu", true, "*");
        assertThat(subscription.problem().orElseThrow()).contains("no webhook");
        assertThat(subscription.types()).containsExactly("received");
    }

    @Test
    void withoutAnyEvidenceTheBookingTypesCount() {
        assertThat(Subscription.of(new Webhooks.Unknown(Sentence.verbatim("403")), EXPECTED, Set.of("extra"), Set::of))
                .isEqualTo(new Subscription(Set.of("paid", "refunded", "extra"), List.of(), Optional.empty(), false));
    }
}
