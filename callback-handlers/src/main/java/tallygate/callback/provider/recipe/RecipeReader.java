package tallygate.callback.provider.recipe;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import tallygate.callback.provider.CredentialKey;
import tallygate.callback.provider.CredentialKey.Kind;
import tallygate.config.source.Node;
import tallygate.config.source.Origin;

/** Parses and validates a provider's YAML definition, called a recipe. */
public final class RecipeReader {
    private static final Pattern NAME = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");
    private static final int STATUS_SUCCESS = 200;
    private static final int STATUS_REFUSED = 401;
    private static final int STATUS_TRY_AGAIN = 503;

    private final DefinitionErrors errors;

    private RecipeReader(DefinitionErrors errors) {
        this.errors = errors;
    }

    /** The result of parsing a definition file. */
    public sealed interface Reading {
        /** The file is a valid definition. */
        record Usable(RecipeDefinition definition) implements Reading {}

        /**
         * The file is invalid.
         *
         * @param complaints all errors, each with file, line and path
         */
        record Broken(List<String> complaints) implements Reading {
            public Broken {
                complaints = List.copyOf(complaints);
            }
        }
    }

    /** @param file the name to use in error messages */
    public static Reading read(String file, String yaml) {
        return read(yaml, new DefinitionErrors(file));
    }

    static Reading read(String yaml, DefinitionErrors errors) {
        try {
            Section root = Section.root(yaml, errors);
            Recipe recipe = new RecipeReader(errors).recipe(root);
            if (errors.all().isEmpty()) {
                recipe.samples()
                        .forEach(sample -> SampleCheck.problem(recipe, sample)
                                .ifPresent(problem -> root.addError("samples", problem)));
            }
            if (errors.all().isEmpty()) {
                return new Reading.Usable(new RecipeDefinition(recipe));
            }
        } catch (RecipeException e) {
            errors.add(e.line(), "", String.valueOf(e.getMessage()));
        }
        return new Reading.Broken(errors.all());
    }

    private Recipe recipe(Section root) {
        String name = root.required("name");
        if (!NAME.matcher(name).matches()) {
            root.addError("name", "must be lower-case letters, digits and single hyphens");
        }
        List<Mode> modes = modes(root);
        Recipe recipe = new Recipe(
                name,
                root.required("title"),
                keys(root),
                modes,
                Expressions.conditions(root, "probe"),
                root.section("events")
                        .map(section -> new EventRuleReader(section).read())
                        .orElseGet(() -> {
                            root.addError("events", "is missing: specify how events are read");
                            return new EventRuleReader(new Section("", emptyBlock(), errors)).read();
                        }),
                responses(root),
                root.enumValue("currency-spelling", Recipe.Spelling.class, Recipe.Spelling.UPPER),
                samples(root, modes),
                root.textMap("page"),
                root.texts("sources"));
        if (!new ProviderNotes(recipe.page(), recipe.sources()).hasValidRetryPeriod()) {
            root.addError("page", "retries-for must be a duration such as 30m, 24h or 30d");
        }
        root.rejectUnknownKeys();
        return recipe;
    }

    private static Node.Mapping emptyBlock() {
        return new Node.Mapping(Map.of(), new Origin.Line(1));
    }

    private static List<Mode> modes(Section root) {
        List<Section> sections = root.sections("verify");
        if (sections.isEmpty()) {
            root.addError("verify", "is missing: specify how callbacks are verified");
        }
        List<Mode> modes = new ArrayList<>();
        for (int i = 0; i < sections.size(); i++) {
            modes.add(new ModeReader(sections.get(i)).read(i));
        }
        return modes;
    }

    private static List<CredentialKey> keys(Section root) {
        List<CredentialKey> keys = new ArrayList<>();
        Optional<Section> section = root.section("keys");
        if (section.isEmpty()) {
            root.addError("keys", "is missing: specify the credentials that an endpoint needs");
            return keys;
        }
        for (String name : section.get().names()) {
            section.get().section(name).ifPresent(key -> {
                keys.add(new CredentialKey(
                        name,
                        key.enumValue("kind", Kind.class, Kind.PLAIN),
                        key.flag("required"),
                        key.required("meaning")));
                key.rejectUnknownKeys();
            });
        }
        return keys;
    }

    private static Responses responses(Section root) {
        Optional<Section> section = root.section("answers");
        Responses responses = new Responses(
                section.map(s -> rules(s, "success", STATUS_SUCCESS)).orElseGet(() -> statusOnly(STATUS_SUCCESS)),
                section.map(s -> rules(s, "refuse", STATUS_REFUSED)).orElseGet(() -> statusOnly(STATUS_REFUSED)),
                section.map(s -> rules(s, "try-again", STATUS_TRY_AGAIN)).orElseGet(() -> statusOnly(STATUS_TRY_AGAIN)),
                section.map(s -> conditional(s, "handshake", STATUS_SUCCESS)).orElseGet(List::of));
        section.ifPresent(s -> {
            checkNotSuccess(s, "refuse", responses.refuse());
            checkNotSuccess(s, "try-again", responses.tryAgain());
            s.rejectUnknownKeys();
        });
        return responses;
    }

    /** A success status for an event that was not stored would lose it, because the provider stops retrying. */
    private static void checkNotSuccess(Section section, String key, List<ResponseRule> rules) {
        if (rules.stream().anyMatch(rule -> rule.status() < 400)) {
            section.addError(key, "must be 400 or higher; the provider may treat a lower status as success");
        }
    }

    private static List<ResponseRule> statusOnly(int status) {
        return List.of(ResponseRule.empty(status));
    }

    private static List<ResponseRule> rules(Section section, String key, int status) {
        List<ResponseRule> rules = new ArrayList<>(conditional(section, key, status));
        if (rules.isEmpty() || !rules.getLast().when().equals(Condition.ALWAYS)) {
            rules.add(ResponseRule.empty(status));
        }
        return rules;
    }

    private static List<ResponseRule> conditional(Section section, String key, int status) {
        List<ResponseRule> rules = new ArrayList<>();
        for (Section rule : section.sections(key)) {
            rules.add(new ResponseRule(
                    Expressions.condition(rule, "when"),
                    rule.number("status", status),
                    rule.text("content-type", ""),
                    Expressions.template(rule, "body").orElseGet(() -> Template.parse("")),
                    key.equals("success") ? Expressions.conditions(rule, "accepts") : List.of()));
            rule.rejectUnknownKeys();
        }
        return rules;
    }

    private static List<Sample> samples(Section root, List<Mode> modes) {
        List<Sample> samples = new ArrayList<>();
        for (Section section : root.sections("samples")) {
            SequencedMap<String, String> headers = new LinkedHashMap<>(section.textMap("headers"));
            Map<String, String> defaults = section.textMap("defaults");
            String mode =
                    section.text("mode", modes.isEmpty() ? "" : modes.getFirst().name());
            if (modes.stream().noneMatch(m -> m.name().equals(mode))) {
                section.addError("mode", "is not a mode of this definition: '" + mode + "'");
            }
            samples.add(new Sample(
                    mode,
                    defaults,
                    section.text("method", "POST"),
                    section.text("query", ""),
                    headers,
                    section.text("body", ""),
                    EventRuleReader.unit(section)));
            section.rejectUnknownKeys();
        }
        return samples;
    }
}
