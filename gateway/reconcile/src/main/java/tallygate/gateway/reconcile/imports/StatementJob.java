package tallygate.gateway.reconcile.imports;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.run.RunReport;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Period;

/** The state of a background import or run. It is kept in memory; the work itself is stored and safe to repeat. */
public final class StatementJob implements Progress {
    public record Status(Phase phase, long rows, long totalRows) {}

    static final long PREVIEW_BYTES_MAX = 16L << 20;

    private final AtomicLong previewBytes = new AtomicLong();
    private final String id;
    private final String account;
    private final Optional<Period> requested;
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile Status status = new Status(Phase.QUEUED, 0, 0);
    private final List<StatementImport.Imported> imported = new CopyOnWriteArrayList<>();
    private volatile List<RunReport> reports = List.of();
    private volatile Optional<Throwable> failure = Optional.empty();

    StatementJob(String id, String account, Optional<Period> requested) {
        this.id = id;
        this.account = account;
        this.requested = requested;
    }

    public String id() {
        return id;
    }

    public String account() {
        return account;
    }

    /** Empty until the file has been read, if no period was requested. */
    public Optional<Period> period() {
        return requested.or(
                () -> imported.stream().map(StatementImport.Imported::period).reduce(Period::span));
    }

    public Status status() {
        return status;
    }

    public List<StatementImport.Imported> imported() {
        return List.copyOf(imported);
    }

    /** One per day; empty until the run has ended. */
    public List<RunReport> reports() {
        return reports;
    }

    public Optional<Throwable> failure() {
        return failure;
    }

    public boolean isFinished() {
        return finished.getCount() == 0;
    }

    /** Returns whether the job finished in time. It continues either way. */
    public boolean await(Duration timeout) {
        try {
            return finished.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void update(Phase phase, long rows, long totalRows) {
        status = new Status(phase, rows, totalRows);
    }

    /**
     * @throws BadStatementException if a dry run's previews grow too large; an upload of several files always starts
     *     with one
     */
    public void addImported(StatementImport.Imported result) throws BadStatementException {
        long bytes = result.preview().estimatedBytes();
        if (result.dryRun() && previewBytes() + bytes > PREVIEW_BYTES_MAX) {
            throw new BadStatementException(Sentence.of("file.preview-too-large"));
        }
        previewBytes.addAndGet(bytes);
        imported.add(result);
    }

    long previewBytes() {
        return previewBytes.get();
    }

    public void setReports(List<RunReport> result) {
        reports = List.copyOf(result);
    }

    /** What a failed job has done and left undone. */
    public Optional<Sentence> error() {
        List<Sentence> stored = imported.stream()
                .filter(done -> !done.dryRun())
                .map(done ->
                        Sentence.of("job.run-failed", done.file(), done.days().sentence()))
                .toList();
        return failure.map(cause -> switch (cause) {
            case BadStatementException refusal ->
                Sentence.clauses(Stream.concat(Stream.of(refusal.reason()), stored.stream())
                        .toList());
            default ->
                stored.isEmpty()
                        ? Sentence.of(status.phase() == Phase.IMPORTING ? "job.import-failed" : "job.failed")
                        : Sentence.clauses(stored);
        });
    }

    void finish(Optional<Throwable> cause) {
        failure = cause;
        finished.countDown();
    }
}
