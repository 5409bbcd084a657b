package tallygate.gateway.embedded;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.guard.EffectGuard;

/**
 * A private MariaDB server as this process's child: unpacked, installed, started, restarted when it dies, and stopped
 * with this process. Its data stays in the data directory, wherever that lies.
 */
public final class EmbeddedDatabase implements AutoCloseable {
    /** For the tables of local handlers, apart from the gateway's own. */
    public static final String HANDLER_SCHEMA = "tallygate_shop";

    private static final Logger log = LoggerFactory.getLogger(EmbeddedDatabase.class);
    private static final String DATABASE = "tallygate";
    private static final int READY_SECONDS_MAX = 120;
    private static final int POLLS_PER_SECOND = 40;
    private static final int RESTART_PAUSE_MILLIS_MAX = 5_000;

    private final EmbeddedSettings settings;
    private final ServerProgram program;
    private final ServerAddress address;
    private final AtomicInteger restarts = new AtomicInteger();
    private final Thread supervisor;
    private volatile ServerProcess server;
    private volatile boolean isClosing;

    private EmbeddedDatabase(
            EmbeddedSettings settings, ServerProgram program, ServerAddress address, ServerProcess server) {
        this.settings = settings;
        this.program = program;
        this.address = address;
        this.server = server;
        this.supervisor = Thread.ofPlatform().daemon().name("embedded-database").unstarted(this::supervise);
    }

    /**
     * Blocks until the server accepts connections.
     *
     * @param lock held by the caller; any server still using the directory is an orphan and is stopped first
     * @param random must be secure, since it generates the password
     * @throws EmbeddedException with what to do
     */
    public static EmbeddedDatabase start(
            EmbeddedSettings settings, DataDirLock lock, RandomGenerator random, Progress progress) {
        lock.checkHeld(settings.dataDir());
        return start(settings, ServerProgram.select(settings, progress), random, progress);
    }

    static EmbeddedDatabase start(
            EmbeddedSettings settings, ServerProgram program, RandomGenerator random, Progress progress) {
        Orphans.stopAll(settings);
        ServerInstall.into(settings, program, progress);
        progress.at(Progress.Step.START, 0);
        ServerAddress address = new ServerAddress(FreePorts.next(), DATABASE, "tallygate", password(random));
        writeSecrets(settings, address);
        ServerLog.begin(settings.home().resolve("server.log"));
        ServerProcess server = run(settings, program, address);
        EmbeddedDatabase database = new EmbeddedDatabase(settings, program, address, server);
        awaitReady(settings, server);
        database.supervisor.start();
        progress.at(Progress.Step.READY, 100);
        log.info("port={} dir={} embedded database is ready", address.port(), settings.serverData());
        return database;
    }

    /** That of {@link #HANDLER_SCHEMA} since the server's last start, for another process; empty if it cannot be read. */
    public static Optional<ServerAddress> handlerSchemaOf(Path dataDir) {
        var options = new Properties();
        try (Reader file = Files.newBufferedReader(clientFile(EmbeddedSettings.below(dataDir, Optional.empty())))) {
            options.load(file);
            return Optional.of(new ServerAddress(
                    Integer.parseInt(options.getProperty("port")),
                    HANDLER_SCHEMA,
                    options.getProperty("user"),
                    options.getProperty("password")));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static Path clientFile(EmbeddedSettings settings) {
        return settings.home().resolve("client.cnf");
    }

    public ServerAddress address() {
        return address;
    }

    /** How often the server died and was started again. */
    public int restarts() {
        return restarts.get();
    }

    /** Kills the server without warning, for drills; it is started again as after any other death. */
    public void crash() {
        server.kill();
    }

    /** Stops the server cleanly; all that was committed is on disk already. */
    @Override
    public void close() {
        isClosing = true;
        supervisor.interrupt();
        server.stop();
        Orphans.stopAll(settings);
    }

    private static ServerProcess run(EmbeddedSettings settings, ServerProgram program, ServerAddress address) {
        List<String> command = ServerCommand.run(settings, program, address.port(), initFile(settings));
        return ServerProcess.start(command, program.base(), settings.home().resolve("server.log"), address.port());
    }

    private static void awaitReady(EmbeddedSettings settings, ServerProcess server) {
        try {
            for (int i = 0; i < READY_SECONDS_MAX * POLLS_PER_SECOND; i++) {
                if (server.acceptsConnections()) {
                    return;
                }
                if (!server.isAlive()) {
                    throw failed(settings, "ended with exit code " + server.exitCode());
                }
                Thread.sleep(1000 / POLLS_PER_SECOND);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            server.stop();
            throw new EmbeddedException("interrupted while the embedded database was starting");
        }
        server.stop();
        throw failed(settings, "accepted no connections within " + READY_SECONDS_MAX + " s and was stopped");
    }

    private static EmbeddedException failed(EmbeddedSettings settings, String what) {
        Path serverLog = settings.home().resolve("server.log");
        return new EmbeddedException("The embedded database " + what + ": " + ServerLog.tail(serverLog) + " See "
                + serverLog + ". The data is kept; fix the cause and start again.");
    }

    private void supervise() {
        int failures = 0;
        while (!isClosing) {
            try {
                server.onExit().join();
                if (isClosing) {
                    return;
                }
                server.closeInput();
                restarts.incrementAndGet();
                log.warn("exit={} embedded database died; restarting it", server.exitCode());
                Orphans.stopAll(settings);
                server = run(settings, program, address);
                awaitReady(settings, server);
                log.info("port={} embedded database is back", address.port());
                failures = 0;
            } catch (RuntimeException e) {
                failures++;
                if (isClosing || !pauseBeforeRetry(failures, e)) {
                    return;
                }
            }
        }
    }

    /** @return false if interrupted */
    private boolean pauseBeforeRetry(int failures, RuntimeException cause) {
        long pause = Math.min(RESTART_PAUSE_MILLIS_MAX, 200L << Math.min(failures, 10));
        log.atError()
                .setCause(cause)
                .log("failures={} embedded database failed to start; retrying in {} ms", failures, pause);
        try {
            Thread.sleep(pause);
            return true;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static String password(RandomGenerator random) {
        byte[] bytes = new byte[24];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static Path initFile(EmbeddedSettings settings) {
        return settings.home().resolve("init.sql");
    }

    /** Writes the SQL that creates the user, and an option file for command-line clients. */
    private static void writeSecrets(EmbeddedSettings settings, ServerAddress address) {
        List<String> statements = new ArrayList<>(List.of(
                "CREATE DATABASE IF NOT EXISTS %s CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;".formatted(DATABASE),
                "CREATE DATABASE IF NOT EXISTS %s CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;".formatted(HANDLER_SCHEMA),
                EffectGuard.TABLE
                                .replace("applied_effect", HANDLER_SCHEMA + ".applied_effect")
                                .replace('\n', ' ') + ";",
                "CREATE USER IF NOT EXISTS %s@'127.0.0.1';".formatted(address.user()),
                "ALTER USER %s@'127.0.0.1' IDENTIFIED BY '%s';".formatted(address.user(), address.password()),
                "GRANT ALL ON `tallygate%%`.* TO %s@'127.0.0.1';".formatted(address.user())));
        statements.addAll(settings.initSql());
        writeSecret(initFile(settings), String.join("\n", statements) + "\n");
        writeSecret(clientFile(settings), """
            [client]
            protocol=tcp
            host=127.0.0.1
            port=%d
            user=%s
            password=%s
            """.formatted(address.port(), address.user(), address.password()));
    }

    private static void writeSecret(Path file, String text) {
        try {
            Files.deleteIfExists(file);
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, text, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new EmbeddedException("The embedded database's file " + file + " cannot be written: " + e, e);
        }
    }
}
