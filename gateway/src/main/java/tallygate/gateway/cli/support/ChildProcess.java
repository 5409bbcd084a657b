package tallygate.gateway.cli.support;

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
import java.util.concurrent.TimeUnit;
import tallygate.config.source.EnvironmentOverrides;

/**
 * A private server in a child process, which can be paused, killed and started again. It inherits no configuration
 * overrides, because they may name the real database or receiver.
 */
public final class ChildProcess implements AutoCloseable {

    private final List<String> command;
    private final Map<String, String> environment;
    private final Path log;
    private final URI readinessUrl;
    private final Duration readyTimeout;
    private final HttpClient client =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();
    private Process process;

    /**
     * Starts the process without waiting for it.
     *
     * @param readinessUrl responds 200 once the process is ready
     */
    public ChildProcess(
            List<String> command, Map<String, String> environment, Path log, URI readinessUrl, Duration readyTimeout)
            throws IOException {
        this.command = List.copyOf(command);
        this.environment = Map.copyOf(environment);
        this.log = log;
        this.readinessUrl = readinessUrl;
        this.readyTimeout = readyTimeout;
        this.process = launch();
    }

    public long pid() {
        return process.pid();
    }

    private Process launch() throws IOException {
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith(EnvironmentOverrides.PREFIX));
        builder.environment().putAll(environment);
        return builder.start();
    }

    public void awaitReady() throws IOException, InterruptedException {
        long until = System.nanoTime() + readyTimeout.toNanos();
        while (!isReady()) {
            if (!process.isAlive() || System.nanoTime() > until) {
                String output = Files.readString(log);
                throw new IOException(
                        "the process " + log.getFileName().toString().replace(".log", "")
                                + " did not become ready; its log ends with: "
                                + output.substring(Math.max(0, output.length() - 2_000)));
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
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
    public void suspend() throws IOException, InterruptedException {
        signal("-STOP");
    }

    public void resume() throws IOException, InterruptedException {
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
    public void restore() throws IOException, InterruptedException {
        if (process.isAlive()) {
            resume();
        }
        if (!process.isAlive() || !isReady()) {
            kill();
            restart();
            awaitReady();
        }
    }

    /** Sends SIGKILL and waits for the process to exit. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Starts the process again after {@link #kill}. */
    public void restart() throws IOException {
        process = launch();
    }

    @Override
    public void close() {
        process.destroyForcibly();
        client.close();
    }
}
