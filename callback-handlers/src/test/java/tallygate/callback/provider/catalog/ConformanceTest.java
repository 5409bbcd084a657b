package tallygate.callback.provider.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.CallbackMaker.Spoil;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.HeldKey;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.SampleEndpoint;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.code.CodeEndpoints;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** Runs the same valid and tampered callbacks against every provider. */
class ConformanceTest {
    private static final Providers PROVIDERS = ProviderFixture.PROVIDERS;

    static Stream<SampleEndpoint> signed() {
        return all().stream().filter(endpoint -> !definition(endpoint).isUnsigned());
    }

    static List<SampleEndpoint> all() {
        List<SampleEndpoint> all = new ArrayList<>(RecipeEndpoints.all());
        all.addAll(CodeEndpoints.all());
        return all;
    }

    private static ProviderDefinition definition(SampleEndpoint endpoint) {
        return PROVIDERS.named(endpoint.provider()).orElseThrow();
    }

    /** {@link ConformanceSkipsTest} pins the providers that each narrower source leaves out. */
    static Stream<SampleEndpoint> where(Predicate<ProviderFixture> applies) {
        return signed().filter(endpoint -> applies.test(ProviderFixture.of(endpoint)));
    }

    @Test
    void everyProviderHasAnEndpointHere() {
        Set<String> missing = new HashSet<>(PROVIDERS.names());
        all().forEach(endpoint -> missing.remove(endpoint.provider()));
        missing.removeIf(name -> PROVIDERS.named(name).orElseThrow().isUnsigned());
        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("signed")
    void verifiesGeneratedCallbackAndReportsKey(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        VerificationResult.Genuine genuine = fixture.genuine(fixture.request());
        assertThat(genuine.events()).isNotEmpty();
        assertThat(genuine.success().status()).isBetween(200, 299);
        assertThat(fixture.provider().keys()).extracting(HeldKey::id).contains(genuine.keyId());
    }

    @ParameterizedTest
    @Tag("O-097")
    @MethodSource("signed")
    void retryResponseHasErrorStatus(SampleEndpoint endpoint) {
        assertThat(ProviderFixture.of(endpoint).provider().tryAgain().status()).isGreaterThanOrEqualTo(400);
    }

    private static Optional<RawRequest> changedBody(ProviderFixture fixture) {
        return fixture.maker().spoiled(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW, Spoil.BODY);
    }

    static Stream<SampleEndpoint> signingContent() {
        return where(fixture -> changedBody(fixture).isPresent());
    }

    @ParameterizedTest
    @Tag("T-01")
    @MethodSource("signingContent")
    void rejectsChangedBody(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        assertThat(fixture.refused(changedBody(fixture).orElseThrow()).reason())
                .isIn(Reason.SIGNATURE_MISMATCH, Reason.DECRYPT_FAILED, Reason.BODY_MALFORMED);
    }

    @ParameterizedTest
    @Tag("T-01")
    @MethodSource("signed")
    void anotherKeyIsRejected(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        assertThat(fixture.refused(
                                fixture.maker().forged(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW))
                        .reason())
                .isIn(
                        Reason.SIGNATURE_MISMATCH,
                        Reason.KEY_UNKNOWN,
                        Reason.CERTIFICATE_UNTRUSTED,
                        Reason.DECRYPT_FAILED);
    }

    static Stream<SampleEndpoint> signingTime() {
        return where(fixture -> fixture.maker().signsTime());
    }

    @ParameterizedTest
    @Tag("T-02")
    @MethodSource("signingTime")
    void rejectsExpiredAndFutureTimestamps(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest ahead = fixture.maker()
                .spoiled(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW, Spoil.TIME)
                .orElseThrow();
        RawRequest old = fixture.maker()
                .spoiled(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW, Spoil.REPLAY)
                .orElseThrow();
        assertThat(fixture.refused(ahead).reason()).isEqualTo(Reason.TIMESTAMP_IN_FUTURE);
        assertThat(fixture.refused(old).reason()).isEqualTo(Reason.TIMESTAMP_EXPIRED);
    }

    @ParameterizedTest
    @MethodSource("signed")
    void skipsReplayWindowWithoutArrivalTime(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest old = fixture.maker()
                .genuine(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW.minusSeconds(10_000_000));
        assertThat(fixture.provider().judge(old, Optional.empty())).isInstanceOf(VerificationResult.Genuine.class);
    }

    @ParameterizedTest
    @MethodSource("signed")
    void ignoresHeaderNameCase(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        fixture.genuine(ProviderFixture.shouting(fixture.request()));
    }

    @ParameterizedTest
    @Tag("O-041")
    @MethodSource("signed")
    void aMissingHeaderIsEitherRejectedOrChangesNothing(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest request = fixture.request();
        for (Header header : request.headers()) {
            switch (fixture.judge(ProviderFixture.without(request, header))) {
                case VerificationResult.Refused refused ->
                    assertThat(refused.answer().status()).isGreaterThanOrEqualTo(400);
                case VerificationResult.Genuine genuine ->
                    assertThat(genuine.events()).isNotEmpty();
                case VerificationResult.NeedsConfirmation _, VerificationResult.Handshake _ ->
                    throw new AssertionError(header.name() + " decides whether a signature is required");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("signed")
    void duplicateHeaderOrderDoesNotMatter(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest request = fixture.request();
        for (Header header : request.headers()) {
            VerificationResult first = fixture.judge(ProviderFixture.doubled(request, header, "0", true));
            VerificationResult last = fixture.judge(ProviderFixture.doubled(request, header, "0", false));
            assertThat(first.getClass()).as(header.name()).isEqualTo(last.getClass());
        }
    }

    @ParameterizedTest
    @MethodSource("signed")
    void neverThrowsOnAlteredHeader(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest request = fixture.request();
        for (Header header : request.headers()) {
            for (String value : List.of("", "=", ",,,", "t=", "x".repeat(8_192), "é", "\u3000", header.value() + "0")) {
                assertThat(fixture.judge(ProviderFixture.replaced(request, header, value)))
                        .isNotNull();
            }
            RawRequest longer = ProviderFixture.replaced(request, header, header.value() + "0");
            assertThat(fixture.provider().explain(longer, Optional.of(ProviderFixture.NOW)))
                    .isNotNull();
        }
    }

    static Stream<SampleEndpoint> signingBody() {
        return where(fixture ->
                fixture.request().body().length > 0 && changedBody(fixture).isPresent());
    }

    @ParameterizedTest
    @MethodSource("signingBody")
    void rejectsMalformedBodyWithoutThrowing(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest request = fixture.request();
        byte[] half = Arrays.copyOf(request.body(), request.body().length / 2);
        for (byte[] body :
                List.of(new byte[0], half, deep(), "[]".getBytes(StandardCharsets.UTF_8), new byte[] {-1, 0})) {
            fixture.refusedOrUnsigned(ProviderFixture.withBody(request, body));
        }
    }

    private static byte[] deep() {
        return ("[".repeat(5_000) + "]".repeat(5_000)).getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @MethodSource("signed")
    void theSameBytesAreTheSameEvent(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest request = fixture.request();
        assertSameEvents(
                fixture.genuine(request).events(), fixture.genuine(request).events());
    }

    /** A provider sends again with another nonce, attempt counter and time. */
    @ParameterizedTest
    @Tag("T-02")
    @MethodSource("signed")
    void twoDeliveriesOfOneEventAreTheSameEvent(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest later = fixture.maker()
                .genuine(
                        ProviderFixture.EVENT.withDelivery(2),
                        ProviderFixture.URL,
                        ProviderFixture.NOW.plusSeconds(60));
        assertSameEvents(
                fixture.genuine(fixture.request()).events(),
                fixture.genuine(later, ProviderFixture.NOW.plusSeconds(60)).events());
    }

    /** Events older than the deduplication window are held, so a fixed date would eventually break the demo. */
    @ParameterizedTest
    @MethodSource("signed")
    void generatedEventHasRecentTimestamp(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        Instant at = ProviderFixture.NOW.plus(Duration.ofDays(10));
        for (PaymentEvent event : fixture.genuine(
                        fixture.maker().genuine(ProviderFixture.EVENT, ProviderFixture.URL, at), at)
                .events()) {
            assertThat(event.occurredAt().orElse(at))
                    .isBetween(at.minus(Duration.ofDays(2)), at.plus(Duration.ofDays(1)));
        }
    }

    private static void assertSameEvents(List<PaymentEvent> first, List<PaymentEvent> second) {
        assertThat(second).hasSameSizeAs(first);
        for (int i = 0; i < first.size(); i++) {
            assertThat(second.get(i).eventId()).isEqualTo(first.get(i).eventId());
            assertThat(second.get(i).digest()).isEqualTo(first.get(i).digest());
            assertThat(second.get(i).effect()).isEqualTo(first.get(i).effect());
        }
    }

    static Stream<SampleEndpoint> withAmount() {
        return where(fixture ->
                !fixture.genuine(fixture.request()).events().getFirst().amount().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("withAmount")
    void anotherAmountHasAnotherDigest(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        PaymentEvent event = fixture.genuine(fixture.request()).events().getFirst();
        RawRequest other = fixture.maker()
                .genuine(ProviderFixture.EVENT.withAmountMinor(99_900), ProviderFixture.URL, ProviderFixture.NOW);
        assertThat(fixture.genuine(other).events().getFirst().digest()).isNotEqualTo(event.digest());
    }

    @ParameterizedTest
    @MethodSource("signed")
    void roundTripsOrderAndAmount(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        PaymentEvent event = fixture.genuine(fixture.request()).events().getFirst();
        if (!event.bizId().isEmpty() && !event.bizId().equals("7000000001")) {
            assertThat(event.bizId()).contains("ORD-1001");
        }
        event.amountMinor().ifPresent(minor -> assertThat(minor).isEqualTo(12_300));
    }

    static Stream<SampleEndpoint> withSecretList() {
        return signed().filter(
                        endpoint -> endpoint.credentials().texts("secrets").size() == 1
                                && !endpoint.provider().equals("payu-latam"));
    }

    @ParameterizedTest
    @MethodSource("withSecretList")
    void acceptsEveryListedSecret(SampleEndpoint endpoint) {
        List<String> secrets = endpoint.credentials().texts("secrets");
        String other = secrets.getFirst().startsWith("whpk_")
                ? "whpk_11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo="
                : reversed(secrets.getFirst());
        var values = new java.util.LinkedHashMap<>(endpoint.credentials().values());
        values.put("secrets", new Credentials.Value.Texts(List.of(other, secrets.getFirst())));
        ProviderFixture rotated = ProviderFixture.of(endpoint.provider(), new Credentials(values));
        rotated.genuine(ProviderFixture.of(endpoint).request());
        values.put("secrets", new Credentials.Value.Texts(List.of(other)));
        ProviderFixture.of(endpoint.provider(), new Credentials(values))
                .refused(ProviderFixture.of(endpoint).request());
    }

    /** Another secret of the same form. */
    private static String reversed(String secret) {
        int from = secret.startsWith("whsec_") ? "whsec_".length() : 0;
        int padding = secret.endsWith("=") ? secret.indexOf('=') : secret.length();
        return secret.substring(0, from)
                + new StringBuilder(secret.substring(from, padding)).reverse()
                + secret.substring(padding);
    }

    private static List<PaymentEvent> unknownDisputeEvents(ProviderFixture fixture) {
        String type = "chargeback_posted";
        var sample = new SampleEvent(type, "EV-1", 1, "A-7", "7001", OptionalLong.of(100), "");
        VerificationResult result = fixture.provider()
                .judge(fixture.maker().genuine(sample, ProviderFixture.URL, ProviderFixture.NOW), Optional.empty());
        return result instanceof VerificationResult.Genuine genuine
                ? genuine.events().stream()
                        .filter(event -> (event.eventType() + event.status()).contains(type))
                        .filter(event -> event.effect().isEmpty())
                        .toList()
                : List.of();
    }

    static Stream<SampleEndpoint> withOpenEventTypes() {
        return signed()
                // Their types are numbers.
                .filter(endpoint -> !Set.of("momo", "vnpay", "zalopay").contains(endpoint.provider()))
                // Only its topics for transactions and disputes move money.
                .filter(endpoint -> !endpoint.provider().equals("shopify"))
                // They report no customer payments.
                .filter(endpoint -> !Set.of("adyen-platform", "dwolla", "github", "riskified", "wise")
                        .contains(endpoint.provider()))
                .filter(endpoint ->
                        !unknownDisputeEvents(ProviderFixture.of(endpoint)).isEmpty());
    }

    /** A provider may add a dispute event at any time. */
    @ParameterizedTest
    @MethodSource("withOpenEventTypes")
    void unknownDisputeEventIsReported(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        assertThat(unknownDisputeEvents(fixture))
                .isNotEmpty()
                .allMatch(event -> event.facts().announcement().isOfMoney());
    }
}
