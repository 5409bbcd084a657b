package tallygate.gateway.worker.dispatch;

import java.time.Duration;
import tallygate.callback.Delivery;
import tallygate.gateway.task.AttemptHistory;
import tallygate.gateway.task.Lease;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.intake.SubmittedTask;

/** Converts a leased task into the handler's input. */
public final class DeliveryFactory {
    private DeliveryFactory() {}

    /** The latest attempt of a stored task, or its first if none was made. */
    public static Delivery of(TaskRow task, TaskContent content) {
        var history =
                new AttemptHistory(task.retryCount(), Math.max(1, task.attempts()), task.crashes(), task.lastOutcome());
        return of(new LeasedTask(
                new Lease(task.id(), task.leaseEpoch()),
                task.subject(),
                history,
                task.createdAt(),
                Duration.ZERO,
                "",
                content.request(),
                content.content()));
    }

    public static Delivery of(LeasedTask task) {
        return new Delivery(
                task.lease().id().value(),
                task.source().equals(SubmittedTask.SHOP_APART) ? SubmittedTask.SHOP : task.source(),
                task.endpoint(),
                task.provider(),
                task.route(),
                task.bizType(),
                task.bizId(),
                RecoveredRequests.providerId(task.eventId()),
                task.eventType(),
                task.carriedEffectKey(),
                task.amountMinor(),
                task.currency(),
                task.attempts(),
                task.lease().epoch(),
                task.createdAt(),
                IdempotencyKey.of(task),
                task.statusUrl(),
                task.request(),
                task.content(),
                task.effect(),
                task.carriedEffectKey().isEmpty() ? task.effectKey() : "",
                task.payment().event().isTest(),
                task.retryCount() > 0 || task.crashes() > 0,
                task.payment().keySuffix(task.effectKey()));
    }
}
