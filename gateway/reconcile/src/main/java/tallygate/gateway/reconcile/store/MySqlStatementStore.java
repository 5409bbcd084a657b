package tallygate.gateway.reconcile.store;

import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.ledger.Money;
import tallygate.gateway.reconcile.CompletenessCertificate;
import tallygate.gateway.reconcile.DayTotals;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.RelatedMovements;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementFormat;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.task.EffectKeys;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskIds;

/**
 * Implements {@link StatementStore}: statement files, their rows and match results, each reconciled day's certificate,
 * and the <em>pool</em> of booked movements that no statement has listed yet. Most SQL is in {@link StatementSql}, and
 * {@link Bookings} reads the ledger's side.
 */
public final class MySqlStatementStore implements StatementStore {

    private final Transactor transactor;

    public MySqlStatementStore(Transactor transactor) {
        this.transactor = transactor;
    }

    @Override
    public StoredFile beginImport(NewFile file) {
        return transactor.transaction("begin statement", session -> {
            session.update(
                    StatementSql.ADD_FILE,
                    IdColumns.column(file.source()),
                    file.format(),
                    file.day(),
                    TextColumns.truncate(file.name(), 255),
                    file.sha256(),
                    TextColumns.truncate(file.importedBy(), 128),
                    file.contents().stream()
                            .mapToInt(part -> 1 << part.ordinal())
                            .sum());
            return session.prepare(StatementSql.FILE, IdColumns.column(file.source()), file.sha256(), file.day())
                    .list(StatementRows::file)
                    .getFirst();
        });
    }

    @Override
    public void add(StoredFile file, String source, List<StatementRow> rows, Predicate<StatementRow> belongsToDay) {
        transactor.transaction("add statement rows", session -> {
            long done = session.prepare(StatementSql.LOCK_FILE, file.id())
                    .first(row -> row.getLong("lines_done"))
                    .orElseThrow(() -> new IllegalStateException("statement file " + file.id() + " is gone"));
            // A fund statement that is imported again gets the rows that an earlier version dropped as duplicates.
            if (file.mayLackRows()) {
                int added = FundStore.add(session, file, source, rows);
                return added > 0 && session.update(StatementSql.RECOUNT_AS_NEW, added, added, file.id()) == 1;
            }
            // An interrupted import resumes after its last committed line.
            List<StatementRow> ahead =
                    rows.stream().filter(row -> row.line() > done).toList();
            if (ahead.isEmpty()) {
                return false;
            }
            int fresh = file.isFund()
                    ? FundStore.add(session, file, source, ahead)
                    : new StatementRowWriter(session, source, file).write(ahead, belongsToDay);
            int changed = session.update(
                    StatementSql.RECORD_PROGRESS, ahead.getLast().line(), fresh, ahead.size() - fresh, file.id(), done);
            if (changed != 1) {
                throw new IllegalStateException(
                        changed + " rows of statement file " + file.id() + " changed under its lock, rolled back");
            }
            return true;
        });
    }

    @Override
    public void discard(StoredFile file) {
        new FileRemoval(transactor).discard(file);
    }

    @Override
    public Optional<Period> remove(String source, String sha256, String reason, Actor actor) {
        return new FileRemoval(transactor).remove(source, sha256, reason, actor);
    }

    @Override
    public List<Period> closedPeriods(String source, String sha256) {
        return new FileRemoval(transactor).closedPeriods(source, sha256);
    }

    @Override
    public List<DayTotals.RowTotal> rowTotals(long file) {
        return transactor.transaction(
                "count statement rows",
                session -> DayTotals.RowTotal.merged(FileTotals.of(session, file).stream()
                        .map(RowGroup::total)
                        .toList()));
    }

    @Override
    public Map<String, List<LocalPayment>> byPayments(String source, Collection<String> ids) {
        return transactor.read("bookings by payment", session -> new Bookings(session, source).byPayments(ids));
    }

    @Override
    public List<StoredStatementRow> matchesOf(RowKind kind, Collection<TaskId> tasks) {
        return transactor.read(
                "statement rows by task",
                session -> Batches.list(session, StatementSql.MATCHES_OF, tasks, StatementRows::stored, kind.code()));
    }

    @Override
    public void finishImport(Map<Long, Boolean> coversDayByFile) {
        transactor.transaction("end statement", session -> {
            for (var file : new TreeMap<>(coversDayByFile).entrySet()) {
                int covers = file.getValue() ? 1 : 0;
                session.update(StatementSql.MARK_IMPORTED, covers, file.getKey(), covers);
            }
            return coversDayByFile.size();
        });
    }

    @Override
    public List<StoredFile> allFiles(String source, Period period) {
        return transactor.list(
                "statement files",
                StatementRows::file,
                StatementSql.FILES,
                IdColumns.column(source),
                period.first(),
                period.last());
    }

    @Override
    public List<StoredStatementRow> rowsNaming(String source, Collection<String> ids) {
        return transactor.read("statement rows by id", session -> {
            Set<StoredStatementRow> found = new TreeSet<>(Comparator.comparingLong(StoredStatementRow::file)
                    .thenComparingLong(stored -> stored.row().line()));
            for (MultiRowSql query : StatementSql.ROWS_NAMING) {
                AccountKeys.forEach(session, query, source, ids, row -> found.add(StatementRows.stored(row)));
            }
            return List.copyOf(found);
        });
    }

    @Override
    public List<StoredStatementRow> undividedRows(String source) {
        return transactor.list(
                "undivided statement rows",
                StatementRows::stored,
                StatementSql.UNDIVIDED,
                IdColumns.column(source),
                RowKind.UNKNOWN.code());
    }

    @Override
    public void divide(String source, StoredStatementRow whole, List<StatementRow> parts) {
        transactor.transaction("divide statement row", session -> {
            // Locks the file before its rows, as an import does.
            session.update(StatementSql.OUTDATE_TOTALS, whole.file());
            if (session.update(
                            StatementSql.DELETE_ROW, whole.file(), whole.row().line())
                    == 0) {
                return 0;
            }
            int added = Batches.update(session, StatementSql.ADD, parts, (to, part) -> {
                // The first part takes over the unique key of the whole.
                byte[] key = StatementRows.key(part.equals(parts.getFirst()) ? whole.row() : part);
                StatementRows.bind(to, source, new StoredStatementRow(whole.file(), whole.day(), part), key);
            });
            return session.update(StatementSql.COUNT_PARTS, added - 1, whole.file());
        });
    }

    @Override
    public List<StoredStatementRow> rows(String source, LocalDate day, long afterFile, long afterLine, int limit) {
        return transactor.list(
                "statement rows",
                StatementRows::stored,
                StatementSql.ROWS,
                IdColumns.column(source),
                day,
                afterFile,
                afterFile,
                afterLine,
                limit);
    }

    @Override
    public Map<String, LocalPayment> byEffects(String source, Collection<String> effects) {
        Map<String, LocalPayment> found = new HashMap<>();
        transactor
                .read("bookings by effect", session -> new Bookings(session, source).byEffects(effects))
                .forEach((effect, booking) -> found.put(effect, booking.local()));
        return found;
    }

    @Override
    public boolean isIgnored(String source, String effect) {
        return transactor.exists(
                "find ignored effect",
                "SELECT 1 FROM async_task WHERE effect_key = ?",
                IdColumns.column(EffectKeys.ignoredScope(source) + ":" + effect));
    }

    @Override
    public Map<String, List<LocalPayment>> byOrders(String source, Collection<String> orders) {
        return transactor.read("bookings by order", session -> new Bookings(session, source).byOrders(orders));
    }

    @Override
    public List<StoredStatementRow> repeatedPayments(String source, Collection<String> orders) {
        return transactor.read("rows of repeated payments", session -> RepeatedPayments.rows(session, source, orders));
    }

    @Override
    public List<RelatedMovements> relatedMovements(
            String source, List<StoredStatementRow> rows, List<StoredStatementRow> repeated) {
        return transactor.read(
                "related statement rows", session -> RelatedMovementQueries.of(session, source, rows, repeated));
    }

    @Override
    public void saveResults(List<RowResult> all) {
        List<RowResult> results = all.stream().filter(RowResult::isChanged).toList();
        if (results.isEmpty()) {
            return;
        }
        Map<SharedResult, List<RowResult>> groups = results.stream().collect(Collectors.groupingBy(SharedResult::of));
        transactor.transaction("save match results", session -> {
            for (long file : new TreeSet<>(
                    groups.keySet().stream().map(SharedResult::file).toList())) {
                session.update(StatementSql.OUTDATE_TOTALS, file);
            }
            for (RowResult result : results) {
                if (result.isCorrected()) {
                    StatementRow row = result.stored().row();
                    long file = result.stored().file();
                    session.update(
                            StatementSql.CORRECT,
                            row.kind().code(),
                            row.grossMinor(),
                            row.currency(),
                            file,
                            row.line());
                }
            }
            for (var group : groups.entrySet()) {
                group.getKey().save(session, group.getValue());
            }
            return results.size();
        });
    }

    /**
     * What rows must have in common to be saved by one statement.
     *
     * @param booked empty if it is each row's own amount, and without a currency if nothing is booked
     */
    private record SharedResult(long file, String result, Optional<Money> booked, Optional<LocalDate> bookedDay) {
        static SharedResult of(RowResult result) {
            StatementRow row = result.stored().row();
            Optional<Money> booked = Optional.of(result.booked().orElse(new Money(0, "")))
                    .filter(money -> money.minor() != row.grossMinor()
                            || !money.currency().equals(row.currency()));
            return new SharedResult(result.stored().file(), result.result(), booked, result.bookedDay());
        }

        void save(JdbcSession session, List<RowResult> rows) throws SQLException {
            for (List<RowResult> part : Batches.parts(rows)) {
                Object[] lines =
                        part.stream().map(row -> row.stored().row().line()).toArray();
                session.prepare(StatementSql.SAVE_RESULTS.exactly(part.size()))
                        .addAll(result, booked.map(Money::minor), booked.map(Money::currency), bookedDay)
                        .addAll(lines)
                        .addAll(part.stream().map(RowResult::task).toArray())
                        .add(file)
                        .addAll(lines)
                        .update();
            }
        }
    }

    @Override
    public void unlisted(String source, StatementFormat.Day day, Consumer<List<LocalPayment>> batches) {
        new UnlistedBookings(transactor, source, day).forEach(batches);
    }

    @Override
    public void addToPool(String source, LocalDate day, List<LocalPayment> bookings) {
        transactor.transaction(
                "pool bookings",
                session -> Batches.update(
                        session,
                        StatementSql.POOL,
                        bookings,
                        (to, local) -> to.addAll(local.id(), IdColumns.column(source), day)
                                .addBytes(local.effect())));
    }

    @Override
    public Set<LocalDate> removeMatchedFromPool(String source) {
        return transactor.autocommit("unpool tasks", session -> {
            Set<LocalDate> days = new TreeSet<>();
            session.prepare(StatementSql.POOL_DAYS_MATCHED, IdColumns.column(source))
                    .forEach(row -> days.add(row.date("bill_day")));
            session.update(StatementSql.UNPOOL, IdColumns.column(source));
            return days;
        });
    }

    @Override
    public boolean hasUnfinishedTasks(String source, Instant storedFrom, Instant storedUntil) {
        return transactor.exists(
                "unfinished tasks",
                StatementSql.ANY_UNFINISHED,
                TaskIds.firstOf(storedFrom),
                TaskIds.firstOf(storedUntil),
                IdColumns.column(source));
    }

    @Override
    public List<UnlistedPayment> pooled(String source, int limit) {
        List<UnlistedPayment> pooled = new ArrayList<>();
        pool(source, limit)
                .forEach((row, booking) -> booking.ifPresent(
                        local -> pooled.add(new UnlistedPayment(local, row.day(), row.statements()))));
        return pooled;
    }

    @Override
    public Map<String, LocalDate> removeCorrectedFromPool(String source, int limit) {
        Map<String, LocalDate> removed = new HashMap<>();
        pool(source, limit).forEach((row, booking) -> {
            if (booking.isEmpty() && transactor.update("unpool booking", StatementSql.UNPOOL_TASK, row.task()) == 1) {
                removed.put(row.effect(), row.day());
            }
        });
        return removed;
    }

    private record PoolRow(TaskId task, String effect, LocalDate day, int statements) {}

    /**
     * Oldest first. A row has no booking if its effect has been voided, has got another task, or has turned out to be a
     * test since it was pooled.
     */
    private Map<PoolRow, Optional<LocalPayment>> pool(String source, int limit) {
        List<PoolRow> rows = transactor.list(
                "pooled bookings",
                row -> new PoolRow(
                        new TaskId(row.getLong("task_id")),
                        row.has("effect") ? row.text("effect") : Bookings.effectOf(row),
                        row.date("bill_day"),
                        row.getInt("statements")),
                StatementSql.POOLED,
                IdColumns.column(source),
                limit);
        Map<String, LocalPayment> booked = transactor.read("bookings of the pool", session -> {
            Map<String, LocalPayment> found = new HashMap<>();
            new Bookings(session, source)
                    .expectedInStatements(rows.stream().map(PoolRow::effect).toList())
                    .forEach((effect, booking) -> found.put(effect, booking.local()));
            return found;
        });
        Map<PoolRow, Optional<LocalPayment>> pool = new LinkedHashMap<>();
        for (PoolRow row : rows) {
            Optional<LocalPayment> booking = Optional.ofNullable(booked.get(row.effect()));
            pool.put(
                    row,
                    booking.filter(local -> local.mustBeListed() && local.id().equals(row.task())));
        }
        return pool;
    }

    @Override
    public DayTotals dayTotals(String source, LocalDate date, StatementFormat.Day day) {
        Map<StoredFile, List<DayTotals.RowTotal>> files = new LinkedHashMap<>();
        files(source, date).stream()
                .filter(file -> !file.isFund())
                .forEach(file -> files.put(file, file.isImported() ? rowTotals(file.id()) : List.of()));
        return transactor.read("count a day", session -> DayCounts.of(session, source, day, files));
    }

    @Override
    public void saveCertificate(CompletenessCertificate certificate) {
        transactor.update(
                "save certificate",
                CertificateSql.SAVE,
                certificate.endpoint(),
                IdColumns.column(certificate.source()),
                certificate.day(),
                certificate.isComplete(),
                certificate.json(),
                HexFormat.of().parseHex(certificate.digest()));
    }

    @Override
    public List<StoredCertificate> certificates(LocalDate day) {
        return transactor.list("certificates", MySqlStatementStore::certificate, CertificateSql.LAST, day);
    }

    static StoredCertificate certificate(Row row) throws SQLException {
        return new StoredCertificate(
                row.getString("endpoint"),
                row.text("source"),
                row.date("bill_day"),
                row.getBoolean("is_complete"),
                row.getString("body"),
                row.getString("digest_hex"),
                row.instant("made_at"),
                row.instant("confirmed_at"));
    }
}
