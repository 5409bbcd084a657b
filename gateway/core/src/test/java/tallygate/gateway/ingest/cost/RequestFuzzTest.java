package tallygate.gateway.ingest.cost;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.FuzzTargets;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.VerificationResult;
import tallygate.callback.provider.catalog.ProviderSample;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.privacy.Masking;
import tallygate.signature.Header;
import tallygate.signature.RawRequest;

/**
 * No request makes a provider, its diagnosis or the masking throw. An input is a line {@code PROVIDER METHOD TARGET},
 * header lines, an empty line and the body. The method {@code SIGN} has the body signed first.
 */
@Tag("slow")
class RequestFuzzTest extends FuzzTargets {
    private static final List<ProviderSample> SAMPLES = ProviderSample.all();
    private static final Map<String, List<ProviderSample>> BY_NAME =
            SAMPLES.stream().collect(Collectors.groupingBy(ProviderSample::name));

    static Stream<byte[]> requests() {
        return SAMPLES.stream().map(sample -> {
            RawRequest request = sample.request();
            String headers = request.headers().stream()
                    .map(header -> "\n" + header.name() + ":" + header.value())
                    .collect(Collectors.joining());
            String head = String.join(" ", sample.name(), request.method(), request.target()) + headers;
            return (head + "\n\n" + new String(request.body(), ISO_8859_1)).getBytes(ISO_8859_1);
        });
    }

    static Stream<byte[]> contents() {
        return SAMPLES.stream().map(sample -> (sample.name() + " SIGN /\n\n" + sample.content()).getBytes(UTF_8));
    }

    @MethodSource({"requests", "contents"})
    @FuzzTest
    void provider(byte[] input) {
        forEachKeyMode(input, (provider, request) -> {
            switch (provider.judge(request, ProviderSample.NOW)) {
                case VerificationResult.Refused refused ->
                    assertThat(refused.answer().status()).isGreaterThanOrEqualTo(400);
                case VerificationResult.Genuine genuine -> {
                    assertThat(genuine.events())
                            .noneMatch(event -> CvvRedactor.redacted(event, request)
                                    .eventId()
                                    .isEmpty());
                    provider.resigner().signedTime(request);
                    provider.successTest(request);
                }
                case VerificationResult.NeedsConfirmation _, VerificationResult.Handshake _ -> {}
            }
            assertThat(CvvRedactor.redacted(request).body()).hasSameSizeAs(request.body());
        });
    }

    @MethodSource("requests")
    @FuzzTest
    void diagnosisAndMasking(byte[] input) {
        forEachKeyMode(
                input,
                (provider, request) -> assertThat(provider.explain(request, ProviderSample.NOW))
                        .noneMatch(finding -> finding.detail().isBlank()));
        assertThat(Masking.text(new String(input, UTF_8) + "\n4111111111111111"))
                .doesNotEndWith("4111111111111111");
    }

    private static void forEachKeyMode(byte[] input, BiConsumer<BoundProvider, RawRequest> check) {
        String[] headAndBody = new String(input, ISO_8859_1).split("\n\n", 2);
        String[] lines = headAndBody[0].split("\n", -1);
        String[] first = lines[0].split(" ", 3);
        if (headAndBody.length < 2 || first.length < 3) {
            return;
        }
        byte[] body = headAndBody[1].getBytes(ISO_8859_1);
        List<Header> headers = Stream.of(lines)
                .skip(1)
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> new Header(parts[0], parts[1]))
                .toList();
        for (ProviderSample sample : BY_NAME.getOrDefault(first[0], List.of())) {
            Optional<RawRequest> request = first[1].equals("SIGN")
                    ? sample.signed(new String(body, UTF_8))
                    : Optional.of(new RawRequest(first[1], "https", "pay.example.com", first[2], headers, body, ""));
            request.ifPresent(built -> check.accept(sample.provider(), built));
        }
    }
}
