package tallygate.gateway.stepped;

import java.io.IOException;
import java.util.Enumeration;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ResourceBundleControlProvider;
import org.jspecify.annotations.Nullable;

/**
 * While it is on, every English message of every bundle has other words: each letter is moved by 13 places, and the
 * message begins with a sign. The JDK finds this class as a service.
 */
public final class Rewording implements ResourceBundleControlProvider {
    static final String SIGN = "»";

    private static final Pattern LETTER = Pattern.compile("[A-Za-z]");

    private static volatile boolean isOn;

    static void set(boolean on) {
        isOn = on;
    }

    @Override
    public ResourceBundle.@Nullable Control getControl(String name) {
        return name.startsWith("tallygate.messages.") ? new Control() : null;
    }

    private static final class Control extends ResourceBundle.Control {
        @Override
        public @Nullable ResourceBundle newBundle(
                String name, Locale locale, String format, ClassLoader loader, boolean reload)
                throws IllegalAccessException, InstantiationException, IOException {
            ResourceBundle bundle = super.newBundle(name, locale, format, loader, reload);
            return bundle != null && locale.equals(Locale.ENGLISH) ? new Reworded(bundle) : bundle;
        }
    }

    private static final class Reworded extends ResourceBundle {
        private final ResourceBundle original;

        Reworded(ResourceBundle original) {
            this.original = original;
        }

        @Override
        protected @Nullable Object handleGetObject(String key) {
            if (!original.containsKey(key)) {
                return null;
            }
            String text = original.getString(key);
            return isOn
                    ? SIGN
                            + LETTER.matcher(text)
                                    .replaceAll(letter -> moved(letter.group().charAt(0)))
                    : text;
        }

        private static String moved(char letter) {
            char first = letter < 'a' ? 'A' : 'a';
            return Matcher.quoteReplacement(Character.toString(first + (letter - first + 13) % 26));
        }

        @Override
        public Enumeration<String> getKeys() {
            return original.getKeys();
        }
    }
}
