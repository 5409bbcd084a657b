package tallygate.gateway.payment.store;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.encryption.Compression;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.IdColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.payment.Payment;
import tallygate.gateway.payment.PaymentTask;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;

/**
 * The rows of table {@code payment} that one transaction reads and writes. Their locks serialise the bookings of a
 * payment across nodes. A new payment has no row to lock, so its insert fails if another node was first.
 *
 * <p>A payment is known under several ids, and each has a row with the key {@code account:id}. One row, the
 * <em>root</em>, holds the payment, and the others point to it through {@code part_of}. Changes are kept in memory
 * until {@link #write}.
 */
final class PaymentRows {
    private static final String SELECT =
            "SELECT id, payment_key, part_of, state, compression FROM payment FORCE INDEX (uk_key) WHERE payment_key"
                    + " IN ((…))";
    private static final String PAGE =
            "SELECT id, payment_key, part_of, state, compression FROM payment WHERE id > ? AND part_of IS NULL ORDER"
                    + " BY id LIMIT ?";
    private static final String LAST_ID = "SELECT COALESCE(MAX(id), 0) FROM payment";
    private static final String POINTERS = "SELECT payment_key FROM payment WHERE id > ? AND id <= ? AND part_of = ?";
    private static final int SEARCH_PAGE = 50_000;
    private static final MultiRowSql READ = MultiRowSql.of(SELECT, "?");
    private static final MultiRowSql LOCK = MultiRowSql.of(SELECT + " ORDER BY payment_key FOR UPDATE", "?");
    private static final MultiRowSql INSERT = MultiRowSql.fineGrained(
            "INSERT INTO payment (payment_key, part_of, state, compression) VALUES (…) ON DUPLICATE KEY UPDATE id = id",
            "(?, ?, ?, ?)");

    /** By primary key, because a clash in the unique index would also lock the gap before it. */
    private static final MultiRowSql REPLACE = MultiRowSql.fineGrained("""
        INSERT INTO payment (payment_key, part_of, state, compression, id) VALUES (…)
            ON DUPLICATE KEY UPDATE part_of = VALUES(part_of), state = VALUES(state), compression = VALUES(compression)
        """, "(?, ?, ?, ?, ?)");

    /** @param id 0 for a row that is not stored yet */
    private record Stored(long id, String key, @Nullable String partOf, Compression.@Nullable Stored state) {}

    private final JdbcSession session;
    private final MultiRowSql select;
    private final Map<String, Stored> stored = new LinkedHashMap<>();
    private final Map<String, Optional<Payment>> decoded = new HashMap<>();
    private final Set<String> asked = new HashSet<>();
    private final List<Stored> inserts = new ArrayList<>();
    private final List<Stored> updates = new ArrayList<>();
    private final PaymentLog log;
    private final SortedSet<String> logged = new TreeSet<>();

    PaymentRows(JdbcSession session, boolean locks) {
        this.session = session;
        this.select = locks ? LOCK : READ;
        this.log = new PaymentLog(session);
    }

    static String key(String account, String id) {
        return IdColumns.text(account + ":" + id);
    }

    /** Every key that the task's event names, also under the account's earlier names. */
    static List<String> keys(PaymentTask task) {
        List<String> keys = new ArrayList<>();
        for (String account : task.accounts()) {
            task.fact().keys().forEach(id -> keys.add(key(account, id)));
        }
        return keys;
    }

    /** Reads these keys and the rows that they point to. */
    void load(Collection<String> keys) throws SQLException {
        Set<String> wanted = new TreeSet<>();
        keys.stream().filter(key -> !asked.contains(key)).forEach(wanted::add);
        while (!wanted.isEmpty()) {
            List<String> round = List.copyOf(wanted);
            asked.addAll(round);
            wanted.clear();
            Batches.forEach(
                    session, select, round.stream().map(PaymentRows::bytes).toList(), found -> {
                        Stored row = keep(found);
                        if (row.partOf() != null && !asked.contains(row.partOf())) {
                            wanted.add(row.partOf());
                        }
                    });
        }
    }

    /** Treats each of these keys without a row as damaged if it has a log. */
    void findLost(List<String> keys) throws SQLException {
        log.load(keys);
        keys.stream()
                .filter(key -> log.length(key) > 0)
                .forEach(key -> stored.putIfAbsent(key, new Stored(0, key, null, null)));
    }

    void loadKeysOf(List<PaymentTask> tasks) throws SQLException {
        load(tasks.stream().flatMap(task -> keys(task).stream()).toList());
    }

    /** Reads the next rows that point to no other, and returns their ids. */
    List<Long> loadPage(long afterId, int limit) throws SQLException {
        return session.prepare(PAGE, afterId, limit).list(found -> keep(found).id());
    }

    /** The keys that point to this one. It reads the whole table, in pages. */
    List<String> searchPointers(String root) throws SQLException {
        List<String> keys = new ArrayList<>();
        long last = session.prepare(LAST_ID).number();
        for (long after = 0; after < last; after += SEARCH_PAGE) {
            keys.addAll(session.prepare(POINTERS, after, after + SEARCH_PAGE, bytes(root))
                    .list(row -> row.text("payment_key")));
        }
        return keys;
    }

    private Stored keep(Row found) throws SQLException {
        byte @Nullable [] state = found.getBytes("state");
        var row = new Stored(
                found.getLong("id"),
                found.text("payment_key"),
                found.has("part_of") ? found.text("part_of") : null,
                state == null ? null : new Compression.Stored(found.getInt("compression"), state));
        stored.put(row.key(), row);
        asked.add(row.key());
        return row;
    }

    Set<String> loadedKeys() {
        return stored.keySet();
    }

    boolean exists(String key) {
        return stored.containsKey(key);
    }

    boolean holdsPayment(String key) {
        Stored row = stored.get(key);
        return row != null && row.state() != null;
    }

    /** The key of the row that holds the payment; the key itself if it is unknown. */
    String root(String key) {
        String root = key;
        // Bounded, in case damaged rows point to each other.
        for (int i = 0; i <= stored.size(); i++) {
            Stored row = stored.get(root);
            if (row == null || row.partOf() == null || !exists(row.partOf())) {
                break;
            }
            root = row.partOf();
        }
        return root;
    }

    /** @throws IllegalArgumentException if the row is damaged */
    Payment payment(String root) {
        Stored row = stored.get(root);
        if (row == null) {
            return Payment.EMPTY;
        }
        if (row.state() == null) {
            throw new IllegalArgumentException("the stored payment is missing");
        }
        return PaymentCodec.decode(
                Compression.decompress(row.state().code(), row.state().bytes()));
    }

    /** The payment of any of its keys; empty if its row is damaged. */
    Optional<Payment> intact(String key) {
        return decoded.computeIfAbsent(root(key), root -> {
            try {
                return Optional.of(payment(root));
            } catch (IllegalArgumentException _) {
                return Optional.empty();
            }
        });
    }

    /** Whether a loaded key of the task leads to a record that lists it. */
    boolean lists(PaymentTask task) {
        return keys(task).stream().anyMatch(key -> exists(key) && lists(key, task.id()));
    }

    boolean lists(String key, TaskId task) {
        return intact(key).filter(payment -> payment.taskIds().contains(task)).isPresent();
    }

    /**
     * Stores the payment, and logs what has changed if it has a log or needs one.
     *
     * @param parts by key, the stored payments that it was made from; the root's comes first
     */
    void put(String root, SequencedMap<String, Payment> parts, Payment payment) {
        Payment after = log.append(root, parts, payment);
        add(root, null, Compression.compress(PaymentCodec.encode(after)));
        if (after.logLength() > 0) {
            logged.add(root);
        }
    }

    void put(String root, Payment before, Payment after) {
        put(root, new LinkedHashMap<>(Map.of(root, before)), after);
    }

    void point(String key, String root) {
        add(key, root, null);
    }

    private void add(String key, @Nullable String partOf, Compression.@Nullable Stored state) {
        Stored old = stored.get(key);
        (old == null ? inserts : updates).add(new Stored(old == null ? 0 : old.id(), key, partOf, state));
    }

    void write() throws SQLException {
        inserts.sort((one, other) -> one.key().compareTo(other.key()));
        if (Batches.update(session, INSERT, inserts, PaymentRows::bind) != inserts.size()) {
            throw new StoreException(StoreException.Kind.TRANSIENT, "another node has just stored the same payment");
        }
        Batches.update(session, REPLACE, updates, PaymentRows::bind);
        log.write();
        DueChecks.add(session, logged);
    }

    private static void bind(Params to, Stored row) throws SQLException {
        to.addBlob(bytes(row.key()))
                .addBlob(row.partOf() == null ? null : bytes(row.partOf()))
                .addBlob(row.state() == null ? null : row.state().bytes())
                .add(row.state() == null ? Compression.NONE : row.state().code());
        if (row.id() != 0) {
            to.add(row.id());
        }
    }

    static byte[] bytes(String key) {
        return key.getBytes(StandardCharsets.UTF_8);
    }
}
