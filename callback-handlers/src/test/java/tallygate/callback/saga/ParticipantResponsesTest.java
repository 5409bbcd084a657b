package tallygate.callback.saga;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;
import tallygate.callback.outbound.CallResult;
import tallygate.signature.Header;

/** An explicit rejection is a failure; any inconclusive response is unknown. */
class ParticipantResponsesTest {
    private static Reply sent(int status, String body, Header... headers) {
        return ParticipantResponses.ofSend(
                new CallResult.Answered(status, List.of(headers), body.getBytes(StandardCharsets.UTF_8), false));
    }

    private static Reply asked(int status, String body) {
        return ParticipantResponses.ofStatusQuery(
                new CallResult.Answered(status, List.of(), body.getBytes(StandardCharsets.UTF_8), false),
                Duration.ofSeconds(1));
    }

    @Test
    @Tag("O-135")
    void distinguishesRejectionFromUnknownOutcome() {
        assertThat(sent(409, "{\"reason\":\"FAILURE\"}"))
                .isEqualTo(new Reply.Failed(
                        Sentence.http(409).append(Sentence.verbatim(" ")).append(ShopReason.of("FAILURE")),
                        "{\"reason\":\"FAILURE\"}"));
        assertThat(sent(422, "")).isInstanceOf(Reply.Failed.class);
        assertThat(sent(500, "{\"reason\":\"FAILURE\"}")).isInstanceOf(Reply.Unknown.class);
        assertThat(sent(200, "<html>maintenance</html>")).isInstanceOf(Reply.Unknown.class);
        assertThat(sent(408, "")).isInstanceOf(Reply.Unknown.class);
        assertThat(ParticipantResponses.ofSend(new CallResult.NoAnswer(
                        Sentence.of("saga-error.no-answer", "PT1S").causedBy(Cause.TIMEOUT))))
                .isInstanceOf(Reply.Unknown.class);
    }

    @Test
    void preservesResultJson() {
        assertThat(sent(200, "{\"frozen\": 3}")).isEqualTo(new Reply.Done("{\"frozen\":3}"));
        assertThat(sent(204, "")).isEqualTo(new Reply.Done("{}"));
    }

    @Test
    void anErrorInTheBodyOfA2xxIsUnknown() {
        var unknown = new Reply.Unknown(Sentence.of(
                "outcome.error-body",
                Sentence.of("outcome.response", 200, "40", "").causedBy(Cause.http(200)),
                "500"));
        String body = "{\"state\":\"done\",\"code\":500,\"msg\":\"oops\"}";
        assertThat(sent(200, body)).isEqualTo(unknown);
        assertThat(asked(200, body)).isEqualTo(unknown);
        assertThat(sent(200, "{\"code\":200,\"msg\":\"ok\"}")).isInstanceOf(Reply.Done.class);
        assertThat(asked(200, "{\"state\":\"failed\",\"code\":409,\"reason\":\"sold out\"}"))
                .isEqualTo(new Reply.Failed(ShopReason.of("sold out"), ""));
    }

    @Test
    void retriesTemporaryFailureAfterRequestedDelay() {
        assertThat(sent(503, "", new Header("Retry-After", "7")))
                .isEqualTo(new Reply.Later(Sentence.http(503), Duration.ofSeconds(7)));
        assertThat(sent(404, "")).isInstanceOf(Reply.Later.class);
        assertThat(ParticipantResponses.ofSend(new CallResult.NotSent(Sentence.verbatim("no connection"), false)))
                .isInstanceOf(Reply.Later.class);
    }

    @Test
    void mapsStatusQueryResponses() {
        assertThat(asked(200, "{\"state\":\"done\",\"result\":{\"id\":1}}")).isEqualTo(new Reply.Done("{\"id\":1}"));
        assertThat(asked(200, "{\"state\":\"failed\",\"reason\":\"sold out\"}"))
                .isEqualTo(new Reply.Failed(ShopReason.of("sold out"), ""));
        assertThat(asked(200, "{\"state\":\"running\"}")).isInstanceOf(Reply.Accepted.class);
        assertThat(asked(404, "")).isInstanceOf(Reply.NotSeen.class);
        assertThat(asked(200, "{\"state\":\"maybe\"}")).isInstanceOf(Reply.Unknown.class);
        assertThat(asked(500, "")).isInstanceOf(Reply.Unknown.class);
    }
}
