package tallygate.gateway.reconcile;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.task.TaskId;

/**
 * Stores what reconciliation reads and writes: statement files and their rows, each row's match result, and the
 * certificate that sums up a reconciled day. It also looks up the ledger's side of a row, as a {@link LocalPayment},
 * and keeps the <em>pool</em>: the booked movements that wait for a statement to list them.
 *
 * <p>An import calls {@link #beginImport}, {@link #add} and {@link #finishImport}. An upload of several days is stored
 * as one file per day. In all methods, {@code source} is the account's name.
 */
public interface StatementStore {
    /** Ends the reference of the discrepancy that is opened if two files give one movement different orders. */
    String OF_TWO_FILES = " files";

    /** @param sha256 of the file as uploaded */
    record NewFile(
            String source,
            String format,
            LocalDate day,
            String name,
            byte[] sha256,
            String importedBy,
            Set<Contents> contents) {}

    /**
     * A stored file.
     *
     * @param isImported false while its import is running or interrupted
     * @param rowsKnown rows that the account already had
     * @param coversDay false if it shows only a part of its day
     * @param contents empty if an earlier version imported it
     */
    record StoredFile(
            long id,
            String sha256,
            String format,
            String name,
            LocalDate day,
            boolean isImported,

            long rowsNew,
            long rowsKnown,
            boolean coversDay,
            Optional<Instant> importedAt,
            Set<Contents> contents) {

        /** False for a list of payouts. */
        public boolean hasMovements() {
            return !contents.equals(Set.of(Contents.PAYOUTS));
        }

        /** False for a file with only balances or orders. */
        public boolean hasRows() {
            return contents.isEmpty()
                    || !Set.of(Contents.BALANCES, Contents.ORDERS).containsAll(contents);
        }

        /** Movements replace movements, and a list of payouts, refunds or orders only another. */
        public boolean isReplacedBy(Set<Contents> other) {
            if (!hasRows()) {
                return contents.contains(Contents.ORDERS) && other.contains(Contents.ORDERS);
            }
            return hasMovements()
                    ? other.contains(Contents.ACTIVITY)
                            || other.contains(Contents.PAYOUT_ROWS)
                            || (contents.equals(Set.of(Contents.REFUNDS)) && other.contains(Contents.REFUNDS))
                    : other.contains(Contents.PAYOUTS);
        }

        /** Whether it lists the changes of the merchant's balance, unlike a trade statement with sales and refunds. */
        public boolean isFund() {
            return format.endsWith("-fund");
        }

        /**
         * Whether importing this fund statement again may add rows. Earlier versions dropped a row as a duplicate if it
         * shared the provider's flow number with another.
         */
        public boolean mayLackRows() {
            return isImported && isFund() && rowsKnown > 0;
        }

        /** A fully imported trade statement that shows the whole day. */
        public boolean isStatementOfDay() {
            return isImported && !isFund() && coversDay;
        }

        /** Whether the files of a day list all its movements. One of payments only needs one of refunds beside it. */
        public static boolean listEverything(Collection<StoredFile> files) {
            boolean hasRefunds =
                    files.stream().anyMatch(file -> file.isImported && file.contents.contains(Contents.REFUNDS));
            return files.stream()
                    .anyMatch(file ->
                            file.isStatementOfDay() && (hasRefunds || !file.contents.contains(Contents.PAYMENTS_ONLY)));
        }
    }

    /**
     * A payment in the ledger that no statement has listed yet.
     *
     * @param statementCount how many statement days have been imported since its day
     */
    record UnlistedPayment(LocalPayment local, LocalDate day, int statementCount) {}

    /**
     * The stored result of one row.
     *
     * @param isCorrected the ledger has changed the row's kind, amount or currency, which are stored too
     * @param booked what is booked and delivered for it
     * @param bookedDay the day of its ledger entry, if that is another day
     */
    record RowResult(
            StoredStatementRow stored,
            boolean isCorrected,
            String result,
            Optional<TaskId> task,
            Optional<Money> booked,
            Optional<LocalDate> bookedDay) {
        public boolean isChanged() {
            return isCorrected
                    || !result.equals(stored.result())
                    || !task.equals(stored.task())
                    || !booked.equals(stored.booked())
                    || !bookedDay.equals(stored.bookedDay());
        }
    }

    /** Finds the file by content and day, or creates it. */
    StoredFile beginImport(NewFile file);

    /**
     * Adds the rows after the last committed line in one transaction. Known movements are only counted.
     *
     * @param belongsToDay selects the rows to take over if another day has them
     * @throws java.io.UncheckedIOException with a {@link BadStatementException} if too many rows share an id
     */
    void add(StoredFile file, String source, List<StatementRow> rows, Predicate<StatementRow> belongsToDay);

    /** Removes all that the file brought, in several transactions. The record of its import is kept. */
    void discard(StoredFile file);

    /**
     * Discards every day of an upload, with an audit entry. Files that may rely on its rows become unfinished imports.
     *
     * @return its days; empty if there is no such upload
     */
    Optional<Period> remove(String source, String sha256, String reason, Actor actor);

    /** The closed periods that have a day of the upload. */
    List<Period> closedPeriods(String source, String sha256);

    /** The file's stored rows by kind, currency and result. */
    List<DayTotals.RowTotal> rowTotals(long file);

    /** For each id, the account's bookings on the payment that the id belongs to. */
    Map<String, List<LocalPayment>> byPayments(String source, Collection<String> ids);

    /** The rows of this kind that are matched with one of these tasks. */
    List<StoredStatementRow> matchesOf(RowKind kind, Collection<TaskId> tasks);

    /** Marks the files of one upload as imported, all or none. */
    void finishImport(Map<Long, Boolean> coversDayByFile);

    /** The day's files, including unfinished imports. */
    default List<StoredFile> files(String source, LocalDate day) {
        return files(source, Period.of(day));
    }

    /** Ordered by day. Files with only balances or orders are left out. */
    default List<StoredFile> files(String source, Period period) {
        return allFiles(source, period).stream().filter(StoredFile::hasRows).toList();
    }

    List<StoredFile> allFiles(String source, Period period);

    /** Rows of any day that have one of these as their id, their payment's id or their order number. */
    List<StoredStatementRow> rowsNaming(String source, Collection<String> ids);

    /** The rows of imported files, of any day, that are not understood and name several payments. */
    List<StoredStatementRow> undividedRows(String source);

    /** Replaces a row by its parts, unless another run has. Importing the row again then adds nothing. */
    void divide(String source, StoredStatementRow whole, List<StatementRow> parts);

    /** A page of the day's rows, ordered by file and line. */
    List<StoredStatementRow> rows(String source, LocalDate day, long afterFile, long afterLine, int limit);

    /** All of the day's rows. Each page is read when it is needed. */
    default Stream<List<StoredStatementRow>> pages(String source, LocalDate day, int size) {
        return Stream.iterate(rows(source, day, 0, 0, size), page -> !page.isEmpty(), page -> {
            StoredStatementRow last = page.getLast();
            return rows(source, day, last.file(), last.row().line(), size);
        });
    }

    /** The account's bookings by effect key without the account, including voided ones. */
    Map<String, LocalPayment> byEffects(String source, Collection<String> effects);

    /**
     * Whether an event that the main route did not select reports the effect. Recovery must not deliver that unasked.
     */
    boolean isIgnored(String source, String effect);

    /** The account's bookings, and its tasks without an effect, by order number. */
    Map<String, List<LocalPayment>> byOrders(String source, Collection<String> orders);

    /** The rows of the payments of those orders that the ledger has several payments on, each with that order. */
    List<StoredStatementRow> repeatedPayments(String source, Collection<String> orders);

    /**
     * One result per row, in the same order.
     *
     * @param repeated see {@link #repeatedPayments}
     */
    List<RelatedMovements> relatedMovements(
            String source, List<StoredStatementRow> rows, List<StoredStatementRow> repeated);

    /** Stores the results that have changed, in one transaction. */
    void saveResults(List<RowResult> results);

    /** Streams the day's entries that no statement row lists, in small batches. */
    void unlisted(String source, StatementFormat.Day day, Consumer<List<LocalPayment>> batches);

    /** Adds bookings to the pool. Those already there keep their day. */
    void addToPool(String source, LocalDate day, List<LocalPayment> bookings);

    /** Removes matched tasks from the pool and returns their days. */
    Set<LocalDate> removeMatchedFromPool(String source);

    /** Whether a task that was stored in this time is still being booked or delivered. Held tasks do not count. */
    boolean hasUnfinishedTasks(String source, Instant storedFrom, Instant storedUntil);

    /**
     * Removes those of the oldest bookings that the ledger has since voided or given to another task; returns their
     * days by effect.
     */
    Map<String, LocalDate> removeCorrectedFromPool(String source, int limit);

    /** Oldest first. */
    List<UnlistedPayment> pooled(String source, int limit);

    DayTotals dayTotals(String source, LocalDate date, StatementFormat.Day day);

    /** Stores a certificate, or confirms an identical one. */
    void saveCertificate(CompletenessCertificate certificate);

    /** The latest certificate of each endpoint for the day. */
    List<StoredCertificate> certificates(LocalDate day);
}
