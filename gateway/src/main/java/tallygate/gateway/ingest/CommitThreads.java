package tallygate.gateway.ingest;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.runtime.TimeLeft;

/** The commit threads of a node, sharded by event id so that duplicates meet in one queue. */
final class CommitThreads {
    private final List<CommitThread> writers;

    CommitThreads(List<CommitThread> writers) {
        this.writers = List.copyOf(writers);
    }

    void start() {
        writers.forEach(CommitThread::start);
    }

    Optional<ShedReason> offer(PendingEvent pending, long now) {
        int count = writers.size();
        if (count == 1) {
            return writers.getFirst().offer(pending, now);
        }
        int hash = pending.key.eventId().hashCode() * 0x9E3779B9;
        return writers.get(Math.floorMod(hash >>> 16, count)).offer(pending, now);
    }

    /** True while every queue is overloaded. */
    boolean areOverloaded() {
        for (CommitThread writer : writers) {
            if (!writer.committer().queue().isOverloaded()) {
                return false;
            }
        }
        return true;
    }

    int active() {
        return (int) writers.stream().filter(writer -> !writer.isIdle()).count();
    }

    List<GroupCommitter> committers() {
        return writers.stream().map(CommitThread::committer).toList();
    }

    int rows() {
        return writers.stream().mapToInt(w -> w.committer().queue().rows()).sum();
    }

    int bound() {
        return writers.stream().mapToInt(w -> w.committer().queue().bound()).sum();
    }

    long bytes() {
        return writers.stream().mapToLong(w -> w.committer().queue().bytes()).sum();
    }

    long busyFor(long now) {
        return writers.stream().mapToLong(w -> w.committer().busyFor(now)).max().orElse(0);
    }

    /** @param lastCallTimeout additional time for each thread's store call in progress */
    void drain(TimeLeft left, Duration lastCallTimeout) throws InterruptedException {
        writers.forEach(CommitThread::stopAccepting);
        for (CommitThread writer : writers) {
            writer.drain(left.remaining().plus(lastCallTimeout), lastCallTimeout);
        }
    }
}
