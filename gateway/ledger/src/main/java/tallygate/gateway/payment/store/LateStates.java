package tallygate.gateway.payment.store;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.forwarding.LateState;
import tallygate.gateway.forwarding.RelatedEvent;
import tallygate.gateway.forwarding.RelatedTask;
import tallygate.gateway.forwarding.RelatedTasks;
import tallygate.gateway.forwarding.StripeEvents;
import tallygate.gateway.forwarding.StripeEvents.Billing;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.store.TaskRows;

/**
 * Reads what {@link LateState} needs to tell whether a webhook that is about to be forwarded would undo a newer one
 * that the plugin has had, as a paid invoice can undo a cancellation. It reads the route's events about the same
 * object, payment or order, and for a Stripe invoice or Checkout also the later events of its subscription.
 */
public final class LateStates {
    /** By our clock, an event may have arrived before the time that the provider gives it. */
    private static final Duration CLOCK_MARGIN = Duration.ofHours(1);

    private LateStates() {}

    /** Present if the route has had an event that this task's may undo. */
    public static Optional<LateState> find(JdbcSession session, LeasedTask task, PayloadCipher cipher)
            throws SQLException {
        TaskId id = task.lease().id();
        Optional<Billing> billing = StripeEvents.billingOf(task.eventType(), task.content())
                .filter(_ -> StripeEvents.setsSubscription(task.eventType()));
        String subscription = billing.map(Billing::subscription).orElse("");
        Optional<RelatedTasks.WithRelated> stored = RelatedTasks.of(session, id, subscription);
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        Set<RelatedTask> related = new LinkedHashSet<>(stored.get().related());
        Map<TaskId, Billing> billingByTask = new HashMap<>();
        billing.ifPresent(known -> billingByTask.put(id, known));
        if (!subscription.isEmpty()) {
            newerOfSubscription(session, stored.get(), subscription, cipher).forEach((newer, itsBilling) -> {
                billingByTask.put(newer.task(), itsBilling);
                related.add(newer);
            });
        }
        int earlierLeases = task.lease().epoch() - 1;
        boolean wasDelayed = LateState.wasDelayed(earlierLeases, task.age());
        return LateState.of(stored.get().task(), wasDelayed, List.copyOf(related), billingByTask);
    }

    /**
     * The subscription's later events that the shop has been sent. No index leads from a subscription to its invoices,
     * but they share a ledger record or a customer.
     */
    private static Map<RelatedTask, Billing> newerOfSubscription(
            JdbcSession session, RelatedTasks.WithRelated stored, String subscription, PayloadCipher cipher)
            throws SQLException {
        Instant time = stored.task().event().time();
        Set<TaskId> ofCustomer =
                CustomerIndex.tasksOfCustomer(session, stored.task().task(), time.minus(CLOCK_MARGIN));
        Set<RelatedTask> candidates = new LinkedHashSet<>(stored.related());
        candidates.addAll(RelatedTasks.among(session, stored.source(), ofCustomer));
        Map<RelatedTask, Billing> newer = new LinkedHashMap<>();
        for (RelatedTask other : candidates) {
            if (other.isSent() && other.event().time().isAfter(time)) {
                billingOf(session, other, cipher)
                        .filter(billing -> billing.subscription().equals(subscription))
                        .ifPresent(billing -> newer.put(other, billing));
            }
        }
        return newer;
    }

    private static Optional<Billing> billingOf(JdbcSession session, RelatedTask task, PayloadCipher cipher)
            throws SQLException {
        RelatedEvent event = task.event();
        if (!StripeEvents.setsSubscription(event.type()) && !StripeEvents.changesSubscription(event.type())) {
            return Optional.empty();
        }
        try {
            return TaskRows.content(session, task.task(), cipher)
                    .flatMap(stored -> StripeEvents.billingOf(event.type(), stored.content()));
        } catch (StoreException e) {
            if (e.kind() != StoreException.Kind.REFUSED) {
                throw e;
            }
            // Another event's unreadable payload must not keep this one from the shop.
            return Optional.empty();
        }
    }
}
