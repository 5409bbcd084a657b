package tallygate.config;

import java.time.Duration;
import java.util.Optional;
import tallygate.config.key.Group;
import tallygate.config.key.Key;
import tallygate.config.key.Kinds;
import tallygate.config.key.Section;

/**
 * A route's {@code order} section, which runs related tasks one at a time, in order of arrival. The business id is the
 * shop's order number.
 *
 * @param settle the minimum age of a task before it runs, so that every older acknowledged webhook is committed
 * @param isImplied no {@code order} is written, and {@code format: original} implies it
 */
public record OrderConfig(Duration settle, WhenFailed whenFailed, By by, boolean isImplied) {
    private static final OrderConfig FOR_PLUGINS = new OrderConfig(Duration.ZERO, WhenFailed.GO_ON, By.PAYMENT, true);

    /** What makes tasks related. */
    public enum By {
        /** The same business id. */
        ORDER,
        /** The same business id, or an id of the same payment. */
        PAYMENT,
        NONE
    }

    /** Whether a failed task blocks later tasks with its business id. */
    public enum WhenFailed {
        /** They wait until an operator retries or resolves it. */
        WAIT,
        GO_ON
    }

    private static final Key<Duration> SETTLE =
            Key.of("order.settle", Kinds.duration("1s", "10m")).or("4s");
    private static final Key<WhenFailed> WHEN_FAILED =
            Key.of("order.when-failed", Kinds.choice(WhenFailed.class)).or("wait");

    private static final Key<By> BY = Key.of("order.by", Kinds.choice(By.class)).or("order");

    static final Group GROUP = Group.of("order", "order.section", BY, SETTLE, WHEN_FAILED);

    /** Empty if the route's tasks may run in any order. */
    static Optional<OrderConfig> of(Section route, boolean sendsOriginal) {
        if (!route.isWritten("order")) {
            return sendsOriginal ? Optional.of(FOR_PLUGINS) : Optional.empty();
        }
        OrderConfig written = route.one(
                "order",
                section -> new OrderConfig(
                        section.value(SETTLE),
                        section.value(WHEN_FAILED),
                        sendsOriginal ? section.value(BY, "payment") : section.value(BY),
                        false));
        return written.by == By.NONE ? Optional.empty() : Optional.of(written);
    }
}
