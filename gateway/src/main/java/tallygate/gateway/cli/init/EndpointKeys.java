package tallygate.gateway.cli.init;

import java.security.SecureRandom;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CertificateDownload;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.catalog.BookingSettings;
import tallygate.callback.provider.catalog.Providers;
import tallygate.callback.provider.query.ApiQueries;
import tallygate.callback.provider.recipe.ProviderNotes;
import tallygate.gateway.cli.support.Terminal;
import tallygate.gateway.cli.support.TrialCredentials;

/**
 * The credentials of an endpoint that {@code init} is creating: those that the user has supplied, and generated
 * <em>stand-ins</em> for the required ones that are missing, so that the endpoint can be tried with samples. It also
 * tells which keys are still missing to verify webhooks, to book every payment, or to find lost webhooks.
 */
final class EndpointKeys {
    private final String name;
    private final Providers providers;
    private final ProviderDefinition definition;
    private final TrialCredentials trial;
    private final boolean isLive;
    private final Map<CredentialKey, String> supplied = new LinkedHashMap<>();
    private final Map<CredentialKey, String> ids = new HashMap<>();

    /** @param name of the endpoint, and of its route and account */
    EndpointKeys(String name, Providers providers, ProviderDefinition definition, boolean isLive, SecureRandom random) {
        this.name = name;
        this.providers = providers;
        this.definition = definition;
        this.trial = TrialCredentials.generate(providers, definition, random);
        this.isLive = isLive;
        all().stream()
                .filter(key -> key.name().equals("environment"))
                .forEach(key -> supplied.put(key, isLive ? "live" : "test"));
        // Only a webhook reveals PayPal's certificate, and the next one would be rejected if this one were pinned.
        all().stream()
                .filter(key -> provider().equals("paypal") && key.name().equals(CertificateDownload.KEY))
                .forEach(key -> supplied.put(key, "on"));
    }

    String name() {
        return name;
    }

    boolean setsLiveEnvironment() {
        return supplied.entrySet().stream()
                .anyMatch(key -> key.getKey().name().equals("environment")
                        && key.getValue().equals("live"));
    }

    String provider() {
        return definition.name();
    }

    Providers providers() {
        return providers;
    }

    ProviderNotes notes() {
        return providers.notes(provider()).orElseThrow();
    }

    List<CredentialKey> all() {
        return Providers.endpointKeys(definition);
    }

    void supply(CredentialKey key, String value) {
        supplied.put(key, value);
    }

    /** Names the id of a key that is kept by id, in place of a stand-in. */
    void identify(CredentialKey key, String id) {
        ids.put(key, id);
    }

    Optional<String> id(CredentialKey key) {
        return Optional.ofNullable(ids.get(key));
    }

    /** Relative to the configuration. */
    String secretFile(CredentialKey key) {
        return "secrets/" + name + "." + key.name()
                + id(key).map(id -> "." + id).orElse("");
    }

    boolean isSupplied(CredentialKey key) {
        return supplied.containsKey(key);
    }

    /** Whether the gateway fetches what this key would hold. */
    boolean isDownloaded(CredentialKey key) {
        return key.kind() == Kind.CERTIFICATE && CertificateDownload.isOn(TrialCredentials.credentials(supplied, ids));
    }

    /**
     * The generated values that the user has to replace. A generated private key is useless beside a real public key.
     */
    Map<CredentialKey, String> standIns() {
        if (isLive && bind(supplied) instanceof Binding.Bound) {
            return Map.of(); // a certificate, say, takes the place of the public key
        }
        Map<CredentialKey, String> left = new LinkedHashMap<>(trial.values());
        left.keySet().removeAll(supplied.keySet());
        if (isLive) {
            left.keySet().removeIf(this::isDownloaded);
        }
        if (isLive || left.keySet().stream().noneMatch(TrialCredentials::isPublicKey)) {
            left.keySet().removeIf(key -> key.kind() == Kind.TEST_PRIVATE_KEY);
        }
        return Collections.unmodifiableMap(left);
    }

    Map<CredentialKey, String> values() {
        Map<CredentialKey, String> values = new LinkedHashMap<>(supplied);
        values.putAll(standIns());
        return values;
    }

    private Binding bind(Map<CredentialKey, String> values) {
        return providers.bind(provider(), provider(), TrialCredentials.credentials(values, ids));
    }

    Optional<BoundProvider> bound() {
        return bind(values()) instanceof Binding.Bound bound ? Optional.of(bound.provider()) : Optional.empty();
    }

    /** What is wrong with the supplied values. */
    List<String> problems() {
        Set<String> names = supplied.keySet().stream().map(CredentialKey::name).collect(Collectors.toSet());
        return bind(values()) instanceof Binding.Refused refused
                ? refused.problems().stream()
                        .filter(problem -> names.contains(problem.key().replaceFirst("[.\\[].*", "")))
                        .map(problem -> problem.key() + " " + problem.message())
                        .toList()
                : List.of();
    }

    /** Whether the user's own keys verify webhooks. */
    boolean isComplete() {
        return standIns().isEmpty()
                && bound().isPresent()
                && supplied.keySet().stream().anyMatch(TrialCredentials::isPublicKey);
    }

    boolean canSign() {
        return bound().flatMap(BoundProvider::maker).isPresent();
    }

    List<String> warnings() {
        Locale locale = Terminal.language().locale();
        return Stream.concat(
                        BookingSettings.limit(provider(), locale).stream(),
                        missingSettings().stream().map(missing -> missing.key() + " " + missing.advice(locale)))
                .toList();
    }

    List<BookingSettings.Required> missingSettings() {
        return providers.missingSettings(provider(), TrialCredentials.credentials(values(), ids));
    }

    /** The missing keys without which the provider's definition refuses the endpoint's credentials. */
    List<CredentialKey> missingForBinding() {
        return bind(values()) instanceof Binding.Refused refused
                ? all().stream()
                        .filter(key -> !isSupplied(key)
                                && refused.problems().stream()
                                        .anyMatch(problem -> problem.key().equals(key.name())))
                        .toList()
                : List.of();
    }

    /** The missing keys without which some payments are not booked. */
    List<CredentialKey> missingForBooking() {
        return all().stream().filter(key -> requirement(key).isPresent()).toList();
    }

    Optional<BookingSettings.Required> requirement(CredentialKey key) {
        return missingSettings().stream()
                .filter(missing -> missing.key().equals(key.name()))
                .findFirst();
    }

    /** The missing credentials of the provider's API, through which lost webhooks are found. */
    List<CredentialKey> missingForRecovery() {
        boolean hasClient = bound().filter(bound ->
                        bound.stateQuery().isPresent() || bound.eventList().isPresent())
                .isPresent();
        return hasClient
                ? List.of()
                : ApiQueries.keys(provider()).stream()
                        .filter(key -> key.kind() != Kind.PLAIN && !values().containsKey(key))
                        // Only an Alipay service provider has one.
                        .filter(key -> !key.name().equals("app-auth-token"))
                        .toList();
    }

    String describe(CredentialKey key) {
        String translated =
                notes().text("key-" + key.name(), Terminal.language().locale().getLanguage());
        return translated.isEmpty() ? key.meaning() : translated;
    }

    @Override
    public String toString() {
        return "EndpointKeys[" + provider() + "]";
    }
}
