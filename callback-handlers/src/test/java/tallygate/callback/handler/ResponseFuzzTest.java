package tallygate.callback.handler;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import tallygate.callback.FuzzTargets;
import tallygate.callback.Outcome;
import tallygate.callback.outbound.CallResult;
import tallygate.callback.provider.catalog.ProviderSample;
import tallygate.callback.saga.ParticipantReplies;
import tallygate.callback.saga.Reply;
import tallygate.signature.Header;

/**
 * No response of a shop or a saga participant throws, and no error status counts as done. An input is a status, header
 * lines, an empty line and the body.
 */
class ResponseFuzzTest extends FuzzTargets {
    private static final ResponseClassifier CLASSIFIER =
            new ResponseClassifier(HttpConfig.Answers.DEFAULT, InstantSource.fixed(Instant.EPOCH));
    private static final HttpConfig.SuccessWhen SUCCESS =
            new HttpConfig.SuccessWhen(Set.of(200, 204), Optional.empty(), true, true);
    private static final List<Optional<Predicate<String>>> PROVIDER_TESTS = ProviderSample.all().stream()
            .map(sample -> sample.provider().successTest(sample.request()))
            .distinct()
            .toList();

    static Stream<byte[]> responses() {
        return Stream.of(
                        "200\n"
                                + "Content-Type:application/json; charset=utf-8\n\n"
                                + "{\"code\":500,\"msg\":\"error\",\"success\":true}",
                        "200\n\n<xml><return_code><![CDATA[SUCCESS]]></return_code></xml>",
                        "200\n\n<?xml version=\"1.0\"?><!-- maintenance --><!doctype html><html>",
                        "200\n\n{\"state\":\"done\",\"result\":{\"id\":1e3},\"reason\":\"sold out\"}",
                        "200\n\n{\"taskId\":\"7\",\"result\":\"retry\",\"retryAfterSeconds\":5}",
                        "302\nLocation:https://user@shop.example/login;id=1?next=/\n\n",
                        "401\nDate:Mon, 1 Jun 2026 08:00:00 GMT\n\n",
                        "409\nIdempotency-Status:done\nTallygate-Wait:early\nRetry-After:120\n\n",
                        "503\nRetry-After:Mon, 1 Jun 2026 08:00:00 GMT\n\nFAIL")
                .map(response -> response.getBytes(UTF_8));
    }

    @MethodSource("responses")
    @FuzzTest
    void response(byte[] input) {
        String[] headAndBody = new String(input, ISO_8859_1).split("\n\n", 2);
        String[] lines = headAndBody[0].split("\n", -1);
        if (headAndBody.length < 2 || !lines[0].matches("[2-9][0-9]{2}")) {
            return;
        }
        int status = Integer.parseInt(lines[0]);
        List<Header> headers = Stream.of(lines)
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> new Header(parts[0], parts[1]))
                .toList();
        var response = new CallResult.Answered(status, headers, headAndBody[1].getBytes(ISO_8859_1), false);

        if (CLASSIFIER.ofEnvelope(response, SUCCESS) instanceof Outcome.Done) {
            assertThat(status).isIn(200, 204, 409);
        }
        for (Optional<Predicate<String>> providerTest : PROVIDER_TESTS) {
            if (CLASSIFIER.ofOriginal(response, SUCCESS, providerTest) instanceof Outcome.Done) {
                assertThat(status).isIn(200, 204);
            }
        }
        if (ParticipantReplies.of(response, SUCCESS).stream().anyMatch(Reply.Done.class::isInstance)) {
            assertThat(status).isBetween(200, 299);
        }
        if (ConsumerResult.of(response.body()) instanceof ConsumerResult.Ended ended) {
            assertThat(ended.taskId()).isPositive();
        }
    }
}
