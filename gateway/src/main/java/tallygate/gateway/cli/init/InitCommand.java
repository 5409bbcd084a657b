package tallygate.gateway.cli.init;

import static tallygate.gateway.cli.init.StarterConfig.text;
import static tallygate.gateway.cli.support.Terminal.message;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.catalog.Providers;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.config.Mode;
import tallygate.config.key.Suggestion;
import tallygate.config.source.Problem;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Distribution;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.FileErrors;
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
        WEBHOOK,
        NONE
    }

    @Option(names = "--provider", required = true, paramLabel = "PROVIDER")
    private List<String> names = new ArrayList<>();

    @Option(names = "--name", paramLabel = "NAME")
    private Optional<String> endpointName = Optional.empty();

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

    /** Live events are booked, but only logged instead of delivered. */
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
        Mode mode;
        boolean hadLiveEndpoint;
        Map<String, String> monitoringUrls;
        try {
            usesEmbeddedSchema = handler.isPresent() && !installation().hasDatabaseServer() && !namesDatabaseServer();
            mode = mode();
            hadLiveEndpoint = Files.exists(file) && hasLiveEndpoint(mode);
            monitoringUrls = monitoringUrls();
            endpoints = endpoints(random, isProduction || mode == Mode.PRODUCTION);
        } catch (IOException e) {
            return Terminal.failToRead(err(), e);
        }
        var config = new StarterConfig(file, installation(), random);
        monitoringUrls.forEach(config::addSecret);
        Map<EndpointKeys, ExistingEndpoint> adopted = new HashMap<>();
        for (int i = 0; i < endpoints.size(); i++) {
            EndpointKeys keys = endpoints.get(i);
            config.addEndpoint(keys, mode);
            if (isShadow) {
                config.addLogRoute(keys.name());
            } else if (handler.isPresent()) {
                config.addLocalRoute(keys.name(), handler.get(), usesEmbeddedSchema);
            } else if (format == Format.ENVELOPE) {
                config.addEnvelopeRoute(keys.name(), receiver(i));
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
                            : FileErrors.cannotWrite(file, e)));
        }
        printNextSteps(
                config.isNew(), config.lacksPublicUrl(), usesEmbeddedSchema, hadLiveEndpoint, endpoints, adopted);
        return Exit.OK;
    }

    /** Whether the existing file has a database server. Its text decides if this shell lacks secrets to load it. */
    private boolean namesDatabaseServer() throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        return GatewayConfig.load(file, System.getenv()) instanceof Loading.Loaded loaded
                ? !loaded.config().database().isEmbedded()
                : Files.readAllLines(file).stream().anyMatch(line -> line.startsWith("database:"));
    }

    /** The mode in which the configuration will run. A new file is in production if it gets a database server. */
    private Mode mode() throws IOException {
        if (!Files.exists(file)) {
            return installation().hasDatabaseServer() ? Mode.PRODUCTION : Mode.DEVELOPMENT;
        }
        if (GatewayConfig.load(file, System.getenv()) instanceof Loading.Loaded loaded) {
            return loaded.config().mode();
        }
        return namesDatabaseServer() && !says("mode", "development") ? Mode.PRODUCTION : Mode.DEVELOPMENT;
    }

    /** Searches the file's text for a setting, since this shell may lack the secrets that loading it needs. */
    private boolean says(String key, String value) {
        try {
            return Pattern.compile("(?m)^[^#\n]*\\b" + key + ": *[\"']?" + value)
                    .matcher(Files.readString(file))
                    .find();
        } catch (IOException _) {
            return false;
        }
    }

    /** In production, an endpoint is live unless it says otherwise. */
    private boolean hasLiveEndpoint(Mode mode) {
        return says("environment", "live") || (mode == Mode.PRODUCTION && !says("environment", "test"));
    }

    private URI receiver(int provider) {
        return receivers.get(receivers.size() == 1 ? 0 : provider);
    }

    private String callbackUrl(EndpointKeys keys) {
        String base = publicUrl.or(this::configuredPublicUrl).map(URI::toString).orElse("https://YOUR-HOST");
        return base.replaceFirst("/+$", "") + "/callbacks/" + keys.name();
    }

    private Optional<URI> configuredPublicUrl() {
        return Files.exists(file) && GatewayConfig.load(file, System.getenv()) instanceof Loading.Loaded loaded
                ? loaded.config().server().callbacks().publicUrl()
                : Optional.empty();
    }

    private Installation installation() {
        // The image's configuration folder is usually mounted read-only, and shared by all nodes.
        Path usualDataDir = Distribution.isImage() && file.startsWith("/etc/tallygate")
                ? Path.of("/data")
                : file.toAbsolutePath().resolveSibling("tallygate-data");
        return new Installation(
                isProduction,
                dataDir.map(Path::toAbsolutePath).orElse(usualDataDir),
                alerts.filter(kind -> kind != AlertKind.NONE)
                        .map(kind -> kind.name().toLowerCase(Locale.ROOT)),
                approvals.equals(Optional.of(Approvals.REQUIRED)),
                publicUrl.map(url -> PublicUrl.withoutUser(url.toString())),
                settings.entrySet().stream()
                        .filter(setting -> Installation.SETTINGS.contains(setting.getKey()))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private List<EndpointKeys> endpoints(SecureRandom random, boolean requiresSettings) throws IOException {
        Providers providers = ProviderLoader.beside(file).providers();
        List<EndpointKeys> endpoints = new ArrayList<>();
        Set<String> unused = new TreeSet<>(settings.keySet());
        unused.removeAll(Installation.SETTINGS);
        for (String name : names) {
            ProviderDefinition definition = providers.named(name).orElseThrow(() -> unknownProvider(name, providers));
            var keys = new EndpointKeys(
                    endpointName.orElse(name), providers, definition, isProduction || isShadow, random);
            keys.all().forEach(key -> unused.remove(key.name()));
            supply(keys);
            endpoints.add(keys);
        }
        if (!unused.isEmpty()) {
            throw usageError(text("init.unknown-key", String.join(", ", unused), String.join(", ", names)));
        }
        for (EndpointKeys keys : endpoints) {
            if (requiresSettings) {
                Prompts.open().ifPresent(terminal -> terminal.complete(keys, isProduction));
            }
            if (!keys.problems().isEmpty()) {
                throw usageError(keys.provider() + ": " + String.join("; ", keys.problems()));
            }
        }
        List<String> missing = endpoints.stream()
                .flatMap(keys -> keys.missingSettings().stream()
                        .map(setting -> text(
                                "init.required",
                                keys.provider(),
                                setting.key(),
                                setting.why(Terminal.language().locale()),
                                setting.example())))
                .toList();
        if (requiresSettings && !missing.isEmpty()) {
            throw usageError(String.join("\n", missing));
        }
        return endpoints;
    }

    private ParameterException unknownProvider(String typed, Providers providers) {
        List<String> similar = Suggestion.similar(typed, providers.names());
        return similar.isEmpty()
                ? usage("init.unknown-provider", typed, String.join(", ", new TreeSet<>(providers.names())))
                : usage("init.similar-provider", typed, String.join(", ", similar));
    }

    /** Takes the keys that are set or already stored. */
    private void supply(EndpointKeys keys) throws IOException {
        for (CredentialKey key : keys.all()) {
            identify(keys, key);
            Path stored = file.resolveSibling(keys.secretFile(key));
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

    /** A key that is kept by id may be stored as {@code PROVIDER.KEY.ID}. */
    private void identify(EndpointKeys keys, CredentialKey key) throws IOException {
        Path plain = file.resolveSibling(keys.secretFile(key));
        Path folder = file.resolveSibling("secrets");
        if (!key.kind().isById() || !Files.isDirectory(folder)) {
            return;
        }
        String prefix = plain.getFileName() + ".";
        try (Stream<Path> stored = Files.list(folder)) {
            List<String> names = stored.map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> name.matches(Pattern.quote(prefix) + "[\\w-]+"))
                    .sorted()
                    .toList();
            if (names.size() > 1) {
                throw usageError(text("init.one-id", String.join(", ", names)));
            }
            names.forEach(name -> keys.identify(key, name.substring(prefix.length())));
        }
    }

    /** The alert and heartbeat URLs that are typed, by the files to store them in. Those stored already are checked. */
    private Map<String, String> monitoringUrls() throws IOException {
        Map<String, String> prompts = new LinkedHashMap<>();
        installation()
                .alertKind()
                .ifPresent(kind -> prompts.put(StarterConfig.ALERT_URL, text("init.ask-alert-url", kind)));
        if (!Files.exists(file)) {
            prompts.put(StarterConfig.HEARTBEAT_URL, text("init.ask-heartbeat-url"));
        }
        Map<String, String> typed = new LinkedHashMap<>();
        for (var prompt : prompts.entrySet()) {
            Path stored = file.resolveSibling(prompt.getKey());
            if (Files.exists(stored)) {
                if (!isUrl(Files.readString(stored).strip())) {
                    throw usageError(text("init.not-url", stored));
                }
            } else if (isProduction || installation().alertKind().isPresent()) {
                Prompts.open()
                        .flatMap(terminal -> terminal.url(prompt.getValue(), InitCommand::isUrl))
                        .ifPresent(url -> typed.put(prompt.getKey(), url));
                if (prompt.getKey().equals(StarterConfig.ALERT_URL) && typed.isEmpty()) {
                    throw usageError(text("init.no-alert-url", stored));
                }
            }
        }
        return typed;
    }

    private static boolean isUrl(String text) {
        return text.matches("https?://\\S+");
    }

    private void printNextSteps(
            boolean isNew,
            boolean lacksPublicUrl,
            boolean usesEmbeddedSchema,
            boolean hadLiveEndpoint,
            List<EndpointKeys> endpoints,
            Map<EndpointKeys, ExistingEndpoint> adopted) {
        out().println(isNew ? message("init.written", file, file.resolveSibling("secrets")) : text("init.added", file));
        if (isNew) {
            out().println(text("init.back-up-key", file.resolveSibling(StarterConfig.PAYLOAD_KEY)));
        }

        if (hadLiveEndpoint && endpoints.stream().noneMatch(EndpointKeys::setsLiveEnvironment)) {
            out().println(text("init.test-beside-live", file));
        }
        if (lacksPublicUrl) {
            installation().publicUrl().ifPresent(url -> out().println(text("init.add-public-url", url, file)));
        }
        var steps = new NextSteps(out(), file);
        Path script = file.resolveSibling(StarterConfig.DATABASE_SCRIPT);
        // There is no script if the database's password was stored beforehand.
        if (isNew && Files.exists(script) && installation().hasDatabaseServer()) {
            steps.add(text("init.production", script));
        }
        if (isShadow) {
            out().println(text("init.shadow"));
        } else if (handler.isPresent()) {
            steps.installHandler(handler.get(), usesEmbeddedSchema);
        } else if (format == Format.ENVELOPE) {
            steps.add(message("init.receiver", file.resolveSibling(StarterConfig.RECEIVER_SECRET)));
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
        steps.printSteps();
        if (isNew && Distribution.isImage() && !settings.containsKey(Installation.DATABASE_URL)) {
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
        if (endpointName.isPresent()
                && (names.size() != 1 || !endpointName.get().matches("[A-Za-z0-9][\\w-]{0,63}"))) {
            throw usage("init.invalid-name");
        }
        Installation installation = installation();
        if (Files.exists(file)
                && (dataDir.isPresent()
                        || alerts.isPresent()
                        || approvals.isPresent()
                        || !installation.settings().isEmpty())) {
            throw usageError(text("init.new-only", file));
        }
        if (publicUrl.filter(url -> !ApiAccess.isHttp(url)).isPresent()) {
            throw usage("option.not-http", "--public-url");
        }
        if (publicUrl
                .filter(url -> Stream.concat(names.stream(), endpointName.stream())
                        .anyMatch(name -> url.toString().matches(".*/callbacks(/" + Pattern.quote(name) + ")?/*")))
                .isPresent()) {
            throw usageError(text("init.public-url-is-endpoint"));
        }
        installation
                .publicUrl()
                .ifPresent(url -> validate(
                        "--public-url", "server: { callbacks: { public-url: " + ConfigFiles.scalar(url) + " } }"));
        if (!installation.settings().isEmpty()
                && GatewayConfig.parse(
                                "server: { callbacks: { %s } }\ndatabase: { %s, username: any, password: any }"
                                        .formatted(installation.callbacksYaml(), installation.databaseYaml()),
                                Path.of("."),
                                Map.of())
                        instanceof Loading.Broken broken) {
            Problem problem = broken.problems().getFirst();
            throw usageError("--set " + problem.path() + " " + problem.text());
        }
        receivers.forEach(url -> validateHandler("--forward-to", "kind: http, url: " + ConfigFiles.scalar(url)));
        handler.ifPresent(name -> validateHandler("--handler", "kind: local, class: " + ConfigFiles.scalar(name)));
        if (isProduction && alerts.isEmpty() && !Files.exists(file)) {
            throw usageError(text("init.needs-alerts"));
        }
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
