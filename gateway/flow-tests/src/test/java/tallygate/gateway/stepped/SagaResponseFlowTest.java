package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.stepped.StubReceiver.Reply;

/** What becomes of a step that is slow, or that reports an error with status 200. */
@Tag("slow")
class SagaResponseFlowTest {
    private static final String CONFIG = """
        sagas:
          participants:
            plain: { url: "RECEIVER" }
            strict: { url: "RECEIVER", success-when: { body: '{"code":0}' } }
          definitions:
            slow: { time-limit: 3m, steps: [{ name: a, participant: plain, action: /do, compensation: /undo }] }
            polled: { time-limit: 3m, steps: [{ name: a, participant: plain, action: /do, compensation: /undo, status: /status, retry: [] }] }
            strict: { steps: [{ name: a, participant: strict, action: /do, compensation: /undo, retry: [] }] }
        """;

    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void begin(String saga, String order) {
        gateway.post(
                "/api/v1/sagas", "{\"saga\": \"%s\", \"key\": \"%2$s\", \"bizId\": \"%2$s\"}".formatted(saga, order));
    }

    private SagaStatus status(String order) throws SQLException {
        return SagaStatus.of((int) gateway.number("SELECT status FROM saga_instance WHERE biz_id = '" + order + "'"));
    }

    @Test
    void a202WaitsWithBackoffUntilTheTimeLimit() throws Exception {
        gateway.receiver().respond("/", 202);
        begin("slow", "finishes");
        begin("slow", "never");
        begin("polled", "polled");
        for (int i = 0; i < 4; i++) {
            gateway.advance(Duration.ofSeconds(25));
        }
        assertThat(List.of(status("finishes"), status("never"), status("polled")))
                .containsOnly(SagaStatus.RUNNING);
        assertThat(gateway.receiver().requests("/do"))
                .filteredOn(call -> call.body().contains("never"))
                .hasSizeBetween(8, 18);
        assertThat(gateway.log()).doesNotContain("alert=saga");

        gateway.receiver().respond("/do", call -> Reply.of(call.body().contains("finishes") ? 200 : 202));
        gateway.advance(Duration.ofSeconds(90)).advance(Duration.ofMinutes(2));
        assertThat(status("finishes")).isEqualTo(SagaStatus.COMPLETED);
        assertThat(List.of(status("never"), status("polled"))).containsOnly(SagaStatus.COMPENSATING);

        gateway.advance(Duration.ofMinutes(3));
        assertThat(status("never")).isEqualTo(SagaStatus.COMPENSATION_FAILED);
    }

    /** A participant takes attempt 1 for an operator's retry, and runs a step again that it has booked apart. */
    @Test
    void aSendWhoseResponseAProxyHasReplacedCountsAsAnAttempt() throws Exception {
        var statuses = new ConcurrentLinkedQueue<>(List.of(503, 502, 503, 504));
        gateway.receiver().respond("/do", _ -> Reply.of(Objects.requireNonNullElse(statuses.poll(), 200)));
        begin("slow", "A");
        gateway.restart().advance(Duration.ofSeconds(20)).advance(Duration.ofSeconds(60));

        assertThat(gateway.receiver().requests("/do"))
                .extracting(call -> call.json().path("attempt").asInt())
                .containsExactly(1, 1, 2, 2, 3);
        assertThat(status("A")).isEqualTo(SagaStatus.COMPLETED);
    }

    @Test
    void successWhenDecidesOnlyForItsOwnParticipant() throws Exception {
        gateway.receiver()
                .respond(
                        "/",
                        call -> Reply.json(
                                call.target().equals("/do") && call.body().contains("error")
                                        ? "{\"code\":1008001,\"success\":false}"
                                        : "{\"code\":0}\n"));
        begin("strict", "good");
        begin("strict", "error");
        begin("slow", "error-by-default");
        gateway.advance(Duration.ofSeconds(2));

        assertThat(status("good")).isEqualTo(SagaStatus.COMPLETED);
        assertThat(status("error")).isEqualTo(SagaStatus.COMPENSATED);
        assertThat(gateway.receiver().requests("/undo")).hasSize(1);
        assertThat(status("error-by-default")).isEqualTo(SagaStatus.COMPLETED);
    }
}
