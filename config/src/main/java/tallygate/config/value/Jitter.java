package tallygate.config.value;

import java.time.Duration;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Random variation of a delay: a percentage either way ({@code 20%}) or an added range ({@code 0s..10s}). */
public sealed interface Jitter {
    /** Varies the delay by up to this percentage. */
    record Share(int percent) implements Jitter {
        public Share {
            if (percent < 0 || percent > 100) {
                throw new IllegalArgumentException("percent must be 0 to 100, got " + percent);
            }
        }

        @Override
        public String toString() {
            return percent + "%";
        }
    }

    /** Adds a random duration from the range. */
    record Extra(Duration least, Duration most) implements Jitter {
        public Extra {
            if (least.isNegative() || most.compareTo(least) < 0) {
                throw new IllegalArgumentException("a range must be non-negative and ascending, got "
                        + DurationText.format(least) + ".." + DurationText.format(most));
            }
        }

        @Override
        public String toString() {
            return DurationText.format(least) + ".." + DurationText.format(most);
        }
    }

    /** Returns the delay to use instead of the planned one, at least one millisecond. */
    default Duration spread(Duration planned, RandomGenerator random) {
        long millis = planned.toMillis();
        long offset = switch (this) {
            case Share(int percent) -> {
                long range = millis * percent / 100;
                yield random.nextLong(2 * range + 1) - range;
            }
            case Extra(Duration min, Duration max) ->
                min.toMillis() + random.nextLong(max.toMillis() - min.toMillis() + 1);
        };
        return Duration.ofMillis(Math.max(1, millis + offset));
    }

    Pattern SHARE = Pattern.compile("([0-9]{1,3}) ?%");

    /** @throws UnfitException when the text is neither a percentage nor a range of durations */
    static Jitter parse(String text) {
        Matcher share = SHARE.matcher(text);
        if (share.matches()) {
            int percent = Integer.parseInt(share.group(1));
            if (percent > 100) {
                throw new UnfitException("is more than 100%");
            }
            return new Share(percent);
        }
        int dots = text.indexOf("..");
        if (dots < 0) {
            throw new UnfitException(
                    "is neither a percentage nor a range", text.matches("[0-9]{1,2}") ? text + "%" : "");
        }
        Duration least = DurationText.parse(text.substring(0, dots));
        Duration most = DurationText.parse(text.substring(dots + 2));
        if (most.compareTo(least) < 0) {
            throw new UnfitException("is a range that runs backwards");
        }
        return new Extra(least, most);
    }
}
