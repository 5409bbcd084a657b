package tallygate.gateway.ingest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.read.BusinessDigest;
import tallygate.callback.provider.read.EventBuilder;
import tallygate.gateway.ingest.commit.PendingEvent;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.privacy.CvvRedactor;
import tallygate.gateway.task.ThinEvents;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.HoldRules;
import tallygate.signature.RawRequest;

/**
 * Builds the task rows for verified events.
 *
 * @param at arrival time
 * @param memory how long event ids are remembered
 * @param hold why all events are held for an operator; empty if they are not
 */
record TaskFactory(Endpoint endpoint, Instant at, Duration memory, Sentence hold) {

    /** Up to this size in total, each task of a batch keeps its own copy of the request. */
    private static final int COPIED_BYTES_MAX = 32 << 10;

    /**
     * The rows for a request: one per event for the main route, in the order of the events, then those of additional
     * routes.
     *
     * @param request without card verification values
     */
    List<PendingEvent.Row> rows(List<PaymentEvent> events, RawRequest request) {
        int count = events.size();
        boolean sharesRequest = count > 1 && (long) count * request.body().length > COPIED_BYTES_MAX;
        boolean sharesContent = sharesRequest
                && events.stream()
                        .allMatch(event ->
                                Arrays.equals(event.content(), events.getFirst().content()));
        EventRouting.Origin origin = count == 1
                ? EventRouting.Origin.SINGLE
                : EventRouting.Origin.batch(batchId(events), sharesRequest, sharesContent);
        List<PendingEvent.Row> rows = new ArrayList<>(count);
        List<PendingEvent.Row> additional = new ArrayList<>(0);
        for (PaymentEvent received : events) {
            PaymentEvent event = sharesContent && !rows.isEmpty()
                    ? received.withContent(rows.getFirst().event().content())
                    : CvvRedactor.redacted(received, request);
            if (event.hold().isEmpty() && endpoint.bound().fetchesFullEvent(event)) {
                additional.add(PendingEvent.Row.inquiry(endpoint, inquiry(event), request));
            }
            int bytes = request.body().length / (sharesRequest ? count : 1)
                    + event.content().length / (sharesContent ? count : 1);
            for (EventRouting.Routed routed : endpoint.routing().route(endpoint.account(), event, origin)) {
                (routed.payment().route().isOnAdditionalRoute() ? additional : rows)
                        .add(new PendingEvent.Row(routed, request, hold(routed), false, bytes));
            }
        }
        rows.addAll(additional);
        return rows;
    }

    /** Redeliveries of a thin event share one inquiry. */
    private static PaymentEvent inquiry(PaymentEvent thin) {
        return new EventBuilder(UnsignedNotifications.PREFIX + thin.eventId())
                .type(ThinEvents.INQUIRY_TYPE)
                .bizType("hint")
                .movesNoMoneyIf(true)
                .build(thin.content());
    }

    /** The same for every redelivery of a batch, whatever its signature or send time. */
    private String batchId(List<PaymentEvent> events) {
        BusinessDigest digest = new BusinessDigest().add("account", endpoint.account());
        events.forEach(event -> digest.add("event", event.eventId()));
        return HexFormat.of().formatHex(digest.bytes());
    }

    private Sentence hold(EventRouting.Routed task) {
        return hold.isEmpty() ? HoldRules.reason(task, at, memory) : hold;
    }
}
