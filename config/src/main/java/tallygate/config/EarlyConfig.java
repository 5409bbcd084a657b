package tallygate.config;

import java.time.Duration;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;

/**
 * Delays that use no retries, while the order does not exist or the receiver is still working.
 *
 * @param deadline the task age after which such a response counts as a failed attempt
 */
public record EarlyConfig(Duration first, Duration max, Duration deadline) {
    private static final Key<Duration> FIRST =
            Key.of("early.first", Kinds.duration("100ms", "1h")).or("5s");
    private static final Key<Duration> MAX =
            Key.of("early.max", Kinds.duration("100ms", "1d")).or("5m");
    private static final Key<Duration> DEADLINE =
            Key.of("early.deadline", Kinds.duration("1s", "30d")).or("1d");

    static final Group GROUP = Group.of("early", "early.section", FIRST, MAX, DEADLINE);

    public EarlyConfig {
        new Rules().atMost("first", first, "max", max).throwIfBroken();
    }

    /** The defaults. */
    public static EarlyConfig standard() {
        return Section.defaults(GROUP, EarlyConfig::from);
    }

    static EarlyConfig from(Section section) {
        return section.make(
                () -> new EarlyConfig(section.value(FIRST), section.value(MAX), section.value(DEADLINE)),
                EarlyConfig::standard);
    }
}
