package tallygate.gateway.cli.init;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.catalog.Providers;
import tallygate.callback.provider.offline.SampleLifecycle;
import tallygate.gateway.cli.support.TrialCredentials;
import tallygate.project.Repository;
import tallygate.signature.RawRequest;

/** Plays every sample lifecycle against the credentials that {@code init} generates. */
@Tag("slow")
class SampleLifecycleTest {
    private static final Providers PROVIDERS = Providers.builtIn();
    private static final Set<String> WITH_DISPUTES = Set.of(
            "stripe",
            "adyen",
            "braintree",
            "checkout-com",
            "gocardless",
            "mollie",
            "paddle",
            "paypal",
            "razorpay",
            "square",
            "airwallex",
            "antom",
            "cashfree",
            "shopify",
            "worldpay-access");

    /** These webhooks carry only an id, so nothing is booked without the provider's API. */
    private static final Set<String> WITHOUT_SAMPLES = Set.of("mercadopago", "google-play");

    static Set<String> providers() {
        return SampleLifecycle.all().keySet();
    }

    @ParameterizedTest
    @MethodSource("providers")
    void eachStepIsVerifiedAndMovesItsAmount(String name) {
        Map<String, Credentials.Value> keys = new HashMap<>(TrialCredentials.credentials(
                        TrialCredentials.generate(
                                        PROVIDERS, PROVIDERS.named(name).orElseThrow(), new SecureRandom())
                                .values(),
                        Map.of())
                .values());
        if (Set.of("midtrans", "xendit").contains(name)) {
            keys.put("trust-unsigned-fields", new Credentials.Value.Text("true"));
        }
        if (name.equals("authorizenet")) {
            keys.put("currency", new Credentials.Value.Text("USD"));
        }
        if (name.equals("unionpay")) {
            keys.clear();
            keys.put("secure-key", new Credentials.Value.Text("0123456789abcdef"));
        }
        BoundProvider provider = ((Binding.Bound) PROVIDERS.bind(name, name, new Credentials(keys))).provider();
        Map<String, String> identity = new HashMap<>();
        for (String key : List.of("merchant-id", "app-id")) {
            new Credentials(keys).text(key).ifPresent(value -> identity.put(key, value));
        }
        var payment = new SampleLifecycle.Payment("A<&\"7", 9000, 1000, "", identity);
        SampleLifecycle samples = Objects.requireNonNull(SampleLifecycle.all().get(name));

        Instant now = Instant.now();
        List<PaymentEvent> events = new ArrayList<>();
        for (SampleLifecycle.Step step : SampleLifecycle.Step.values()) {
            for (SampleEvent sample : samples.events(step, payment, now)) {
                RawRequest request =
                        provider.maker().orElseThrow().genuine(sample, "https://pay.example/callbacks/" + name, now);
                assertThat(provider.judge(request, Optional.of(now)))
                        .isInstanceOfSatisfying(
                                VerificationResult.Genuine.class, genuine -> events.addAll(genuine.events()));
            }
        }

        Map<String, Long> moved = new HashMap<>();
        events.forEach(event -> event.effect()
                .ifPresent(effect -> moved.put(
                        effect.key().split(":", 2)[0].replace("captured", "paid"),
                        event.amountMinor().orElse(0))));
        moved.remove("authorised");
        Map<String, Long> expected = new HashMap<>(Map.of("paid", 9000L, "refunded", 1000L, "charged-back", 8000L));
        expected.keySet()
                .removeIf(kind -> kind.equals("charged-back")
                        ? !WITH_DISPUTES.contains(name)
                        : kind.equals("refunded") && name.equals("ecpay"));
        expected.replaceAll((_, amount) -> name.equals("gocardless") ? 0 : amount);
        assertThat(moved).isEqualTo(expected);
        assertThat(events)
                .allMatch(event -> event.hold().isEmpty())
                .extracting(PaymentEvent::bizId)
                .contains("A<&\"7");
    }

    @Test
    void coversTheSigningLifecycleProviders() {
        assertThat(PROVIDERS.names().stream()
                        .filter(name ->
                                !PROVIDERS.named(name).orElseThrow().isUnsigned() && !WITHOUT_SAMPLES.contains(name))
                        .filter(name -> Repository.text(Path.of("docs/en/providers/" + name + ".md"))
                                .contains("level: **lifecycle**")))
                .isNotEmpty()
                .isSubsetOf(providers());
    }
}
