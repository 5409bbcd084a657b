package tallygate.callback.provider.recipe;

import java.util.List;
import java.util.regex.Pattern;
import tallygate.callback.provider.read.Decimals;
import tallygate.callback.provider.read.UnreadableException;

/**
 * A condition on a request in a provider's YAML definition, such as {@code when: {"event:type": "refund.*"}}. Each test
 * compares one value with patterns. All tests must match; an empty list always matches.
 */
record Condition(List<Test> tests) {
    static final Condition ALWAYS = new Condition(List.of());
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}(\\.[0-9]{1,18})?");

    Condition {
        tests = List.copyOf(tests);
    }

    /** @param anyOf patterns of which one must match */
    record Test(Template value, List<Matcher> anyOf) {
        Test {
            anyOf = List.copyOf(anyOf);
        }
    }

    /**
     * A compiled pattern with {@code *} wildcards. {@code ""} matches only an empty value, a lone {@code *} any
     * non-empty value, and a leading {@code !} negates. <code>{key:NAME}</code> and <code>{json:/pointer}</code> match
     * that value, ignoring case, and nothing if it is empty. <code>&gt;{json:/pointer}</code> matches a number above
     * that one.
     *
     * @param pattern as written, without the negation
     */
    record Matcher(String pattern, boolean isNegated, Compiled compiled) {
        interface Compiled {
            boolean test(String value, Scope scope) throws UnreadableException;
        }

        static Matcher of(String text) {
            boolean isNegated = text.startsWith("!");
            String pattern = isNegated ? text.substring(1) : text;
            return new Matcher(pattern, isNegated, compile(pattern));
        }

        boolean matches(String value, Scope scope) throws UnreadableException {
            return compiled.test(value, scope) != isNegated;
        }

        /** Literals and prefixes avoid regular expressions, because they run for every request. */
        private static Compiled compile(String text) {
            if (text.equals("*")) {
                return (value, _) -> !value.isEmpty();
            }
            if (text.matches("\\{(key:|json:/).*}")) {
                Source other = Sources.parse(text.substring(1, text.length() - 1));
                return (value, scope) -> !value.isEmpty() && value.equalsIgnoreCase(other.text(scope));
            }
            if (text.matches(">\\{json:/.*}")) {
                Source other = Sources.parse(text.substring(2, text.length() - 1));
                return (value, scope) -> exceeds(value, other.text(scope));
            }
            int star = text.indexOf('*');
            if (star < 0) {
                return (value, _) -> value.equals(text);
            }
            if (star == text.length() - 1) {
                String prefix = text.substring(0, star);
                return (value, _) -> value.startsWith(prefix);
            }
            Pattern pattern = Pattern.compile(Pattern.quote(text).replace("*", "\\E.*\\Q"), Pattern.DOTALL);
            return (value, _) -> pattern.matcher(value).matches();
        }
    }

    boolean matches(Scope scope) throws UnreadableException {
        for (Test test : tests) {
            if (!matchesAny(test.anyOf(), test.value().text(scope), scope)) {
                return false;
            }
        }
        return true;
    }

    private static boolean matchesAny(List<Matcher> anyOf, String value, Scope scope) throws UnreadableException {
        for (Matcher matcher : anyOf) {
            if (matcher.matches(value, scope)) {
                return true;
            }
        }
        return false;
    }

    static boolean anyMatches(List<Condition> conditions, Scope scope) throws UnreadableException {
        for (Condition condition : conditions) {
            if (condition.matches(scope)) {
                return true;
            }
        }
        return false;
    }

    private static boolean exceeds(String value, String other) {
        return NUMBER.matcher(value).matches()
                && NUMBER.matcher(other).matches()
                && Decimals.parse(value).compareTo(Decimals.parse(other)) > 0;
    }
}
