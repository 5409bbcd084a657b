package tallygate.gateway.forwarding;

import tallygate.gateway.task.TaskId;

/**
 * The task that brings a {@link RelatedEvent} to a route.
 *
 * @param hasAmount a shop may credit it, as it may an invoice, even if the ledger books nothing
 * @param isSent the receiver has accepted it, or is getting it now
 * @param isRefused the receiver refused its latest attempt
 */
public record RelatedTask(Arrival arrival, RelatedEvent event, boolean hasAmount, boolean isSent, boolean isRefused) {
    public TaskId task() {
        return arrival.task();
    }
}
