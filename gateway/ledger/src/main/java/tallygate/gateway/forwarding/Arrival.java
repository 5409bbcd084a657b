package tallygate.gateway.forwarding;

import java.time.Instant;
import java.util.Comparator;
import tallygate.gateway.task.TaskId;

/**
 * A task's place in the order of arrival, by which events are delivered and judged late. The id only breaks ties: with
 * several writers or nodes, a smaller id can be stored later.
 *
 * @param at by the database's clock
 */
record Arrival(Instant at, TaskId task) implements Comparable<Arrival> {
    private static final Comparator<Arrival> ORDER =
            Comparator.comparing(Arrival::at).thenComparing(Arrival::task);

    @Override
    public int compareTo(Arrival other) {
        return ORDER.compare(this, other);
    }

    public boolean isBefore(Arrival other) {
        return compareTo(other) < 0;
    }
}
