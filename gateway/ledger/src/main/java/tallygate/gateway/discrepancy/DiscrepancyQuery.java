package tallygate.gateway.discrepancy;

import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;

/**
 * One page of discrepancies, newest first.
 *
 * @param statuses empty for all
 * @param source one provider account
 * @param kind one kind, or one group of kinds
 * @param order one order number
 * @param task one task
 * @param from the first statement day
 * @param through the last statement day
 * @param before only ids below; {@link Long#MAX_VALUE} for the first page
 * @param limit 1 to 1000
 */
public record DiscrepancyQuery(
        Set<DiscrepancyStatus> statuses,
        Optional<String> source,
        Optional<String> kind,
        Optional<String> order,
        Optional<Long> task,
        Optional<LocalDate> from,
        Optional<LocalDate> through,
        long before,
        int limit) {
    public DiscrepancyQuery(
            Set<DiscrepancyStatus> statuses, Optional<String> source, Optional<String> kind, long before, int limit) {
        this(
                statuses,
                source,
                kind,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                before,
                limit);
    }

    public DiscrepancyQuery {
        statuses = Set.copyOf(statuses);
        if (limit < 1 || limit > 1000) {
            throw new IllegalArgumentException("the page size must be 1..1000, was " + limit);
        }
    }

    /** Selects unresolved discrepancies. */
    public static DiscrepancyQuery unsettled(int limit) {
        return new DiscrepancyQuery(
                Set.of(DiscrepancyStatus.OPEN, DiscrepancyStatus.IN_WORK),
                Optional.empty(),
                Optional.empty(),
                Long.MAX_VALUE,
                limit);
    }

    public DiscrepancyQuery ofAccount(String account) {
        return new DiscrepancyQuery(statuses, Optional.of(account), kind, order, task, from, through, before, limit);
    }

    public DiscrepancyQuery ofKind(DiscrepancyKind wanted) {
        return new DiscrepancyQuery(
                statuses, source, Optional.of(wanted.code()), order, task, from, through, before, limit);
    }

    public DiscrepancyQuery ofOrder(String number) {
        return new DiscrepancyQuery(statuses, source, kind, Optional.of(number), task, from, through, before, limit);
    }

    public DiscrepancyQuery ofTask(long id) {
        return new DiscrepancyQuery(statuses, source, kind, order, Optional.of(id), from, through, before, limit);
    }

    public DiscrepancyQuery ofDays(LocalDate first, LocalDate last) {
        return new DiscrepancyQuery(
                statuses, source, kind, order, task, Optional.of(first), Optional.of(last), before, limit);
    }

    /** Another page of the same selection. */
    public DiscrepancyQuery page(long idsBelow, int size) {
        return new DiscrepancyQuery(statuses, source, kind, order, task, from, through, idsBelow, size);
    }
}
