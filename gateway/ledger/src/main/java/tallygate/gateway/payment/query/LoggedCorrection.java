package tallygate.gateway.payment.query;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.ledger.Entry;
import tallygate.gateway.ledger.Fact;
import tallygate.gateway.payment.LogRecord;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;

/**
 * One line of an order's history of corrections, such as a move or a void, for display. {@link #between} derives it
 * from the states of a payment before and after one record of its log.
 *
 * @param order the one that an operator has chosen; empty unless it is a move
 * @param entries the entries that the correction has added, or given their order
 * @param tasks the tasks under one of which the audit log names the operator
 * @param author empty if the provider has caused it, or the audit log does not say
 */
public record LoggedCorrection(
        Instant time, Kind kind, String order, List<Entry> entries, List<TaskId> tasks, Optional<Author> author) {
    public enum Kind {
        MOVED,
        VOIDED,
        REJECTED,
        RESTORED,
        BOOKED_BY_HAND,
        /** A later event, or an answer about a hand booking, has changed an amount or an order. */
        FOLLOWED,
        /** The log cannot be read to its end. */
        MISSING
    }

    public static final LoggedCorrection MISSING =
            new LoggedCorrection(Instant.MAX, Kind.MISSING, "", List.of(), List.of(), Optional.empty());

    /** @param approver empty if no second user was needed */
    public record Author(String name, String approver, Sentence reason) {}

    /** The corrections that lie between two states of a payment. */
    public static List<LoggedCorrection> between(Instant time, Payment before, Payment after) {
        Payment changes = LogRecord.between(before, after).changes();
        List<Entry> entries = changes.entries().stream()
                .filter(entry -> entry.amount().minor() != 0)
                .toList();
        List<LoggedCorrection> found = new ArrayList<>();
        for (Fact fact : changes.facts()) {
            boolean wasVoided =
                    before.facts().stream().anyMatch(old -> old.eventId().equals(fact.eventId()) && old.isVoided());
            List<TaskId> tasks = after.members().stream()
                    .filter(member -> fact.source() == Fact.Source.OPERATOR
                            ? fact.eventId().equals(Fact.ASSIGNMENT_PREFIX + member.task())
                            : changes.facts().stream()
                                    .anyMatch(other -> other.eventId().equals(member.eventId())))
                    .map(Payment.Member::task)
                    .toList();
            bookedByHand(fact, before, after, entries).ifPresent(found::add);
            kind(fact, wasVoided)
                    .filter(kind -> found.stream().noneMatch(earlier -> earlier.kind() == kind))
                    .ifPresent(kind -> found.add(new LoggedCorrection(
                            time,
                            kind,
                            kind == Kind.MOVED ? fact.reference().order() : "",
                            entries,
                            tasks,
                            Optional.empty())));
        }
        return found.isEmpty() && entries.stream().anyMatch(Entry::isCorrection)
                ? List.of(new LoggedCorrection(time, Kind.FOLLOWED, "", entries, List.of(), Optional.empty()))
                : found;
    }

    /** Has the time of its task, because an upgrade logs an earlier adjustment long after it was made. */
    private static Optional<LoggedCorrection> bookedByHand(
            Fact fact, Payment before, Payment after, List<Entry> entries) {
        List<Entry> own =
                entries.stream().filter(entry -> fact.reports(entry.effect())).toList();
        List<TaskId> tasks = after.members().stream()
                .filter(member -> member.eventId().equals(fact.eventId()))
                .map(Payment.Member::task)
                .toList();
        boolean isNew = before.facts().stream()
                .noneMatch(old ->
                        old.eventId().equals(fact.eventId()) && old.admission().state() != Fact.Admission.State.HELD);
        return fact.isAdjustment() && isNew && !own.isEmpty() && !tasks.isEmpty()
                ? Optional.of(new LoggedCorrection(
                        TaskIds.instantOf(tasks.getFirst()), Kind.BOOKED_BY_HAND, "", own, tasks, Optional.empty()))
                : Optional.empty();
    }

    /** Empty also for an event that only shares the void of another. */
    private static Optional<Kind> kind(Fact fact, boolean wasVoided) {
        if (fact.source() == Fact.Source.OPERATOR) {
            return Optional.of(Kind.MOVED);
        }
        if (fact.isVoided() == wasVoided
                || (fact.isVoided() && !fact.admission().carrierEvent().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(wasVoided ? Kind.RESTORED : fact.admission().coversMovement() ? Kind.VOIDED : Kind.REJECTED);
    }

    public LoggedCorrection with(Optional<Author> found) {
        return new LoggedCorrection(time, kind, order, entries, tasks, found);
    }

    public boolean isKnown() {
        return kind != Kind.MISSING;
    }

    public boolean concerns(String other) {
        return order.equals(other)
                || entries.stream().anyMatch(entry -> entry.order().equals(other));
    }
}
