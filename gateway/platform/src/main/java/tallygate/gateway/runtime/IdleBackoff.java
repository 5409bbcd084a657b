package tallygate.gateway.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Lets polling jobs run less often while the node is idle, which saves database queries. The node is awake for the time
 * given to {@link #keepAwake}, and for three seconds after any job is woken. When an idle node wakes up, all pollers
 * run at once.
 */
public final class IdleBackoff implements JobRunner {
    private static final Duration AFTER_WAKE_UP = Duration.ofSeconds(3);

    /**
     * @param pollDelay a poller that asks for a shorter delay is working through a backlog, and does not rest
     * @param time between two of its runs on an idle node
     */
    public record Rest(Duration pollDelay, Duration time) {}

    private final JobRunner runner;
    private final Map<String, Rest> rests;
    private final LongSupplier nanos;
    private final List<BackgroundJob> pollers = new CopyOnWriteArrayList<>();
    private final AtomicLong awakeUntil;

    /** @param rests the pollers, by name */
    public IdleBackoff(JobRunner runner, Map<String, Rest> rests, LongSupplier nanos) {
        this.runner = runner;
        this.rests = Map.copyOf(rests);
        this.nanos = nanos;
        this.awakeUntil = new AtomicLong(nanos.getAsLong());
    }

    @Override
    public void start(BackgroundJob job) {
        job.backOffWith(this);
        if (rests.containsKey(job.name())) {
            pollers.add(job);
        }
        runner.start(job);
    }

    public void keepAwake(Duration time) {
        long now = nanos.getAsLong();
        long until = now + time.toNanos();
        if (now - awakeUntil.getAndUpdate(earlier -> until - earlier > 0 ? until : earlier) >= 0) {
            pollers.forEach(BackgroundJob::signal);
        }
    }

    /** Whether the node stays awake for longer than this in any case. */
    public boolean isAwakeFor(Duration time) {
        return awakeUntil.get() - nanos.getAsLong() > time.toNanos();
    }

    void jobWoken() {
        keepAwake(AFTER_WAKE_UP);
    }

    /**
     * Stretches a poller's delay to its rest time, unless it has failed or has a backlog. Call only for a run that
     * began on an idle node, because only that run saw the result of all earlier work.
     */
    NextRun whileIdle(String job, NextRun wanted) {
        Rest rest = rests.get(job);
        return rest != null
                        && !wanted.hasFailed()
                        && wanted.delay().compareTo(rest.pollDelay()) >= 0
                        && wanted.delay().compareTo(rest.time()) < 0
                ? NextRun.after(rest.time())
                : wanted;
    }
}
