package tallygate.config;

import java.time.Duration;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Rules;
import tallygate.config.key.Section;

/**
 * A route's circuit breaker.
 *
 * @param calls the minimum calls in the window before it can open; 0 disables it
 * @param percent the failure rate that opens it
 * @param open the first open period; it doubles after each failed probe, up to {@code openMax}
 * @param probes the calls that decide whether it closes again
 * @param deadline the task age after which waiting counts as a failed attempt
 */
public record BreakerConfig(
        int calls, int percent, Duration window, Duration open, Duration openMax, int probes, Duration deadline) {
    private static final Key<Integer> CALLS =
            Key.of("breaker.calls", Kinds.integer(0, 10_000)).or("40");
    private static final Key<Integer> PERCENT =
            Key.of("breaker.percent", Kinds.integer(1, 100)).or("80");
    private static final Key<Duration> WINDOW =
            Key.of("breaker.window", Kinds.duration("1s", "10m")).or("30s");
    private static final Key<Duration> OPEN =
            Key.of("breaker.open", Kinds.duration("100ms", "1h")).or("5s");
    private static final Key<Duration> OPEN_MAX =
            Key.of("breaker.open-max", Kinds.duration("100ms", "1h")).or("1m");
    private static final Key<Integer> PROBES =
            Key.of("breaker.probes", Kinds.integer(1, 100)).or("3");
    private static final Key<Duration> RAMP =
            Key.of("breaker.ramp", Kinds.duration("0s", "1h")).or("30s");
    private static final Key<Duration> DEADLINE =
            Key.of("breaker.deadline", Kinds.duration("1s", "30d")).or("1d");

    static final Group GROUP =
            Group.of("breaker", "breaker.section", CALLS, PERCENT, WINDOW, OPEN, OPEN_MAX, PROBES, RAMP, DEADLINE);

    public BreakerConfig {
        new Rules().atMost("open", open, "open-max", openMax).throwIfBroken();
    }

    public Duration openFor(int trip) {
        Duration wait = open;
        for (int n = 1; n < trip && wait.compareTo(openMax) < 0; n++) {
            wait = wait.multipliedBy(2);
        }
        return wait.compareTo(openMax) < 0 ? wait : openMax;
    }

    /** The defaults. */
    public static BreakerConfig standard() {
        return Section.defaults(GROUP, BreakerConfig::from);
    }

    static BreakerConfig from(Section section) {
        int calls = section.value(CALLS);
        section.value(RAMP); // accepted, without an effect
        if (calls == 0) {
            section.warnUnused("with calls: 0", "percent", "window", "open", "open-max", "probes", "ramp", "deadline");
        }
        return section.make(
                () -> new BreakerConfig(
                        calls,
                        section.value(PERCENT),
                        section.value(WINDOW),
                        section.value(OPEN),
                        section.value(OPEN_MAX),
                        section.value(PROBES),
                        section.value(DEADLINE)),
                BreakerConfig::standard);
    }
}
