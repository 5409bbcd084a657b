package tallygate.gateway.discrepancy;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.config.value.DurationText;

/**
 * Makes the stored error or outcome of a delivery, an attempt or a saga translatable. Every version stores them in
 * English, so a message's English wording is also the pattern that recognises it. Other text, such as a receiver's own
 * reason, stays as it is. For display only: no decision may depend on it.
 *
 * <p>The messages are those of the {@code outcomes} bundle, and {@code saga-error.*} of {@code findings}. Most writers are
 * in a module without bundles, so {@code OutcomeTextTest} checks that the sources and the messages agree.
 */
public final class OutcomeText {
    private static final Pattern ISO_DURATION =
            Pattern.compile("PT(?=\\d)(\\d{1,6}H)?(\\d\\d?M)?(\\d\\d?(\\.\\d{1,9})?S)?");
    private static final String ARGUMENT = "{}";

    /** Keeps the matching cheap, whatever a receiver has sent. */
    private static final int CHARS_MAX = 1_200;

    private static final int DEPTH_MAX = 6;

    /** A wording with a fixed beginning is the outer one, and of two that match, the longer is more specific. */
    static final List<Wording> WORDINGS = Stream.concat(
                    keys("outcomes"), keys("findings").filter(key -> key.startsWith("saga-error.")))
            .map(Wording::of)
            .sorted(Comparator.comparing((Wording wording) -> wording.english().startsWith(ARGUMENT))
                    .thenComparingInt(wording -> -wording.english().length())
                    .thenComparing(Wording::key))
            .toList();

    record Wording(String key, String english, Pattern pattern) {
        static Wording of(String key) {
            String english = Sentence.of(key, ARGUMENT, ARGUMENT, ARGUMENT).english();
            String regex = Pattern.quote(english)
                    .replace("HTTP " + ARGUMENT, "HTTP \\E(\\d{3})\\Q")
                    .replace(ARGUMENT, "\\E(.*?)\\Q");
            return new Wording(key, english, Pattern.compile(regex, Pattern.DOTALL));
        }

        boolean quotesOthers() {
            return key.endsWith(".quote");
        }
    }

    private OutcomeText() {}

    private static Stream<String> keys(String bundle) {
        return ResourceBundle.getBundle("tallygate.messages." + bundle, Language.ENGLISH.locale()).keySet().stream();
    }

    public static Sentence read(String stored) {
        return stored.length() > CHARS_MAX ? Sentence.verbatim(stored) : read(stored, DEPTH_MAX);
    }

    private static Sentence read(String stored, int depth) {
        if (ISO_DURATION.matcher(stored).matches()) {
            return Sentence.verbatim(DurationText.format(Duration.parse(stored)));
        }
        if (depth == 0) {
            return Sentence.verbatim(stored);
        }
        for (Wording wording : WORDINGS) {
            Matcher found = wording.pattern().matcher(stored);
            if (found.matches()) {
                return Sentence.of(
                        wording.key(),
                        IntStream.rangeClosed(1, found.groupCount())
                                .mapToObj(group -> read(found.group(group), wording.quotesOthers() ? 0 : depth - 1))
                                .toArray());
            }
        }
        return Sentence.verbatim(stored);
    }
}
