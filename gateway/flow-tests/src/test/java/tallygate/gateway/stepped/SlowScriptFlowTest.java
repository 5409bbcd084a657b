package tallygate.gateway.stepped;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unchanged shop's script goes on after the gateway or a proxy has stopped waiting for it. */
@Tag("slow")
@Tag("mysql")
class SlowScriptFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: shop }]
        routes:
          shop:
            handler: { kind: http, url: "RECEIVER/shop", format: %s }
            retry: { schedule: [%s, 1h], retry-after-max: 1s }
        """;

    @TempDir
    private Path folder;

    private SteppedGateway gateway;

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void failOnce(String format, String delay, int status) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG.formatted(format, delay));
        gateway.receiver().respond("/", status);
        gateway.stripe("shop", gateway.payment("A", 5000));
        gateway.runUntilIdle();
        gateway.receiver().respond("/", 200);
    }

    private List<StubReceiver.Request> calls() {
        return gateway.receiver().requests("/").stream()
                .filter(request -> request.body().contains("pi_A"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"original, 504, 1", "original, 524, 1", "original, 503, 2", "original, 502, 2", "envelope, 504, 2"})
    void onlyAScriptThatMayStillRunGetsTwoMinutes(String format, int status, int early) throws Exception {
        failOnce(format, "2s", status);

        gateway.restart().advance(ofSeconds(110));
        assertThat(calls()).hasSize(early);

        gateway.advance(ofSeconds(15));
        assertThat(calls()).hasSize(2);
    }

    @Test
    void theEndOfAnOutageBringsTheRetryForwardButNotIntoThoseMinutes() throws Exception {
        failOnce("original", "1h", 504);
        gateway.advance(ofSeconds(70));

        gateway.stripe("shop", gateway.payment("B", 5000));
        gateway.runUntilIdle().advance(ofSeconds(40));
        assertThat(calls()).hasSize(1);

        gateway.advance(ofSeconds(15));
        assertThat(calls()).hasSize(2);
    }

    @Test
    void aTimeoutGetsThemToo() throws Exception {
        gateway = new SteppedGateway(folder, CONFIG.formatted("original, timeout: 2s", "2s"));
        var script = new CompletableFuture<StubReceiver.Reply>();
        var calls = new AtomicInteger();
        gateway.receiver().respond("/", _ -> {
            calls.incrementAndGet();
            return script.join();
        });
        gateway.stripe("shop", gateway.payment("A", 5000));
        gateway.runUntilIdle();
        script.complete(StubReceiver.Reply.of(200));

        gateway.advance(ofSeconds(110));
        assertThat(calls).hasValue(1);

        gateway.advance(ofSeconds(15));
        assertThat(calls).hasValue(2);
    }

    @Test
    void anOperatorNeedNotWait() throws Exception {
        failOnce("original", "1h", 504);

        gateway.command("routes", "retry-now", "shop", "--reason=the script has ended");
        gateway.runUntilIdle();

        assertThat(calls()).hasSize(2);
    }
}
