package tallygate.gateway.http;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes responses from any thread to one event loop. Only the first entry wakes the loop, so a commit that completes
 * hundreds of requests wakes each loop once.
 */
final class ResponseQueue implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(ResponseQueue.class);

    private final Executor loop;
    private final AtomicReference<@Nullable Entry> newest = new AtomicReference<>();

    /** An intrusive list node, so queueing allocates nothing. */
    abstract static class Entry {
        private @Nullable Entry next;

        /** On the event loop. */
        abstract void deliver();
    }

    ResponseQueue(Executor loop) {
        this.loop = loop;
    }

    /** @param entry not in a queue yet */
    void put(Entry entry) {
        @Nullable Entry before;
        do {
            before = newest.get();
            entry.next = before;
        } while (!newest.compareAndSet(before, entry));
        if (before == null) {
            wake();
        }
    }

    private void wake() {
        try {
            loop.execute(this);
        } catch (RejectedExecutionException e) {
            log.debug("Dropping responses because the listener is closed", e);
        }
    }

    /** Delivers the queued responses on the event loop, oldest first. */
    @Override
    public void run() {
        @Nullable Entry oldest = reversed(newest.getAndSet(null));
        while (oldest != null) {
            Entry entry = oldest;
            oldest = entry.next;
            entry.next = null;
            deliver(entry);
        }
    }

    private static void deliver(Entry entry) {
        try {
            entry.deliver();
        } catch (RuntimeException e) {
            log.error("Could not write a response; the sender will retry", e);
        }
    }

    private static @Nullable Entry reversed(@Nullable Entry newest) {
        @Nullable Entry oldest = null;
        @Nullable Entry rest = newest;
        while (rest != null) {
            Entry entry = rest;
            rest = entry.next;
            entry.next = oldest;
            oldest = entry;
        }
        return oldest;
    }
}
