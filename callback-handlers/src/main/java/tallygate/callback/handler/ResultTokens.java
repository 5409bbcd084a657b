package tallygate.callback.handler;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.signature.Hmac;

/**
 * Authenticates the results that consumers send back. Each message carries a token for its task or saga step, which the
 * result must return, so write access to the result queue is not enough to complete a task. A token is the delivery
 * number (a task's lease epoch, or a step's sequence number), a dot, and a base64url HMAC-SHA256 under a cluster-wide
 * key.
 */
public final class ResultTokens {
    /** Name of the field in messages and results. */
    public static final String FIELD = "resultToken";

    /** Name of the header, for consumers that do not read the body. */
    public static final String HEADER = "tallygate-result-token";

    private static final Logger log = LoggerFactory.getLogger(ResultTokens.class);
    private static final int KEY_BYTES_MIN = 32;
    private static final int TOKEN_CHARS_MAX = 64;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    private final Supplier<byte[]> source;
    private final AtomicLongArray refused = new AtomicLongArray(Why.values().length);
    private volatile @Nullable Hmac key;

    /** Why a result is rejected. */
    public enum Why {
        MISSING,
        /** The token is invalid or belongs to another task. */
        FORGED,
        /** The token is valid, but the task has since been leased again or reopened by an operator. */
        SUPERSEDED;

        /** As metrics and logs name it. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The result of verifying a token. */
    public sealed interface Checked {
        /**
         * The token is valid.
         *
         * @param handOut the delivery number that it was made for
         */
        record Genuine(int handOut) implements Checked {}

        /** The result must be dropped. */
        record Refused(Why why) implements Checked {}

        /** The key is unavailable; the result must be redelivered. */
        record NotNow() implements Checked {}
    }

    /** @param source supplies the cluster-wide key of at least 32 bytes; called until it succeeds once */
    public ResultTokens(Supplier<byte[]> source) {
        this.source = source;
    }

    /** Uses a random key local to this process. */
    static ResultTokens ofThisProcess() {
        byte[] fresh = new byte[KEY_BYTES_MIN];
        new SecureRandom().nextBytes(fresh);
        return new ResultTokens(() -> fresh);
    }

    /** The token subject of a task. */
    static String task(long taskId) {
        return "task " + taskId;
    }

    /**
     * @param subject the task or step; must not contain a line feed
     * @param deliveryNumber the delivery number, from 0
     * @throws RuntimeException if the key is unavailable
     */
    public String of(String subject, int deliveryNumber) {
        return deliveryNumber + "."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(mac(subject, deliveryNumber));
    }

    /** Until the key is loaded, making a token may block. */
    boolean isKeyLoaded() {
        return key != null;
    }

    /** Empty while the key is unavailable, for deliveries that can proceed without a token. */
    Optional<String> ifAvailable(String subject, int deliveryNumber) {
        try {
            return Optional.of(of(subject, deliveryNumber));
        } catch (RuntimeException e) {
            log.warn("Result token key unavailable; delivering without a token: {}", e.toString());
            return Optional.empty();
        }
    }

    /** Verifies in constant time and counts rejections. */
    public Checked check(String subject, String token) {
        if (token.isEmpty()) {
            return refused(Why.MISSING);
        }
        int dot = token.indexOf('.');
        if (token.length() > TOKEN_CHARS_MAX
                || !NUMBER.matcher(token).region(0, Math.max(0, dot)).matches()) {
            return refused(Why.FORGED);
        }
        int deliveryNumber = Integer.parseInt(token.substring(0, dot));
        byte[] expected;
        try {
            expected = of(subject, deliveryNumber).getBytes(StandardCharsets.UTF_8);
        } catch (RuntimeException e) {
            log.warn("Result token key unavailable; the result must be redelivered: {}", e.toString());
            return new Checked.NotNow();
        }
        return MessageDigest.isEqual(expected, token.getBytes(StandardCharsets.UTF_8))
                ? new Checked.Genuine(deliveryNumber)
                : refused(Why.FORGED);
    }

    /** Counts a rejection, including one that the store detected. */
    public Checked refused(Why why) {
        refused.incrementAndGet(why.ordinal());
        return new Checked.Refused(why);
    }

    /** The number of results rejected for this reason since startup. */
    public long count(Why why) {
        return refused.get(why.ordinal());
    }

    private byte[] mac(String subject, int deliveryNumber) {
        return key().of(("tallygate result\n" + subject + "\n" + deliveryNumber).getBytes(StandardCharsets.UTF_8));
    }

    private Hmac key() {
        Hmac known = key;
        if (known != null) {
            return known;
        }
        byte[] bytes = source.get();
        if (bytes.length < KEY_BYTES_MIN) {
            throw new IllegalStateException("the result token key has " + bytes.length + " bytes, less than 32");
        }
        Hmac read = Hmac.Hash.SHA256.keyed(bytes);
        key = read;
        return read;
    }
}
