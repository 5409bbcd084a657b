package tallygate.gateway.payment.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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
import tallygate.gateway.ledger.OrderReference;
import tallygate.gateway.ledger.Report;
import tallygate.gateway.ledger.Report.Basis;
import tallygate.gateway.payment.DeliveryDecision;
import tallygate.gateway.payment.LogRecord;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.Payment.Carrier;
import tallygate.gateway.payment.Payment.Member;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.plan.FactSet;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskState;

/**
 * Puts a damaged payment together again, without I/O. It copies all that the payment's log has, and adds the stored
 * events that the log lacks; an ordinary payment has no log, and only those events. It never guesses a decision such as
 * a void or a move, and throws {@link Refusal} if one is not logged. The result calls for no delivery that was made
 * already.
 *
 * <p>For an event outside the log, its task decides. The payment's <em>record</em> in table {@code payment} and the
 * rows of {@code ledger_entry} count where they agree with the tasks, or where retention has deleted those.
 */
public final class PaymentRebuilder {
    /** The evidence disagrees, or does not suffice. */
    public static final class Refusal extends Exception {
        private static final long serialVersionUID = 1;

        public Refusal(String key, Object... arguments) {
            super(Sentence.of(key, arguments).english());
        }
    }

    private final Payment logged;
    private final List<PaymentTask> booked;
    private final Payment record;

    /** The rows of {@code ledger_entry} that the log lacks. */
    private final List<StoredEntry> rows;

    private final List<PaymentTask> tasks;
    private final EntryEvidence evidence;

    /**
     * @param logged what its log adds up to; empty if it has none
     * @param record empty if it is lost or unreadable
     * @param tasks all that still exist, oldest first
     * @param expiredThrough retention has deleted no task with a higher id
     */
    public PaymentRebuilder(
            Payment logged, Payment record, List<StoredEntry> rows, List<PaymentTask> tasks, long expiredThrough) {
        Set<TaskId> inLog = Set.copyOf(logged.taskIds());
        this.logged = logged;
        this.record = inLog.isEmpty() ? record : Payment.EMPTY;
        this.booked = tasks.stream()
                .filter(task ->
                        inLog.contains(task.id()) || record.taskIds().contains(task.id()) || !task.mayBeUnbooked())
                .toList();
        this.tasks = booked.stream().filter(task -> !inLog.contains(task.id())).toList();
        this.rows = rows.stream()
                .filter(row -> !isLogged(row.key()) && (row.task() == 0 || !inLog.contains(new TaskId(row.task()))))
                .toList();
        this.evidence = new EntryEvidence(this.record, this.rows, this.tasks, expiredThrough);
    }

    private boolean isLogged(EffectKey key) {
        return logged.entries().stream().anyMatch(entry -> entry.key().equals(key));
    }

    /** The result can still have {@link Payment#dueEntries}, which booking enters and delivers. */
    public Payment rebuild() throws Refusal {
        if (record.isDecided()
                || rows.stream().anyMatch(row -> !row.corrects().isEmpty())
                || tasks.stream().anyMatch(this::showsDecision)) {
            throw new Refusal("rebuild.decision-unlogged");
        }
        Payment payment =
                logged.members().isEmpty() || !tasks.isEmpty() || !rows.isEmpty() ? withUnloggedEvents() : logged;
        List<Sentence> contradictions = contradictions(payment);
        if (!contradictions.isEmpty()) {
            throw new Refusal("rebuild.still-differs", contradictions.getFirst());
        }
        return payment;
    }

    /**
     * True if the task shows a decision, which forbids a rebuild without its log record. A decision that awaits booking
     * has had no effect yet, and is booked after the rebuild. For a void or a move, only a log shows that it still
     * awaits booking, since their marks stay on the task.
     */
    private boolean showsDecision(PaymentTask task) {
        boolean isBooked = task.progress().trigger() == PaymentTask.Trigger.NONE;
        return (task.hasCorrection() && (isBooked || logged.members().isEmpty()))
                || (DeliveryDecision.of(task, DeliveryDecision.NONE) != DeliveryDecision.NONE && isBooked)
                || task.fact().isAdjustment()
                || !task.info().ledger().byHand().equals(PaymentInfo.ByHand.NONE)
                || task.carriedKey()
                        .filter(key -> EntryRules.correctionNumber(key) > 0)
                        .isPresent();
    }

    private Payment withUnloggedEvents() throws Refusal {
        List<Member> members = members();
        List<Fact> facts = facts(members);
        List<Entry> entries = evidence.entries(Balance.of(facts)).stream()
                .filter(entry -> !isLogged(entry.key()))
                .toList();
        explainEntries(facts, entries);
        Payment rebuilt =
                LogRecord.of(new Payment(facts, entries, members, carriers())).applyTo(logged);
        if (logged.members().isEmpty() && rebuilt.isDecided()) {
            throw new Refusal("rebuild.decision-unlogged");
        }
        // A record that the tasks confirm knows more than they do, such as what a query has added to an event.
        List<Entry> recordedDue = record.dueEntries();
        boolean keepsRecord = members.size() == record.members().size()
                && Set.copyOf(entries).equals(Set.copyOf(record.entries()))
                && rebuilt.dueEntries().containsAll(recordedDue)
                && contradictions(record).isEmpty()
                && (!rebuilt.dueEntries().isEmpty() || facts.stream().noneMatch(this::isRecordedOtherwise));
        Payment payment = keepsRecord ? record : rebuilt;
        for (Entry due : payment.dueEntries()) {
            if (booked.stream().noneMatch(task -> task.fact().reports(due.effect()))
                    && !isLogged(due.effect())
                    && !isDueForBooking()
                    && (tasks.isEmpty() || !recordedDue.contains(due))) {
                throw new Refusal("rebuild.undecided", due.key());
            }
        }
        return payment;
    }

    private List<Member> members() {
        Map<TaskId, Member> listed = new LinkedHashMap<>();
        Stream.concat(logged.members().stream(), record.members().stream())
                .forEach(member -> listed.put(member.task(), member));
        boolean isShared = booked.stream()
                .anyMatch(task ->
                        !task.accounts().contains(booked.getFirst().event().account()));
        tasks.forEach(task -> listed.put(
                task.id(),
                Member.of(
                        task,
                        task.info().event().isFollowUp() ? "" : task.event().id(),
                        isShared)));
        return List.copyOf(listed.values());
    }

    /** True if the record has another amount or order for the event. That matters for an event without an entry. */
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
                booked.stream().collect(Collectors.toMap(PaymentTask::id, task -> task)), Set.of(), Long.MAX_VALUE);
        return PaymentCheck.withoutDueEntries(
                PaymentCheck.differences(payment, StoredEntry.of(payment), found, List.of()));
    }

    private boolean isDueForBooking() {
        return booked.stream().anyMatch(task -> task.progress().trigger() != PaymentTask.Trigger.NONE);
    }

    /** The record supplies only what it had from tasks that are gone. */
    private List<Fact> facts(List<Member> members) {
        Set<String> gone = members.stream()
                .filter(member -> find(member.task()).isEmpty())
                .map(Member::eventId)
                .collect(Collectors.toSet());
        var facts = new FactSet(Stream.concat(
                        logged.facts().stream(), record.facts().stream().filter(fact -> gone.contains(fact.eventId())))
                .toList());
        tasks.forEach(task -> facts.update(task.released(), members));
        facts.doubtTotals(tasks);
        for (PaymentTask task : tasks) {
            boolean wasSuppressed = task.scope().equals(Payment.MAIN) && task.state() == TaskState.SUPPRESSED;
            task.booking()
                    .carrier()
                    .filter(_ -> wasSuppressed)
                    .flatMap(this::find)
                    .ifPresent(carrier ->
                            facts.follow(task.event().id(), carrier.event().id()));
        }
        // A logged void also covers the events that the log lacks.
        facts.correct(List.of());
        return facts.all();
    }

    /** Adds a fact for each entry that the facts do not call for, unless booking is to correct it. */
    private void explainEntries(List<Fact> facts, List<Entry> entries) throws Refusal {
        Balance balance = Balance.of(facts);
        List<Entry> all =
                Stream.concat(logged.entries().stream(), entries.stream()).toList();
        boolean hasExpired = Stream.concat(
                        record.taskIds().stream(),
                        rows.stream().filter(row -> row.task() != 0).map(row -> new TaskId(row.task())))
                .anyMatch(task ->
                        task.value() <= evidence.expiredThrough() && find(task).isEmpty());
        // Neither expired tasks nor those of earlier versions tell all that their entries were based on.
        boolean trustsEntries = (hasExpired
                        || tasks.stream().anyMatch(task -> task.info().booking().isFromEarlierVersion()))
                && !EntryRules.enter(balance, all).equals(all);
        for (Entry entry : entries) {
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
                    && EntryRules.standing(EntryRules.enter(balance, all)).containsValue(entry)) {
                continue;
            }

            if (trustsEntries && (counts || known.isEmpty() || (carriers.isEmpty() && !isDueForBooking()))) {
                facts.add(factOf(entry, known));
            } else if (known.isEmpty()) {
                throw new Refusal("rebuild.undecided", entry.key());
            }
        }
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

    /** The tasks say which keys they carry. An expired carrier is known from the record, a row or a sibling. */
    private List<Carrier> carriers() {
        Map<List<Object>, Carrier> carriers = new LinkedHashMap<>();
        Consumer<Carrier> add = carrier -> {
            if (logged.carrier(carrier.scope(), carrier.key()).isEmpty()) {
                carriers.putIfAbsent(List.of(carrier.scope(), carrier.key()), carrier);
            }
        };
        tasks.forEach(task -> task.carriedKey().ifPresent(key -> add.accept(carrier(task.scope(), key, task.id()))));
        record.carriers().stream()
                .filter(carrier -> carrier.task().flatMap(this::find).isEmpty())
                .forEach(add);
        for (StoredEntry row : rows) {
            if (row.task() != 0
                    && find(new TaskId(row.task())).isEmpty()
                    && !record.taskIds().contains(new TaskId(row.task()))) {
                add.accept(carrier(Payment.MAIN, row.key(), new TaskId(row.task())));
            }
        }
        for (PaymentTask task : tasks) {
            task.booking()
                    .carrier()
                    .filter(id -> find(id).isEmpty())
                    .ifPresent(id -> task.fact()
                            .report()
                            .ifPresent(report -> add.accept(carrier(task.scope(), report.effect(), id))));
        }
        return List.copyOf(carriers.values());
    }

    private static Carrier carrier(String scope, EffectKey key, TaskId task) {
        return new Carrier(scope, key, Optional.of(task), false);
    }

    private Optional<PaymentTask> find(TaskId id) {
        return booked.stream().filter(task -> task.id().equals(id)).findFirst();
    }
}
