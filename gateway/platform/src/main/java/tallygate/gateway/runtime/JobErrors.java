package tallygate.gateway.runtime;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tallygate.callback.Sentence;

/** Knows every job that is started through it, to tell why one fails. */
public final class JobErrors implements JobRunner {
    private final JobRunner runner;
    private final Map<String, BackgroundJob> jobs = new ConcurrentHashMap<>();

    public JobErrors(JobRunner runner) {
        this.runner = runner;
    }

    @Override
    public void start(BackgroundJob job) {
        jobs.put(job.name(), job);
        runner.start(job);
    }

    /** Why the database failed the job's last run. The message of any other exception may quote a payload. */
    public Optional<Sentence> storeError(String job) {
        return Optional.ofNullable(jobs.get(job)).map(BackgroundJob::storeError).filter(error -> !error.isEmpty());
    }
}
