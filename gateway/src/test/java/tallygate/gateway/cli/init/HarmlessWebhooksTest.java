package tallygate.gateway.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.catalog.Providers;
import tallygate.gateway.forwarding.HarmlessWebhook;

/** The path check's two webhooks, for every provider that {@code init} can give keys. */
@Tag("full")
class HarmlessWebhooksTest {
    private static final Providers PROVIDERS = Providers.builtIn();

    static Set<String> providers() {
        return PROVIDERS.names();
    }

    @ParameterizedTest
    @MethodSource("providers")
    void theSignedOneVerifiesAndTheForgedOneDoesNot(String name) {
        new EndpointKeys(name, PROVIDERS, PROVIDERS.named(name).orElseThrow(), false, new SecureRandom())
                .bound()
                .ifPresent(provider -> {
                    // The generated certificates are valid from now on.
                    Instant now = Instant.now();
                    var webhook = new HarmlessWebhook(name, name, provider, "shop", now);
                    assertThat(provider.judge(webhook.forged().request(), Optional.of(now)))
                            .isNotInstanceOf(VerificationResult.Genuine.class);
                    webhook.signed()
                            .ifPresent(signed -> assertThat(provider.judge(signed.request(), Optional.of(now)))
                                    .isInstanceOfAny(
                                            VerificationResult.Genuine.class,
                                            VerificationResult.NeedsConfirmation.class));
                });
    }
}
