package tallygate.gateway.cli.warmup;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import tallygate.callback.CallbackResponse;
import tallygate.callback.PaymentEvent;
import tallygate.callback.outbound.HttpCall;
import tallygate.callback.outbound.HttpTarget;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.catalog.Providers;
import tallygate.gateway.cli.support.Secrets;
import tallygate.gateway.cli.support.StripeSigner;
import tallygate.gateway.cli.support.TrialCredentials;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.runtime.RuntimeContext;
import tallygate.signature.RawRequest;

/**
 * A built-in provider with generated keys, which signs the webhooks of the warm-up.
 *
 * @param success the response that the provider takes for an acknowledgement
 * @param stripeSecret the generated signing secret; empty unless the provider is Stripe
 */
record TrialProvider(String name, BoundProvider bound, HttpReply success, String stripeSecret) {
    /** An RSA signature costs thirty verifications, so each is sent many times. */
    private static final int SAMPLES = 128;

    /** Stripe stands in for a user's own provider, and for one without a sample of a complete payment. */
    static TrialProvider of(String name, Instant now) {
        var random = new SecureRandom();
        Optional<ProviderDefinition> other =
                Providers.builtIn().named(name).filter(_ -> !name.equals(WarmUpPlan.STRIPE));
        return other.flatMap(definition -> {
                    var keys = TrialCredentials.generateWithRsa(Providers.builtIn(), definition, random);
                    return bind(name, TrialCredentials.credentials(keys.values(), Map.of()), "", now);
                })
                .orElseGet(() -> {
                    String secret = "whsec_" + Secrets.hex(random, 16);
                    var keys = new Credentials(Map.of("secrets", new Credentials.Value.Text(secret)));
                    return bind(WarmUpPlan.STRIPE, keys, secret, now).orElseThrow();
                });
    }

    /** Empty unless the keys can sign a sample that is one complete payment and needs no query to the provider. */
    private static Optional<TrialProvider> bind(String name, Credentials keys, String stripeSecret, Instant now) {
        if (Providers.builtIn().bind(name, name, keys) instanceof Binding.Bound(BoundProvider bound)
                && bound.maker().isPresent()
                && bound.judge(sample(bound.maker().get(), 0, "http://127.0.0.1/", now), Optional.empty())
                        instanceof VerificationResult.Genuine genuine
                && genuine.events().size() == 1
                && isCompletePayment(genuine.events().getFirst())
                && !bound.fetchesFullEvent(genuine.events().getFirst())) {
            return Optional.of(new TrialProvider(name, bound, reply(genuine.success()), stripeSecret));
        }
        return Optional.empty();
    }

    /** Any other event would wait in the database, for a claim or for its order. */
    private static boolean isCompletePayment(PaymentEvent event) {
        return event.effect().filter(effect -> effect.kind().equals("paid")).isPresent()
                && !event.bizId().isEmpty()
                && event.amountMinor().isPresent()
                && event.hold().isEmpty();
    }

    private static HttpReply reply(CallbackResponse answer) {
        return new HttpReply(answer.status(), List.of(), answer.contentType(), answer.body());
    }

    /** Ids are digits, because some providers write them as JSON numbers. */
    private static RawRequest sample(CallbackMaker maker, int number, String url, Instant now) {
        String id = Long.toString(1_000_000_000L + number);
        return maker.genuine(new SampleEvent("", id, 1, id, id, OptionalLong.of(1000), ""), url, now);
    }

    /** @param forget makes the webhooks sent so far new to intake again */
    WarmUpSender.Source webhooks(HttpTarget target, Runnable forget, RuntimeContext runtime) {
        if (name.equals(WarmUpPlan.STRIPE)) {
            return new StripeCheckouts(target, new StripeSigner(stripeSecret), runtime);
        }
        Map<Integer, HttpCall> signed = new ConcurrentHashMap<>();
        var sent = new AtomicInteger();
        return () -> {
            int number = sent.getAndIncrement() % SAMPLES;
            if (number == 0) {
                forget.run();
            }
            return List.of(signed.computeIfAbsent(
                    number, _ -> sign(number, target, runtime.clock().instant())));
        };
    }

    private HttpCall sign(int number, HttpTarget target, Instant now) {
        String url = "http://" + target.authority() + target.resource();
        RawRequest webhook = sample(bound.maker().orElseThrow(), number, url, now);
        return new HttpCall(
                webhook.method(),
                target.withResource(webhook.target()),
                webhook.headers().stream()
                        .filter(header -> !header.isNamed("Content-Length") && !header.isNamed("Host"))
                        .toList(),
                webhook.body());
    }

    @Override
    public String toString() {
        return name;
    }
}
