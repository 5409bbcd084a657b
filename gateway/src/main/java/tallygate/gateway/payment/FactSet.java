package tallygate.gateway.payment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tallygate.callback.EffectKind;
import tallygate.callback.PaymentFacts;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Fact.Admission;
import tallygate.gateway.ledger.Fact.Admission.State;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.TaskStatus;

/** A payment's facts, brought up to date with its tasks. An event counts once, however many routes have a task for it. */
final class FactSet {
    private final Map<String, Fact> facts = new LinkedHashMap<>();

    FactSet(List<Fact> stored) {
        stored.forEach(fact -> facts.put(fact.eventId(), fact));
    }

    List<Fact> all() {
        return new ArrayList<>(facts.values());
    }

    Optional<Fact> find(String eventId) {
        return Optional.ofNullable(facts.get(eventId));
    }

    void update(PaymentTask task) {
        assignment(task).ifPresent(assigned -> facts.put(assigned.eventId(), assigned));
        if (task.info().has(Flag.FOLLOW_UP)) {
            return;
        }
        Fact known = facts.get(task.event().id());
        Fact fact = known == null ? withOwnKey(task.fact()) : completed(known, task);
        // Whether an event counts is decided on its main route, unless an operator voids it.
        if (known == null
                || !task.info().has(Flag.ADDITIONAL_ROUTE)
                || task.info().has(Flag.VOIDED)) {
            Admission before = fact.admission();
            fact = fact.with(new Admission(state(task, before.state()), before.carrierEvent()));
        }
        facts.put(fact.eventId(), fact);
    }

    /** Ties an undelivered sibling to its carrier, if it only repeats the carrier's amount. */
    void follow(String eventId, String carrierEvent) {
        Fact sibling = Objects.requireNonNull(facts.get(eventId));
        Fact carrier = facts.get(carrierEvent);
        if (carrier != null
                && !eventId.equals(carrierEvent)
                && sibling.report()
                        .flatMap(Report::amount)
                        .equals(carrier.report().flatMap(Report::amount))
                && carrier.admission().state() == State.ADMITTED) {
            facts.put(eventId, sibling.with(new Admission(sibling.admission().state(), carrierEvent)));
        }
    }

    private static Optional<Fact> assignment(PaymentTask task) {
        PaymentInfo.Ledger ledger = task.info().ledger();
        if (ledger.assignedOrder().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Fact(
                "#assignment:" + task.id(),
                task.event().account(),
                List.of(task.fact().paymentKey()),
                Optional.empty(),
                new OrderReference(ledger.assignedOrder(), OrderReference.Tier.OPERATOR, PaymentFacts.FIRST_RANK),
                Instant.ofEpochMilli(ledger.assignedAtMillis()),
                PaymentFacts.Mode.UNKNOWN,
                Fact.Source.OPERATOR,
                Admission.ADMITTED));
    }

    /** A direct debit can be collected again under the same id after it failed, so each later event is an effect of its own. */
    private Fact withOwnKey(Fact fact) {
        return fact.report()
                .filter(report -> report.basis() == Report.Basis.LATEST_STATE
                        && report.effect().is(EffectKind.PAID)
                        && fact.source() == Fact.Source.WEBHOOK
                        && !report.isFinal()
                        && facts.values().stream().anyMatch(other -> other.reports(report.effect())))
                .map(report -> fact.with(report.withEffect(new EffectKey(
                        EffectKind.CAPTURED.code(), report.effect().reference() + ":" + fact.eventId()))))
                .orElse(fact);
    }

    /** Takes what the provider's API has supplied: an order that the event lacked, and the amount and ids if it had no amount. */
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
                queried.ids(),
                queried.report().map(supplied -> supplied.withEffect(report.effect())),
                task.booking().order().isEmpty() ? task.fact().reference() : known.reference(),
                known.time(),
                known.mode(),
                known.source(),
                known.admission());
    }

    private static State state(PaymentTask task, State before) {
        PaymentInfo info = task.info();
        PaymentTask.Progress progress = task.progress();
        // Resolving a failed delivery means "booked by hand". Cancelling a held or untried task means "not genuine".
        boolean isRejected = progress.status() == TaskStatus.COMPENSATED
                && (info.has(Flag.AWAITS_BOOKING)
                        || before == State.HELD
                        || (!info.has(Flag.IGNORED)
                                && progress.attempts() == 0
                                && (info.has(Flag.LEDGER) || progress.epoch() == 0)));
        if (before == State.VOIDED || info.has(Flag.VOIDED) || isRejected) {
            return State.VOIDED;
        }
        // Reversing what the receiver may have applied means delivering it first, which must wait for the operator.
        return task.isHeld() && !progress.isUncertain() ? State.HELD : State.ADMITTED;
    }
}
