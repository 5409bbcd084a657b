package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.payment.store.LedgerDifferences;
import tallygate.gateway.stepped.SteppedGateway.CommandResult;

/** {@code ledger verify} finds the corrections that versions before 0.11.0 did not report to a plugin's operator. */
@Tag("slow")
@Tag("mysql")
class EarlierCorrectionsFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: plugin }]
        routes:
          plugin:
            handler: { kind: http, url: RECEIVER, format: original }
            retry: { schedule: [1h, 1h] }
        """;

    @TempDir
    private Path folder;

    private SteppedGateway gateway;

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private void start(String config) throws Exception {
        gateway = new SteppedGateway(folder, config);
        configure(config);
    }

    /** Restarts the node with this configuration, and without approvals. */
    private void configure(String config) throws Exception {
        gateway.writeConfig(config);
        Path file = gateway.configFile();
        Files.writeString(
                file, Files.readString(file).replace("server: {", "server: { management: { approvals: 'off' },"));
        gateway.restart().runUntilIdle().writeConfig(config);
    }

    private String run(String words) throws Exception {
        CommandResult result = gateway.command(words.split(" "));
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        gateway.runUntilIdle();
        return result.out();
    }

    private void pay(String order) throws Exception {
        assertThat(gateway.stripe("shop", gateway.payment(order, 5000))).isEqualTo(200);
        gateway.runUntilIdle();
    }

    private String task(String event) throws Exception {
        return gateway.column("SELECT id FROM async_task WHERE event_id = '" + event + "' ORDER BY id")
                .getFirst();
    }

    private List<String> open() throws Exception {
        return gateway.column(
                "SELECT CONCAT(kind, ' ', CONVERT(biz_id USING utf8mb4)) FROM discrepancy WHERE status = 0 ORDER BY"
                        + " biz_id");
    }

    /** Leaves what those versions stored: no log, no discrepancy, and no entry that is left to an operator. */
    private void forgetReports() throws Exception {
        LedgerDifferences.forgetLogs(gateway::execute);
        gateway.execute("UPDATE payment SET state = REPLACE(state, ',\"byHand\":true', '')");
        gateway.execute("DELETE FROM discrepancy");
    }

    @Test
    void namesEachPaymentUntilItsOneDiscrepancyIsResolved() throws Exception {
        start(CONFIG);
        for (String order : List.of("healthy", "voided", "moved", "adjusted", "booked")) {
            pay(order);
        }
        gateway.receiver().respond("/", 503);
        pay("restored");
        pay("withdrawn");
        run("ledger void voided --reason test");
        run("ledger assign moved elsewhere --reason test");
        run("ledger void withdrawn --reason test");
        run("ledger void restored --reason test");
        run("ledger adjust --undo-void " + task("evt_restored") + " --reason test");
        String adjust =
                "ledger adjust --endpoint shop --kind refunded --amount 7 --currency USD --reason test --order ";
        run(adjust + "adjusted");
        run(adjust + "booked --booked");
        forgetReports();

        for (int time = 0; time < 2; time++) {
            CommandResult verified = gateway.command("ledger", "verify");
            assertThat(verified.exit()).isEqualTo(1);
            assertThat(verified.out())
                    .contains("Payments that differ: 4", "follow discrepancy")
                    .doesNotContain("ledger rebuild");
            gateway.advance(Duration.ofMinutes(1));
            assertThat(open())
                    .containsExactly(
                            "correction-undelivered adjusted",
                            "correction-undelivered elsewhere",
                            "correction-undelivered restored",
                            "correction-undelivered voided");
        }

        for (String id : gateway.column("SELECT id FROM discrepancy")) {
            String path = "/api/v1/discrepancies/" + id;
            String request = "{\"reason\":\"checked\",\"version\":"
                    + gateway.get(path).json().path("version") + "}";
            assertThat(gateway.post(path + "/resolve", request).status()).isEqualTo(200);
        }
        run("ledger verify");
        gateway.advance(Duration.ofMinutes(1));
        assertThat(open()).isEmpty();
    }

    /** Those versions gave the moved entry to the waiting webhook, as booking still does for an envelope. */
    @Test
    void theBackgroundCheckStopsAWebhookThatStillWaitsWithItsOldOrder() throws Exception {
        start(CONFIG);
        run("routes pause plugin --reason test");
        pay("A");
        configure(CONFIG.replace(", format: original", ""));
        run("ledger assign A B --reason test");
        configure(CONFIG);

        gateway.advance(Duration.ofMinutes(2));
        run("routes resume plugin --reason test");
        gateway.advance(Duration.ofMinutes(1));

        assertThat(open()).containsExactly("correction-undelivered B");
        assertThat(gateway.receiver().requests("/")).isEmpty();
    }
}
