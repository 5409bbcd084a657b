package tallygate.gateway.stepped.movein;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.blackbox.Manual;
import tallygate.gateway.cli.TestCommands;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.gateway.stepped.StubReceiver;
import tallygate.gateway.stepped.movein.Provider.Order;
import tallygate.gateway.stepped.movein.Provider.Webhook;

/** Follows move-in.md for a shop that has one notify URL, with a suffix for each channel. */
@Tag("slow")
class JavaShopExampleTest {
    private static final String NOTIFY = "/admin-api/pay/notify";

    private final WechatPay wechat = new WechatPay();
    private final Alipay alipay = new Alipay(Alipay.Product.WEB);

    @TempDir
    Path folder;

    @Test
    void eachChannelsNotificationsReachItsOwnUrl() throws Exception {
        try (var shop = new StubReceiver()) {
            shop.respond("/", 404);
            shop.respond(NOTIFY, _ -> alipay.response(true));
            Path file = runCommands(shop.url());
            String yaml = withSecondAlipayChannel(withPaths(Files.readString(file)));
            Files.writeString(file, yaml);

            TestCommands.Result checked = TestCommands.run("check-config", file.toString());
            assertThat(checked.exit()).as("%s%s", checked.out(), checked.err()).isZero();
            assertThat((checked.out() + checked.err()).lines().filter(line -> line.contains("warning")))
                    .singleElement()
                    .asString()
                    .contains("wechatpay-java and WxJava do not, and need no key");
            assertThat(yaml).contains("format: wechat }", "format: alipay }");

            try (var gateway = new SteppedGateway(
                    folder, yaml.substring(yaml.indexOf("\nendpoints:"), yaml.indexOf("\nalerts:")))) {
                List<Order> orders = new ArrayList<>();
                for (int number = 0; number < 4; number++) {
                    orders.add(new Order(number, 8000, gateway.now()));
                }
                assertForwarded(gateway, shop, "/order/7", wechat.pay(orders.get(0), gateway.now()));
                assertForwarded(gateway, shop, "/refund/7", wechat.refund(orders.get(0), 500, gateway.now()));
                // The id only begins like that of the Alipay channel.
                assertForwarded(gateway, shop, "/order/91", wechat.pay(orders.get(1), gateway.now()));
                assertForwarded(gateway, shop, "/order/9", alipay.pay(orders.get(2), gateway.now()));
                assertForwarded(gateway, shop, "/order/10", alipay.pay(orders.get(3), gateway.now()));

                assertThat(gateway.get("/api/v1/tasks?status=success").json().path("items"))
                        .extracting(task -> task.path("source").asText())
                        .containsExactlyInAnyOrder("wechatpay-v3", "wechatpay-v3", "wechatpay-v3", "alipay", "alipay");
            }
        }
    }

    /** Runs {@code init} in this JVM, and the lines around it in a shell. The server also stands for the APIs. */
    private Path runCommands(String server) throws Exception {
        Path keys = Files.createDirectory(folder.resolve("keys"));
        Files.createDirectory(folder.resolve("secrets"));
        Files.writeString(folder.resolve("secrets/alert-url"), server + "/alerts");
        Files.writeString(keys.resolve("pub_key.pem"), wechat.keys().get("public-keys"));
        Files.writeString(keys.resolve("apiclient_key.pem"), wechat.keys().get("merchant-private-key"));
        Files.writeString(keys.resolve("alipay_public_key.txt"), alipay.keys().get("public-key"));
        Files.writeString(keys.resolve("app_private_key.txt"), alipay.keys().get("app-private-key"));
        String block = Manual.block("move-in.md", "bash", "--provider wechatpay-v3");
        Path file = folder.resolve("tallygate.yaml");

        List<String> words = new ArrayList<>(bash("tallygate() { printf '%s\\n' \"$@\"; }\n" + block, server)
                .lines()
                .toList());
        words.addAll(List.of("--set=api-url=" + server, "--config=" + file));
        TestCommands.Result written = TestCommands.run(words.toArray(String[]::new));
        assertThat(written.exit()).as(written.err()).isZero();
        return file;
    }

    private String bash(String script, String server) throws Exception {
        var builder = new ProcessBuilder("bash", "-euc", script)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment()
                .putAll(Map.of(
                        "DOMAIN", "pay.example",
                        "SHOP_URL", server + NOTIFY,
                        "KEYS", "keys",
                        "WECHAT_MCHID", wechat.keys().get("merchant-id"),
                        "WECHAT_API_V3_KEY", wechat.keys().get("api-v3-key"),
                        "WECHAT_SERIAL", wechat.keys().get("merchant-serial"),
                        "WECHAT_PUB_KEY_ID", WechatPay.KEY_ID,
                        "ALIPAY_PID", alipay.keys().get("merchant-id"),
                        "ALIPAY_APP_ID", alipay.keys().get("app-id")));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private static String withPaths(String yaml) {
        String edited = yaml;
        for (MatchResult endpoint : Pattern.compile("(  - name: .*\n)    path: .*\n")
                .matcher(Manual.block("move-in.md", "yaml", "path:"))
                .results()
                .toList()) {
            edited = edited.replace(endpoint.group(1), endpoint.group());
        }
        return edited;
    }

    private static String withSecondAlipayChannel(String yaml) {
        String endpoint = yaml.substring(yaml.indexOf("  - name: alipay\n"), yaml.indexOf("\nroutes:"));
        String route = yaml.substring(yaml.indexOf("  alipay:\n"), yaml.indexOf("\nstatements:"));
        String secondEndpoint = endpoint.replace("name: alipay", "name: alipay-wap\n    account: alipay")
                .replace("route: alipay", "route: alipay-wap");
        String secondRoute = route.replace("  alipay:", "  alipay-wap:");
        return yaml.replace(endpoint, endpoint + secondEndpoint.replace("/order/9", "/order/10"))
                .replace(route, route + secondRoute.replace("/order/9", "/order/10"));
    }

    private static void assertForwarded(SteppedGateway gateway, StubReceiver shop, String suffix, List<Webhook> sent) {
        Webhook webhook = sent.getFirst();
        SteppedGateway.Response response = gateway.webhook(
                NOTIFY + suffix, webhook.headers(), webhook.body().getBytes(UTF_8));
        assertThat(response.status()).as("%s: %s", suffix, response.body()).isEqualTo(200);
        gateway.runUntilIdle();
        assertThat(shop.requests(NOTIFY))
                .filteredOn(webhook::isForwardedAs)
                .extracting(StubReceiver.Request::target)
                .containsExactly(NOTIFY + suffix);
    }
}
