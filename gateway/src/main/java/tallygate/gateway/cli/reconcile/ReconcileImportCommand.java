package tallygate.gateway.cli.reconcile;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.reconcile.statement.Period;

/** Imports or previews statement files. */
@Command(name = "import", mixinStandardHelpOptions = true)
final class ReconcileImportCommand implements Callable<Integer> {
    /** Larger files are read in this process, so that they take none of a running gateway's heap. */
    private static final long SMALL_BYTES_MAX = 32L << 20;

    @Mixin
    private ReconcileMixin common;

    @Mixin
    private AccountPeriod selection;

    @Option(names = "--sha1", paramLabel = "HEX")
    private String sha1 = "";

    @Option(names = "--dry-run")
    private boolean dryRun;

    @Option(names = "--replace")
    private boolean replace;

    @Parameters(paramLabel = "FILE", arity = "1..*", descriptionKey = "FILE")
    private List<Path> files;

    @Override
    public Integer call() throws InterruptedException {
        // Programs that read the JSON of a range expect one result per day and file, as released.
        List<Optional<Period>> periods = selection
                .period()
                .filter(_ -> common.asJson())
                .map(range -> range.days().stream()
                        .map(day -> Optional.of(Period.of(day)))
                        .toList())
                .orElse(List.of(selection.period()));
        var options = new StatementFiles.Options(sha1, dryRun, replace);
        boolean areSmall =
                files.stream().mapToLong(file -> file.toFile().length()).sum() <= SMALL_BYTES_MAX;
        return common.run((_, _) -> false, areSmall, api -> {
            for (Optional<Period> period : periods) {
                new StatementFiles(common, period, selection.account(), files, options).upload(api);
            }
            return Exit.OK;
        });
    }
}
