package tallygate.gateway.mysql.reconcile;

import java.sql.ResultSet;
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
import java.util.stream.Stream;
import tallygate.gateway.mysql.jdbc.IdColumns;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.MultiRowSql;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.payment.LedgerStore;
import tallygate.gateway.payment.Payment;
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
import tallygate.gateway.task.TaskStatus;

/** Stores statements, the pool of unmatched tasks, and certificates. */
public final class MySqlStatementStore implements StatementStore {
    private static final DayTasks.Query UNMATCHED = DayTasks.Query.of(StatementSql.UNMATCHED_TASKS);

    private final Transactor transactor;
    private final LedgerStore ledger;

    public MySqlStatementStore(Transactor transactor, LedgerStore ledger) {
        this.transactor = transactor;
        this.ledger = ledger;
    }

    @Override
    public StoredFile beginImport(NewFile file) {
        return transactor.run("begin statement", Transactor.Mode.TRANSACTION, session -> {
            session.prepare(StatementSql.BEGIN)
                    .add(IdColumns.column(file.source()))
                    .add(file.format())
                    .add(file.day().toString())
                    .add(TextColumns.truncate(file.name(), 255))
                    .add(file.sha256())
                    .add(TextColumns.truncate(file.importedBy(), 128))
                    .update();
            return StatementRows.files(session.prepare(StatementSql.FILE)
                            .add(IdColumns.column(file.source()))
                            .add(file.sha256())
                            .add(file.day().toString()))
                    .getFirst();
        });
    }

    @Override
    public void add(StoredFile file, String source, List<StatementRow> rows, Predicate<StatementRow> belongsToDay) {
        transactor.run("add statement rows", Transactor.Mode.TRANSACTION, session -> {
            long done = linesDone(session, file.id());
            List<StatementRow> ahead =
                    rows.stream().filter(row -> row.line() > done).toList();
            if (ahead.isEmpty()) {
                return false;
            }
            int fresh = file.isFund()
                    ? insertFundRows(session, file, source, ahead)
                    : new StatementRowWriter(session, source, file).write(ahead, belongsToDay);
            int changed = session.prepare(StatementSql.ADDED)
                    .add(ahead.getLast().line())
                    .add(fresh)
                    .add(ahead.size() - fresh)
                    .add(file.id())
                    .add(done)
                    .update();
            if (changed != 1) {
                throw new IllegalStateException(
                        changed + " rows of statement file " + file.id() + " changed under its lock, rolled back");
            }
            return true;
        });
    }

    private static int insertFundRows(JdbcSession session, StoredFile file, String source, List<StatementRow> rows)
            throws SQLException {
        int inserted = 0;
        for (int from = 0; from < rows.size(); ) {
            int size = MultiRowSql.roundDown(rows.size() - from);
            Params params = session.prepare(FundSql.ADD.exactly(size));
            for (StatementRow row : rows.subList(from, from + size)) {
                MySqlFundStore.bind(params, file, source, row);
            }
            inserted += params.update();
            from += size;
        }
        return inserted;
    }

    @Override
    public void discard(StoredFile file) {
        transactor.run("discard statement", Transactor.Mode.AUTOCOMMIT, session -> {
            session.prepare(StatementSql.RESET_FILE).add(file.id()).update();
            session.prepare(StatementSql.DELETE_TOTALS).add(file.id()).update();
            int deleted;
            do {
                deleted = session.prepare(file.isFund() ? StatementSql.DELETE_FUND_ROWS : StatementSql.DELETE_ROWS)
                        .add(file.id())
                        .update();
            } while (deleted > 0);
            return session.prepare(StatementSql.MARK_REPLACED).add(file.id()).update();
        });
    }

    @Override
    public List<DayTotals.RowTotal> rowTotals(long file) {
        return transactor.run(
                "count statement rows",
                Transactor.Mode.TRANSACTION,
                session -> DayTotals.RowTotal.merged(FileTotals.of(session, file).stream()
                        .map(RowGroup::total)
                        .toList()));
    }

    @Override
    public Map<String, List<LocalPayment>> byPayments(String source, Collection<String> ids) {
        Map<String, Payment> booked = ledger.payments(
                source, ids.stream().filter(id -> !id.isEmpty()).distinct().toList());
        return transactor.run(
                "tasks by payment",
                Transactor.Mode.READ,
                session -> PaymentTaskQueries.find(session, source, ids, booked));
    }

    @Override
    public List<RowResult> matchesOf(RowKind kind, Collection<TaskId> tasks) {
        return transactor.run("statement rows by task", Transactor.Mode.READ, session -> {
            List<RowResult> found = new ArrayList<>();
            for (List<TaskId> batch : RelatedMovementQueries.padded(List.copyOf(tasks))) {
                Params params = session.prepare(StatementSql.MATCHES_OF.exactly(batch.size()))
                        .add(kind.code());
                for (TaskId task : batch) {
                    params.add(task.value());
                }
                try (ResultSet rows = params.query()) {
                    while (rows.next()) {
                        found.add(new RowResult(
                                rows.getLong(1),
                                rows.getLong(2),
                                rows.getString(3),
                                Optional.of(new TaskId(rows.getLong(4)))));
                    }
                }
            }
            return found;
        });
    }

    private static long linesDone(JdbcSession session, long file) throws SQLException {
        try (ResultSet rows = session.prepare(StatementSql.LOCK_FILE).add(file).query()) {
            if (!rows.next()) {
                throw new IllegalStateException("statement file " + file + " is gone");
            }
            return rows.getLong(1);
        }
    }

    @Override
    public void finishImport(Map<Long, Boolean> coversDayByFile) {
        transactor.run("end statement", Transactor.Mode.TRANSACTION, session -> {
            for (var file : new TreeMap<>(coversDayByFile).entrySet()) {
                int covers = file.getValue() ? 1 : 0;
                session.prepare(StatementSql.END)
                        .add(covers)
                        .add(file.getKey())
                        .add(covers)
                        .update();
            }
            return coversDayByFile.size();
        });
    }

    @Override
    public List<StoredFile> files(String source, Period period) {
        return transactor.run(
                "statement files",
                Transactor.Mode.READ,
                session -> StatementRows.files(session.prepare(StatementSql.FILES)
                        .add(IdColumns.column(source))
                        .add(period.first().toString())
                        .add(period.last().toString())));
    }

    @Override
    public List<StoredStatementRow> rowsNaming(String source, Collection<String> ids) {
        return transactor.run("statement rows by id", Transactor.Mode.READ, session -> {
            Set<StoredStatementRow> found = new TreeSet<>(Comparator.comparingLong(StoredStatementRow::file)
                    .thenComparingLong(stored -> stored.row().line()));
            for (MultiRowSql query : StatementSql.ROWS_NAMING) {
                RelatedMovementQueries.forEachRow(
                        session, query, source, ids, row -> found.add(StatementRows.stored(row)));
            }
            return List.copyOf(found);
        });
    }

    @Override
    public void markChargeback(StoredStatementRow row) {
        transactor.run(
                "mark chargeback",
                Transactor.Mode.AUTOCOMMIT,
                session -> session.prepare(StatementSql.MARK_CHARGEBACK)
                        .add(row.file())
                        .add(row.row().line())
                        .update());
    }

    @Override
    public List<StoredStatementRow> rows(String source, LocalDate day, long afterFile, long afterLine, int limit) {
        return transactor.run(
                "statement rows",
                Transactor.Mode.READ,
                session -> StatementRows.read(session.prepare(StatementSql.ROWS)
                        .add(IdColumns.column(source))
                        .add(day.toString())
                        .add(afterFile)
                        .add(afterFile)
                        .add(afterLine)
                        .add(limit)));
    }

    @Override
    public Map<String, LocalPayment> byEffects(String source, Collection<String> effects) {
        List<String> keys = Stream.concat(
                        // A refund or dispute that the route ignores is not missing. A payment counts only if the route
                        // got it.
                        effects.stream()
                                .map(effect -> EffectKeys.ignoredScope(source) + ":" + effect)
                                .filter(key -> !EffectKeys.collects(key)),
                        effects.stream().map(effect -> source + ":" + effect))
                .distinct()
                .toList();
        return transactor.run("tasks by effect", Transactor.Mode.READ, session -> {
            Map<String, LocalPayment> found = new HashMap<>();
            for (List<byte[]> part : RelatedMovementQueries.parts(keys)) {
                Params params = session.prepare(StatementSql.BY_EFFECT.exactly(part.size()));
                for (byte[] key : part) {
                    params.add(key);
                }
                LocalPaymentRows.read(params, source)
                        .forEach(local -> found.merge(
                                local.effect(),
                                local,
                                (one, other) -> one.status() == TaskStatus.COMPENSATED ? other : one));
            }
            return found;
        });
    }

    @Override
    public Map<String, List<LocalPayment>> byOrders(String source, Collection<String> orders) {
        List<String> keys =
                orders.stream().distinct().filter(order -> !order.isEmpty()).toList();
        return transactor.run("tasks by order", Transactor.Mode.READ, session -> {
            Map<String, List<LocalPayment>> found = new HashMap<>();
            for (List<byte[]> part : RelatedMovementQueries.parts(keys)) {
                Params params = session.prepare(StatementSql.BY_ORDER.exactly(part.size()))
                        .add(IdColumns.column(source));
                for (byte[] key : part) {
                    params.add(key);
                }
                for (LocalPayment local : LocalPaymentRows.read(params, source)) {
                    found.computeIfAbsent(local.bizId(), _ -> new ArrayList<>()).add(local);
                }
            }
            return found;
        });
    }

    @Override
    public List<RelatedMovements> relatedMovements(String source, List<StoredStatementRow> rows) {
        return transactor.run(
                "related statement rows",
                Transactor.Mode.READ,
                session -> RelatedMovementQueries.of(session, source, rows));
    }

    @Override
    public void saveResults(List<RowResult> results) {
        if (results.isEmpty()) {
            return;
        }
        transactor.run("save match results", Transactor.Mode.TRANSACTION, session -> {
            for (List<RowResult> ofFile : results.stream()
                    .collect(Collectors.groupingBy(RowResult::file))
                    .values()) {
                session.prepare(StatementSql.OUTDATE_TOTALS)
                        .add(ofFile.getFirst().file())
                        .update();
                for (List<RowResult> batch : RelatedMovementQueries.padded(ofFile)) {
                    Params params = session.prepare(StatementSql.SAVE_RESULTS.exactly(batch.size()));
                    for (RowResult row : batch) {
                        params.add(row.line()).add(row.result());
                    }
                    for (RowResult row : batch) {
                        params.add(row.line())
                                .add(row.task().stream()
                                        .mapToLong(TaskId::value)
                                        .findAny());
                    }
                    params.add(batch.getFirst().file())
                            .add(batch.getFirst().line())
                            .add(batch.getLast().line())
                            .update();
                }
            }
            return results.size();
        });
    }

    @Override
    public void unmatchedTasks(String source, StatementFormat.Day day, Consumer<List<LocalPayment>> batches) {
        DayTasks tasks = transactor.run(
                "tasks of a day", Transactor.Mode.READ, session -> DayTasks.of(session, source, day, List.of()));
        for (DayTasks.Slice slice : tasks.slices()) {
            List<LocalPayment> unmatched = transactor.run(
                    "unmatched tasks",
                    Transactor.Mode.READ,
                    session -> LocalPaymentRows.read(
                            DayCounts.bind(slice.prepare(session, UNMATCHED), source, day), source));
            batches.accept(
                    unmatched.stream().filter(task -> !tasks.isVoided(task)).toList());
        }
    }

    @Override
    public void addToPool(String source, LocalDate day, List<TaskId> tasks) {
        transactor.run("pool tasks", Transactor.Mode.TRANSACTION, session -> {
            for (int from = 0; from < tasks.size(); ) {
                int size = MultiRowSql.roundDown(tasks.size() - from);
                Params params = session.prepare(StatementSql.POOL.exactly(size));
                for (TaskId task : tasks.subList(from, from + size)) {
                    params.add(task.value()).add(IdColumns.column(source)).add(day.toString());
                }
                params.update();
                from += size;
            }
            return tasks.size();
        });
    }

    @Override
    public Set<LocalDate> removeMatchedFromPool(String source) {
        return transactor.run("unpool tasks", Transactor.Mode.AUTOCOMMIT, session -> {
            Set<LocalDate> days = new TreeSet<>();
            try (ResultSet rows = session.prepare(StatementSql.POOL_DAYS_MATCHED)
                    .add(IdColumns.column(source))
                    .query()) {
                while (rows.next()) {
                    days.add(LocalDate.parse(rows.getString("bill_day")));
                }
            }
            session.prepare(StatementSql.UNPOOL).add(IdColumns.column(source)).update();
            return days;
        });
    }

    @Override
    public boolean hasUnfinishedTasks(String source, Instant storedFrom, Instant storedUntil) {
        return transactor.run(
                "unfinished tasks",
                Transactor.Mode.READ,
                session -> !DayCounts.list(
                                session.prepare(StatementSql.ANY_UNFINISHED)
                                        .add(DayTasks.firstIdAt(storedFrom))
                                        .add(DayTasks.firstIdAt(storedUntil))
                                        .add(IdColumns.column(source)),
                                row -> row.getLong("id"))
                        .isEmpty());
    }

    @Override
    public List<Pooled> pooled(String source, int limit) {
        return transactor.run("pooled tasks", Transactor.Mode.READ, session -> {
            List<Pooled> pooled = new ArrayList<>();
            try (ResultSet rows = session.prepare(StatementSql.POOLED)
                    .add(IdColumns.column(source))
                    .add(limit)
                    .query()) {
                while (rows.next()) {
                    pooled.add(new Pooled(
                            LocalPaymentRows.row(rows, source), LocalDate.parse(rows.getString(11)), rows.getInt(12)));
                }
            }
            return pooled;
        });
    }

    @Override
    public DayTotals dayTotals(String source, LocalDate date, StatementFormat.Day day) {
        Map<StoredFile, List<DayTotals.RowTotal>> files = new LinkedHashMap<>();
        files(source, date).stream()
                .filter(file -> !file.isFund())
                .forEach(file -> files.put(file, file.isImported() ? rowTotals(file.id()) : List.of()));
        return transactor.run(
                "count a day", Transactor.Mode.READ, session -> DayCounts.of(session, source, date, day, files));
    }

    @Override
    public void saveCertificate(CompletenessCertificate certificate) {
        transactor.run(
                "save certificate",
                Transactor.Mode.AUTOCOMMIT,
                session -> session.prepare(CertificateSql.SAVE)
                        .add(certificate.endpoint())
                        .add(IdColumns.column(certificate.source()))
                        .add(certificate.day().toString())
                        .add(certificate.isComplete() ? 1 : 0)
                        .add(certificate.json())
                        .add(HexFormat.of().parseHex(certificate.digest()))
                        .update());
    }

    @Override
    public List<StoredCertificate> certificates(LocalDate day) {
        return transactor.run(
                "certificates",
                Transactor.Mode.READ,
                session -> DayCounts.list(
                        session.prepare(CertificateSql.LAST).add(day.toString()), MySqlStatementStore::certificate));
    }

    static StoredCertificate certificate(ResultSet row) throws SQLException {
        return new StoredCertificate(
                row.getString("endpoint"),
                DiscrepancyRows.text(row, "source"),
                LocalDate.parse(row.getString("bill_day")),
                row.getBoolean("is_complete"),
                row.getString("body"),
                row.getString("digest_hex"),
                Params.instant(row, row.findColumn("made_at")),
                Params.instant(row, row.findColumn("confirmed_at")));
    }
}
