package tallygate.project.surface;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tallygate.gateway.stepped.SteppedGateway;
import tallygate.project.Repository;

/**
 * Keeps what the last release offered. {@code -Dtallygate.snapshot=VERSION} replaces its snapshot with that of a new
 * release, if nothing is broken.
 */
class ReleasedSurfaceTest {
    private static final Path SNAPSHOTS = Repository.root().resolve("gateway/system-tests/src/test/resources/released");
    private static final String CONFIG = """
        endpoints:
          - { name: shop, provider: stripe, secrets: [SECRET], route: orders }
        routes:
          orders: { handler: { kind: http, url: "RECEIVER/orders" } }
        """;

    @Test
    void keepsEverythingThatTheLastReleaseOffered(@TempDir Path folder) throws Exception {
        Surface current = current(folder);
        Path released = snapshot();

        List<String> breaks = current.breaksOf(Surface.of(Files.readAllLines(released)));

        assertThat(breaks)
                .withFailMessage(
                        "Restore these. For a deliberate break, edit %s and add the upgrade step to the changelog:%n%s",
                        released.getFileName(), String.join("\n", breaks))
                .isEmpty();
        String version = System.getProperty("tallygate.snapshot");
        if (version != null) {
            assertThat(version).as("tallygate.snapshot").matches("\\d+\\.\\d+\\.\\d+");
            Files.delete(released);
            Files.writeString(SNAPSHOTS.resolve(version + ".txt"), current.snapshot());
        }
    }

    private static Path snapshot() throws IOException {
        try (Stream<Path> files = Files.list(SNAPSHOTS)) {
            List<Path> snapshots = files.toList();
            assertThat(snapshots).hasSize(1);
            return snapshots.getFirst();
        }
    }

    private static Surface current(Path folder) throws Exception {
        var surface = new Surface();
        var application = new CompiledClasses(
                "gateway",
                "gateway/platform",
                "gateway/core",
                "gateway/ledger",
                "gateway/reconcile",
                "gateway/saga",
                "gateway/admin",
                "callback-handlers",
                "signature");
        var libraries = new CompiledClasses(
                "signature",
                "loadtest",
                "callback-handlers",
                "callback-handlers/guard",
                "callback-handlers/receiver",
                "callback-handlers/spring-boot-starter");
        JavaSurface.addTo(surface, libraries);
        JavaSurface.addTo(surface, application);
        CommandSurface.addTo(surface);
        JsonSurface.addConfiguration(surface);
        JsonSurface.addProviders(surface);
        addExport(surface, "ledger", "tallygate.gateway.admin.api.LedgerExport");
        addExport(surface, "tasks", "tallygate.gateway.admin.console.TaskExport");
        StoredSurface.addCodes(surface, application);
        StoredSurface.addTexts(surface, application);
        try (var gateway = new SteppedGateway(folder, CONFIG)) {
            assertThat(gateway.stripe("shop", gateway.payment("A-1", 1200))).isEqualTo(200);
            assertThat(gateway.stripe(gateway.node(), "shop", gateway.payment("A-2", 1200), "whsec_wrong"))
                    .isBetween(400, 499);
            gateway.runUntilIdle();
            StoredSurface.addSchema(surface, gateway);
            JsonSurface.addApi(surface, gateway.get("/api/v1/openapi.json").json());
            gateway.node().admin().routes().stream()
                    .filter(route -> !route.isApi() && !route.isWrite())
                    .forEach(route -> surface.add("url", route.pattern()));
            MetricSurface.addTo(surface, gateway.node().meters().scrape(), application);
        }
        return surface;
    }

    private static void addExport(Surface surface, String name, String type) throws ReflectiveOperationException {
        String[] columns = CompiledClasses.constant(type, "HEADS").toString().split(",", -1);
        for (int i = 0; i < columns.length; i++) {
            surface.add("export", name, columns[i] + " = " + i);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        a,               a;b,
        a;b,             a,                  gone or changed: b
        a = 1,           a = 2,              gone or changed: a = 1
        a >= 9,          a >= 10,
        a >= 10,         a >= 9,             gone or changed: a >= 10
        a >= 10,         b >= 10,            gone or changed: a >= 10
        a;a requires x,  a,
        a,               a;b;b requires x,
        a,               a;a requires x,     newly required: a requires x
        """)
    void allowsOnlyChangesThatAskNothingOfUsers(String released, String current, @Nullable String expected) {
        assertThat(Surface.of(List.of(current.split(";"))).breaksOf(Surface.of(List.of(released.split(";")))))
                .isEqualTo(Stream.ofNullable(expected).toList());
    }
}
