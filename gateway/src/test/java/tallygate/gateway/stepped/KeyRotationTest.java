package tallygate.gateway.stepped;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tallygate.gateway.admin.Management;

/** Rotates a secret under load on nodes that reload at different times. No genuine callback may be rejected. */
class KeyRotationTest {
    private static final String OLD = "whsec_old_secret_of_the_shop";
    private static final String NEW = "whsec_new_secret_of_the_shop";

    private final AtomicInteger sent = new AtomicInteger();

    private static String config(String secrets) {
        return """
            endpoints: [{ name: shop, provider: stripe, secrets: [%s], route: orders }]
            routes: { orders: { handler: { kind: log } } }
            """.formatted(secrets);
    }

    /** Reloads one node while both get webhooks. */
    private void reloadUnderLoad(SteppedGateway gateway, SteppedNode reloaded, String secrets, String signedWith)
            throws Exception {
        gateway.writeConfig(config(secrets));
        var isReloaded = new AtomicBoolean();
        try (var senders = Executors.newVirtualThreadPerTaskExecutor()) {
            var loads = gateway.nodes().stream()
                    .map(node -> senders.submit(() -> {
                        for (int after = 0; after < 10; after += isReloaded.get() ? 1 : 0) {
                            assertThat(gateway.stripe(
                                            node,
                                            "shop",
                                            gateway.payment("p" + sent.incrementAndGet(), 100),
                                            signedWith))
                                    .isEqualTo(200);
                        }
                        return null;
                    }))
                    .toList();
            try {
                assertThat(reloaded.reload()).isInstanceOf(Management.Reload.Applied.class);
            } finally {
                isReloaded.set(true);
            }
            for (var load : loads) {
                load.get();
            }
        }
    }

    @Test
    @Tag("O-056")
    @Tag("T-05")
    void rotatesASecretWithoutRejectingCallbacks(@TempDir Path folder) throws Exception {
        try (var gateway = new SteppedGateway(folder, config(OLD))) {
            SteppedNode first = gateway.node();
            SteppedNode second = gateway.addNode();

            reloadUnderLoad(gateway, first, OLD + ", " + NEW, OLD);
            reloadUnderLoad(gateway, second, OLD + ", " + NEW, OLD);
            reloadUnderLoad(gateway, second, NEW, NEW);
            reloadUnderLoad(gateway, first, NEW, NEW);

            assertThat(gateway.stripe(second, "shop", gateway.payment("late", 100), OLD))
                    .isEqualTo(401);
            assertThat(gateway.number("SELECT COUNT(*) FROM async_task")).isEqualTo(sent.get());
        }
    }
}
