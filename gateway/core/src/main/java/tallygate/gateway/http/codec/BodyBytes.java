package tallygate.gateway.http.codec;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/**
 * Buffers one body against the shared budget. Memory is allocated as bytes arrive, so declaring a large body costs
 * nothing. A body of known length ends in an array of exactly that size.
 */
public final class BodyBytes {
    private static final int FIRST_BYTES = 8 << 10;

    /** A body up to this size, as nearly every webhook is, may take the budget to twice its limit. */
    private static final int SMALL_BYTES = 16 << 10;

    private static final byte[] NOTHING = {};

    private final int max;
    private final Budget budget;
    private final long budgetMax;
    private byte[] bytes = NOTHING;
    private int size;

    /** @param max maximum body size */
    BodyBytes(int max, Budget budget, long budgetMax) {
        this.max = max;
        this.budget = budget;
        this.budgetMax = budgetMax;
    }

    int size() {
        return size;
    }

    /** Returns false, consuming nothing, if the shared budget is exhausted. */
    boolean append(ByteBuf from, int count) {
        if (count > bytes.length - size && !grow(size + count)) {
            return false;
        }
        from.readBytes(bytes, size, count);
        size += count;
        return true;
    }

    /**
     * Returns an array of the exact size. It stays charged to the budget until {@link #release}, or until the caller
     * releases that size.
     */
    public byte[] exact() {
        if (bytes.length > size) {
            budget.release(bytes.length - size);
            bytes = Arrays.copyOf(bytes, size);
        }
        return bytes;
    }

    public void release() {
        budget.release(bytes.length);
        bytes = NOTHING;
        size = 0;
    }

    private boolean grow(int needed) {
        int capacity = Math.min(max, Math.max(FIRST_BYTES, Math.max(needed, 2 * bytes.length)));
        long limit = capacity <= SMALL_BYTES ? 2 * Math.min(budgetMax, Long.MAX_VALUE / 2) : budgetMax;
        if (!budget.tryAcquire(capacity - bytes.length, limit)) {
            return false;
        }
        bytes = Arrays.copyOf(bytes, capacity);
        return true;
    }
}
