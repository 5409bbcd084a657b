package tallygate.gateway.reconcile.imports;

import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Period;

/** Runs statement jobs in the background: in order per account, and at most two at once to leave room for callbacks. */
public final class StatementJobs {
    private static final Logger log = LoggerFactory.getLogger(StatementJobs.class);
    private static final int MAX_JOBS = 200;
    private static final long KEPT_BYTES_MAX = 2 * StatementJob.PREVIEW_BYTES_MAX;
    /** Parsing does not block, so it must not occupy a carrier of the virtual threads that deliver tasks. */
    private static final Executor THREADS =
            task -> Thread.ofPlatform().daemon().name("statement-job").start(task);

    public interface Work {
        void run(StatementJob job) throws IOException, InterruptedException;
    }

    private final Semaphore slots = new Semaphore(2, true);
    private final Map<String, StatementJob> jobs = new LinkedHashMap<>();
    private final Map<String, CompletableFuture<?>> lastByAccount = new HashMap<>();
    private final RandomGenerator random;

    public StatementJobs(RandomGenerator random) {
        this.random = random;
    }

    /** @throws RejectedExecutionException if too many jobs are waiting */
    public synchronized StatementJob start(String account, Optional<Period> period, Work work) {
        if (jobs.size() >= MAX_JOBS) {
            jobs.remove(jobs.values().stream()
                    .filter(StatementJob::isFinished)
                    .findFirst()
                    .orElseThrow(() -> new RejectedExecutionException(MAX_JOBS + " statement jobs are waiting"))
                    .id());
        }
        StatementJob job = new StatementJob(HexFormat.of().toHexDigits(random.nextLong()), account, period);
        jobs.put(job.id(), job);
        lastByAccount.put(
                account,
                lastByAccount
                        .getOrDefault(account, CompletableFuture.completedFuture(null))
                        .thenRunAsync(() -> run(job, work), THREADS));
        return job;
    }

    public synchronized Optional<StatementJob> find(String id) {
        return Optional.ofNullable(jobs.get(id));
    }

    /** Forgets the oldest finished imports, so that repeated uploads cannot fill the heap. */
    private synchronized void makeRoom() {
        long kept = jobs.values().stream().mapToLong(StatementJob::previewBytes).sum();
        for (var oldest = jobs.values().iterator(); kept > KEPT_BYTES_MAX && oldest.hasNext(); ) {
            StatementJob job = oldest.next();
            if (job.isFinished() && job.previewBytes() > 0) {
                kept -= job.previewBytes();
                oldest.remove();
            }
        }
    }

    private void run(StatementJob job, Work work) {
        slots.acquireUninterruptibly();
        try {
            makeRoom();
            work.run(job);
            job.finish(Optional.empty());
        } catch (BadStatementException e) {
            job.finish(Optional.of(e));
        } catch (IOException | InterruptedException | RuntimeException | Error e) {
            job.finish(Optional.of(e));
            log.error(
                    "account={} period={} job={} statement job failed",
                    job.account(),
                    job.period().map(Period::toString).orElse(""),
                    job.id(),
                    e);
        } finally {
            slots.release();
        }
    }
}
