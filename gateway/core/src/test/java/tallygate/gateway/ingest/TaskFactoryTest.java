package tallygate.gateway.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.gateway.ingest.commit.IntakeRig;
import tallygate.gateway.payment.EventFixture;

class TaskFactoryTest {
    private static final Instant NOW = Instant.parse("2026-11-30T10:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # the request's hold | the event's age in days | the task's hold
        ''           | 0  | ''
        test webhook | 0  | test webhook
        ''           | 31 | older than the dedup memory: ask the provider
        """)
    void holdsTestWebhooksAndEventsOlderThanTheDedupMemory(String hold, int days, String expected) {
        var factory = new TaskFactory(IntakeRig.endpoint("shop"), NOW, Duration.ofDays(30), Sentence.verbatim(hold));
        PaymentEvent event = EventFixture.event("a", "paid:p", 100)
                .at(NOW.minus(Duration.ofDays(days)))
                .build();
        assertThat(factory.rows(List.of(event), IntakeRig.request("POST", "/callbacks/shop", "a 100")))
                .extracting(one -> one.hold().english())
                .containsExactly(expected);
    }
}
