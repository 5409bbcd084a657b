package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.task.AccountOpenings;

/** Checkpoints of the comparison between providers' event lists and stored events. */
public interface GapStore extends AccountOpenings {
    /**
     * An account's checkpoint.
     *
     * @param confirmedUntil by the provider's clock; the epoch before the first check
     * @param configuredAt the account's opening
     */
    record Mark(Instant confirmedUntil, Instant configuredAt) {}

    /** Records that the account is configured, unless that is already known. */
    void register(String source);

    /** Moves the account's opening back to this time, unless it is earlier already. For the demo's history. */
    void backdate(String source, Instant opening);

    /** The event types of the account's webhooks among the latest 20,000 tasks. */
    Set<String> receivedTypes(String source);

    /** Leases the checkpoint. Empty while another node holds it. */
    Optional<Mark> lease(String source, Duration lease);

    /** Ends the lease, whoever holds it. */
    void release(String source);

    /** Which of these events the account has. */
    Set<String> known(String source, Collection<String> eventIds);

    /** Advances the checkpoint and releases the lease. */
    void confirm(String source, Instant until);
}
