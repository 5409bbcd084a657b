package tallygate.gateway.cli.admin;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tallygate.gateway.cli.reconcile.ReconcileMixin;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.OfflineDatabase;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.operations.TaskImport;

/**
 * Copies the rows of a merchant's previous task table, on the same database server, into the gateway's tasks. A second
 * run adds only new rows. Rows that were in progress are held, unless {@code --processing run} is given.
 */
@Command(name = "import-tasks", mixinStandardHelpOptions = true)
public final class ImportTasksCommand extends BaseCommand implements Callable<Integer> {
    private static final int CHUNK = 500;

    @Mixin
    private ReconcileMixin common;

    @Option(names = "--table", required = true, paramLabel = "TABLE")
    private String table;

    @Option(names = "--account", defaultValue = "shop", paramLabel = "ACCOUNT")
    private String account;

    @Option(names = "--route", defaultValue = "", paramLabel = "ROUTE")
    private String route;

    @Option(names = "--zone", defaultValue = "+00:00", paramLabel = "ZONE")
    private String zone;

    @Option(names = "--processing", defaultValue = "hold", paramLabel = "MODE")
    private String processing;

    @Option(names = "--dry-run")
    private boolean dryRun;

    @Override
    public Integer call() throws InterruptedException {
        if (!List.of("hold", "run").contains(processing)) {
            throw usageError(Terminal.message("usage.invalid", processing, "--processing"));
        }
        TaskImport.Origin origin;
        try {
            origin = new TaskImport.Origin(table, account, route, zone, processing.equals("run"));
        } catch (IllegalArgumentException e) {
            return fail(Exit.USAGE, e.getMessage());
        }
        return common.run(database -> importAll(database, origin));
    }

    private int importAll(OfflineDatabase database, TaskImport.Origin origin) {
        if (!route.isEmpty() && !database.config().routes().containsKey(route)) {
            return fail(
                    Exit.CONFIG,
                    "no route " + route + "; the configuration has "
                            + database.config().routes().keySet());
        }
        TaskImport tasks = database.stores().taskImport();
        long seen = 0;
        long added = 0;
        if (dryRun) {
            TaskImport.Chunk all = tasks.look(origin);
            seen = all.seen();
            added = all.added();
        } else {
            TaskImport.Chunk chunk = tasks.take(origin, Long.MIN_VALUE, CHUNK);
            while (chunk.seen() > 0) {
                seen += chunk.seen();
                added += chunk.added();
                chunk = tasks.take(origin, chunk.lastId(), CHUNK);
            }
        }
        common.out().println(common.asJson() ? json(seen, added) : text(seen, added));
        return Exit.OK;
    }

    private String text(long seen, long added) {
        return table + ": " + seen + (seen == 1 ? " row, " : " rows, ") + added
                + (dryRun ? " would be new (dry run)" : " new");
    }

    private String json(long seen, long added) {
        return PlainJson.MAPPER
                .createObjectNode()
                .put("table", table)
                .put("rows", seen)
                .put("new", added)
                .put("dryRun", dryRun)
                .toString();
    }
}
