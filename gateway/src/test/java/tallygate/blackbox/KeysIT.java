package tallygate.blackbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers from a secret that was rotated only at the provider, and from a leaked one. */
class KeysIT {
    private static final String OLD = "whsec_old0123456789";
    private static final String NEW = "whsec_new0123456789";
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private Receiver receiver;
    private RunningGateway gateway;

    private record Ended(int exit, String out, String err) {}

    @BeforeEach
    void start() throws IOException {
        receiver = new Receiver();
        gateway = new RunningGateway(folder, config(""), RunningGateway.LONG_ACK_DEADLINE).awaitReady();
    }

    @AfterEach
    void stop() {
        gateway.close();
        receiver.close();
    }

    private String config(String keys) {
        return """
            endpoints:
              - name: shop
                provider: stripe
                %s
                route: orders
            routes:
              orders:
                handler: { kind: http, url: "http://127.0.0.1:%d/events", timeout: 5s }
            """.formatted(keys.isEmpty() ? "secrets: [\"" + OLD + "\"]" : keys, receiver.port());
    }

    private Ended command(String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(RunningGateway.launcher().toString()));
        line.addAll(List.of(arguments));
        line.addAll(List.of("--config", gateway.config().toString()));
        Path out = folder.resolve("command-out.txt");
        Path err = folder.resolve("command-err.txt");
        Process process = new ProcessBuilder(line)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        Ended ended = new Ended(process.exitValue(), Files.readString(out), Files.readString(err));
        assertThat(ended.out() + ended.err()).doesNotContain(OLD).doesNotContain(NEW);
        return ended;
    }

    private int send(String id, String secret) throws Exception {
        StripeCallback callback = StripeCallback.of(id, secret);
        return gateway.callback("/callbacks/shop", callback.body(), callback.headers())
                .statusCode();
    }

    private int storedRejections() throws Exception {
        try (Connection connection = gateway.sql();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM rejected_callback")) {
            row.next();
            return row.getInt(1);
        }
    }

    @Test
    void acceptsRejectedCallbacksOnceTheKeyIsCorrected() throws Exception {
        assertThat(send("evt_1", OLD)).isEqualTo(200);
        assertThat(send("evt_2", NEW)).isEqualTo(401);
        assertThat(send("evt_3", NEW)).isEqualTo(401);
        await().atMost(SOON).until(() -> storedRejections() == 2);
        await().atMost(SOON).untilAsserted(() -> {
            Ended list = command("rejected", "list");
            assertThat(list.err()).isEmpty();
            assertThat(list.out()).contains("signature-mismatch").contains("REASON");
        });
        assertThat(command("rejected", "show", "1").out())
                .containsOnlyOnce("no-key-fits")
                .contains("secrets[0]");

        gateway.write(config("secrets: [\"" + NEW + "\"]"));
        Ended tooSoon = command("keys", "try", "--endpoint", "shop");
        assertThat(tooSoon.exit()).as("without the old key evt_1 is lost").isEqualTo(1);
        assertThat(tooSoon.out()).startsWith("NOT SAFE").contains("1 of 1 accepted webhooks would be rejected");

        gateway.write(config("secrets: [\"" + OLD + "\", \"" + NEW + "\"]"));
        Ended safe = command("keys", "try", "--endpoint", "shop");
        assertThat(safe.exit()).isZero();
        assertThat(safe.out()).startsWith("SAFE").contains("2 of 2 rejected ones would be accepted");

        assertThat(command("rejected", "verify", "--endpoint", "shop").exit())
                .as("the running keys are still the old ones")
                .isEqualTo(1);
        assertThat(gateway.reload(gateway.token()).statusCode()).isEqualTo(200);
        Ended verified = command("rejected", "verify", "--endpoint", "shop");
        assertThat(verified.exit()).as(verified.out() + verified.err()).isZero();
        assertThat(verified.out()).contains("2 re-verified, 2 accepted");
        Ended again = command("rejected", "verify", "--endpoint", "shop");
        assertThat(again.out()).contains("0 re-verified, 0 accepted");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(receiver.calls())
                        .extracting(Receiver.Call::event)
                        .contains("evt_1", "evt_2", "evt_3"));
        assertThat(gateway.metric("tallygate_rejected_verified_total")).isEqualTo(4);
    }

    @Test
    @Tag("T-35")
    void findsCallbacksSignedWithALeakedKeyAndRevokesIt() throws Exception {
        assertThat(send("evt_1", OLD)).isEqualTo(200);
        Ended signed = command("keys", "signed", "--endpoint", "shop", "--key", "secrets[0]");
        assertThat(signed.exit()).as(signed.err()).isZero();
        assertThat(signed.out()).contains("evt_1").contains("1 webhooks signed with key:");
        gateway.write(config("secrets: [\"" + OLD + "\", \"" + NEW
                + "\"]\n    revoke-from: { \"secrets[0]\": \"2026-01-01T00:00:00Z\" }"));
        assertThat(gateway.reload(gateway.token()).statusCode()).isEqualTo(200);
        assertThat(send("evt_2", OLD)).isEqualTo(401);
        assertThat(send("evt_3", NEW)).isEqualTo(200);
        assertThat(command("keys", "list", "--endpoint", "shop").out())
                .contains("secrets[0]")
                .contains("2026-01-01T00:00:00Z");
        assertThat(gateway.metric("tallygate_key_callbacks_total")).isEqualTo(2);
    }
}
