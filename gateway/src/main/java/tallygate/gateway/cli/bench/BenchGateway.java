package tallygate.gateway.cli.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import tallygate.gateway.cli.support.ChildProcess;
import tallygate.gateway.embedded.FreePorts;

/** The gateway under test, run as a child process with one Stripe endpoint and one HTTP route. */
final class BenchGateway implements AutoCloseable {
    static final String SECRET = "whsec_bench0123456789abcdef";
    static final String ENDPOINT = "bench";

    private static final String PASSWORD_VARIABLE = "TALLYGATE_BENCH_DB_PASSWORD";

    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();
    private final ChildProcess process;
    private final int callbacks;
    private final int management;

    private BenchGateway(ChildProcess process, int callbacks, int management) {
        this.process = process;
        this.callbacks = callbacks;
        this.management = management;
    }

    /**
     * Returns when the gateway is ready.
     *
     * @param home the distribution's folder
     * @param directory where its configuration, log and data go; created if missing
     */
    static BenchGateway start(Path home, Path directory, BenchDatabase database, int downstreamPort)
            throws InterruptedException {
        int callbacks = FreePorts.next();
        int management = FreePorts.next();
        try {
            Files.createDirectories(directory);
            Path configuration = directory.resolve("bench.yaml");
            Files.writeString(configuration, """
                server:
                  callbacks: { bind: "127.0.0.1:%d" }
                  management: { bind: "127.0.0.1:%d" }
                database:
                  url: "%s"
                  username: "%s"
                  password: "${env:%s}"
                data-dir: "%s"
                mode: development
                endpoints:
                  - { name: %s, provider: stripe, secrets: ["%s"], route: bench }
                routes:
                  bench:
                    handler: { kind: http, url: "http://127.0.0.1:%d/effects", timeout: 5m, secret: "whsec_YmVuY2htYXJrLWRlbGl2ZXJ5LWtleQ==" }
                    run-max: 5m
                """.formatted(
                            callbacks,
                            management,
                            database.url(),
                            database.user(),
                            PASSWORD_VARIABLE,
                            directory.resolve("data"),
                            ENDPOINT,
                            SECRET,
                            downstreamPort));
            var process = new ChildProcess(
                    List.of(home.resolve("bin/tallygate").toString(), "serve", "--config", configuration.toString()),
                    Map.of(PASSWORD_VARIABLE, database.password()),
                    directory.resolve("gateway.log"),
                    URI.create("http://127.0.0.1:" + management + "/readyz"),
                    Duration.ofMinutes(3));
            try {
                process.awaitReady();
            } catch (IOException e) {
                process.close();
                throw e;
            }
            return new BenchGateway(process, callbacks, management);
        } catch (IOException e) {
            throw new BenchException("a gateway could not be started in " + directory + ": " + e, e);
        }
    }

    String url() {
        return "http://127.0.0.1:" + callbacks + "/callbacks/" + ENDPOINT;
    }

    long pid() {
        return process.pid();
    }

    /** The sum over all series of a metric whose labels contain the text; 0 when there is none. */
    double metric(String name, String label) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + management + "/metrics"))
                .timeout(Duration.ofSeconds(5))
                .build();
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofString())
                    .body()
                    .lines()
                    .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                    .filter(line -> line.contains(label))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        } catch (IOException e) {
            throw new BenchException("the gateway's metrics could not be read: " + e, e);
        }
    }

    /** Kills the process. A drain would wait for deliveries that the receiver never answers. */
    @Override
    public void close() {
        try {
            process.kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.close();
        client.close();
    }
}
