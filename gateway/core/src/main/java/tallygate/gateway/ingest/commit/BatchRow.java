package tallygate.gateway.ingest.commit;

import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.ingest.endpoint.EndpointMeters;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.NewTask.Start;

/** One row of a batch and the requests waiting for it. Concurrent duplicates share a row. */
final class BatchRow {
    final NewTask task;
    /** Metrics of the endpoint that received the event first. */
    final EndpointMeters meters;

    private List<PendingEvent> waiting;

    BatchRow(NewTask task, List<PendingEvent> waiting) {
        this.task = task;
        this.waiting = waiting;
        meters = waiting.getFirst().activeEndpoint.meters();
    }

    boolean isLeased() {
        return task.start() instanceof Start.Leased;
    }

    boolean isHeld() {
        return task.start() instanceof Start.Held;
    }

    PendingEvent first() {
        return waiting.getFirst();
    }

    List<PendingEvent> waiting() {
        return waiting;
    }

    /** Removes and returns the events whose response deadline has passed. */
    List<PendingEvent> removeExpired(long now) {
        List<PendingEvent> late = List.of();
        for (PendingEvent pending : waiting) {
            if (pending.deadline - now <= 0) {
                late = late.isEmpty() ? new ArrayList<>() : late;
                late.add(pending);
            }
        }
        if (!late.isEmpty()) {
            waiting = new ArrayList<>(waiting);
            waiting.removeAll(late);
        }
        return late;
    }
}
