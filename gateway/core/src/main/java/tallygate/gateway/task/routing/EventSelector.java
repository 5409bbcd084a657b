package tallygate.gateway.task.routing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tallygate.callback.PaymentEvent;

/**
 * A route's {@code events} setting: event type patterns, where {@code *} matches any text, {@code effect:KIND} entries,
 * and {@code !TYPE} exclusions.
 */
public final class EventSelector {
    public static final String EFFECT_PREFIX = "effect:";
    public static final String EXCEPT_PREFIX = "!";
    public static final EventSelector ALL = new EventSelector(List.of());

    /** No effect has an empty kind. */
    static final EventSelector NONE = new EventSelector(List.of(EFFECT_PREFIX));

    private final List<Pattern> types = new ArrayList<>();
    private final List<Pattern> effects = new ArrayList<>();
    private final List<Pattern> excluded = new ArrayList<>();

    /** @param entries an event must match no exclusion, and one of the other entries if there are any */
    public EventSelector(List<String> entries) {
        for (String entry : entries) {
            if (entry.startsWith(EFFECT_PREFIX)) {
                effects.add(glob(entry.substring(EFFECT_PREFIX.length())));
            } else if (entry.startsWith(EXCEPT_PREFIX)) {
                excluded.add(glob(entry.substring(EXCEPT_PREFIX.length())));
            } else {
                types.add(glob(entry));
            }
        }
    }

    private static Pattern glob(String text) {
        return Pattern.compile(
                Arrays.stream(text.split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*")),
                Pattern.DOTALL);
    }

    public boolean selects(PaymentEvent event) {
        return selectsType(event)
                || (event.effect().filter(effect -> selectsKind(effect.kind())).isPresent()
                        && !matches(excluded, event.eventType()));
    }

    /** Whether the event is selected regardless of its effect. */
    boolean selectsType(PaymentEvent event) {
        return selectsType(event.eventType());
    }

    public boolean selectsType(String type) {
        return ((types.isEmpty() && effects.isEmpty()) || matches(types, type)) && !matches(excluded, type);
    }

    public boolean excludes(String type) {
        return matches(excluded, type);
    }

    /** Whether an {@code effect:} entry matches the kind. */
    public boolean selectsKind(String kind) {
        return matches(effects, kind);
    }

    boolean hasTypePatterns() {
        return !types.isEmpty();
    }

    private static boolean matches(List<Pattern> patterns, String text) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(text).matches());
    }
}
