package tallygate.callback.handler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import tallygate.callback.Cause;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;

/** RabbitMQ, Redis, Kafka and {@code POST /api/v1/results} all read their results here. */
class ConsumerResultTest {
    @Test
    void theResultEarlyHasTheWordsThatEarlierVersionsLookFor() {
        String message = "{\"taskId\":\"7\",\"result\":\"early\",\"error\":\"no such order\",\"retryAfterSeconds\":9}";

        assertThat(ConsumerResult.of(message.getBytes(UTF_8)))
                .isEqualTo(new ConsumerResult.Ended(
                        7,
                        "",
                        new Outcome.Park(
                                Sentence.of("outcome.early", ShopReason.of("no such order"))
                                        .causedBy(Cause.TOO_EARLY),
                                Duration.ofSeconds(9))));
    }
}
