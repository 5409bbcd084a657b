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
import tallygate.project.TestPorts;

/** Assembles the receiver as checkout.md says, and runs it behind a gateway with the configuration that {@code init} writes. */
@Tag("full")
class CheckoutIT {
    private static final String SET_UP = """
        trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT
        sleep() { if [ $SECONDS -gt 240 ]; then cat receiver.log; exit 1; fi; command sleep "$1"; }
        sudo() { mariadb --no-defaults -h127.0.0.1 -P$DATABASE_PORT -uroot -proot -N checkout_shop "${@:4}"; }
        sudo mariadb -N shop < tables.sql
        tallygate init --provider stripe --forward-to http://127.0.0.1:9000/
        sed -i '/^  stripe:$/r route-setting' tallygate.yaml
        """;

    /** {@code session ORDER TYPE PAYMENT_STATUS AMOUNT} sends a Session, signed as Stripe documents it. */
    private static final String OTHER_CASES = """
        session() {
          now=$(date +%s) intent='"pi_'$1'"'
          if [ $4 = 0 ]; then intent=null; fi
          body='{"id":"evt_'$1$2'","object":"event","livemode":false,"type":"checkout.session.'$2'","created":'$now',"data":{"object":{\
        "id":"cs_'$1'","object":"checkout.session","mode":"payment","status":"complete","payment_status":"'$3'","amount_total":'$4',\
        "currency":"usd","payment_intent":'$intent',"client_reference_id":"'$1'","customer_details":{"email":"'$1'@example.com"}}}}'
          signature=$(printf %s "$now.$body" | openssl dgst -sha256 -hmac "$(cat secrets/stripe.secrets)" -r | cut -d' ' -f1)
          curl -fsS --retry 20 --retry-delay 1 http://$TALLYGATE__SERVER__CALLBACKS__BIND/callbacks/stripe \
            -H "Stripe-Signature: t=$now,v1=$signature" -H 'Content-Type: application/json' -d "$body"
        }
        delivered() { until [ $(tallygate deliveries list --status delivered | grep -c checkout.session) = $1 ]; do sleep 1; done; }
        shop "INSERT INTO orders (order_no, total_minor, currency) VALUES
          ('debit', 5000, 'USD'), ('free', 0, 'USD'), ('repeat', 5000, 'USD'), ('short', 5000, 'USD'), ('unpaid', 5000, 'USD')"
        session debit completed unpaid 5000
        session debit async_payment_succeeded paid 5000
        session free completed no_payment_required 0
        session repeat completed paid 5000
        session short completed paid 4000
        session unpaid completed unpaid 5000
        delivered 7
        shop "UPDATE shipments SET state = 'shipped' WHERE order_no = 'repeat'"
        tallygate deliveries resend repeat --reason test
        delivered 7
        shop "SELECT CONCAT_WS(' ', order_no, paid_minor, state, email) FROM orders LEFT JOIN shipments USING (order_no)" > orders.txt
        """;

    @TempDir
    private Path folder;

    @Test
    void fulfilsAndBooksEachPaidSessionOnce() throws Exception {
        for (String program : List.of("php", "curl", "mariadb")) {
            assumeTrue(
                    InstalledPrograms.program(Path.of("/usr/bin", program)).isPresent(), program + " is not installed");
        }
        TestDatabase server = TestDatabases.embedded();
        RootSql.execute(server, "DROP DATABASE IF EXISTS checkout_shop", "CREATE DATABASE checkout_shop");
        writeFilesFromTheManual();
        String management = "127.0.0.1:" + TestPorts.next();
        String script = (SET_UP + Manual.block("checkout.md", "sh", "tallygate sign") + OTHER_CASES)
                .replace("127.0.0.1:9000", "127.0.0.1:" + TestPorts.next())
                .replace("127.0.0.1:8081", management);

        Deployment.Said said = Deployment.run(
                folder,
                Map.ofEntries(
                        Map.entry("PATH", RunningGateway.launcher().getParent() + ":" + System.getenv("PATH")),
                        Map.entry("DATABASE_PORT", Integer.toString(server.port())),
                        Map.entry("DB_DSN", "mysql:host=127.0.0.1;dbname=checkout_shop;port=" + server.port()),
                        Map.entry("DB_USER", "root"),
                        Map.entry("DB_PASSWORD", "root"),
                        Map.entry("TALLYGATE_LANG", "en"),
                        Map.entry("TALLYGATE_JAVA_OPTS", "-XX:TieredStopAtLevel=1"),
                        Map.entry("TALLYGATE__SERVER__WARM_UP", "0s"),
                        Map.entry("TALLYGATE__SERVER__DRAIN__DELAY", "0s"),
                        Map.entry("TALLYGATE__SERVER__CALLBACKS__BIND", "127.0.0.1:" + TestPorts.next()),
                        Map.entry("TALLYGATE__SERVER__MANAGEMENT__BIND", management)),
                List.of("bash", "-ec", script));

        assertThat(said.exit()).as("%s", said.text()).isZero();
        assertThat(Files.readAllLines(folder.resolve("orders.txt")))
                .containsExactlyInAnyOrder(
                        "A-1002 5000 ready",
                        "debit 5000 ready debit@example.com",
                        "free 0 ready free@example.com",
                        "repeat 5000 shipped repeat@example.com",
                        "short 4000 check-amount short@example.com",
                        "unpaid 0");
        assertThat(folder.resolve("receiver.log"))
                .content()
                .as("the receiver responds with 200 only to a repeat")
                .contains("status 200")
                .doesNotContain("Warning");
    }

    private void writeFilesFromTheManual() throws Exception {
        Files.writeString(
                folder.resolve("tables.sql"),
                Manual.block("receiver.md", "sql", "orders") + Manual.block("checkout.md", "sql", "shipments"));
        Files.writeString(
                folder.resolve("receiver.php"),
                Manual.block("receiver.md", "php", "<?php")
                        .replace("http_response_code(", "error_log(\"status $status\"); http_response_code(")
                        .replace("$delta = ", Manual.block("checkout.md", "php", "fulfil") + "$delta = "));
        Files.writeString(
                folder.resolve("route-setting"),
                Manual.block("checkout.md", "yaml", "effects").replace("routes:\n  stripe:\n", ""));
    }
}
