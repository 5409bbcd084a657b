package tallygate.gateway.cli.check;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tallygate.callback.Sentence;
import tallygate.config.Credential;
import tallygate.config.EndpointConfig;
import tallygate.config.GatewayConfig;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.bootstrap.factory.EndpointBindings;
import tallygate.gateway.bootstrap.factory.LostWebhooksFactory;
import tallygate.gateway.cli.check.Checkpoint.BilingualText;
import tallygate.gateway.reconcile.books.Coverage;

/** The go-live checks for endpoints: whether real payments are live, reconciled and protected. */
final class PaymentChecks {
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

    List<Checkpoint> evaluate() {
        return List.of(
                check("live-keys", endpoints(PaymentChecks::isForTesting)),
                reconciliation(),
                check("encryption", config.privacy().keys().isEmpty() ? List.of("privacy.keys") : List.of()));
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
        BilingualText title = text(key + ".title", "");
        if (config.endpoints().isEmpty()) {
            return Checkpoint.notApplicable(key, title, text("no-endpoints", ""));
        }
        BilingualText found = text(faults.isEmpty() ? "nothing-found" : key + ".found", String.join("; ", faults));
        BilingualText stated = Attestation.words(attested, key);
        return Checkpoint.evaluated(
                key,
                title,
                faults.isEmpty() || attested.containsKey(key),
                new BilingualText(found.english() + stated.english(), found.chinese() + stated.chinese()),
                text(key + ".remedy", ""));
    }

    private static BilingualText text(String key, Object argument) {
        return new BilingualText(
                Messages.of("golive", Language.ENGLISH).get(key, argument),
                Messages.of("golive", Language.CHINESE).get(key, argument));
    }
}
