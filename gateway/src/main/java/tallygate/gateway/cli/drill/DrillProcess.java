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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A child process of the drill, a command of this program, that can be killed and started again on its port. */
public final class DrillProcess implements AutoCloseable {
    private static final Duration READY_MAX = Duration.ofSeconds(90);

    private final List<String> command;
    private final Map<String, String> environment;
    private final Path log;
    private final URI readinessUrl;
    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();
    private Process process;

    /**
     * Starts it; {@link #awaitReady} waits for it.
     *
     * @param readinessUrl responds 200 once the process is ready
     */
    DrillProcess(Path log, URI readinessUrl, Map<String, String> environment, String... arguments) throws IOException {
        this.command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path")));
        Optional.ofNullable(System.getProperty("tallygate.home"))
                .ifPresent(home -> command.add("-Dtallygate.home=" + home));
        command.add("tallygate.gateway.cli.Main");
        command.addAll(List.of(arguments));
        this.environment = Map.copyOf(environment);
        this.log = log;
        this.readinessUrl = readinessUrl;
        this.process = launch();
    }

    private Process launch() throws IOException {
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        return builder.start();
    }

    void awaitReady() throws IOException, InterruptedException {
        long until = System.nanoTime() + READY_MAX.toNanos();
        while (!isReady()) {
            if (!process.isAlive() || System.nanoTime() > until) {
                String output = Files.readString(log);
                throw new IOException(name() + " did not become ready; its log ends with: "
                        + output.substring(Math.max(0, output.length() - 2_000)));
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private String name() {
        return "the drill's process " + log.getFileName().toString().replace(".log", "");
    }

    private boolean isReady() throws InterruptedException {
        try {
            return client.send(
                                    HttpRequest.newBuilder(readinessUrl)
                                            .timeout(Duration.ofSeconds(3))
                                            .build(),
                                    HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    == 200;
        } catch (IOException _) {
            return false;
        }
    }

    /** Suspends the process with SIGSTOP. */
    void suspend() throws IOException, InterruptedException {
        signal("-STOP");
    }

    void resume() throws IOException, InterruptedException {
        signal("-CONT");
    }

    private void signal(String signal) throws IOException, InterruptedException {
        int exit = new ProcessBuilder("kill", signal, Long.toString(process.pid()))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        if (exit != 0) {
            throw new IOException("kill " + signal + " of process " + process.pid() + " ended with " + exit);
        }
    }

    /** Restarts the process unless it responds. */
    void restore() throws IOException, InterruptedException {
        if (process.isAlive()) {
            resume();
        }
        if (!process.isAlive() || !isReady()) {
            kill();
            restart();
            awaitReady();
        }
    }

    /** kill -9 */
    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** After a kill. */
    void restart() throws IOException {
        process = launch();
    }

    @Override
    public void close() {
        process.destroyForcibly();
        client.close();
    }
}
