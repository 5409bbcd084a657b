package tallygate.gateway.cli.init;

import static tallygate.gateway.cli.init.StarterConfig.text;
import static tallygate.gateway.cli.support.Terminal.message;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.callback.provider.CredentialKey;
import tallygate.gateway.cli.support.Distribution;
import tallygate.gateway.cli.support.Terminal;

/** Prints what the user has to do after {@code init}: at the provider, and then in a few numbered steps. */
final class NextSteps {
    private final PrintWriter out;
    private final Path file;
    private final List<String> steps = new ArrayList<>();

    NextSteps(PrintWriter out, Path file) {
        this.out = out;
        this.file = file;
    }

    void add(String step) {
        steps.add(step);
    }

    void installHandler(String className, boolean usesEmbeddedSchema) {
        add(String.join(
                "\n",
                text("init.handler", className, Path.of(System.getProperty("tallygate.home", ""), "lib", "ext")),
                usesEmbeddedSchema
                        ? text("init.handler-embedded")
                        : text("init.handler-database", file.resolveSibling(StarterConfig.HANDLER_PASSWORD)),
                text("init.handler-check", Terminal.command("check-config", "--config", file))));
    }

    /** @param sendsSample whether a sample payment is a sensible first step */
    void start(List<EndpointKeys> endpoints, boolean sendsSample) {
        if (endpoints.stream().anyMatch(keys -> keys.bound().isEmpty())) {
            add(message("init.incomplete", Terminal.command("check-config", "--config", file)));
            return;
        }
        if (Distribution.isImage() && !sendsSample) {
            return; // the container engine starts it
        }
        add(message("init.start", Terminal.command("serve", "--config", file)));
        List<String> samples = endpoints.stream()
                .filter(keys -> sendsSample && keys.canSign())
                .map(keys -> Terminal.command("sign", "--config", file, "--endpoint", keys.name(), "--send")
                        + (keys.provider().equals("stripe") ? " --lifecycle" : ""))
                .toList();
        if (!samples.isEmpty()) {
            add(message("init.try", String.join("\n  ", samples)));
        }
    }

    void printSteps() {
        if (!steps.isEmpty()) {
            out.println(message("init.next"));
        }
        for (int i = 0; i < steps.size(); i++) {
            out.println((i + 1) + ". " + steps.get(i).replace("\n", "\n   "));
        }
    }

    void register(EndpointKeys keys, String url) {
        out.println(message("init.register", keys.provider(), url, keys.notes().text("dashboard", language())));
        if (!keys.notes().eventsToSubscribe().isEmpty()) {
            out.println(message("init.subscribe", String.join(", ", keys.notes().eventsToSubscribe())));
        }
        completeKeys(keys);
    }

    void adopt(EndpointKeys keys, String url, ExistingEndpoint existing) {
        out.println(text("init.adopt.title", keys.provider()));
        completeKeys(keys);
        out.println(text("init.adopt.check", Terminal.command("check-receiver", "--config", file)));
        out.println(text("init.adopt.url", url));
        existing.report().forEach(out::println);
    }

    private void completeKeys(EndpointKeys keys) {
        for (CredentialKey key : keys.values().keySet()) {
            boolean isStandIn = !keys.isSupplied(key);
            if (isStandIn && (key.kind() == CredentialKey.Kind.TEST_PRIVATE_KEY || keys.isDownloaded(key))) {
                out.println(message("init.remove-key", key.name()));
            } else if (isStandIn) {
                out.println(message("init.replace", file.resolveSibling(keys.secretFile(key)), keys.describe(key)));
            }
            if (key.kind().isById() && keys.id(key).isEmpty()) {
                out.println(message("init.replace-id", key.name()));
            }
        }
        List<CredentialKey> forRecovery = keys.missingForRecovery();
        if (!keys.canSign() && !keys.isComplete()) {
            // No trial value stands for these, so name what real traffic needs.
            keys.all().stream()
                    .filter(key -> key.kind() != CredentialKey.Kind.PLAIN
                            && !key.name().startsWith("test-")
                            && !Set.of("key-validity", "revoke-from").contains(key.name())
                            && !keys.isDownloaded(key)
                            && !keys.values().containsKey(key)
                            && !forRecovery.contains(key))
                    .forEach(key -> out.println(message("init.add-key", key.name(), keys.describe(key))));
        }

        if (keys.setsLiveEnvironment() && !forRecovery.isEmpty()) {
            out.println(text(
                    "init.add-api-keys",
                    forRecovery.stream().map(CredentialKey::name).collect(Collectors.joining(", "))));
        }
        keys.warnings().forEach(warning -> out.println(message("init.warning", warning)));
        String unreported = keys.notes().text("reconciliation-only", language());
        if (!unreported.isEmpty()) {
            out.println(text("init.reconciliation-only", unreported));
        }
    }

    private static String language() {
        return Terminal.language().locale().getLanguage();
    }
}
