package tallygate.gateway.task;

import java.util.List;
import tallygate.callback.Outcome;

/**
 * The causes of a failed attempt or a hold on which decisions depend. Errors are stored as English text, also by
 * earlier versions: a cause is known by how the text begins. So these texts never change. Two causes are read elsewhere:
 * an early delivery by {@code Outcome.Park}, and a quarantined one by {@code MySqlAuditChainStore}.
 * The text of a new cause begins with a code, and only that code is listed here.
 */
public enum ErrorCause {
    RATE_LIMITED("HTTP 429"),
    /** The receiver will never accept the task. */
    PERMANENT("permanent: "),
    /** The receiver does not have the order yet. */
    TOO_EARLY(Outcome.Park.EARLY, Outcome.Park.FORMER_EARLY),
    /** The provider's API refuses an inquiry. */
    QUERY_REFUSED("the provider cannot be queried"),
    /** A case of {@link #QUERY_REFUSED}. */
    QUERY_REFUSED_WITHOUT_MONEY("the provider cannot be queried for an event that moves no money"),
    /** A recovered event is held on a route that selects by event type. */
    COPY_LACKS_TYPE("recovered without its webhook's event type: release it if the route should get it"),
    /** A recovered event is held on a route with {@code format: original}. */
    COPY_LACKS_WEBHOOK("recovered by reconciliation, but this route needs the original callback"),
    /** A task is held because an operator may have booked its money by hand. */
    MAY_BE_BOOKED("may be booked already: resolve it if it is, otherwise release it"),
    /** A task is held because an imported task or an earlier version may have delivered its money. */
    MAY_BE_DELIVERED("an imported task may have booked it already", "an earlier version delivered this transaction"),
    /** A task is held because it arrived under a revoked key. The revocation's own scan names the key. */
    REVOKED_KEY("received under a revoked key", "on hold: key "),
    /** An event is held because a duplicate of its age would not be recognised. */
    TOO_OLD("older than the dedup memory: ask the provider"),
    /** Booking has failed, and is tried again. */
    BOOKING_FAILED("not booked: ");

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> prefixes;

    ErrorCause(String... prefixes) {
        this.prefixes = List.of(prefixes);
    }

    /** What this version writes. */
    public String text() {
        return prefixes.getFirst();
    }

    /** Includes those of earlier versions. */
    public List<String> prefixes() {
        return prefixes;
    }

    boolean explains(String error) {
        return prefixes.stream().anyMatch(error::startsWith);
    }
}
