package tallygate.gateway.runtime;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;

/**
 * One job of a {@link JobScheduler}. Only stopping it ends its thread: exceptions, errors and stray interrupts do not.
 */
public final class BackgroundJob {
    private static final Logger log = LoggerFactory.getLogger(BackgroundJob.class);
    private static final Duration STALE_AFTER_FAILING = Duration.ofMinutes(1);

    /** Jobs that run at least this often renew leases or move payments, so they never back off further. */
    private static final Duration SHORT_BACKOFF_LIMIT = Duration.ofSeconds(5);

    private static final Duration LONG_BACKOFF_LIMIT = Duration.ofMinutes(1);

    private final String name;
    private final Duration retryDelay;
    private final Duration maxRunTime;
    private final JobScheduler.PacedTask task;
    private final LongSupplier nanos;
    private final JobRunner runner;
    private final Thread thread;
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private final Semaphore wakeUps = new Semaphore(0);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicLong successes = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final AtomicInteger consecutiveFailures = new AtomicInteger();
    private volatile @Nullable IdleBackoff idleBackoff;
    private volatile Sentence storeError = Sentence.EMPTY;
    private volatile boolean isResting;
    private volatile boolean isRunning;
    private volatile long runStartNanos;
    private volatile long lastSuccessNanos;
    private volatile long firstFailureNanos;

    BackgroundJob(
            String name,
            Duration retryDelay,
            Duration maxRunTime,
            JobScheduler.PacedTask task,
            LongSupplier nanos,
            JobRunner runner) {
        this.name = name;
        this.retryDelay = retryDelay;
        this.maxRunTime = maxRunTime;
        this.task = task;
        this.nanos = nanos;
        this.runner = runner;
        this.runStartNanos = nanos.getAsLong();
        this.lastSuccessNanos = runStartNanos;
        this.thread = Thread.ofPlatform().name(name).daemon().unstarted(this::loop);
    }

    /** Does nothing if the job was already started. */
    public void start() {
        if (isStarted.compareAndSet(false, true)) {
            runner.start(this);
        }
    }

    void startThread() {
        thread.start();
    }

    /** Whether {@link #wake} was called since the last call of this method. */
    boolean takeWakeUp() {
        return wakeUps.drainPermits() > 0;
    }

    /** Runs the job as soon as possible, unless it is backing off. */
    public void wake() {
        signal();
        IdleBackoff idle = idleBackoff;
        if (idle != null) {
            idle.jobWoken();
        }
    }

    void backOffWith(IdleBackoff idle) {
        idleBackoff = idle;
    }

    void signal() {
        if (wakeUps.availablePermits() == 0) {
            wakeUps.release();
        }
    }

    /** Ends the job after the current run. */
    public void stop() {
        stopped.countDown();
        signal();
    }

    /** Ends the job and interrupts the current run. */
    public void cancel() {
        stop();
        thread.interrupt();
    }

    /** @return whether the job has ended, or was never started */
    public boolean join(Duration timeout) throws InterruptedException {
        return !thread.isAlive() || thread.join(timeout);
    }

    public String name() {
        return name;
    }

    /** Zero while the job rests on an idle node. */
    public Duration sinceRunStarted() {
        return isResting ? Duration.ZERO : since(runStartNanos);
    }

    Duration sinceLastSuccess() {
        return since(lastSuccessNanos);
    }

    /** Why the database failed the last run; empty if it did not. */
    Sentence storeError() {
        return storeError;
    }

    long successes() {
        return successes.get();
    }

    long failures() {
        return failures.get();
    }

    boolean isStale() {
        boolean hangs = isRunning && sinceRunStarted().compareTo(maxRunTime) > 0;
        boolean keepsFailing =
                consecutiveFailures.get() > 1 && since(firstFailureNanos).compareTo(STALE_AFTER_FAILING) > 0;
        return !isStopped() && (hangs || keepsFailing);
    }

    boolean isStopped() {
        return stopped.getCount() == 0;
    }

    private Duration since(long startNanos) {
        return Duration.ofNanos(nanos.getAsLong() - startNanos);
    }

    private void loop() {
        while (!isStopped()) {
            try {
                waitFor(runOnce());
            } catch (InterruptedException | OutOfMemoryError _) {
                // Logging a failure can itself run out of memory. After cancel() the loop condition ends the job.
                LockSupport.parkNanos(isStopped() ? 0 : backoff().toNanos());
            }
        }
    }

    NextRun runOnce() {
        runStartNanos = nanos.getAsLong();
        isResting = false;
        isRunning = true;
        IdleBackoff idle = idleBackoff;
        boolean isIdle = idle != null && !idle.isAwakeFor(Duration.ZERO);
        try {
            NextRun next = task.run();
            storeError = next.storeError();
            if (next.hasFailed()) {
                recordFailure();
            } else {
                lastSuccessNanos = nanos.getAsLong();
                consecutiveFailures.set(0);
                successes.incrementAndGet();
            }
            NextRun paced = idle != null && isIdle ? idle.whileIdle(name, next) : next;
            isResting = !paced.equals(next);
            return paced;
        } catch (Throwable e) {
            if (!isStopped()) {
                recordFailure();
                logFailure(e);
            }
            NextRun next = NextRun.afterFailure(backoff(), e);
            storeError = next.storeError();
            return next;
        } finally {
            isRunning = false;
        }
    }

    private void recordFailure() {
        if (consecutiveFailures.get() == 0) {
            firstFailureNanos = nanos.getAsLong();
        }
        consecutiveFailures.incrementAndGet();
        failures.incrementAndGet();
    }

    /** Logs failures 1, 2, 4, 8 and so on: during a database outage every job fails on every run. */
    private void logFailure(Throwable failure) {
        int count = consecutiveFailures.get();
        if (Integer.bitCount(count) != 1) {
            return;
        }
        if (failure instanceof StoreException) {
            log.warn(
                    "job={} failures={} retrying in {} ms: {}",
                    name,
                    count,
                    backoff().toMillis(),
                    failure.getMessage());
        } else {
            log.error(
                    "job={} failures={} retrying in {} ms",
                    name,
                    count,
                    backoff().toMillis(),
                    failure);
        }
    }

    private Duration backoff() {
        Duration limit = retryDelay.compareTo(SHORT_BACKOFF_LIMIT) <= 0 ? SHORT_BACKOFF_LIMIT : LONG_BACKOFF_LIMIT;
        Duration delay = retryDelay.multipliedBy(1L << Math.clamp(consecutiveFailures.get() - 1L, 0, 16));
        return delay.compareTo(limit) < 0 ? delay : limit;
    }

    private void waitFor(NextRun next) throws InterruptedException {
        if (!next.isWakeable()) {
            stopped.await(next.delay().toNanos(), TimeUnit.NANOSECONDS);
        } else if (wakeUps.tryAcquire(next.delay().toNanos(), TimeUnit.NANOSECONDS)) {
            wakeUps.drainPermits();
        }
    }
}
