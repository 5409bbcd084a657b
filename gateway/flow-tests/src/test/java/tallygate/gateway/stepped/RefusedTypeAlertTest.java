package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.stepped.StubReceiver.Reply;

/** What an operator hears when the shop behind {@code init}'s route refuses one event type. */
@Tag("slow")
@Tag("mysql")
class RefusedTypeAlertTest {
    private static final String TRIAL = "customer.subscription.trial_will_end";
    private static final String PAID = "payment_intent.succeeded";

    private SteppedGateway gateway;
    private String config;
    private int events;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("init.yaml");
        TestCommands.run(
                "init",
                "--provider=stripe",
                "--format=original",
                "--forward-to=http://127.0.0.1:9",
                "--config=" + file);
        String yaml = Files.readString(file);
        config = """
                endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: stripe }]
                alerts: { language: zh, channels: [{ name: ops, kind: webhook, url: "RECEIVER/alerts" }] }
                """
                + yaml.substring(yaml.indexOf("\nroutes:"), yaml.indexOf("\nstatements:"))
                        .replace("http://127.0.0.1:9", "RECEIVER/hook");
        gateway = new SteppedGateway(folder, config);
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void refuse(String type, int status) {
        gateway.receiver()
                .respond(
                        "/hook",
                        request -> Reply.of(request.json().path("type").asText().equals(type) ? status : 200));
    }

    private void send(String... types) throws Exception {
        for (String type : types) {
            events++;
            gateway.stripe(
                    "shop", type.equals(PAID) ? gateway.payment("P" + events, 900) : """
                        {"id":"evt_%1$d","type":"%2$s","data":{"object":{"id":"sub_%1$d"}}}\
                        """.formatted(events, type));
            gateway.runUntilIdle();
        }
        gateway.advance(Duration.ofMinutes(1)).advance(Duration.ofMinutes(2));
    }

    private void useUpRetries() throws Exception {
        for (int i = 0; i < 4; i++) {
            gateway.advance(Duration.ofDays(7));
        }
        assertThat(gateway.get("/api/v1/tasks?status=pending").json().path("items"))
                .isEmpty();
        send();
    }

    private List<String> sent(String list, String field) {
        return gateway.receiver().requests("/alerts").stream()
                .flatMap(message -> message.json().path(list).valueStream())
                .filter(alert -> alert.path("subject").asText().startsWith("stripe"))
                .map(alert -> alert.path(field).asText())
                .toList();
    }

    private String open() {
        return gateway.get("/api/v1/alerts").body();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 500})
    @Tag("full")
    void isSentOnceAndEndsWhenItsAdviceIsFollowed(int status) throws Exception {
        refuse(TRIAL, status);
        send(TRIAL, TRIAL, PAID);
        assertThat(sent("alerts", "kind")).containsExactly("event-type-refused");
        assertThat(sent("alerts", "text").getFirst())
                .contains("始终拒绝", "!" + TRIAL)
                .doesNotContain("涉及资金");
        assertThat(gateway.stores().taskHealth().failingFor(Duration.ZERO)).isEmpty();
        assertThat(gateway.get("/").body()).contains("!" + TRIAL).doesNotContain("route-failing");

        gateway.restart().addNode();
        send(PAID, TRIAL);
        useUpRetries();
        assertThat(sent("resolved", "kind")).isEmpty();

        String setting =
                gateway.get("/api/v1/alerts").json().findPath("setting").asText();
        gateway.reload(
                config.replaceAll("    events: .*\n", "").replace("  stripe:\n", "  stripe:\n    " + setting + "\n"));
        int calls = gateway.receiver().requests("/hook").size();
        send(TRIAL, PAID);
        assertThat(gateway.receiver().requests("/hook")).hasSize(calls + 1);
        assertThat(sent("alerts", "kind")).containsExactly("event-type-refused");
        assertThat(sent("resolved", "kind")).containsExactly("event-type-refused");
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 500})
    @Tag("full")
    void anOutageBlamesNoType(int status) throws Exception {
        refuse("", status);
        send(PAID);
        gateway.receiver().respond("/hook", status);
        send(TRIAL, PAID);
        assertThat(open()).contains("route-failing");
        refuse("", status);
        send(PAID);
        assertThat(sent("alerts", "kind")).doesNotContain("event-type-refused");
    }

    @Test
    @Tag("full")
    void hidesNeitherALaterOutageNorItsFailedPayment() throws Exception {
        refuse(TRIAL, 400);
        send(TRIAL, PAID);
        gateway.receiver().respond("/hook", 400);
        send(PAID);
        send(TRIAL);
        assertThat(open()).contains("route-failing", "event-type-refused");
        useUpRetries();
        assertThat(open()).contains("task-failed");
    }

    @Test
    void aRefusalRightAfterASuccessIsNoOutageOfAnIdleRoute() throws Exception {
        gateway.receiver().respond("/hook", request -> Reply.of(request.body().contains("\"sub_2\"") ? 400 : 200));
        send(TRIAL, TRIAL);
        assertThat(open()).contains("delivery-failing");
        assertThat(sent("alerts", "kind")).doesNotContain("route-failing");

        gateway.receiver().respond("/hook", 400);
        send(TRIAL);
        assertThat(open()).contains("route-failing");
    }

    @Test
    void anErrorWithStatus200IsRetriedUntilTheShopAccepts() throws Exception {
        gateway.receiver().respond("/hook", _ -> Reply.json("{\"code\":501,\"data\":null,\"msg\":\"表不存在\"}"));
        send(PAID);
        assertThat(gateway.get("/api/v1/tasks?status=pending").body()).contains("reports error 501");

        gateway.receiver().respond("/hook", _ -> Reply.json("{\"code\":0,\"data\":500,\"msg\":\"\"}"));
        gateway.advance(Duration.ofHours(1));
        assertThat(gateway.get("/api/v1/tasks?status=success").json().path("items"))
                .hasSize(1);
    }

    @Test
    void endsForGoodOnceTheTypeIsAccepted() throws Exception {
        refuse(TRIAL, 400);
        send(TRIAL, PAID);
        assertThat(open()).contains("event-type-refused");
        refuse("", 400);
        send();
        refuse(TRIAL, 400);
        gateway.restart();
        send(TRIAL, PAID);
        assertThat(open()).contains("delivery-failing").doesNotContain("event-type-refused");
    }

    @Test
    @Tag("full")
    void refusedMoneyGetsAWarningAndIsReportedAgainWhenItFails() throws Exception {
        refuse(PAID, 400);
        send(PAID, TRIAL);
        assertThat(open()).contains("event-type-refused", "move money").doesNotContain("route-failing");
        assertThat(sent("alerts", "text")).anyMatch(text -> text.contains("涉及资金"));
        useUpRetries();
        assertThat(open()).contains("task-failed");
    }
}
