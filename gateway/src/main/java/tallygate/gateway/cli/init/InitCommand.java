package tallygate.gateway.cli.init;

import static tallygate.gateway.cli.support.Terminal.message;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.catalog.Providers;
import tallygate.callback.provider.recipe.ProviderNotes;
import tallygate.config.GatewayConfig;
import tallygate.config.Loading;
import tallygate.gateway.bootstrap.factory.ProviderLoader;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.BaseCommand;
import tallygate.gateway.cli.support.ConfigFiles;
import tallygate.gateway.cli.support.Exit;
import tallygate.gateway.cli.support.Terminal;

/** Writes a configuration, or adds providers to one, and prints what to do next. */
@Command(name = "init", mixinStandardHelpOptions = true)
public final class InitCommand extends BaseCommand implements Callable<Integer> {
    enum Format {
        ENVELOPE,
        ORIGINAL
    }

    @Option(names = "--provider", required = true, paramLabel = "PROVIDER")
    private List<String> names = new ArrayList<>();

    @Option(names = "--forward-to", required = true, paramLabel = "URL")
    private List<URI> receivers = new ArrayList<>();

    @Option(names = "--format", paramLabel = "FORMAT")
    private Format format = Format.ENVELOPE;

    @Option(names = "--public-url", paramLabel = "URL")
    private URI publicUrl = URI.create("https://YOUR-HOST");

    @Option(names = "--config", paramLabel = "FILE")
    private Path file = Path.of("tallygate.yaml");

    @Override
    public Integer call() {
        validateOptions();
        Providers providers = ProviderLoader.beside(file).providers();
        var random = new SecureRandom();
        var config = new StarterConfig(file, format == Format.ORIGINAL, random);
        Map<String, TrialCredentials> endpoints = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            ProviderDefinition definition = providers
                    .named(name)
                    .orElseThrow(() ->
                            usage("init.unknown-provider", name, String.join(", ", new TreeSet<>(providers.names()))));
            TrialCredentials credentials = TrialCredentials.generate(providers, definition, random);
            endpoints.put(name, credentials);
            config.add(definition, credentials, receivers.get(receivers.size() == 1 ? 0 : i));
        }
        try {
            config.write();
        } catch (StarterConfig.MergeException e) {
            return fail(
                    Exit.CANNOT_CREATE, StarterConfig.text("init.cannot-add", file, String.valueOf(e.getMessage())));
        } catch (IOException e) {
            return fail(
                    Exit.CANNOT_CREATE,
                    (e instanceof FileAlreadyExistsException exists
                            ? message("init.exists", exists.getFile())
                            : message("init.unwritable", file, e)));
        }
        if (config.isNew()) {
            print("init.written", file, file.resolveSibling("secrets"));
        } else {
            out().println(StarterConfig.text("init.added", file));
        }
        if (format == Format.ENVELOPE) {
            print("init.receiver", file.resolveSibling(StarterConfig.RECEIVER_SECRET));
        } else {
            print("init.original");
        }
        printTrial(endpoints);
        endpoints.forEach((name, credentials) -> printProviderSetup(
                providers.named(name).orElseThrow(),
                credentials,
                providers.notes(name).orElseThrow()));
        if (config.isNew()) {
            print("init.database", file.resolveSibling(StarterConfig.DATABASE_SCRIPT), StarterConfig.GRANT);
        }
        out().flush();
        return Exit.OK;
    }

    private void validateOptions() {
        if (Set.copyOf(names).size() != names.size() || (receivers.size() != 1 && receivers.size() != names.size())) {
            throw usage("init.counts");
        }
        if (!ApiAccess.isHttp(publicUrl)) {
            throw usage("option.not-http", "--public-url");
        }
        for (URI receiver : receivers) {
            String route = "routes: { new: { handler: { kind: http, url: " + ConfigFiles.scalar(receiver) + " } } }";
            if (GatewayConfig.parse(route, Path.of("."), Map.of()) instanceof Loading.Broken broken) {
                throw usageError("--forward-to " + broken.problems().getFirst().text());
            }
        }
    }

    private void printTrial(Map<String, TrialCredentials> endpoints) {
        if (endpoints.values().stream()
                .anyMatch(credentials -> credentials.provider().isEmpty())) {
            print("init.incomplete", Terminal.command("check-config", "--config", file));
            return;
        }
        print("init.start", Terminal.command("serve", "--config", file));
        endpoints.forEach((name, credentials) -> {
            if (credentials.canSign()) {
                print(
                        "init.try",
                        Terminal.command("sign", "--config", file, "--endpoint", name, "--send")
                                + (name.equals("stripe") ? " --lifecycle" : ""));
            }
        });
    }

    private void printProviderSetup(ProviderDefinition definition, TrialCredentials credentials, ProviderNotes notes) {
        String name = definition.name();
        String language = Terminal.language().locale().getLanguage();
        print("init.register", name, publicUrl.toString().replaceFirst("/+$", ""), notes.text("dashboard", language));
        if (!notes.eventsToSubscribe().isEmpty()) {
            print("init.subscribe", String.join(", ", notes.eventsToSubscribe()));
        }
        for (CredentialKey key : credentials.values().keySet()) {
            if (key.kind() == CredentialKey.Kind.TEST_PRIVATE_KEY) {
                print("init.remove-key", key.name());
            } else {
                print(
                        "init.replace",
                        file.resolveSibling(StarterConfig.secretFile(name, key)),
                        describe(key, notes, language));
            }
            if (key.kind().isById()) {
                print("init.replace-id", key.name());
            }
        }
        if (!credentials.canSign()) {
            // No trial value stands for these, so name what real traffic needs.
            Providers.endpointKeys(definition).stream()
                    .filter(key -> key.kind() != CredentialKey.Kind.PLAIN
                            && !key.name().startsWith("test-")
                            && !credentials.values().containsKey(key))
                    .forEach(key -> print("init.add-key", key.name(), describe(key, notes, language)));
        }
        credentials
                .provider()
                .ifPresent(provider -> provider.warnings().forEach(warning -> print("init.warning", warning)));
        String unreported = notes.text("reconciliation-only", language);
        if (!unreported.isEmpty()) {
            out().println(StarterConfig.text("init.reconciliation-only", unreported));
        }
        print("init.live");
    }

    private static String describe(CredentialKey key, ProviderNotes notes, String language) {
        String translated = notes.text("key-" + key.name(), language);
        return translated.isEmpty() ? key.meaning() : translated;
    }

    private void print(String key, Object... arguments) {
        out().println(message(key, arguments));
    }

    private ParameterException usage(String key, Object... arguments) {
        return usageError(message(key, arguments));
    }
}
