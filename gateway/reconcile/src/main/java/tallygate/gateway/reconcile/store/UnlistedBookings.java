package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import tallygate.callback.EffectKind;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.task.TaskId;

/**
 * Finds an account's ledger entries of one day that move money and whose task no statement row is matched with. A
 * reconciliation run lets them wait for later statements, and then reports them as missing at the provider. Each step
 * is a query of bounded size.
 */
final class UnlistedBookings {
    private static final int PAGE = 5_000;

    /**
     * Reads a page of all accounts' entries, so that its cost is bounded, and marks this account's unlisted ones. A
     * payment or refund counts as listed only by a payment or refund row, since a reversal's row names the task of its
     * payment without listing that payment.
     */
    private static final String ENTRIES = """
        SELECT e.occurred_at, e.effect_key, e.corrects, e.overlong,
               e.account = ? AND e.delta_minor <> 0
               AND e.kind IN ('paid', 'captured', 'refunded', 'charged-back', 'payment-reversed', 'refund-reversed', 'chargeback-reversed')
               AND (SELECT 1 FROM statement_row r FORCE INDEX (k_task) WHERE r.task_id = e.task_id
                       AND (r.kind IN ({row.pay}, {row.refund}) OR e.kind NOT IN ('paid', 'captured', 'refunded')) LIMIT 1) IS NULL AS is_candidate
          FROM ledger_entry e FORCE INDEX (PRIMARY)
         WHERE (e.occurred_at > ? OR e.occurred_at = ? AND e.effect_key > ?) AND e.occurred_at < ?
         ORDER BY e.occurred_at, e.effect_key
         LIMIT %d
        """.formatted(PAGE);

    private static final MultiRowSql LISTINGS =
            MultiRowSql.of("SELECT task_id, kind FROM statement_row FORCE INDEX (k_task) WHERE task_id IN ((…))", "?");

    private record Scanned(Instant time, byte[] column, String key, String effect, boolean isCandidate) {}

    private final Transactor transactor;
    private final String source;
    private final StatementFormat.Day day;

    UnlistedBookings(Transactor transactor, String source, StatementFormat.Day day) {
        this.transactor = transactor;
        this.source = source;
        this.day = day;
    }

    void forEach(Consumer<List<LocalPayment>> batches) {
        var last = new Scanned(day.from(), new byte[0], "", "", false);
        for (int read = PAGE; read == PAGE; ) {
            List<Scanned> page = transactor.list(
                    "entries of a day",
                    UnlistedBookings::scanned,
                    ENTRIES,
                    IdColumns.column(source),
                    last.time(),
                    last.time(),
                    last.column(),
                    day.to());
            unlisted(page.stream().filter(Scanned::isCandidate).toList()).stream()
                    .gather(Gatherers.windowFixed(MultiRowSql.MAX))
                    .forEach(batches);
            read = page.size();
            last = page.isEmpty() ? last : page.getLast();
        }
    }

    private static Scanned scanned(Row row) throws SQLException {
        boolean isCandidate = row.getBoolean("is_candidate");
        return new Scanned(
                row.instant("occurred_at"),
                row.getBytes("effect_key"),
                isCandidate ? Bookings.effectOf(row) : "",
                isCandidate ? Bookings.correctedEffectOf(row) : "",
                isCandidate);
    }

    /**
     * Checks the candidates against their whole payments, which drops voided and ignored movements, and against the
     * rows of the task by which each movement is known now.
     */
    private List<LocalPayment> unlisted(List<Scanned> entries) {
        Set<String> keys = entries.stream().map(Scanned::key).collect(Collectors.toSet());
        return transactor.read("unlisted bookings", session -> {
            Map<TaskId, LocalPayment> found = new HashMap<>();
            for (Bookings.Booking booking : new Bookings(session, source)
                    .expectedInStatements(entries.stream().map(Scanned::effect).toList())
                    .values()) {
                // Of an effect's entries only the standing one counts.
                if (booking.entry()
                                .filter(entry -> keys.contains(entry.key().toString()))
                                .isPresent()
                        && !booking.isIgnored()
                        && booking.local().mustBeListed()) {
                    found.put(booking.local().id(), booking.local());
                }
            }
            Batches.forEach(session, LISTINGS, found.keySet(), row -> {
                boolean isPaymentOrRefund = RowKind.of(row.getInt("kind")).isPaymentOrRefund();
                LocalPayment local = found.get(new TaskId(row.getLong("task_id")));
                if (local != null && (isPaymentOrRefund || !(local.collects() || local.is(EffectKind.REFUNDED)))) {
                    found.remove(local.id());
                }
            });
            return found.values().stream().sorted(BookedTasks.OLDEST_FIRST).toList();
        });
    }
}
