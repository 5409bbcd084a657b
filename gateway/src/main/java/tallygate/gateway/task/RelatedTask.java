package tallygate.gateway.task;

import java.time.Instant;

/**
 * The task that brings a {@link RelatedEvent} to a route.
 *
 * @param hasAmount a shop may credit it, as it may an invoice, even if the ledger books nothing
 * @param isRefused the receiver refused its latest attempt
 */
public record RelatedTask(
        TaskId task,
        RelatedEvent event,
        Instant receivedAt,
        boolean hasAmount,
        boolean isDelivered,
        boolean isRefused) {}
