package tallygate.gateway.cli.serve;

import static tallygate.gateway.cli.support.Terminal.message;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import tallygate.gateway.cli.drill.StripeEvent;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.embedded.FreePorts;
import tallygate.gateway.embedded.Trees;

/** The training run for the JVM's AOT cache, which the launcher writes to {@code lib/tallygate.aot} and uses for later starts. */
@Command(name = "record-start", mixinStandardHelpOptions = true)
public final class RecordStartCommand extends BaseCommand implements Callable<Integer> {
    private static final String SECRET = "whsec_record0123456789abcdef";
    private static final Duration READY_MAX = Duration.ofMinutes(2);
    private static final Clock CLOCK = Clock.systemUTC();
    private static final int CALLBACKS = 500;
    private static final int RETRIES = 20;
    private static final List<String> PAGES = List.of("/livez", "/metrics", "/", "/login", "/api/v1/openapi.json");

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("tallygate-record-");
        try (DemoDownstream downstream = new DemoDownstream(0, new PrintWriter(PrintWriter.nullWriter()))) {
            return record(folder, downstream.port());
        } finally {
            Trees.delete(folder);
        }
    }

    private int record(Path folder, int downstreamPort) throws IOException, InterruptedException {
        int callbacks = FreePorts.next();
        int management = FreePorts.next();
        Path file = folder.resolve("tallygate.yaml");
        Files.writeString(file, """
            server:
              callbacks: { bind: "127.0.0.1:%d" }
              management: { bind: "127.0.0.1:%d" }
              drain: { delay: 0s }
              warm-up: 5s
            data-dir: "%s"
            endpoints:
              - { name: shop, provider: stripe, secrets: ["%s"], route: orders }
            routes:
              orders: { handler: { kind: http, url: "http://127.0.0.1:%d/payment-events", timeout: 5s } }
            """.formatted(callbacks, management, folder.resolve("data"), SECRET, downstreamPort));
        ServerRunner serving = new ServerRunner(new PrintWriter(PrintWriter.nullWriter()), err(), false);
        Visitor visitor = new Visitor("http://127.0.0.1:" + callbacks, "http://127.0.0.1:" + management);
        Thread visits = Thread.ofVirtual().name("record").start(() -> {
            try (visitor) {
                visitor.visit();
            } finally {
                serving.stop();
            }
        });
        int exit = serving.run(Optional.of(file), Optional.empty());
        visits.interrupt();
        visits.join();
        if (exit == Exit.OK && visitor.served < CALLBACKS) {
            return fail(Exit.UNAVAILABLE, message("record-start.failed", visitor.served, CALLBACKS));
        }
        return exit;
    }

    /** Sends the first requests of a provider, a metrics scraper and a console user. */
    private static final class Visitor implements AutoCloseable {
        private final HttpClient client = HttpClient.newHttpClient();
        private final String callbacks;
        private final String management;
        private volatile int served;

        Visitor(String callbacks, String management) {
            this.callbacks = callbacks;
            this.management = management;
        }

        void visit() {
            try {
                long until = System.nanoTime() + READY_MAX.toNanos();
                while (status(get("/readyz")) != 200 && System.nanoTime() < until) {
                    TimeUnit.MILLISECONDS.sleep(50);
                }
                sendCallbacks();
                for (String page : PAGES) {
                    status(get(page));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        /** Repeats a callback after a 503, as a provider does: on a busy build machine, one may miss its deadline. */
        private void sendCallbacks() throws InterruptedException {
            int retriesLeft = RETRIES;
            for (int sent = 0; sent < CALLBACKS; ) {
                int status = status(callback("evt_record" + sent));
                if (status == 200) {
                    served = ++sent;
                } else if (status != 503 || retriesLeft-- == 0) {
                    return;
                }
            }
        }

        private HttpRequest.Builder get(String path) {
            return HttpRequest.newBuilder(URI.create(management + path));
        }

        private HttpRequest.Builder callback(String event) {
            StripeEvent paid = StripeEvent.paid(event, SECRET, CLOCK.instant());
            return HttpRequest.newBuilder(URI.create(callbacks + "/callbacks/shop"))
                    .header("Stripe-Signature", paid.signature())
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(paid.body()));
        }

        /** The response status; 0 if there was no response. */
        private int status(HttpRequest.Builder request) throws InterruptedException {
            try {
                return client.send(
                                request.timeout(Duration.ofSeconds(30)).build(), HttpResponse.BodyHandlers.ofString())
                        .statusCode();
            } catch (IOException _) {
                return 0;
            }
        }

        @Override
        public void close() {
            client.shutdownNow();
        }
    }
}
