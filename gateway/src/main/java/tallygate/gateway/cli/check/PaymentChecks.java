package tallygate.gateway.cli.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.config.Credential;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.key.BilingualText;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.LostWebhooksFactory;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.gateway.reconcile.books.Coverage;

/** The go-live checks for endpoints: whether real payments are live, reconciled and protected. */
final class PaymentChecks {
    private static final String NOTHING = "nothing-found";

    private final GatewayConfig config;
    private final EndpointBindings bindings;
    private final Map<String, Sentence> refusedDownloads;
    private final Map<String, String> attested;

    /** @param refusedDownloads by account, why its key may not download statements */
    PaymentChecks(
            GatewayConfig config,
            EndpointBindings bindings,
            Map<String, Sentence> refusedDownloads,
            Map<String, String> attested) {
        this.refusedDownloads = refusedDownloads;
        this.config = config;
        this.bindings = bindings;
        this.attested = attested;
    }

    List<Checkpoint> evaluate(PayloadVault.Standing vault) {
        return List.of(check("live-keys", endpoints(PaymentChecks::isForTesting)), reconciliation(), encryption(vault));
    }

    private Checkpoint encryption(PayloadVault.Standing vault) {
        Path downloads = config.dataDir().resolve("statements");
        String finding = !vault.isOn()
                ? "encryption.no-key"
                : vault.reencryption().isPresent()
                        ? "encryption.running"
                        : hasOldFiles(downloads) ? "encryption.files" : NOTHING;
        return checked("encryption", finding, downloads);
    }

    /** Versions before 0.13.0 kept each download. A newer file may be on its way. */
    private static boolean hasOldFiles(Path folder) {
        long yesterday = Clock.systemUTC().instant().minus(Duration.ofDays(1)).toEpochMilli();
        try (Stream<Path> files = Files.find(
                folder,
                2,
                (_, file) -> file.isRegularFile() && file.lastModifiedTime().toMillis() < yesterday)) {
            return files.findAny().isPresent();
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> endpoints(Predicate<EndpointConfig> isFaulty) {
        return config.endpoints().stream()
                .filter(isFaulty)
                .map(EndpointConfig::name)
                .toList();
    }

    private static boolean isForTesting(EndpointConfig endpoint) {
        return value(endpoint, "environment").equals("test")
                || endpoint.credentials().value("test-private-key").isPresent()
                || value(endpoint, "api-key").matches("([a-z]+_)?test_.*");
    }

    private static String value(EndpointConfig endpoint, String key) {
        return endpoint.credentials().value(key).orElse(null) instanceof Credential.Text text
                ? text.secret().reveal()
                : "";
    }

    /** Also says why downloads are refused, and names the movements for which a provider sends no webhook. */
    private Checkpoint reconciliation() {
        var lostWebhooks = new LostWebhooksFactory(config, bindings);
        Checkpoint checked = check(
                "reconciliation",
                endpoints(endpoint -> !config.statements().containsKey(endpoint.account())
                        || refusedDownloads.containsKey(endpoint.account())
                        || lostWebhooks.ofAccount(endpoint.account()).detection() == Coverage.Detection.NONE));
        var evidence = new BilingualText(
                checked.evidence().english() + notes(Language.ENGLISH),
                checked.evidence().chinese() + notes(Language.CHINESE));
        return new Checkpoint(checked.key(), checked.point(), checked.verdict(), evidence, checked.remedy());
    }

    private String notes(Language language) {
        var text = new StringBuilder();
        refusedDownloads.forEach((account, why) -> text.append(" [%s] %s".formatted(account, why.in(language))));
        for (EndpointConfig endpoint : config.endpoints()) {
            bindings.providers()
                    .notes(endpoint.provider())
                    .map(notes ->
                            notes.text("reconciliation-only", language.locale().getLanguage()))
                    .filter(note -> !note.isEmpty())
                    .ifPresent(note -> text.append(" [")
                            .append(endpoint.name())
                            .append("] ")
                            .append(note));
        }
        return text.toString();
    }

    private Checkpoint check(String key, List<String> faults) {
        return config.endpoints().isEmpty()
                ? Checkpoint.notApplicable(key, text(key + ".title", ""), text("no-endpoints", ""))
                : checked(key, faults.isEmpty() ? NOTHING : key + ".found", String.join("; ", faults));
    }

    /** @param finding the key of a message */
    private Checkpoint checked(String key, String finding, Object argument) {
        BilingualText found = text(finding, argument);
        BilingualText stated = Attestation.words(attested, key);
        return Checkpoint.evaluated(
                key,
                text(key + ".title", ""),
                finding.equals(NOTHING) || attested.containsKey(key),
                new BilingualText(found.english() + stated.english(), found.chinese() + stated.chinese()),
                text(key + ".remedy", ""));
    }

    private static BilingualText text(String key, Object argument) {
        return new BilingualText(
                Messages.of("golive", Language.ENGLISH).get(key, argument),
                Messages.of("golive", Language.CHINESE).get(key, argument));
    }
}
