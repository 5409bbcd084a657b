package tallygate.gateway.cli.check;

import static tallygate.gateway.cli.support.Terminal.message;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.source.Problem;
import tallygate.config.text.Language;
import tallygate.gateway.bootstrap.factory.ClientOptionsLoader;
import tallygate.gateway.bootstrap.factory.DatabaseSource;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.LocalSteps;
import tallygate.gateway.bootstrap.factory.OwnClasses;
import tallygate.gateway.bootstrap.factory.PrivacyFactory;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.bootstrap.factory.RoutingWarnings;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.DatabaseReport;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.StoredConflicts;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.database.Database;
import tallygate.gateway.jdbc.DatabaseSettings;
import tallygate.gateway.local.ClassPathJars;
import tallygate.gateway.local.HandlerChecks;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.schema.Finding;

/**
 * Reports all problems in a configuration without starting anything. With {@code --connect}, it also tries the
 * database, the shops' probe queries and the brokers. It exits with {@code CONFIG} if something is wrong, and with
 * {@code UNAVAILABLE} if a database could not be reached.
 */
@Command(name = "check-config", mixinStandardHelpOptions = true)
public final class CheckConfigCommand extends BaseCommand implements Callable<Integer> {
    @Option(names = "--connect")
    private boolean connects;

    @Parameters(paramLabel = "FILE", arity = "0..1", descriptionKey = "FILE")
    private Optional<Path> argument = Optional.empty();

    @Option(names = "--config", paramLabel = "FILE")
    private Path configFile = ConfigFiles.standard();

    @Override
    public Integer call() {
        if (argument.isPresent() && spec.commandLine().getParseResult().hasMatchedOption("--config")) {
            throw usageError(message("check-config.one-file"));
        }
        Path file = argument.orElse(configFile);
        PrintWriter out = out();
        List<Problem> problems = new ArrayList<>();
        List<Problem> warnings = new ArrayList<>();
        boolean isHandlerDatabaseUnchecked = false;
        ProviderLoader own = ProviderLoader.beside(file);
        problems.addAll(own.problems());
        switch (GatewayConfig.load(file, ConfigFiles.environment(file))) {
            case Loading.Loaded loaded -> {
                warnings.addAll(loaded.warnings());
                warnings.addAll(LocalSteps.warnings(loaded.config().sagas()));
                problems.addAll(ClientOptionsLoader.problems(loaded.config()));
                HandlerChecks handlers = HandlerChecks.of(loaded.config());
                problems.addAll(handlers.problems());
                warnings.addAll(handlers.unreachable());
                warnings.addAll(handlers.warnings());
                ClassPathJars.ofThisProcess()
                        .conflicts(OwnClasses.of(loaded.config()))
                        .forEach(conflict -> warnings.add(conflict.warning()));
                isHandlerDatabaseUnchecked = !handlers.unreachable().isEmpty();
                EndpointBindings bindings = EndpointBindings.of(loaded.config().endpoints(), own.providers());
                warnings.addAll(RoutingWarnings.of(loaded.config(), bindings));
                problems.addAll(bindings.allProblems());
            }
            case Loading.Broken(var found, var intact) -> {
                problems.addAll(found);
                problems.addAll(EndpointBindings.of(intact, own.providers()).allProblems());
            }
        }
        warnings.forEach(warning -> out.println(message("check-config.warning", warning)));
        problems.forEach(out::println);
        String refusal = "check-config.refused";
        boolean isBrokerUnchecked = false;
        int exit = problems.isEmpty() ? Exit.OK : Exit.CONFIG;
        if (connects
                && exit == Exit.OK
                && GatewayConfig.load(file, ConfigFiles.environment(file)) instanceof Loading.Loaded loaded) {
            exit = connect(loaded.config(), out);
            List<ReceiverFinding.Kind> probes = print(probes(loaded.config()), out);
            // Unreachable brokers do not fail the check: webhooks are accepted without them.
            List<ReceiverFinding.Kind> brokers = print(BrokerChecks.of(loaded.config()), out);
            isBrokerUnchecked = brokers.contains(ReceiverFinding.Kind.UNPROVEN);
            boolean isProbeWrong = probes.contains(ReceiverFinding.Kind.FAILED);
            if (exit == Exit.OK && (isProbeWrong || brokers.contains(ReceiverFinding.Kind.FAILED))) {
                exit = Exit.CONFIG;
                refusal = isProbeWrong ? "check-config.probe" : "check-config.broker";
            }
            boolean isUnchecked = isHandlerDatabaseUnchecked || probes.contains(ReceiverFinding.Kind.UNPROVEN);
            exit = exit == Exit.OK && isUnchecked ? Exit.UNAVAILABLE : exit;
        }
        out.println(
                switch (exit) {
                    case Exit.OK ->
                        message(isBrokerUnchecked ? "check-config.broker-unchecked" : "check-config.valid", file);
                    case Exit.UNAVAILABLE -> message("check-config.unchecked", file);
                    default ->
                        problems.isEmpty()
                                ? message(refusal, file)
                                : message("check-config.invalid", file, problems.size());
                });
        out.flush();
        return exit;
    }

    private static List<ReceiverFinding> probes(GatewayConfig config) {
        return config.routes().values().stream()
                .flatMap(route -> ProbeChecks.of(route, config).stream())
                .filter(probe -> probe.config().database().url().isPresent())
                .map(ProbeChecks::unknownOrder)
                .toList();
    }

    private static List<ReceiverFinding.Kind> print(List<ReceiverFinding> findings, PrintWriter out) {
        findings.forEach(finding -> out.println(finding.text().in(Terminal.language())));
        return findings.stream().map(ReceiverFinding::kind).toList();
    }

    private int connect(GatewayConfig config, PrintWriter out) {
        Optional<DatabaseSettings> settings = DatabaseSource.external(config);
        if (settings.isEmpty()) {
            out.println(message("check-config.embedded"));
            return Exit.OK;
        }
        try (Database database =
                Database.open(settings.get().forCommand(), PrivacyFactory.keys(config), System::nanoTime)) {
            List<Finding> findings = new ArrayList<>(DatabaseReport.check(
                    database, config, Clock.systemUTC(), Language.fromEnvironment(System.getenv())));
            findings.addAll(database.connections().probeTables());
            if (findings.stream().noneMatch(finding -> finding.isFatal() || finding.isReadOnly())) {
                findings.add(database.connections().probeCommit());
                findings.add(database.connections().probeRouting());
            }
            findings.forEach(finding -> out.println(DatabaseReport.line(finding)));
            if (!DatabaseReport.blocking(findings, config.mode()).isEmpty()) {
                return Exit.CONFIG;
            }
            List<String> problems =
                    StoredConflicts.find(database, config, Clock.systemUTC().instant());
            problems.forEach(out::println);
            return problems.isEmpty() ? Exit.OK : Exit.CONFIG;
        } catch (StoreException e) {
            out.println(message("check-config.unreachable", String.valueOf(e.getMessage())));
            return Exit.UNAVAILABLE;
        }
    }
}
