package tallygate.signature;

import java.text.BreakIterator;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Changes case as {@link String} does for {@link Locale#ROOT}, but in linear time. The JDK copies its whole result for
 * each letter that becomes longer, such as ß or İ, and scans the whole word for each Σ.
 */
public final class LetterCase {
    private static final int CHUNK = 32;

    private LetterCase() {}

    public static String upper(String text) {
        if (text.length() <= CHUNK) {
            return text.toUpperCase(Locale.ROOT);
        }
        var out = new StringBuilder(text.length());
        int from = 0;
        while (from < text.length()) {
            int end = Math.min(from + CHUNK, text.length());
            if (end < text.length() && Character.isLowSurrogate(text.charAt(end))) {
                end++;
            }
            out.append(text.substring(from, end).toUpperCase(Locale.ROOT));
            from = end;
        }
        return out.toString();
    }

    public static String lower(String text) {
        return withSmallSigmas(text).replace("İ", "i\u0307").toLowerCase(Locale.ROOT);
    }

    /** Orders by the lower case of a name, which it computes once for each. Use a new comparator for each sort. */
    public static <T> Comparator<T> comparingLower(Function<T, String> name) {
        Map<String, String> known = new HashMap<>();
        return Comparator.comparing(item -> known.computeIfAbsent(name.apply(item), LetterCase::lower));
    }

    /** Σ becomes ς as the last of a word's several letters, and σ elsewhere. */
    private static String withSmallSigmas(String text) {
        if (text.indexOf('Σ') < 0) {
            return text;
        }
        var out = new StringBuilder(text.replace('Σ', 'σ'));
        BreakIterator words = BreakIterator.getWordInstance(Locale.ROOT);
        words.setText(text);
        for (int start = 0, end = words.next(); end != BreakIterator.DONE; start = end, end = words.next()) {
            int last = lastCasedLetter(text, start, end);
            if (last >= 0 && text.charAt(last) == 'Σ' && lastCasedLetter(text, start, last) >= 0) {
                out.setCharAt(last, 'ς');
            }
        }
        return out.toString();
    }

    /** Returns -1 if the range has none. */
    private static int lastCasedLetter(String text, int start, int end) {
        for (int at = end - 1; at >= start; at--) {
            int letter = text.codePointAt(at);
            if (Character.isLowerCase(letter) || Character.isUpperCase(letter) || Character.isTitleCase(letter)) {
                return at;
            }
        }
        return -1;
    }
}
