package tallygate.gateway.reconcile.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.gateway.audit.Actor;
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

    interface Content {
        /** Returns each file with its name; an empty name stands for the upload's. */
        Map<Path, String> saveIn(Path folder) throws IOException;
    }

    /** Saves the content and starts a job for it. Several files are always previewed, each for its own period. */
    Optional<StatementJob> upload(String account, Upload upload, Step step, Content content) throws IOException;

    /**
     * Imports the previewed files and reconciles them.
     *
     * @param period as the user has confirmed it: its days without rows had no movements. Empty for the files' own.
     */
    Optional<StatementJob> confirm(String previewId, Optional<Period> period, String importedBy);

    Optional<StatementJob> run(String account, Period period, boolean dryRun);

    Optional<StatementJob> job(String id);

    /** Downloads now, whatever the outcome of earlier attempts. Empty if the account cannot download statements. */
    Optional<StatementJob> fetch(String account, LocalDate day);

    /** Removes an upload and reconciles its days. The job has no reports if there is no such upload. */
    Optional<StatementJob> remove(String account, String sha256, String reason, Actor actor);
}
