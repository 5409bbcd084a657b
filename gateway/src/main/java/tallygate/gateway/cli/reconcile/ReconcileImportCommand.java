package tallygate.gateway.cli.reconcile;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.gateway.bootstrap.factory.ReconciliationFactory;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.reconcile.Account;

/** Imports or previews statement files. */
@Command(name = "import", mixinStandardHelpOptions = true)
final class ReconcileImportCommand implements Callable<Integer> {

    @Mixin
    @SuppressWarnings("NullAway.Init")
    private ReconcileMixin reconciling;

    @Mixin
    @SuppressWarnings("NullAway.Init")
    private AccountPeriod selection;

    @Option(names = "--sha1", paramLabel = "HEX")
    private String sha1 = "";

    @Option(names = "--dry-run")
    private boolean dryRun;

    @Option(names = "--replace")
    private boolean replace;

    @Parameters(paramLabel = "FILE", arity = "1..*", descriptionKey = "FILE")
    @SuppressWarnings("NullAway.Init")
    private List<Path> files;

    @Override
    public Integer call() throws InterruptedException {
        StatementFiles imports = new StatementFiles(
                reconciling,
                selection.period(),
                selection.account(),
                files,
                new StatementFiles.Options(sha1, dryRun, replace));
        return reconciling.run(
                database -> {
                    Optional<Account> found = reconciling.account(database, selection.account());
                    if (found.isEmpty()) {
                        return Exit.REFUSED;
                    }
                    imports.importInto(
                            new ReconciliationFactory(database.config(), database.bindings())
                                    .importer(database.stores(), Clock.systemUTC()),
                            found.get());
                    return Exit.OK;
                },
                imports::upload);
    }
}
