package tallygate.gateway.cli.restore;

import static tallygate.gateway.cli.restore.RestoreException.message;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.config.Loading;
import tallygate.config.source.Problems;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.FileErrors;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.database.Database;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.node.NodeStore;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.schema.Finding;
import tallygate.gateway.schema.OwnTables;

/** Writes a restore script for the configured database, which it does not change. */
@Command(name = "restore-script", mixinStandardHelpOptions = true)
public final class RestoreScriptCommand extends BaseCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE")
    private Path configFile = ConfigFiles.standard();

    @Option(names = "--output", paramLabel = "FILE")
    private Path output = Path.of("restore.sql");

    @Option(names = "--stop-at", paramLabel = "LOG:POSITION")
    private Optional<String> stopAt = Optional.empty();

    @Option(names = "--skip-statements")
    private boolean skipsStatements;

    @Parameters(index = "0", paramLabel = "DUMP", descriptionKey = "DUMP")
    private Path dump;

    @Parameters(index = "1..*", paramLabel = "LOG", descriptionKey = "LOG")
    private List<Path> logs = new ArrayList<>();

    @Override
    public Integer call() {
        var limits = new BinlogReplay.Limits(
                stopAt.map(text -> LogPosition.parse(text).orElseThrow(() -> usageError(message("usage.stop-at")))),
                skipsStatements);
        if (!output.toString().endsWith(".sql")
                || output.toAbsolutePath()
                        .normalize()
                        .equals(dump.toAbsolutePath().normalize())) {
            throw usageError(message("usage.output"));
        }
        Loading loading = ConfigFiles.loadWithoutSecrets(configFile, new Problems());
        if (!(loading instanceof Loading.Loaded loaded)) {
            return fail(
                    Exit.CONFIG,
                    configFile + ": " + ((Loading.Broken) loading).problems().getFirst());
        }
        Optional<DatabaseSettings> settings = DatabaseSource.external(loaded.config());
        if (settings.isEmpty()) {
            return fail(Exit.CONFIG, message("database.embedded"));
        }
        String database = settings.get().url().replaceFirst("\\?.*", "").replaceFirst(".*/", "");
        List<Path> logFiles;
        try {
            requireReadable(dump);
            logFiles = logFiles();
        } catch (IOException e) {
            return Terminal.failToRead(err(), e);
        }
        try {
            requireReplaceable(settings.get().forCommand());
            boolean hasSagas = !loaded.config().sagas().definitions().isEmpty();
            report(
                    new RestoreScript(
                                    database,
                                    dump,
                                    logFiles,
                                    limits,
                                    loaded.config().routes().keySet(),
                                    hasSagas)
                            .writeTo(output),
                    hasSagas);
            return Exit.OK;
        } catch (RestoreException e) {
            return fail(Exit.DATA, e.getMessage());
        } catch (IOException e) {
            return fail(Exit.CANNOT_CREATE, FileErrors.cannotWrite(output, e));
        } catch (StoreException e) {
            return fail(Exit.UNAVAILABLE, message("database.unreachable", String.valueOf(e.getMessage())));
        }
    }

    /** A folder stands for its binary logs, because the user's shell may not be able to list it. */
    private List<Path> logFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path log : logs) {
            if (Files.isDirectory(log)) {
                try (Stream<Path> all = Files.list(log)) {
                    all.filter(LogPosition::isLogFile).forEach(files::add);
                }
            } else {
                files.add(log);
            }
        }
        for (Path file : files) {
            requireReadable(file);
        }
        return files;
    }

    private static void requireReadable(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.readNBytes(1);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            throw new FileSystemException(file.toString(), null, e.getMessage());
        }
    }

    private static void requireReplaceable(DatabaseSettings settings) throws RestoreException {
        try (Database stores = Database.open(settings, System::nanoTime)) {
            for (Finding finding : stores.check(Clock.systemUTC())) {
                if (OwnTables.isNameClash(finding)) {
                    throw new RestoreException("database.clash", finding.value());
                }
            }
            List<String> running = runningNodes(stores);
            if (!running.isEmpty()) {
                throw new RestoreException("database.in-use", String.join(", ", running));
            }
        }
    }

    private static List<String> runningNodes(Database stores) {
        try {
            return stores.nodes().nodes().stream()
                    .filter(NodeStore.NodeRow::isAlive)
                    .map(NodeStore.NodeRow::name)
                    .toList();
        } catch (StoreException _) {
            return List.of(); // the server has just responded, so the table is missing
        }
    }

    private void report(BinlogReplay.Result result, boolean hasSagas) {
        PrintWriter out = out();
        result.warnings().forEach(warning -> out.println(message("warning", warning)));
        result.lastEvent().ifPresent(time -> out.println(message("replayed", result.transactions(), time)));
        out.println(message("written", output));
        out.println(message("paused"));
        if (hasSagas) {
            out.println(message("sagas.counted"));
            out.println(message("sagas.steps"));
        }
        out.flush();
    }
}
