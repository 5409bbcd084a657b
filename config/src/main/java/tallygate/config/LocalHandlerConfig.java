package tallygate.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tallygate.config.key.BilingualText;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.Secret;
import tallygate.config.value.UnfitException;

/**
 * Runs a class of the user's in the worker pool.
 *
 * @param name identifies its keys in {@code applied_effect}; empty for the route's name
 */
public record LocalHandlerConfig(
        String className,
        Optional<String> name,
        Optional<HandlerDatabaseConfig> database,
        Map<String, Secret> settings,
        Duration timeout)
        implements HandlerConfig {
    private static final String IDENTIFIER = "\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*";
    private static final int CLASS_NAME_CHARS_MAX = 300;

    private static final Key<String> KIND = Key.of("local-handler.kind", Kinds.choice(List.of("local")));
    private static final Key<String> CLASS = Key.of(
            "local-handler.class",
            Kinds.text(
                    LocalHandlerConfig::checkedClassName,
                    text -> text,
                    BilingualText.of("local-handler.class.format"),
                    "^\\S+$"));
    private static final Key<String> NAME = Key.optional("local-handler.name", Kinds.lineOrEmpty(1_000));
    private static final Key<Map<String, Secret>> SETTINGS = Key.optional("local-handler.settings", new SettingsKind());
    private static final Key<Duration> TIMEOUT =
            Key.of("local-handler.timeout", Kinds.duration("100ms", "50m")).or("30s");

    static final Group GROUP = Group.of("local", "local-handler.section", KIND, CLASS, NAME, SETTINGS, TIMEOUT)
            .with(Group.Branch.one("database", HandlerDatabaseConfig.GROUP));

    public LocalHandlerConfig {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    }

    @Override
    public Duration longestCall() {
        return timeout;
    }

    private static String checkedClassName(String text) {
        if (text.length() > CLASS_NAME_CHARS_MAX || !text.matches(IDENTIFIER + "(\\." + IDENTIFIER + ")*")) {
            throw new UnfitException("is not the name of a Java class");
        }
        return text;
    }

    static Optional<HandlerConfig> from(Section section) {
        section.required(KIND);
        Optional<String> className = section.required(CLASS);
        Optional<String> name = section.optional(NAME);
        Optional<HandlerDatabaseConfig> database =
                section.optional("database", below -> Optional.of(HandlerDatabaseConfig.from(below)));
        if (database.isEmpty()) {
            section.warnUnused("without database", "name");
        }
        Map<String, Secret> settings = section.optional(SETTINGS).orElse(Map.of());
        Duration timeout = section.value(TIMEOUT);
        return className.map(type -> new LocalHandlerConfig(type, name, database, settings, timeout));
    }
}
