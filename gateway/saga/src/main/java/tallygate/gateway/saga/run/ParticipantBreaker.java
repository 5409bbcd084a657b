package tallygate.gateway.saga.run;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;

/**
 * A circuit breaker for one operation of one participant on this node. It opens after consecutive "unavailable"
 * replies, then admits one probe per interval until a call gets any other reply.
 */
final class ParticipantBreaker {
    static final int FAILURES_TO_OPEN = 5;
    static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    private final LongSupplier nanos;
    private int failures;
    private long lastProbeNanos;
    private Sentence lastError = Sentence.EMPTY;

    ParticipantBreaker(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Makes the call, or returns {@link Reply.Later} without making it. */
    Reply call(Supplier<Reply> call) {
        synchronized (this) {
            long now = nanos.getAsLong();
            if (failures >= FAILURES_TO_OPEN && now - lastProbeNanos < PROBE_INTERVAL.toNanos()) {
                return new Reply.Later(Sentence.of("outcome.participant-breaker", lastError), PROBE_INTERVAL);
            }
            lastProbeNanos = now;
        }
        Reply reply = call.get();
        record(reply);
        return reply;
    }

    private synchronized void record(Reply reply) {
        if (reply instanceof Reply.Later later) {
            failures = Math.min(failures + 1, FAILURES_TO_OPEN);
            lastError = later.why();
        } else {
            failures = 0;
        }
    }
}
