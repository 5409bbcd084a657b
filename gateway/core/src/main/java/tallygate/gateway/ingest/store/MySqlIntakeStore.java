package tallygate.gateway.ingest.store;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import tallygate.callback.Cause;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.TextColumns;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.PaymentInfo;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskStatus;
import tallygate.gateway.task.intake.Insertion;
import tallygate.gateway.task.intake.IntakeStore;
import tallygate.gateway.task.store.LaneIds;
import tallygate.gateway.task.store.WorkSql;
import tallygate.signature.RawRequest;

/** Group-commits inserts on a dedicated connection, usually with one statement and one round trip. */
public final class MySqlIntakeStore implements IntakeStore {
    /** Well below the 64 MiB packet size required of the server. */
    private static final long STATEMENT_BYTES_MAX = 8L << 20;

    private final Transactor connection;
    private final LaneIds lanes;
    private final Supplier<TaskId> newIds;
    private final PayloadCipher cipher;
    private final InsertPreparation preparation;

    public MySqlIntakeStore(
            Transactor connection,
            LaneIds lanes,
            Supplier<TaskId> newIds,
            PayloadCipher cipher,
            LiveAccounts liveAccounts) {
        this.preparation = new InsertPreparation(connection, liveAccounts, cipher);
        this.cipher = cipher;
        this.connection = connection;
        this.lanes = lanes;
        this.newIds = newIds;
    }

    @Override
    public int preferredBatchSize(int rows) {
        return IntakeSql.INSERT.fit(rows);
    }

    @Override
    public List<Insertion> insert(List<NewTask> batch, long owner, Duration lease) {
        check(batch);
        List<InsertRow> rows = new ArrayList<>(batch.size());
        for (NewTask task : preparation.prepare(batch)) {
            InsertRow row = InsertRow.of(task, lanes.of(task.route()), owner, lease);
            row.check();
            rows.add(row);
        }
        List<List<InsertRow>> statements = partition(rows);
        Transactor.Mode mode = statements.size() == 1 ? Transactor.Mode.AUTOCOMMIT : Transactor.Mode.TRANSACTION;
        List<Insertion> results = connection.run("insert", mode, session -> insert(session, statements, owner));
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i) instanceof Insertion.Fresh(TaskId id)
                    && !rows.get(i).task().start().equals(batch.get(i).start())) {
                // Held instead of leased: the caller must not hand it to a worker.
                results.set(i, new Insertion.Earlier(id));
            }
        }
        return results;
    }

    private List<Insertion> insert(JdbcSession session, List<List<InsertRow>> statements, long owner)
            throws SQLException {
        List<Insertion> results = new ArrayList<>();
        for (List<InsertRow> rows : statements) {
            if (InsertRow.insert(session, rows, cipher)) {
                for (InsertRow row : rows) {
                    results.add(row.inserted());
                }
            } else {
                results.addAll(new InsertConflictResolver(session, newIds, owner, cipher).resolve(rows));
            }
        }
        return results;
    }

    private static void check(List<NewTask> batch) {
        if (batch.isEmpty() || batch.size() > MultiRowSql.MAX) {
            throw new IllegalArgumentException("a batch has 1..256 tasks, got " + batch.size());
        }
        for (int i = 1; i < batch.size(); i++) {
            if (batch.get(i - 1).key().compareTo(batch.get(i).key()) >= 0) {
                throw new IllegalArgumentException("a batch must be sorted by distinct keys; violated at index " + i);
            }
        }
    }

    /** Splits the rows into supported statement sizes that fit a packet. */
    private static List<List<InsertRow>> partition(List<InsertRow> rows) {
        List<List<InsertRow>> statements = new ArrayList<>();
        int from = 0;
        while (from < rows.size()) {
            int to = from + 1;
            long bytes = rows.get(from).bytes();
            while (to < rows.size() && bytes + rows.get(to).bytes() <= STATEMENT_BYTES_MAX) {
                bytes += rows.get(to++).bytes();
            }
            int size = IntakeSql.INSERT.fit(to - from);
            statements.add(rows.subList(from, from + size));
            from += size;
        }
        return statements;
    }

    @Override
    public Insertion quarantine(NewTask task, String why) {
        int lane = lanes.of(TextColumns.truncate(task.route(), 64));
        return connection.autocommit("quarantine", session -> {
            InsertRow row = InsertRow.ended(
                    reduced(task),
                    lane,
                    TaskStatus.FAILED,
                    Sentence.of("outcome.quarantined", why).causedBy(Cause.QUARANTINED));
            return quarantine(session, row, task, why);
        });
    }

    private Insertion quarantine(JdbcSession session, InsertRow row, NewTask task, String why) throws SQLException {
        if (InsertRow.insert(session, List.of(row), cipher)) {
            return new Insertion.Quarantined(row.id(), why);
        }
        InsertConflictResolver resolver = new InsertConflictResolver(session, newIds, 0, cipher);
        StoredRow.Key key = StoredRow.Key.of(task);
        Map<StoredRow.Key, StoredRow> found = InsertConflictResolver.byKey(session, List.of(key));
        StoredRow stored = found.get(key);
        if (stored == null) {
            return quarantine(session, row.with(row.task(), newIds.get()), task, why);
        }
        return stored.id().equals(row.id())
                ? new Insertion.Quarantined(row.id(), why)
                : resolver.duplicateOrConflict(reduced(task), stored);
    }

    /** Keeps only the identity and the body, dropping anything a column could reject. */
    private static NewTask reduced(NewTask task) {
        PaymentEvent event = task.event();
        RawRequest request = task.request();
        PaymentEvent bare = new PaymentEvent(
                event.eventId(),
                "",
                "",
                "",
                "",
                "",
                OptionalLong.empty(),
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                event.digest(),
                event.content());
        RawRequest body = new RawRequest("", "", "", "", request.headers(), request.body(), "");
        return new NewTask(
                task.id(),
                task.source(),
                TextColumns.truncate(task.endpoint(), 64),
                TextColumns.truncate(task.provider(), 64),
                TextColumns.truncate(task.route(), 64),
                bare,
                "",
                body,
                new NewTask.Start.Due(),
                PaymentInfo.NONE);
    }

    @Override
    public List<Insertion> release(List<TaskId> ids, long owner) {
        checkNumber(ids);
        return connection.transaction("release", session -> {
            Batches.updateAll(session, WorkSql.RELEASE_INSERTED, ids, owner);
            return committed(session, ids);
        });
    }

    @Override
    public List<Insertion> find(List<TaskId> ids) {
        checkNumber(ids);
        return connection.autocommit("find", session -> committed(session, ids));
    }

    private static void checkNumber(List<TaskId> ids) {
        if (ids.isEmpty() || ids.size() > MultiRowSql.MAX) {
            throw new IllegalArgumentException("expected 1..256 ids, got " + ids.size());
        }
    }

    private List<Insertion> committed(JdbcSession session, List<TaskId> ids) throws SQLException {
        Map<TaskId, StoredRow> found = new InsertConflictResolver(session, newIds, 0, cipher).byId(ids);
        return ids.stream()
                .flatMap(id -> Optional.ofNullable(found.get(id)).stream())
                .map(StoredRow::earlier)
                .toList();
    }
}
