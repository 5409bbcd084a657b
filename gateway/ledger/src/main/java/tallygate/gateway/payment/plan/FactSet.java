package tallygate.gateway.payment.plan;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.callback.Announcement;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.DisputeRounds;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Fact.Admission;
import tallygate.gateway.ledger.Fact.Admission.State;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.payment.DeliveryDecision;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskStatus;

/**
 * A payment's facts during a booking, one for each event, however many routes have a task for it. This class decides
 * whether each event counts. {@link #update} adds a task's event as admitted, held, or voided if an operator rejected
 * it. {@link #correct} then applies operators' voids, undos and choices of an order.
 *
 * <p>A rejection concerns one event and its unsent repetitions, but a void concerns the whole movement. Example: two
 * events report one payment of 50.00. Voiding either voids both, and any later event about that money. Each of the
 * others names the voided one as its {@code carrierEvent}, so that one undo restores all.
 */
public final class FactSet {
    private final Map<String, Fact> facts = new LinkedHashMap<>();

    private final List<Fact> stored;

    public FactSet(List<Fact> stored) {
        this.stored = stored;
        stored.forEach(fact -> facts.put(fact.eventId(), fact));
    }

    public List<Fact> all() {
        return new ArrayList<>(facts.values());
    }

    Optional<Fact> find(String eventId) {
        return Optional.ofNullable(facts.get(eventId));
    }

    /**
     * Adds the task's fact, or updates whether it is held or rejected.
     *
     * @param members the payment's tasks, in the order of their booking
     */
    public void update(PaymentTask task, Collection<Payment.Member> members) {
        if (!task.info().event().isFollowUp()) {
            updateEvent(task, members);
        }
        forgedEvent(task)
                .flatMap(this::find)
                .filter(fact -> !fact.isVoided())
                .ifPresent(fact -> put(
                        fact.with(new Admission(State.VOIDED, fact.admission().carrierEvent()))));
        renumberDisputes();
    }

    private void renumberDisputes() {
        DisputeRounds.renumbered(facts.values()).forEach(this::put);
    }

    /** The event that an operator has rejected on this task. A task that the ledger created brings another's event. */
    private static Optional<String> forgedEvent(PaymentTask task) {
        return task.isRejectedAsForged()
                ? Optional.of(
                        task.info().event().isFollowUp()
                                ? task.info().ledger().sourceEvent()
                                : task.event().id())
                : Optional.empty();
    }

    private void updateEvent(PaymentTask task, Collection<Payment.Member> members) {
        Fact known = facts.get(task.event().id());
        if (known == null) {
            Fact fact = withOwnKey(task.fact());
            put(fact.with(new Admission(
                    wasCancelledUntried(task) ? State.VOIDED : state(task, State.ADMITTED),
                    excludedTestPayment(fact))));
            return;
        }
        Fact fact = completed(known, task);
        // Version 0.3.0 let a repetition hold the fact, so its release must still admit it.
        boolean isReleased = known.admission().state() == State.HELD
                && task.progress().trigger() == PaymentTask.Trigger.RECHECK
                && !task.isHeld();
        // Except for a forgery, whether an event is held or rejected is decided by its first task on the main route.
        // An event of an account that has joined another account's payment may have none.
        Optional<Payment.Member> deciding = members.stream()
                .filter(member -> member.isOfMainRoute() && member.eventId().equals(known.eventId()))
                .findFirst();
        boolean decides = task.info().route().isOnAdditionalRoute()
                ? isReleased && deciding.isEmpty()
                : deciding.filter(first -> !first.task().equals(task.id()))
                        .map(first -> isReleased && first.decision() != DeliveryDecision.HELD)
                        .orElse(true);
        if (!known.isVoided() && decides) {
            Admission before = known.admission();
            fact = fact.with(new Admission(state(task, before.state()), before.carrierEvent()));
        }
        put(fact);
    }

    /** A refund that states no mode shares the fate of its payment, if that is a test which does not count. */
    private String excludedTestPayment(Fact fact) {
        if (fact.mode() != PaymentFacts.Mode.UNKNOWN
                || fact.source() != Fact.Source.WEBHOOK
                || fact.report()
                        .filter(report -> report.effect().sign() < 0 && !report.isFinal())
                        .isEmpty()) {
            return "";
        }
        List<Fact> payments = facts.values().stream()
                .filter(other -> other.report()
                        .filter(report -> report.effect().collects())
                        .isPresent())
                .toList();
        boolean isExcluded = payments.stream()
                .allMatch(payment -> payment.mode() == PaymentFacts.Mode.TEST
                        && payment.admission().state() != State.ADMITTED);
        return isExcluded && !payments.isEmpty() ? payments.getFirst().eventId() : "";
    }

    /**
     * Counts Alipay's refund totals only from a known start: the payment or another total, voided or not. Example: the shop refunded
     * 30.00 before the opening and 20.00 now, and is notified of 50.00. That event gets no amount, so its carrier asks
     * Alipay for the refund's own. If the payment's webhook is merely late, the total counts once that has come.
     *
     * <p>Other providers cannot be asked, and neither do routes without envelopes ask. There the total is booked and
     * reported.
     */
    public void doubtTotals(List<PaymentTask> tasks) {
        Map<String, Report> totals = new HashMap<>();
        for (PaymentTask task : tasks) {
            if (task.event().provider().equals("alipay") && mayAskForAmount(task)) {
                task.fact()
                        .report()
                        .filter(FactSet::isTotal)
                        .ifPresent(total -> totals.put(task.event().id(), total));
            }
        }
        if (totals.isEmpty()) {
            return;
        }
        stored.stream()
                .filter(fact -> fact.report().flatMap(Report::amount).isPresent())
                .map(Fact::eventId)
                .forEach(totals::remove);
        totals.keySet()
                .removeIf(event -> find(event)
                        .flatMap(Fact::report)
                        .filter(own -> own.basis() == Report.Basis.RUNNING_TOTAL)
                        .isEmpty());
        boolean hasStart = facts.values().stream()
                .filter(fact -> fact.admission().state() == State.ADMITTED || fact.isVoided())
                .filter(fact -> !totals.containsKey(fact.eventId()))
                .anyMatch(fact -> fact.report()
                        .filter(report -> isTotal(report) || (report.effect().collects() && !fact.isOpening()))
                        .isPresent());
        totals.forEach((event, total) -> put(find(event).orElseThrow().with(hasStart ? total : total.withoutAmount())));
    }

    private static boolean mayAskForAmount(PaymentTask task) {
        PaymentInfo info = task.info();
        return !task.fact().isOpening()
                && !info.event().isFollowUp()
                && !info.booking().isFromEarlierVersion()
                && !info.booking().hasFinalAmount()
                && !info.route().isIgnored()
                && !info.route().forwardsOriginal();
    }

    private static boolean isTotal(Report report) {
        return report.basis() == Report.Basis.RUNNING_TOTAL && report.amount().isPresent();
    }

    /** Applies what operators have recorded on the tasks. A void also covers the events that have arrived since. */
    public void correct(List<PaymentTask> tasks) {
        Set<String> restored = new HashSet<>();
        List<Fact> held = facts.values().stream()
                .filter(fact -> fact.admission().state() == State.HELD)
                .toList();
        for (PaymentTask task : tasks) {
            assign(task);
            handOrder(task).ifPresent(claim -> facts.putIfAbsent(claim.eventId(), claim));
            if (task.info().booking().isRestored()) {
                // The undo may name an event that has arrived since the void.
                extendVoids();
                // An adjustment can restore the movement that it reports.
                all().stream()
                        .filter(fact -> fact.eventId().equals(task.event().id())
                                || (task.fact().isAdjustment()
                                        && !fact.isAdjustment()
                                        && fact.isVoided()
                                        && task.fact().isSameMovement(fact)))
                        .forEach(fact -> restored.addAll(restore(fact)));
            }
        }
        // A void that this booking undoes has ended no task, so the undo must not release one.
        held.stream().filter(fact -> restored.contains(fact.eventId())).forEach(this::put);
        extendVoids();
        List<Fact> marked = tasks.stream()
                .filter(task -> task.info().booking().isVoided()
                        && !restored.contains(task.event().id()))
                .flatMap(task -> find(task.event().id()).stream())
                .toList();
        // Several stages of one movement can be voided before a booking. They must become one void, so that one undo
        // restores them all.
        Comparator<Fact> widestFirst = Comparator.comparing(
                fact -> marked.stream().anyMatch(other -> other.isSameMovement(fact) && !fact.isSameMovement(other)));
        for (Fact fact : marked.stream().sorted(widestFirst).toList()) {
            if (!find(fact.eventId()).orElseThrow().isVoided()) {
                put(fact.with(Admission.MOVEMENT_VOIDED));
                voidRestOfMovement(fact);
            }
        }
        renumberDisputes();
    }

    private void extendVoids() {
        all().stream().filter(fact -> fact.admission().coversMovement()).forEach(this::voidRestOfMovement);
    }

    /**
     * Widens a new rejection to the whole movement if only finished suspects still report that. A suspect is a task
     * that arrived under a revoked key. Example: of three forged events about one payment, two had been delivered.
     * Nobody would be asked about them, and they would keep the payment in the ledger.
     *
     * @param tasks all of the payment
     */
    void widenRejections(List<PaymentTask> tasks) {
        List<String> rejected = tasks.stream()
                .flatMap(task -> forgedEvent(task).stream())
                .filter(event -> stored.stream().noneMatch(old -> old.eventId().equals(event) && old.isVoided()))
                .toList();
        for (String event : rejected) {
            Balance balance = Balance.of(all());
            find(event).ifPresent(forged -> {
                List<Fact> rest = all().stream()
                        .filter(other -> balance.admits(other.eventId()) && forged.isSameMovement(other))
                        .toList();
                if (!rest.isEmpty() && rest.stream().allMatch(other -> isFinishedSuspect(other, tasks))) {
                    put(forged.with(Admission.MOVEMENT_VOIDED));
                    voidRestOfMovement(forged);
                }
            });
        }
    }

    private static boolean isFinishedSuspect(Fact fact, List<PaymentTask> tasks) {
        List<PaymentTask> own = tasks.stream()
                .filter(task -> task.event().id().equals(fact.eventId()))
                .toList();
        return !own.isEmpty()
                && fact.source() == Fact.Source.WEBHOOK
                && own.stream().allMatch(task -> task.isSuspect() && !task.isOpen());
    }

    /** The void of an adjustment says nothing of the provider's movement, unless the two had already counted as one. */
    private boolean isVoidedAlone(Fact voided) {
        if (!voided.isAdjustment()) {
            return false;
        }
        boolean hasCounted = stored.stream()
                .anyMatch(old -> old.eventId().equals(voided.eventId())
                        && old.admission().state() == State.ADMITTED);
        return stored.stream()
                .filter(other -> !other.isAdjustment() && voided.isSameMovement(other))
                .noneMatch(other -> (hasCounted && other.admission().state() == State.ADMITTED)
                        || other.admission().carrierEvent().equals(voided.eventId()));
    }

    private void voidRestOfMovement(Fact voided) {
        if (isVoidedAlone(voided)) {
            return;
        }
        all().stream()
                .filter(other -> !other.isVoided() && voided.isSameMovement(other))
                .forEach(other -> put(other.with(new Admission(State.VOIDED, voided.eventId()))));
    }

    /** Admits the event and those that were voided with it, and returns their ids. */
    private List<String> restore(Fact named) {
        String voided = find(named.admission().carrierEvent())
                .filter(Fact::isVoided)
                .orElse(named)
                .eventId();
        List<Fact> restored = all().stream()
                .filter(fact -> fact.isVoided()
                        && (fact.eventId().equals(voided)
                                || fact.admission().carrierEvent().equals(voided)))
                .toList();
        restored.forEach(fact -> put(fact.with(Admission.ADMITTED)));
        return restored.stream().map(Fact::eventId).toList();
    }

    /** Whether the event was voided as part of its movement, rather than rejected alone. */
    boolean isMovementVoided(Fact fact) {
        return fact.admission().coversMovement()
                || (fact.isVoided()
                        && find(fact.admission().carrierEvent())
                                .filter(other -> other.admission().coversMovement())
                                .isPresent());
    }

    /** Fixes the amount of an entry's effect at what was delivered. */
    void keepAmount(Entry entry) {
        for (Fact fact : all()) {
            if (fact.reports(entry.effect())) {
                put(fact.with(fact.report().orElseThrow().deliveredAs(entry.amount())));
            }
        }
    }

    private void put(Fact fact) {
        facts.put(fact.eventId(), fact);
    }

    /** Ties an undelivered sibling to its carrier, if it only repeats the carrier's amount. */
    public void follow(String eventId, String carrierEvent) {
        Fact sibling = Objects.requireNonNull(facts.get(eventId));
        Fact carrier = facts.get(carrierEvent);
        if (carrier != null
                && !eventId.equals(carrierEvent)
                && sibling.report()
                        .flatMap(Report::amount)
                        .equals(carrier.report().flatMap(Report::amount))
                && !sibling.isVoided()
                && carrier.admission().state() == State.ADMITTED) {
            facts.put(eventId, sibling.with(new Admission(sibling.admission().state(), carrierEvent)));
        }
    }

    void assign(PaymentTask task) {
        assignment(task).ifPresent(this::put);
    }

    private static Optional<Fact> assignment(PaymentTask task) {
        PaymentInfo.Ledger ledger = task.info().ledger();
        if (ledger.assignedOrder().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Fact(
                Fact.ASSIGNMENT_PREFIX + task.id(),
                task.event().account(),
                List.of(task.fact().paymentKey()),
                Optional.empty(),
                new OrderReference(ledger.assignedOrder(), OrderReference.Tier.OPERATOR, PaymentFacts.FIRST_RANK),
                Instant.ofEpochMilli(ledger.assignedAtMillis()),
                PaymentFacts.Mode.UNKNOWN,
                Fact.Source.OPERATOR,
                Admission.ADMITTED,
                Announcement.NOTHING));
    }

    /**
     * Gives an event the order that it was booked on by hand. The provider's reference for the payment outranks that.
     */
    private static Optional<Fact> handOrder(PaymentTask task) {
        boolean isModification = task.fact().reference().tier() == OrderReference.Tier.MODIFICATION;
        OrderReference.Tier tier = isModification ? OrderReference.Tier.MODIFICATION : OrderReference.Tier.CAPTURE;
        return Optional.of(task.info().ledger().byHand().order())
                .filter(order -> !order.isEmpty())
                .map(order -> new Fact(
                        Fact.BY_HAND_PREFIX + task.event().id(),
                        task.event().account(),
                        task.fact().keys(),
                        Optional.empty(),
                        new OrderReference(order, tier, PaymentFacts.PROVISIONAL_RANK - 1),
                        task.event().time(),
                        PaymentFacts.Mode.UNKNOWN,
                        Fact.Source.RECOVERED,
                        Admission.ADMITTED,
                        Announcement.NOTHING));
    }

    /**
     * A direct debit can be collected again under the same id after it failed, so each later event is an effect of its
     * own.
     */
    private Fact withOwnKey(Fact fact) {
        return fact.report()
                .filter(report -> report.basis() == Report.Basis.LATEST_STATE
                        && report.effect().is(EffectKind.PAID)
                        && fact.source() == Fact.Source.WEBHOOK
                        && !report.isFinal()
                        && facts.values().stream()
                                .anyMatch(other -> !other.isOpening() && other.reports(report.effect())))
                .map(report -> fact.with(report.withEffect(new EffectKey(
                        EffectKind.CAPTURED.code(), report.effect().reference() + ":" + fact.eventId()))))
                .orElse(fact);
    }

    /**
     * Takes what the provider's API has supplied: an order that the event lacked, and the amount and ids if it had no
     * amount.
     */
    private static Fact completed(Fact known, PaymentTask task) {
        if (task.progress().trigger() != PaymentTask.Trigger.OWN_ATTEMPT
                || known.report().isEmpty()) {
            return known;
        }
        Report report = known.report().get();
        Fact queried = report.amount().isPresent() ? known : task.fact();
        return new Fact(
                known.eventId(),
                known.account(),
                Stream.concat(
                                queried.ids().stream(),
                                Subscriptions.idsAmong(task.fact().ids()).stream())
                        .distinct()
                        .toList(),
                queried.report().map(supplied -> supplied.withEffect(report.effect())),
                task.booking().order().isEmpty() ? task.fact().reference() : known.reference(),
                known.time(),
                known.mode(),
                known.source(),
                known.admission(),
                known.announcement());
    }

    /** Resolving a task that is not held means "booked by hand", and leaves its event as it is. */
    private static State state(PaymentTask task, State before) {
        boolean wasHeldByEarlierVersion = task.info().booking().isFromEarlierVersion() && before == State.HELD;
        if (task.isRejected() || (wasHeldByEarlierVersion && task.progress().status() == TaskStatus.COMPENSATED)) {
            return State.VOIDED;
        }
        // Reversing what the receiver may have applied means delivering it first, which must wait for the operator.
        return task.isHeld() && !task.progress().isUncertain() ? State.HELD : State.ADMITTED;
    }

    /** Earlier versions did not record whether a cancelled task had been held, so it may be a rejected one. */
    private static boolean wasCancelledUntried(PaymentTask task) {
        return task.info().booking().isFromEarlierVersion()
                && !task.info().route().isIgnored()
                && task.progress().status() == TaskStatus.COMPENSATED
                && task.progress().epoch() == 0;
    }
}
