package tallygate.gateway.reconcile.recovery;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tallygate.callback.Cause;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentEvent;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.gateway.forwarding.OptionalNotices;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.routing.EventRouting;
import tallygate.gateway.task.routing.HoldRules;
import tallygate.gateway.task.routing.OpeningFacts;
import tallygate.signature.RawRequest;

/**
 * Stores an event whose callback never arrived, so that it is booked and delivered like any other. The event is a
 * <em>copy</em>, made from a statement row, a status query or the provider's event list. It gets the same insert and
 * effect key as a callback, so its money counts once. If the callback arrives after all, a route gets it unless the
 * copy has brought it the same.
 */
public final class Recovery {
    /** Says whether the shop's earlier callback system may have booked an event. Its copy is then held. */
    @FunctionalInterface
    public interface EarlierSystem {
        boolean mayHaveBooked(String source, PaymentEvent event, Instant occurredAt);
    }

    /** The origin of statement rows whose delivery an operator has asked for. */
    public static final String OPERATOR = "operator";

    private static final Duration LEASE = Duration.ofSeconds(30);

    /** The committed outcome. */
    public sealed interface Result {
        /** The task that carries the event. */
        TaskId task();

        /** A new task. */
        record Fresh(TaskId task) implements Result {}

        /** The event or its effect was already stored. */
        record Known(TaskId task) implements Result {}
    }

    private final IntakeStore store;
    private final Supplier<TaskId> ids;
    private final Duration dedupMemory;
    private final InstantSource clock;
    private final EarlierSystem imported;

    /** @param store must not be shared with another caller */
    public Recovery(
            IntakeStore store,
            Supplier<TaskId> ids,
            Duration dedupMemory,
            InstantSource clock,
            EarlierSystem imported) {
        this.store = store;
        this.ids = ids;
        this.dedupMemory = dedupMemory;
        this.clock = clock;
        this.imported = imported;
    }

    /**
     * Stores an event that was rebuilt from a statement or a query, unless its event id or effect key is known. A route
     * with {@code format: original} cannot use such a copy. There, its task is held until the webhook comes or the
     * payment is refunded in full. A refund, or one of the {@link OptionalNotices}, is booked without being sent to
     * that route.
     *
     * @param origin where the event came from, at most 40 characters
     */
    public synchronized Result recover(String source, Account.Target target, PaymentEvent event, String origin) {
        boolean isOnlyBooked = event.effect()
                .filter(effect -> effect.kind().equals(EffectKind.REFUNDED.code())
                        || OptionalNotices.include(target.provider(), effect.kind()))
                .isPresent();
        EventRouting routing = isOnlyBooked ? target.routing().withoutOriginals() : target.routing();
        return insertAll(
                routing.route(source, event, EventRouting.Origin.RECONSTRUCTED),
                target,
                request(event.content(), target, RecoveredRequests.MARK + origin),
                !origin.equals(OPERATOR) && mayBeImported(source, event));
    }

    /**
     * Recovers an event from the provider's event list, which is a complete copy of the webhook's.
     *
     * @param withheld the routes that must not get it
     */
    synchronized Result recoverListed(
            String source, Account.Target target, GapCheck.Missing missing, Set<String> withheld) {
        // One that the provider would not have sent is delivered only if it carries an entry.
        boolean isOnlyBooked = !missing.isSubscribed();
        List<EventRouting.Routed> tasks =
                target.routing().without(withheld).route(source, missing.event(), EventRouting.Origin.SINGLE).stream()
                        .map(task -> new EventRouting.Routed(
                                task.source(),
                                task.route(),
                                task.event(),
                                task.effectKey(),
                                task.payment().event().withRecovered(isOnlyBooked),
                                task.hold()))
                        .toList();
        return insertAll(
                tasks,
                target,
                request(missing.body(), target, RecoveredRequests.FROM_EVENT_LIST),
                mayBeImported(source, missing.event()));
    }

    /**
     * Recovers a queried state without money for the routes that take envelopes. A plugin has no use for such a copy.
     */
    synchronized void recoverState(String source, Account.Target target, PaymentEvent event) {
        List<EventRouting.Routed> tasks =
                target.routing().route(source, event, EventRouting.Origin.RECONSTRUCTED).stream()
                        .filter(task -> !task.payment().route().forwardsOriginal())
                        .toList();
        if (!tasks.isEmpty()) {
            insertAll(tasks, target, request(event.content(), target, RecoveredRequests.MARK + "query"), false);
        }
    }

    /**
     * Call before recovering a payment of which money has gone back. It stores a pending refund that no route gets, so
     * that no checkout ships until a refund of the order is booked.
     */
    public synchronized void expectRefund(String source, Account.Target target, PaymentEvent payment) {
        if (!target.routing().feedsSagas()
                || payment.bizId().isEmpty()
                || OpeningFacts.isOpeningFact(payment.eventId())
                || payment.effect()
                        .flatMap(effect -> EffectKind.of(effect.kind()))
                        .filter(kind -> kind == EffectKind.PAID || kind == EffectKind.CAPTURED)
                        .isEmpty()) {
            return;
        }
        var refund = new PaymentEvent(
                payment.eventId() + "#refund",
                "refund.pending",
                "refund",
                payment.bizId(),
                "",
                "",
                payment.amountMinor(),
                payment.currency(),
                "",
                payment.occurredAt(),
                Optional.empty(),
                payment.digest(),
                payment.content(),
                "",
                PaymentFacts.ofPayment(""));
        insertAll(
                target.routing().withoutRoutes().route(source, refund, EventRouting.Origin.RECONSTRUCTED),
                target,
                request(refund.content(), target, RecoveredRequests.MARK + "query"),
                false);
    }

    public boolean mayBeImported(String source, PaymentEvent event) {
        return event.effect().isPresent()
                && !OpeningFacts.isOpeningFact(event.eventId())
                && imported.mayHaveBooked(source, event, event.occurredAt().orElse(Instant.EPOCH));
    }

    /**
     * Inserts an event's tasks together, as for a webhook. Booked without the main route's task, an event that is held
     * there would first count, and then be reversed.
     */
    private Result insertAll(
            List<EventRouting.Routed> routed, Account.Target target, RawRequest request, boolean isInDoubt) {
        List<NewTask> tasks = routed.stream()
                .map(task -> new NewTask(
                        ids.get(),
                        task.source(),
                        target.endpoint(),
                        target.provider(),
                        task.route(),
                        task.event(),
                        task.effectKey(),
                        request,
                        isInDoubt
                                ? new NewTask.Start.Held(
                                        Sentence.of("outcome.maybe-imported").causedBy(Cause.MAY_BE_DELIVERED))
                                : start(task),
                        task.payment()))
                .toList();
        List<NewTask> batch =
                tasks.stream().sorted(Comparator.comparing(NewTask::key)).toList();
        return switch (store.insert(batch, 0, LEASE).get(batch.indexOf(tasks.getFirst()))) {
            case Insertion.Fresh fresh -> new Result.Fresh(fresh.task());
            case Insertion.Earlier earlier -> new Result.Fresh(earlier.task());
            case Insertion.Unbooked waiting -> new Result.Fresh(waiting.task());
            case Insertion.EffectTaken taken -> new Result.Known(taken.first());
            case Insertion.Duplicate duplicate -> new Result.Known(duplicate.task());
            case Insertion.Conflict conflict -> new Result.Known(conflict.task());
            case Insertion.Quarantined quarantined -> new Result.Known(quarantined.task());
        };
    }

    private NewTask.Start start(EventRouting.Routed routed) {
        Sentence hold = HoldRules.reason(routed, clock.instant(), dedupMemory);
        boolean lacksWebhook = routed.payment().route().forwardsOriginal()
                && !routed.payment().route().isIgnored()
                && routed.payment().event().isRecovered();
        if (hold.isEmpty() && lacksWebhook) {
            return new NewTask.Start.Held(Sentence.of("outcome.lacks-webhook").causedBy(Cause.COPY_LACKS_WEBHOOK));
        }
        return hold.isEmpty() ? new NewTask.Start.Due() : new NewTask.Start.Held(hold);
    }

    static RawRequest request(byte[] body, Account.Target target, String mark) {
        return new RawRequest("POST", "https", "", "/callbacks/" + target.endpoint(), List.of(), body, mark);
    }
}
