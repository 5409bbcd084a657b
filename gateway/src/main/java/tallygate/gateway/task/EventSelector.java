package tallygate.gateway.task;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tallygate.callback.PaymentEvent;

/** A route's {@code events} setting: event type patterns, where {@code *} matches any text, and {@code effect:KIND} entries. */
public final class EventSelector {
    public static final String EFFECT_PREFIX = "effect:";
    public static final EventSelector ALL = new EventSelector(List.of());

    /** No effect has an empty kind. */
    static final EventSelector NONE = new EventSelector(List.of(EFFECT_PREFIX));

    private final List<Pattern> types = new ArrayList<>();
    private final List<Pattern> effects = new ArrayList<>();

    /** @param entries an event must match one of them; an empty list selects every event */
    public EventSelector(List<String> entries) {
        for (String entry : entries) {
            if (entry.startsWith(EFFECT_PREFIX)) {
                effects.add(glob(entry.substring(EFFECT_PREFIX.length())));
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
                || event.effect().filter(effect -> selectsKind(effect.kind())).isPresent();
    }

    /** Whether the event is selected regardless of its effect. */
    boolean selectsType(PaymentEvent event) {
        return selectsType(event.eventType());
    }

    public boolean selectsType(String type) {
        return (types.isEmpty() && effects.isEmpty()) || matches(types, type);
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
