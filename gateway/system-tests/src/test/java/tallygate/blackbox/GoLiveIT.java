package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.deploy.Deployment;
import tallygate.gateway.database.RootSql;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.database.TestDatabases.TestDatabase;
import tallygate.project.InstalledPrograms;
import tallygate.project.Repository;
import tallygate.project.TestPorts;

/** Runs go-live.md's commands for the service below a temporary root. Shell functions stand in for sudo and systemd. {@code .ci/docker} runs those for Compose. */
@Tag("full")
class GoLiveIT {
    private static final String HOST = """
        set -a
        trap 'kill $(cat pids) 2>/dev/null || true; wait' EXIT
        sudo() { if [ "$1" = -u ]; then shift 2; fi; "$@"; }
        systemd-sysusers() { test -f "$1"; }
        install() { mkdir -p "${@:8}"; }
        mariadb() { sed 's/DATABASE tallygate/DATABASE tallygate_live/; s/ON tallygate/ON tallygate_live/; s/.tallygate.@/live@/' |
          command mariadb --no-defaults -h127.0.0.1 -P$DATABASE_PORT -uroot -proot; }
        systemctl() {
          if [ "${@: -1}" = nginx ]; then
            /usr/sbin/nginx -p "$PWD" -e stderr -c "$PWD/nginx.conf" -g 'daemon off; master_process off; pid nginx.pid;' &
          else
            $(sed -n "s|^ExecStart=||; T; s|/opt/|$PWD&|; s|/etc/|$PWD&|p" etc/systemd/system/tallygate.service) &
          fi
          echo $! >> pids
        }
        mkdir -p etc/systemd/system etc/nginx/conf.d
        echo "events {} http { access_log off; client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t;
          scgi_temp_path t; include $PWD/etc/nginx/conf.d/*; }" > nginx.conf
        CHAIN=$PWD/chain.pem KEY=$PWD/key.pem
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -out $CHAIN -keyout $KEY 2>/dev/null
        tar -c -C "$TARGET" --exclude=embedded --exclude=loadtest -f tallygate-x.tar.gz -I 'gzip -1' tallygate
        DOMAIN=localhost STRIPE_API_KEY=rk_live_0123456789 STRIPE_SECRET=whsec_golive0123456789 ADYEN_HMAC_KEY=$(openssl rand -hex 32) REPORT=$PWD/report.csv
        at_a_terminal() {
          printf '%s\\n' not-a-url $SLACK_URL '' $STRIPE_SECRET $STRIPE_API_KEY $ADYEN_HMAC_KEY '' | SHELL=bash script -qec "$*" /dev/null
        }
        """;

    /** A payment of two days ago, sent through the proxy, signed as Stripe documents it, and its row in the report. */
    private static final String PAYMENT = """
        now=$(date +%s)
        paid=$((now - 2 * 86400))
        DAY=$(date -u -d @$paid +%F)
        body='{"id":"evt_1","object":"event","livemode":true,"type":"payment_intent.succeeded","created":'$paid',"data":{"object":{"id":"pi_1",\
        "object":"payment_intent","amount":1099,"amount_received":1099,"currency":"usd","status":"succeeded","metadata":{"order_id":"A-1"}}}}'
        signature=$(printf %s "$now.$body" | openssl dgst -sha256 -hmac $STRIPE_SECRET -r | cut -d' ' -f1)
        curl -fsS --retry 20 --retry-delay 1 --retry-all-errors --noproxy '*' --cacert $CHAIN https://localhost:$HTTPS_PORT/callbacks/stripe \
          -H "Stripe-Signature: t=$now,v1=$signature" -H 'Content-Type: application/json' -d "$body"
        curl -fsS --retry 60 --retry-delay 1 --retry-all-errors -o /dev/null "$RECEIVER_URL/delivered"
        printf '%s\\n' balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id \
          "txn_1,$(date -u -d @$paid '+%F %T'),usd,10.99,0.62,10.37,charge,ch_1,pi_1" > $REPORT
        tallygate reconcile import --account stripe --day $DAY $REPORT
        tallygate reconcile run --account stripe --day $DAY
        """;

    @TempDir
    private Path folder;

    /** The stub sees no signatures, so it recognises the deliveries of the receiver check by their keys. */
    private static int status(Receiver.Call call, Receiver receiver) {
        if (call.path().endsWith("/delivered")) {
            return receiver.calls().stream().anyMatch(other -> other.body().contains("evt_1")) ? 200 : 503;
        }
        String key = String.valueOf(call.key());
        return key.matches(".*-(forged|unsigned)") ? 401 : key.matches(".*-(unknown|empty)") ? 425 : 200;
    }

    @Test
    void leadsFromTheArchiveToAReconciledPayment() throws Exception {
        assumeTrue(InstalledPrograms.program(Path.of("/usr/sbin/nginx")).isPresent(), "nginx is not installed");
        assumeTrue(InstalledPrograms.program(Path.of("/usr/bin/mariadb")).isPresent(), "mariadb is not installed");
        TestDatabase server = TestDatabases.embedded();
        RootSql.execute(server, "DROP DATABASE IF EXISTS tallygate_live", "DROP USER IF EXISTS live");
        String https = Integer.toString(TestPorts.next());
        String callbacks = "127.0.0.1:" + TestPorts.next();
        String management = "127.0.0.1:" + TestPorts.next();
        String page = String.join("", Manual.blocks("go-live.md", "sh"))
                .replaceFirst("(?s).*?(?=sudo mkdir)", "")
                .replaceAll("/(opt|etc|var)/", folder + "$0")
                .replace("listen 443", "listen 127.0.0.1:" + https)
                .replace("127.0.0.1:8080", callbacks)
                .replace("127.0.0.1:8081", management)
                .replace("tallygate checklist", PAYMENT + "tallygate checklist")
                .replace("tallygate init", "at_a_terminal tallygate init --set api-url=$STUB_URL")
                .replace("--provider stripe", "--provider stripe --provider adyen --set capture=automatic")
                .replaceFirst("tallygate checklist.*", "$0 || true");
        try (var receiver = new Receiver()) {
            receiver.answerBy(call -> new Receiver.Reply(status(call, receiver), Map.of()));
            String url = "http://127.0.0.1:" + receiver.port();
            Deployment.Said said = Deployment.run(
                    folder,
                    Map.ofEntries(
                            Map.entry(
                                    "TARGET",
                                    Repository.distribution().getParent().toString()),
                            Map.entry("DATABASE_PORT", Integer.toString(server.port())),
                            Map.entry("HTTPS_PORT", https),
                            Map.entry("STUB_URL", url),
                            Map.entry("RECEIVER_URL", url + "/events"),
                            Map.entry("SLACK_URL", url + "/alerts"),
                            Map.entry("TALLYGATE_LANG", "en"),
                            Map.entry(
                                    "TALLYGATE__DATABASE__URL",
                                    "jdbc:mysql://127.0.0.1:" + server.port() + "/tallygate_live"),
                            Map.entry("TALLYGATE__DATABASE__USERNAME", "live"),
                            Map.entry("TALLYGATE__DATABASE__CONNECT_TIMEOUT", "30s"),
                            Map.entry("TALLYGATE__SERVER__WARM_UP", "0s"),
                            Map.entry("TALLYGATE__SERVER__DRAIN__DELAY", "0s"),
                            Map.entry("TALLYGATE__SERVER__CALLBACKS__BIND", callbacks),
                            Map.entry("TALLYGATE__SERVER__MANAGEMENT__BIND", management)),
                    List.of(
                            "bash",
                            "-e",
                            Files.writeString(folder.resolve("page.sh"), HOST + page)
                                    .toString()));

            assertThat(said.exit()).as(said.text()).isZero();
            assertThat(said.text())
                    .contains(": complete, 1 matched", "\n  COMPLETE\n", "[passed] live-keys", "[not applicable] ");
            assertThat(said.text().lines().filter(line -> line.startsWith("[failed]")))
                    .as(said.text())
                    .map(line -> line.substring(0, line.indexOf(':')))
                    .containsExactly("[failed] reconciliation");
            assertThat(said.text())
                    .contains(
                            "uploads a file: adyen.",
                            "[passed] receiver-path",
                            "Enter it again",
                            "[passed] test-alerts");
        }
    }
}
