package tallygate.loadtest.drive;

import java.util.concurrent.atomic.AtomicInteger;

/** Distributes a feed's messages among loops, each once. */
public final class Cursor {
    private final int size;
    private final AtomicInteger next = new AtomicInteger();

    public Cursor(int size) {
        this.size = size;
    }

    /** Returns the next message, or a negative number if none is left. */
    int take() {
        int message = next.getAndIncrement();
        if (message < size) {
            return message;
        }
        next.set(size);
        return -1;
    }

    public boolean isUsedUp() {
        return next.get() >= size;
    }
}
