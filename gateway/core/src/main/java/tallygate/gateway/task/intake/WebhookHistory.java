package tallygate.gateway.task.intake;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.signature.Reason;

/**
 * What all nodes have accepted and rejected. Tests and recovered events do not count as webhooks. Each call reads a
 * bounded number of the latest rows, so ask only while something is wrong.
 */
public interface WebhookHistory {
    /** Stands for every endpoint. */
    String ANY_ENDPOINT = "";

    record Rejected(Reason reason, Instant at) {}

    /** When the last webhook arrived, also a repeated one. Only events that were stored since that time are read. */
    Optional<Instant> lastWebhook(String endpoint, Instant since);

    /** Whether a new webhook was stored within that time. */
    boolean hasWebhookBetween(String endpoint, Instant from, Instant until);

    /** The latest stored rejections after that time. */
    List<Rejected> rejections(String endpoint, Instant after);

    /** Whether a request that was rejected for this reason has been verified again and accepted since that time. */
    boolean hasAcceptedAgain(String endpoint, String reason, Instant since);
}
