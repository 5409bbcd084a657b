package tallygate.gateway.cli.reconcile;

import picocli.CommandLine.Command;
import tallygate.gateway.cli.support.BaseCommand;

/** Groups the reconciliation subcommands. */
@Command(
        name = "reconcile",
        mixinStandardHelpOptions = true,
        subcommands = {
            ReconcileImportCommand.class,
            ReconcileRunCommand.class,
            ReconcileShowCommand.class,
            ReconcileShopCommand.class,
            ReconcileAnswerCommand.class,
            ReconcileFetchCommand.class,
            ReconcileBackfillCommand.class
        })
public final class ReconcileCommand extends BaseCommand implements Runnable {
    @Override
    public void run() {
        throw usageError("missing subcommand: import, run, show, shop, answer, fetch, backfill");
    }
}
