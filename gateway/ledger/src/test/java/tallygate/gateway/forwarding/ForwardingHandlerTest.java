package tallygate.gateway.forwarding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.callback.Delivery;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Resigner;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.catalog.Providers;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.signature.RawRequest;
import tallygate.signature.SigningKey;

@Tag("full")
class ForwardingHandlerTest {
    private static final Instant SENT = Instant.parse("2026-06-01T08:00:00Z");
    private static final String URL = "https://pay.example/callbacks/shop";
    private static final String OLD = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
    private static final String NEW = "whsec_C2FVsBQIhrscChlQIMV7b5sSYspob7oD";
    private static final SampleEvent EVENT =
            new SampleEvent("", "evt_1", 1, "A-1", "7000000001", OptionalLong.of(1200), "");

    private final List<RawRequest> sent = new ArrayList<>();
    private final List<String> opened = new ArrayList<>();
    private final List<String> explained = new ArrayList<>();
    private ForwardingHandler.Signing signing = new ForwardingHandler.Signing(true, Optional.empty());
    private Outcome response = new Outcome.Done("HTTP 204");
    private boolean isStoreDown;

    private static BoundProvider bind(String provider, Map<String, Credentials.Value> keys) {
        Binding binding = Providers.builtIn().bind(provider, "shop", new Credentials(keys));
        assertThat(binding).isInstanceOf(Binding.Bound.class);
        return ((Binding.Bound) binding).provider();
    }

    private static BoundProvider stripe(String... secrets) {
        return bind("stripe", Map.of("secrets", new Credentials.Value.Texts(List.of(secrets))));
    }

    private static RawRequest webhook(BoundProvider provider) {
        return provider.maker().orElseThrow().genuine(EVENT, URL, SENT);
    }

    private static boolean accepts(BoundProvider receiver, RawRequest request, Duration later) {
        return receiver.judge(request, Optional.of(SENT.plus(later))) instanceof VerificationResult.Genuine;
    }

    private Outcome deliver(BoundProvider provider, RawRequest request, Duration later) throws InterruptedException {
        var store = new StaleSignatures() {
            @Override
            public void add(TaskId task) {
                if (isStoreDown) {
                    throw new StoreException(StoreException.Kind.values()[0], "down", new IOException());
                }
                opened.add(task.toString());
            }

            @Override
            public void remove(TaskId task, String account) {
                explained.add(task.toString());
            }
        };
        var handler = new ForwardingHandler(
                delivery -> {
                    sent.add(delivery.request());
                    return response;
                },
                signing,
                _ -> Optional.of(new ForwardingHandler.Source(provider, List.of("/pay/notify"))),
                store,
                new RevokedSignatures(null),
                InstantSource.fixed(SENT.plus(later)));
        return handler.handle(new Delivery(
                7,
                "shop",
                "shop",
                "provider",
                "orders",
                "payment",
                "A-1",
                "evt_1",
                "",
                "",
                OptionalLong.of(1200),
                "EUR",
                2,
                2,
                SENT,
                "key",
                "",
                request,
                request.body(),
                Optional.empty(),
                "",
                false));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stripe",
                "airwallex",
                "bluesnap",
                "cashfree",
                "dlocal",
                "doku",
                "finix",
                "mercadopago",
                "omise",
                "paddle",
                "paymongo",
                "portone",
                "rapyd",
                "recurly",
                "revolut",
                "standard-webhooks",
                "svix",
                "volt"
            })
    void aLateAttemptHasACurrentSignatureAndTheSameBody(String name) throws InterruptedException {
        Map<String, Credentials.Value> keys = new HashMap<>();
        Providers.builtIn().named(name).orElseThrow().keys().stream()
                .filter(key -> key.isRequired() || key.name().equals("secrets"))
                .forEach(key -> keys.put(key.name(), new Credentials.Value.Text(OLD.substring("whsec_".length()))));
        keys.put("tolerance", new Credentials.Value.Text("60s"));
        BoundProvider provider = bind(name, keys);
        RawRequest received = webhook(provider);
        Duration later = Duration.ofHours(30);

        deliver(provider, received, later);

        assertThat(accepts(provider, received, later)).isFalse();
        assertThat(accepts(provider, sent.getFirst(), later)).isTrue();
        assertThat(sent.getFirst().body()).isEqualTo(received.body());
        assertThat(sent.getFirst().headers()).hasSameSizeAs(received.headers());
        assertThat(opened).isEmpty();
        assertThat(explained).containsExactly("7");
    }

    @Test
    void aPromptAttemptKeepsTheProvidersSignature() throws InterruptedException {
        RawRequest received = webhook(stripe(OLD));
        deliver(stripe(OLD), received, Duration.ofSeconds(20));
        assertThat(sent.getFirst().headers()).isEqualTo(received.headers());
    }

    /** The windows are the defaults of stripe-node and of Paddle's Node SDK. */
    @ParameterizedTest
    @CsvSource({"stripe, 120, 180", "stripe, 121, 300", "paddle, 1, 5", "paddle, 2, 5"})
    void theReceiverHasTimeLeftToVerify(String name, int ageSeconds, int secondsLeft) throws InterruptedException {
        BoundProvider provider = bind(name, Map.of("secrets", new Credentials.Value.Text(OLD)));

        deliver(provider, webhook(provider), Duration.ofSeconds(ageSeconds));

        Duration deadline = Duration.ofSeconds(ageSeconds + secondsLeft);
        assertThat(accepts(provider, sent.getFirst(), deadline)).isTrue();
        assertThat(accepts(provider, sent.getFirst(), deadline.plusSeconds(1))).isFalse();
    }

    @Test
    void duringARotationBothSecretsSignAndOtherVersionsAreDropped() throws InterruptedException {
        RawRequest received = webhook(stripe(OLD));
        String header = received.headerValues("Stripe-Signature").getFirst();
        Duration later = Duration.ofMinutes(6);

        deliver(stripe(NEW, OLD), received.withHeader("Stripe-Signature", header + ",v0=00ff"), later);

        assertThat(accepts(stripe(OLD), sent.getFirst(), later)).isTrue();
        assertThat(accepts(stripe(NEW), sent.getFirst(), later)).isTrue();
        assertThat(sent.getFirst().headerValues("Stripe-Signature").getFirst()).matches("t=\\d+(,v1=[0-9a-f]{64}){2}");
    }

    @ParameterizedTest
    @CsvSource({"2026-06-01T08:01:00Z, true", "2026-06-01T07:00:00Z, false"})
    void aRevokedSecretVouchesOnlyForEarlierRequestsAndSignsNothing(String revoked, boolean isSigned)
            throws InterruptedException {
        BoundProvider provider = bind(
                "stripe",
                Map.of(
                        "secrets",
                        new Credentials.Value.Texts(List.of(NEW, OLD)),
                        "revoke-from",
                        new Credentials.Value.TextMap(Map.of("secrets[1]", revoked))));
        Duration later = Duration.ofMinutes(6);

        deliver(provider, webhook(stripe(OLD)), later);

        assertThat(accepts(stripe(NEW), sent.getFirst(), later)).isEqualTo(isSigned);
        assertThat(accepts(stripe(OLD), sent.getFirst(), later)).isFalse();
    }

    @Test
    void anAlteredRequestIsNotSigned() throws InterruptedException {
        RawRequest received = webhook(stripe(OLD));
        byte[] body = new String(received.body(), UTF_8).replace("1200", "9900").getBytes(UTF_8);

        deliver(
                stripe(OLD),
                new RawRequest("POST", "https", "", "/callbacks/shop", received.headers(), body, ""),
                Duration.ofMinutes(6));

        assertThat(sent.getFirst().headers()).isEqualTo(received.headers());
        assertThat(opened).containsExactly("7");
    }

    @ParameterizedTest
    @CsvSource({"recovered:event-list, true", "recovered:statement, false", "recovered:query, false"})
    void onlyEventsFromTheProvidersListAreSigned(String origin, boolean isSigned) throws InterruptedException {
        byte[] body = webhook(stripe(OLD)).body();
        Duration later = Duration.ofHours(1);

        deliver(stripe(OLD), new RawRequest("POST", "https", "", "/callbacks/shop", List.of(), body, origin), later);

        assertThat(accepts(stripe(OLD), sent.getFirst(), later)).isEqualTo(isSigned);
        assertThat(sent.getFirst().body()).isEqualTo(body);
        assertThat(opened).hasSize(isSigned ? 0 : 1);
    }

    @Test
    void squareEventsAreSignedOnlyIfTheRegisteredUrlIsKnown() {
        var secret = new Credentials.Value.Text(OLD);
        BoundProvider withUrl =
                bind("square", Map.of("secrets", secret, "public-url", new Credentials.Value.Text(URL)));
        byte[] body = webhook(withUrl).body();

        assertThat(accepts(withUrl, withUrl.resigner().webhookOf(body, SENT).orElseThrow(), Duration.ZERO))
                .isTrue();
        assertThat(bind("square", Map.of("secrets", secret)).resigner().webhookOf(body, SENT))
                .isEmpty();
    }

    private static KeyPair rsa() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        return generator.generateKeyPair();
    }

    private static BoundProvider wechat(String keyId, KeyPair keys) {
        Base64.Encoder base64 = Base64.getEncoder();
        return bind(
                "wechatpay-v3",
                Map.of(
                        "api-v3-key", new Credentials.Value.Text("0123456789abcdef0123456789ABCDEF"),
                        "public-keys",
                                new Credentials.Value.TextMap(Map.of(
                                        keyId,
                                        base64.encodeToString(keys.getPublic().getEncoded()))),
                        "test-private-key",
                                new Credentials.Value.Text(
                                        base64.encodeToString(keys.getPrivate().getEncoded()))));
    }

    @Test
    void wechatPayNeedsTheShopsKeyOrOpensADiscrepancy() throws Exception {
        BoundProvider provider = wechat("PUB_KEY_ID_1", rsa());
        RawRequest received = webhook(provider);
        Duration later = Duration.ofMinutes(6);

        deliver(provider, received, Duration.ofMinutes(4));
        assertThat(opened).isEmpty();
        deliver(provider, received, later);
        assertThat(opened).containsExactly("7");

        KeyPair own = rsa();
        signing = new ForwardingHandler.Signing(
                true,
                Optional.of(new Resigner.OwnKey(
                        "PUB_KEY_ID_2", new SigningKey(own.getPrivate().getEncoded()))));
        for (Duration age : List.of(Duration.ZERO, later)) {
            deliver(provider, received, age);
            assertThat(accepts(wechat("PUB_KEY_ID_2", own), sent.getLast(), age))
                    .isTrue();
        }
        assertThat(opened).hasSize(1);

        RawRequest forged = provider.maker().orElseThrow().forged(EVENT, URL, SENT);
        deliver(provider, forged, later);
        assertThat(sent.getLast().headers()).isEqualTo(forged.headers());
    }

    @Test
    void aStaleSuccessIsNotFinalUntilItIsRecorded() throws InterruptedException {
        signing = new ForwardingHandler.Signing(false, Optional.empty());
        isStoreDown = true;
        assertThat(deliver(stripe(OLD), webhook(stripe(OLD)), Duration.ofMinutes(6)))
                .isInstanceOf(Outcome.Unknown.class);

        response = new Outcome.Retry(Sentence.verbatim("HTTP 503"), Optional.empty());
        assertThat(deliver(stripe(OLD), webhook(stripe(OLD)), Duration.ofMinutes(6)))
                .isEqualTo(response);
    }

    @ParameterizedTest
    @CsvSource({
        "/pay/notify/G5?a=1, /callbacks/shop/G5?a=1",
        "/pay/notify?a=1, /pay/notify?a=1",
        "/callbacks/shop/G5, /callbacks/shop/G5"
    })
    void theSuffixOfAnEndpointsOwnPathIsKept(String target, String handedOn) throws InterruptedException {
        deliver(stripe(OLD), webhook(stripe(OLD)).withTarget(target), Duration.ZERO);
        assertThat(sent.getFirst().target()).isEqualTo(handedOn);
    }
}
