package tallygate.blackbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.gateway.json.PlainJson;
import tallygate.project.InstalledPrograms;
import tallygate.project.Repository;
import tallygate.project.TestPorts;

/**
 * Runs the commands of move-in.md, with one server that imitates Stripe's API and a plugin that refuses a signature with 204. The service is
 * installed below a temporary root, and shell functions stand in for sudo, its user and systemd.
 */
@Tag("full")
class MoveInIT {
    private static final String SECRET = "whsec_shop0123456789";

    /** Stripe's side: {@code webhook SECRET ID TYPE OBJECT} signs as Stripe documents it. */
    private static final String HOST = """
        trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT
        FIRST_DAY=$(date -u -d yesterday +%F)
        root=$PWD
        mkdir -p etc/systemd/system
        sudo() { if [ "$1" = -u ]; then shift 2; fi; "$@"; }
        systemd-sysusers() { test -f "$1"; }
        install() { mkdir -p "${@:8}"; }
        chown() { ls -d "${@:3}"; }
        systemctl() {
          if [ $1 = disable ]; then kill $!; return; fi
          (cd / && exec $(sed -n "s|^ExecStart=||; T; s|/opt/|$root&|; s|/etc/|$root&|p" $root/etc/systemd/system/tallygate.service)) &
        }
        mariadb() { sed 's/DATABASE tallygate/DATABASE tallygate_moved/; s/ON tallygate/ON tallygate_moved/; s/.tallygate.@/moved@/' |
          command mariadb --no-defaults -h127.0.0.1 -P$DATABASE_PORT -uroot -proot
          sed -i "s|3306/tallygate|$DATABASE_PORT/tallygate_moved|; s|username: tallygate|username: moved|" tallygate.yaml; }
        webhook() {
          now=$(date +%s)
          body='{"id":"evt_'$2'","object":"event","livemode":true,"type":"'$3'","created":'$now',"data":{"object":'$4'}}'
          signature=$(printf %s "$now.$body" | openssl dgst -sha256 -hmac $1 -r | cut -d' ' -f1)
          curl -fsS --retry 20 --retry-delay 1 http://$TALLYGATE__SERVER__CALLBACKS__BIND/callbacks/stripe \
            -H "Stripe-Signature: t=$now,v1=$signature" -H 'Content-Type: application/json' -d "$body"
        }
        pay() {
          webhook $1 $2 payment_intent.succeeded '{"id":"pi_'$2'","object":"payment_intent","amount_received":'$3',"currency":"usd",\
        "status":"succeeded","metadata":{"order_id":"'$2'"}}'
        }
        booked() { until tallygate ledger export | grep -q $1; do sleep 1; done; }
        """;

    private static final String SWITCHED = """
        pay $STRIPE_SECRET B 5000
        webhook $STRIPE_SECRET r refund.created '{"id":"re_B","object":"refund","payment_intent":"pi_B","amount":1200,"currency":"usd","status":"succeeded"}'
        webhook $STRIPE_SECRET c charge.refunded '{"id":"ch_B","object":"charge","payment_intent":"pi_B","amount":5000,"amount_refunded":1200,"currency":"usd"}'
        booked re_B
        until tallygate deliveries list --status success | grep -q charge.refunded; do sleep 1; done
        """;

    /** Leaves an encrypted delivery waiting, which the service can send only with the first gateway's secrets. */
    private static final String BEFORE_INSTALL = """
        tallygate routes pause stripe --reason moving
        pay $STRIPE_SECRET C 700
        tar -c -C "$TARGET" --exclude=embedded --exclude=loadtest -f tallygate-x.tar.gz -I 'gzip -1' tallygate
        """;

    private static final String IN_PRODUCTION = """
        tallygate routes resume stripe --reason moved
        pay $STRIPE_SECRET D 900
        until [ $(tallygate deliveries list --status success | grep -c payment_intent.succeeded) = 3 ]; do sleep 1; done
        """;

    private final List<String> accepted = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    private void plugin(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        String signature = exchange.getRequestHeaders().getFirst("Stripe-Signature");
        boolean isGenuine;
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
            String signed = signature.substring(2, signature.indexOf(',')) + "." + body;
            isGenuine = signature.endsWith(HexFormat.of().formatHex(mac.doFinal(signed.getBytes(UTF_8))));
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
        if (isGenuine) {
            accepted.add(PlainJson.MAPPER.readTree(body).path("type").asText());
        }
        exchange.sendResponseHeaders(isGenuine ? 200 : 204, -1);
        exchange.close();
    }

    private static void stripeApi(HttpExchange exchange) throws IOException {
        String items = exchange.getRequestURI().getPath().equals("/v1/webhook_endpoints") ? """
            {"id":"we_1","object":"webhook_endpoint","status":"enabled","url":"https://shop.example/hook",
             "enabled_events":["payment_intent.succeeded","charge.refunded"]}
            """ : "";
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody()
                .write(("{\"object\":\"list\",\"has_more\":false,\"data\":[" + items + "]}").getBytes(UTF_8));
        exchange.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"paypal", "wechatpay-v2"})
    void theOtherProvidersCommandsLeaveNothingToReplace(String provider) throws Exception {
        String script = """
                DOMAIN=pay.example SHOP_URL=http://127.0.0.1:9/hook WECHAT_API_KEY=0123456789abcdef0123456789abcdef
                PAYPAL_WEBHOOK_ID=WH1 PAYPAL_CLIENT_ID=id PAYPAL_CLIENT_SECRET=secret0123456789
                mkdir -m 700 secrets
                echo http://127.0.0.1:9/alerts > secrets/alert-url
                """
                + Manual.block("move-in.md", "bash", "--provider " + provider)
                        .replace("--set client-id", "--set api-url=http://127.0.0.1:9 --set client-id")
                + "tallygate check-config --config tallygate.yaml";
        var builder = new ProcessBuilder("bash", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().put("PATH", RunningGateway.launcher().getParent() + ":" + System.getenv("PATH"));
        builder.environment().put("TALLYGATE_LANG", "en");

        Process shell = builder.start();
        String printed = new String(shell.getInputStream().readAllBytes(), UTF_8);

        assertThat(shell.waitFor()).as("%s", printed).isZero();
        assertThat(printed)
                .contains("https://pay.example/callbacks/" + provider)
                .doesNotContain("Replace", "warning");
    }

    @Test
    void theShopGetsItsOwnEventsAndTheLedgerAllOfThem() throws Exception {
        assumeTrue(InstalledPrograms.program(Path.of("/usr/bin/mariadb")).isPresent(), "mariadb is not installed");
        assumeTrue(InstalledPrograms.program(Path.of("/usr/bin/curl")).isPresent(), "curl is not installed");
        TestDatabase database = TestDatabases.embedded();
        RootSql.execute(database, "DROP DATABASE IF EXISTS tallygate_moved", "DROP USER IF EXISTS moved");
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/hook", this::plugin);
        server.createContext("/v1/", MoveInIT::stripeApi);
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        String management = "127.0.0.1:" + TestPorts.next();
        String handOver = Manual.block("move-in.md", "sh", "chown");
        String toProduction = BEFORE_INSTALL
                + Manual.block("go-live.md", "sh", "systemd-sysusers")
                + handOver
                + "rm -r secrets tallygate-data\n"
                + Manual.block("go-live.md", "sh", "systemctl enable")
                + IN_PRODUCTION;
        String page = String.join("", Manual.blocks("move-in.md", "sh"))
                .replace(handOver, toProduction.replaceAll("/(opt|etc|var)/", folder + "$0"))
                .replace("127.0.0.1:8081", management)
                .replace("--production", "--production --set api-url=" + url)
                .replace("tallygate ledger totals", "pay $SHADOW_SECRET A 1099; booked pi_A\ntallygate ledger totals")
                .replace("tallygate deliveries list --limit", SWITCHED + "tallygate deliveries list --limit");
        Path output = folder.resolve("output.txt");
        var builder = new ProcessBuilder("bash", "-ec", HOST + page)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment()
                .putAll(Map.ofEntries(
                        Map.entry("PATH", RunningGateway.launcher().getParent() + ":" + System.getenv("PATH")),
                        Map.entry(
                                "TARGET", Repository.distribution().getParent().toString()),
                        Map.entry("DOMAIN", "pay.example"),
                        Map.entry("ALERT_URL", url + "/alerts"),
                        Map.entry("SHOP_URL", url + "/hook"),
                        Map.entry("STRIPE_SECRET", SECRET),
                        Map.entry("STRIPE_API_KEY", "rk_live_0123456789"),
                        Map.entry("SHADOW_SECRET", "whsec_shadow0123456789"),
                        Map.entry("DATABASE_PORT", Integer.toString(database.port())),
                        Map.entry("TALLYGATE_LANG", "en"),
                        Map.entry("TALLYGATE_JAVA_OPTS", "-XX:TieredStopAtLevel=1"),
                        Map.entry("TALLYGATE__SERVER__WARM_UP", "0s"),
                        Map.entry("TALLYGATE__SERVER__DRAIN__DELAY", "0s"),
                        Map.entry("TALLYGATE__SERVER__CALLBACKS__BIND", "127.0.0.1:" + TestPorts.next()),
                        Map.entry("TALLYGATE__SERVER__MANAGEMENT__BIND", management)));
        Process shell = builder.start();
        try {
            boolean hasEnded = shell.waitFor(4, TimeUnit.MINUTES);
            String printed = Files.readString(output);
            assertThat(hasEnded && shell.exitValue() == 0).as("%s", printed).isTrue();
            assertThat(printed).contains("10.99", "The endpoint is https://shop.example/hook", "[passed] stripe");
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
            server.stop(0);
        }
        assertThat(accepted)
                .containsExactly(
                        "tallygate.check",
                        "payment_intent.succeeded",
                        "charge.refunded",
                        "payment_intent.succeeded",
                        "payment_intent.succeeded");
        assertThat(folder.resolve("gateway/tallygate-data")).doesNotExist();
        assertThat(folder.resolve("gateway/ledger.csv"))
                .content()
                .hasLineCount(5)
                .contains("paid:pi_B", "refunded:re_B", "paid:pi_C", "paid:pi_D");
    }
}
