package tallygate.gateway.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.Resigner;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.catalog.Providers;
import tallygate.gateway.cli.support.TrialCredentials;
import tallygate.signature.RawRequest;
import tallygate.signature.SigningKey;

/** {@code format: original} signs a webhook again, in every layout that a built-in provider has. */
class TrialResignTest {
    private static final SampleEvent PAID = new SampleEvent("", "1001", 1, "1002", "1003", OptionalLong.of(1000), "");

    private final Providers providers = Providers.builtIn();
    private final Instant sent = Instant.now();
    private final Instant later = sent.plus(Duration.ofHours(2));

    @Test
    void aWebhookThatIsSignedAgainVerifiesWithItsNewTime() throws Exception {
        List<String> resigned = new ArrayList<>();
        for (String name : providers.names()) {
            Map<CredentialKey, String> keys = TrialCredentials.generate(
                            providers, providers.named(name).orElseThrow(), new SecureRandom())
                    .values();
            if (providers.bind(name, name, TrialCredentials.credentials(keys, Map.of()))
                            instanceof Binding.Bound(BoundProvider bound)
                    && bound.maker().isPresent()) {
                RawRequest webhook = bound.maker().get().genuine(PAID, "https://shop.example/callbacks/" + name, sent);
                bound.resigner().resign(webhook, later, keys(bound, keys)).ifPresent(again -> {
                    resigned.add(name);
                    assertThat(bound.judge(again, Optional.of(later)))
                            .as(name)
                            .isNotInstanceOf(VerificationResult.Refused.class);
                    assertThat(bound.resigner().signedTime(again).orElseThrow().at())
                            .as(name)
                            .isBetween(later.minusSeconds(1), later);
                });
            }
        }
        assertThat(resigned).contains("stripe", "wechatpay-v3", "lakala");
    }

    private static Resigner.Keys keys(BoundProvider bound, Map<CredentialKey, String> values) throws Exception {
        Set<String> ids = bound.keys().stream().map(HeldKey::id).collect(Collectors.toSet());
        Optional<Resigner.OwnKey> own = Optional.empty();
        for (Map.Entry<CredentialKey, String> value : values.entrySet()) {
            if (value.getKey().kind() == CredentialKey.Kind.TEST_PRIVATE_KEY) {
                own = Optional.of(new Resigner.OwnKey(TrialCredentials.KEY_ID, SigningKey.read(value.getValue())));
            }
        }
        return new Resigner.Keys(ids, ids, own);
    }
}
