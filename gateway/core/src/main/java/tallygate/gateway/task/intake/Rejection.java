package tallygate.gateway.task.intake;

import java.time.Duration;
import java.time.Instant;
import tallygate.signature.RawRequest;
import tallygate.signature.Reason;

/**
 * A rejected request, to be stored in {@code rejected_callback}.
 *
 * @param arrivedAt the time used for the replay window, also on reverification
 * @param detail for operators; never holds a secret
 * @param keepFor at least the provider's retry period
 */
public record Rejection(
        String endpoint,
        String provider,
        Reason reason,
        String detail,
        Instant arrivedAt,
        Duration keepFor,
        RawRequest request) {
    /** The same rejection with the request as it is to be kept. */
    public Rejection withRequest(RawRequest kept) {
        return new Rejection(endpoint, provider, reason, detail, arrivedAt, keepFor, kept);
    }

    /** Omits the request, which may contain signatures or personal data. */
    @Override
    public String toString() {
        return "Rejection[endpoint=" + endpoint + ", reason=" + reason + ", arrivedAt=" + arrivedAt + "]";
    }
}
