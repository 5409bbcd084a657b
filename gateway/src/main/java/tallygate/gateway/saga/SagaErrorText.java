package tallygate.gateway.saga;

import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tallygate.config.value.DurationText;
import tallygate.gateway.discrepancy.Sentence;

/**
 * Makes a saga's stored error translatable. Every version stores errors in English, so a message's English wording is
 * also the pattern that recognises it. Other text, such as a participant's own reason, stays as it is.
 */
public final class SagaErrorText {
    private static final Pattern ISO_DURATION =
            Pattern.compile("PT(?=\\d)(\\d{1,6}H)?(\\d\\d?M)?(\\d\\d?(\\.\\d{1,9})?S)?");

    /** Messages that contain another error come first. */
    private static final List<Wording> WORDINGS = Stream.of(
                    "saga-error.step-failed",
                    "saga-error.exhausted",
                    "saga-error.refused",
                    "saga-error.skipped",
                    "saga-error.time-limit",
                    "saga-error.crashes",
                    "saga-error.wait-ended",
                    "saga-error.unpaid",
                    "saga-error.no-price",
                    "saga-error.not-seen",
                    "saga-error.no-answer",
                    "saga-error.local-timeout",
                    "saga-error.no-connection",
                    "saga-error.connect-timeout",
                    "saga-error.unknown-host",
                    "saga-error.credentials",
                    "saga-error.redirect",
                    "saga-error.no-success",
                    "saga-error.not-json",
                    "saga-error.status-query",
                    "saga-error.simulated",
                    "saga-error.console-retry")
            .map(Wording::of)
            .toList();

    private record Wording(String key, Pattern english) {
        static Wording of(String key) {
            String template = Sentence.of(key, "{}", "{}", "{}").english();
            return new Wording(key, Pattern.compile(Pattern.quote(template).replace("{}", "\\E(.*?)\\Q")));
        }
    }

    private SagaErrorText() {}

    public static Sentence read(String stored) {
        if (ISO_DURATION.matcher(stored).matches()) {
            return Sentence.verbatim(DurationText.format(Duration.parse(stored)));
        }
        for (Wording wording : WORDINGS) {
            Matcher found = wording.english().matcher(stored);
            if (found.matches()) {
                return Sentence.of(
                        wording.key(),
                        IntStream.rangeClosed(1, found.groupCount())
                                .mapToObj(group -> read(found.group(group)))
                                .toArray());
            }
        }
        return Sentence.verbatim(stored);
    }
}
