package tallygate.callback.outbound;

import java.time.Duration;

/** Words timeouts for error messages, where {@link Duration#toString} would print {@code PT1M30S}. */
public final class TimeoutText {
    private TimeoutText() {}

    /** Such as {@code 90s} or {@code 250ms}. */
    public static String of(Duration timeout) {
        return timeout.toMillisPart() == 0 ? timeout.toSeconds() + "s" : timeout.toMillis() + "ms";
    }
}
