package tallygate.gateway.payment.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.DeliveryDecision;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.Payment.Member;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.TaskId;

/** One route's part of a payment during a booking: its tasks, and which of them carries which entry. */
final class RouteTasks {
    /** Identifies the route within the payment; see {@link Payment#MAIN}. */
    final String scope;
    /** The route as it is configured now. */
    final BookingContext.Route settings;

    final boolean isRemoved;
    /** True if the route is never sent an entry: it stands for ignored events, or forwards the provider's webhooks. */
    final boolean isPassive;

    final List<TaskDraft> drafts;
    private final Map<EffectKey, Carrier> carriers;

    /**
     * @param latest the route's latest task in the payment
     * @param configured empty if the route was removed
     * @param carriers the route's, by entry key; updated in place
     */
    RouteTasks(
            Member latest,
            Optional<BookingContext.Route> configured,
            List<TaskDraft> drafts,
            Map<EffectKey, Carrier> carriers) {
        this.scope = latest.scope();
        this.settings = configured.orElseGet(() -> BookingContext.Route.plain(latest.route()));
        this.isRemoved = configured.isEmpty();
        this.isPassive = scope.equals(Payment.IGNORED) || settings.sendsOriginal();
        this.drafts = drafts;
        this.carriers = carriers;
    }

    /** Whether the key has a carrier, or is known to need none. */
    boolean isDecided(EffectKey key) {
        return carriers.containsKey(key);
    }

    boolean reachesReceiver(EffectKey key) {
        Carrier carrier = carriers.get(key);
        return carrier != null && carrier.reachesReceiver();
    }

    boolean isLeftToOperator(EffectKey key) {
        Carrier carrier = carriers.get(key);
        return carrier != null && carrier.isLeftToOperator();
    }

    Optional<Carrier> decision(EffectKey key) {
        return Optional.ofNullable(carriers.get(key));
    }

    /** Whether it has {@code format: original}; see {@link PluginPlanner}. */
    boolean isPlugin() {
        return isPassive && !scope.equals(Payment.IGNORED);
    }

    List<PaymentTask> tasks() {
        return drafts.stream().map(draft -> draft.task).toList();
    }

    /** Whether its {@code select} does not match the payment. A removed route cannot select it any more. */
    boolean hasDeclined() {
        return drafts.stream().anyMatch(draft -> draft.task.info().route().isDeclinedBySelect())
                || (isRemoved
                        && drafts.stream().anyMatch(draft -> draft.decision == DeliveryDecision.DECLINED)
                        && carriers.values().stream().noneMatch(Carrier::reachesReceiver));
    }

    /**
     * Whether it has a {@code select} that has not matched the payment so far. Only an attempt evaluates it. The
     * settings of a removed route are unknown, so it may have one.
     */
    boolean awaitsSelection() {
        return (settings.hasSelect() || isRemoved) && tasks().stream().noneMatch(PaymentTask::wasSelected);
    }

    Optional<TaskId> carrierId(EffectKey key) {
        return decision(key).flatMap(Carrier::task);
    }

    /** Null if the key has no carrier, or that task has expired or takes no part in this booking. */
    @Nullable
    TaskDraft carrier(EffectKey key) {
        Optional<TaskId> task = carrierId(key);
        for (TaskDraft draft : drafts) {
            if (task.isPresent() && draft.task.id().equals(task.get())) {
                return draft;
            }
        }
        return null;
    }

    /** @param task empty if the entry ends undelivered */
    void setCarrier(EffectKey key, Optional<TaskId> task) {
        carriers.put(key, new Carrier(scope, key, task, false));
    }

    void leaveToOperator(EffectKey key) {
        carriers.put(key, new Carrier(scope, key, Optional.empty(), true));
    }

    void forget(EffectKey key) {
        carriers.remove(key);
    }
}
