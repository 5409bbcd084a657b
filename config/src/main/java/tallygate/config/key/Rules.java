package tallygate.config.key;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tallygate.config.value.DurationText;

/** Checks constraints between a record's values and reports all violations together. */
public final class Rules {
    private final List<Rule> broken = new ArrayList<>();

    /** A violated constraint and the keys involved. */
    record Rule(List<String> keys, String text) {}

    /** @param text the error message, with the values and a remedy */
    public Rules must(boolean holds, String text, String... keys) {
        if (!holds) {
            broken.add(new Rule(List.of(keys), text));
        }
        return this;
    }

    /** Requires that one key's value does not exceed another's. */
    public <T extends Comparable<T>> Rules atMost(String key, T value, String limitKey, T limit) {
        return must(
                value.compareTo(limit) <= 0,
                "%s (%s) must not be above %s (%s)".formatted(key, text(value), limitKey, text(limit)),
                key,
                limitKey);
    }

    private static String text(Object value) {
        return value instanceof Duration duration ? DurationText.format(duration) : value.toString();
    }

    /** @throws IllegalArgumentException if a rule is violated */
    public void throwIfBroken() {
        if (!broken.isEmpty()) {
            throw new BrokenRulesException(broken);
        }
    }

    static final class BrokenRulesException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;
        private final transient List<Rule> rules;

        BrokenRulesException(List<Rule> rules) {
            super(String.join("; ", rules.stream().map(Rule::text).toList()));
            this.rules = List.copyOf(rules);
        }

        List<Rule> rules() {
            return rules;
        }
    }
}
