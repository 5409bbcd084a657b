package tallygate.callback.provider.read;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Objects;
import tallygate.signature.HashAlgorithm;

/**
 * SHA-256 over an event's business fields. Attempt counters, send times and nonces are excluded, so redeliveries are
 * equal. Fields are length-prefixed to keep their boundaries unambiguous.
 */
public final class BusinessDigest {
    private static final int BUFFER_BYTES = 256;

    private final MessageDigest digest = sha256();

    /** Short parts are buffered, because one long digest update costs far less than many short ones. */
    private final byte[] parts = new byte[BUFFER_BYTES];

    private int length;

    public BusinessDigest add(String name, String value) {
        part(name);
        part(value);
        return this;
    }

    /** Adds a whole value; the order of an object's members does not count. */
    public BusinessDigest add(String name, JsonValue value) {
        part(name);
        tree(value);
        return this;
    }

    /** Finishes the calculation and returns the digest. */
    public byte[] bytes() {
        flush();
        return digest.digest();
    }

    private static MessageDigest sha256() {
        return HashAlgorithm.SHA256.newDigest();
    }

    private void tree(JsonValue value) {
        switch (value) {
            case JsonValue.Fields fields -> members(fields);
            case JsonValue.Items items -> {
                mark('[');
                items.values().forEach(this::tree);
                mark(']');
            }
            case JsonValue.Text text -> {
                mark('"');
                part(text.value());
            }
            case JsonValue.Numeral numeral -> {
                mark('#');
                part(numeral.literal());
            }
            case JsonValue.Truth truth -> mark(truth.value() ? 't' : 'f');
            case JsonValue.Nothing _ -> mark('0');
        }
    }

    private void members(JsonValue.Fields fields) {
        mark('{');
        String[] names = fields.values().keySet().toArray(String[]::new);
        Arrays.sort(names);
        for (String name : names) {
            part(name);
            tree(Objects.requireNonNull(fields.values().get(name)));
        }
        mark('}');
    }

    private void mark(char kind) {
        ensureCapacity(1);
        parts[length++] = (byte) kind;
    }

    private void part(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        ensureCapacity(Integer.BYTES);
        for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            parts[length++] = (byte) (bytes.length >>> shift);
        }
        if (length + bytes.length > parts.length) {
            flush();
            digest.update(bytes);
        } else {
            System.arraycopy(bytes, 0, parts, length, bytes.length);
            length += bytes.length;
        }
    }

    private void ensureCapacity(int more) {
        if (length + more > parts.length) {
            flush();
        }
    }

    private void flush() {
        digest.update(parts, 0, length);
        length = 0;
    }
}
