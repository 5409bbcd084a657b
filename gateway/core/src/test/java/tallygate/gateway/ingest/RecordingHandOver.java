package tallygate.gateway.ingest;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tallygate.gateway.task.LeasedTask;
import tallygate.gateway.task.intake.HandOver;

/** A hand-over that records the tasks it receives. */
public final class RecordingHandOver implements HandOver {
    public int capacity;
    public int reserved;
    public boolean isBroken;
    public final List<LeasedTask> given = new ArrayList<>();
    public final List<Duration> heldFor = new ArrayList<>();

    public RecordingHandOver(int capacity) {
        this.capacity = capacity;
    }

    @Override
    public synchronized boolean reserve(String route) {
        if (route.equals("ordered") || reserved == capacity) {
            return false;
        }
        reserved++;
        return true;
    }

    @Override
    public synchronized void release(String route) {
        reserved--;
    }

    @Override
    public synchronized void give(List<LeasedTask> tasks, Duration held) {
        if (isBroken) {
            throw new IllegalStateException("the workers are gone");
        }
        given.addAll(tasks);
        heldFor.add(held);
    }

    /** A copy of {@link #given} for tests in which a commit thread is running. */
    synchronized List<LeasedTask> givenSoFar() {
        return List.copyOf(given);
    }
}
