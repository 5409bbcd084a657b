package tallygate.gateway.http.codec;

import java.time.Duration;
import tallygate.config.value.DurationText;

/** Argument checks for listener settings. */
public final class SettingChecks {
    private static final Duration DAY = Duration.ofDays(1);

    private SettingChecks() {}

    public static void require(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " must be " + min + ".." + max + ", was " + value);
        }
    }

    public static void requirePositive(String name, Duration value) {
        if (value.isZero() || value.isNegative() || value.compareTo(DAY) > 0) {
            throw new IllegalArgumentException(
                    name + " must be more than 0 and at most a day, was " + DurationText.format(value));
        }
    }
}
