package tallygate.gateway.payment.delivery;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Cause;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.store.PaymentStore;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;

/**
 * Completes a task just before it is delivered. It asks the provider's API for an amount or order number that the event
 * lacks, books the answer, and loads a payload that is stored elsewhere. While the API fails, the task is parked until
 * a deadline, and then goes out incomplete.
 *
 * <p>A route with {@code format: original} needs no query. But a provider's request with several events, a
 * <em>batch</em>, must be forwarded only once, so one of its tasks is chosen as the sender.
 */
public final class DeliveryPreparer {
    private static final Logger log = LoggerFactory.getLogger(DeliveryPreparer.class);
    /** How long an event waits for a provider's API before it is delivered without its effect. */
    private static final Duration QUERY_DEADLINE = Duration.ofHours(6);
    /** How long a refund or dispute waits for a provider's API before it is delivered without its order. */
    private static final Duration ORDER_DEADLINE = Duration.ofMinutes(10);

    /** Whether the route's handler is called. */
    public sealed interface Prepared {
        /** Call the handler with this task. */
        record Ready(LeasedTask task) implements Prepared {}

        /** End the attempt without calling the handler. */
        record Skip(Outcome outcome) implements Prepared {}
    }

    private final PaymentStore store;
    private final AdminStore tasks;
    private final ProviderAmounts amounts;
    private final DiscrepancyStore discrepancies;
    private final Alerts alerts;

    public DeliveryPreparer(
            PaymentStore store,
            AdminStore tasks,
            ProviderAmounts amounts,
            DiscrepancyStore discrepancies,
            Alerts alerts) {
        this.store = store;
        this.tasks = tasks;
        this.amounts = amounts;
        this.discrepancies = discrepancies;
        this.alerts = alerts;
    }

    /** Whether {@link #prepare} would return the task as it is, like a payment that names its own order and amount. */
    public static boolean isComplete(LeasedTask task, boolean originalFormat) {
        return !lacksRequest(task)
                && task.payment().ledger().sourceTask().isEmpty()
                && (originalFormat
                        ? task.payment().batchId().isEmpty()
                        : !needsAmount(task) && !needsOrder(task) && !isRepeatedWithoutOrder(task));
    }

    /** A reversal takes its amount from its target, so there is nothing to ask. */
    private static boolean needsAmount(LeasedTask task) {
        return !task.payment().booking().isBooked(task.amountMinor())
                && !task.payment().booking().isSibling()
                && task.payment().reverses().isEmpty()
                && EffectKeys.kind(task.effectKey()).isPresent();
    }

    /** A refund or dispute of a payment that is older than the gateway has no stored event to take the order from. */
    private static boolean needsOrder(LeasedTask task) {
        return lacksOrder(task)
                && EffectKeys.kind(task.effectKey())
                        .filter(kind -> kind.sign() < 0 || kind.isReversal())
                        .isPresent();
    }

    private static boolean lacksOrder(LeasedTask task) {
        return task.bizId().isEmpty()
                && !task.payment().paymentId().isEmpty()
                && !task.payment().booking().isSibling()
                && !task.payment().event().isFollowUp();
    }

    private static boolean isRepeatedWithoutOrder(LeasedTask task) {
        return task.lease().epoch() > 1 && lacksOrder(task) && EffectKeys.collects(task.effectKey());
    }

    /** Some receivers need no order, so that of a payment is looked up only after status 425 or its equivalent. */
    private boolean isOrderRequested(LeasedTask task) {
        return isRepeatedWithoutOrder(task)
                && tasks.find(task.lease().id())
                        .filter(row -> row.lastError().has(Cause.TOO_EARLY))
                        .isPresent();
    }

    public Prepared prepare(LeasedTask task, boolean originalFormat) throws InterruptedException {
        try {
            Prepared prepared = originalFormat ? oncePerRequest(task) : withAmount(task);
            if (!originalFormat && prepared instanceof Prepared.Ready(LeasedTask priced) && needsOrder(priced)) {
                prepared = withOrder(priced);
            } else if (!originalFormat
                    && prepared instanceof Prepared.Ready(LeasedTask priced)
                    && isOrderRequested(priced)) {
                // If the query fails, the receiver asks again.
                prepared = bookOrder(priced, amounts.queryRequestedOrder(priced));
            }
            return prepared instanceof Prepared.Ready(LeasedTask ready)
                    ? withSharedRequest(withSourcePayload(ready), originalFormat)
                    : prepared;
        } catch (StoreException e) {
            return park(Sentence.of("outcome.payment-unread", e), Duration.ZERO);
        }
    }

    private Prepared withAmount(LeasedTask task) throws InterruptedException {
        if (!needsAmount(task) || amounts.areLeftToReceiver(task.endpoint())) {
            return new Prepared.Ready(task);
        }
        String transactionId =
                tasks.find(task.lease().id()).map(TaskRow::providerTxnId).orElse("");
        ProviderAmounts.Lookup lookup = amounts.query(task, transactionId);
        if (lookup.failure().isPresent() && task.age().compareTo(QUERY_DEADLINE) < 0) {
            return park(Sentence.of("outcome.amount-not-asked", lookup.failure().get()), lookup.pause());
        }
        Optional<PaymentTask.Booking> booked = store.bookAttempt(task.lease(), lookup.event());
        if (booked.isEmpty()) {
            return park(Sentence.of("outcome.amount-not-entered"), Duration.ZERO);
        }
        PaymentTask.Booking booking = booked.get();
        LeasedTask ready = task.withBooking(booking.order(), booking.amountMinor(), booking.currency(), booking.info());
        if (needsAmount(ready)) {
            reportUnknownAmount(ready);
        }
        return new Prepared.Ready(ready);
    }

    private Prepared withOrder(LeasedTask task) throws InterruptedException {
        ProviderAmounts.Lookup lookup = amounts.queryOrder(task);
        if (lookup.failure().isPresent()) {
            Sentence reason =
                    Sentence.of("outcome.order-not-asked", lookup.failure().get());
            if (task.age().compareTo(ORDER_DEADLINE) < 0) {
                return park(reason, lookup.pause());
            }
            log.warn("task={} account={} {}", task.lease().id(), task.source(), reason);
        }
        return bookOrder(task, lookup);
    }

    private Prepared bookOrder(LeasedTask task, ProviderAmounts.Lookup lookup) {
        if (lookup.event().isEmpty()) {
            return new Prepared.Ready(task);
        }
        return store.bookAttempt(task.lease(), lookup.event())
                .<Prepared>map(booking -> new Prepared.Ready(
                        task.withBooking(booking.order(), booking.amountMinor(), booking.currency(), booking.info())))
                .orElseGet(() -> park(Sentence.of("outcome.order-not-entered"), Duration.ZERO));
    }

    /** An entry that follows its event in a task of its own brings that event's payload, unless it was removed. */
    private LeasedTask withSourcePayload(LeasedTask task) {
        return task.payment()
                .ledger()
                .sourceTask()
                .flatMap(store::content)
                .map(source -> task.withPayload(source.request(), source.content()))
                .orElse(task);
    }

    private void reportUnknownAmount(LeasedTask task) {
        TaskId id = task.lease().id();
        DiscrepancyFinding finding =
                LedgerFindings.amountUnknown(task.source(), EffectKey.parse(EffectKeys.effect(task.effectKey())));
        log.warn("task={} account={} delivered without an effect: its amount is unknown", id, task.source());
        discrepancies.open(finding.about(id.value(), task.bizId()).withTheirs(OptionalLong.empty(), task.currency()));
        alerts.raise(new Alert(
                AlertKind.DISCREPANCIES_OPEN,
                "reconcile",
                Alert.Severity.WARNING,
                finding.sentence().english(),
                Map.of("account", task.source(), "task", id.toString())));
    }

    /** One task of a batch forwards the request. The others end as that one does. */
    private Prepared oncePerRequest(LeasedTask task) {
        if (task.payment().batchId().isEmpty()) {
            return new Prepared.Ready(task);
        }
        PaymentStore.BatchSender sender = store.claimBatch(
                task.payment().batchId(), task.route(), task.lease().id());
        if (sender.task().equals(task.lease().id())) {
            reportEndsOfBatch(task);
            return new Prepared.Ready(task);
        }
        Sentence detail = Sentence.of("outcome.note.forwarded-by", sender.task());
        return switch (sender.status()) {
            case SUCCESS -> new Prepared.Skip(new Outcome.Done(detail.english()));
            // Forwarding the request now would also bring the event that was voided or booked by hand.
            case COMPENSATED ->
                new Prepared.Skip(new Outcome.Permanent(Sentence.of("outcome.sender-ended", sender.task())));
            case PENDING, PROCESSING, FAILED -> park(detail, Duration.ZERO);
        };
    }

    /**
     * Opens a discrepancy for each event of the sender's batch that an operator has voided, moved or resolved. The shop
     * gets that event anyway: it cannot be cut out of a signed request, and holding the request back would keep the
     * other events from the shop. Call this also after the attempt, during which an event may have been ended and the
     * shop corrected.
     */
    public void reportEndsOfBatch(LeasedTask sender) {
        if (!sender.payment().batchId().isEmpty()) {
            store
                    .unreportedEndsOfBatch(
                            sender.payment().batchId(), sender.lease().id())
                    .stream()
                    .flatMap(ended -> tasks.find(ended).stream())
                    .forEach(ended -> discrepancies.open(LedgerFindings.forwardedWithBatch(ended, sender.lease())));
        }
    }

    private Prepared withSharedRequest(LeasedTask task, boolean originalFormat) {
        if (!lacksRequest(task) || !(originalFormat || task.content().length == 0)) {
            return new Prepared.Ready(task);
        }
        LeasedTask whole = store.content(task.lease().id())
                .map(content -> task.withPayload(content.request(), content.content()))
                .orElse(task);
        return lacksRequest(whole)
                ? new Prepared.Skip(new Outcome.Permanent(Sentence.of("outcome.erased")))
                : new Prepared.Ready(whole);
    }

    private static boolean lacksRequest(LeasedTask task) {
        return task.payment().event().sharesRequest() && task.request().target().isEmpty();
    }

    private static Prepared park(Sentence reason, Duration delay) {
        return new Prepared.Skip(new Outcome.Park(reason, delay));
    }
}
