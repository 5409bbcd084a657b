package tallygate.gateway.admin.web;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits how many API calls of the merchant's services, such as starting a saga or reporting a result, run at once.
 * They may use half of the connection pool, which leaves the rest to the console and the sagas. A burst waits for its
 * turn, in order of arrival. The caller responds 429 to a call that was not run.
 */
final class ShopCallLimiter {
    /** About a second of work for a healthy node. */
    static final int WAITING_MAX = 128;

    private static final Duration WAIT_MAX = Duration.ofSeconds(5);

    private final Semaphore running;
    private final Semaphore runningOrWaiting;

    ShopCallLimiter(int poolSize) {
        int runningMax = Math.max(1, poolSize / 2);
        this.running = new Semaphore(runningMax, true);
        this.runningOrWaiting = new Semaphore(runningMax + WAITING_MAX);
    }

    /**
     * For a call that spends its time waiting for a shared commit, without a connection. The more of them run at once,
     * the fewer commits they need.
     *
     * @return empty if the call was not run
     */
    Optional<AdminResponse> runWithoutTurn(Supplier<AdminResponse> call) {
        if (!runningOrWaiting.tryAcquire()) {
            return Optional.empty();
        }
        try {
            return Optional.of(call.get());
        } finally {
            runningOrWaiting.release();
        }
    }

    /**
     * @return empty if the call was not run: at once if too many wait, or else because its turn did not come in time
     */
    Optional<AdminResponse> run(Supplier<AdminResponse> call) {
        if (!runningOrWaiting.tryAcquire()) {
            return Optional.empty();
        }
        try {
            if (!running.tryAcquire(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                return Optional.empty();
            }
            try {
                return Optional.of(call.get());
            } finally {
                running.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            runningOrWaiting.release();
        }
    }
}
