package tallygate.config.text;

import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One message bundle in one language, read from {@code tallygate/messages/NAME_en.properties} or
 * {@code NAME_zh.properties}. Arguments replace {@code {0}}, {@code {1}} and so on. Unlike with MessageFormat,
 * apostrophes and other braces need no escaping, and ids and ports get no thousands separators. {@code {0|day|days}} is
 * the first word if the argument is 1, and otherwise the second.
 */
public final class Messages {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d+)(?:\\|([^|{}]*)\\|([^|{}]*))?}");

    private final ResourceBundle bundle;

    private Messages(ResourceBundle bundle) {
        this.bundle = bundle;
    }

    public static Messages of(String name, Language language) {
        return new Messages(ResourceBundle.getBundle("tallygate.messages." + name, language.locale()));
    }

    public Set<String> keys() {
        return bundle.keySet();
    }

    public boolean has(String key) {
        return bundle.containsKey(key);
    }

    /** @throws java.util.MissingResourceException if the bundle lacks the key */
    public String get(String key, Object... arguments) {
        String text = bundle.getString(key);
        return arguments.length == 0
                ? text
                : PLACEHOLDER
                        .matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement(replacement(found, arguments)));
    }

    private static String replacement(MatchResult placeholder, Object[] arguments) {
        String value = String.valueOf(arguments[Integer.parseInt(placeholder.group(1))]);
        return placeholder.group(2) == null ? value : placeholder.group(value.equals("1") ? 2 : 3);
    }
}
