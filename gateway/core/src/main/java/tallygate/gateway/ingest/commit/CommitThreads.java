package tallygate.gateway.ingest.commit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.runtime.TimeLeft;

/**
 * The commit threads of a node, sharded by event id so that duplicates usually meet in one queue. The configured,
 * <em>regular</em> threads are always used. The <em>spare</em> ones join in only while the database is distant (its
 * fastest commit takes 3 ms or more) and little is queued, because a small commit then mostly waits for the network. A
 * large commit mostly uses CPU time, and splitting it would only cost more.
 */
public final class CommitThreads {
    /** The least number of threads, including the spare ones. */
    public static final int COUNT_MIN = 3;

    private static final long DISTANT_NANOS = Duration.ofMillis(3).toNanos();
    private static final int SMALL_ROWS = 96;
    private static final long SMALL_BYTES = 1 << 20;

    private final List<CommitThread> writers;
    private final List<CommitThread> regular;

    /** @param regular how many of the writers are always used */
    public CommitThreads(List<CommitThread> writers, int regular) {
        this.writers = List.copyOf(writers);
        this.regular = List.copyOf(writers.subList(0, regular));
    }

    public void start() {
        writers.forEach(CommitThread::start);
    }

    public Optional<ShedReason> offer(PendingEvent pending, long now) {
        int count = usesSpares() ? writers.size() : regular.size();
        if (count == 1) {
            return writers.getFirst().offer(pending, now);
        }
        int hash = pending.key.eventId().hashCode() * 0x9E3779B9;
        return writers.get(Math.floorMod(hash >>> 16, count)).offer(pending, now);
    }

    private boolean usesSpares() {
        int rows = 0;
        long bytes = 0;
        if (writers.getFirst().committer().fastestCommit() >= DISTANT_NANOS) {
            for (int i = 0; i < writers.size(); i++) {
                rows += writers.get(i).committer().queue().rows();
                bytes += writers.get(i).committer().queue().bytes();
            }
        }
        return rows > 0 && rows < SMALL_ROWS && bytes < SMALL_BYTES;
    }

    /** True while every regular queue is overloaded. */
    public boolean areOverloaded() {
        for (CommitThread writer : regular) {
            if (!writer.committer().queue().isOverloaded()) {
                return false;
            }
        }
        return true;
    }

    public int active() {
        return (int) writers.stream().filter(writer -> !writer.isIdle()).count();
    }

    public List<GroupCommitter> committers() {
        return writers.stream().map(CommitThread::committer).toList();
    }

    public int rows() {
        return writers.stream().mapToInt(w -> w.committer().queue().rows()).sum();
    }

    public int bound() {
        return regular.stream().mapToInt(w -> w.committer().queue().bound()).sum();
    }

    public long bytes() {
        return writers.stream().mapToLong(w -> w.committer().queue().bytes()).sum();
    }

    public long busyFor(long now) {
        return writers.stream().mapToLong(w -> w.committer().busyFor(now)).max().orElse(0);
    }

    /** @param lastCallTimeout additional time for each thread's store call in progress */
    public void drain(TimeLeft left, Duration lastCallTimeout) throws InterruptedException {
        writers.forEach(CommitThread::stopAccepting);
        for (CommitThread writer : writers) {
            writer.drain(left.remaining().plus(lastCallTimeout), lastCallTimeout);
        }
    }
}
