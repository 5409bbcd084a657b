package tallygate.gateway.ingest;

import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.http.RequestHandler.Reply;
import tallygate.gateway.http.codec.HttpReply;
import tallygate.gateway.ingest.commit.ActiveEndpoint;
import tallygate.gateway.ingest.commit.IngestMetrics;
import tallygate.gateway.ingest.commit.Receipt;
import tallygate.gateway.ingest.commit.ShedReason;
import tallygate.gateway.ingest.commit.Submission;
import tallygate.gateway.ingest.endpoint.Endpoint;
import tallygate.gateway.ingest.endpoint.EndpointMeters.ResponseKind;
import tallygate.gateway.runtime.TrafficLog;
import tallygate.signature.RawRequest;

/** One callback request and its response. Stored events are confirmed only through an {@link Acknowledgement}. */
final class CallbackExchange {

    /**
     * Arrival time on the wall clock and the monotonic clock.
     *
     * @param hold why the tasks are held for an operator; empty for provider callbacks
     */
    record Arrival(Instant at, long nanos, Sentence hold) {
        Arrival(Instant at, long nanos) {
            this(at, nanos, Sentence.EMPTY);
        }
    }

    /** Keeps a compliant sender under the rate limit, and is far below any provider's own retry interval. */
    private static final int LIMITED_RETRY_AFTER_SECONDS = 5;

    private final IngestMetrics metrics;
    private final TrafficLog traffic;
    private final LongSupplier nanos;
    private final ActiveEndpoint activeEndpoint;
    private final RawRequest request;
    private final Reply reply;
    private final Arrival arrival;

    CallbackExchange(
            IngestMetrics metrics,
            TrafficLog traffic,
            LongSupplier nanos,
            ActiveEndpoint activeEndpoint,
            RawRequest request,
            Reply reply,
            Arrival arrival) {
        this.metrics = metrics;
        this.traffic = traffic;
        this.nanos = nanos;
        this.activeEndpoint = activeEndpoint;
        this.request = request;
        this.reply = reply;
        this.arrival = arrival;
    }

    /** Responds without verifying. The request is not recorded, since enough similar ones already are. */
    void rateLimit() {
        respond(
                CallbackResponses.retryLater(activeEndpoint.retryResponse(), LIMITED_RETRY_AFTER_SECONDS),
                ResponseKind.LIMITED,
                "too-many-rejections");
    }

    /** @param stored receipts of the acknowledged events; empty if there was nothing to store */
    void acknowledge(Acknowledgement ack, ResponseKind kind, List<Receipt> stored) {
        acknowledge(ack, kind, stored, List.of());
    }

    private void acknowledge(Acknowledgement ack, ResponseKind kind, List<Receipt> stored, List<PaymentEvent> events) {
        activeEndpoint.meters().acknowledged(isDuplicate(stored));
        activeEndpoint.meters().countResponse(kind);
        long took = nanos.getAsLong() - arrival.nanos();
        HttpReply response = ack.reply();
        reply.send(response);
        // Recorded after sending, so that the exemplar lookup adds no latency.
        metrics.acknowledged(stored, took);
        if (traffic.isOn()) {
            log(WebhookLines.result(kind, stored), events, response, "");
        }
    }

    void retryLater(ShedReason why) {
        metrics.shed(why);
        respond(
                CallbackResponses.retryLater(activeEndpoint.retryResponse(), why.retryAfterSeconds()),
                ResponseKind.TRY_AGAIN,
                why.code());
    }

    ActiveEndpoint activeEndpoint() {
        return activeEndpoint;
    }

    Endpoint endpoint() {
        return activeEndpoint.endpoint();
    }

    Arrival arrival() {
        return arrival;
    }

    List<String> clientNames() {
        return reply.clientNames();
    }

    Submission acknowledgeOnCommit(VerificationResult.Genuine genuine) {
        return new AckOnCommit(genuine);
    }

    RawRequest request() {
        return request;
    }

    void respond(HttpReply response, ResponseKind kind) {
        respond(response, kind, "");
    }

    /** @param reason a code that says why the webhook is not accepted */
    void respond(HttpReply response, ResponseKind kind, String reason) {
        activeEndpoint.meters().countResponse(kind);
        reply.send(response);
        if (traffic.isOn()) {
            log(WebhookLines.result(kind, List.of()), List.of(), response, reason);
        }
    }

    private void log(TrafficLog.Result result, List<PaymentEvent> events, HttpReply response, String reason) {
        traffic.record(
                result,
                line -> WebhookLines.describe(line, endpoint(), events)
                        .add("reason", reason)
                        .add("status", Integer.toString(response.status()))
                        .duration(nanos.getAsLong() - arrival.nanos()));
    }

    private static boolean isDuplicate(List<Receipt> receipts) {
        for (Receipt receipt : receipts) {
            if (receipt.isNew()) {
                return false;
            }
        }
        return !receipts.isEmpty();
    }

    /** Acknowledges the callback once all its events are committed. */
    private final class AckOnCommit extends Submission {
        private final VerificationResult.Genuine genuine;
        private final long verifiedNanos;

        AckOnCommit(VerificationResult.Genuine genuine) {
            super(genuine.events().size());
            this.genuine = genuine;
            this.verifiedNanos = metrics.spans().isOn() ? nanos.getAsLong() : 0;
        }

        @Override
        protected void stored(List<Receipt> all) {
            acknowledge(Acknowledgement.stored(genuine, all), ResponseKind.ACKNOWLEDGED, all, genuine.events());
            if (metrics.spans().isOn()) {
                CallbackSpans.record(
                        metrics.spans(),
                        activeEndpoint,
                        request,
                        all,
                        new CallbackSpans.Times(arrival.nanos(), verifiedNanos, nanos.getAsLong()));
            }
        }

        @Override
        protected void unavailable(ShedReason why) {
            retryLater(why);
        }
    }
}
