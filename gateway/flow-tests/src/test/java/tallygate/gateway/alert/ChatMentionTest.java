package tallygate.gateway.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.GuardedOutbound;
import tallygate.callback.outbound.InsideHosts;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.bootstrap.factory.AlertChannelFactory;
import tallygate.gateway.stepped.StubReceiver;

/** From the key {@code mention} to each chat service's request. */
class ChatMentionTest {
    private static final Alert CRITICAL = alert(Alert.Severity.CRITICAL);
    private static final String HOSTILE = "<!channel> <!subteam^S012AB3CD> <@U012AB3CD> @here x@all @_all @13800000000"
            + " <at user_id=\"all\">x</at>\n@所有人";
    /** Every service's mention has one of these characters, or is a list in the request. */
    private static final String ANY_MENTION = "[<@]|\"at\"|mentioned_";

    private final StubReceiver bot = new StubReceiver();

    ChatMentionTest() throws IOException {
        bot.respond("/bot", _ -> StubReceiver.Reply.json("{\"errcode\":0,\"code\":0}"));
    }

    @AfterEach
    void close() {
        bot.close();
    }

    private static Alert alert(Alert.Severity severity) {
        return new Alert(AlertKind.TASK_FAILED, "orders", severity, "A task has failed.", Map.of("biz_id", "order-7"));
    }

    private static AlertMessage message(List<Alert> raised, List<Alert> resolved) {
        return AlertMessage.of(raised, resolved, 0, Instant.EPOCH);
    }

    private List<JsonNode> send(ChatKind kind, String mention, AlertMessage message) throws InterruptedException {
        String yaml = """
            alerts:
              console-url: https://console.shop
              channels: [{ name: ops, kind: %s, url: "%s/bot"%s }]
            """.formatted(
                kind.name().toLowerCase(Locale.ROOT), bot.url(), mention.isEmpty() ? "" : ", mention: " + mention);
        var loaded = (Loading.Loaded) GatewayConfig.parse(yaml, Path.of("/"), Map.of());
        var outbound = GuardedOutbound.of(InsideHosts.NONE, ClientOptions.DEFAULT, System::nanoTime);
        int before = bot.requests("/bot").size();
        assertThat(AlertChannelFactory.channels(loaded.config().alerts(), outbound, Clock.systemUTC())
                        .getFirst()
                        .send(message))
                .isInstanceOf(AlertChannel.SendResult.Delivered.class);
        List<JsonNode> sent = bot.requests("/bot").stream()
                .skip(before)
                .map(StubReceiver.Request::json)
                .toList();
        assertThat(sent).isNotEmpty();
        return sent;
    }

    private JsonNode critical(ChatKind kind, String mention) throws InterruptedException {
        List<JsonNode> sent = send(kind, mention, message(List.of(CRITICAL), List.of()));
        assertThat(sent).singleElement().asString().contains("Tallygate CRITICAL", "order-7");
        return sent.getFirst();
    }

    @Test
    void slackGetsThemInFormattedText() throws InterruptedException {
        JsonNode body = critical(ChatKind.SLACK, "[U012AB3CD, SAZ94GDB8, all]");
        assertThat(body.path("text").asText()).startsWith("<@U012AB3CD> <!subteam^SAZ94GDB8> <!channel> \n");
        assertThat(body.path("mrkdwn").asBoolean()).isTrue();
    }

    @Test
    void dingTalkGetsThemInTheTextAndInAt() throws InterruptedException {
        JsonNode body = critical(ChatKind.DINGTALK, "[13800000000, manager42]");
        assertThat(body.at("/markdown/text").asText()).startsWith("@13800000000 @manager42 \n\n");
        assertThat(body.path("at"))
                .hasToString("{\"isAtAll\":false,\"atMobiles\":[\"13800000000\"],\"atUserIds\":[\"manager42\"]}");
        assertThat(critical(ChatKind.DINGTALK, "all").path("at"))
                .hasToString("{\"isAtAll\":true,\"atMobiles\":[],\"atUserIds\":[]}");
    }

    @Test
    void feishuGetsTags() throws InterruptedException {
        assertThat(critical(ChatKind.FEISHU, "[ou_7d8a, all]")
                        .at("/content/text")
                        .asText())
                .startsWith("<at user_id=\"ou_7d8a\">ou_7d8a</at> <at user_id=\"all\">all</at> \n");
    }

    @Test
    void weComGetsATextWithLists() throws InterruptedException {
        JsonNode body = critical(ChatKind.WECOM, "[all, zhangsan, 13800000000]");
        assertThat(body.fieldNames()).toIterable().containsExactly("msgtype", "text");
        assertThat(body.path("msgtype").asText()).isEqualTo("text");
        assertThat(body.at("/text/mentioned_list")).hasToString("[\"zhangsan\",\"@all\"]");
        assertThat(body.at("/text/mentioned_mobile_list")).hasToString("[\"13800000000\"]");
    }

    @ParameterizedTest
    @EnumSource
    void aMessageThatIsCutKeepsItsMention(ChatKind kind) throws InterruptedException {
        List<JsonNode> parts = send(kind, "all", message(Collections.nCopies(120, CRITICAL), List.of()));
        assertThat(parts).singleElement().asString().contains("order-7").containsPattern(ANY_MENTION);
        if (kind == ChatKind.WECOM) {
            assertThat(parts.getFirst().at("/text/content").asText().getBytes(StandardCharsets.UTF_8).length)
                    .isBetween(1, 2048);
        }
    }

    @ParameterizedTest
    @EnumSource
    void onlyARaisedCriticalAlertMentions(ChatKind kind) throws InterruptedException {
        for (Alert.Severity severity : Alert.Severity.values()) {
            String sent = send(kind, "all", message(List.of(alert(severity)), List.of(CRITICAL)))
                    .toString();
            if (severity == Alert.Severity.CRITICAL) {
                assertThat(sent).containsPattern(ANY_MENTION);
            } else {
                assertThat(sent).doesNotContainPattern(ANY_MENTION);
            }
        }
        assertThat(send(kind, "all", message(List.of(), List.of(CRITICAL))).toString())
                .contains("RESOLVED")
                .doesNotContainPattern(ANY_MENTION);
    }

    /** The whole request is checked, so the title and the links are too. */
    @ParameterizedTest
    @EnumSource
    void aSendersTextMentionsNobody(ChatKind kind) throws InterruptedException {
        Map<String, String> facts = Map.of(
                "biz_id",
                HOSTILE,
                "event_id",
                HOSTILE,
                "error",
                HOSTILE,
                "route",
                HOSTILE,
                "endpoint",
                HOSTILE,
                AlertWording.RECEIVER,
                HOSTILE,
                AlertWording.UNREPAIRED,
                HOSTILE);
        // A dead letter's subject is a request id, which the gateway makes.
        List<Alert> alerts = Stream.of(AlertKind.values())
                .map(each -> new Alert(
                        each,
                        each == AlertKind.SAGA_DEAD_LETTER ? "1:stock" : HOSTILE,
                        Alert.Severity.CRITICAL,
                        HOSTILE,
                        facts))
                .toList();
        for (Alert alert : alerts) {
            assertThat(send(kind, "", message(List.of(alert), List.of(alert))).toString())
                    .contains("所有人")
                    .doesNotContainPattern(ANY_MENTION);
        }
        assertThat(send(kind, "", message(List.of(), alerts)).toString()).doesNotContainPattern(ANY_MENTION);

        String plain = critical(kind, "all").toString();
        String hostile = send(kind, "all", message(alerts, List.of())).toString();
        assertThat(hostile.replaceAll("[^<@]", "")).isEqualTo(plain.replaceAll("[^<@]", ""));
    }
}
