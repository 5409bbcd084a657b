package tallygate.gateway.payment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Movement;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.task.TaskId;

/**
 * All that the ledger knows about one payment, stored in one row of table {@code payment}. It holds no personal data
 * and outlives the payment's tasks, which <em>expire</em> when retention deletes them. A <em>scope</em> identifies a
 * route within the payment; see {@link #MAIN}.
 *
 * @param facts what each event says about the money
 * @param members the payment's tasks on all routes
 * @param carriers for each entry and route, the task that delivers it
 * @param baselines what operators were last told that a plugin's shop should show
 * @param logLength the number of records in its log; 0 for an ordinary payment, which has none
 */
public record Payment(
        List<Fact> facts,
        List<Entry> entries,
        List<Member> members,
        List<Carrier> carriers,
        List<Baseline> baselines,
        int logLength) {

    public static final Payment EMPTY = new Payment(List.of(), List.of(), List.of(), List.of());

    /** The scope of an endpoint's main route. An additional route's is {@code @} and its name. */
    public static final String MAIN = "";

    /** The scope of the events that the main route does not select. */
    public static final String IGNORED = "@";

    /**
     * A task of the payment.
     *
     * @param eventId empty for a task that the ledger created
     * @param account empty unless several accounts share the payment, which may each have had the event
     */
    public record Member(
            TaskId task, String scope, String route, String eventId, String account, DeliveryDecision decision) {

        /** @param isShared another account has events of the payment too */
        public static Member of(PaymentTask task, String eventId, boolean isShared) {
            return new Member(
                    task.id(),
                    task.scope(),
                    task.event().route(),
                    eventId,
                    isShared ? task.event().account() : "",
                    DeliveryDecision.NONE);
        }

        public Member with(DeliveryDecision other) {
            return new Member(task, scope, route, eventId, account, other);
        }

        /** Also true of an event that the main route does not select. */
        public boolean isOfMainRoute() {
            return scope.equals(MAIN) || scope.equals(IGNORED);
        }
    }

    /**
     * The task that delivers an entry to one route, or that holds the key of an effect whose amount is not known yet.
     *
     * @param task empty if the entry ended undelivered
     * @param isLeftToOperator the route could not take the entry, and a discrepancy says what to book by hand
     */
    public record Carrier(String scope, EffectKey key, Optional<TaskId> task, boolean isLeftToOperator) {
        /** Whether the receiver has the entry or is going to, from a task or from an operator. */
        public boolean reachesReceiver() {
            return task.isPresent() || isLeftToOperator;
        }
    }

    public Payment(List<Fact> facts, List<Entry> entries, List<Member> members, List<Carrier> carriers) {
        this(facts, entries, members, carriers, List.of(), 0);
    }

    /** For reading only: without the other periods of a subscription than the one that has this id. */
    public Payment periodOf(String id) {
        List<List<Fact>> periods = Subscriptions.periods(facts);
        return periods.size() == 1
                ? this
                : periods.stream()
                        .filter(period ->
                                period.stream().anyMatch(fact -> fact.keys().contains(id)))
                        .findFirst()
                        .map(this::only)
                        .orElse(this);
    }

    /** For reading only: each period of a subscription, or else just this payment. */
    public List<Payment> periods() {
        List<List<Fact>> periods = Subscriptions.periods(facts);
        return periods.size() == 1
                ? List.of(this)
                : periods.stream().map(this::only).toList();
    }

    private Payment only(List<Fact> period) {
        Set<String> events = period.stream().map(Fact::eventId).collect(Collectors.toSet());
        Set<String> keys = period.stream().flatMap(fact -> fact.keys().stream()).collect(Collectors.toSet());
        List<Entry> own = entries.stream()
                .filter(entry -> keys.contains(entry.effect().lookupKey()))
                .toList();
        List<Carrier> carrying = carriers.stream()
                .filter(carrier -> keys.contains(carrier.key().lookupKey())
                        || own.stream().anyMatch(entry -> entry.key().equals(carrier.key())))
                .toList();
        Set<TaskId> tasks =
                carrying.stream().flatMap(carrier -> carrier.task().stream()).collect(Collectors.toSet());
        return new Payment(
                period,
                own,
                members.stream()
                        .filter(member -> events.contains(member.eventId()) || tasks.contains(member.task()))
                        .toList(),
                carrying);
    }

    /** Joins two payments that an event has shown to be one. */
    public Payment merge(Payment other) {
        return new Payment(
                concat(facts, other.facts),
                concat(entries, other.entries),
                concat(members, other.members),
                concat(carriers, other.carriers),
                concat(baselines, other.baselines),
                logLength);
    }

    /**
     * The payment with these new versions of its adjustments' facts. An adjustment that reports nothing any more was
     * replaced by the provider's movement, and its entry is reversed.
     */
    public Payment withAdjustments(List<Fact> changed) {
        Payment payment = this;
        for (Fact fact : changed) {
            for (Fact old : facts) {
                if (old.eventId().equals(fact.eventId())) {
                    payment = payment.replace(old, fact.with(old.admission()));
                }
            }
        }
        return payment;
    }

    /** The receivers keep an adjustment that was replaced, so none gets its reversal. */
    private Payment replace(Fact old, Fact fact) {
        List<Entry> reversed = old.report()
                .filter(_ -> fact.report().isEmpty() && old.admission().state() == Fact.Admission.State.ADMITTED)
                .map(report -> EntryRules.reversed(entries, report.effect()))
                .orElse(entries);
        List<Carrier> all = new ArrayList<>(carriers);
        for (Entry reversal : reversed.subList(entries.size(), reversed.size())) {
            carriers.stream()
                    .filter(carrier -> carrier.key().toString().equals(reversal.reverses()))
                    .forEach(carrier -> all.add(
                            new Carrier(carrier.scope(), reversal.key(), Optional.empty(), carrier.reachesReceiver())));
        }
        return new Payment(
                facts.stream().map(own -> own.equals(old) ? fact : own).toList(),
                reversed,
                members,
                all,
                baselines,
                logLength);
    }

    /** Replaces the baselines that have the route and effect of one of these. */
    public Payment with(List<Baseline> newer) {
        return LogRecord.of(new Payment(List.of(), List.of(), List.of(), List.of(), newer, 0))
                .applyTo(this);
    }

    public Payment withLogLength(int length) {
        return new Payment(facts, entries, members, carriers, baselines, length);
    }

    /** Records the decisions that are stored with these tasks. */
    public Payment withDecisions(Map<TaskId, PaymentTask> tasks) {
        List<Member> decided = members.stream()
                .map(member -> tasks.containsKey(member.task())
                        ? member.with(DeliveryDecision.of(tasks.get(member.task()), member.decision()))
                        : member)
                .toList();
        return new Payment(facts, entries, decided, carriers, baselines, logLength);
    }

    /** Whether anyone has decided anything about it, or the ledger has corrected an entry. Such a payment has a log. */
    public boolean isDecided() {
        return logLength > 0
                || !baselines.isEmpty()
                || facts.stream().anyMatch(Fact::isDecision)
                || entries.stream().anyMatch(Entry::isCorrection)
                || members.stream().anyMatch(member -> member.decision() != DeliveryDecision.NONE)
                || carriers.stream().anyMatch(carrier -> carrier.task().isEmpty());
    }

    /** What the provider has reported of it. */
    public List<Movement> movements() {
        return Movement.of(facts, entries, _ -> false);
    }

    /** The fact of a task's event; empty if the task is not one of the payment's. */
    public Optional<Fact> factOf(long task) {
        return members.stream()
                .filter(member -> member.task().value() == task)
                .flatMap(member -> facts.stream().filter(fact -> fact.eventId().equals(member.eventId())))
                .findFirst();
    }

    /** The account that received the member's event; empty for a task that the ledger created. */
    public Optional<String> accountOf(Member member) {
        return member.account().isEmpty()
                ? factOf(member.task().value()).map(Fact::account)
                : Optional.of(member.account());
    }

    private static <T> List<T> concat(List<T> one, List<T> other) {
        List<T> all = new ArrayList<>(one);
        all.addAll(other);
        return all;
    }

    /** What its facts call for beyond its entries: new ones, and those whose empty order is known by now. */
    public List<Entry> dueEntries() {
        List<Entry> due = new ArrayList<>(EntryRules.enter(Balance.of(facts), entries));
        due.removeAll(entries);
        return due;
    }

    /** Oldest first, including those that have expired. */
    public List<TaskId> taskIds() {
        return members.stream().map(Member::task).toList();
    }

    /** Whether the event is voided or rejected, by itself or with the event that it repeats. */
    public boolean isVoided(String eventId) {
        return isVoided(facts, eventId);
    }

    public static boolean isVoided(List<Fact> facts, String eventId) {
        return facts.stream()
                .filter(fact -> fact.eventId().equals(eventId))
                .anyMatch(fact -> fact.isVoided()
                        || facts.stream()
                                .anyMatch(other -> other.isVoided()
                                        && other.eventId()
                                                .equals(fact.admission().carrierEvent())));
    }

    /** The task that delivers the entry to the main route, or else the ignored task that reported it. */
    public Optional<TaskId> taskOf(Entry entry) {
        return carrier(MAIN, entry.key())
                .or(() -> carrier(IGNORED, entry.key()))
                .flatMap(Carrier::task);
    }

    /** Whether some route has had an entry of the effect, or is going to. */
    public boolean isRouted(EffectKey effect) {
        return !carriersOf(effect).isEmpty();
    }

    /** Those of the effect's entries that reach a receiver. */
    public List<Carrier> carriersOf(EffectKey effect) {
        return carriers.stream()
                .filter(carrier -> !carrier.scope().equals(IGNORED)
                        && carrier.reachesReceiver()
                        && EntryRules.correctedEffect(carrier.key()).equals(effect))
                .toList();
    }

    public Optional<Carrier> carrier(String scope, EffectKey key) {
        return carriers.stream()
                .filter(carrier ->
                        carrier.scope().equals(scope) && carrier.key().equals(key))
                .findFirst();
    }
}
