package tallygate.callback.provider.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.CallbackMaker.Spoil;
import tallygate.callback.provider.SampleEndpoint;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/** For every provider: which rejected requests are provably genuine. */
@Tag("slow")
class ConformanceRejectedTest {
    private static final SampleEvent EVENT =
            new SampleEvent("", "evt_1", 1, "1001", "7000000001", OptionalLong.of(12_300), "");

    /** They encrypt with a secret that is not the signing key. */
    private static final Set<String> ENCRYPTING =
            Set.of("wechatpay-v3", "wechatpay-v3-sm", "douyinpay", "jdpay", "wechat-virtual");

    static Stream<SampleEndpoint> signed() {
        return ConformanceTest.signed();
    }

    private static Optional<RawRequest> spoiled(ProviderFixture fixture, Spoil how) {
        return fixture.maker().spoiled(EVENT, ProviderFixture.URL, ProviderFixture.NOW, how);
    }

    private static List<PaymentEvent> proven(ProviderFixture fixture, RawRequest request) {
        var refused = (VerificationResult.Refused) fixture.provider().judge(request, Optional.of(ProviderFixture.NOW));
        return fixture.provider().readRejected(request, refused.reason(), ProviderFixture.NOW);
    }

    @ParameterizedTest
    @MethodSource("signed")
    void anUnknownSigningKeyIsProvedOnlyByEncryption(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        RawRequest request = spoiled(fixture, Spoil.KEY).orElseThrow();
        List<String> expected = ENCRYPTING.contains(endpoint.provider()) ? List.of("1001") : List.of();

        assertThat(proven(fixture, request)).map(PaymentEvent::bizId).isEqualTo(expected);
        assertThat(fixture.provider().readRejected(request, Reason.CONFIG, ProviderFixture.NOW))
                .map(PaymentEvent::bizId)
                .isEqualTo(expected);
        assertThat(proven(fixture, fixture.provider().asSample(request))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("signed")
    void aValidSignatureAtTheWrongTimeIsProved(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        assertThat(Stream.of(Spoil.TIME, Spoil.REPLAY).flatMap(how -> spoiled(fixture, how).stream()))
                .hasSize(fixture.maker().signsTime() ? 2 : 0)
                .allSatisfy(request -> assertThat(proven(fixture, request)).isNotEmpty());
    }

    @Test
    void aSenderThatIsNotAdmittedIsProvedOnlyByASecret() {
        for (String secret : List.of("", "phrase")) {
            ProviderFixture fixture = ProviderFixture.of(SampleEndpoint.withSecret("payfast", secret));
            assertThat(fixture.provider().readRejected(fixture.request(), Reason.CONFIG, ProviderFixture.NOW))
                    .hasSize(secret.isEmpty() ? 0 : 1);
        }
    }
}
