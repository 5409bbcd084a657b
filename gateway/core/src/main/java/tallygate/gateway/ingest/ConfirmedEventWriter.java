package tallygate.gateway.ingest;

import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import tallygate.callback.Delivery;
import tallygate.callback.PaymentEvent;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.gateway.ingest.commit.ActiveEndpoint;
import tallygate.gateway.ingest.commit.IngestLimits;
import tallygate.gateway.ingest.commit.IngestMetrics;
import tallygate.gateway.ingest.commit.PendingEvent;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.RejectionMonitors;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.TaskId;
import tallygate.signature.RawRequest;

/**
 * Stores events confirmed by a provider inquiry, event list or statement instead of a signature. They go through the
 * same deduplication, effect keys and commit threads as callbacks.
 */
public final class ConfirmedEventWriter {
    public sealed interface WriteResult {
        /**
         * All events are committed, by this call or an earlier one.
         *
         * @param tasks one for each event, in their order
         */
        record Stored(List<TaskId> tasks) implements WriteResult {
            public Stored {
                tasks = List.copyOf(tasks);
            }
        }

        /** Some events may not be committed. Retrying is safe. */
        record RetryLater(String why) implements WriteResult {}
    }

    private final EventSubmitter submitter;
    private final RejectionMonitors monitors;
    private final IngestMetrics metrics;
    private final IngestLimits limits;
    private final LongSupplier nanos;

    ConfirmedEventWriter(
            EventSubmitter submitter,
            RejectionMonitors monitors,
            IngestMetrics metrics,
            IngestLimits limits,
            LongSupplier nanos) {
        this.submitter = submitter;
        this.monitors = monitors;
        this.metrics = metrics;
        this.limits = limits;
        this.nanos = nanos;
    }

    /**
     * Stores the events and waits for the commit, with the same deadline as a callback.
     *
     * @param request stored with the events: the notification that caused the inquiry, or an empty request
     */
    public WriteResult store(Endpoint endpoint, RawRequest request, List<PaymentEvent> events, Instant now)
            throws InterruptedException {
        if (events.isEmpty()) {
            return new WriteResult.Stored(List.of());
        }
        ActiveEndpoint activeEndpoint = ActiveEndpoint.of(endpoint, metrics, monitors);

        BlockingSubmission waiting = new BlockingSubmission(events.size());
        submitter.submit(
                activeEndpoint,
                CvvRedactor.redacted(request),
                events,
                new CallbackExchange.Arrival(now, nanos.getAsLong()),
                waiting);
        return await(waiting);
    }

    /**
     * Stores a <em>follow-up</em>, a task that asks again later about an id which the provider did not know, and waits
     * for the commit. An inquiry (the task that asked first) has only one, however often it calls this.
     */
    public WriteResult storeFollowUp(Endpoint endpoint, Delivery inquiry) throws InterruptedException {
        PaymentEvent event = new EventBuilder(InquiryTasks.ID_PREFIX + inquiry.taskId() + ":follow-up")
                .type(InquiryTasks.FOLLOW_UP_TYPE)
                .bizType(inquiry.bizType())
                .order(inquiry.bizId())
                .movesNoMoneyIf(true)
                .build(inquiry.content());
        PendingEvent.Row row = PendingEvent.Row.inquiry(endpoint, event, inquiry.request());
        BlockingSubmission waiting = new BlockingSubmission(1);
        submitter.enqueue(
                ActiveEndpoint.of(endpoint, metrics, monitors),
                row.key(),
                row,
                new PendingEvent.Slot(waiting, 0),
                nanos.getAsLong());
        return await(waiting);
    }

    private WriteResult await(BlockingSubmission waiting) throws InterruptedException {
        // Commit threads complete every submission by its deadline; the margin covers shutdown.
        return waiting.await(limits.responseTimeout().multipliedBy(2), "not committed in time");
    }
}
