package tallygate.callback.handler;

import java.time.Duration;
import java.time.Instant;

/** The note on a receiver's 401 that its clock differs from the gateway's by more than a signature's timestamp may. */
public final class ClockNote {
    /** The usual tolerance of Standard Webhooks and of providers' libraries. */
    private static final Duration TOLERANCE = Duration.ofMinutes(5);

    private static final String TEXT = "; the receiver's clock and the gateway's differ by ";

    private ClockNote() {}

    /** Empty if the clocks agree well enough. */
    static String of(Instant receiver, Instant gateway) {
        Duration difference = Duration.between(receiver, gateway).abs();
        return difference.compareTo(TOLERANCE) > 0
                ? TEXT + difference.plusSeconds(30).toMinutes() + " min, so check NTP"
                : "";
    }

    /** Whether a stored error has the note. */
    public static boolean isIn(String error) {
        return error.contains(TEXT);
    }
}
