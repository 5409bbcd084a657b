package tallygate.callback.provider.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.CallbackMaker.Spoil;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Finding;
import tallygate.callback.provider.Finding.Cause;
import tallygate.callback.provider.SampleEndpoint;
import tallygate.callback.provider.VerificationResult;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/** Applies common in-transit changes to every provider and checks the diagnosis. */
@Tag("slow")
class RejectionDiagnosisTest {
    /** NewebPay encrypts with its signing key, and at Payfast only a passphrase makes a notification money. */
    private static final Set<String> NEED_THEIR_KEY = Set.of("newebpay", "payfast");

    static Stream<SampleEndpoint> signed() {
        return ConformanceTest.signed();
    }

    private static List<Finding> explained(ProviderFixture fixture, RawRequest request) {
        List<Finding> findings = fixture.provider().explain(request, Optional.of(ProviderFixture.NOW));
        assertThat(findings).as(() -> fixture.judge(request).toString()).isNotEmpty();
        return findings;
    }

    private static boolean isRefused(ProviderFixture fixture, RawRequest request) {
        return fixture.judge(request) instanceof VerificationResult.Refused;
    }

    @ParameterizedTest
    @MethodSource("signed")
    void validRequestHasNoFindings(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        assertThat(fixture.provider().explain(fixture.request(), Optional.of(ProviderFixture.NOW)))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("signed")
    void diagnosesWrongKeyWithoutRevealingSecret(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest forged = fixture.maker().forged(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW);
        List<Finding> findings = explained(fixture, forged);
        assertThat(findings).extracting(Finding::cause).containsAnyOf(Cause.NO_KEY_FITS, Cause.WRONG_KEY);
        assertThat(secrets(endpoint.credentials()))
                .noneMatch(secret -> findings.toString().contains(secret));
    }

    @ParameterizedTest
    @MethodSource("signed")
    void aRequestUnderAWrongKeyStillNamesItsMoney(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest forged = fixture.maker().forged(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW);
        List<String> genuine = money(((VerificationResult.Genuine) fixture.judge(fixture.request())).events());

        assertThat(money(fixture.provider().readClaimed(fixture.request(), ProviderFixture.NOW)))
                .isEqualTo(genuine);
        assertThat(money(fixture.provider().readClaimed(forged, ProviderFixture.NOW)))
                .isEqualTo(NEED_THEIR_KEY.contains(endpoint.provider()) ? List.of() : genuine);
    }

    private static List<String> money(List<PaymentEvent> events) {
        return events.stream()
                .flatMap(event -> event.effect().stream()
                        .map(effect -> effect.key() + " " + event.bizId() + " " + event.amountMinor()))
                .toList();
    }

    private static List<String> secrets(Credentials credentials) {
        List<String> secrets = new ArrayList<>();
        for (String name : List.of("secrets", "password", "merchant-key", "api-key", "api-v3-key", "secure-key")) {
            secrets.addAll(credentials.texts(name));
        }
        return secrets;
    }

    private static RawRequest withLineFeed(RawRequest request) {
        byte[] longer = Arrays.copyOf(request.body(), request.body().length + 1);
        longer[longer.length - 1] = '\n';
        return ProviderFixture.withBody(request, longer);
    }

    static Stream<SampleEndpoint> refusingLineFeed() {
        return ConformanceTest.where(fixture -> isRefused(fixture, withLineFeed(fixture.request())));
    }

    @ParameterizedTest
    @MethodSource("refusingLineFeed")
    void anAddedLineFeedIsRecognised(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest changed = withLineFeed(fixture.request());
        assertThat(explained(fixture, changed)).extracting(Finding::cause).contains(Cause.BODY_ALTERED);
    }

    private static boolean isJsonOnOneLine(RawRequest request) {
        String text = new String(request.body(), StandardCharsets.UTF_8);
        return text.startsWith("{\"") && !text.contains("\n");
    }

    private static RawRequest withSpacedJson(RawRequest request) {
        String text = new String(request.body(), StandardCharsets.UTF_8);
        byte[] spaced = text.replaceFirst("\\{\"", "{ \"").getBytes(StandardCharsets.UTF_8);
        return ProviderFixture.withBody(request, spaced);
    }

    static Stream<SampleEndpoint> refusingSpacedJson() {
        return ConformanceTest.where(
                fixture -> isJsonOnOneLine(fixture.request()) && isRefused(fixture, withSpacedJson(fixture.request())));
    }

    @ParameterizedTest
    @MethodSource("refusingSpacedJson")
    void diagnosesReserialisedJson(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest changed = withSpacedJson(fixture.request());
        assertThat(explained(fixture, changed)).extracting(Finding::cause).contains(Cause.BODY_ALTERED);
    }

    private static RawRequest withRenamedHeaders(RawRequest request) {
        return ProviderFixture.withHeaders(
                request,
                request.headers().stream()
                        .map(h -> new Header(h.name().replace('-', '_'), h.value()))
                        .toList());
    }

    static Stream<SampleEndpoint> refusingRenamedHeaders() {
        return ConformanceTest.where(fixture -> isRefused(fixture, withRenamedHeaders(fixture.request())));
    }

    @ParameterizedTest
    @MethodSource("refusingRenamedHeaders")
    void headersThatAProxyRenamedAreRecognised(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest changed = withRenamedHeaders(fixture.request());
        assertThat(explained(fixture, changed)).extracting(Finding::cause).contains(Cause.HEADER_MISSING);
    }

    @ParameterizedTest
    @MethodSource("signed")
    void aDroppedHeaderIsNamed(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest request = fixture.request();
        for (Header header : request.headers()) {
            RawRequest changed = ProviderFixture.without(request, header);
            if (isRefused(fixture, changed)) {
                assertThat(explained(fixture, changed)).as(header.name()).isNotEmpty();
            }
        }
    }

    /** Without its header, a request of HitPay or Midtrans is one of their other format, which is signed in a field. */
    static Stream<SampleEndpoint> withOneFormat() {
        return signed().filter(endpoint -> !List.of("hitpay", "midtrans").contains(endpoint.provider()));
    }

    @ParameterizedTest
    @MethodSource("withOneFormat")
    void aDroppedHeaderIsNotTakenForAMissingField(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        for (Header header : fixture.request().headers()) {
            RawRequest changed = ProviderFixture.without(fixture.request(), header);
            if (isRefused(fixture, changed)) {
                assertThat(explained(fixture, changed))
                        .as(header.name())
                        .extracting(Finding::cause)
                        .doesNotContain(Cause.FIELD_MISSING);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("signed")
    void diagnosesDuplicateHeader(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest request = fixture.request();
        for (Header header : request.headers()) {
            RawRequest changed = ProviderFixture.doubled(request, header, "0", false);
            if (isRefused(fixture, changed)) {
                assertThat(explained(fixture, changed))
                        .as(header.name())
                        .extracting(Finding::cause)
                        .contains(Cause.HEADER_AMBIGUOUS);
            }
        }
    }

    static Stream<SampleEndpoint> signingTime() {
        return ConformanceTest.signingTime();
    }

    @ParameterizedTest
    @MethodSource("signingTime")
    void reportsClockSkewInSeconds(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest old = fixture.maker()
                .spoiled(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW, Spoil.REPLAY)
                .orElseThrow();
        assertThat(explained(fixture, old)).anySatisfy(finding -> {
            assertThat(finding.cause()).isEqualTo(Cause.CLOCK_SKEW);
            assertThat(finding.detail()).contains("2592000 s");
        });
    }

    private static RawRequest withTruncatedBody(RawRequest request) {
        byte[] half = Arrays.copyOf(request.body(), request.body().length / 2);
        List<Header> headers = new ArrayList<>(request.headers());
        headers.add(new Header("Content-Length", Integer.toString(request.body().length)));
        return ProviderFixture.withBody(ProviderFixture.withHeaders(request, headers), half);
    }

    static Stream<SampleEndpoint> refusingTruncatedBody() {
        return ConformanceTest.where(fixture ->
                fixture.request().body().length > 1 && isRefused(fixture, withTruncatedBody(fixture.request())));
    }

    @ParameterizedTest
    @MethodSource("refusingTruncatedBody")
    void diagnosesTruncatedBody(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest changed = withTruncatedBody(fixture.request());
        assertThat(explained(fixture, changed)).isNotEmpty();
    }

    @ParameterizedTest
    @Tag("T-23")
    @MethodSource("signed")
    void responseDoesNotRevealRejectionReason(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        VerificationResult.Refused wrongKey = fixture.refused(
                fixture.maker().forged(ProviderFixture.EVENT, ProviderFixture.URL, ProviderFixture.NOW));
        String answer = new String(wrongKey.answer().body(), StandardCharsets.UTF_8);
        assertThat(answer)
                .doesNotContain(wrongKey.detail())
                .doesNotContain(wrongKey.reason().code());
    }
}
