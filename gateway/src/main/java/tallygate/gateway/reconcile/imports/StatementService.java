package tallygate.gateway.reconcile.imports;

import java.io.IOException;
import java.io.InputStream;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.statement.Period;

/** Statement operations on a running gateway. Results are empty if the account or job is unknown. */
public interface StatementService {
    /** Accounts that have statement settings and an endpoint. */
    Set<String> accounts();

    Optional<Account> account(String name);

    /** What to do with an upload. */
    enum Step {
        VALIDATE,
        /** Validates and keeps the file for {@link #confirm}. */
        PREVIEW,
        IMPORT,
        IMPORT_AND_RUN
    }

    /** See {@link StatementImport.Request}. */
    record Upload(Optional<Period> period, String name, String sha1, String importedBy, boolean replace) {}

    /** Saves the content and starts a job for it. */
    Optional<StatementJob> upload(String account, Upload upload, Step step, InputStream content) throws IOException;

    /** Imports a previewed file and reconciles it.
     *
     * @param period as the user has confirmed it; empty for that of the preview
     */
    Optional<StatementJob> confirm(String previewId, Optional<Period> period, String importedBy);

    Optional<StatementJob> run(String account, Period period, boolean dryRun);

    Optional<StatementJob> job(String id);

    /**
     * Schedules an immediate download, whatever the outcome of earlier attempts.
     *
     * @return false if the account cannot download statements
     */
    boolean fetch(String account, LocalDate day);
}
