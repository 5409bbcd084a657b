package tallygate.config;

import java.time.Duration;
import java.util.List;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;
import tallygate.config.value.DurationText;

/**
 * The schedule of status queries for payments with an unknown outcome.
 *
 * @param first the delays before the first queries
 * @param then the delay between later queries
 * @param until how long to query before opening a discrepancy
 * @param openOrders the delays between the queries about an open order; empty if there are none
 */
public record AskingConfig(List<Duration> first, Duration then, Duration until, List<Duration> openOrders) {
    private static final Key<List<Duration>> FIRST = Key.of(
                    "asking.first", Kinds.list(Kinds.duration("1s", "30d"), 1, 20))
            .or("[5m, 1h]");
    private static final Key<Duration> THEN =
            Key.of("asking.then", Kinds.duration("1m", "30d")).or("1d");
    private static final Key<Duration> UNTIL =
            Key.of("asking.until", Kinds.duration("1m", "400d")).or("30d");

    private static final Key<List<Duration>> OPEN_ORDERS = Key.of(
                    "asking.open-orders", Kinds.listOrOff(Kinds.duration("1s", "1d"), 20))
            .or("[30s, 1m, 1m, 2m, 5m, 10m, 10m, 30m, 1h]");

    static final Group GROUP = Group.of("asking", "asking.section", FIRST, THEN, UNTIL, OPEN_ORDERS);

    public AskingConfig {
        first = List.copyOf(first);
        openOrders = List.copyOf(openOrders);
        if (first.isEmpty() || !then.isPositive() || !until.isPositive()) {
            throw new IllegalArgumentException("invalid query schedule: first "
                    + first.stream().map(DurationText::format).toList() + ", then " + DurationText.format(then)
                    + " until " + DurationText.format(until));
        }
    }

    static AskingConfig from(Section section) {
        return new AskingConfig(
                section.value(FIRST), section.value(THEN), section.value(UNTIL), section.value(OPEN_ORDERS));
    }
}
