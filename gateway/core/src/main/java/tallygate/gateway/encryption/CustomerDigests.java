package tallygate.gateway.encryption;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tallygate.callback.Customer;
import tallygate.gateway.jdbc.Transactor;
import tallygate.signature.Hmac;

/**
 * Keyed hashes of customers' ids and e-mail addresses, by which tasks are found for a customer. The first round of
 * hashing is keyed by a secret in the database. If payloads are encrypted, a second round is keyed by a payload key, so
 * that a copy of the database cannot confirm a guessed address. Every node has both keys, and rotating
 * {@code privacy.keys} changes neither.
 */
public final class CustomerDigests {
    private static final byte[] PURPOSE = "customer search".getBytes(StandardCharsets.US_ASCII);

    /** @param key the payload key of the second round; 0 for none */
    public record Digests(int key, List<Long> values) {
        /** Reads {@code async_task.customer}. */
        public static Digests of(byte[] column) {
            ByteBuffer in = ByteBuffer.wrap(column);
            int key = in.remaining() < Integer.BYTES ? 0 : in.getInt();
            List<Long> values = new ArrayList<>();
            while (in.remaining() >= Long.BYTES) {
                values.add(in.getLong());
            }
            return new Digests(key, values);
        }

        public byte @Nullable [] column() {
            if (values.isEmpty()) {
                return null;
            }
            ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + values.size() * Long.BYTES);
            out.putInt(key);
            values.forEach(out::putLong);
            return out.array();
        }
    }

    private static final Digests NONE = new Digests(0, List.of());

    private final PayloadKeys keys;
    private final Transactor database;
    private final Map<Integer, Hmac> byKey = new ConcurrentHashMap<>();

    CustomerDigests(PayloadKeys keys, Transactor database) {
        this.keys = keys;
        this.database = database;
    }

    /** The digests to store. */
    public Digests of(Customer customer) {
        return customer.terms().isEmpty()
                ? NONE
                : encrypted(new Digests(
                        0, customer.terms().stream().map(this::firstRound).toList()));
    }

    /** The digest that is stored for the text under this key. */
    public long of(String text, int key) throws UnreadableException {
        long first = firstRound(Customer.normalise(text));
        return key == 0 ? first : secondRound(hmac(key, keys.find(key).getEncoded()), first);
    }

    /** A digest of any text, under the key of the second round. Payloads must be encrypted. */
    long ofText(byte[] text) {
        PayloadKeys.DataKey key = keys.oldest();
        return ByteBuffer.wrap(hmac(key.id(), key.secret().getEncoded()).of(text))
                .getLong();
    }

    /** Adds the second round, if it is missing and payloads are encrypted. */
    Digests encrypted(Digests digests) {
        if (digests.key() != 0 || !keys.isEnabled()) {
            return digests;
        }
        PayloadKeys.DataKey key = keys.oldest();
        Hmac hmac = hmac(key.id(), key.secret().getEncoded());
        return new Digests(
                key.id(),
                digests.values().stream().map(first -> secondRound(hmac, first)).toList());
    }

    private long firstRound(String term) {
        Hmac known = byKey.get(0);
        Hmac hmac = known != null ? known : hmac(0, ResultKey.of(database));
        return ByteBuffer.wrap(hmac.of(term.getBytes(StandardCharsets.UTF_8))).getLong();
    }

    private static long secondRound(Hmac hmac, long first) {
        byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(first).array();
        return ByteBuffer.wrap(hmac.of(bytes)).getLong();
    }

    /** Both secrets have another use, so a key for this one is derived. */
    private Hmac hmac(int key, byte[] secret) {
        return byKey.computeIfAbsent(
                key, _ -> Hmac.Hash.SHA256.keyed(Hmac.Hash.SHA256.keyed(secret).of(PURPOSE)));
    }
}
