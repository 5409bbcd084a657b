package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.stepped.SteppedGateway.CommandResult;

/** Recovers from a secret that was rotated only at the provider, and from a leaked one. */
@Tag("slow")
class KeyChangeTest {
    private static final String OLD = "whsec_old0123456789";
    private static final String NEW = "whsec_new0123456789";

    private SteppedGateway gateway;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        gateway = new SteppedGateway(folder, config("secrets: [" + OLD + "]"));
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
    }

    private static String config(String keys) {
        return """
            endpoints:
              - name: shop
                provider: stripe
                %s
                route: orders
            routes:
              orders:
                handler: { kind: http, url: "RECEIVER/events" }
            """.formatted(keys);
    }

    private CommandResult command(String... words) throws IOException {
        CommandResult result = gateway.runUntilIdle().command(words);
        assertThat(result.out() + result.err()).doesNotContain(OLD).doesNotContain(NEW);
        return result;
    }

    private int send(String id, String secret) throws Exception {
        return gateway.stripe(gateway.node(), "shop", gateway.payment(id, 1099), secret);
    }

    @Test
    void acceptsRejectedCallbacksOnceTheKeyIsCorrected() throws Exception {
        assertThat(send("1", OLD)).isEqualTo(200);
        assertThat(send("2", NEW)).isEqualTo(401);
        assertThat(send("3", NEW)).isEqualTo(401);
        assertThat(command("rejected", "list").out()).contains("signature-mismatch", "REASON");
        assertThat(gateway.number("SELECT COUNT(*) FROM rejected_callback")).isEqualTo(2);
        assertThat(command("rejected", "show", "1").out())
                .containsOnlyOnce("no-key-fits")
                .contains("secrets[0]");

        gateway.writeConfig(config("secrets: [\"" + NEW + "\"]"));
        CommandResult tooSoon = command("keys", "try", "--endpoint", "shop");
        assertThat(tooSoon.exit()).as("without the old key evt_1 is lost").isEqualTo(1);
        assertThat(tooSoon.out()).startsWith("NOT SAFE").contains("1 of 1 accepted webhook would be rejected");

        gateway.writeConfig(config("secrets: [\"" + OLD + "\", \"" + NEW + "\"]"));
        CommandResult safe = command("keys", "try", "--endpoint", "shop");
        assertThat(safe.exit()).isZero();
        assertThat(safe.out()).startsWith("SAFE").contains("2 of 2 rejected ones would be accepted");

        assertThat(command("rejected", "verify", "--endpoint", "shop").exit())
                .as("the running keys are still the old ones")
                .isEqualTo(1);
        assertThat(gateway.post("/api/v1/reload", "").status()).isEqualTo(200);
        CommandResult verified = command("rejected", "verify", "--endpoint", "shop");
        assertThat(verified.exit()).as(verified.out() + verified.err()).isZero();
        assertThat(verified.out()).contains("2 re-verified, 2 accepted");
        CommandResult again = command("rejected", "verify", "--endpoint", "shop");
        assertThat(again.out()).contains("0 re-verified, 0 accepted");
        assertThat(gateway.receiver().orders("/events")).containsOnlyKeys("1", "2", "3");
        assertThat(gateway.metric("tallygate_rejected_verified_total", "")).isEqualTo(4);
    }

    @Test
    void aTrialOfKeysCountsOnlyWebhooks() throws Exception {
        String config =
                config("secrets: [" + OLD + "]") + "statements: { shop: { format: stripe, recover: statement } }";
        gateway.writeConfig(config);
        Path file = gateway.configFile();
        Files.writeString(
                file, Files.readString(file).replace("server: {", "server: { management: { approvals: 'off' },"));
        gateway.restart().assumeSwitched().writeConfig(config);
        LocalDate day = LocalDate.ofInstant(gateway.now(), ZoneOffset.UTC).plusDays(2);
        gateway.skip(Duration.ofDays(4));

        assertThat(send("1", OLD)).isEqualTo(200);
        gateway.post("/api/v1/statements/shop/" + day, """
            balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id,payment_intent_id,payment_metadata[order_id]
            txn_2,%s 10:00:00,usd,20.00,0.00,20.00,charge,ch_2,pi_2,lost
            """.formatted(day));
        gateway.post("/api/v1/statements/shop/" + day + "/run", "{}");
        command("ledger adjust --endpoint shop --order typo --kind paid --amount 7 --currency USD --reason test"
                .split(" "));
        gateway.advance(Duration.ofSeconds(15));
        CommandResult voided = command("ledger void typo --reason test".split(" "));
        assertThat(voided.exit()).as(voided.err()).isZero();
        gateway.advance(Duration.ofSeconds(15));
        assertThat(gateway.receiver().orders("/events")).isEqualTo(Map.of("1", 1099L, "lost", 2000L));
        assertThat(gateway.receiver().requests("/events")).hasSize(4);

        CommandResult trial = command("keys", "try", "--endpoint", "shop");

        assertThat(trial.out()).startsWith("SAFE").contains("0 of 1 accepted webhook would be rejected");
        assertThat(trial.exit()).isZero();
    }

    @Test
    @Tag("T-35")
    void findsCallbacksSignedWithALeakedKeyAndRevokesIt() throws Exception {
        assertThat(send("1", OLD)).isEqualTo(200);
        CommandResult signed = command("keys", "signed", "--endpoint", "shop", "--key", "secrets[0]");
        assertThat(signed.exit()).as(signed.err()).isZero();
        assertThat(signed.out()).contains("evt_1").contains("1 webhook signed with key:");
        gateway.writeConfig(config("secrets: [\"" + OLD + "\", \"" + NEW
                + "\"]\n    revoke-from: { \"secrets[0]\": \"2026-01-01T00:00:00Z\" }"));
        assertThat(gateway.post("/api/v1/reload", "").status()).isEqualTo(200);
        assertThat(send("2", OLD)).isEqualTo(401);
        assertThat(send("3", NEW)).isEqualTo(200);
        assertThat(command("keys", "list", "--endpoint", "shop").out())
                .contains("secrets[0]")
                .contains("2026-01-01T00:00:00Z");
        assertThat(gateway.metric("tallygate_key_callbacks_total", "")).isEqualTo(2);
    }
}
