package tallygate.gateway.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.text.ErrorText;

/**
 * Keeps a receiver's own words out of a delivery's error, since they may name a customer and errors reach logs and
 * alerts. If a key is configured, the words (a {@link ShopReason}) are stored encrypted in {@code shop_reason}, and the
 * error keeps only their digest. They are erased and expire with their task's or saga's payload.
 */
public final class ShopReasons {
    private static final Logger log = LoggerFactory.getLogger(ShopReasons.class);

    public static final ContentColumn CONTENT = ContentColumn.of(
            "shop_reason", "reason", List.of("digest", "task_id", "saga_row"), row -> aad(row.getLong("digest")));

    /** Takes the rest of a SELECT that gives the owner's {@code task_id} and {@code saga_row}, and has one parameter. */
    public static final String INSERT = """
        INSERT INTO shop_reason (digest, reason, payload_key, task_id, saga_row)
        SELECT ?, ?, ?, %s
            ON DUPLICATE KEY UPDATE digest = digest
        """;

    private static final String OF_TASK =
            INSERT.formatted("id, 0 FROM async_task WHERE id = ? AND payload IS NOT NULL");

    private static final String FIND = "SELECT digest, reason, payload_key FROM shop_reason WHERE digest = ? LIMIT 1";

    private final Transactor database;
    private final PayloadCipher cipher;

    public ShopReasons(Transactor database, PayloadCipher cipher) {
        this.database = database;
        this.cipher = cipher;
    }

    /** @return the error as it may be stored and logged */
    public Sentence encryptForTask(TaskId task, Sentence error) {
        return encrypt(OF_TASK, task, error);
    }

    /**
     * Never fails, since the outcome that the error belongs to matters more than its words.
     *
     * @param insert made from {@link #INSERT}
     */
    public Sentence encrypt(String insert, Object owner, Sentence error) {
        if (!cipher.isEnabled()) {
            return error;
        }
        return ShopReason.replaceWords(error, words -> {
            byte[] text = ErrorText.of(Sentence.verbatim(Masking.cards(words)))
                    .english()
                    .getBytes(UTF_8);
            long digest = 0;
            try {
                digest = cipher.keys().customers().ofText(text) & Long.MAX_VALUE;
                PayloadCipher.Ciphertext reason = cipher.encrypt(text, aad(digest));
                database.update("store reason", insert, digest, reason.bytes(), reason.key(), owner);
            } catch (StoreException e) {
                log.warn("kind={} could not store the reason that the shop gave for {}", e.kind(), owner);
            }
            return digest;
        });
    }

    /** The error with the shop's words, for a signed-in reader. It must not be stored. */
    public Sentence decrypt(Sentence error) {
        return ShopReason.restoreWords(
                error,
                digest -> database.first(
                                "find reason", row -> new String(CONTENT.readOrEmpty(row, cipher), UTF_8), FIND, digest)
                        .filter(words -> !words.isEmpty()));
    }

    private static byte[] aad(long digest) {
        return PayloadCipher.aad(
                "shop_reason", ByteBuffer.allocate(Long.BYTES).putLong(digest).array());
    }
}
