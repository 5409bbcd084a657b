package tallygate.gateway.http.codec;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;

/** A counter shared by a listener's connections. The limit is a parameter because it can be reloaded. */
public final class Budget {
    private final AtomicLong used = new AtomicLong();

    public boolean tryAcquire(long amount, long max) {
        LongPredicate fits = before -> before + amount <= max;
        return fits.test(used.getAndUpdate(before -> fits.test(before) ? before + amount : before));
    }

    public void release(long amount) {
        used.addAndGet(-amount);
    }

    public boolean isExhausted(long max) {
        return used.get() >= max;
    }

    public long used() {
        return used.get();
    }
}
