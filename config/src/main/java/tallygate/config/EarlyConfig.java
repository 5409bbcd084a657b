package tallygate.config;

import java.time.Duration;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;
import tallygate.config.key.Words;

/**
 * Delays that use no retries, while the order does not exist or the receiver is still working.
 *
 * @param deadline the task age after which such a response counts as a failed attempt
 */
public record EarlyConfig(Duration first, Duration most, Duration deadline) {
    private static final Key<Duration> FIRST = Key.of("first", Kinds.duration("100ms", "1h"), Words.of("early.first"))
            .or("5s");
    private static final Key<Duration> MOST = Key.of("most", Kinds.duration("100ms", "1d"), Words.of("early.most"))
            .or("5m");
    private static final Key<Duration> DEADLINE = Key.of(
                    "deadline", Kinds.duration("1s", "30d"), Words.of("early.deadline"))
            .or("1d");

    static final Group GROUP = Group.of("early", Words.of("early.section"), FIRST, MOST, DEADLINE);

    public EarlyConfig {
        new Rules().atMost("first", first, "most", most).hold();
    }

    /** The defaults. */
    public static EarlyConfig standard() {
        return Section.defaults(GROUP, EarlyConfig::from);
    }

    static EarlyConfig from(Section section) {
        return section.make(
                () -> new EarlyConfig(section.value(FIRST), section.value(MOST), section.value(DEADLINE)),
                EarlyConfig::standard);
    }
}
