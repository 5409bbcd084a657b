package tallygate.callback.provider.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.PaymentFacts.Mode;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.SampleEndpoint;
import tallygate.callback.provider.SampleEvent;
import tallygate.callback.provider.VerificationResult;
import tallygate.signature.Hmac;
import tallygate.signature.RawRequest;

/** For every provider: a generated webhook is a test, and only a secret can mark a genuine one as such. */
@Tag("slow")
class ConformanceSampleMarkTest {
    private static final String HEADER = "Tallygate-Sample";

    /** Listed by name, since the kind that a definition gives a key is part of what is tested. */
    private static final Set<String> SECRET_KEYS = Set.of(
            "aes-key",
            "api-key",
            "api-v3-key",
            "des-key",
            "hash-iv",
            "hash-key",
            "merchant-key",
            "password",
            "salt-keys",
            "secrets",
            "secrets-by-id",
            "secure-key",
            "security-key",
            "security-keys");

    static Stream<SampleEndpoint> signed() {
        return ConformanceTest.signed();
    }

    @ParameterizedTest
    @MethodSource("signed")
    void aSampleIsATest(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        assertThat(modes(fixture, fixture.provider().asSample(fixture.request())))
                .containsOnly(Mode.TEST);
    }

    /** The gateway recognises the console's test by the start of its event id or order. */
    @ParameterizedTest
    @MethodSource("signed")
    void theConsolesTestKeepsItsId(SampleEndpoint endpoint) {
        ProviderFixture fixture = ProviderFixture.of(endpoint);
        String id = "tallygate-test-0123456789ab";
        var test = new SampleEvent("", id, 1, id, id, OptionalLong.of(100), "");
        VerificationResult.Genuine genuine =
                fixture.genuine(fixture.maker().genuine(test, ProviderFixture.URL, ProviderFixture.NOW));
        assertThat(genuine.events())
                .isNotEmpty()
                .allMatch(
                        event -> event.eventId().startsWith(id) || event.bizId().startsWith(id));
    }

    @ParameterizedTest
    @MethodSource("signed")
    void aMarkMadeWithoutASecretChangesNothing(SampleEndpoint endpoint) {
        RawRequest genuine = ProviderFixture.of(endpoint).request();
        Credentials live = endpoint.credentials().without(Set.of("test-private-key"));
        ProviderFixture fixture = ProviderFixture.of(endpoint.provider(), live);
        // HMAC pads its key with zeros, so "\0" stands for the empty key.
        List<String> known = new ArrayList<>(List.of(HEADER, "\0", "shop", endpoint.provider()));
        for (String name : live.names()) {
            live.texts(name).stream()
                    .filter(value -> !SECRET_KEYS.contains(name) || value.startsWith("whpk_"))
                    .forEach(known::add);
        }
        List<Mode> unmarked = modes(fixture, genuine);
        for (String key : known) {
            assertThat(modes(fixture, marked(genuine, key))).as(key).isEqualTo(unmarked);
        }
        // Some generated payloads call themselves tests, so also check which keys the endpoint uses.
        assertThat(marks(fixture.provider().asSample(genuine)))
                .doesNotContainAnyElementsOf(known.stream()
                        .flatMap(key -> marks(marked(genuine, key)).stream())
                        .toList());
    }

    @Test
    void anEmptySecretMakesNoMark() {
        ProviderFixture fixture = ProviderFixture.of(SampleEndpoint.withSecret("payfast", ""));
        assertThat(marks(fixture.provider().asSample(fixture.request()))).isEmpty();
        assertThat(modes(fixture, marked(fixture.request(), HEADER))).containsOnly(Mode.UNKNOWN);
    }

    @Test
    void aMarkMadeWithTheSecretCounts() {
        ProviderFixture fixture = ProviderFixture.of(SampleEndpoint.withSecret("payfast", "phrase"));
        assertThat(modes(fixture, marked(fixture.request(), "phrase"))).containsOnly(Mode.TEST);
    }

    private static RawRequest marked(RawRequest request, String key) {
        byte[] prefix = ("tallygate sample\n" + request.query() + "\n").getBytes(UTF_8);
        return request.withHeader(
                HEADER,
                HexFormat.of()
                        .formatHex(Hmac.Hash.SHA256.keyed(key.getBytes(UTF_8)).of(prefix, request.body())));
    }

    private static List<String> marks(RawRequest request) {
        return request.headerValues(HEADER).stream()
                .flatMap(value -> Stream.of(value.split(" ")))
                .toList();
    }

    private static List<Mode> modes(ProviderFixture fixture, RawRequest request) {
        return fixture.genuine(request).events().stream()
                .map(event -> event.facts().mode())
                .toList();
    }
}
