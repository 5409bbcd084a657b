package tallygate.gateway.task;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import tallygate.callback.PaymentEvent;
import tallygate.signature.RawRequest;

/**
 * A thin event is signed, but only names its object. It is stored and delivered like any event, and an inquiry beside
 * it fetches the full event, which is booked. The provider may also send that full event as a webhook.
 */
public final class ThinEvents {

    /** The event type of the inquiry's task. */
    public static final String INQUIRY_TYPE = "thin-event";

    /** For how long an inquiry may wait for its turn, or for a rate limit, before the unbooked money is reported. */
    public static final Duration PATIENCE = Duration.ofMinutes(15);

    /**
     * The digest of every fetched event. The API may render an event in another version than the webhook, so the two
     * cannot be compared. No webhook has this digest, so the dedup cache never takes one for its fetched copy.
     */
    private static final byte[] FETCHED_DIGEST = new byte[32];

    private ThinEvents() {}

    public static boolean isOfFetchedEvent(byte[] digest) {
        return Arrays.equals(digest, FETCHED_DIGEST);
    }

    /** Stands in for the webhook that would have carried the full event. */
    public static RawRequest request(String endpoint, byte[] body) {
        return new RawRequest(
                "POST", "https", "", "/callbacks/" + endpoint, List.of(), body, RecoveredRequests.MARK + INQUIRY_TYPE);
    }

    public static PaymentEvent asFetched(PaymentEvent event) {
        return new PaymentEvent(
                event.eventId(),
                event.eventType(),
                event.bizType(),
                event.bizId(),
                event.providerTxnId(),
                event.amount(),
                event.amountMinor(),
                event.currency(),
                event.status(),
                event.occurredAt(),
                event.effect(),
                FETCHED_DIGEST.clone(),
                event.content(),
                event.hold(),
                event.facts());
    }
}
