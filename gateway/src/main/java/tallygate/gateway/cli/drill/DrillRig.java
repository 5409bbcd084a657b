package tallygate.gateway.cli.drill;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tallygate.callback.participant.sample.Mode;
import tallygate.callback.participant.sample.SampleDatabase;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.cli.support.ChildProcess;
import tallygate.gateway.cli.support.Distribution;
import tallygate.gateway.cli.support.StripeSigner;
import tallygate.gateway.embedded.FreePorts;

/** The system under test: a gateway, four participant processes, a receiver and their database. */
final class DrillRig implements AutoCloseable, DrillExercise.Restorable {
    static final List<String> STEPS = List.of("order", "stock", "coupon", "payment");
    static final String SECRET = "whsec_drill0123456789abcdef";
    static final Duration LEASE = Duration.ofSeconds(5);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

    private final Path folder;
    private final DatabaseSource database;
    private final Map<String, ChildProcess> services = new LinkedHashMap<>();
    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();
    private final DrillReceiver receiver = new DrillReceiver(FreePorts.next());
    private final int callbacks = FreePorts.next();
    private final ChildProcess gateway;

    /** @param isGuarded false only to show that violations are detected */
    DrillRig(Path folder, DatabaseSource database, boolean isGuarded) throws IOException, InterruptedException {
        this.folder = folder;
        this.database = database;
        for (String step : STEPS) {
            int port = FreePorts.next();
            ports.put(step, port);
            SampleDatabase schema = schema(step);
            List<String> arguments = new ArrayList<>(List.of(
                    "drill-service",
                    step,
                    "--port=" + port,
                    "--server=" + schema.server(),
                    "--user=" + schema.user(),
                    "--schema=" + schema.schema()));
            if (!isGuarded) {
                arguments.add("--without-guard");
            }
            services.put(step, launch(step, "http://127.0.0.1:" + port + "/books", arguments));
        }
        int management = FreePorts.next();
        Path file = Files.writeString(folder.resolve("drill.yaml"), yaml(management));
        this.gateway = launch(
                "gateway", "http://127.0.0.1:" + management + "/readyz", List.of("serve", "--config", file.toString()));
        receiver.start();
        for (ChildProcess service : services.values()) {
            service.awaitReady();
        }
        gateway.awaitReady();
    }

    /** Runs a command of this program in a small JVM. */
    private ChildProcess launch(String name, String readinessUrl, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path")));
        Distribution.home().ifPresent(home -> command.add("-Dtallygate.home=" + home));
        command.add("tallygate.gateway.cli.Main");
        command.addAll(arguments);
        var environment = Map.of(
                DrillServiceCommand.PASSWORD_VARIABLE, database.settings().password());
        return new ChildProcess(
                command, environment, folder.resolve(name + ".log"), URI.create(readinessUrl), Duration.ofSeconds(90));
    }

    private String yaml(int management) {
        StringBuilder yaml = new StringBuilder("""
            server:
              callbacks: { bind: "127.0.0.1:%d" }
              management: { bind: "127.0.0.1:%d" }
              warm-up: 0s
            database: { url: "%s", username: "%s", password: "${env:%s}" }
            data-dir: "%s"
            mode: development
            work: { lease: %ds }
            endpoints:
              - { name: drill, provider: stripe, secrets: ["%s"], route: drill }
            routes:
              drill:
                handler: { kind: http, url: "http://127.0.0.1:%d/effects", timeout: 3s }
                retry: { schedule: [300ms, 600ms, 1s], jitter: 0%% }
                # the exercises must exhaust their retries, which an open breaker would prevent
                breaker: { calls: 0 }
            sagas:
              participants:
            """.formatted(
                        callbacks,
                        management,
                        database.settings().url(),
                        database.settings().username(),
                        DrillServiceCommand.PASSWORD_VARIABLE,
                        folder.resolve("gateway"),
                        LEASE.toSeconds(),
                        SECRET,
                        receiver.port()));
        ports.forEach((step, port) -> yaml.append("    %s: { url: \"http://127.0.0.1:%d/\" }\n".formatted(step, port)));
        yaml.append("  definitions:\n");
        definition(yaml, DrillSagas.FORWARD, STEPS);
        definition(yaml, DrillSagas.REVERSED, STEPS.reversed());
        return yaml.toString();
    }

    private static void definition(StringBuilder yaml, String name, List<String> steps) {
        yaml.append("    ").append(name).append(":\n      steps:\n");
        for (String step : steps) {
            String[] operations = switch (step) {
                case "order" -> new String[] {"/create", "/cancel"};
                case "stock" -> new String[] {"/freeze", "/unfreeze"};
                case "coupon" -> new String[] {"/redeem", "/restore"};
                default -> new String[] {"/charge", "/refund"};
            };
            yaml.append(("        - { name: %s, participant: %s, action: %s, compensation: %s, status:"
                            + " \"/requests/{requestId}\", timeout: 1s, timeout-floor: 1s, timeout-ceiling: 2s, retry:"
                            + " [300ms, 600ms, 1200ms], retry-compensation: [300ms, 600ms, 1200ms] }\n")
                    .formatted(step, step, operations[0], operations[1]));
        }
    }

    DrillReceiver receiver() {
        return receiver;
    }

    ChildProcess gateway() {
        return gateway;
    }

    ChildProcess service(String step) {
        ChildProcess service = services.get(step);
        if (service == null) {
            throw new IllegalArgumentException("the drill has no service " + step);
        }
        return service;
    }

    void crashDatabase() {
        database.crash();
    }

    private SampleDatabase schema(String step) {
        String url = database.settings().url();
        int cut = url.lastIndexOf('/') + 1;
        return new SampleDatabase(
                url.substring(0, cut),
                database.settings().username(),
                database.settings().password(),
                "tallygate_drill_" + step);
    }

    AutoCloseable lockTables(String step) throws IOException {
        return schema(step).locked();
    }

    void setBehavior(String step, Mode forward, Mode compensation) throws IOException, InterruptedException {
        post(step, "/switch?forward=" + forward + "&compensation=" + compensation);
    }

    /** Retries for a while until the service responds 200, because it may just have been killed. */
    private String post(String step, String path) throws IOException, InterruptedException {
        long until = System.nanoTime() + RESPONSE_TIMEOUT.toNanos();
        String lastError;
        IOException cause;
        do {
            try {
                HttpResponse<String> response =
                        send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(step) + path))
                                .POST(HttpRequest.BodyPublishers.noBody()));
                if (response.statusCode() == 200) {
                    return response.body();
                }
                lastError = "status " + response.statusCode();
                cause = new IOException(lastError);
            } catch (IOException e) {
                lastError = e.getClass().getSimpleName() + " " + e.getMessage();
                cause = e;
            }
            TimeUnit.MILLISECONDS.sleep(100);
        } while (System.nanoTime() - until < 0);
        throw new IOException(
                "service " + step + " did not respond to " + path + " within " + RESPONSE_TIMEOUT.toSeconds()
                        + " s, last: " + lastError,
                cause);
    }

    /** Restores the initial state after an aborted exercise. */
    @Override
    public void restore() throws IOException, InterruptedException {
        receiver.stop();
        receiver.setBehavior(DrillReceiver.Behavior.NORMAL);
        receiver.start();
        for (ChildProcess service : services.values()) {
            service.restore();
        }
        gateway.restore();
        for (String step : STEPS) {
            setBehavior(step, Mode.OK, Mode.OK);
        }
    }

    /** The ledger totals of all services, by name. */
    Map<String, Long> ledgers() throws IOException, InterruptedException {
        Map<String, Long> ledgers = new LinkedHashMap<>();
        for (String step : STEPS) {
            String output = post(step, "/books");
            for (String pair : output.replaceAll("[{}\" ]", "").split(",", 10)) {
                ledgers.put(
                        pair.substring(0, pair.indexOf(':')), Long.parseLong(pair.substring(pair.indexOf(':') + 1)));
            }
        }
        return ledgers;
    }

    /**
     * Sends a signed webhook.
     *
     * @return the response status; 0 if there was none
     */
    int sendCallback(StripeEvent event) throws InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + callbacks + "/callbacks/drill"))
                .header("Content-Type", "application/json")
                .header(StripeSigner.HEADER, event.signature())
                .POST(HttpRequest.BodyPublishers.ofByteArray(event.body()));
        try {
            return send(request).statusCode();
        } catch (IOException _) {
            return 0;
        }
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.timeout(Duration.ofSeconds(10)).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        gateway.close();
        services.values().forEach(ChildProcess::close);
        receiver.close();
        client.close();
    }
}
