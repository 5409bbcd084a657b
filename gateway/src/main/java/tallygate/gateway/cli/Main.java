package tallygate.gateway.cli;

import static tallygate.gateway.cli.support.Terminal.message;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.UsageMessageSpec;
import tallygate.gateway.admin.web.GivenTime;
import tallygate.gateway.cli.admin.AuditCommand;
import tallygate.gateway.cli.admin.DeliveriesCommand;
import tallygate.gateway.cli.admin.HealthCommand;
import tallygate.gateway.cli.admin.ImportTasksCommand;
import tallygate.gateway.cli.admin.JobsCommand;
import tallygate.gateway.cli.admin.KeysCommand;
import tallygate.gateway.cli.admin.LedgerCommand;
import tallygate.gateway.cli.admin.PaymentsCommand;
import tallygate.gateway.cli.admin.RejectedCommand;
import tallygate.gateway.cli.admin.ReloadCommand;
import tallygate.gateway.cli.admin.ReplayCommand;
import tallygate.gateway.cli.admin.RoutesCommand;
import tallygate.gateway.cli.admin.StatusCommand;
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
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.RelativeTime;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.cli.verify.SignCommand;
import tallygate.gateway.cli.verify.VerifyCommand;

/** The command line: results on stdout, logs on stderr. */
@Command(name = "tallygate", mixinStandardHelpOptions = true, versionProvider = Main.Version.class)
public final class Main {
    private static final List<Group> GROUPS = List.of(
            new Group(
                    "everyday",
                    List.of(
                            InitCommand.class,
                            ServeCommand.class,
                            CheckConfigCommand.class,
                            SignCommand.class,
                            StatusCommand.class,
                            PaymentsCommand.class,
                            DeliveriesCommand.class,
                            RoutesCommand.class,
                            ReconcileCommand.class)),
            new Group("live", List.of(CheckReceiverCommand.class, ChecklistCommand.class, ImportTasksCommand.class)),
            new Group(
                    "fix",
                    List.of(
                            RejectedCommand.class,
                            VerifyCommand.class,
                            LedgerCommand.class,
                            JobsCommand.class,
                            ReplayCommand.class)),
            new Group("access", List.of(UserCommand.class, TokenCommand.class, KeysCommand.class, AuditCommand.class)),
            new Group(
                    "operate",
                    List.of(
                            ReloadCommand.class,
                            HealthCommand.class,
                            RecordStartCommand.class,
                            CompletionCommand.class)),
            new Group("restore", List.of(RestoreScriptCommand.class, RestoreCheckCommand.class)),
            new Group("test", List.of(BenchCommand.class, DrillCommand.class, DrillServiceCommand.class)));

    /** A section of the help. */
    private record Group(String name, List<Class<?>> commands) {}

    private Main() {}

    public static void main(String[] args) {
        // Some locales have digits of their own, which must not reach SQL, URLs or keys.
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        // Spares picocli the search for Groovy and for JDBC's types.
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java.sql.*");
        System.exit(commandLine(args).execute(args));
    }

    /**
     * Registers only the named command, if any, because reading the annotations of all takes a fifth of the startup
     * time. The list of commands needs only their names.
     */
    public static CommandLine commandLine(String... args) {
        List<String> words = List.of(args);
        List<Class<?>> all =
                GROUPS.stream().flatMap(group -> group.commands().stream()).toList();
        List<Class<?>> named =
                all.stream().filter(type -> words.indexOf(name(type)) == 0).toList();
        CommandLine line = new CommandLine(new Main());
        if (words.equals(List.of("--help")) || words.equals(List.of("-h"))) {
            for (Class<?> type : all) {
                var listed = CommandLine.Model.CommandSpec.create();
                listed.usageMessage().hidden(type.getAnnotation(Command.class).hidden());
                line.addSubcommand(name(type), listed);
            }
        } else {
            (named.isEmpty() ? all : named).forEach(line::addSubcommand);
        }
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Main::groupedCommands);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.registerConverter(
                Instant.class,
                text -> GivenTime.parse(new RelativeTime().convert(text)).exact());
        line.setDefaultValueProvider(Main::defaultValue);
        line.setResourceBundle(ResourceBundle.getBundle(
                "tallygate.messages.help", Terminal.language().locale()));
        line.setExitCodeExceptionMapper(_ -> Exit.SOFTWARE);
        return line.setParameterExceptionHandler((problem, _) -> UsageErrors.report(problem));
    }

    private static String name(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    /** Only the everyday commands are described, so that the help fits a screen. */
    private static String groupedCommands(CommandLine.Help help) {
        var text = new StringBuilder();
        for (Group group : GROUPS) {
            var commands = new LinkedHashMap<>(help.subcommands());
            commands.keySet()
                    .retainAll(group.commands().stream().map(Main::name).toList());
            String heading = message("usage.group." + group.name());
            text.append(
                    group.equals(GROUPS.getFirst())
                            ? help.createHeading("%n" + heading + "%n")
                                    + help.commandList(commands)
                                    + System.lineSeparator()
                            : help.createHeading(heading + " " + String.join(", ", commands.keySet()) + "%n"));
        }
        return text.toString();
    }

    /**
     * {@code TALLYGATE_CONFIG} stands in for {@code --config}, except for bench, which would put load on that database.
     */
    private static @Nullable String defaultValue(CommandLine.Model.ArgSpec argument) {
        boolean applies = argument instanceof CommandLine.Model.OptionSpec option
                && option.longestName().equals("--config")
                && !option.command().name().equals("bench");
        String file = System.getenv().getOrDefault("TALLYGATE_CONFIG", "");
        return applies && !file.isEmpty() ? file : null;
    }

    @Command(name = "completion", mixinStandardHelpOptions = true)
    static final class CompletionCommand extends BaseCommand implements Runnable {
        @Override
        public void run() {
            out().println(AutoComplete.bash("tallygate", commandLine()));
        }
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
