package tallygate.gateway.payment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.Conflict;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Position;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.Payment.Member;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentInfo.Flag;
import tallygate.gateway.task.TaskId;

/** Books tasks into one payment, without I/O: updates its facts, enters the balance and plans each route's deliveries. */
public final class BookingPlanner {
    /** Bounds the size of a stored payment and the time that it takes to book. */
    public static final int TASKS_MAX = 5_000;

    private final Payment before;
    private final Balance balanceBefore;
    private final List<PaymentTask> tasks;
    private final BookingContext context;
    private final Supplier<TaskId> newIds;
    private final FactSet facts;
    private final Map<TaskId, Member> members = new LinkedHashMap<>();
    private final Map<String, Map<EffectKey, Optional<TaskId>>> carriers = new LinkedHashMap<>();
    private final Balance balance;
    private final List<Entry> entries;
    private final Map<EffectKey, Entry> standing;
    private final List<FollowUp> followUps = new ArrayList<>();
    private final List<DiscrepancyFinding> findings = new ArrayList<>();

    /**
     * @param tasks the new or changed tasks; with all others of the payment if {@link #needsAllTasks} says so
     * @throws IllegalArgumentException if the payment has too many tasks
     */
    public BookingPlanner(Payment before, List<PaymentTask> tasks, BookingContext context, Supplier<TaskId> newIds) {
        this.before = before;
        this.balanceBefore = before.facts().isEmpty() ? Balance.EMPTY : Balance.of(before.facts());
        this.tasks = new ArrayList<>(tasks);
        this.tasks.sort(Comparator.comparingLong(task -> task.id().value()));
        this.context = context;
        this.newIds = newIds;
        this.facts = new FactSet(before.facts());
        before.members().forEach(member -> members.put(member.task(), member));
        before.carriers().forEach(carrier -> carriersOf(carrier.scope()).put(carrier.key(), carrier.task()));
        this.tasks.forEach(this::admit);
        if (members.size() > TASKS_MAX) {
            throw new IllegalArgumentException("more than " + TASKS_MAX + " tasks belong to one payment");
        }
        this.balance = Balance.of(facts.all());
        this.entries = EntryRules.enter(balance, before.entries());
        this.standing = EntryRules.standing(entries);
    }

    private Map<EffectKey, Optional<TaskId>> carriersOf(String scope) {
        return carriers.computeIfAbsent(scope, _ -> new LinkedHashMap<>());
    }

    private void admit(PaymentTask task) {
        facts.update(task);
        var member = new Member(
                task.id(), task.scope(), task.event().route(), task.event().id());
        String key = task.booking().effectKey();
        // An earlier version has already chosen the carrier of its own tasks.
        if (members.putIfAbsent(task.id(), member) == null && !key.isEmpty()) {
            carriersOf(task.scope()).putIfAbsent(EffectKey.parse(EffectKeys.effect(key)), Optional.of(task.id()));
        }
    }

    /** False if the tasks only add to the payment, which is the usual case, so that its stored tasks need not be read. */
    public boolean needsAllTasks() {
        if (members.size() == tasks.size()) {
            return false;
        }
        for (Fact old : before.facts()) {
            String order = balance.orders().get(old.eventId());
            if (order == null || !order.equals(balanceBefore.orders().get(old.eventId()))) {
                return true;
            }
        }
        return entries.subList(before.entries().size(), entries.size()).stream()
                .anyMatch(entry -> before.facts().stream().anyMatch(old -> old.reports(entry.effect())));
    }

    public BookingResult plan() {
        Map<String, Member> routes = new LinkedHashMap<>();
        members.values().forEach(member -> routes.put(member.scope(), member));
        List<TaskChange> changes = new ArrayList<>(tasks.size());
        for (Member route : routes.values()) {
            List<TaskDraft> drafts = new ArrayList<>();
            for (PaymentTask task : tasks) {
                if (task.scope().equals(route.scope())) {
                    drafts.add(new TaskDraft(task, facts.find(task.event().id()).orElse(task.fact())));
                }
            }
            BookingContext.Route settings = context.route(route.route());
            new RoutePlanner(this, route, settings, drafts, carriersOf(route.scope())).plan();
            for (TaskDraft draft : drafts) {
                reportIfUnbooked(draft, settings);
                reportWithdrawnSiblings(draft);
                draft.change().ifPresent(changes::add);
            }
        }
        List<Carrier> all = new ArrayList<>();
        carriers.forEach((scope, own) -> own.forEach((key, task) -> all.add(new Carrier(scope, key, task))));
        if (hasNews()) {
            findings.addAll(missingFrom(balanceBefore, balance));
        }
        return new BookingResult(
                new Payment(facts.all(), entries, List.copyOf(members.values()), all),
                changes,
                followUps,
                findings,
                missingFrom(balance, balanceBefore));
    }

    /** The conflicts of one balance that the other does not have. */
    private List<DiscrepancyFinding> missingFrom(Balance other, Balance one) {
        List<DiscrepancyFinding> found = new ArrayList<>();
        for (Conflict conflict : one.conflicts()) {
            if (other.conflicts().stream()
                    .noneMatch(known -> known.subject() == conflict.subject()
                            && known.reference().equals(conflict.reference()))) {
                found.add(LedgerFindings.of(conflict, tasks.getLast()));
            }
        }
        return found;
    }

    private void reportIfUnbooked(TaskDraft draft, BookingContext.Route settings) {
        if (!draft.has(Flag.AWAITS_BOOKING) || draft.has(Flag.ADDITIONAL_ROUTE) || !admits(draft)) {
            return;
        }
        // On other routes the carrier asks the provider for the amount first, and reports it if that fails.
        boolean lacksAmount = (draft.has(Flag.IGNORED) || settings.sendsOriginal())
                && balance.positions().stream()
                        .filter(Position::lacksAmount)
                        .anyMatch(position -> draft.fact.reports(position.effect()));
        if (draft.has(Flag.UNBOOKED) || lacksAmount) {
            findings.add(LedgerFindings.unbooked(
                    draft.task,
                    draft.order,
                    lacksAmount
                            ? "they name no readable amount"
                            : "the provider's definition has no rule to book them"));
        }
    }

    /** A voided event takes its suppressed siblings with it, although one of them may be genuine. */
    private void reportWithdrawnSiblings(TaskDraft draft) {
        String event = draft.fact.eventId();
        if (!draft.isVoided()
                || draft.fact
                        .report()
                        .filter(report -> report.effect().sign() != 0 && !standing.containsKey(report.effect()))
                        .isEmpty()
                || before.facts().stream()
                        .anyMatch(old -> old.eventId().equals(event)
                                && old.admission().state() == Fact.Admission.State.VOIDED)) {
            return;
        }
        List<String> siblings = facts.all().stream()
                .filter(fact -> fact.admission().equals(new Fact.Admission(Fact.Admission.State.ADMITTED, event)))
                .map(Fact::eventId)
                .toList();
        if (!siblings.isEmpty()) {
            findings.add(LedgerFindings.withdrawn(draft.task, draft.order, siblings));
        }
    }

    Balance balance() {
        return balance;
    }

    List<Entry> entries() {
        return entries;
    }

    List<Entry> entriesOf(EffectKey effect) {
        return entries.stream().filter(entry -> entry.effect().equals(effect)).toList();
    }

    Entry entry(EffectKey key) {
        return entries.stream()
                .filter(entry -> entry.key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    Optional<Entry> standingEntry(EffectKey effect) {
        return Optional.ofNullable(standing.get(effect));
    }

    boolean isStanding(Entry entry) {
        return entry.equals(standing.get(entry.effect()));
    }

    boolean admits(TaskDraft draft) {
        return balance.admits(draft.fact.eventId());
    }

    /** Whether the route has a task for an admitted event that reports the effect, other than one finished before the upgrade. */
    boolean isReportedTo(String scope, EffectKey effect) {
        return members.values().stream()
                .filter(member -> member.scope().equals(scope) && balance.admits(member.eventId()))
                .flatMap(member -> facts.find(member.eventId()).stream())
                .anyMatch(fact -> fact.reports(effect) && !fact.source().isHistory());
    }

    /** False while the payment consists of tasks that earlier versions have finished. */
    boolean hasNews() {
        return tasks.stream().anyMatch(task -> task.progress().trigger() != Trigger.NONE)
                || facts.all().stream().anyMatch(fact -> !fact.source().isHistory());
    }

    /** An operator may have booked a payment of version 0.1.0 by hand. Only a new report of it, or an assignment, reopens it. */
    boolean mayReopen(TaskDraft draft) {
        if (draft.has(Flag.TRACKED)) {
            return hasNews();
        }
        return facts.all().stream()
                .anyMatch(fact -> fact.source() == Fact.Source.OPERATOR
                        || (!fact.source().isHistory()
                                && fact.reports(
                                        draft.fact.report().orElseThrow().effect())));
    }

    TaskId addFollowUp(FollowUp.Purpose purpose, Entry entry, Member route, @Nullable TaskDraft source) {
        Optional<PaymentTask> reporter = tasks.stream()
                .filter(task -> !task.info().has(Flag.FOLLOW_UP) && task.fact().reports(entry.effect()))
                .findFirst();
        boolean isOriginal = purpose == FollowUp.Purpose.DELIVER && !entry.isCorrection();
        var followUp = new FollowUp(
                newIds.get(),
                purpose,
                entry,
                route,
                reporter.orElse(tasks.getFirst()),
                source != null ? Optional.of(source.task) : reporter.filter(_ -> isOriginal));
        followUps.add(followUp);
        members.put(followUp.id(), new Member(followUp.id(), route.scope(), route.route(), ""));
        return followUp.id();
    }

    /** Notes that a sibling is not delivered, so that it shares its carrier's fate. */
    void suppressed(TaskDraft sibling) {
        if (sibling.task.scope().equals(Payment.MAIN)) {
            sibling.fact
                    .report()
                    .flatMap(report -> standingEntry(report.effect()))
                    .flatMap(entry -> carriersOf(Payment.MAIN).getOrDefault(entry.key(), Optional.empty()))
                    .map(members::get)
                    .ifPresent(carrier -> facts.follow(sibling.fact.eventId(), carrier.eventId()));
        }
    }

    void reportLateOrder(TaskDraft draft) {
        findings.add(LedgerFindings.lateOrder(draft.task, draft.order));
    }
}
