package tallygate.gateway.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.icegreen.greenmail.junit5.GreenMailExtension;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetupTest;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tallygate.callback.outbound.ClientOptions;
import tallygate.callback.outbound.GuardedOutbound;
import tallygate.callback.outbound.InsideHosts;
import tallygate.config.text.Language;
import tallygate.gateway.http.ExpectedSignature;

/** Each channel's request format and success condition. */
class AlertChannelsTest {
    private static final Instant NOW = Instant.ofEpochMilli(1_780_000_000_123L);
    private static final Alert ALERT = new Alert(
            "task-failed",
            "orders",
            Alert.Severity.CRITICAL,
            "A task has failed and waits for a person.",
            Map.of("biz_id", "order-7", "event_id", "evt_1", "error", "HTTP 422", "task", "915343"));
    private static final AlertMessage MESSAGE = AlertMessage.of(List.of(ALERT), List.of(), 2, NOW);

    @RegisterExtension
    static final GreenMailExtension MAIL = new GreenMailExtension(ServerSetupTest.SMTP.dynamicPort());

    private final BlockingQueue<Got> got = new LinkedBlockingQueue<>();
    private HttpServer server;
    private String redirect = "";
    private String response = "{\"errcode\":0,\"code\":0}";

    private record Got(URI uri, Map<String, List<String>> headers, String body) {
        JsonNode json() throws Exception {
            return new ObjectMapper().readTree(body);
        }
    }

    @BeforeEach
    void serve() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            got.add(new Got(exchange.getRequestURI(), Map.copyOf(exchange.getRequestHeaders()), body));
            byte[] bytes = response.getBytes(StandardCharsets.UTF_8);
            if (!redirect.isEmpty()) {
                exchange.getResponseHeaders().set("Location", redirect);
            }
            exchange.sendResponseHeaders(redirect.isEmpty() ? 200 : 307, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private AlertChannel channel(Optional<ChatKind> kind, String secret) {
        return channel(kind, secret, InstantSource.fixed(NOW));
    }

    private AlertChannel channel(Optional<ChatKind> kind, String secret, InstantSource clock) {
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/robot?access_token=t0k");
        return new HttpAlertChannel(
                new HttpAlertChannel.Settings("ops", Alert.Severity.NOTICE, url, secret, List.of()),
                kind,
                new AlertText(
                        "node-1", Optional.of(URI.create("https://console.shop")), Language.ENGLISH, ZoneOffset.UTC),
                GuardedOutbound.of(InsideHosts.NONE, ClientOptions.DEFAULT, System::nanoTime),
                clock);
    }

    @Test
    void theTextHasTheBusinessContextAndALink() {
        String text = new AlertText(
                        "node-1", Optional.of(URI.create("https://console.shop/")), Language.ENGLISH, ZoneOffset.UTC)
                .body(MESSAGE);
        assertThat(text)
                .contains("CRITICAL", "task-failed", "Newest order: order-7", "Event: evt_1", "Cause: HTTP 422")
                .contains("https://console.shop/tasks/915343", "and 2 more", "node-1");
        assertThat(new AlertText("node-1", Optional.empty(), Language.CHINESE, ZoneOffset.UTC).body(MESSAGE))
                .contains("严重", "另有 2 条");
    }

    @Test
    void anAlertLinksToThePageWhereItIsDealtWith() {
        var text =
                new AlertText("n", Optional.of(URI.create("https://console.shop/")), Language.ENGLISH, ZoneOffset.UTC);
        assertThat(text.link(new Alert("backlog-age", "a b", Alert.Severity.WARNING, "", Map.of("route", "a b"))))
                .contains(URI.create("https://console.shop/lanes/a%20b"));
        assertThat(text.link(new Alert("later-kind", "x", Alert.Severity.WARNING, "", Map.of())))
                .contains(URI.create("https://console.shop/alerts"));
    }

    @Test
    void slackGetsOneText() throws Exception {
        response = "ok";
        assertThat(channel(Optional.of(ChatKind.SLACK), "").send(MESSAGE))
                .isInstanceOf(AlertChannel.SendResult.Delivered.class);
        assertThat(got.take().json().path("text").asText()).contains("order-7");
    }

    @Test
    void dingTalkIsSignedInItsUrl() throws Exception {
        assertThat(channel(Optional.of(ChatKind.DINGTALK), "SEC1").send(MESSAGE))
                .isInstanceOf(AlertChannel.SendResult.Delivered.class);
        Got message = got.take();
        // printf '1780000000123\nSEC1' | openssl dgst -sha256 -hmac SEC1 -binary | base64
        assertThat(message.uri().getRawQuery())
                .isEqualTo(
                        "access_token=t0k&timestamp=1780000000123&sign=V3kPCXDSGAVF2OBsKDbQLpzUdbIZJL3SS4%2F0BZ5DyPA%3D");
        assertThat(message.json().path("markdown").path("text").asText()).contains("order-7");
    }

    @Test
    void feishuIsSignedInItsBody() throws Exception {
        assertThat(channel(Optional.of(ChatKind.FEISHU), "SEC1").send(MESSAGE))
                .isInstanceOf(AlertChannel.SendResult.Delivered.class);
        JsonNode body = got.take().json();
        assertThat(body.path("timestamp").asText()).isEqualTo("1780000000");
        // printf '' | openssl dgst -sha256 -hmac $'1780000000\nSEC1' -binary | base64
        assertThat(body.path("sign").asText()).isEqualTo("08Wl5Fy0tTB6O+8bcrPBQXV4Wt8XATrpJ1Vs4feDqcs=");
        assertThat(body.path("content").path("text").asText()).contains("order-7");
    }

    @ParameterizedTest
    @EnumSource(ChatKind.class)
    void aCrowdOfIncidentsArrivesOnceInWholeMessages(ChatKind kind) throws Exception {
        long[] nanos = {0};
        var alerts = new AlertManager(
                new LoggedAlerts(), () -> NOW.plusNanos(nanos[0]), () -> nanos[0], new SimpleMeterRegistry());
        alerts.channels(List.of(channel(Optional.of(kind), "")), AlertIntervals.STANDARD);
        for (int i = 10; i < 30; i++) {
            alerts.raise(new Alert(
                    "custom-" + i, "s", Alert.Severity.CRITICAL, "故障".repeat(140), Map.of("biz_id", "order-" + i)));
        }
        for (int round = 0; round < 30; round++) {
            nanos[0] += Duration.ofSeconds(5).toNanos();
            alerts.round();
        }

        assertThat(got).hasSizeGreaterThan(1).allSatisfy(request -> {
            assertThat(request.body().getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(20_000);
            assertThat(request.body().replaceFirst("\"title\":\"[^\"]*\"", "")).contains("Tallygate", "node-1");
        });
        for (int i = 10; i < 30; i++) {
            String order = "order-" + i;
            assertThat(got)
                    .as(order)
                    .filteredOn(request -> request.body().contains(order))
                    .hasSize(1);
        }
    }

    @Test
    void oneIncidentThatIsTooLongIsCutBetweenCharacters() throws Exception {
        var alert = new Alert("custom", "s", Alert.Severity.WARNING, "订单😀".repeat(1_000), Map.of());

        channel(Optional.of(ChatKind.WECOM), "").send(AlertMessage.of(List.of(alert), List.of(), 0, NOW));

        assertThat(got).hasSize(1);
        String text = got.take().json().at("/markdown/content").asText();
        assertThat(text).contains("Tallygate", "订单😀").matches(StandardCharsets.UTF_8.newEncoder()::canEncode);
        assertThat(text.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(4096);
    }

    @Test
    void aWebhooksRetryKeepsItsIdAndAReminderGetsAnother() throws Exception {
        long[] nanos = {0};
        InstantSource clock = () -> NOW.plusNanos(nanos[0]);
        var alerts = new AlertManager(new LoggedAlerts(), clock, () -> nanos[0], new SimpleMeterRegistry());
        alerts.channels(
                List.of(channel(Optional.empty(), "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA", clock)),
                AlertIntervals.STANDARD);
        redirect = "/elsewhere";
        for (Duration step : List.of(Duration.ofSeconds(20), Duration.ofSeconds(20), Duration.ofHours(5))) {
            alerts.raise(ALERT);
            nanos[0] += step.toNanos();
            alerts.raise(ALERT);
            alerts.round();
            redirect = "";
        }

        List<String> ids = got.stream()
                .map(request -> new Headers(request.headers()).getFirst("webhook-id"))
                .toList();
        assertThat(ids).hasSize(3);
        assertThat(ids.get(1)).isEqualTo(ids.get(0)).isNotEqualTo(ids.get(2));
    }

    private static AlertChannel mail(int port, String from, String... to) {
        return new MailAlertChannel(
                new MailAlertChannel.Settings(
                        "mail",
                        Alert.Severity.NOTICE,
                        URI.create("smtp://127.0.0.1:" + port),
                        from,
                        List.of(to),
                        false),
                new AlertText("node-1", Optional.empty(), Language.ENGLISH, ZoneOffset.UTC),
                InstantSource.fixed(NOW));
    }

    @Test
    void namesInAddressesAreSentAsEncodedWords() throws Exception {
        mail(MAIL.getSmtp().getPort(), "支付网关 <gateway@shop.example>", "Jürgen <ops@shop.example>")
                .send(MESSAGE);

        var mail = MAIL.getReceivedMessages()[0];
        assertThat(mail.getHeader("From", "")).isEqualTo("=?UTF-8?B?5pSv5LuY572R5YWz?= <gateway@shop.example>");
        assertThat(mail.getHeader("To", "")).isEqualTo("=?UTF-8?Q?J=C3=BCrgen?= <ops@shop.example>");
    }

    @Test
    void aRecipientWhoIsDeferredIsTriedAgainAlone() throws Exception {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            socket.setSoTimeout(30_000);
            Future<List<List<String>>> sessions =
                    threads.submit(() -> List.of(smtpSession(socket, "8BITMIME"), smtpSession(socket, "8BITMIME")));
            AlertChannel channel =
                    mail(socket.getLocalPort(), "gateway@shop.example", "archive@shop.example", "busy@shop.example");

            for (int attempt = 0; attempt < 2; attempt++) {
                assertThat(channel.send(MESSAGE).toString())
                        .contains("Failed", "451")
                        .doesNotContain("busy@");
            }

            assertThat(sessions.get().getFirst()).contains("RCPT TO:<archive@shop.example>", "DATA");
            assertThat(sessions.get().getLast())
                    .filteredOn(command -> command.startsWith("RCPT"))
                    .containsExactly("RCPT TO:<busy@shop.example>");
        }
    }

    @Test
    void smtpsStartsTlsWithTheConfiguredServer() throws Exception {
        try (var mailServer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            mailServer.setSoTimeout(30_000);
            var firstByte = threads.submit(() -> {
                try (Socket client = mailServer.accept()) {
                    return client.getInputStream().read();
                }
            });
            var terms = new MailAlertChannel.Settings(
                    "mail",
                    Alert.Severity.NOTICE,
                    URI.create("smtps://user:p%40ss@127.0.0.1:" + mailServer.getLocalPort()),
                    "a@b.example",
                    List.of("c@d.example"),
                    false);

            new MailAlertChannel(
                            terms,
                            new AlertText("n", Optional.empty(), Language.ENGLISH, ZoneOffset.UTC),
                            InstantSource.fixed(NOW))
                    .send(MESSAGE);

            assertThat(firstByte.get()).as("a TLS handshake record").isEqualTo(22);
        }
    }

    @Test
    void aWebhookGetsDataAndASignature() throws Exception {
        String secret = "whsec_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
        assertThat(channel(Optional.empty(), secret).send(MESSAGE))
                .isInstanceOf(AlertChannel.SendResult.Delivered.class);
        Got message = got.take();
        var headers = new Headers(message.headers());
        assertThat(headers.getFirst("webhook-timestamp")).isEqualTo("1780000000");
        assertThat(headers.getFirst("webhook-signature"))
                .isEqualTo(ExpectedSignature.of(secret, headers::getFirst, message.body()));
        JsonNode alert = message.json().path("alerts").path(0);
        assertThat(alert.path("facts").path("biz_id").asText()).isEqualTo("order-7");
        assertThat(alert.path("link").asText()).isEqualTo("https://console.shop/tasks/915343");
    }

    @ParameterizedTest
    @CsvSource({"DINGTALK, errcode", "FEISHU, code", "WECOM, errcode"})
    void a200WithAnErrorCodeIsNoSuccess(ChatKind kind, String field) throws Exception {
        response = "{\"" + field + "\":300001}";
        assertThat(channel(Optional.of(kind), "").send(MESSAGE))
                .isInstanceOfSatisfying(
                        AlertChannel.SendResult.Failed.class,
                        failed -> assertThat(failed.why()).hasToString("HTTP 200, " + field + " 300001"));
    }

    /** Following redirects would allow SSRF. */
    @Test
    @Tag("T-08")
    void aRedirectIsNoSuccessAndIsNotFollowed() throws Exception {
        HttpServer inside = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        AtomicInteger calls = new AtomicInteger();
        inside.createContext("/", exchange -> {
            calls.incrementAndGet();
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        inside.start();
        try {
            redirect = "http://127.0.0.1:" + inside.getAddress().getPort() + "/latest";
            for (Optional<ChatKind> kind : List.of(Optional.of(ChatKind.SLACK), Optional.<ChatKind>empty())) {
                assertThat(channel(kind, "").send(MESSAGE)).isInstanceOf(AlertChannel.SendResult.Failed.class);
                assertThat(got.take().uri().getPath()).isEqualTo("/robot");
            }
            assertThat(calls).hasValue(0);
        } finally {
            inside.stop(0);
        }
    }

    @Test
    @Tag("T-23")
    void aFailureNamesNoToken() throws Exception {
        server.stop(0);
        AlertChannel.SendResult sent = channel(Optional.of(ChatKind.SLACK), "").send(MESSAGE);
        assertThat(sent).isInstanceOf(AlertChannel.SendResult.Failed.class);
        assertThat(sent.toString()).doesNotContain("t0k");
    }

    @Test
    void mailReachesItsReaders() throws Exception {
        URI mailServer = URI.create("smtp://127.0.0.1:" + MAIL.getSmtp().getPort());
        var terms = new MailAlertChannel.Settings(
                "mail",
                Alert.Severity.NOTICE,
                mailServer,
                "tallygate@shop.example",
                List.of("ops@shop.example"),
                false);
        var channel = new MailAlertChannel(
                terms,
                new AlertText("node-1", Optional.empty(), Language.CHINESE, ZoneOffset.UTC),
                InstantSource.fixed(NOW));
        assertThat(channel.send(MESSAGE)).isInstanceOf(AlertChannel.SendResult.Delivered.class);
        var mail = MAIL.getReceivedMessages()[0];
        assertThat(mail.getSubject()).contains("严重");
        assertThat(GreenMailUtil.getBody(mail)).isNotEmpty();
        assertThat(mail.getContent().toString()).contains("order-7");
    }

    @Test
    void aPasswordIsNeverSentWithoutTls() {
        URI mailServer =
                URI.create("smtp://user:s3cret@127.0.0.1:" + MAIL.getSmtp().getPort());
        var terms = new MailAlertChannel.Settings(
                "mail", Alert.Severity.NOTICE, mailServer, "a@b.example", List.of("c@d.example"), false);
        var sent = new MailAlertChannel(
                        terms,
                        new AlertText("n", Optional.empty(), Language.ENGLISH, ZoneOffset.UTC),
                        InstantSource.fixed(NOW))
                .send(MESSAGE);
        assertThat(sent).isInstanceOf(AlertChannel.SendResult.Failed.class);
        assertThat(sent.toString()).doesNotContain("s3cret");
        assertThat(MAIL.getReceivedMessages()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(ChatKind.class)
    void anOrderNumberNeverBecomesMarkup(ChatKind kind) throws Exception {
        String order = "<!channel> <at user_id=\"all\"> [open](https://shop.example/x)";
        var alert = new Alert(
                "task-failed",
                order,
                Alert.Severity.CRITICAL,
                "Order " + order,
                Map.of("biz_id", order, "event_id", "evt_1"));

        channel(Optional.of(kind), "").send(AlertMessage.of(List.of(alert), List.of(alert), 0, NOW));

        String sent = got.take().body();
        assertThat(sent).doesNotContain("<", ">").contains("Event: evt_1");
        assertThat(sent).contains(kind == ChatKind.SLACK ? "&lt;!channel&gt;" : "［open］(");
    }

    /** Speaks enough SMTP to reject one recipient, and records the commands. */
    private static List<String> smtpSession(ServerSocket socket, String capability) throws IOException {
        List<String> commands = new ArrayList<>();
        try (Socket client = socket.accept()) {
            var in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            var out = new PrintStream(client.getOutputStream(), true, StandardCharsets.UTF_8);
            out.print("220 mail\r\n");
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                commands.add(line);
                if (line.equals("STARTTLS")) {
                    out.print("454 4.7.0 TLS not available\r\n");
                    break;
                }
                if (line.equals("DATA")) {
                    out.print("354 go on\r\n");
                    commands.addAll(
                            in.lines().takeWhile(text -> !text.equals(".")).toList());
                }
                out.print(
                        line.startsWith("EHLO")
                                ? "250-mail\r\n250 " + capability + "\r\n"
                                : line.contains("former@")
                                        ? "550 no such mailbox\r\n"
                                        : line.contains("busy@") ? "451 try later\r\n" : "250 ok\r\n");
            }
        }
        return commands;
    }

    @ParameterizedTest
    @CsvSource({
        "8BITMIME, '', false, 1, true",
        "STARTTLS, '', false, 2, true",
        "8BITMIME, '', true, 1, false",
        "STARTTLS, '', true, 1, false",
        "STARTTLS, user:password@, false, 1, false",
        "8BITMIME, user:password@, false, 1, false"
    })
    void mailReachesTheRemainingRecipientsAndGoesInPlainTextOnlyWhereTlsIsOptional(
            String capability, String login, boolean requiresTls, int sessions, boolean isSent) throws Exception {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<List<String>> session = threads.submit(() -> {
                List<String> commands = new ArrayList<>();
                for (int i = 0; i < sessions; i++) {
                    commands.addAll(smtpSession(socket, capability));
                }
                return commands;
            });
            var terms = new MailAlertChannel.Settings(
                    "mail",
                    Alert.Severity.NOTICE,
                    URI.create("smtp://" + login + "127.0.0.1:" + socket.getLocalPort()),
                    "gateway@shop.example",
                    List.of("former@shop.example", "oncall@shop.example"),
                    requiresTls);

            var result = new MailAlertChannel(
                            terms,
                            new AlertText("node-1", Optional.empty(), Language.ENGLISH, ZoneOffset.UTC),
                            InstantSource.fixed(NOW))
                    .send(MESSAGE);

            assertThat(result instanceof AlertChannel.SendResult.Delivered).isEqualTo(isSent);
            assertThat(session.get().contains("STARTTLS")).isEqualTo(capability.equals("STARTTLS"));
            assertThat(session.get().contains("DATA")).isEqualTo(isSent);
        }
    }
}
