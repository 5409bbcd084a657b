package tallygate.gateway.payment.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.callback.Announcement;
import tallygate.callback.PaymentFacts;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.EntryRules;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.ledger.HandBooking;
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Position;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.ledger.Report.Basis;
import tallygate.gateway.payment.FollowUp;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.Payment.Member;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.plan.FactSet;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;

/**
 * Puts a damaged payment together again, without I/O. Its tasks decide. The record and the rows of {@code ledger_entry}
 * count where they agree with the tasks, or where those have expired. The result calls for no delivery that was made
 * already.
 */
public final class PaymentRebuilder {

    /** The evidence disagrees, or does not suffice. */
    public static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        public Refusal(String key, Object... arguments) {
            super(Sentence.of(key, arguments).english());
        }
    }

    private final Payment record;
    private final List<StoredEntry> rows;
    private final List<PaymentTask> tasks;
    private final Set<TaskId> withdrawn;
    private final EntryEvidence evidence;
    private List<Entry> entries = List.of();

    /**
     * @param record empty if it is lost or unreadable
     * @param tasks all that still exist, oldest first
     * @param withdrawn the tasks that booking is known to have cancelled, so that no operator has resolved them
     * @param expiredThrough retention has deleted no task with a higher id
     */
    public PaymentRebuilder(
            Payment record,
            List<StoredEntry> rows,
            List<PaymentTask> tasks,
            Set<TaskId> withdrawn,
            long expiredThrough) {
        this.record = record;
        this.rows = rows;
        this.tasks = tasks.stream()
                .filter(task -> record.taskIds().contains(task.id()) || !task.mayBeUnbooked())
                .toList();
        this.withdrawn = withdrawn;
        this.evidence = new EntryEvidence(record, rows, this.tasks, expiredThrough);
    }

    /** The result can still have {@link Payment#dueEntries}, which booking enters and delivers. */
    public Payment rebuild() throws Refusal {
        Map<TaskId, Member> listed = new LinkedHashMap<>();
        record.members().forEach(member -> listed.put(member.task(), member));
        boolean isShared = tasks.stream()
                .anyMatch(task ->
                        !task.accounts().contains(tasks.getFirst().event().account()));
        tasks.stream()
                .sorted(Comparator.comparing(this::isHeldRepetition))
                .forEach(task -> listed.put(task.id(), Member.of(task, eventId(task), isShared)));
        List<Member> members = List.copyOf(listed.values());
        List<Fact> facts = facts(members);
        entries = evidence.entries(Balance.of(facts));
        explainEntries(facts);
        var rebuilt = new Payment(facts, entries, members, carriers(facts));

        // A record that the tasks confirm knows more than they do, such as why a delivery ended.
        List<Entry> recordedDue = record.dueEntries();
        boolean keepsRecord = members.size() == record.members().size()
                && Set.copyOf(entries).equals(Set.copyOf(record.entries()))
                && rebuilt.dueEntries().containsAll(recordedDue)
                && contradictions(record).isEmpty()
                && (!rebuilt.dueEntries().isEmpty() || facts.stream().noneMatch(this::isRecordedOtherwise));
        Payment payment = keepsRecord ? record : rebuilt;
        List<Sentence> contradictions = contradictions(payment);
        if (!contradictions.isEmpty()) {
            throw new Refusal("rebuild.still-differs", contradictions.getFirst());
        }
        for (Entry due : payment.dueEntries()) {
            if (evidence.reporters(due.effect()).isEmpty()
                    && !isDueForBooking()
                    && (tasks.isEmpty() || !recordedDue.contains(due))) {
                throw new Refusal("rebuild.undecided", due.key());
            }
        }
        requireKnownCorrections(payment, recordedDue);
        requireOrdersOfTasks(payment);
        requireProvidersOrders(payment);
        return payment;
    }

    /** An event counts by the task that was booked first. If another account's carries its entry, that was the one. */
    private boolean isHeldRepetition(PaymentTask task) {
        return task.isHeld()
                && tasks.stream()
                        .anyMatch(
                                other -> other.event().id().equals(task.event().id())
                                        && !task.accounts()
                                                .contains(other.event().account())
                                        && other.carriedKey().isPresent());
    }

    /**
     * A move can overwrite the provider's order on the task that a fact is read from. Without that order, later webhooks
     * would be forwarded to a plugin although they name it.
     */
    private void requireProvidersOrders(Payment payment) throws Refusal {
        Balance balance = Balance.of(payment.facts());
        boolean isAssigned = payment.facts().stream().anyMatch(fact -> fact.source() == Fact.Source.OPERATOR);
        boolean knowsNoProvidersOrder = payment.facts().stream()
                .allMatch(fact -> fact.source() == Fact.Source.OPERATOR
                        || fact.reference().order().isEmpty());
        for (PaymentTask task : isAssigned ? tasks : List.<PaymentTask>of()) {
            String named = task.fact().reference().order();
            boolean isLost = payment.factOf(task.id().value())
                    .filter(fact -> fact.reference().order().isEmpty())
                    .isPresent();
            if (task.info().route().forwardsOriginal()
                    && isLost
                    && !named.isEmpty()
                    && !named.equals(balance.orders().get(task.event().id()))) {
                throw new Refusal("rebuild.providers-order-lost", task.event().id(), named);
            }
            if (task.info().route().forwardsOriginal()
                    && isLost
                    && task.info().booking().hasOrderOfPayment()
                    && record.factOf(task.id().value()).isEmpty()
                    && knowsNoProvidersOrder) {
                throw new Refusal(
                        "rebuild.providers-order-unknown", task.event().id());
            }
        }
    }

    /**
     * An entry keeps the order that a voided event gave it. An older copy of the entry lacks it, and booking cannot
     * supply it again. A reversed entry needs it too: the reversal must name the order that a receiver booked.
     */
    private void requireOrdersOfTasks(Payment payment) throws Refusal {
        for (Entry entry : afterBooking(payment)) {
            for (PaymentTask carrier : evidence.carriers(entry.key())) {
                if (entry.order().isEmpty() && !carrier.booking().order().isEmpty()) {
                    throw new Refusal(
                            "rebuild.order-lost",
                            entry.effect(),
                            carrier.booking().order());
                }
            }
        }
    }

    /**
     * A correction that no task carries was left to an operator. Entered again, it could be booked by hand a second
     * time.
     */
    private void requireKnownCorrections(Payment payment, List<Entry> recordedDue) throws Refusal {
        List<Entry> lost = payment.dueEntries().stream()
                .filter(due -> due.isReversal() && !recordedDue.contains(due))
                .toList();
        boolean hasOperatorInput =
                payment.facts().stream().anyMatch(fact -> fact.source() == Fact.Source.OPERATOR || fact.isAdjustment());
        if (!isDueForBooking() && lost.size() > (hasOperatorInput ? 0 : 1)) {
            throw new Refusal("rebuild.correction-lost", lost.getFirst().effect());
        }
    }

    static List<Entry> afterBooking(Payment payment) {
        return EntryRules.enter(Balance.of(payment.facts()), payment.entries());
    }

    /** Version 0.5.0 kept the order of a movement that replaced a hand booking in the record alone. */
    public static void requireOrders(Payment rebuilt, Collection<HandBooking> bookings) throws Refusal {
        Map<EffectKey, Entry> standing = EntryRules.standing(rebuilt.entries());
        for (Position position : Balance.of(rebuilt.facts()).counted()) {
            Entry entry = standing.get(position.effect());
            if (entry != null
                    && !entry.order().equals(position.order())
                    && bookings.stream()
                            .anyMatch(booking -> booking.standsFor(entry.effect())
                                    && booking.account().equals(entry.account()))) {
                throw new Refusal("rebuild.order-lost", entry.effect(), entry.order());
            }
        }
    }

    /** Matters for an event that has no entry yet, such as a held one. */
    private boolean isRecordedOtherwise(Fact fact) {
        return record.facts().stream()
                .filter(recorded -> recorded.eventId().equals(fact.eventId())
                        && !fact.source().isHistory())
                .anyMatch(recorded -> !recorded.report()
                                .flatMap(Report::amount)
                                .equals(fact.report().flatMap(Report::amount))
                        || !List.of("", recorded.reference().order())
                                .contains(fact.reference().order()));
    }

    private List<Sentence> contradictions(Payment payment) {
        var found = new PaymentCheck.Tasks(
                tasks.stream().collect(Collectors.toMap(PaymentTask::id, task -> task)), Set.of(), Long.MAX_VALUE);
        return PaymentCheck.withoutDueEntries(
                PaymentCheck.differences(payment, StoredEntry.of(payment), found, List.of()));
    }

    private boolean isDueForBooking() {
        return tasks.stream().anyMatch(task -> task.progress().trigger() != PaymentTask.Trigger.NONE);
    }

    private static String eventId(PaymentTask task) {
        return task.info().event().isFollowUp() ? "" : task.event().id();
    }

    /** The record supplies only what it had from tasks that are gone. */
    private List<Fact> facts(List<Member> members) {
        Set<String> gone = members.stream()
                .filter(member -> find(member.task()).isEmpty())
                .flatMap(member -> Stream.of(
                        member.eventId(), FactSet.ASSIGNMENT + member.task(), Fact.BY_HAND_PREFIX + member.eventId()))
                .collect(Collectors.toSet());
        var facts = new FactSet(record.facts().stream()
                .filter(fact -> gone.contains(fact.eventId()))
                .toList());
        tasks.forEach(task -> facts.update(task, members));
        facts.doubtTotals(tasks);
        // A move overwrites the order on a task, and then only the record knows which one the provider named.
        for (Fact recorded : record.facts()) {
            if (tasks.stream()
                    .anyMatch(task -> task.event().id().equals(recorded.eventId())
                            && task.info().booking().hasOrderOfPayment())) {
                facts.restoreOrder(recorded);
            }
        }
        for (PaymentTask task : tasks) {
            boolean wasSuppressed = task.scope().equals(Payment.MAIN)
                    && task.progress().status() == TaskStatus.SUCCESS
                    && task.progress().attempts() == 0;
            task.booking()
                    .carrier()
                    .filter(_ -> wasSuppressed)
                    .flatMap(this::find)
                    .filter(carrier -> !wasVoidedAlone(carrier, task))
                    .ifPresent(carrier ->
                            facts.follow(task.event().id(), carrier.event().id(), true));
        }
        facts.correct(tasks);
        return facts.all();
    }

    /**
     * An event that comes during the last attempt at a voided adjustment names it as its carrier, but does not share
     * its void.
     */
    private static boolean wasVoidedAlone(PaymentTask carrier, PaymentTask sibling) {
        return carrier.fact().isAdjustment()
                && carrier.info().booking().isVoided()
                && !sibling.info().booking().isVoided();
    }

    /** Deals with the standing entries that the facts do not call for, unless booking is to correct them. */
    private void explainEntries(List<Fact> facts) throws Refusal {
        Balance balance = Balance.of(facts);
        boolean hasExpired = Stream.concat(
                        record.taskIds().stream(),
                        rows.stream().filter(row -> row.task() != 0).map(row -> new TaskId(row.task())))
                .anyMatch(task ->
                        task.value() <= evidence.expiredThrough() && find(task).isEmpty());
        // Neither expired tasks nor those of earlier versions tell all that their entries were based on.
        boolean trustsEntries = (hasExpired
                        || tasks.stream().anyMatch(task -> task.info().booking().isFromEarlierVersion()))
                && !EntryRules.enter(balance, entries).equals(entries);
        for (Entry entry : EntryRules.standing(entries).values()) {
            Optional<Report> known = facts.stream()
                    .filter(fact -> fact.reports(entry.effect()))
                    .flatMap(fact -> fact.report().stream())
                    .findFirst();
            // A reversal has no amount once its target is voided.
            boolean counts = balance.positions().stream()
                    .anyMatch(position -> position.effect().equals(entry.effect())
                            && (trustsEntries || position.amount().isPresent()));
            List<PaymentTask> carriers = evidence.carriers(entry.key());
            // A partial capture enters nothing itself. With that amount fixed, it would no longer correct its payment.
            if (counts && facts.stream().anyMatch(fact -> fact.reports(entry.effect()) && fact.isCorrectingCapture())) {
                continue;
            }
            // With the corrected payment's amount fixed, a void of the capture would change nothing.
            if (entry.effect().collects()
                    && facts.stream().anyMatch(Fact::isCorrectingCapture)
                    && counts
                    && EntryRules.standing(EntryRules.enter(balance, entries)).containsValue(entry)) {
                continue;
            }
            // An adjustment that a provider's event has replaced reports nothing, and no task has its reversal either.
            boolean wasReversed = carriers.stream().anyMatch(this::showsReversal)
                    || (!carriers.isEmpty()
                            && carriers.stream()
                                    .allMatch(carrier -> carrier.fact().report().isEmpty()));
            if (!counts && wasReversed) {
                entries = EntryRules.reversed(entries, entry.effect());
            } else if (trustsEntries && (counts || known.isEmpty() || (carriers.isEmpty() && !isDueForBooking()))) {
                facts.add(factOf(entry, known));
            } else if (known.isEmpty()) {
                throw new Refusal("rebuild.undecided", entry.key());
            }
        }
    }

    /**
     * A void has stopped the carrier, so no task has that route's reversal. Entered again, it would be delivered, because
     * a stopped carrier looks like a resolved one. What other routes could not take was left to an operator at the time.
     */
    private boolean showsReversal(PaymentTask carrier) {
        return isWithdrawnFollowUp(carrier)
                || (carrier.progress().status() == TaskStatus.COMPENSATED && !isDueForBooking());
    }

    private static Fact factOf(Entry entry, Optional<Report> known) {
        var report = new Report(
                entry.effect(),
                Optional.of(entry.amount().absolute()),
                known.map(Report::basis).orElse(Basis.INCREMENT),
                known.flatMap(Report::reverses),
                known.map(Report::uncapturedMinor).orElse(0L),
                true,
                entry.order());

        return new Fact(
                "#entry:" + entry.key(),
                entry.account(),
                entry.paymentId().isEmpty() ? List.of() : List.of(entry.paymentId()),
                Optional.of(report),
                entry.effect().collects()
                        ? new OrderReference(entry.order(), OrderReference.Tier.DELIVERED, PaymentFacts.FIRST_RANK)
                        : OrderReference.NONE,
                entry.time(),
                entry.isTest() ? PaymentFacts.Mode.TEST : PaymentFacts.Mode.UNKNOWN,
                Fact.Source.HISTORY,
                Fact.Admission.ADMITTED,
                Announcement.NOTHING);
    }

    private List<Carrier> carriers(List<Fact> facts) {
        Map<String, Map<EffectKey, TaskId>> byScope = new TreeMap<>();
        for (PaymentTask task : tasks) {
            Map<EffectKey, TaskId> own = byScope.computeIfAbsent(task.scope(), _ -> new LinkedHashMap<>());
            task.carriedKey().ifPresent(key -> own.put(key, task.id()));
        }
        for (Carrier carrier : record.carriers()) {
            carrier.task()
                    .filter(task -> find(task).isEmpty())
                    .ifPresent(task -> byScope.computeIfAbsent(carrier.scope(), _ -> new LinkedHashMap<>())
                            .putIfAbsent(carrier.key(), task));
        }
        Map<EffectKey, TaskId> main = byScope.computeIfAbsent(Payment.MAIN, _ -> new LinkedHashMap<>());
        for (StoredEntry row : rows) {
            if (row.task() != 0
                    && find(new TaskId(row.task())).isEmpty()
                    && !record.taskIds().contains(new TaskId(row.task()))) {
                main.putIfAbsent(row.key(), new TaskId(row.task()));
            }
        }
        List<Carrier> carriers = new ArrayList<>();
        Set<String> withheld = withheldEvents(facts);
        byScope.forEach((scope, own) -> carriers.addAll(carriers(scope, own, withheld)));
        return carriers;
    }

    /** The events that are held, or rejected while their effect stands. Their tasks tell a route nothing. */
    private Set<String> withheldEvents(List<Fact> facts) {
        Set<EffectKey> standing = EntryRules.standing(entries).keySet();
        return facts.stream()
                .filter(fact -> fact.admission().state() == Fact.Admission.State.HELD
                        || (fact.isVoided() && standing.stream().anyMatch(fact::reports)))
                .map(Fact::eventId)
                .collect(Collectors.toSet());
    }

    /**
     * Where a route has tasks for an effect but none for one of its entries, that entry has expired or was booked by
     * hand.
     */
    private Collection<Carrier> carriers(String scope, Map<EffectKey, TaskId> own, Set<String> withheld) {
        Map<EffectKey, Carrier> carriers = new LinkedHashMap<>();
        own.forEach((key, task) -> carriers.put(key, new Carrier(scope, key, Optional.of(task), false)));
        for (Entry entry : entries) {
            if (scope.equals(Payment.IGNORED) || !hasHeardOf(scope, entry.effect(), own, withheld)) {
                continue;
            }
            Carrier reversed = carriers.get(EffectKey.parse(entry.reverses()));
            if (wasWithdrawn(entry, own)
                    || (reversed != null && !reversed.reachesReceiver() && !own.containsKey(entry.key()))) {
                carriers.put(entry.key(), new Carrier(scope, entry.key(), Optional.empty(), false));
            } else {
                carriers.putIfAbsent(
                        entry.key(),
                        new Carrier(
                                scope,
                                entry.key(),
                                Optional.empty(),
                                entry.amount().minor() != 0));
            }
        }
        return carriers.values();
    }

    private boolean hasHeardOf(String scope, EffectKey effect, Map<EffectKey, TaskId> own, Set<String> withheld) {
        return own.keySet().stream()
                        .anyMatch(key -> EntryRules.correctedEffect(key).equals(effect))
                || tasks.stream()
                        .anyMatch(task -> task.scope().equals(scope)
                                && task.fact().reports(effect)
                                && !withheld.contains(task.event().id()));
    }

    /** An entry was withdrawn if it is reversed, no task has that reversal, and none that ran has the entry. */
    private boolean wasWithdrawn(Entry entry, Map<EffectKey, TaskId> own) {
        TaskId carrier = own.get(entry.key());
        // This holds even if the reversal is lost, and booking enters it again.
        if (carrier != null && find(carrier).filter(this::isWithdrawnFollowUp).isPresent()) {
            return true;
        }
        boolean mayHaveRun = carrier != null
                && find(carrier)
                        .map(task -> task.progress().status() != TaskStatus.COMPENSATED
                                || mayBeBookedByHand(task, entry, own.keySet()))
                        .orElse(true);
        return !mayHaveRun
                && entries.stream()
                        .anyMatch(other ->
                                other.reverses().equals(entry.key().toString()) && !own.containsKey(other.key()));
    }

    /** Booking ends a task of its own only when it reverses that task's entry. */
    private boolean isWithdrawnFollowUp(PaymentTask task) {
        return task.info().event().isFollowUp()
                && !task.progress().isUncertain()
                && (withdrawn.contains(task.id()) || task.event().id().endsWith(FollowUp.UNDELIVERED_SUFFIX));
    }

    /**
     * An ended carrier does not show whether an operator resolved it or a void stopped it. In doubt it counts as
     * resolved, so that a later entry goes to an operator instead of being booked twice. A route that took a correction
     * was not in that state.
     */
    private boolean mayBeBookedByHand(PaymentTask task, Entry entry, Set<EffectKey> carried) {
        return !isStoppedAdjustment(task)
                && task.info().booking().hasFinalAmount()
                && task.booking().order().equals(entry.order())
                && !task.isRejected()
                && !task.info().event().isFollowUp()
                && !task.info().route().isIgnored()
                && !task.info().booking().isFromEarlierVersion()
                && carried.stream()
                        .noneMatch(key -> !key.equals(entry.key())
                                && EntryRules.correctedEffect(key).equals(entry.effect()));
    }

    /**
     * A provider's event stays in doubt: under {@code format: original}, an operator may have been asked to make the shop
     * agree, and must then hear of every later entry.
     */
    private boolean isStoppedAdjustment(PaymentTask task) {
        return task.fact().isAdjustment()
                && withdrawn.contains(task.id())
                && !task.progress().isUncertain();
    }

    private Optional<PaymentTask> find(TaskId id) {
        return tasks.stream().filter(task -> task.id().equals(id)).findFirst();
    }
}
