package tallygate.gateway.cli;

import static tallygate.gateway.cli.support.Terminal.message;

import java.util.List;
import java.util.ResourceBundle;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import tallygate.gateway.cli.admin.AuditCommand;
import tallygate.gateway.cli.admin.HealthCommand;
import tallygate.gateway.cli.admin.ImportTasksCommand;
import tallygate.gateway.cli.admin.JobsCommand;
import tallygate.gateway.cli.admin.KeysCommand;
import tallygate.gateway.cli.admin.LanesCommand;
import tallygate.gateway.cli.admin.LedgerCommand;
import tallygate.gateway.cli.admin.RejectedCommand;
import tallygate.gateway.cli.admin.ReloadCommand;
import tallygate.gateway.cli.admin.ReplayCommand;
import tallygate.gateway.cli.admin.TasksCommand;
import tallygate.gateway.cli.admin.TokenCommand;
import tallygate.gateway.cli.admin.UserCommand;
import tallygate.gateway.cli.bench.BenchCommand;
import tallygate.gateway.cli.check.CheckConfigCommand;
import tallygate.gateway.cli.check.CheckReceiverCommand;
import tallygate.gateway.cli.check.ChecklistCommand;
import tallygate.gateway.cli.check.RestoreCheckCommand;
import tallygate.gateway.cli.drill.DrillCommand;
import tallygate.gateway.cli.drill.DrillServiceCommand;
import tallygate.gateway.cli.init.InitCommand;
import tallygate.gateway.cli.reconcile.ReconcileCommand;
import tallygate.gateway.cli.restore.RestoreScriptCommand;
import tallygate.gateway.cli.serve.RecordStartCommand;
import tallygate.gateway.cli.serve.ServeCommand;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.cli.verify.SignCommand;
import tallygate.gateway.cli.verify.VerifyCommand;

/** The command line: results on stdout, logs on stderr. */
@Command(name = "tallygate", mixinStandardHelpOptions = true, versionProvider = Main.Version.class)
public final class Main {
    private static final List<Entry> COMMANDS = List.of(
            new Entry("init", InitCommand::new),
            new Entry("serve", ServeCommand::new),
            new Entry("reload", ReloadCommand::new),
            new Entry("check-config", CheckConfigCommand::new),
            new Entry("check-receiver", CheckReceiverCommand::new),
            new Entry("verify", VerifyCommand::new),
            new Entry("sign", SignCommand::new),
            new Entry("rejected", RejectedCommand::new),
            new Entry("keys", KeysCommand::new),
            new Entry("health", HealthCommand::new),
            new Entry("reconcile", ReconcileCommand::new),
            new Entry("ledger", LedgerCommand::new),
            new Entry("tasks", TasksCommand::new),
            new Entry("jobs", JobsCommand::new),
            new Entry("replay", ReplayCommand::new),
            new Entry("lanes", LanesCommand::new),
            new Entry("audit", AuditCommand::new),
            new Entry("user", UserCommand::new),
            new Entry("token", TokenCommand::new),
            new Entry("import-tasks", ImportTasksCommand::new),
            new Entry("bench", BenchCommand::new),
            new Entry("drill", DrillCommand::new),
            new Entry("restore-script", RestoreScriptCommand::new),
            new Entry("restore-check", RestoreCheckCommand::new),
            new Entry("drill-service", DrillServiceCommand::new),
            new Entry("checklist", ChecklistCommand::new),
            new Entry("record-start", RecordStartCommand::new));

    /** @param made creates the command lazily, which defers picocli's annotation scan */
    private record Entry(String name, Supplier<Object> made) {}

    private Main() {}

    public static void main(String[] args) {
        System.exit(commandLine(args).execute(args));
    }

    /** Registers every command. */
    public static CommandLine commandLine() {
        return with(COMMANDS);
    }

    /** Registers only the named command, because reading the annotations of all takes a fifth of the startup time. */
    static CommandLine commandLine(String[] args) {
        List<Entry> named = COMMANDS.stream()
                .filter(command -> args.length > 0 && command.name().equals(args[0]))
                .toList();
        return with(named.isEmpty() ? COMMANDS : named);
    }

    private static CommandLine with(List<Entry> commands) {
        CommandLine line = new CommandLine(new Main());
        commands.forEach(
                command -> line.addSubcommand(command.name(), command.made().get()));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setDefaultValueProvider(Main::defaultValue);
        line.setResourceBundle(ResourceBundle.getBundle(
                "tallygate.messages.help", Terminal.language().locale()));
        line.setExitCodeExceptionMapper(_ -> Exit.SOFTWARE);
        line.setParameterExceptionHandler((problem, _) -> {
            CommandLine at = problem.getCommandLine();
            at.getErr().println("tallygate: " + problem.getMessage());
            if (!at.getSubcommands().isEmpty()) {
                at.getErr()
                        .println(message(
                                "usage.commands",
                                String.join(", ", at.getHelp().subcommands().keySet())));
            }
            at.getErr()
                    .println(message(
                            "usage.see",
                            Terminal.command()
                                    + at.getCommandSpec()
                                            .qualifiedName()
                                            .substring(line.getCommandName().length())));
            return Exit.USAGE;
        });
        return line;
    }

    /** {@code TALLYGATE_CONFIG} stands in for {@code --config}, except for bench, which would put load on that database. */
    private static @Nullable String defaultValue(CommandLine.Model.ArgSpec argument) {
        boolean applies = argument instanceof CommandLine.Model.OptionSpec option
                && option.longestName().equals("--config")
                && !option.command().name().equals("bench");
        String file = System.getenv().getOrDefault("TALLYGATE_CONFIG", "");
        return applies && !file.isEmpty() ? file : null;
    }

    /** The version of the jar. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Main.class.getPackage().getImplementationVersion();
            return new String[] {"tallygate " + (version == null ? "(unpackaged)" : version)};
        }
    }
}
