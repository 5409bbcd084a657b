package tallygate.callback.provider.recipe;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.Reason;

/**
 * The signed timestamp of a request and its replay window. Both limits are inclusive.
 *
 * @param header the header that has it, if it has one of its own
 * @param isAlwaysChecked false if the provider documents no window and may resend old timestamps; then only a
 *     configured tolerance applies
 */
record TimeRule(
        Source source,
        Optional<String> header,
        boolean isInSignature,
        TimeUnit unit,
        Window window,
        boolean isAlwaysChecked) {
    /** The allowed skew into the past and the future. */
    record Window(Duration past, Duration future) {}

    /** Why a timestamp is rejected. */
    record Fault(Reason reason, String detail) {}

    /** Reports a missing timestamp, without which the signature cannot be checked. */
    Optional<Fault> missing(Scope scope) throws UnreadableException {
        if (!source.text(scope).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                isInSignature
                        ? new Fault(Reason.SIGNATURE_MALFORMED, "the signature header has no timestamp")
                        : new Fault(Reason.TIMESTAMP_MISSING, "the signed timestamp is missing"));
    }

    /** Checks a verified timestamp against the window. */
    Optional<Fault> checkWindow(Scope scope, Instant now) throws UnreadableException {
        Optional<Duration> tolerance = scope.endpoint().options().tolerance();
        if (!isAlwaysChecked && tolerance.isEmpty()) {
            return Optional.empty();
        }
        Optional<Instant> signed = unit.read(source.text(scope));
        if (signed.isEmpty()) {
            return Optional.of(new Fault(Reason.TIMESTAMP_MISSING, "the signed time cannot be read as " + unit.kind()));
        }
        Duration past = tolerance.orElse(window.past());
        Duration age = Duration.between(signed.get(), unit.rounded(now));
        if (age.compareTo(past) > 0) {
            return Optional.of(new Fault(
                    Reason.TIMESTAMP_EXPIRED, "signed " + seconds(age) + " s ago, the limit is " + seconds(past)));
        }
        // A wider tolerance also admits what arrived while this clock was behind.
        Duration future =
                tolerance.filter(wider -> wider.compareTo(window.future()) > 0).orElse(window.future());
        if (age.plus(future).isNegative()) {
            return Optional.of(new Fault(
                    Reason.TIMESTAMP_IN_FUTURE,
                    "signed " + seconds(age.negated()) + " s ahead of this clock, the limit is " + seconds(future)));
        }
        return Optional.empty();
    }

    private static String seconds(Duration duration) {
        return Long.toString(duration.toSeconds());
    }
}
