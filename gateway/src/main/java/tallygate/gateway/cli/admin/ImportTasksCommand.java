package tallygate.gateway.cli.admin;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tallygate.gateway.cli.reconcile.ReconcileMixin;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.OfflineDatabase;
import tallygate.gateway.json.PlainJson;
import tallygate.gateway.task.TaskImport;

/** Imports tasks from an existing application's task table. */
@Command(name = "import-tasks", mixinStandardHelpOptions = true)
public final class ImportTasksCommand implements Callable<Integer> {
    private static final int CHUNK = 500;

    @Mixin
    @SuppressWarnings("NullAway.Init")
    private ReconcileMixin reconciling;

    @Option(names = "--table", required = true, paramLabel = "TABLE")
    @SuppressWarnings("NullAway.Init")
    private String table;

    @Option(names = "--account", defaultValue = "shop", paramLabel = "ACCOUNT")
    @SuppressWarnings("NullAway.Init")
    private String account;

    @Option(names = "--route", defaultValue = "", paramLabel = "ROUTE")
    @SuppressWarnings("NullAway.Init")
    private String route;

    @Option(names = "--zone", defaultValue = "+00:00", paramLabel = "ZONE")
    @SuppressWarnings("NullAway.Init")
    private String zone;

    @Option(names = "--processing", defaultValue = "hold", paramLabel = "MODE")
    @SuppressWarnings("NullAway.Init")
    private String processing;

    @Option(names = "--dry-run")
    private boolean isDry;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        TaskImport.Origin origin;
        try {
            origin = new TaskImport.Origin(table, account, route, zone, processing.equals("run"));
        } catch (IllegalArgumentException e) {
            spec.commandLine().getErr().println("tallygate: " + e.getMessage());
            return Exit.USAGE;
        }
        return reconciling.run(database -> importAll(database, origin));
    }

    private int importAll(OfflineDatabase database, TaskImport.Origin origin) {
        if (!route.isEmpty() && !database.config().routes().containsKey(route)) {
            spec.commandLine()
                    .getErr()
                    .println("tallygate: no route " + route + "; the configuration has "
                            + database.config().routes().keySet());
            return Exit.CONFIG;
        }
        TaskImport tasks = database.stores().taskImport();
        long seen = 0;
        long added = 0;
        if (isDry) {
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
        reconciling.out().println(reconciling.asJson() ? json(seen, added) : text(seen, added));
        return Exit.OK;
    }

    private String text(long seen, long added) {
        return table + ": " + seen + " rows, " + added + (isDry ? " would be new (dry run)" : " new");
    }

    private String json(long seen, long added) {
        return PlainJson.MAPPER
                .createObjectNode()
                .put("table", table)
                .put("rows", seen)
                .put("new", added)
                .put("dryRun", isDry)
                .toString();
    }
}
