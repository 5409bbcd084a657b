package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.FileNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tallygate.callback.guard.EffectGuard;
import tallygate.callback.receiver.CallbackHandler;
import tallygate.callback.receiver.Envelope;
import tallygate.callback.receiver.HandlerContext;
import tallygate.gateway.admin.Management;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.local.TestJars;

/** What the user is told about a faulty release of a local handler. */
@Tag("slow")
@Tag("mysql")
@Isolated("changes java.class.path")
class HandlerReleaseFlowTest {
    private static final String CONFIG = """
        endpoints: [{ name: shop, provider: stripe, secrets: [SECRET], route: orders }]
        routes:
          orders:
            handler:
              kind: local
              class: tallygate.gateway.stepped.HandlerReleaseFlowTest$Shop
        """;

    @TempDir
    private Path folder;

    /** Cannot be opened with the setting api-key. */
    public static final class Shop implements CallbackHandler {
        @Override
        public void open(HandlerContext context) {
            String key = context.settings().get("api-key");
            if (key != null) {
                Exception failure = new FileNotFoundException("apiclient_key.pem for " + key);
                for (int i = 0; i < 5; i++) {
                    failure = new IllegalStateException("a bean could not be created", failure);
                }
                throw new IllegalStateException("no context", failure);
            }
        }

        @Override
        public boolean handle(Envelope event, HandlerContext context) {
            return true;
        }
    }

    @Test
    void anOldJarBesideTheNewOneIsNamedUntilARestartWithoutIt() throws Exception {
        String own = Shop.class.getName().replace('.', '/') + ".class";
        Path old = TestJars.write(folder.resolve("shop-1.0.jar"), Map.of(own, "same", "shop/Prices.class", "old"));
        Path next = TestJars.write(folder.resolve("shop-1.1.jar"), Map.of(own, "same", "shop/Prices.class", "new"));
        String classPath = System.getProperty("java.class.path");
        System.setProperty("java.class.path", old + File.pathSeparator + next);
        try (var gateway = new SteppedGateway(folder, CONFIG)) {
            String[] words = {"shop/Prices.class differs", "shop-1.0.jar runs", "shop-1.1.jar is ignored"};
            var checked = gateway.command("check-config");
            assertThat(checked.out()).contains(words);
            assertThat(checked.exit()).isZero();
            assertThat(gateway.stripe("shop", gateway.payment("A", 500))).isEqualTo(200);

            Files.delete(old);
            gateway.reload(CONFIG).advance(Duration.ofMinutes(1));
            assertThat(gateway.get("/api/v1/alerts").body())
                    .contains("jar-conflict")
                    .contains(words);
            assertThat(gateway.get("/alerts").body()).contains("shop-1.0.jar", "shop-1.1.jar");

            gateway.restart().advance(Duration.ofMinutes(1));
            assertThat(gateway.get("/api/v1/alerts").body()).doesNotContain("jar-conflict");
        } finally {
            System.setProperty("java.class.path", classPath);
        }
    }

    @Test
    void aFailedOpenSaysWhyInTheRefusedReloadAndInTheLog() throws Exception {
        try (var gateway = new SteppedGateway(folder, CONFIG)) {
            gateway.writeConfig(CONFIG + "      settings: { api-key: s3cr3t-of-the-shop }\n");

            assertThat(gateway.node().reload())
                    .isInstanceOf(Management.Reload.Kept.class)
                    .asString()
                    .contains("apiclient_key.pem for •••", "HandlerReleaseFlowTest.java:", "no context");
            assertThat(gateway.log()).contains("apiclient_key.pem for •••").doesNotContain("s3cr3t");
        }
    }

    @Test
    void checkConfigWarnsOfTablesThatCannotRollBack() throws Exception {
        var database = TestDatabases.embedded();
        var root = database.root();
        try (var gateway = new SteppedGateway(folder, CONFIG, database)) {
            gateway.writeConfig(CONFIG
                    + "      database: { url: \"%s\", username: %s, password: \"%s\" }\n"
                            .formatted(root.url(), root.username(), root.password()));
            try {
                gateway.execute(EffectGuard.TABLE);
                assertThat(gateway.command("check-config").out()).doesNotContain("roll back");

                gateway.execute("CREATE TABLE points (n INT) ENGINE = MyISAM");
                gateway.execute("CREATE TABLE coupons (n INT) ENGINE = MEMORY");
                var checked = gateway.command("check-config");
                assertThat(checked.out()).contains("cannot roll back", ": coupons (MEMORY), points (MyISAM). ");
                assertThat(checked.exit()).isZero();
            } finally {
                gateway.execute("DROP TABLE IF EXISTS applied_effect, points, coupons");
            }
        }
    }
}
