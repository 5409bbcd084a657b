package tallygate.callback.provider.recipe;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.CallbackMaker;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.Problem;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.query.ApiQueries;

/**
 * A provider whose definition is a YAML file, called a <em>recipe</em>. {@link #bind} gives each of the recipe's
 * signing schemes (<em>modes</em>) its keys from one endpoint, and fails if no mode has a key.
 */
public final class RecipeDefinition implements ProviderDefinition {
    private final Recipe recipe;

    RecipeDefinition(Recipe recipe) {
        this.recipe = recipe;
    }

    Recipe recipe() {
        return recipe;
    }

    /** The provider's documentation. */
    public ProviderNotes notes() {
        return new ProviderNotes(recipe.page(), recipe.sources());
    }

    public List<String> eventTypes() {
        return recipe.events().types().toList();
    }

    /** The JSON body's fields from which the event's type is read, as in {@code type} or {@code meta/event_name}. */
    public List<String> typeFields() {
        return recipe.events().fields().type().alternatives().stream()
                .map(alternative -> alternative.value().written())
                .filter(source -> source.startsWith("json:/"))
                .map(source -> source.substring("json:/".length()))
                .toList();
    }

    @Override
    public String name() {
        return recipe.name();
    }

    @Override
    public String title() {
        return recipe.title();
    }

    @Override
    public List<CredentialKey> keys() {
        return recipe.keys();
    }

    /** A verification key is secret if its algorithm is symmetric. Svix lists public keys under {@code secrets} too. */
    @Override
    public List<String> secrets(Credentials credentials) {
        Set<String> secrets = new LinkedHashSet<>(ProviderDefinition.super.secrets(credentials));
        Set<String> publicKeys = new HashSet<>();
        for (Mode mode : recipe.modes()) {
            Set<String> keys = mode.algorithm().byDefault() instanceof Algorithm.Public ? publicKeys : secrets;
            mode.keys()
                    .entries(credentials)
                    .forEach(entry -> keys.add(mode.keys().prefix() + entry.text()));
        }
        secrets.removeAll(publicKeys);
        return List.copyOf(secrets);
    }

    @Override
    public boolean isUnsigned() {
        return false;
    }

    @Override
    public boolean hasHints() {
        return ApiQueries.completesSignedEvents(name());
    }

    @Override
    public Binding bind(Credentials credentials, EndpointOptions options) {
        List<Problem> problems = new ArrayList<>();
        Endpoint endpoint = new Endpoint(options, settings(credentials, options));
        KeyBinder binder = new KeyBinder(recipe.keys(), credentials, problems);
        List<BoundMode> bound = new ArrayList<>();
        for (Mode mode : recipe.modes()) {
            bound.add(new BoundMode(mode, binder.verifiers(mode)));
        }
        if (problems.isEmpty()
                && bound.stream().allMatch(mode -> mode.verifiers().isEmpty())) {
            problems.add(new Problem(
                    recipe.keys().getFirst().name(),
                    "the endpoint has no key: set at least one of "
                            + String.join(
                                    ", ",
                                    recipe.keys().stream()
                                            .map(CredentialKey::name)
                                            .toList())));
        }
        Optional<CallbackMaker> maker = problems.isEmpty() ? maker(binder, endpoint, bound) : Optional.empty();
        return problems.isEmpty()
                ? new Binding.Bound(new RecipeProvider(recipe, endpoint, bound, maker))
                : new Binding.Refused(problems);
    }

    /** The settings that templates can read as {@code key:NAME}. */
    private Map<String, String> settings(Credentials credentials, EndpointOptions options) {
        Map<String, String> settings = new HashMap<>();
        for (CredentialKey key : recipe.keys()) {
            credentials.texts(key.name()).stream().findFirst().ifPresent(text -> settings.put(key.name(), text));
        }
        options.merchantId().ifPresent(id -> settings.put("merchant-id", id));
        options.appId().ifPresent(id -> settings.put("app-id", id));
        return settings;
    }

    /** Generates test callbacks from the first of the recipe's request templates that this endpoint's keys can sign. */
    private Optional<CallbackMaker> maker(KeyBinder binder, Endpoint endpoint, List<BoundMode> bound) {
        for (Sample sample : recipe.samples()) {
            for (BoundMode mode : bound) {
                boolean canSignSample = mode.mode().name().equals(sample.mode())
                        && !mode.verifiers().isEmpty();
                Optional<Signers> signers = canSignSample ? binder.signers(mode) : Optional.empty();
                if (signers.isPresent()) {
                    return Optional.of(new RecipeCallbackGenerator(sample, mode.mode(), endpoint, signers.get()));
                }
            }
        }
        return Optional.empty();
    }
}
