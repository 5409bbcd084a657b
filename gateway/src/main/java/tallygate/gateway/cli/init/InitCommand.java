package tallygate.gateway.cli.init;

import static tallygate.gateway.cli.init.StarterConfig.text;
import static tallygate.gateway.cli.support.Terminal.message;

import java.io.Console;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Distribution;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.publicurl.PublicUrl;

/** Writes a configuration, or adds providers to one, and prints what to do next. */
@Command(name = "init", mixinStandardHelpOptions = true)
public final class InitCommand extends BaseCommand implements Callable<Integer> {
    enum Format {
        ENVELOPE,
        ORIGINAL
    }

    enum Approvals {
        OFF,
        REQUIRED
    }

    enum AlertKind {
        SLACK,
        DINGTALK,
        FEISHU,
        WECOM,
        WEBHOOK
    }

    @Option(names = "--provider", required = true, paramLabel = "PROVIDER")
    private List<String> names = new ArrayList<>();

    @Option(names = "--forward-to", paramLabel = "URL")
    private List<URI> receivers = new ArrayList<>();

    @Option(names = "--handler", paramLabel = "CLASS")
    private Optional<String> handler = Optional.empty();

    @Option(names = "--format", paramLabel = "FORMAT")
    private Format format = Format.ENVELOPE;

    @Option(names = "--public-url", paramLabel = "URL")
    private Optional<URI> publicUrl = Optional.empty();

    @Option(names = "--config", paramLabel = "FILE")
    private Path file = Path.of("tallygate.yaml");

    @Option(names = "--shadow")
    private boolean isShadow;

    @Option(names = "--production")
    private boolean isProduction;

    @Option(names = "--set", paramLabel = "KEY=VALUE")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--data-dir", paramLabel = "DIR")
    private Optional<Path> dataDir = Optional.empty();

    @Option(names = "--alerts", paramLabel = "KIND")
    private Optional<AlertKind> alerts = Optional.empty();

    @Option(names = "--approvals", paramLabel = "MODE")
    private Optional<Approvals> approvals = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        validateOptions();
        var random = new SecureRandom();
        List<EndpointKeys> endpoints;
        boolean usesEmbeddedSchema;
        try {
            usesEmbeddedSchema = handler.isPresent() && !isProduction && !namesDatabaseServer();
            endpoints = endpoints(random);
        } catch (IOException e) {
            return Terminal.failToRead(err(), e);
        }
        var config = new StarterConfig(file, installation(), random);
        Map<EndpointKeys, ExistingEndpoint> adopted = new HashMap<>();
        for (int i = 0; i < endpoints.size(); i++) {
            EndpointKeys keys = endpoints.get(i);
            config.addEndpoint(keys);
            if (isShadow) {
                config.addLogRoute(keys.provider());
            } else if (handler.isPresent()) {
                config.addLocalRoute(keys.provider(), handler.get(), usesEmbeddedSchema);
            } else if (format == Format.ENVELOPE) {
                config.addEnvelopeRoute(keys.provider(), receiver(i));
            } else {
                ExistingEndpoint existing = ExistingEndpoint.read(keys, receiver(i), callbackUrl(keys));
                adopted.put(keys, existing);
                config.addForwardingRoute(keys, receiver(i), existing.addedTypes());
            }
        }
        try {
            config.write();
        } catch (StarterConfig.MergeException e) {
            return fail(Exit.CANNOT_CREATE, text("init.cannot-add", file, String.valueOf(e.getMessage())));
        } catch (IOException e) {
            return fail(
                    Exit.CANNOT_CREATE,
                    (e instanceof FileAlreadyExistsException exists
                            ? message("init.exists", exists.getFile())
                            : message("init.unwritable", file, e)));
        }
        printNextSteps(config.isNew(), config.lacksPublicUrl(), usesEmbeddedSchema, endpoints, adopted);
        return Exit.OK;
    }

    /** This shell may lack secrets that the file names. Then its text has to tell. */
    private boolean namesDatabaseServer() throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        return GatewayConfig.load(file, System.getenv()) instanceof Loading.Loaded loaded
                ? !loaded.config().database().isEmbedded()
                : Files.readAllLines(file).stream().anyMatch(line -> line.startsWith("database:"));
    }

    private URI receiver(int provider) {
        return receivers.get(receivers.size() == 1 ? 0 : provider);
    }

    private String callbackUrl(EndpointKeys keys) {
        return publicUrl.map(URI::toString).orElse("https://YOUR-HOST").replaceFirst("/+$", "") + "/callbacks/"
                + keys.provider();
    }

    private Installation installation() {
        // The image's configuration folder is usually mounted read-only, and shared by all nodes.
        Path usualDataDir = Distribution.isImage() && file.startsWith("/etc/tallygate")
                ? Path.of("/data")
                : file.toAbsolutePath().resolveSibling("tallygate-data");
        return new Installation(
                isProduction,
                dataDir.map(Path::toAbsolutePath).orElse(usualDataDir),
                alerts.map(kind -> kind.name().toLowerCase(Locale.ROOT)),
                approvals.equals(Optional.of(Approvals.REQUIRED)),
                publicUrl.map(url -> PublicUrl.withoutUser(url.toString())));
    }

    private List<EndpointKeys> endpoints(SecureRandom random) throws IOException {
        Providers providers = ProviderLoader.beside(file).providers();
        List<EndpointKeys> endpoints = new ArrayList<>();
        Set<String> unused = new TreeSet<>(settings.keySet());
        for (String name : names) {
            ProviderDefinition definition = providers
                    .named(name)
                    .orElseThrow(() ->
                            usage("init.unknown-provider", name, String.join(", ", new TreeSet<>(providers.names()))));
            var keys = new EndpointKeys(providers, definition, isProduction || isShadow, random);
            keys.all().forEach(key -> unused.remove(key.name()));
            supply(keys);
            endpoints.add(keys);
        }
        if (!unused.isEmpty()) {
            throw usageError(text("init.unknown-key", String.join(", ", unused), String.join(", ", names)));
        }
        Optional<Console> terminal = Optional.ofNullable(System.console()).filter(Console::isTerminal);
        for (EndpointKeys keys : endpoints) {
            if (isProduction) {
                terminal.ifPresent(console -> ask(console, keys));
            }
            if (!keys.problems().isEmpty()) {
                throw usageError(keys.provider() + ": " + String.join("; ", keys.problems()));
            }
        }
        return endpoints;
    }

    /** Takes the keys that are set or already stored. */
    private void supply(EndpointKeys keys) throws IOException {
        for (CredentialKey key : keys.all()) {
            Path stored = file.resolveSibling(StarterConfig.secretFile(keys.provider(), key));
            String given = settings.get(key.name());
            if (given != null && Files.exists(stored)) {
                throw usageError(text("init.set-and-stored", key.name(), stored));
            } else if (given != null) {
                keys.supply(key, given);
            } else if (Files.exists(stored)) {
                keys.supply(key, Files.readString(stored).strip());
                err().println(text("init.stored", stored));
                err().flush();
            }
        }
    }

    /** Asks for the missing keys that fit on one line. */
    private static void ask(Console console, EndpointKeys keys) {
        List<CredentialKey> missing = Stream.of(
                        keys.standIns().keySet(), keys.missingForBooking(), keys.missingForRecovery())
                .flatMap(Collection::stream)
                .distinct()
                .filter(key -> !TrialCredentials.isPublicKey(key)
                        && !key.kind().isById()
                        && !key.name().endsWith("private-key"))
                .toList();
        for (CredentialKey key : missing) {
            String prompt = text("init.ask", keys.provider(), key.name(), keys.describe(key));
            String answer = key.kind() == CredentialKey.Kind.PLAIN
                    ? console.readLine("%s ", prompt)
                    : Optional.ofNullable(console.readPassword("%s ", prompt))
                            .map(String::new)
                            .orElse("");
            if (answer != null && !answer.isBlank()) {
                keys.supply(key, answer.strip());
            }
        }
    }

    private void printNextSteps(
            boolean isNew,
            boolean lacksPublicUrl,
            boolean usesEmbeddedSchema,
            List<EndpointKeys> endpoints,
            Map<EndpointKeys, ExistingEndpoint> adopted) {
        out().println(isNew ? message("init.written", file, file.resolveSibling("secrets")) : text("init.added", file));
        if (isNew && !installation().requiresApprovals()) {
            out().println(text("init.approvals-off"));
        }
        if (lacksPublicUrl) {
            installation().publicUrl().ifPresent(url -> out().println(text("init.add-public-url", url, file)));
        }
        var steps = new NextSteps(out(), file);
        if (isShadow) {
            out().println(text("init.shadow"));
        } else if (handler.isPresent()) {
            steps.installHandler(handler.get(), usesEmbeddedSchema);
        } else if (format == Format.ENVELOPE) {
            out().println(message("init.receiver", file.resolveSibling(StarterConfig.RECEIVER_SECRET)));
        }
        steps.start(endpoints, !isProduction && !isShadow && adopted.isEmpty());
        for (EndpointKeys keys : endpoints) {
            ExistingEndpoint existing = adopted.get(keys);
            if (existing == null) {
                steps.register(keys, callbackUrl(keys));
            } else {
                steps.adopt(keys, callbackUrl(keys), existing);
            }
        }
        Path script = file.resolveSibling(StarterConfig.DATABASE_SCRIPT);
        if (isNew && isProduction) {
            out().println(text(
                    "init.production", script, StarterConfig.GRANT, file.resolveSibling(StarterConfig.PAYLOAD_KEY)));
        } else if (isNew && !isShadow) {
            out().println(message("init.database", script, StarterConfig.GRANT));
        }
        if (isNew && Distribution.isImage()) {
            out().println(message("init.image"));
        }
        out().flush();
    }

    private void validateOptions() {
        if (handler.isPresent() && (isShadow || !receivers.isEmpty() || format == Format.ORIGINAL)) {
            throw usageError(text("init.handler-alone"));
        }
        if (isShadow && (!receivers.isEmpty() || isProduction || Files.exists(file))) {
            throw usageError(text("init.shadow-alone"));
        }
        if (Set.copyOf(names).size() != names.size()
                || (!isShadow && handler.isEmpty() && receivers.size() != 1 && receivers.size() != names.size())) {
            throw usage("init.counts");
        }
        if (Files.exists(file) && (dataDir.isPresent() || alerts.isPresent() || approvals.isPresent())) {
            throw usageError(text("init.new-only", file));
        }
        if (alerts.isPresent() && !Files.exists(file.resolveSibling(StarterConfig.ALERT_URL))) {
            throw usageError(text("init.no-alert-url", file.resolveSibling(StarterConfig.ALERT_URL)));
        }
        if (publicUrl.filter(url -> !ApiAccess.isHttp(url)).isPresent()) {
            throw usage("option.not-http", "--public-url");
        }
        installation()
                .publicUrl()
                .ifPresent(url -> validate(
                        "--public-url", "server: { callbacks: { public-url: " + ConfigFiles.scalar(url) + " } }"));
        receivers.forEach(url -> validateHandler("--forward-to", "kind: http, url: " + ConfigFiles.scalar(url)));
        handler.ifPresent(name -> validateHandler("--handler", "kind: local, class: " + ConfigFiles.scalar(name)));
    }

    private void validateHandler(String option, String keys) {
        validate(option, "routes: { new: { handler: { " + keys + " } } }");
    }

    private void validate(String option, String yaml) {
        if (GatewayConfig.parse(yaml, Path.of("."), Map.of()) instanceof Loading.Broken broken) {
            throw usageError(option + " " + broken.problems().getFirst().text());
        }
    }

    private ParameterException usage(String key, Object... arguments) {
        return usageError(message(key, arguments));
    }
}
