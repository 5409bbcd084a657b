package tallygate.brokers;

import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.callback.Outcome;
import tallygate.callback.handler.LateResults;

/** A stub store that records late results or simulates an outage. */
final class LateBook implements LateResults {
    final Map<Long, Outcome> settled = new ConcurrentHashMap<>();
    volatile boolean isAway;

    @Override
    public Taken settle(long taskId, OptionalInt handOut, Outcome outcome) {
        if (isAway) {
            return Taken.AGAIN_LATER;
        }
        return settled.putIfAbsent(taskId, outcome) == null ? Taken.APPLIED : Taken.NOT_OURS;
    }
}
