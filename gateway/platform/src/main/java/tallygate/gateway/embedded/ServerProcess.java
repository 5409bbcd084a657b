package tallygate.gateway.embedded;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs the server under a supervising shell in its own session, so that Ctrl-C does not reach it. The shell stops the
 * server cleanly when its stdin closes, even after kill -9 of the gateway, and exits when the server does.
 */
final class ServerProcess {
    /** Started as {@code sh -c WATCHDOG keeper mariadbd …}. */
    private static final String WATCHDOG = """
        exec 3<&0 </dev/null
        "$@" 3<&- &
        server=$!
        { cat <&3 >/dev/null; kill -TERM "$server"; } 2>/dev/null &
        watch=$!
        exec 3<&-
        wait "$server"
        code=$?
        kill "$watch" 2>/dev/null
        exit "$code"
        """;

    /** macOS has no setsid command, but it has Perl. */
    private static final String DETACH = """
        command -v setsid >/dev/null && exec setsid "$@"
        exec perl -MPOSIX -e 'setsid(); exec @ARGV' "$@"
        """;

    private static final int GREETING_MILLIS_MAX = 500;
    private static final int STOP_SECONDS_MAX = 30;

    private final Process supervisor;
    private final int port;

    private ServerProcess(Process supervisor, int port) {
        this.supervisor = supervisor;
        this.port = port;
    }

    static ServerProcess start(List<String> server, Path base, Path outputTo, int port) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", DETACH, "detach", "sh", "-c", WATCHDOG, "keeper"));
        command.addAll(server);
        ProcessBuilder builder = new ProcessBuilder(command);
        ServerCommand.environment(builder, base);
        builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(outputTo.toFile()));
        try {
            return new ServerProcess(builder.start(), port);
        } catch (IOException e) {
            throw new EmbeddedException("The embedded database's supervisor cannot be started (it needs sh): " + e, e);
        }
    }

    boolean isAlive() {
        return supervisor.isAlive();
    }

    int exitCode() {
        return supervisor.exitValue();
    }

    CompletableFuture<?> onExit() {
        return supervisor.onExit();
    }

    /** Checks for the server's handshake. It opens its port only after recovery. */
    boolean acceptsConnections() {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(GREETING_MILLIS_MAX);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), GREETING_MILLIS_MAX);
            byte[] head = socket.getInputStream().readNBytes(5);
            return head.length == 5 && head[4] == 10;
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Stops cleanly by closing the supervisor's stdin. A server that does not exit in time is left to the next start.
     */
    void stop() {
        try {
            supervisor.getOutputStream().close();
            if (!supervisor.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
                supervisor.destroyForcibly();
            }
        } catch (IOException _) {
            supervisor.destroyForcibly();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Kills the server without a clean shutdown. Its supervisor then exits. */
    void kill() {
        supervisor.descendants().forEach(ProcessHandle::destroyForcibly);
    }

    /** Lets the supervisor's stdin reader exit after the server has. */
    void closeInput() {
        try {
            supervisor.getOutputStream().close();
        } catch (IOException _) {
            supervisor.destroyForcibly();
        }
    }
}
