package tallygate.gateway.ingest.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.provider.BoundProvider;
import tallygate.callback.provider.Resigner;
import tallygate.callback.provider.VerificationResult;
import tallygate.gateway.task.intake.MissedWebhook;
import tallygate.gateway.task.intake.MissedWebhookStore;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * Finds the rejected requests of one endpoint that the provider has provably sent, such as one with a valid signature
 * and an expired timestamp. Their events go to {@link MissedWebhookStore}, where they count towards the alert
 * {@code webhooks-rejected}; they do not become tasks. The ingest path only queues a request, and a background job
 * calls {@link #examine}. Of a flood, only what fits the queue is examined.
 */
final class GenuineRejections {
    private static final Logger log = LoggerFactory.getLogger(GenuineRejections.class);

    private static final int REQUESTS_MAX = 256;
    private static final int BYTES_MAX = 1 << 20;

    /** Retention removes no task this soon, so a replay of a younger event is known as stored. */
    private static final Duration AGE_MAX = Duration.ofHours(23);

    private record Rejected(Endpoint endpoint, RawRequest request, Reason reason, Instant at) {}

    private final List<Rejected> queue = new ArrayList<>();
    private long bytes;

    synchronized void offer(Endpoint endpoint, RawRequest request, Reason reason, Instant at) {
        // A request without an address is an operator's test.
        if (!request.remoteAddress().isEmpty()
                && queue.size() < REQUESTS_MAX
                && bytes + request.body().length <= BYTES_MAX) {
            queue.add(new Rejected(endpoint, request, reason, at));
            bytes += request.body().length;
        }
    }

    private synchronized List<Rejected> take() {
        List<Rejected> taken = List.copyOf(queue);
        queue.clear();
        bytes = 0;
        return taken;
    }

    /** Forgeries cost no statement. If the store fails, the provider's next retry is counted instead. */
    void examine(MissedWebhookStore store) {
        List<Rejected> requests = take();
        Map<MissedWebhook, Reason> genuine = new HashMap<>();
        requests.forEach(rejected -> events(rejected).forEach(event -> genuine.put(event, rejected.reason())));
        if (!genuine.isEmpty()) {
            Endpoint endpoint = requests.getLast().endpoint();
            store.addRejected(endpoint.account(), endpoint.routing().formerAccounts(), endpoint.name(), genuine);
        }
    }

    private static List<MissedWebhook> events(Rejected rejected) {
        BoundProvider provider = rejected.endpoint().bound();
        try {
            return provider.readRejected(rejected.request(), rejected.reason(), rejected.at()).stream()
                    .filter(GenuineRejections::isLive)
                    .flatMap(event -> event
                            .occurredAt()
                            .or(() -> provider.resigner()
                                    .signedTime(rejected.request())
                                    .map(Resigner.SignedTime::at))
                            .filter(at ->
                                    Duration.between(at, rejected.at()).abs().compareTo(AGE_MAX) < 0)
                            .map(at -> MissedWebhook.of(event, at))
                            .stream())
                    .toList();
        } catch (RuntimeException | StackOverflowError e) {
            // The message may quote the request.
            log.debug(
                    "endpoint={} error={} a rejected request could not be examined",
                    rejected.endpoint().name(),
                    e.getClass().getName());
            return List.of();
        }
    }

    private static boolean isLive(PaymentEvent event) {
        return event.facts().mode() != PaymentFacts.Mode.TEST
                && !event.hold().equals(VerificationResult.Genuine.PROBE)
                && !EventRouting.isTrial(event);
    }
}
