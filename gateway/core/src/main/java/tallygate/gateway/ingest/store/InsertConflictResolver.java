package tallygate.gateway.ingest.store;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.encryption.ConflictRequests;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.RequestBytes;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.DedupKey;
import tallygate.gateway.task.NewTask;
import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.intake.Insertion;

/**
 * Finds out what became of each row when an insert has added fewer rows than it was given. It compares the task id and
 * the <em>key</em> (account and event id) with what is stored. Same id and key: the row is new. Same id, different key:
 * an id collision, so the row gets a new id. Key stored under another id: a duplicate if the content is equal, and
 * otherwise a conflict, which is recorded for an operator.
 */
final class InsertConflictResolver {
    private static final Logger log = LoggerFactory.getLogger(InsertConflictResolver.class);
    private static final int MAX_ATTEMPTS = 5;

    private final JdbcSession session;
    private final Supplier<TaskId> newIds;
    private final long owner;
    private final PayloadCipher cipher;

    InsertConflictResolver(JdbcSession session, Supplier<TaskId> newIds, long owner, PayloadCipher cipher) {
        this.cipher = cipher;
        this.session = session;
        this.newIds = newIds;
        this.owner = owner;
    }

    /** @return one result per row, in order */
    List<Insertion> resolve(List<InsertRow> rows) throws SQLException {
        Map<TaskId, StoredRow> byId = byId(rows.stream().map(InsertRow::id).toList());
        Map<StoredRow.Key, StoredRow> byKey = byKey(
                session,
                rows.stream()
                        .filter(row -> !isMine(row, byId.get(row.id())))
                        .map(row -> StoredRow.Key.of(row.task()))
                        .toList());

        List<Insertion> results = new ArrayList<>(rows.size());
        for (InsertRow row : rows) {
            StoredRow own = byId.get(row.id());
            if (own != null && isMine(row, own)) {
                results.add(own.resultOfRetry(row, owner));
                continue;
            }
            StoredRow stored = byKey.get(StoredRow.Key.of(row.task()));
            results.add(stored != null ? besideStored(row, stored) : insertAlone(row, own != null));
        }
        return results;
    }

    private static boolean isMine(InsertRow row, @Nullable StoredRow stored) {
        return stored != null && stored.key().equals(StoredRow.Key.of(row.task())) && stored.hasContentOf(row.task());
    }

    /**
     * Handles a row whose key is stored already. If the stored task is a recovered copy that gives the route less than
     * this webhook would, the webhook is inserted too, under a derived event id.
     */
    private Insertion besideStored(InsertRow row, StoredRow stored) throws SQLException {
        NewTask task = row.task();
        boolean outranks = stored.isCopy()
                && !task.request().remoteAddress().startsWith(RecoveredRequests.MARK)
                && !task.payment().route().isIgnored()
                && stored.fallsShortOf(task);
        if (!outranks) {
            return duplicateOrConflict(task, stored);
        }
        var key = new DedupKey(
                task.source(), RecoveredRequests.idAfterCopy(task.event().eventId()));
        return resolve(List.of(row.with(task.withKey(key), row.id()))).getFirst();
    }

    /** Distinguishes duplicates from conflicts, and records each distinct conflicting content once. */
    Insertion duplicateOrConflict(NewTask task, StoredRow stored) throws SQLException {
        if (stored.hasContentOf(task)) {
            return new Insertion.Duplicate(stored.id());
        }
        byte[] content = task.event().content();
        boolean isBody = Arrays.equals(content, task.request().body());
        Optional<byte[]> more = isBody ? Optional.empty() : Optional.of(content);
        PayloadCipher.Ciphertext request = cipher.isEnabled()
                ? cipher.encrypt(
                        PayloadCipher.pack(task.request(), more),
                        ConflictRequests.aad(stored.id(), task.event().digest()))
                : new PayloadCipher.Ciphertext(0, RequestBytes.whole(task.request()));
        session.prepare(IntakeSql.CONFLICT)
                .add(stored.id().value())
                .add(stored.key().source())
                .add(stored.key().eventId())
                .add(task.endpoint())
                .add(task.event().digest())
                .add(task.event().amountMinor())
                .add(task.event().currency())
                .add(request.bytes())
                .addOrNull(isBody || request.key() != 0 ? null : content)
                .add(request.key())
                .update();
        return new Insertion.Conflict(stored.id());
    }

    /** Inserts a row whose id collided. */
    private Insertion insertAlone(InsertRow first, boolean isIdTaken) throws SQLException {
        InsertRow row = isIdTaken ? renumbered(first) : first;
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            if (InsertRow.insert(session, List.of(row), cipher)) {
                return row.inserted();
            }
            StoredRow stored =
                    byKey(session, List.of(StoredRow.Key.of(row.task()))).get(StoredRow.Key.of(row.task()));
            if (stored != null) {
                return stored.id().equals(row.id()) && stored.hasContentOf(row.task())
                        ? stored.resultOfRetry(row, owner)
                        : besideStored(row, stored);
            }
            if (byId(List.of(row.id())).containsKey(row.id())) {
                row = renumbered(row);
            }
        }
        throw new StoreException(
                StoreException.Kind.TRANSIENT,
                "insert: a row lost " + MAX_ATTEMPTS + " races with concurrent inserts; retry");
    }

    private InsertRow renumbered(InsertRow row) {
        TaskId id = newIds.get();
        log.error("task={} id collision; inserting as {}. Is a node number used twice?", row.id(), id);
        return row.with(row.task(), id);
    }

    Map<TaskId, StoredRow> byId(List<TaskId> ids) throws SQLException {
        Map<TaskId, StoredRow> found = new HashMap<>();
        Batches.list(session, IntakeSql.BY_ID, ids, StoredRow::read).forEach(row -> found.put(row.id(), row));
        return found;
    }

    /** One query per account, which every server version runs as an index range, unlike a list of pairs. */
    static Map<StoredRow.Key, StoredRow> byKey(JdbcSession session, List<StoredRow.Key> keys) throws SQLException {
        Map<String, List<byte[]>> byAccount = new HashMap<>();
        for (StoredRow.Key key : keys) {
            byAccount
                    .computeIfAbsent(new String(key.source(), StandardCharsets.UTF_8), _ -> new ArrayList<>())
                    .add(key.eventId());
        }
        Map<StoredRow.Key, StoredRow> found = new HashMap<>();
        for (Map.Entry<String, List<byte[]>> account : byAccount.entrySet()) {
            byte[] source = account.getKey().getBytes(StandardCharsets.UTF_8);
            Batches.list(session, IntakeSql.BY_KEY, account.getValue(), StoredRow::read, source)
                    .forEach(row -> found.put(row.key(), row));
        }
        return found;
    }
}
