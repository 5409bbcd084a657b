package tallygate.gateway.encryption;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import tallygate.callback.Sentence;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskContent;
import tallygate.signature.RawRequest;

/** Encrypts payloads if a key is configured, and decrypts those of any known key. */
public final class PayloadCipher {
    private final PayloadKeys keys;
    private final AtomicLong unreadable = new AtomicLong();

    public PayloadKeys keys() {
        return keys;
    }

    public PayloadCipher(PayloadKeys keys) {
        this.keys = keys;
    }

    /** @param key 0 for plaintext */
    public record Ciphertext(int key, byte[] bytes) {}

    public boolean isEnabled() {
        return keys.isEnabled();
    }

    /** @param aad associated data that identifies the row; see {@link #aad} */
    public Ciphertext encrypt(byte[] plain, byte[] aad) {
        if (!isEnabled()) {
            return new Ciphertext(0, plain);
        }
        PayloadKeys.DataKey key = keys.current();
        return new Ciphertext(key.id(), Gcm.encrypt(key.secret(), plain, aad));
    }

    /** For a column in which an empty value means that there is none. */
    public Ciphertext encryptUnlessEmpty(byte[] plain, byte[] aad) {
        return plain.length == 0 ? new Ciphertext(0, plain) : encrypt(plain, aad);
    }

    public byte[] decrypt(Ciphertext ciphertext, byte[] aad) throws UnreadableException {
        if (ciphertext.key() == 0) {
            return ciphertext.bytes();
        }
        try {
            return Gcm.decrypt(keys.find(ciphertext.key()), ciphertext.bytes(), aad);
        } catch (UnreadableException e) {
            unreadable.incrementAndGet();
            throw new UnreadableException(Sentence.of("outcome.encrypted", ciphertext.key(), e));
        }
    }

    /** @throws StoreException REFUSED, with advice for the operator, if decryption fails */
    public byte[] decryptOrFail(Ciphertext ciphertext, byte[] aad) {
        try {
            return decrypt(ciphertext, aad);
        } catch (UnreadableException e) {
            throw refusal(e);
        }
    }

    static StoreException refusal(UnreadableException cause) {
        return new StoreException(StoreException.Kind.REFUSED, Sentence.of("outcome.put-key-back", cause));
    }

    /** Decryption failures since startup. */
    long unreadable() {
        return unreadable.get();
    }

    /** The order and amount that a task's ciphertext authenticates. */
    public record BusinessFields(byte[] bizId, OptionalLong amountMinor, String currency) {}

    /** Associated data for a task. It includes order and amount, so tampering with those makes decryption fail. */
    public static byte[] taskAad(long id, byte[] source, byte[] eventId, BusinessFields business) {
        byte[] numbers = ByteBuffer.allocate(17)
                .putLong(id)
                .put((byte) (business.amountMinor().isPresent() ? 1 : 0))
                .putLong(business.amountMinor().orElse(0))
                .array();
        byte[] currency = business.currency().getBytes(StandardCharsets.UTF_8);
        return aad("async_task", numbers, source, eventId, business.bizId(), currency);
    }

    /** Associated data that binds a ciphertext to a table and to a row's identifying values. */
    public static byte[] aad(String table, byte[]... values) {
        int length = table.length();
        for (byte[] value : values) {
            length += 4 + value.length;
        }
        ByteBuffer aad = ByteBuffer.allocate(length).put(table.getBytes(StandardCharsets.US_ASCII));
        for (byte[] value : values) {
            aad.putInt(value.length).put(value);
        }
        return aad.array();
    }

    /** Serialises request and content together. */
    public static byte[] pack(RawRequest request, Optional<byte[]> content) {
        byte[] whole = RequestBytes.whole(request);
        byte[] more = content.orElse(new byte[0]);
        return ByteBuffer.allocate(5 + whole.length + more.length)
                .put((byte) (content.isPresent() ? 1 : 0))
                .putInt(whole.length)
                .put(whole)
                .put(more)
                .array();
    }

    public static byte[] pack(TaskContent content) {
        RawRequest request = content.request();
        return pack(request, Optional.of(content.content()).filter(bytes -> !Arrays.equals(bytes, request.body())));
    }

    /** @throws IllegalArgumentException if the bytes are damaged */
    public static TaskContent unpack(byte[] packed) {
        int length = packed.length < 5 ? -1 : ByteBuffer.wrap(packed).getInt(1);
        if (length < 0 || length > packed.length - 5) {
            throw new IllegalArgumentException("its length is damaged");
        }
        boolean hasContent = packed[0] == 1;
        RawRequest request = RequestBytes.whole(Arrays.copyOfRange(packed, 5, 5 + length));
        byte[] content = Arrays.copyOfRange(packed, 5 + length, packed.length);
        return new TaskContent(request, hasContent ? content : request.body());
    }
}
