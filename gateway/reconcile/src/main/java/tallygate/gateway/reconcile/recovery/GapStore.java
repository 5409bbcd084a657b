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

/**
 * The database side of {@link GapCheck}, which finds lost webhooks by comparing a provider's event list with the stored
 * events. It keeps each account's <em>checkpoint</em>, the time up to which the list has been compared, and looks up
 * stored events. A node calls {@link #lease}, compares, and then calls {@link #confirm} or {@link #release}. In all
 * methods, {@code source} is the account's name.
 */
public interface GapStore extends AccountOpenings {
    /**
     * An account's checkpoint.
     *
     * @param confirmedUntil by the provider's clock; the epoch before the first check
     * @param configuredAt the account's stored opening
     */
    record Mark(Instant confirmedUntil, Instant configuredAt) {}

    /** Records that the account is configured, unless that is already known. */
    void register(String source);

    /** The event types of the account's webhooks among the latest 20,000 tasks. */
    Set<String> receivedTypes(String source);

    /** Leases the checkpoint. Empty while another node holds it. */
    Optional<Mark> lease(String source, Duration lease);

    /** When any node last completed a check of the account, if that is less than this long ago. */
    Optional<Instant> checkedWithin(String source, Duration age);

    /** Records that the provider sends the account's webhooks here. Only the first call counts. */
    void recordSwitch(String source);

    boolean hasLiveWebhook(String source);

    /** The stored opening, even if the configuration states another. */
    Instant openedAt(String account, List<String> formerNames);

    /** The route's stored tasks about the same object, payment or order, which may make a recovered event outdated. */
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
