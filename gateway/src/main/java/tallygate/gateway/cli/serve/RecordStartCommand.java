package tallygate.gateway.cli.serve;

import static tallygate.gateway.cli.support.Terminal.message;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import tallygate.gateway.cli.drill.StripeEvent;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.StripeSigner;
import tallygate.gateway.cli.warmup.WarmUp;
import tallygate.gateway.cli.warmup.WarmUpPlan;
import tallygate.gateway.embedded.FreePorts;
import tallygate.gateway.embedded.Trees;
import tallygate.gateway.runtime.RuntimeContext;

/**
 * The training run for the JVM's AOT cache, which the launcher writes to {@code lib/tallygate.aot} and uses for later
 * starts. It needs no database: a gateway starts as during an outage, and {@link WarmUp} supplies the method profiles.
 */
@Command(name = "record-start", mixinStandardHelpOptions = true)
public final class RecordStartCommand extends BaseCommand implements Callable<Integer> {
    private static final String SECRET = "whsec_record0123456789abcdef";
    private static final Duration START_MAX = Duration.ofMinutes(2);
    private static final Duration TRAINING = Duration.ofSeconds(10);
    private static final Clock CLOCK = Clock.systemUTC();
    private static final List<String> PAGES = List.of("/readyz", "/metrics", "/", "/login", "/api/v1/openapi.json");

    /**
     * What a start loads once the database responds. None of it names Bouncy Castle, whose signed jars are slow to
     * open.
     */
    private static final Pattern DATABASE_CLASSES =
            Pattern.compile("(tallygate/gateway/(bootstrap/jobs|ingest|node|mysql/(ingest|jdbc|node|schema|task))/"
                    + "|com/mysql/cj/(?!x|.*/(x|ha)/)).*[.]class");

    @Override
    public Integer call() throws IOException, InterruptedException {
        // Warnings about the missing database would only mislead.
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
            logging.getLoggerList().forEach(logger -> logger.setLevel(Level.OFF));
        }
        Path folder = Files.createTempDirectory("tallygate-record-");
        try {
            return record(folder);
        } finally {
            Trees.delete(folder);
        }
    }

    private int record(Path folder) throws IOException, InterruptedException {
        int callbacks = FreePorts.next();
        int management = FreePorts.next();
        Path file = folder.resolve("tallygate.yaml");
        Files.writeString(file, """
            server:
              callbacks: { bind: "127.0.0.1:%d" }
              management: { bind: "127.0.0.1:%d" }
              drain: { delay: 0s }
            database: { url: "jdbc:mysql://127.0.0.1:%d/none", username: none, password: none }
            data-dir: "%s"
            endpoints:
              - { name: shop, provider: stripe, secrets: ["%s"], route: orders }
            routes:
              orders: { handler: { kind: http, url: "http://127.0.0.1:%3$d/", secret: "whsec_%6$s" } }
            """.formatted(
                        callbacks, management, FreePorts.next(), folder.resolve("data"), SECRET, "A".repeat(32)));
        ServerRunner serving = new ServerRunner(new PrintWriter(PrintWriter.nullWriter()), err(), false);
        var isVisited = new AtomicBoolean();
        Thread visits = Thread.ofVirtual().name("record").start(() -> {
            try (var visitor = new Visitor(
                    HttpClient.newHttpClient(), "http://127.0.0.1:" + callbacks, "http://127.0.0.1:" + management)) {
                isVisited.set(visitor.visit());
            } catch (InterruptedException _) {
                // The gateway has failed to start, and has said why.
            } finally {
                serving.stop();
            }
        });
        int exit = serving.run(file, Map.of());
        visits.interrupt();
        visits.join();
        if (exit != Exit.OK) {
            return exit;
        }
        if (!isVisited.get()) {
            return fail(Exit.UNAVAILABLE, message("record-start.failed"));
        }
        new WarmUp(new RuntimeContext(CLOCK, System::nanoTime, new SecureRandom(), new SimpleMeterRegistry()))
                .run(WarmUpPlan.GENERAL, TRAINING, () -> false);
        loadDatabaseClasses();
        return Exit.OK;
    }

    private static void loadDatabaseClasses() throws IOException {
        for (String jar : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            try (var zip = new ZipFile(jar)) {
                zip.stream()
                        .map(ZipEntry::getName)
                        .filter(DATABASE_CLASSES.asMatchPredicate())
                        .forEach(RecordStartCommand::load);
            }
        }
    }

    private static void load(String file) {
        try {
            String name = file.substring(0, file.lastIndexOf('.')).replace('/', '.');
            Class.forName(name, false, ClassLoader.getSystemClassLoader());
        } catch (ClassNotFoundException | LinkageError _) {
            // It needs an optional library that the distribution does not have.
        }
    }

    /** Sends the first requests of a provider, a metrics scraper and a console user. */
    private record Visitor(HttpClient client, String callbacks, String management) implements AutoCloseable {
        /** @return whether the gateway verified a callback, which it then cannot store */
        boolean visit() throws InterruptedException {
            long until = System.nanoTime() + START_MAX.toNanos();
            while (status(get("/livez")) != 200 && System.nanoTime() < until) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
            for (String page : PAGES) {
                status(get(page));
            }
            return status(callback("evt_record")) == 503;
        }

        private HttpRequest.Builder get(String path) {
            return HttpRequest.newBuilder(URI.create(management + path));
        }

        private HttpRequest.Builder callback(String event) {
            StripeEvent paid = StripeEvent.paid(event, SECRET, CLOCK.instant());
            return HttpRequest.newBuilder(URI.create(callbacks + "/callbacks/shop"))
                    .header(StripeSigner.HEADER, paid.signature())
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
