package tallygate.callback.handler;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.saga.HttpParticipant;
import tallygate.callback.saga.StepCall;

class ParticipantSignatureTest {
    private static final String SECRET = "whsec_MDEyMzQ1Njc4OWFiY2RlZg==";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void signsAStepAndItsStatusQuery() throws Exception {
        var receiver = new Receiver(_ -> new Receiver.Answer(200, Map.of(), "{}"));
        var request = new StepCall.Request("s1", "checkout", 1, "ship", "s1:1", "", 1, 1, "order-7");
        var call = new StepCall(request, "/ship", "/status", "{}", TIMEOUT, Optional.empty());
        var clock = InstantSource.fixed(Instant.ofEpochSecond(1_780_000_000));
        try (var participant = new HttpParticipant(
                receiver.url("/"), List.of(SECRET), TIMEOUT, ClientOptions.DEFAULT, clock, System::nanoTime)) {
            participant.send(call);
            participant.ask(call);
        } finally {
            receiver.stop();
        }

        assertThat(receiver.got()).hasSize(2);
        for (Receiver.Got got : receiver.got()) {
            assertThat(got.header("webhook-timestamp")).isEqualTo("1780000000");
            assertThat(got.header("webhook-signature"))
                    .isEqualTo(ExpectedSignature.of(SECRET, got::header, got.text()));
        }
    }
}
