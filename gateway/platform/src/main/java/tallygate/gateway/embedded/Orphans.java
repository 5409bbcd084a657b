package tallygate.gateway.embedded;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the database servers that a previous gateway has left running on the data directory. It waits 5 seconds for
 * each, then asks it to terminate, and kills it after 30 more. The caller must hold the data directory lock, so that no
 * such server belongs to a running gateway.
 */
final class Orphans {
    private static final Logger log = LoggerFactory.getLogger(Orphans.class);
    /** The supervisor of a dead gateway is already stopping its server. */
    private static final int SECONDS_BY_ITSELF = 5;

    private static final int GRACEFUL_STOP_SECONDS = 30;
    private static final int SECONDS_KILLED = 10;
    private static final int POLLS_PER_SECOND = 20;

    private Orphans() {}

    /** Returns when no server runs on the data directory any more. */
    static void stopAll(EmbeddedSettings settings) {
        String argument = ServerCommand.dataDirArgument(settings);
        for (ProcessHandle server : find(argument)) {
            log.info(
                    "pid={} dir={} waiting for an earlier gateway's database server to exit",
                    server.pid(),
                    settings.serverData());
            boolean isGone = isGoneWithin(server, argument, SECONDS_BY_ITSELF)
                    || (server.destroy() && isGoneWithin(server, argument, GRACEFUL_STOP_SECONDS))
                    || (server.destroyForcibly() && isGoneWithin(server, argument, SECONDS_KILLED));
            if (!isGone) {
                throw new EmbeddedException(
                        "A database server of an earlier gateway (process " + server.pid() + ") still uses "
                                + settings.serverData() + " and does not exit: stop it manually, then start again.");
            }
        }
    }

    private static List<ProcessHandle> find(String argument) {
        return ProcessHandle.allProcesses()
                .filter(process -> isServer(process, argument))
                .toList();
    }

    /** The supervisor's command line contains the server's, so only the start is matched. */
    static boolean isServer(ProcessHandle process, String argument) {
        List<String> words = commandLine(process);
        return words.contains(argument) && words.getFirst().matches(".*/(mariadbd|mysqld)");
    }

    /** On Linux the JDK cuts long command lines, so /proc comes first. */
    private static List<String> commandLine(ProcessHandle process) {
        try {
            byte[] line = Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), "cmdline"));
            return List.of(new String(line, StandardCharsets.UTF_8).split("\0"));
        } catch (IOException _) {
            ProcessHandle.Info info = process.info();
            return Stream.concat(
                            info.command().stream(), info.arguments().stream().flatMap(Stream::of))
                    .toList();
        }
    }

    /** Checks the command line, because a zombie counts as gone and its pid may be reused. */
    private static boolean isGoneWithin(ProcessHandle process, String argument, int seconds) {
        try {
            for (int i = 0; i < seconds * POLLS_PER_SECOND && isServer(process, argument); i++) {
                Thread.sleep(1000 / POLLS_PER_SECOND);
            }
            return !isServer(process, argument);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new EmbeddedException("interrupted while an earlier database server was ending");
        }
    }
}
