package tallygate.gateway.cli.drill;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Distribution;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.database.Database;
import tallygate.gateway.embedded.DataDirLock;
import tallygate.gateway.embedded.EmbeddedException;
import tallygate.gateway.embedded.Trees;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.schema.Finding;

/**
 * Runs the fault drill: it starts a private gateway, database and sample services, kills, stalls or disturbs them while
 * webhooks and sagas run, and checks that nothing is lost or done twice. Exits with 1 unless all exercises pass.
 */
@Command(name = "drill", mixinStandardHelpOptions = true)
public final class DrillCommand extends BaseCommand implements Callable<Integer> {
    @Option(names = "--rounds", defaultValue = "3", paramLabel = "N")
    private int rounds;

    @Option(names = "--config", paramLabel = "FILE")
    private Optional<Path> config = ConfigFiles.own();

    @Option(names = "--json")
    private boolean isJson;

    @Option(names = "--seed", paramLabel = "N")
    private Optional<Long> seed = Optional.empty();

    @Option(names = "--only", split = ",", paramLabel = "TEXT")
    private List<String> only = List.of();

    @Option(
            names = "--without-guard",
            hidden = true,
            description = "Run the services without their guard, to show that the drill detects violations.")
    private boolean isUnguarded;

    @Override
    public Integer call() throws InterruptedException {
        // Stops the child processes if the drill is interrupted.
        Thread stopChildren = Thread.ofPlatform()
                .name("end-children")
                .unstarted(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly));
        Runtime.getRuntime().addShutdownHook(stopChildren);
        PrintWriter out = out();
        try {
            Optional<Path> dataDir = dataDir();
            DrillReport report = drill(out);
            if (isJson) {
                report.json(out);
            } else {
                report.text(out);
            }
            if (dataDir.isPresent() && only.isEmpty()) {
                new LastDrill(
                                report.ended(),
                                rounds,
                                report.results().verdicts().size(),
                                report.results().faults().size())
                        .write(dataDir.get());
            }
            return report.results().hasPassed() ? Exit.OK : Exit.REFUSED;
        } catch (IOException | EmbeddedException | StoreException e) {
            return fail(Exit.UNAVAILABLE, "the drill could not be run: " + e.getMessage());
        } finally {
            Runtime.getRuntime().removeShutdownHook(stopChildren);
        }
    }

    /** @throws IOException if the configuration is unreadable, so that this shows before the drill runs */
    private Optional<Path> dataDir() throws IOException {
        try {
            return config.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ConfigFiles.locate(config.get()).dataDir());
        } catch (ApiAccess.Unreachable e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private DrillReport drill(PrintWriter out) throws IOException, InterruptedException {
        Instant startedAt = Clock.systemUTC().instant();
        long runSeed = seed.orElseGet(() -> new SecureRandom().nextLong(1, 1_000_000_000));
        Path folder = Files.createTempDirectory("tallygate-drill");
        String yaml = "data-dir: \"" + folder.resolve("data") + "\"\nmode: development\n";
        if (!(GatewayConfig.parse(yaml, folder, Map.of()) instanceof Loading.Loaded loaded)) {
            throw new IOException("the drill's own configuration is not valid");
        }
        boolean hasPassed = true;
        try (DataDirLock lock = DataDirLock.take(loaded.config().dataDir());
                DatabaseSource database = DatabaseSource.of(loaded.config(), lock, Distribution.home(), (_, _) -> {});
                Database stores = Database.open(database.settings(), System::nanoTime);
                DrillRig rig = new DrillRig(folder, database, !isUnguarded)) {
            String server = stores.check(Clock.systemUTC()).stream()
                    .filter(finding -> finding.what().equals("version"))
                    .findFirst()
                    .map(Finding::value)
                    .orElse("embedded MariaDB");
            DrillResults results = new DrillResults(verdict -> printProgress(out, verdict));
            runRounds(rig, stores, results, runSeed);
            hasPassed = results.hasPassed();
            return new DrillReport(
                    startedAt,
                    Clock.systemUTC().instant(),
                    rounds,
                    only,
                    runSeed,
                    server,
                    results,
                    hasPassed ? Optional.empty() : Optional.of(folder));
        } finally {
            // Keep the logs if an exercise failed.
            for (Path path : hasPassed ? List.of(folder) : List.of(folder.resolve("data"), folder.resolve("gateway"))) {
                Trees.delete(path);
            }
        }
    }

    private void runRounds(DrillRig rig, Database stores, DrillResults results, long runSeed)
            throws InterruptedException {
        RandomGenerator random = new SplittableRandom(runSeed);
        String run = "d" + runSeed;
        var sagas = new DrillSagas(rig, stores, results, random, run);
        var tasks = new DrillTasks(rig, stores, results, Clock.systemUTC(), run);
        DrillExercise.Restorable environment = () -> {
            rig.restore();
            sagas.restore();
        };
        var drill = new DrillRounds(results, environment, System::nanoTime);
        for (int round = 1; round <= rounds; round++) {
            List<DrillExercise> all = new ArrayList<>(sagas.all());
            all.addAll(tasks.all());
            for (DrillExercise exercise : shuffled(all, random)) {
                if (only.isEmpty() || only.stream().anyMatch(exercise.name()::contains)) {
                    drill.run(round, exercise);
                }
            }
        }
    }

    private static List<DrillExercise> shuffled(List<DrillExercise> exercises, RandomGenerator random) {
        List<DrillExercise> rest = new ArrayList<>(exercises);
        List<DrillExercise> order = new ArrayList<>();
        while (!rest.isEmpty()) {
            order.add(rest.remove(random.nextInt(rest.size())));
        }
        return order;
    }

    private void printProgress(PrintWriter out, DrillResults.Verdict verdict) {
        if (!isJson) {
            out.println(DrillReport.line(verdict));
            out.flush();
        }
    }
}
