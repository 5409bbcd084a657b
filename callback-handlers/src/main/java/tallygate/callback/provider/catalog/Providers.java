package tallygate.callback.provider.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.callback.provider.Binding;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.Credentials;
import tallygate.callback.provider.Credentials.Value;
import tallygate.callback.provider.EndpointOptions;
import tallygate.callback.provider.Problem;
import tallygate.callback.provider.ProviderDefinition;
import tallygate.callback.provider.code.CodeProviders;
import tallygate.callback.provider.query.ApiQueries;
import tallygate.callback.provider.query.Queries;
import tallygate.callback.provider.recipe.ProviderNotes;
import tallygate.callback.provider.recipe.RecipeDefinition;
import tallygate.callback.provider.recipe.RecipeReader;

/**
 * The provider registry, by name. It holds the providers written in Java, and the built-in and the operator's own
 * <em>recipes</em>, which are definitions in YAML. {@link #bind} turns one into the verifier of an endpoint.
 */
public final class Providers {
    /** Providers implemented in Java. */
    private static final List<ProviderDefinition> CODED = CodeProviders.all();

    /** Byte order marks, zero-width characters and spaces other than U+0020, as copied from web pages. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\p{Z}&&[^ ]]");

    private static final Set<CredentialKey.Kind> SECRET_KINDS = Set.of(
            CredentialKey.Kind.SECRET,
            CredentialKey.Kind.SECRETS,
            CredentialKey.Kind.SECRETS_MAYBE_EMPTY,
            CredentialKey.Kind.SECRETS_BY_ID);

    /**
     * Built in since 0.4.0. An operator's earlier definition of the same name takes precedence, since its event ids are
     * stored.
     */
    private static final Set<String> REPLACEABLE = Set.of("allinpay", "epay", "huifu", "lakala");

    private final SequencedSet<String> names = new LinkedHashSet<>(BuiltInRecipes.NAMES);
    private final Map<String, ProviderDefinition> definitions = new ConcurrentHashMap<>();
    private final List<ProviderDefinition> custom;

    private Providers(List<ProviderDefinition> custom) {
        this.custom = custom;
        CODED.forEach(this::add);
        custom.forEach(this::add);
    }

    private void add(ProviderDefinition definition) {
        if (!names.add(definition.name()) && !REPLACEABLE.contains(definition.name())) {
            throw new IllegalStateException("two providers are named " + definition.name());
        }
        definitions.put(definition.name(), definition);
    }

    /** The built-in providers. Each recipe is parsed on first use. */
    public static Providers builtIn() {
        return new Providers(List.of());
    }

    /** The result of loading custom definition files. */
    public sealed interface Loading {
        /** All files are valid. */
        record Loaded(Providers providers) implements Loading {}

        /**
         * At least one file is invalid.
         *
         * @param complaints all errors, each with file and line
         */
        record Broken(List<String> complaints) implements Loading {
            public Broken {
                complaints = List.copyOf(complaints);
            }
        }
    }

    /**
     * The built-in providers together with the operator's own definitions.
     *
     * @param yamlByFile the content of each definition file, by the file name to show in errors
     */
    public static Loading withFiles(Map<String, String> yamlByFile) {
        List<String> complaints = new ArrayList<>();
        List<ProviderDefinition> custom = new ArrayList<>();
        Set<String> usedNames = new HashSet<>(builtIn().names);
        usedNames.removeAll(REPLACEABLE);
        yamlByFile.forEach((file, yaml) -> {
            switch (RecipeReader.read(file, yaml)) {
                case RecipeReader.Reading.Usable usable -> {
                    String name = usable.definition().name();
                    if (usedNames.add(name)) {
                        custom.add(usable.definition());
                    } else {
                        complaints.add(
                                file + ":1: name: '" + name + "' is taken by another provider; choose another name");
                    }
                }
                case RecipeReader.Reading.Broken broken -> complaints.addAll(broken.complaints());
            }
        });
        return complaints.isEmpty() ? new Loading.Loaded(new Providers(custom)) : new Loading.Broken(complaints);
    }

    public SequencedSet<String> names() {
        return Collections.unmodifiableSequencedSet(names);
    }

    public Optional<ProviderDefinition> named(String name) {
        return names.contains(name)
                ? Optional.of(definitions.computeIfAbsent(name, BuiltInRecipes::read))
                : Optional.empty();
    }

    /** Every provider key that an endpoint accepts: for verification, for the provider's API, and the common ones. */
    public static List<CredentialKey> endpointKeys(ProviderDefinition definition) {
        Map<String, CredentialKey> keys = new LinkedHashMap<>();
        Stream.of(definition.keys(), ApiQueries.keys(definition.name()), CommonKeys.ALL)
                .flatMap(List::stream)
                .forEach(key -> keys.putIfAbsent(key.name(), key));
        return List.copyOf(keys.values());
    }

    /** A provider's documentation. */
    public Optional<ProviderNotes> notes(String provider) {
        return named(provider).map(Providers::notes);
    }

    /**
     * The event types that a built-in definition books or knows, some as patterns with {@code *}. Empty for any other
     * definition.
     */
    public List<String> eventTypes(String provider) {
        return named(provider)
                .filter(definition ->
                        isBuiltIn(definition) && notes(definition).support() != ProviderNotes.Support.SIGNATURE_ONLY)
                .stream()
                .flatMap(definition -> Stream.of(
                        notes(definition).eventsToSubscribe(),
                        notes(definition).otherTypes(),
                        definition instanceof RecipeDefinition recipe ? recipe.eventTypes() : List.<String>of()))
                .flatMap(List::stream)
                .toList();
    }

    private static ProviderNotes notes(ProviderDefinition definition) {
        ProviderNotes own =
                definition instanceof RecipeDefinition recipe ? recipe.notes() : CodedPages.of(definition.name());
        return own.with(CodedPages.QUERY_KEYS);
    }

    /**
     * Validates an endpoint's credentials and creates its verifier and API clients. Reports every unknown,
     * missing, empty and malformed key at once.
     *
     * @param credentials everything under the endpoint that the gateway itself does not read
     */
    public Binding bind(String provider, String endpoint, Credentials credentials) {
        return named(provider)
                .map(definition -> bind(definition, endpoint, credentials))
                .orElseGet(() -> unknown(provider));
    }

    private Binding unknown(String provider) {
        String hint = NameSuggester.to(provider, names)
                .map(near -> "; did you mean '" + near + "'?")
                .orElse("");
        return new Binding.Refused(List.of(new Problem("provider", "'" + provider + "' is unknown" + hint)));
    }

    /** The settings that production requires, and that an endpoint has neither set nor declined. */
    public List<BookingSettings.Required> missingSettings(String provider, Credentials credentials) {
        return named(provider).filter(this::isBuiltIn).isPresent()
                ? BookingSettings.missing(provider, credentials)
                : List.of();
    }

    /** An operator's own definition may give the same key names another meaning. */
    private boolean isBuiltIn(ProviderDefinition definition) {
        return !custom.contains(definition);
    }

    private Binding bind(ProviderDefinition definition, String endpoint, Credentials written) {
        Credentials credentials = BookingSettings.withoutDeclined(definition.name(), written);
        List<Problem> problems = new ArrayList<>();
        checkShapes(definition, credentials, problems);
        EndpointOptions options = CommonKeys.options(endpoint, credentials, problems);
        KeyValidity validity = KeyValidity.read(credentials, problems);
        var events = new EventSettings(OrderField.read(credentials, problems), options.environment());
        if (isBuiltIn(definition)) {
            problems.addAll(BookingSettings.malformed(definition, credentials));
        }
        Queries queries = ApiQueries.bind(definition.name(), credentials, options, problems);
        if (!problems.isEmpty()) {
            return new Binding.Refused(problems);
        }
        return switch (definition.bind(credentials, options)) {
            case Binding.Bound bound -> {
                List<Problem> unknownKeys = validity.unknownKeyProblems(
                        credentials, bound.provider().keys());
                yield unknownKeys.isEmpty()
                        ? new Binding.Bound(new EndpointProvider(
                                bound.provider(),
                                new EndpointProvider.Rules(
                                        options,
                                        validity,
                                        notes(definition),
                                        events,
                                        new SampleMark(definition, credentials)),
                                queries,
                                slots -> bindWithout(definition, credentials, options, slots)))
                        : new Binding.Refused(unknownKeys);
            }
            case Binding.Refused refused -> refused;
        };
    }

    /** Binds the provider without the keys in these slots; empty if the remaining keys do not suffice. */
    private static Optional<BoundProvider> bindWithout(
            ProviderDefinition definition, Credentials credentials, EndpointOptions options, Set<String> slots) {
        Credentials remaining = credentials.without(slots);
        boolean hasRequiredKeys = definition.keys().stream()
                .filter(CredentialKey::isRequired)
                .allMatch(key -> remaining.names().contains(key.name()));
        return hasRequiredKeys && definition.bind(remaining, options) instanceof Binding.Bound bound
                ? Optional.of(bound.provider())
                : Optional.empty();
    }

    private static void checkShapes(ProviderDefinition definition, Credentials credentials, List<Problem> problems) {
        Map<String, CredentialKey> known = new LinkedHashMap<>();
        endpointKeys(definition).forEach(key -> known.put(key.name(), key));
        credentials.values().forEach((name, value) -> {
            CredentialKey key = known.get(name);
            if (key == null) {
                String hint = NameSuggester.to(name, known.keySet())
                        .map(near -> "; did you mean '" + near + "'?")
                        .orElse("; " + definition.name() + " takes " + String.join(", ", known.keySet()));
                problems.add(new Problem(name, "is not a key of " + definition.name() + hint));
            } else {
                checkShape(key, value, problems);
            }
        });
        for (CredentialKey key : definition.keys()) {
            if (key.isRequired() && !credentials.names().contains(key.name())) {
                problems.add(new Problem(key.name(), "is missing: " + key.meaning()));
            }
        }
    }

    private static void checkShape(CredentialKey key, Value value, List<Problem> problems) {
        boolean isMap = value instanceof Value.TextMap;
        if (key.kind().isById() != isMap) {
            String expected =
                    key.kind().isById() ? "must be a map from key id to key" : "must be a string or a list, not a map";
            problems.add(new Problem(key.name(), expected));
            return;
        }
        switch (value) {
            case Value.Text text -> checkText(key, key.name(), text.text(), problems);
            case Value.Texts texts -> {
                if (texts.texts().isEmpty()) {
                    problems.add(new Problem(key.name(), "is an empty list: nothing could be verified"));
                }
                for (int i = 0; i < texts.texts().size(); i++) {
                    checkText(key, key.name() + "[" + i + "]", texts.texts().get(i), problems);
                }
            }
            case Value.TextMap map -> {
                if (map.texts().isEmpty()) {
                    problems.add(new Problem(key.name(), "is an empty map: nothing could be verified"));
                }
                map.texts().forEach((id, text) -> checkText(key, key.name() + "[" + id + "]", text, problems));
            }
        }
    }

    /** An empty secret would let anyone sign. Surrounding whitespace is the most common copy-and-paste error. */
    private static void checkText(CredentialKey key, String slot, String text, List<Problem> problems) {
        if (text.isBlank() && !key.mayBeEmpty()) {
            problems.add(new Problem(slot, "is empty: an empty key would let anybody sign"));
        } else if (key.kind() == CredentialKey.Kind.SECRETS && !text.equals(text.strip())) {
            problems.add(new Problem(slot, "begins or ends with whitespace: remove it"));
        } else if (SECRET_KINDS.contains(key.kind()) && !text.contains("-----BEGIN")) {
            INVISIBLE
                    .matcher(text)
                    .results()
                    .findFirst()
                    .ifPresent(found -> problems.add(new Problem(
                            slot,
                            String.format(
                                    Locale.ROOT,
                                    "contains the invisible character U+%04X (%s) at position %d: remove it",
                                    text.codePointAt(found.start()),
                                    Character.getName(text.codePointAt(found.start())),
                                    found.start() + 1))));
        }
    }
}
