package tallygate.gateway.payment.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.Conflict;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.Gap;
import tallygate.gateway.ledger.GapRules;
import tallygate.gateway.ledger.Position;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.ledger.Report.Basis;
import tallygate.gateway.ledger.Subscriptions;
import tallygate.gateway.payment.Baseline;
import tallygate.gateway.payment.BookingContext;
import tallygate.gateway.payment.DeliveryDecision;
import tallygate.gateway.payment.FollowUp;
import tallygate.gateway.payment.OpenGap;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.Payment.Member;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.PaymentTask.Trigger;
import tallygate.gateway.payment.ShopComparison;
import tallygate.gateway.payment.TaskChange;
import tallygate.gateway.payment.TaskChange.Action;
import tallygate.gateway.payment.hand.HandPlanner;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.Suspicion;
import tallygate.gateway.task.TaskId;

/**
 * Books tasks into one payment, without I/O. The constructor adds the tasks' facts, applies operators' decisions and
 * works out the new entries. {@link #plan} then has {@link RoutePlanner} choose each route's deliveries, and collects
 * the discrepancies. The package-private methods serve the planners of the routes.
 *
 * <p>An event is <em>admitted</em> if it counts, being neither held nor voided. A <em>standing</em> entry is one that
 * has not been reversed. A <em>gap</em> is money that an event mentions and no entry explains. A <em>scope</em>
 * identifies a route within the payment, and <em>history</em> is what versions without the ledger have finished.
 */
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
    private final Map<String, Map<EffectKey, Carrier>> carriers = new LinkedHashMap<>();
    private final Set<TaskId> newTasks = new HashSet<>();
    private final Map<TaskId, PaymentInfo> carriedAssignments = new HashMap<>();
    private final Balance balance;
    private final List<Entry> entries;
    private final Map<EffectKey, Entry> standing;
    private final Map<String, Gap> gapsBefore;
    private final Map<String, Gap> gaps;
    private final List<FollowUp> followUps = new ArrayList<>();
    private final List<DiscrepancyFinding> findings = new ArrayList<>();
    private final List<Baseline> baselines = new ArrayList<>();
    private final List<DiscrepancyFinding> replacedReports = new ArrayList<>();

    /**
     * @param tasks the new or changed tasks; with all others of the payment if {@link #needsAllTasks} says so
     * @throws IllegalArgumentException if the payment has too many tasks
     */
    public BookingPlanner(Payment before, List<PaymentTask> tasks, BookingContext context, Supplier<TaskId> newIds) {
        this(before, tasks, List.of(), context, newIds);
    }

    /** @param adjustments the facts that answers have changed; see {@link HandPlanner} */
    public BookingPlanner(
            Payment before,
            List<PaymentTask> tasks,
            List<Fact> adjustments,
            BookingContext context,
            Supplier<TaskId> newIds) {
        Payment answered = before.withAdjustments(adjustments);
        this.before = before;
        this.balanceBefore = before.facts().isEmpty() ? Balance.EMPTY : Balance.of(before.facts());
        this.tasks = new ArrayList<>(tasks);
        this.tasks.sort(Comparator.comparingLong(task -> task.id().value()));
        this.context = context;
        this.newIds = newIds;
        this.facts = new FactSet(answered.facts());
        baselines.addAll((before.logLength() == 0 && before.isDecided()
                        ? ShopComparison.withoutUnknowns(before, tasksById())
                        : before)
                .baselines());
        // A task that is still held says so again below, and one that has expired is held no longer.
        before.members()
                .forEach(member -> members.put(
                        member.task(),
                        member.decision() == DeliveryDecision.HELD ? member.with(DeliveryDecision.NONE) : member));
        answered.carriers().forEach(carrier -> carriersOf(carrier.scope()).put(carrier.key(), carrier));
        this.tasks.forEach(task -> members.computeIfPresent(
                task.id(), (_, member) -> member.with(DeliveryDecision.of(task, member.decision()))));
        this.tasks.forEach(this::admit);
        facts.doubtTotals(this.tasks);
        if (members.size() > TASKS_MAX) {
            throw new IllegalArgumentException("more than " + TASKS_MAX + " tasks belong to one payment");
        }
        List<Entry> uncorrected =
                correctsHistory() ? EntryRules.enter(balanceWithoutCaptures(), answered.entries()) : answered.entries();
        facts.correct(this.tasks);
        facts.widenRejections(this.tasks);
        carryAssignments();
        this.balance = Balance.of(facts.all());
        this.entries = EntryRules.enter(balance, withoutEndedAdjustments(uncorrected));
        this.standing = EntryRules.standing(entries);
        this.gapsBefore = GapRules.of(before.facts(), balanceBefore);
        this.gaps = GapRules.of(facts.all(), balance);
    }

    /**
     * Records an assignment on a subscription's later periods as if the operator had made it there too. They then keep
     * their order when the earlier period is assigned again.
     */
    private void carryAssignments() {
        Map<String, Fact> carried = Subscriptions.carriedAssignments(facts.all(), before.entries());
        for (PaymentTask task : tasks) {
            Fact assignment = carried.get(task.event().id());
            if (assignment != null
                    && !task.info().booking().isFromEarlierVersion()
                    && !task.info().event().isFollowUp()) {
                PaymentInfo info = task.info()
                        .withAssignment(
                                assignment.reference().order(),
                                assignment.time().toEpochMilli());
                carriedAssignments.put(task.id(), info);
                facts.assign(task.with(info));
            }
        }
    }

    /** An adjustment's entry ends with it, even if another event takes over its key in the same booking. */
    private List<Entry> withoutEndedAdjustments(List<Entry> stored) {
        List<Entry> remaining = stored;
        for (Position old : balanceBefore.positions()) {
            if (old.source().isAdjustment()
                    && facts.all().stream()
                            .noneMatch(fact -> fact.reports(old.effect())
                                    && balanceBefore.admits(fact.eventId())
                                    && balance.admits(fact.eventId()))) {
                remaining = EntryRules.reversed(remaining, old.effect());
            }
        }
        return remaining;
    }

    private Map<EffectKey, Carrier> carriersOf(String scope) {
        return carriers.computeIfAbsent(scope, _ -> new LinkedHashMap<>());
    }

    private void admit(PaymentTask task) {
        boolean isShared =
                facts.all().stream().anyMatch(fact -> !task.accounts().contains(fact.account()));
        var member = Member.of(task, task.event().id(), isShared);
        boolean isNew =
                members.putIfAbsent(task.id(), member.with(DeliveryDecision.of(task, DeliveryDecision.NONE))) == null;
        facts.update(task, members.values());
        String key = task.booking().effectKey();
        if (isNew) {
            newTasks.add(task.id());
        }
        // An earlier version has already chosen the carrier of its own tasks.
        if (isNew && !key.isEmpty()) {
            EffectKey effect = EffectKey.parse(EffectKeys.effect(key));
            carriersOf(task.scope())
                    .putIfAbsent(effect, new Carrier(task.scope(), effect, Optional.of(task.id()), false));
            keepAmountsBefore(task);
        }
    }

    /**
     * During a rollback, an earlier version replaced a running total with its increase over what the ledger had
     * delivered by then. Those deliveries become as final as that increase.
     */
    private void keepAmountsBefore(PaymentTask task) {
        Optional<Report> total =
                task.fact().report().filter(report -> report.isFinal() && report.basis() == Basis.RUNNING_TOTAL);
        if (total.isEmpty()) {
            return;
        }
        for (Entry entry : EntryRules.standing(before.entries()).values()) {
            if (entry.effect().kindCode().equals(total.get().effect().kindCode())) {
                facts.keepAmount(entry);
            }
        }
    }

    /** What an earlier version delivered must be entered first, or a correction would have nothing to reverse. */
    private boolean correctsHistory() {
        return tasks.stream()
                        .anyMatch(task -> newTasks.contains(task.id())
                                && task.info().booking().isFromEarlierVersion())
                && (tasks.stream().anyMatch(PaymentTask::hasCorrection)
                        || facts.all().stream().anyMatch(Fact::isCorrectingCapture));
    }

    private Balance balanceWithoutCaptures() {
        return Balance.of(
                facts.all().stream().filter(fact -> !fact.isCorrectingCapture()).toList());
    }

    /**
     * True if the caller must read all the payment's tasks and plan again, because the booking may change earlier ones.
     * False in the usual case, in which the given tasks only add to the payment.
     */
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
        return before.isDecided()
                || facts.all().stream().anyMatch(Fact::isDecision)
                || members.values().stream().anyMatch(member -> member.decision() != DeliveryDecision.NONE)
                || balanceBefore.positions().stream()
                        .anyMatch(old -> old.lacksAmount() && old.report().basis() == Basis.RUNNING_TOTAL)
                || tasks.stream().anyMatch(task -> task.progress().suspicion() != Suspicion.NONE)
                || tasks.stream().anyMatch(this::mayReplaceHeldCopy)
                || newGaps().anyMatch(gap -> taskOf(gap).isEmpty())
                || entries.subList(before.entries().size(), entries.size()).stream()
                        .anyMatch(entry -> before.facts().stream().anyMatch(old -> old.reports(entry.effect())));
    }

    /**
     * True if the task is a webhook whose movement was recovered earlier from a statement or query. If that recovered
     * event is held only on an additional route, it has its entry already, so its webhook adds none.
     */
    private boolean mayReplaceHeldCopy(PaymentTask task) {
        return task.info().route().forwardsOriginal()
                && task.info().route().isOnAdditionalRoute()
                && task.fact().report().stream()
                        .anyMatch(report -> before.facts().stream()
                                .anyMatch(
                                        old -> old.source() == Fact.Source.RECOVERED && old.reports(report.effect())));
    }

    public BookingResult plan() {
        Map<String, Member> latestByScope = new LinkedHashMap<>();
        members.values().forEach(member -> latestByScope.put(member.scope(), member));
        List<TaskChange> changes = new ArrayList<>(tasks.size());
        for (Member latest : latestByScope.values()) {
            RouteTasks route = tasksOf(latest);
            new RoutePlanner(this, route).plan();
            for (TaskDraft draft : route.drafts) {
                reportIfUnbooked(draft, route.settings);
                reportWithdrawnSiblings(draft);
                reportIfLateForVoid(draft);
                reportIfRefundOfVoided(draft);
                draft.showVerdict(facts.isMovementVoided(draft.fact));
                followRenamedRoute(draft);
                draft.change().ifPresent(changes::add);
            }
        }

        if (hasNews()) {
            findings.addAll(missingFrom(balanceBefore, balance));
        }
        return new BookingResult(
                current(),
                changes,
                followUps,
                findings,
                settled(),
                hasNews() ? newGaps().map(this::stored).toList() : List.of(),
                gapsBefore.values().stream()
                        .map(Gap::fact)
                        .filter(fact -> !gaps.containsKey(fact.eventId()))
                        .toList());
    }

    /** The payment with all that has been planned so far. */
    Payment current() {
        List<Carrier> all = new ArrayList<>();
        carriers.values().forEach(own -> all.addAll(own.values()));
        return new Payment(
                facts.all(), entries, List.copyOf(members.values()), all, List.copyOf(baselines), before.logLength());
    }

    /** The findings that no longer hold: conflicts that are gone, amounts that are known by now, and reports about a void that is undone. */
    private List<DiscrepancyFinding> settled() {
        List<DiscrepancyFinding> settled = missingFrom(balance, balanceBefore);
        settled.addAll(replacedReports);
        for (Position old : balanceBefore.positions()) {
            if (old.lacksAmount() && standing.containsKey(old.effect())) {
                carriers.keySet()
                        .forEach(scope -> settled.add(
                                LedgerFindings.amountUnknown(old.source().account() + scope, old.effect())));
            }
        }
        for (Fact old : before.facts()) {
            if (old.isVoided()
                    && balance.admits(old.eventId())
                    && before.facts().stream()
                            .anyMatch(other -> other.admission().carrierEvent().equals(old.eventId()))) {
                settled.add(LedgerFindings.reportedAfterVoid(tasks.getLast(), "", old.eventId()));
            }
            if (old.isVoided() && hasEndedRefundOfVoided(old)) {
                settled.add(LedgerFindings.refundOfVoided(
                        tasks.getLast(), "", old.eventId(), tasks.getLast().id()));
            }
        }
        return settled;
    }

    /** Whether a voided payment had a refund, and now either counts again or has none left. */
    private boolean hasEndedRefundOfVoided(Fact voided) {
        Map<EffectKey, Entry> earlier = EntryRules.standing(before.entries());
        return before.facts().stream()
                        .anyMatch(other -> collectsFor(voided, other) && takesMoney(other, balanceBefore, earlier))
                && (balance.admits(voided.eventId())
                        || facts.all().stream()
                                .noneMatch(
                                        other -> collectsFor(voided, other) && takesMoney(other, balance, standing)));
    }

    private Stream<Gap> newGaps() {
        return gaps.values().stream()
                .filter(gap -> !gapsBefore.containsKey(gap.fact().eventId()));
    }

    private Optional<PaymentTask> taskOf(Gap gap) {
        return tasks.stream()
                .filter(task -> task.event().id().equals(gap.fact().eventId()))
                .findFirst();
    }

    private OpenGap stored(Gap gap) {
        Fact fact = gap.fact();
        PaymentTask task = taskOf(gap).orElse(tasks.getLast());
        return new OpenGap(
                fact.account(),
                fact.eventId(),
                gap.cause(),
                task.event().endpoint(),
                task.event().type(),
                task.id(),
                balance.orders().getOrDefault(fact.eventId(), ""),
                task.booking().amountMinor(),
                task.booking().currency());
    }

    private RouteTasks tasksOf(Member latest) {
        List<TaskDraft> drafts = new ArrayList<>();
        for (PaymentTask task : tasks) {
            if (task.scope().equals(latest.scope())) {
                drafts.add(new TaskDraft(
                        task,
                        carriedAssignments.getOrDefault(task.id(), task.info()),
                        facts.find(task.event().id()).orElse(task.fact()),
                        past(task),
                        Objects.requireNonNull(members.get(task.id())).decision()));
            }
        }
        PaymentTask last = drafts.isEmpty() ? tasks.getLast() : drafts.getLast().task;
        return new RouteTasks(
                latest, configured(last, latest.route(), latest.scope()), drafts, carriersOf(latest.scope()));
    }

    private Optional<BookingContext.Route> configured(PaymentTask task, String route, String scope) {
        return context.route(task.event(), route, scope.equals(Payment.MAIN) || scope.equals(Payment.IGNORED));
    }

    private TaskDraft.Past past(PaymentTask task) {
        if (newTasks.contains(task.id())) {
            return TaskDraft.Past.UNBOOKED;
        }
        for (Fact old : before.facts()) {
            if (old.eventId().equals(task.event().id())) {
                return switch (old.admission().state()) {
                    case ADMITTED -> TaskDraft.Past.COUNTED;
                    case HELD -> TaskDraft.Past.UNBOOKED;
                    case VOIDED -> TaskDraft.Past.VOIDED;
                };
            }
        }
        return TaskDraft.Past.COUNTED;
    }

    /** A stored task that booking makes due again must not wait under a name that no node knows any more. */
    private void followRenamedRoute(TaskDraft draft) {
        boolean becomesDue =
                draft.action == Action.REOPEN || draft.action == Action.DELIVER || draft.action == Action.WAIT;
        if (becomesDue && draft.task.progress().trigger() != Trigger.BOOKING_LANE) {
            configured(draft.task, draft.route, draft.task.scope()).ifPresent(route -> draft.route = route.name());
        }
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
        // A void has ended the task, so after its undo nothing asks for a missing amount.
        boolean isRestored = draft.info().booking().isRestored() && draft.isCancelled();
        if (!(draft.info().booking().awaitsBooking() || isRestored)
                || draft.info().route().isOnAdditionalRoute()
                || !admits(draft)) {
            return;
        }
        // On other routes the carrier asks the provider for the amount first, and reports it if that fails.
        boolean lacksAmount = (isRestored || draft.info().route().isIgnored() || settings.sendsOriginal())
                && balance.counted().stream()
                        .filter(Position::lacksAmount)
                        .anyMatch(position -> draft.fact.reports(position.effect()));
        if (lacksAmount) {
            findings.add(LedgerFindings.unbooked(draft.task, draft.order));
        }
    }

    /**
     * A rejected event takes its suppressed siblings with it, and a voided adjustment what has confirmed it. Those may
     * be genuine.
     */
    private void reportWithdrawnSiblings(TaskDraft draft) {
        String event = draft.fact.eventId();
        if (!draft.fact.isVoided()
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
        } else if (draft.fact.isAdjustment() && !draft.info().route().isOnAdditionalRoute()) {
            facts.all().stream()
                    .filter(fact -> fact.admission().carrierEvent().equals(event))
                    .limit(1)
                    .forEach(confirming ->
                            findings.add(LedgerFindings.voidedWithProvider(draft.task, confirming.eventId())));
        }
    }

    /**
     * The operator who voided the movement did not know of this event, which may show that the money moved after all.
     */
    private void reportIfLateForVoid(TaskDraft draft) {
        String event = draft.fact.eventId();
        String voided = draft.fact.admission().carrierEvent();
        if (draft.fact.isVoided()
                && !draft.info().route().isOnAdditionalRoute()
                && draft.fact
                        .report()
                        .filter(report -> report.effect().sign() != 0)
                        .isPresent()
                && before.facts().stream().noneMatch(old -> old.eventId().equals(event))
                && before.facts().stream().anyMatch(old -> old.eventId().equals(voided) && old.isVoided())) {
            findings.add(LedgerFindings.reportedAfterVoid(draft.task, draft.order, voided));
        }
    }

    /** Money cannot go back that never came, so either the void or this event is wrong. Either may come first. */
    private void reportIfRefundOfVoided(TaskDraft draft) {
        String event = draft.fact.eventId();
        if (draft.info().route().isOnAdditionalRoute()
                || draft.fact.isAdjustment()
                || draft.fact.source().isHistory()
                || gaps.containsKey(event)
                || !takesMoney(draft.fact, balance, standing)) {
            return;
        }
        facts.all().stream()
                .filter(old -> collectsFor(old, draft.fact) && old.isVoided() && !old.isAdjustment())
                .filter(voided -> !balanceBefore.admits(event) || balanceBefore.admits(voided.eventId()))
                .filter(_ -> facts.all().stream()
                        .noneMatch(other -> collectsFor(other, draft.fact) && balance.admits(other.eventId())))
                .findFirst()
                .flatMap(voided -> members.values().stream()
                        .filter(member -> member.eventId().equals(voided.eventId()))
                        .findFirst())
                .ifPresent(voided -> findings.add(
                        LedgerFindings.refundOfVoided(draft.task, draft.order, voided.eventId(), voided.task())));
    }

    private static boolean takesMoney(Fact fact, Balance balance, Map<EffectKey, Entry> standing) {
        return balance.admits(fact.eventId())
                && fact.report()
                        .map(report -> standing.get(report.effect()))
                        .filter(entry -> entry.amount().minor() < 0)
                        .isPresent();
    }

    private static boolean collectsFor(Fact payment, Fact refund) {
        return payment.report().filter(report -> report.effect().collects()).isPresent()
                && (refund.ids().isEmpty()
                        || !Collections.disjoint(payment.keys(), refund.ids().subList(0, 1)));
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

    boolean isNew(Entry entry) {
        return before.entries().stream().noneMatch(old -> old.key().equals(entry.key()));
    }

    boolean isStanding(Entry entry) {
        return entry.equals(standing.get(entry.effect()));
    }

    /** Whether an operator has voided the effect, or chosen the order that it stands on. */
    boolean isCorrectedByOperator(EffectKey effect) {
        Entry entry = standing.get(effect);
        return facts.all().stream()
                .anyMatch(fact -> entry == null
                        ? fact.reports(effect) && fact.isVoided()
                        : fact.source() == Fact.Source.OPERATOR
                                && fact.reference().order().equals(entry.order()));
    }

    List<Fact> facts() {
        return facts.all();
    }

    Map<TaskId, PaymentTask> tasksById() {
        Map<TaskId, PaymentTask> byId = new HashMap<>();
        tasks.forEach(task -> byId.put(task.id(), task));
        return byId;
    }

    /** Records which of the route's tasks this booking ends. */
    void recordWithdrawals(RouteTasks route) {
        for (TaskDraft draft : route.drafts) {
            if (draft.action == Action.CANCEL
                    && !draft.info().route().isIgnored()
                    && !draft.info().booking().isFromEarlierVersion()) {
                members.computeIfPresent(
                        draft.task.id(),
                        (_, member) -> member.with(member.decision().withdrawing(draft.task)));
            }
        }
    }

    /** Whether the effect counts through an event that an operator has yet to release or reject. */
    boolean awaitsVerdict(EffectKey effect) {
        return tasks.stream()
                .anyMatch(task -> task.isSuspect()
                        && task.isOpen()
                        && balance.admits(task.event().id())
                        && task.fact().reports(effect));
    }

    /** False for a task that the ledger has created. */
    boolean isEventTask(TaskId task) {
        Member member = members.get(task);
        return member != null && !member.eventId().isEmpty();
    }

    /** Whether the task's route has had another task for its event, which has expired since. */
    boolean repeatsEvent(PaymentTask task) {
        return members.values().stream()
                .anyMatch(member -> member.eventId().equals(task.event().id())
                        && member.scope().equals(task.scope())
                        && !member.task().equals(task.id()));
    }

    boolean isReplacedAdjustment(TaskId task) {
        return Optional.ofNullable(members.get(task))
                .flatMap(member -> facts.find(member.eventId()))
                .filter(fact -> fact.isAdjustment() && fact.report().isEmpty())
                .isPresent();
    }

    boolean admits(TaskDraft draft) {
        return balance.admits(draft.fact.eventId());
    }

    /**
     * Whether the route has a task for an admitted event that reports the effect, other than one finished before the
     * upgrade.
     */
    boolean isReportedTo(String scope, EffectKey effect) {
        return members.values().stream()
                .filter(member -> member.scope().equals(scope) && balance.admits(member.eventId()))
                .flatMap(member -> facts.find(member.eventId()).stream())
                .anyMatch(fact -> fact.reports(effect) && !fact.source().isHistory());
    }

    /** False while the payment consists of tasks that earlier versions have finished. */
    boolean hasNews() {
        // A correction that version 0.2.0 has touched may have lost its trigger without being booked.
        return tasks.stream().anyMatch(task -> task.progress().trigger() != Trigger.NONE || task.hasCorrection())
                || facts.all().stream().anyMatch(fact -> !fact.source().isHistory());
    }

    /**
     * An operator may have booked a payment of version 0.1.0 by hand. Only a new report of it, or an assignment,
     * reopens it.
     */
    boolean mayReopen(TaskDraft draft) {
        if (draft.info().event().isTracked()) {
            return hasNews();
        }
        return facts.all().stream()
                .anyMatch(fact -> fact.source() == Fact.Source.OPERATOR
                        || (!fact.source().isHistory()
                                && fact.reports(
                                        draft.fact.report().orElseThrow().effect())));
    }

    /** The route's task of an admitted event that reports the effect. */
    Optional<PaymentTask> reporter(RouteTasks route, EffectKey effect) {
        return route.drafts.stream()
                .filter(draft -> admits(draft) && draft.fact.reports(effect))
                .map(draft -> draft.task)
                .findFirst();
    }

    /** Makes a new task the entry's carrier. */
    void deliver(FollowUp.Purpose purpose, Entry entry, RouteTasks route, @Nullable TaskDraft source) {
        route.setCarrier(entry.key(), addFollowUp(purpose, entry, route, source));
    }

    /**
     * The first entry of an effect that a route gets brings the provider's event.
     *
     * @return empty for what only history has caused: an upgrade delivers nothing by itself
     */
    Optional<TaskId> addFollowUp(FollowUp.Purpose purpose, Entry entry, RouteTasks route, @Nullable TaskDraft source) {
        if (!hasNews()) {
            return Optional.empty();
        }
        Optional<PaymentTask> reporter = reporter(route, entry.effect())
                .or(() -> tasks.stream()
                        .filter(task ->
                                !task.info().event().isFollowUp() && task.fact().reports(entry.effect()))
                        .findFirst());
        boolean isFirst = purpose == FollowUp.Purpose.DELIVER
                && (!entry.isCorrection()
                        || entriesOf(entry.effect()).stream().noneMatch(other -> route.reachesReceiver(other.key())));
        var member = new Member(
                newIds.get(),
                route.scope,
                route.settings.name(),
                "",
                "",
                purpose == FollowUp.Purpose.UNDELIVERED ? DeliveryDecision.UNSENT : DeliveryDecision.NONE);
        followUps.add(new FollowUp(
                member.task(),
                purpose,
                entry,
                member,
                reporter.orElse(tasks.getFirst()),
                source != null ? Optional.of(source.task) : reporter.filter(_ -> isFirst)));
        members.put(member.task(), member);
        return Optional.of(member.task());
    }

    /** Notes that a sibling is not delivered, so that it shares its carrier's fate. */
    void suppressed(TaskDraft sibling, RouteTasks route) {
        if (route.scope.equals(Payment.MAIN)) {
            sibling.fact
                    .report()
                    .flatMap(report -> standingEntry(report.effect()))
                    .flatMap(entry -> route.carrierId(entry.key()))
                    .map(members::get)
                    .ifPresent(carrier -> facts.follow(sibling.fact.eventId(), carrier.eventId()));
        }
    }

    void reportLateOrder(TaskDraft draft) {
        findings.add(LedgerFindings.lateOrder(draft.task, draft.order));
    }

    void reportUndelivered(RouteTasks route, List<Entry> undelivered) {
        if (hasNews()) {
            findings.add(LedgerFindings.undelivered(taskOf(route), route, undelivered));
        }
    }

    void reportStopped(RouteTasks route, Entry entry) {
        findings.add(LedgerFindings.stopped(taskOf(route), route.settings.name(), entry));
    }

    void add(ShopReport report) {
        findings.add(report.finding());
        replacedReports.addAll(report.replaced());
        List<Baseline> all = current().with(report.baselines()).baselines();
        baselines.clear();
        baselines.addAll(all);
    }

    /** The task that a discrepancy about the route names. */
    PaymentTask taskOf(RouteTasks route) {
        return route.drafts.isEmpty() ? tasks.getLast() : route.drafts.getFirst().task;
    }
}
