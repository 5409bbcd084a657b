package tallygate.config;

import java.time.Duration;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;
import tallygate.config.key.Words;

/**
 * A route's circuit breaker.
 *
 * @param calls the minimum calls in the window before it can open; 0 disables it
 * @param percent the failure rate that opens it
 * @param ramp the ramp-up time after an outage; zero disables it
 * @param deadline the task age after which waiting counts as a failed attempt
 */
public record BreakerConfig(
        int calls,
        int percent,
        Duration window,
        Duration open,
        Duration openMost,
        int probes,
        Duration ramp,
        Duration deadline) {
    private static final Key<Integer> CALLS =
            Key.of("calls", Kinds.integer(0, 10_000), Words.of("breaker.calls")).or("40");
    private static final Key<Integer> PERCENT = Key.of("percent", Kinds.integer(1, 100), Words.of("breaker.percent"))
            .or("80");
    private static final Key<Duration> WINDOW = Key.of(
                    "window", Kinds.duration("1s", "10m"), Words.of("breaker.window"))
            .or("30s");
    private static final Key<Duration> OPEN = Key.of("open", Kinds.duration("100ms", "1h"), Words.of("breaker.open"))
            .or("5s");
    private static final Key<Duration> OPEN_MOST = Key.of(
                    "open-most", Kinds.duration("100ms", "1h"), Words.of("breaker.open-most"))
            .or("1m");
    private static final Key<Integer> PROBES =
            Key.of("probes", Kinds.integer(1, 100), Words.of("breaker.probes")).or("3");
    private static final Key<Duration> RAMP =
            Key.of("ramp", Kinds.duration("0s", "1h"), Words.of("breaker.ramp")).or("30s");
    private static final Key<Duration> DEADLINE = Key.of(
                    "deadline", Kinds.duration("1s", "30d"), Words.of("breaker.deadline"))
            .or("1d");

    static final Group GROUP = Group.of(
            "breaker", Words.of("breaker.section"), CALLS, PERCENT, WINDOW, OPEN, OPEN_MOST, PROBES, RAMP, DEADLINE);

    public BreakerConfig {
        new Rules().atMost("open", open, "open-most", openMost).hold();
    }

    /** The defaults. */
    public static BreakerConfig standard() {
        return Section.defaults(GROUP, BreakerConfig::from);
    }

    static BreakerConfig from(Section section) {
        int calls = section.value(CALLS);
        if (calls == 0) {
            section.warnUnused("with calls: 0", "percent", "window", "open", "open-most", "probes", "ramp", "deadline");
        }
        return section.make(
                () -> new BreakerConfig(
                        calls,
                        section.value(PERCENT),
                        section.value(WINDOW),
                        section.value(OPEN),
                        section.value(OPEN_MOST),
                        section.value(PROBES),
                        section.value(RAMP),
                        section.value(DEADLINE)),
                BreakerConfig::standard);
    }
}
