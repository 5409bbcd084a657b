package tallygate.gateway.saga.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;

class ParticipantBreakerTest {
    private long now;
    private final ParticipantBreaker breaker = new ParticipantBreaker(() -> now);

    private int admittedOfFifty(Reply reply) {
        var admitted = new AtomicInteger();
        for (int i = 0; i < 50; i++) {
            breaker.call(() -> {
                admitted.incrementAndGet();
                return reply;
            });
        }
        return admitted.get();
    }

    @Test
    void opensProbesAndCloses() {
        Reply unavailable = new Reply.Later(Sentence.verbatim("HTTP 503"), Duration.ZERO);
        assertThat(admittedOfFifty(unavailable)).isEqualTo(5);
        now += ParticipantBreaker.PROBE_INTERVAL.toNanos();
        assertThat(admittedOfFifty(unavailable)).isOne();
        now += ParticipantBreaker.PROBE_INTERVAL.toNanos();
        assertThat(admittedOfFifty(new Reply.Done("{}"))).isEqualTo(50);
    }

    @Test
    void staysClosedOnRefusals() {
        assertThat(admittedOfFifty(new Reply.Failed(Sentence.verbatim("sold out"), "")))
                .isEqualTo(50);
    }
}
