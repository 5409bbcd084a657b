package tallygate.gateway.payment.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.gateway.ledger.Balance;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.ledger.Position;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.payment.check.PaymentRebuilder.Refusal;
import tallygate.gateway.payment.query.StoredEntry;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;
import tallygate.gateway.task.TaskStatus;

/**
 * Chooses the entries of a damaged payment for {@link PaymentRebuilder}, where no log has them. An entry is stored in
 * up to three places: the payment's <em>record</em> in table {@code payment}, a <em>row</em> of {@code ledger_entry},
 * and the task that carries it. Record and row each offer a version, and the tasks decide between them. Example: the
 * record says 50.00, the row 5.00 and the carrier 50.00, so the record's version is taken. If the evidence does not
 * decide, a {@code Refusal} ends the rebuild.
 */
final class EntryEvidence {
    /** An event that names no time is dated by its node's clock in memory, and by the database's in its row. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    private final Payment record;
    private final List<StoredEntry> rows;
    private final List<PaymentTask> tasks;
    private final long expiredThrough;

    /** @param expiredThrough retention has deleted no task with a higher id */
    EntryEvidence(Payment record, List<StoredEntry> rows, List<PaymentTask> tasks, long expiredThrough) {
        this.record = record;
        this.rows = rows;
        this.tasks = tasks;
        this.expiredThrough = expiredThrough;
    }

    long expiredThrough() {
        return expiredThrough;
    }

    /** @param balance that of the payment's events, which dates an entry that only its task still has */
    List<Entry> entries(Balance balance) throws Refusal {
        Set<EffectKey> keys = new LinkedHashSet<>();
        record.entries().forEach(entry -> keys.add(entry.key()));
        tasks.stream()
                .filter(task -> task.info().booking().hasFinalAmount())
                .flatMap(task -> task.carriedKey().stream())
                .forEach(keys::add);
        for (StoredEntry row : rows) {
            if (isGenuine(row)) {
                keys.add(row.key());
            }
        }
        List<Entry> entries = new ArrayList<>();
        for (EffectKey key : keys) {
            entries.add(choose(key, balance));
        }
        return entries;
    }

    /** False for a row that was copied or invented: the task that it names delivers another entry. */
    private boolean isGenuine(StoredEntry row) throws Refusal {
        boolean isListed = row.task() != 0 && record.taskIds().contains(new TaskId(row.task()));
        if (isListed || tasks.stream().anyMatch(task -> task.id().value() == row.task())) {
            return tasks.stream().anyMatch(task -> task.carriedKey().equals(Optional.of(row.key())));
        }
        if (row.task() == 0) {
            return !reporters(row.effect()).isEmpty() || TaskIds.firstOf(row.time()) <= expiredThrough;
        }
        if (row.task() > expiredThrough && carriers(row.key()).isEmpty()) {
            throw new Refusal("rebuild.task-lost", row.effectKey(), Long.toString(row.task()));
        }
        return true;
    }

    /** Of the versions that all carriers confirm, takes the one that agrees best with the events' tasks. */
    private Entry choose(EffectKey key, Balance balance) throws Refusal {
        List<Entry> recorded = record.entries().stream()
                .filter(entry -> entry.key().equals(key))
                .toList();
        List<Entry> stored = rows.stream()
                .filter(row -> row.key().equals(key))
                .map(EntryEvidence::entryOf)
                .toList();
        List<PaymentTask> carriers = carriers(key);
        List<Entry> offered = new ArrayList<>(stored);
        boolean isSound = PaymentCheck.isSound(record);
        offered.addAll(isSound ? 0 : offered.size(), recorded);
        // A task that neither table agrees with may be what was changed, so it supplies only an entry that both lack.
        boolean isUndisputed = !Collections.disjoint(recorded, stored);
        if (offered.isEmpty()) {
            offered.add(told(key, carriers.getFirst(), balance));
        }
        // The events decide an entry that no task carries, unless the record has had to stand in for some of them.
        boolean hasAllTasks = tasks.stream().map(PaymentTask::id).toList().containsAll(record.taskIds());
        Comparator<Entry> byEvidence = Comparator.comparingLong(this::doubts)
                .thenComparing(entry -> hasAllTasks
                        && balance.positions().stream()
                                .noneMatch(position -> position.effect().equals(entry.effect())
                                        && position.amount().equals(Optional.of(entry.amount()))));
        List<Entry> best = offered.stream()
                .distinct()
                .filter(entry -> isConfirmed(entry, carriers))
                .sorted(byEvidence)
                .toList();
        if (best.isEmpty()) {
            throw new Refusal("rebuild.contradicted", key, carriers.getFirst().id());
        }
        if (carriers.isEmpty()
                && isSound
                && !isUndisputed
                && best.size() > 1
                && byEvidence.compare(best.get(0), best.get(1)) == 0) {
            throw new Refusal("rebuild.undecided", key);
        }
        return best.getFirst();
    }

    /** A carrier that ended undelivered is not told of an order that its entry gets later. */
    private static boolean isConfirmed(Entry entry, List<PaymentTask> carriers) {
        return carriers.stream()
                .allMatch(task -> task.progress().status() == TaskStatus.COMPENSATED
                        ? DeliveryCheck.delta(task) == entry.amount().minor()
                        : DeliveryCheck.delivers(task, entry));
    }

    /** How many of the entry's values no task of its effect has. */
    private long doubts(Entry entry) {
        List<PaymentTask> reporters = reporters(entry.effect());
        return Stream.<Predicate<PaymentTask>>of(
                        task -> task.event().account().equals(entry.account()),
                        task -> task.booking().order().equals(entry.order()),
                        task -> task.booking().amountMinor().orElse(0)
                                == Math.abs(entry.amount().minor()),
                        task -> task.fact().keys().contains(entry.paymentId()),
                        task -> task.info().event().isTest() == entry.isTest(),
                        task -> Duration.between(task.event().time(), entry.time())
                                        .abs()
                                        .compareTo(CLOCK_TOLERANCE)
                                < 0)
                .filter(agrees -> reporters.stream().noneMatch(agrees))
                .count();
    }

    List<PaymentTask> carriers(EffectKey key) {
        return tasks.stream()
                .filter(task -> task.info().booking().hasFinalAmount()
                        && task.carriedKey().equals(Optional.of(key)))
                .toList();
    }

    private List<PaymentTask> reporters(EffectKey effect) {
        return tasks.stream().filter(task -> task.fact().reports(effect)).toList();
    }

    private static Entry entryOf(StoredEntry row) {
        return new Entry(
                row.account(),
                row.key(),
                row.key(),
                row.amount(),
                row.order(),
                row.paymentId(),
                row.time(),
                "",
                row.isTest(),
                row.isUnverified());
    }

    /** The entry as its carrier told it to the receiver. */
    private static Entry told(EffectKey key, PaymentTask carrier, Balance balance) {
        Optional<Position> position = balance.positions().stream()
                .filter(found -> found.effect().equals(key))
                .findFirst();
        return new Entry(
                carrier.event().account(),
                key,
                key,
                new Money(DeliveryCheck.delta(carrier), carrier.booking().currency()),
                carrier.booking().order(),
                position.map(Position::paymentKey)
                        .filter(id -> !id.startsWith("#"))
                        .orElse(carrier.info().paymentId()),
                position.map(Position::source).orElse(carrier.fact()).time(),
                "",
                balance.isTest() || carrier.info().event().isTest(),
                false);
    }
}
