package tallygate.gateway.reconcile.imports;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Sentence;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.reconcile.store.ReconcileCodes;

/**
 * The queue of statement downloads. Due times use the database's clock.
 *
 * <p>Each download is leased to one node at a time.
 */
public final class FetchStore {
    private static final String[] STATES = {"wanted", "taken", "none", "given-up"};

    private static final String ENQUEUE = """
        INSERT INTO statement_fetch (source, bill_day, report)
        VALUES (?, ?, ?)
            ON DUPLICATE KEY UPDATE source = source
        """;

    private static final String ENQUEUE_NOW = """
        INSERT INTO statement_fetch (source, bill_day, report)
        VALUES (?, ?, ?)
            ON DUPLICATE KEY UPDATE status = {fetch.wanted}, next_try_time = UTC_TIMESTAMP(3), going = ''
        """;

    private static final MultiRowSql DUE = MultiRowSql.of("""
        SELECT source, bill_day, report, going, tries
          FROM statement_fetch
         WHERE status = {fetch.wanted} AND next_try_time <= UTC_TIMESTAMP(3) AND source IN ((…))
         ORDER BY next_try_time
         LIMIT 1
           FOR UPDATE SKIP LOCKED
        """, "?");

    private static final String LEASE = """
        UPDATE statement_fetch
           SET tries = tries + 1, next_try_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND
         WHERE source = ? AND bill_day = ? AND report = ? AND status = {fetch.wanted} AND tries = ?
        """;

    private static final String RESCHEDULE = """
        UPDATE statement_fetch
           SET next_try_time = UTC_TIMESTAMP(3) + INTERVAL ? MICROSECOND, going = ?, detail = ?, detail_sentence = ?,
               %s
         WHERE source = ? AND bill_day = ? AND report = ? AND status = {fetch.wanted} AND tries = ?
        """.formatted(JdbcSession.TOUCH);

    private static final String END = """
        UPDATE statement_fetch
           SET status = ?, going = '', detail = ?, detail_sentence = ?, updated_at = UTC_TIMESTAMP(3)
         WHERE source = ? AND bill_day = ? AND report = ? AND status = {fetch.wanted} AND tries = ?
        """;

    private static final String OF_DAY =
            "SELECT source, bill_day, report, status, tries, next_try_time, detail, detail_sentence FROM"
                    + " statement_fetch WHERE bill_day = ? ORDER BY source, report";

    private static final String WANTED = """
        SELECT source, bill_day, report, status, tries, next_try_time, detail, detail_sentence
          FROM statement_fetch
         WHERE status = {fetch.wanted} AND source = ?
         ORDER BY bill_day, report
        """;

    private static final String DEFAULT_SINCE =
            "SELECT next_step_time FROM retention_mark WHERE name = 'default-fetch'";

    private static final String FETCHED = """
        SELECT 1 FROM statement_fetch
         WHERE source = ? AND status IN ({fetch.taken}, {fetch.none}) AND updated_at >= COALESCE((%s), updated_at)
         LIMIT 1
        """.formatted(DEFAULT_SINCE);

    /** @param report the provider's name of a batch report, or the kind of a supplement; empty for daily statements */
    public record Item(String source, LocalDate day, String report) {}

    /**
     * A leased download. The attempt number fences off writes after the lease is lost.
     *
     * @param resumeToken where the previous attempt stopped
     * @param attempts including this one
     */
    public record Leased(Item item, String resumeToken, int attempts) {}

    public enum Outcome {
        TAKEN,
        NONE,
        GIVEN_UP
    }

    /** @param state wanted, taken, none or given-up */
    public record View(Item item, String state, int attempts, Instant next, Sentence detail) {}

    private final Transactor transactor;

    public FetchStore(Transactor transactor) {
        this.transactor = transactor;
    }

    /** Queues a download unless it is already known. Returns whether it was added. */
    public boolean enqueue(Item item) {
        return transactor.update("enqueue statement download", ENQUEUE, key(item)) == 1;
    }

    /** Makes a download due now, whatever its earlier outcome. */
    public void enqueueNow(Item item) {
        transactor.update("enqueue immediate statement download", ENQUEUE_NOW, key(item));
    }

    /** Leases one due download of these accounts. */
    public Optional<Leased> leaseDue(List<String> sources, Duration lease) {
        if (sources.isEmpty()) {
            return Optional.empty();
        }
        return transactor.transaction("lease statement download", session -> {
            for (List<byte[]> part : Batches.parts(IdColumns.columns(sources))) {
                Optional<Leased> due = session.prepare(DUE.exactly(part.size()), part.toArray())
                        .first(row -> new Leased(item(row), row.getString("going"), row.getInt("tries") + 1));
                if (due.isPresent()) {
                    int changed = session.prepare(LEASE, lease)
                            .addAll(key(due.get().item()))
                            .addAll(due.get().attempts() - 1)
                            .update();
                    if (changed != 1) {
                        throw new IllegalStateException(changed + " statements to fetch changed under their lock");
                    }
                    return due;
                }
            }
            return Optional.empty();
        });
    }

    private static Item item(Row row) throws SQLException {
        return new Item(row.text("source"), row.date("bill_day"), row.text("report"));
    }

    /** @return false if another node has taken over the lease */
    public boolean reschedule(Leased leased, Duration delay, String resumeToken, Sentence detail) {
        var stored = ErrorColumns.of(detail);
        return updateLeased("fetch later", RESCHEDULE, leased, delay, resumeToken, stored.text(), stored.sentence());
    }

    /** @return false if another node has taken over the lease */
    public boolean end(Leased leased, Outcome end, Sentence detail) {
        var stored = ErrorColumns.of(detail);
        return updateLeased(
                "end fetch",
                END,
                leased,
                ReconcileCodes.Fetch.valueOf(end.name()).ordinal(),
                stored.text(),
                stored.sentence());
    }

    /** Returns false if the download has been leased again meanwhile. */
    private boolean updateLeased(String what, String sql, Leased leased, @Nullable Object... values) {
        return transactor.autocommit(
                what,
                session -> session.prepare(sql, values)
                                .addAll(key(leased.item()))
                                .addAll(leased.attempts())
                                .update()
                        == 1);
    }

    private static Object[] key(Item item) {
        return new Object[] {IdColumns.column(item.source()), item.day(), IdColumns.column(item.report())};
    }

    /** The time of the upgrade with which downloads became the default; empty if the installation is newer. */
    public Optional<Instant> defaultSince() {
        return transactor
                .list("start of default downloads", row -> row.instant("next_step_time"), DEFAULT_SINCE)
                .stream()
                .findFirst();
    }

    /** Whether a download of the account has succeeded since then. */
    public boolean hasFetched(String source) {
        return !transactor
                .list("successful download", _ -> true, FETCHED, IdColumns.text(source))
                .isEmpty();
    }

    public List<View> ofDay(LocalDate day) {
        return transactor.list("fetches of a day", FetchStore::view, OF_DAY, day);
    }

    /** The account's downloads that are still tried, oldest first. */
    public List<View> wanted(String source) {
        return transactor.list("wanted fetches", FetchStore::view, WANTED, IdColumns.text(source));
    }

    private static View view(Row row) throws SQLException {
        return new View(
                item(row),
                STATES[row.getInt("status")],
                row.getInt("tries"),
                row.instant("next_try_time"),
                ErrorColumns.read(row, "detail"));
    }
}
