package tallygate.gateway.saga;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaStore;
import tallygate.gateway.saga.store.Transition;

/** A saga row in the in-memory store. */
final class MemorySaga {
    final long id;
    final NewSaga saga;
    long beganNanos;
    final Map<String, Stored> entries = new LinkedHashMap<>();
    SagaStatus status = SagaStatus.CREATED;
    long dueNanos;
    long owner;
    int epoch;
    int crashes;
    int marks;
    boolean isHeld;
    boolean isNudged;
    boolean hasLock;

    MemorySaga(long id, NewSaga saga, long now) {
        this.id = id;
        this.saga = saga;
        this.beganNanos = now;
        this.dueNanos = now;
    }

    record Stored(SagaLogEntry entry, long dueNanos) {}

    /** Whether the write's expected state matches the stored request. */
    boolean matchesExpected(Transition.Write write) {
        Stored stored = entries.get(write.after().requestId());
        if (write.before().isEmpty() || stored == null) {
            return write.before().isEmpty() && stored == null;
        }
        SagaLogEntry before = write.before().get();
        SagaLogEntry now = stored.entry();
        return now.status() == before.status()
                && now.attempts() == before.attempts()
                && now.misses() == before.misses()
                && now.queries() == before.queries();
    }

    SagaStore.DeliveryResult deliver(String requestId, int mark, Reply result, long now) {
        SagaLogEntry entry = entries.get(requestId).entry();
        boolean isOld = result instanceof Reply.Failed
                && entry.direction() == Direction.COMPENSATION
                && mark != 0
                && mark != entry.sequence();
        if (entry.status().isSettled() || isOld) {
            return new SagaStore.DeliveryResult.AlreadySettled();
        }
        SagaLogEntry after = settled(entry, result);
        entries.put(requestId, new Stored(after, now + after.due().toNanos()));
        if (owner == 0) {
            dueNanos = Math.min(dueNanos, now);
        } else {
            isNudged = true;
        }
        return new SagaStore.DeliveryResult.Stored(saga.kind(), entry.seq(), entry.attempts(), Duration.ZERO);
    }

    private static SagaLogEntry settled(SagaLogEntry entry, Reply result) {
        boolean isCompensation = entry.direction() == Direction.COMPENSATION;
        return switch (result) {
            case Reply.Done(String response) ->
                entry.settled(isCompensation ? StepStatus.COMPENSATED : StepStatus.DONE, response, Sentence.EMPTY);
            case Reply.Failed(Sentence reason, String response) ->
                isCompensation
                        ? entry.unknown(
                                RetryDelays.STANDARD.beforeRetry(entry.attempts(), Duration.ZERO),
                                Sentence.verbatim("refused: ").append(reason))
                        : entry.settled(StepStatus.FAILED, response, reason);
            case Reply.Later _, Reply.Unknown _, Reply.Accepted _, Reply.NotSeen _ ->
                throw new IllegalArgumentException("not a result: " + result);
        };
    }
}
