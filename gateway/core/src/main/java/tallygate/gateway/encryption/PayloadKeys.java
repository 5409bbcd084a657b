package tallygate.gateway.encryption;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Row;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;

/**
 * Data keys for payloads: generated daily, wrapped by the newest configured key and cached once unwrapped. Each
 * encrypts fewer than 2^32 rows, the limit for random nonces.
 */
public final class PayloadKeys {
    private static final int BYTES = 32;
    private static final String DUTY =
            "INSERT INTO duty (name) VALUES ('payload-key') ON DUPLICATE KEY UPDATE name = name";
    private static final String LOCK_DUTY = "SELECT name FROM duty WHERE name = 'payload-key' FOR UPDATE";
    private static final String TABLE =
            "SELECT 1 FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = 'payload_key'";
    private static final String LAST = "SELECT COALESCE(MAX(id), 0) FROM payload_key";
    private static final String RECENT = """
        SELECT id, wrapped_by, wrapped
          FROM payload_key
         WHERE wrapped_by = ? AND created_at > UTC_TIMESTAMP(3) - INTERVAL 1 DAY
         ORDER BY id DESC
         LIMIT 1
        """;
    private static final String FIND = "SELECT id, wrapped_by, wrapped FROM payload_key WHERE id = ?";
    private static final String ALL = "SELECT id, wrapped_by, wrapped FROM payload_key ORDER BY id";
    private static final String ADD = "INSERT INTO payload_key (id, wrapped_by, wrapped) VALUES (?, ?, ?)";
    private static final String REWRAP =
            "UPDATE payload_key SET wrapped_by = ?, wrapped = ? WHERE id = ? AND wrapped_by = ?";

    private final WrappingKeys wrapping;
    private final Transactor database;
    private final SecureRandom random = new SecureRandom();
    private final Map<Integer, SecretKey> unwrapped = new ConcurrentHashMap<>();
    private final CustomerDigests customers;
    private volatile @Nullable DataKey current;
    private volatile @Nullable DataKey oldest;

    public PayloadKeys(WrappingKeys wrapping, Transactor database) {
        this.wrapping = wrapping;
        this.database = database;
        this.customers = new CustomerDigests(this, database);
    }

    public CustomerDigests customers() {
        return customers;
    }

    record DataKey(int id, SecretKey secret) {}

    private record Wrapped(int id, String by, byte[] bytes) {}

    boolean isEnabled() {
        return !wrapping.isEmpty();
    }

    /** @throws StoreException before {@link #prepare} succeeded */
    DataKey current() {
        DataKey now = current;
        if (now == null) {
            throw new StoreException(StoreException.Kind.UNAVAILABLE, "no payload key is loaded yet");
        }
        return now;
    }

    /**
     * The oldest key that the newest configured key unwraps. It stays the same from day to day and from node to node.
     */
    DataKey oldest() {
        DataKey known = oldest;
        return known == null ? current() : known;
    }

    /** @throws UnreadableException when no configured key unwraps it */
    public SecretKey find(int id) throws UnreadableException {
        SecretKey known = unwrapped.get(id);
        if (known != null) {
            return known;
        }
        Optional<Wrapped> row = database.first("find payload key", PayloadKeys::wrapped, FIND, id);
        if (row.isEmpty()) {
            throw new UnreadableException("cannot be decrypted: the key is not in table payload_key");
        }
        SecretKey found = unwrap(row.get());
        unwrapped.put(id, found);
        return found;
    }

    /**
     * Loads or creates today's key. Call periodically.
     *
     * @return why payloads must not be written; empty if they may
     */
    Optional<String> prepare() {
        Optional<String> fault = loadOldest();
        if (fault.isEmpty() && isEnabled()) {
            database.update("payload key duty", DUTY);
            current = database.transaction("payload key of today", this::loadOrCreateCurrent);
        }
        return fault;
    }

    /** What {@link #prepare} would return. Writes nothing, and works before the schema exists. */
    public Optional<String> check() {
        boolean hasTable = database.read(
                "payload key table", session -> session.prepare(TABLE).exists());
        return hasTable ? loadOldest() : Optional.empty();
    }

    private Optional<String> loadOldest() {
        List<Wrapped> all = all();
        if (!isEnabled()) {
            return all.isEmpty()
                    ? Optional.empty()
                    : Optional.of("payloads are encrypted with keys " + wrappers(all) + ", but privacy.keys is empty");
        }
        DataKey first = null;
        for (Wrapped row : all) {
            if (row.by().equals(wrapping.newest())) {
                try {
                    SecretKey secret = unwrap(row);
                    first = first == null ? new DataKey(row.id(), secret) : first;
                } catch (UnreadableException e) {
                    return Optional.of("payload key " + row.id() + " cannot be unwrapped with privacy.keys \""
                            + row.by() + "\": it was wrapped with a different key of that name");
                }
            }
        }
        oldest = first;
        return Optional.empty();
    }

    private static List<String> wrappers(List<Wrapped> all) {
        return all.stream().map(Wrapped::by).distinct().toList();
    }

    /** Ids of wrapping keys that are in use but no longer configured. */
    List<String> missing() {
        return wrappers(all()).stream().filter(by -> wrapping.key(by).isEmpty()).toList();
    }

    private DataKey loadOrCreateCurrent(JdbcSession session) throws SQLException {
        session.prepare(LOCK_DUTY).exists();
        List<Wrapped> recent = session.prepare(RECENT, wrapping.newest()).list(PayloadKeys::wrapped);
        if (!recent.isEmpty()) {
            try {
                return new DataKey(recent.getFirst().id(), unwrap(recent.getFirst()));
            } catch (UnreadableException e) {
                throw new StoreException(StoreException.Kind.REFUSED, "payload key: " + e.getMessage());
            }
        }
        byte[] fresh = new byte[BYTES];
        random.nextBytes(fresh);
        int id = (int) session.prepare(LAST).number() + 1;
        session.update(ADD, id, wrapping.newest(), wrap(id, fresh));
        return new DataKey(id, WrappingKeys.key(fresh));
    }

    /** The id of the wrapping key for new data keys. */
    public String newest() {
        return wrapping.newest();
    }

    /**
     * Rewraps older data keys with the newest wrapping key, in the caller's transaction.
     *
     * @return the number rewrapped, by previous wrapping key
     */
    public Map<String, Integer> rewrap(JdbcSession session) throws SQLException {
        Map<String, Integer> done = new TreeMap<>();
        for (Wrapped row : session.prepare(ALL).list(PayloadKeys::wrapped)) {
            if (!row.by().equals(wrapping.newest()) && wrapping.key(row.by()).isPresent()) {
                done.merge(row.by(), rewrap(session, row), Integer::sum);
            }
        }
        return done;
    }

    private int rewrap(JdbcSession session, Wrapped row) throws SQLException {
        byte[] plain;
        try {
            plain = unwrap(row).getEncoded();
        } catch (UnreadableException e) {
            throw new StoreException(StoreException.Kind.REFUSED, "payload key " + row.id() + " " + e.getMessage());
        }
        return session.update(REWRAP, wrapping.newest(), wrap(row.id(), plain), row.id(), row.by());
    }

    private byte[] wrap(int id, byte[] plain) {
        String by = wrapping.newest();
        return Gcm.encrypt(wrapping.key(by).orElseThrow(), plain, aad(id, by));
    }

    private SecretKey unwrap(Wrapped row) throws UnreadableException {
        SecretKey by = wrapping.key(row.by())
                .orElseThrow(() -> new UnreadableException(
                        "cannot be decrypted: its wrapping key \"" + row.by() + "\" is not among privacy.keys"));
        return WrappingKeys.key(Gcm.decrypt(by, row.bytes(), aad(row.id(), row.by())));
    }

    private static byte[] aad(int id, String by) {
        return PayloadCipher.aad(
                "payload_key", ByteBuffer.allocate(4).putInt(id).array(), by.getBytes(StandardCharsets.UTF_8));
    }

    private List<Wrapped> all() {
        return database.list("payload keys", PayloadKeys::wrapped, ALL);
    }

    private static Wrapped wrapped(Row row) throws SQLException {
        return new Wrapped(row.getInt("id"), row.getString("wrapped_by"), row.getBytes("wrapped"));
    }

    /** The number of data keys per wrapping key. */
    Map<String, Integer> counts() {
        return all().stream().collect(Collectors.toMap(Wrapped::by, _ -> 1, Integer::sum));
    }
}
