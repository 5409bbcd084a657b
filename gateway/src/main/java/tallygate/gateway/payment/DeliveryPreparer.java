package tallygate.gateway.payment;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Outcome;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/** Completes a task just before it is delivered: its order, the amount to book, and the request of its batch. */
public final class DeliveryPreparer {
    private static final Logger log = LoggerFactory.getLogger(DeliveryPreparer.class);
    private static final String AMOUNT_UNKNOWN = "amount-unknown";
    /** How long an event waits for a provider's API before it is delivered without its effect. */
    private static final Duration QUERY_DEADLINE = Duration.ofHours(6);

    /** Whether the route's handler is called. */
    public sealed interface Prepared {
        /** Call the handler with this task. */
        record Ready(LeasedTask task) implements Prepared {}

        /** End the attempt without calling the handler. */
        record Skip(Outcome outcome) implements Prepared {}
    }

    private final PaymentStore store;
    private final ProviderAmounts amounts;
    private final DiscrepancyStore discrepancies;
    private final Alerts alerts;

    public DeliveryPreparer(
            PaymentStore store, ProviderAmounts amounts, DiscrepancyStore discrepancies, Alerts alerts) {
        this.store = store;
        this.amounts = amounts;
        this.discrepancies = discrepancies;
        this.alerts = alerts;
    }

    /** Whether {@link #prepare} would return the task as it is, like a payment that names its own order and amount. */
    public static boolean isComplete(LeasedTask task, boolean originalFormat) {
        return !lacksRequest(task)
                && (originalFormat ? task.payment().batchId().isEmpty() : !needsOrder(task) && !needsAmount(task));
    }

    private static boolean needsOrder(LeasedTask task) {
        return task.bizId().isEmpty()
                && !(task.payment().ids().isEmpty() && task.effectKey().isEmpty());
    }

    private static boolean needsAmount(LeasedTask task) {
        return !task.payment().isBooked(task.amountMinor())
                && !task.payment().has(Flag.SIBLING)
                && EffectKeys.kind(task.effectKey()).isPresent();
    }

    /** @param orderWait how long an effect without an order waits for one */
    public Prepared prepare(LeasedTask task, Duration orderWait, boolean originalFormat) throws InterruptedException {
        try {
            Prepared prepared = originalFormat ? oncePerRequest(task) : resolve(task, orderWait);
            return prepared instanceof Prepared.Ready(LeasedTask ready)
                    ? withSharedRequest(ready, originalFormat)
                    : prepared;
        } catch (StoreException e) {
            return park("the other events of its payment could not be read: " + e.getMessage(), Duration.ZERO);
        }
    }

    private Prepared resolve(LeasedTask task, Duration orderWait) throws InterruptedException {
        PaymentInfo info = task.payment();
        boolean needsAmount = needsAmount(task);
        if ((!needsOrder(task) && !needsAmount) || (needsAmount && amounts.areLeftToReceiver(task.endpoint()))) {
            return new Prepared.Ready(task);
        }
        TaskId id = task.lease().id();
        PaymentPlan.Attempt attempt = PaymentPlan.Attempt.of(task.lease());
        List<PaymentEntry> events = store.eventsOfPayment(id);
        if (events.stream().noneMatch(attempt::holds)) {
            return leaseLost();
        }
        PaymentEntry planned = new PaymentPlan(events, Optional.of(attempt)).planned(id);
        if (needsAmount && planned.lacksAmount()) {
            ProviderAmounts.Lookup lookup = amounts.query(task.endpoint(), task.bizType(), planned);
            if (lookup.failure().isPresent() && task.age().compareTo(QUERY_DEADLINE) < 0) {
                return park(
                        "the provider could not be asked for the amount: "
                                + lookup.failure().get(),
                        Duration.ZERO);
            }
            if (lookup.event().isPresent()) {
                events = complete(attempt, lookup.event().get());
            }
            if (info.has(Flag.RUNNING_TOTAL)) {
                attempt = new PaymentPlan.Attempt(task.lease(), untrackedTotal(task, planned, events));
            }
            planned = new PaymentPlan(events, Optional.of(attempt)).planned(id);
        }
        if (planned.isCarrier()
                && planned.bizId().isEmpty()
                && task.age().compareTo(orderWait) < 0
                && orderWait.isPositive()) {
            return park("waiting for an event of this payment that names the order", orderWait.minus(task.age()));
        }
        return commit(task, attempt, events, needsAmount);
    }

    /** Stores what the provider supplied, and reads the payment again because a new id may lead to more events. */
    private List<PaymentEntry> complete(PaymentPlan.Attempt attempt, PaymentEvent queried) {
        store.update(
                attempt.lease().id(),
                events -> events.stream()
                        .filter(entry ->
                                attempt.holds(entry) && entry.amountMinor().isEmpty())
                        .map(entry -> new PaymentStore.Change(entry, entry.completedFrom(queried), false))
                        .toList());
        return store.eventsOfPayment(attempt.lease().id());
    }

    private Prepared commit(
            LeasedTask task, PaymentPlan.Attempt attempt, List<PaymentEntry> events, boolean neededAmount) {
        Function<List<PaymentEntry>, List<PaymentStore.Change>> decide =
                current -> new PaymentPlan(current, Optional.of(attempt)).changes();
        List<PaymentEntry> after = decide.apply(events).isEmpty()
                ? events
                : store.update(task.lease().id(), decide);
        Optional<PaymentEntry> own = after.stream().filter(attempt::holds).findFirst();
        if (own.isEmpty()) {
            return leaseLost();
        }
        PaymentEntry entry = own.get();
        if (neededAmount && entry.lacksAmount()) {
            reportUnknownAmount(entry);
        }
        return new Prepared.Ready(task.withBooking(entry.bizId(), entry.amountMinor(), entry.currency(), entry.info()));
    }

    private OptionalLong untrackedTotal(LeasedTask task, PaymentEntry effect, List<PaymentEntry> events) {
        long highest = 0;
        for (PaymentEntry earlier : new AmountRules(effect, events).untrackedPredecessors()) {
            OptionalLong total = store.content(earlier.id())
                    .map(content -> amounts.runningTotal(task.endpoint(), content.request()))
                    .orElse(OptionalLong.empty());
            if (total.isEmpty()) {
                return total;
            }
            highest = Math.max(highest, total.getAsLong());
        }
        return OptionalLong.of(highest);
    }

    private void reportUnknownAmount(PaymentEntry entry) {
        String detail =
                "The amount of an event is absent or unreadable, and the provider did not supply it. The event is"
                    + " delivered without an effect. Configure the endpoint's API credentials and run the task again,"
                    + " or book it by hand.";
        log.warn("task={} account={} delivered without an effect: its amount is unknown", entry.id(), entry.account());
        discrepancies.open(new DiscrepancyFinding(
                AMOUNT_UNKNOWN,
                entry.account(),
                EffectKeys.effect(entry.effectKey()),
                "delivery",
                OptionalLong.of(entry.id().value()),
                entry.bizId(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                entry.currency(),
                detail));
        alerts.raise(new Alert(
                "discrepancies-open",
                "reconcile",
                Alert.Severity.WARNING,
                detail,
                Map.of("account", entry.account(), "task", entry.id().toString())));
    }

    /** One task of a batch forwards the request. The others end as that one does. */
    private Prepared oncePerRequest(LeasedTask task) {
        if (task.payment().batchId().isEmpty()) {
            return new Prepared.Ready(task);
        }
        PaymentStore.BatchSender sender = store.claimBatch(
                task.payment().batchId(), task.route(), task.lease().id());
        if (sender.task().equals(task.lease().id())) {
            return new Prepared.Ready(task);
        }
        String detail = "task " + sender.task() + " forwards the request that holds this event";
        return sender.status() == TaskStatus.SUCCESS
                ? new Prepared.Skip(new Outcome.Done(detail))
                : park(detail, Duration.ZERO);
    }

    private Prepared withSharedRequest(LeasedTask task, boolean originalFormat) {
        if (!lacksRequest(task) || !(originalFormat || task.content().length == 0)) {
            return new Prepared.Ready(task);
        }
        LeasedTask whole = store.content(task.lease().id())
                .map(content -> task.withPayload(content.request(), content.content()))
                .orElse(task);
        return lacksRequest(whole)
                ? new Prepared.Skip(new Outcome.Permanent("the request that held this event was erased"))
                : new Prepared.Ready(whole);
    }

    private static boolean lacksRequest(LeasedTask task) {
        return task.payment().has(Flag.SHARED_REQUEST)
                && task.request().target().isEmpty();
    }

    private static Prepared leaseLost() {
        return park("the lease was lost before the delivery", Duration.ZERO);
    }

    private static Prepared park(String reason, Duration delay) {
        return new Prepared.Skip(new Outcome.Park(reason, delay));
    }
}
