package tallygate.brokers;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import tallygate.callback.Outcome;
import tallygate.callback.handler.LateResults;

/** A stub store that records late results or simulates an outage. */
final class LateBook implements LateResults {
    final Map<Long, Outcome> settled = new ConcurrentHashMap<>();
    final AtomicInteger refusals = new AtomicInteger();
    volatile boolean isAway;

    volatile boolean isPaused;
    final AtomicInteger pauseChecks = new AtomicInteger();

    @Override
    public boolean isPaused() {
        pauseChecks.incrementAndGet();
        return isPaused;
    }

    /** Returns once the reader has looked twice more, so that it would have taken a result by now. */
    void awaitPauseChecks() {
        int before = pauseChecks.get();
        await().atMost(Duration.ofSeconds(20)).until(() -> pauseChecks.get() >= before + 2);
    }

    @Override
    public Settlement settle(long taskId, OptionalInt handOut, Outcome outcome) {
        if (isAway) {
            refusals.incrementAndGet();
            return Settlement.AGAIN_LATER;
        }
        return settled.putIfAbsent(taskId, outcome) == null ? Settlement.APPLIED : Settlement.NOT_OURS;
    }
}
