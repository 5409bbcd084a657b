package tallygate.gateway.cli.check;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tallygate.callback.handler.HttpConfig;
import tallygate.callback.outbound.ClientOptions;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.RouteConfig;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.Terminal;

/** Sends test deliveries straight to receivers, and says what their responses show. It needs no running gateway. */
@Command(name = "check-receiver", mixinStandardHelpOptions = true)
public final class CheckReceiverCommand extends BaseCommand implements Callable<Integer> {
    @Option(names = "--config", paramLabel = "FILE")
    private Optional<Path> configFile = Optional.empty();

    @Option(names = "--route", paramLabel = "ROUTE")
    private Optional<String> routeName = Optional.empty();

    @Option(names = "--url", paramLabel = "URL")
    private Optional<URI> url = Optional.empty();

    @Option(names = "--secret-file", paramLabel = "FILE")
    private Optional<Path> secretFile = Optional.empty();

    @Option(names = "--order", paramLabel = "ORDER")
    private Optional<String> order = Optional.empty();

    @Option(names = "--amount-minor", defaultValue = "100", paramLabel = "N")
    private long amountMinor;

    @Option(names = "--currency", defaultValue = "USD", paramLabel = "CURRENCY")
    private String currency;

    @Override
    public Integer call() throws InterruptedException {
        if (amountMinor < 1
                || !currency.matches("[A-Za-z]{3}")
                || order.filter(String::isBlank).isPresent()) {
            throw usageError(text("usage.order"));
        }
        if (url.isPresent() ? routeName.isPresent() : secretFile.isPresent()) {
            throw usageError(text("usage.url"));
        }
        return url.isPresent() ? checkUrl(url.get()) : checkRoutes(configFile.orElseGet(ConfigFiles::standard));
    }

    private int checkUrl(URI receiver) throws InterruptedException {
        HttpConfig http;
        try {
            String secret = secretFile.isPresent()
                    ? Files.readString(secretFile.get())
                    : System.getenv().getOrDefault("TALLYGATE_SECRET", "");
            if (secret.isBlank()) {
                throw usageError(text("usage.url"));
            }
            HttpConfig plain = HttpConfig.of(receiver);
            http = new HttpConfig(
                    receiver,
                    plain.format(),
                    plain.timeouts(),
                    List.of(secret.strip()),
                    plain.answers(),
                    ClientOptions.DEFAULT,
                    Optional.empty());
        } catch (IOException e) {
            return Terminal.failToRead(err(), e);
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
        return report(ReceiverChecks.envelope(
                http, ReceiverChecks.tools(ClientOptions.DEFAULT), check -> testRules(check, Optional.empty())));
    }

    private int checkRoutes(Path file) throws InterruptedException {
        Loading loading = ConfigFiles.load(file);
        if (!(loading instanceof Loading.Loaded loaded)) {
            return fail(
                    Exit.CONFIG,
                    file + ": " + ((Loading.Broken) loading).problems().getFirst());
        }
        GatewayConfig config = loaded.config();
        var checks = new ReceiverChecks(
                config,
                EndpointBindings.of(
                        config.endpoints(), ProviderLoader.beside(file).providers()));
        List<RouteConfig> routes = checks.routes().stream()
                .filter(route -> routeName.map(route.name()::equals).orElse(true))
                .toList();
        List<ProbeChecks> probes = config.routes().values().stream()
                .filter(route -> routeName.map(route.name()::equals).orElse(true))
                .flatMap(route -> ProbeChecks.of(route, config).stream())
                .toList();
        if (routes.isEmpty() && probes.isEmpty()) {
            return fail(
                    Exit.CONFIG, routeName.map(name -> text("no-route", name)).orElseGet(() -> text("no-routes")));
        }
        List<BalanceChecks> queries =
                probes.stream().flatMap(probe -> probe.balances().stream()).toList();
        boolean takesTestOrder = !routes.stream().allMatch(RouteConfig::sendsOriginal);
        if (order.isPresent() && (takesTestOrder ? routes.size() > 1 : queries.isEmpty())) {
            throw usageError(text("usage.one-route"));
        }
        List<ReceiverFinding> findings = new ArrayList<>();
        for (RouteConfig route : routes) {
            findings.addAll(checks.check(route, check -> testRules(check, BalanceChecks.of(route, config))));
            FirstForm.stored(file, route.name()).ifPresent(findings::add);
        }
        if (order.isPresent() && !takesTestOrder) {
            for (BalanceChecks query : queries) {
                findings.add(query.show(order.get()));
            }
        }
        for (ProbeChecks probe : probes) {
            ReceiverFinding unknown = probe.unknownOrder();
            findings.add(unknown);
            if (unknown.kind() == ReceiverFinding.Kind.PASSED
                    && (order.isEmpty() || probe.balances().isEmpty())) {
                findings.addAll(probe.latestPayments(file));
            }
        }
        return report(findings);
    }

    private List<ReceiverFinding> testRules(EnvelopeCheck check, Optional<BalanceChecks> probe)
            throws InterruptedException {
        String code = currency.toUpperCase(Locale.ROOT);
        List<ReceiverFinding> findings = new ArrayList<>(List.of(check.unknownOrders(code)));
        if (order.isPresent()) {
            findings.addAll(check.repeats(new EnvelopeCheck.TestOrder(order.get(), amountMinor, code), probe));
        }
        check.success().flatMap(FirstForm::tried).ifPresent(findings::add);
        return findings;
    }

    private int report(List<ReceiverFinding> findings) {
        for (ReceiverFinding finding : findings) {
            String verdict = switch (finding.kind()) {
                case PASSED -> text("verdict.passed");
                case UNPROVEN -> text("verdict.unproven");
                case FAILED -> text("verdict.failed");
            };
            out().println("[" + verdict + "] " + finding.text().in(Terminal.language()));
        }
        out().flush();
        return findings.stream().allMatch(finding -> finding.kind() == ReceiverFinding.Kind.PASSED)
                ? Exit.OK
                : Exit.REFUSED;
    }

    private static String text(String key, Object... arguments) {
        return ReceiverFinding.text(key, arguments).in(Terminal.language());
    }
}
