package tallygate.gateway.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tallygate.config.DatabaseConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Distribution;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.embedded.EmbeddedException;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.runtime.StoreException;

/** Measures the throughput and latency of a private gateway. */
@Command(name = "bench", mixinStandardHelpOptions = true)
public final class BenchCommand extends BaseCommand implements Callable<Integer> {
    @Option(names = "--json")
    private boolean asJson;

    @Option(names = "--html", paramLabel = "FILE")
    private Optional<Path> html = Optional.empty();

    @Option(names = "--config", paramLabel = "FILE")
    private Optional<Path> config = Optional.empty();

    @Option(names = "--seconds", defaultValue = "3", paramLabel = "N")
    private int seconds;

    @Option(names = "--dir", paramLabel = "DIR")
    private Optional<Path> dir = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        Path directory = directory();
        // Stops the child processes if the benchmark is interrupted.
        Thread cleanUp = Thread.ofPlatform().name("end-children").unstarted(() -> {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
            delete(directory);
        });
        Runtime.getRuntime().addShutdownHook(cleanUp);
        try {
            BenchResult result = measure(directory);
            print(result);
            html.ifPresent(file -> BenchPage.write(result, Instant.now(), file));
            return result.valid() ? Exit.OK : Exit.REFUSED;
        } catch (BenchException | EmbeddedException | StoreException e) {
            return fail(Exit.UNAVAILABLE, "bench: " + e.getMessage());
        } finally {
            delete(directory);
        }
    }

    private BenchResult measure(Path directory) throws InterruptedException {
        Path home = Distribution.home()
                .orElseThrow(() -> new BenchException("run bench by the distribution's bin/tallygate"));
        LoadTools tools = LoadTools.in(home);
        BenchPlan plan = plan();
        try (TemporaryDatabase source = source(home, directory, tools)) {
            int seed = new SecureRandom().nextInt(1, 1_000_000_000);
            var load = new LoadGenerator(tools, plan, source.database(), this::printProgress, seed);
            return new BenchRun(home, directory, source.database(), plan, tools, load).run();
        }
    }

    private BenchPlan plan() {
        try {
            return BenchPlan.of(seconds);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }

    private TemporaryDatabase source(Path home, Path directory, LoadTools tools) throws InterruptedException {
        if (config.isEmpty()) {
            return TemporaryDatabase.embedded(home, directory, this::printProgress);
        }
        return switch (GatewayConfig.load(config.get(), ConfigFiles.environment(config.get()))) {
            case Loading.Loaded loaded ->
                switch (loaded.config().database().location()) {
                    case DatabaseConfig.Location.Embedded _ ->
                        TemporaryDatabase.embedded(home, directory, this::printProgress);
                    case DatabaseConfig.Location.External external -> TemporaryDatabase.external(external, tools);
                };
            case Loading.Broken broken ->
                throw new BenchException(
                        "the configuration has problems, see tallygate check-config: " + broken.problems());
        };
    }

    private void print(BenchResult result) {
        if (asJson) {
            out().println(PlainJson.MAPPER.<JsonNode>valueToTree(result));
        } else {
            BenchText.print(result, out());
        }
        out().flush();
    }

    /** Progress goes to standard error, so that standard output holds only the result. */
    private void printProgress(String step) {
        err().println("measuring " + step);
        err().flush();
    }

    private Path directory() {
        try {
            return dir.isPresent()
                    ? Files.createTempDirectory(Files.createDirectories(dir.get()), "bench")
                    : Files.createTempDirectory("tallygate-bench");
        } catch (IOException e) {
            throw new UncheckedIOException("no folder for the run could be made", e);
        }
    }

    /** Best effort: the shutdown hook calls this while the child processes may still be writing. */
    private static void delete(Path directory) {
        try (Stream<Path> all = Files.walk(directory)) {
            all.sorted(Comparator.reverseOrder()).forEach(path -> path.toFile().delete());
        } catch (NoSuchFileException e) {
            // Already deleted at the normal end of the run.
        } catch (IOException e) {
            throw new UncheckedIOException("the folder of the run could not be removed: " + directory, e);
        }
    }
}
