package tallygate.gateway.ingest.commit;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.InquiryTasks;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.NewTask.Start;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;

/** An event waiting for its commit. Also a link in the {@link IntakeQueue}. */
public final class PendingEvent {
    /** What a row costs in memory besides its body and its readable content. */
    private static final int OVERHEAD_BYTES = 512;

    /**
     * The data to insert.
     *
     * @param hold why the task is held for an operator; empty if it is not
     * @param isInquiry true for an unsigned notification, whose inquiry is delayed by {@link
     *     InquiryTasks#WINDOW}
     * @param bytes this row's share of the memory that the request takes
     */
    public record Row(EventRouting.Routed routed, RawRequest request, Sentence hold, boolean isInquiry, int bytes) {
        public static Row inquiry(Endpoint endpoint, PaymentEvent event, RawRequest request) {
            String route = event.eventType().equals(InquiryTasks.FOLLOW_UP_TYPE)
                    ? InquiryTasks.ROUTE
                    : InquiryTasks.route(endpoint.provider());
            var routed =
                    new EventRouting.Routed(endpoint.account(), route, event, "", PaymentInfo.NONE, Sentence.EMPTY);
            return new Row(routed, request, Sentence.EMPTY, true, request.body().length + event.content().length);
        }

        public PaymentEvent event() {
            return routed.event();
        }

        public DedupKey key() {
            return new DedupKey(routed.source(), event().eventId());
        }
    }

    /** The event's position in its submission. */
    public record Slot(Submission submission, int event) {}

    final ActiveEndpoint activeEndpoint;
    final DedupKey key;
    final Row row;
    /** Monotonic nanoseconds. */
    final long deadline;

    private final Slot slot;

    /** The previously pushed event, while both are queued. */
    @Nullable
    PendingEvent below;

    public PendingEvent(ActiveEndpoint activeEndpoint, DedupKey key, Row row, Slot slot, long deadline) {
        this.activeEndpoint = activeEndpoint;
        this.key = key;
        this.row = row;
        this.slot = slot;
        this.deadline = deadline;
    }

    int bytes() {
        return OVERHEAD_BYTES + row.bytes;
    }

    boolean hasSameContentAs(PendingEvent other) {
        return Arrays.equals(row.event().digest(), other.row.event().digest());
    }

    NewTask task(TaskId id, Start start) {
        Endpoint at = activeEndpoint.endpoint();
        return new NewTask(
                id,
                key.source(),
                at.name(),
                at.provider(),
                route(),
                row.event(),
                row.routed.effectKey(),
                row.request,
                start,
                row.routed.payment());
    }

    String route() {
        return row.routed.route();
    }

    void committed(Receipt receipt) {
        slot.submission.committed(slot.event, receipt);
    }

    void notStored(ShedReason why) {
        slot.submission.notStored(why);
    }
}
