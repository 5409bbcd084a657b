package tallygate.gateway.worker.dispatch;

import tallygate.gateway.task.RecoveredRequests;
import tallygate.gateway.task.StoredTask;
import tallygate.signature.HashAlgorithm;

/**
 * Derives the key that a receiver deduplicates on. It depends only on the row, so it is the same for every attempt and
 * node. Unquoted visible ASCII, at most 128 characters.
 */
public final class IdempotencyKey {
    private static final int CHARS_MAX = 128;

    private IdempotencyKey() {}

    /** The effect key, else the event identity {@code account:event:id}; no effect kind is named {@code event}. */
    public static String of(StoredTask task) {
        // A task of the ledger's own that brings an event is delivered as that event.
        String brought = task.payment().ledger().sourceEvent();
        return of(
                task.source(),
                task.payment().booking().isKeyedByEffect() ? task.effectKey() : "",
                brought.isEmpty() ? task.eventId() : brought);
    }

    static String of(String source, String effectKey, String eventId) {
        String plain = effectKey.isEmpty() ? source + ":event:" + RecoveredRequests.providerId(eventId) : effectKey;
        return isPlain(plain) ? plain : "sha256:" + HashAlgorithm.SHA256.hex(plain);
    }

    private static boolean isPlain(String key) {
        return key.length() <= CHARS_MAX && key.chars().allMatch(c -> c > ' ' && c < 0x7F);
    }
}
