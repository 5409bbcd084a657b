package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.forwarding.RelatedTask;
import tallygate.gateway.task.routing.AccountOpenings;
import tallygate.gateway.task.routing.EventRouting;

/** Checkpoints of the comparison between providers' event lists and stored events. */
public interface GapStore extends AccountOpenings {
    /**
     * An account's checkpoint.
     *
     * @param confirmedUntil by the provider's clock; the epoch before the first check
     * @param configuredAt the account's stored opening
     * @param awaitsSwitch nothing has shown yet that the provider sends its webhooks here
     */
    record Mark(Instant confirmedUntil, Instant configuredAt, boolean awaitsSwitch) {}

    /** Records that the account is configured, unless that is already known. */
    void register(String source);

    /** The event types of the account's webhooks among the latest 20,000 tasks. */
    Set<String> receivedTypes(String source);

    /** Leases the checkpoint. Empty while another node holds it. */
    Optional<Mark> lease(String source, Duration lease);

    /** When any node last completed a check of the account, if that is less than this long ago. */
    Optional<Instant> checkedWithin(String source, Duration age);

    /** When the account's first webhook arrived. */
    Optional<Instant> firstWebhook(String source);

    /**
     * Moves the stored opening forward and releases the lease. The account still awaits the switch until it is
     * confirmed.
     */
    void moveOpening(String source, Instant to);

    /** What the task's route has about the same object, payment or order. */
    List<RelatedTask> related(EventRouting.Routed task);

    /** Ends the lease, whoever holds it. */
    void release(String source);

    /** Whether the event has come as a webhook, in the scope of an account or of an additional route. */
    boolean hasWebhook(String scope, String eventId);

    /** Which of these events the account has. */
    Set<String> known(String source, Collection<String> eventIds);

    /** Advances the checkpoint and releases the lease. */
    void confirm(String source, Instant until);

    SkippedStore skipped();
}
