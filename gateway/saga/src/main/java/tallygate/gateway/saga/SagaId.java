package tallygate.gateway.saga;

import java.util.HexFormat;
import tallygate.signature.HashAlgorithm;

/** Identifies one saga instance. Retries of its trigger derive the same id. */
public record SagaId(String value) {
    public static final int LENGTH_MAX = 40;
    private static final int DIGEST_BYTES = 16;

    public SagaId {
        if (!value.matches("[A-Za-z0-9_-]{1," + LENGTH_MAX + "}")) {
            throw new IllegalArgumentException(
                    "a saga id has 1.." + LENGTH_MAX + " letters, digits, _ and -, got " + value.length());
        }
    }

    /** @param identity the deduplication key: the effect key, the event identity or the caller's idempotency key */
    public static SagaId derived(String sagaType, String identity) {
        byte[] digest = HashAlgorithm.SHA256.of(sagaType + '\n' + identity);
        return new SagaId("sg" + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES));
    }

    /** The id of the saga that runs this one again. It is derived, so a saga has at most one re-run. */
    public SagaId rerun() {
        return derived("", "rerun\n" + value);
    }

    /** The saga that a result of {@link #request} belongs to. */
    public static SagaId ofRequest(String requestId) {
        return new SagaId(requestId.substring(0, requestId.indexOf(':')));
    }

    /** The request id of a step or of its compensation. */
    public String request(Direction direction, int seq) {
        return switch (direction) {
            case FORWARD -> value + ":s" + seq;
            case COMPENSATION -> value + ":c:s" + seq;
        };
    }

    @Override
    public String toString() {
        return value;
    }
}
