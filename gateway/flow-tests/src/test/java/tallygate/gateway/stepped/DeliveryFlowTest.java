package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.stepped.StubReceiver.Request;
import tallygate.gateway.task.TaskStatus;
import tallygate.imitation.StripeCheckout;

/** From the webhook to the receiver's books, over hours of outage and through crashes. */
@Tag("mysql-ci")
class DeliveryFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes:
          orders:
            handler: { kind: http, url: "RECEIVER/orders" }
            retry: { schedule: [1s, 4s, 16s, 64s, 5m, 30m, 2h], jitter: 0% }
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

    private void pay(String id, int amount) throws Exception {
        assertThat(gateway.stripe("shop", gateway.payment(id, amount))).isEqualTo(200);
    }

    private List<Request> attempts() {
        return gateway.receiver().requests("/orders");
    }

    private static long sentAt(Request attempt) {
        return Long.parseLong(attempt.headers().getFirst("webhook-timestamp"));
    }

    @Test
    void theDatabaseFollowsTheClock() throws Exception {
        gateway.advance(Duration.ofDays(400));

        assertThat(gateway.number("SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(3)) DIV 1000"))
                .isEqualTo(gateway.now().toEpochMilli());
        pay("A", 1200);
        gateway.runUntilIdle();
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", 1200L));
    }

    @Test
    void aDuplicateIsAcknowledgedButNotDeliveredEvenAfterARestart() throws Exception {
        String event = gateway.payment("A", 1200);
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        assertThat(gateway.stripe("shop", event)).isEqualTo(200);
        assertThat(gateway.restart().stripe("shop", event)).isEqualTo(200);

        gateway.runUntilIdle();

        assertThat(gateway.number("SELECT COUNT(*) FROM async_task")).isEqualTo(1);
        assertThat(attempts()).hasSize(1);
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", 1200L));
    }

    @Test
    void aCheckoutPaymentIsDeliveredOnceWithItsOrder() throws Exception {
        StripeCheckout checkout = StripeCheckout.of("a", new Random(3));
        for (StripeCheckout.Event event : checkout.events()) {
            assertThat(gateway.stripe("shop", event.json())).isEqualTo(200);
        }
        assertThat(attempts()).isEmpty();

        gateway.runUntilIdle();

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of(checkout.order(), checkout.netMinor()));
        assertThat(attempts()).hasSize(checkout.events().size() - 2);
        assertThat(gateway.get("/api/v1/tasks").status()).isEqualTo(200);
        assertThat(gateway.command("deliveries", "list").out()).contains(checkout.order());
    }

    @Test
    void theCommandListsWhatWasSent() throws Exception {
        StripeCheckout checkout = Stream.iterate(0, seed -> seed + 1)
                .map(seed -> StripeCheckout.of("a", new Random(seed)))
                .filter(refunded -> refunded.events().size() > 3)
                .findFirst()
                .orElseThrow();
        for (StripeCheckout.Event event : checkout.events()) {
            gateway.stripe("shop", event.json());
        }
        gateway.runUntilIdle();

        assertThat(gateway.command("deliveries", "list").out().lines().skip(1))
                .hasSameSizeAs(attempts())
                .allMatch(line -> line.contains(" delivered ") && line.contains("refund") == line.matches(".* -\\d.*"));
    }

    @Test
    void retriesFollowTheScheduleUnderOneKeyAndThenFail() throws Exception {
        gateway.receiver().respond("/orders", 500);
        pay("A", 1200);
        gateway.runUntilIdle();

        for (long seconds : new long[] {1, 4, 16, 64, 300, 1800, 7200}) {
            List<Request> before = attempts();
            gateway.advance(Duration.ofSeconds(seconds));
            assertThat(attempts()).as("after %d s", seconds).hasSize(before.size() + 1);
            assertThat(sentAt(attempts().getLast()) - sentAt(before.getLast())).isGreaterThanOrEqualTo(seconds);
        }

        assertThat(attempts())
                .extracting(Request::key)
                .containsOnly(attempts().getFirst().key());
        assertThat(gateway.column("SELECT CONCAT(status, ' ', retry_count) FROM async_task"))
                .containsExactly("3 7");
    }

    @Test
    void aRouteCanBePausedAsSoonAsItIsConfigured() throws Exception {
        gateway.node().scheduler().suspend("work-claimer");
        gateway.node().scheduler().suspend("work-patrol");
        gateway.reload(CONFIG + "  added: { handler: { kind: log } }\n");

        assertThat(gateway.post("/api/v1/lanes/added/pause", "{\"reason\":\"not yet\"}")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aLostResponseIsRetriedAndBookedOnce() throws Exception {
        gateway.receiver().respond("/orders", _ -> Reply.DROP);
        pay("A", 1200);
        gateway.runUntilIdle();
        assertThat(gateway.column("SELECT last_outcome FROM async_task_view")).containsExactly("unknown");

        gateway.receiver().respond("/orders", 204);
        gateway.advance(Duration.ofSeconds(1));

        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", 1200L));
        assertThat(gateway.taskStatuses()).containsExactly(TaskStatus.SUCCESS);
    }

    @Test
    void aCrashDuringAnAttemptAndBeforeABookingLosesNeither() throws Exception {
        gateway.receiver().hold();
        pay("A", 1200);
        gateway.runUntilIdle();
        pay("B", 700);

        gateway.crashAndRestart().receiver().release();
        assertThat(attempts()).hasSize(1);
        gateway.advance(Duration.ofSeconds(40));

        assertThat(attempts()).hasSize(3);
        assertThat(gateway.receiver().orders("/orders")).isEqualTo(Map.of("A", 1200L, "B", 700L));
        assertThat(gateway.taskStatuses()).containsExactly(TaskStatus.SUCCESS, TaskStatus.SUCCESS);
    }
}
