package tallygate.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.catalog.Providers;

class RefusalWatchTest {
    private static final Instant NOW = Instant.parse("2026-06-01T08:00:00Z");
    private static final BoundProvider GATEWAY = stripe("whsec_gateway");

    private final List<Delivery> sent = new ArrayList<>();
    private BoundProvider shop = GATEWAY;
    private Outcome acceptance = new Outcome.Done("HTTP 200");
    private Outcome refusal = new Outcome.Done("HTTP 204");
    private final RefusalWatch watch = new RefusalWatch(
            delivery -> {
                sent.add(delivery);
                return shop.judge(delivery.request(), Optional.of(NOW)) instanceof VerificationResult.Genuine
                        ? acceptance
                        : refusal;
            },
            _ -> Optional.of(GATEWAY),
            InstantSource.fixed(NOW),
            () -> true);

    private static BoundProvider stripe(String secret) {
        var keys = new Credentials(Map.of("secrets", new Credentials.Value.Text(secret)));
        return ((Binding.Bound) Providers.builtIn().bind("stripe", "shop", keys)).provider();
    }

    private Outcome deliver() throws InterruptedException {
        return watch.handle(new HarmlessWebhook("shop", "stripe", GATEWAY, "orders", NOW)
                .signed()
                .orElseThrow());
    }

    @Test
    void aNewStatusThatAForgeryAlsoGetsIsARefusalUntilTheSecretIsRight() throws InterruptedException {
        assertThat(deliver()).isEqualTo(acceptance);
        shop = stripe("whsec_reconnected");
        assertThat(deliver()).isInstanceOf(Outcome.Misconfigured.class);
        assertThat(deliver()).isInstanceOf(Outcome.Misconfigured.class);
        shop = GATEWAY;
        assertThat(deliver()).isEqualTo(acceptance);
        assertThat(sent).as("one forgery").hasSize(5);
    }

    @Test
    void aNewStatusOfAcceptanceIsLearnt() throws InterruptedException {
        refusal = new Outcome.Unknown(Sentence.verbatim("HTTP 400"));
        deliver();
        acceptance = new Outcome.Done("HTTP 204");
        assertThat(deliver()).isEqualTo(acceptance);
        assertThat(deliver()).isEqualTo(acceptance);
        assertThat(sent).as("one forgery").hasSize(4);
    }

    @Test
    void aShopThatAcceptsWith204IsTestedOnce() throws InterruptedException {
        acceptance = refusal;
        refusal = new Outcome.Unknown(Sentence.verbatim("HTTP 400"));
        assertThat(List.of(deliver(), deliver())).containsOnly(acceptance);
        assertThat(sent).as("one forgery").hasSize(3);
    }

    @Test
    void aShopThatRefusesWith204FromTheStartLosesNothing() throws InterruptedException {
        shop = stripe("whsec_other");
        assertThat(deliver()).isInstanceOf(Outcome.Misconfigured.class);
        shop = GATEWAY;
        assertThat(deliver()).isEqualTo(acceptance);
    }
}
