package tallygate.gateway.reconcile;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tallygate.gateway.reconcile.statement.RowKind;

/**
 * What the database holds for one account and statement day, summed for a {@link CompletenessCertificate}.
 *
 * @param tasks the counts of the day's tasks, by endpoint and state
 * @param rows the statement's side: its rows by kind, currency and match result
 * @param listed the ledger's side: what is booked and delivered for those rows, on whichever day it was booked
 * @param files where the rows of each imported file went
 * @param unfinished names of files whose import has not ended
 * @param isCovered a statement shows the whole day
 */
public record DayTotals(
        List<TaskTotal> tasks,
        List<RowTotal> rows,
        List<Booked> listed,
        List<RowAccounting> files,
        List<String> unfinished,
        boolean isCovered) {
    public DayTotals {
        tasks = List.copyOf(tasks);
        rows = List.copyOf(rows);
        listed = List.copyOf(listed);
    }

    /**
     * A group of tasks.
     *
     * @param state done, compensated, failed, parked or open
     * @param isLinked another task carries their effect
     */
    public record TaskTotal(String endpoint, String state, boolean isLinked, boolean isRecovered, long count) {}

    /** A sum of bookings, with the kind of row that lists them. */
    public record Booked(RowKind kind, String currency, long sumMinor) {}

    /** A group of statement rows. */
    public record RowTotal(RowKind kind, String currency, String result, long count, long sumMinor) {
        /** One total per kind, currency and result, in that order. */
        public static List<RowTotal> merged(List<RowTotal> totals) {
            Map<RowTotal, RowTotal> groups = new TreeMap<>(Comparator.comparing(RowTotal::kind)
                    .thenComparing(RowTotal::currency)
                    .thenComparing(RowTotal::result));
            totals.forEach(total -> groups.merge(
                    total,
                    total,
                    (a, b) -> new RowTotal(
                            a.kind(), a.currency(), a.result(), a.count() + b.count(), a.sumMinor() + b.sumMinor())));
            return List.copyOf(groups.values());
        }
    }
}
