package tallygate.gateway.admin.web;

import java.util.concurrent.Semaphore;

/**
 * Limits the memory that request bodies on the management port take together. A request whose body gets no share is
 * answered with 429.
 *
 * <p>There are three pools. A small body comes from the one that is open to all, so that a checkout needs no
 * authentication before it is read. Any other body, and a small one while that pool is exhausted, comes from the pool
 * for authenticated or for anonymous callers. Anonymous callers therefore cannot take what valid tokens need.
 */
final class BodyBudget {
    static final int BODY_MAX = 1 << 20;
    static final int SMALL_MAX = 16 << 10;

    /** An upload is streamed. Its buffers take as much memory as a parsed body of this size. */
    static final int UPLOAD_WEIGHT = 64 << 10;

    private final Semaphore small;
    private final Semaphore authenticated;
    private final Semaphore anonymous;

    /**
     * Deeply nested JSON takes about 50 times its size once it is parsed. Few small bodies are parsed at once, since
     * their calls are bounded by number too.
     */
    BodyBudget(long heapBytes) {
        this.small = pool(heapBytes / 64);
        this.authenticated = pool(heapBytes / 128);
        this.anonymous = pool(heapBytes / 512);
    }

    /** The largest request fits however small the heap is. */
    private static Semaphore pool(long bytes) {
        return new Semaphore(Math.clamp(bytes, BODY_MAX, Integer.MAX_VALUE));
    }

    /** One request's part of the budget, at first nothing. */
    final class Share {
        private Semaphore pool = small;
        private int bytes;

        boolean trySmall(int wanted) {
            return tryHold(small, wanted);
        }

        boolean tryAs(boolean isAuthenticated, int wanted) {
            return tryHold(isAuthenticated ? authenticated : anonymous, wanted);
        }

        /** Gives back what this share holds, and takes the wanted bytes. If that fails, it holds nothing. */
        private synchronized boolean tryHold(Semaphore from, int wanted) {
            shrinkTo(0);
            if (!from.tryAcquire(wanted)) {
                return false;
            }
            pool = from;
            bytes = wanted;
            return true;
        }

        synchronized void shrinkTo(int kept) {
            if (kept < bytes) {
                pool.release(bytes - kept);
                bytes = kept;
            }
        }
    }
}
