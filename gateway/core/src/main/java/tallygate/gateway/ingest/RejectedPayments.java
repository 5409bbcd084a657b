package tallygate.gateway.ingest;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.ingest.endpoint.Endpoint;

/**
 * Keeps the payments and refunds in sight whose webhook was rejected, until their money is stored by any way, an operator
 * dismisses them, or the request expires.
 *
 * <p>Anyone can send a request that looks like a payment. One needs attention only if the present keys verify it, it came
 * from the network of the endpoint's valid webhooks, or the endpoint has had none. The others are found only by search.
 */
public interface RejectedPayments {
    Duration INTERVAL = Duration.ofSeconds(15);

    /**
     * One movement, however often its webhooks were rejected.
     *
     * @param request the newest of them
     * @param deltaMinor signed; empty if the request names no amount
     */
    public record Missing(
            long request, Instant firstAt, String endpoint, String order, OptionalLong deltaMinor, String currency) {}

    /** Newest first, and at most 1,000. */
    List<Missing> missing();

    /** Includes those that are probably forged. */
    List<Missing> missingOf(String order);

    /**
     * Takes a request's movement off the list, or with {@code andOlder} all up to that request. The requests stay.
     *
     * @return false if none was listed
     */
    boolean dismiss(long request, boolean andOlder, Actor actor, String reason);

    /** Call it when the keys may have changed. */
    void readDoubtfulAgain();

    /** Reads the next new requests, and returns whether there may be more. */
    boolean readNew(List<Endpoint> endpoints);
}
