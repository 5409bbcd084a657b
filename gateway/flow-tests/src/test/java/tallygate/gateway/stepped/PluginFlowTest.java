package tallygate.gateway.stepped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.stepped.StubReceiver.Reply;
import tallygate.gateway.task.TaskStatus;

/** A shop's plugin behind {@code format: original}, with no other setting. */
@Tag("slow")
@Tag("mysql")
class PluginFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: shop }]
        routes:
          shop: { handler: { kind: http, url: "RECEIVER/hook", format: original } }
        """;

    private final List<String> processed = new CopyOnWriteArrayList<>();
    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, CONFIG);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void shopIsUp() {
        gateway.receiver().respond("/hook", request -> {
            processed.add(request.json().path("id").asText());
            return Reply.of(200);
        });
    }

    private void send(String id, String type, String object) throws Exception {
        assertThat(gateway.stripe(
                        "shop",
                        "{\"id\":\"%s\",\"type\":\"%s\",\"created\":%d,\"data\":{\"object\":%s}}"
                                .formatted(id, type, gateway.now().getEpochSecond(), object)))
                .isEqualTo(200);
        gateway.runUntilIdle();
    }

    private void pay(String id) throws Exception {
        send(id, "payment_intent.succeeded", """
            {"id":"pi_%1$s","object":"payment_intent","amount_received":5000,"currency":"usd","status":"succeeded","metadata":{"order_id":"%1$s"}}\
            """.formatted(id));
    }

    @Test
    void afterAnOutageAReviewIsOpenedBeforeItIsClosedEvenForAnUnknownPayment() throws Exception {
        String review = "{\"id\":\"prv_1\",\"object\":\"review\",\"payment_intent\":\"pi_old\"}";
        gateway.receiver().respond("/hook", 502);
        send("opened", "review.opened", review);
        gateway.advance(Duration.ofMinutes(2));
        send("closed", "review.closed", review);

        shopIsUp();
        gateway.advance(Duration.ofMinutes(10));

        assertThat(processed).containsExactly("opened", "closed");
    }

    @Test
    void aDeliveryThatComesBackIsRefusedAndLaterReachesTheShop() throws Exception {
        gateway.receiver()
                .respond(
                        "/hook",
                        request -> Reply.of(gateway.webhook(
                                        "/callbacks/shop",
                                        Map.of(
                                                "Stripe-Signature",
                                                request.headers().getFirst("Stripe-Signature"),
                                                "Via",
                                                request.headers().getFirst("Via") + ", 1.1 proxy"),
                                        request.body().getBytes(UTF_8))
                                .status()));
        pay("A");
        assertThat(gateway.column("SELECT last_error FROM async_task"))
                .singleElement()
                .asString()
                .contains("lead back to the gateway");

        shopIsUp();
        gateway.advance(Duration.ofSeconds(10));

        assertThat(processed).containsExactly("A");
    }

    @Test
    void aShopThatBeginsToRefuseWith204LosesNoPayment() throws Exception {
        shopIsUp();
        pay("A");
        gateway.receiver().respond("/hook", 204);
        pay("B");
        // The alert waits for a failure that no short deploy explains: the fifth attempt at the latest, by 102 s.
        gateway.advance(Duration.ofMinutes(2));
        assertThat(gateway.get("/api/v1/alerts").body()).contains("as it does to a wrong signature");

        shopIsUp();
        gateway.advance(Duration.ofMinutes(10));

        assertThat(processed).containsExactly("A", "B");
    }

    @Test
    void anExcludedTypeIsBookedAndNotForwarded() throws Exception {
        gateway.reload(CONFIG.replace("{ handler", "{ events: ['!refund.*'], handler"));
        shopIsUp();
        pay("A");
        send("refund", "refund.created", """
            {"id":"re_1","object":"refund","payment_intent":"pi_A","amount":1200,"currency":"usd","status":"succeeded"}\
            """);
        send("customer", "customer.created", "{\"id\":\"cus_1\",\"object\":\"customer\"}");

        assertThat(processed).containsExactly("A", "customer");
        assertThat(gateway.ledgerSum()).isEqualTo(3800);
    }

    @Test
    void aRefundCountsAsDeliveredOnceThePluginHasATotalThatIncludesIt() throws Exception {
        gateway.reload(CONFIG.replace("{ handler", "{ events: ['!refund.*'], handler"));
        shopIsUp();
        send("refund", "refund.created", """
            {"id":"re_1","object":"refund","payment_intent":"pi_A","amount":1200,"currency":"usd","status":"succeeded","metadata":{"order_id":"A"}}\
            """);
        String charge = """
            {"id":"ch_A","object":"charge","payment_intent":"pi_A","amount":5000,"amount_refunded":%d,"captured":true,"currency":"usd"}\
            """;
        send("earlier", "charge.refunded", charge.formatted(300));
        assertThat(gateway.get("/order?orderId=A").body()).contains("delivered to no route");

        gateway.receiver().respond("/hook", 502);
        send("total", "charge.refunded", charge.formatted(1500));
        assertThat(gateway.get("/order?orderId=A").body()).contains("· not yet delivered to shop");

        shopIsUp();
        gateway.advance(Duration.ofMinutes(1));
        assertThat(processed).containsExactly("earlier", "total");
        assertThat(gateway.get("/order?orderId=A").body()).contains("· delivered to shop");
    }

    @Test
    void aBacklogDrainsAtTheRoutesRate() throws Exception {
        gateway.reload(CONFIG.replace("{ handler", "{ requests-per-second: 2, handler"));
        List<Long> millis = new CopyOnWriteArrayList<>();
        gateway.receiver().respond("/hook", _ -> {
            millis.add(gateway.now().toEpochMilli());
            return Reply.of(200);
        });
        for (int i = 0; i < 7; i++) {
            gateway.stripe(
                    "shop",
                    "{\"id\":\"evt_%1$d\",\"type\":\"customer.created\",\"data\":{\"object\":{\"id\":\"cus_%1$d\"}}}"
                            .formatted(i));
        }

        gateway.advance(Duration.ofSeconds(5));

        assertThat(millis).hasSize(7);
        for (int i = 2; i < millis.size(); i++) {
            assertThat(millis.get(i) - millis.get(i - 2)).isGreaterThanOrEqualTo(1000);
        }
    }

    @Test
    void anOutcomeThatLosesADeadlockIsWrittenAgainWithoutASecondDelivery() throws Exception {
        RootSql.execute(gateway.database(), "CREATE TABLE deadlock (id INT PRIMARY KEY) ENGINE = MEMORY");
        RootSql.execute(gateway.database(), """
            CREATE TRIGGER deadlock_once BEFORE UPDATE ON async_task FOR EACH ROW
            IF NEW.status = 2 AND NOT EXISTS (SELECT 1 FROM deadlock) THEN
              INSERT INTO deadlock VALUES (1);
              SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213;
            END IF
            """);
        shopIsUp();

        pay("A");

        assertThat(gateway.log()).contains("kind=TRANSIENT not written");
        assertThat(gateway.taskStatuses()).containsExactly(TaskStatus.SUCCESS);
        assertThat(processed).containsExactly("A");
    }
}
