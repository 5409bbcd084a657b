package tallygate.gateway.task;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.gateway.text.ErrorText;

/** One row of {@code async_task} in memory. Mutable: the store changes it under its lock. */
final class MemoryRow {
    final TaskId id;
    final NewTask task;
    final Instant createdAt;
    Optional<TaskId> effectOf = Optional.empty();
    TaskStatus status;
    int retryCount;
    int attempts;
    int crashes;
    Instant next;
    long owner;
    int epoch;
    /** The epoch of its latest success. */
    int doneEpoch;

    WaitReason wait = WaitReason.NONE;
    Sentence lastError = Sentence.EMPTY;
    LastOutcome lastOutcome = LastOutcome.NONE;
    Instant updatedAt;
    boolean isSignalled;
    boolean isEmptied;
    String statusUrl = "";

    MemoryRow(TaskId id, NewTask task, Instant now) {
        this.id = id;
        this.task = task;
        this.createdAt = now;
        this.updatedAt = now;
        this.status = TaskStatus.PENDING;
        this.next = now;
    }

    static Sentence cut(Sentence error) {
        return ErrorText.of(error);
    }

    String bizId() {
        return task.event().bizId();
    }

    TaskRow view() {
        return new TaskRow(
                id,
                subject(),
                task.event().providerTxnId(),
                effectOf,
                TaskState.of(status, wait, task.payment(), effectOf.isPresent() && epoch == 0, Optional.empty()),
                status == TaskStatus.SUCCESS
                        || status == TaskStatus.PROCESSING
                        || history().lastOutcome() == LastOutcome.UNKNOWN,
                history(),
                next,
                owner,
                epoch,
                wait,
                Suspicion.NONE,
                lastError,
                createdAt,
                updatedAt,
                Optional.empty());
    }

    LeasedTask leased(Instant now) {
        return new LeasedTask(
                new Lease(id, epoch),
                subject(),
                history(),
                createdAt,
                Duration.between(createdAt, now),
                statusUrl,
                task.request(),
                task.event().content());
    }

    private TaskSubject subject() {
        PaymentEvent event = task.event();
        return new TaskSubject(
                task.source(),
                task.endpoint(),
                task.provider(),
                task.route(),
                event.bizType(),
                event.bizId(),
                event.eventId(),
                event.eventType(),
                task.effectKey(),
                event.amountMinor(),
                event.currency(),
                PaymentInfo.NONE);
    }

    private AttemptHistory history() {
        return new AttemptHistory(retryCount, attempts, crashes, lastOutcome);
    }
}
