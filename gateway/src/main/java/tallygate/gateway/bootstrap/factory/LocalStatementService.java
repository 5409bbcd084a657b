package tallygate.gateway.bootstrap.factory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.database.Database;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.imports.StatementFetcher;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.imports.StatementJob;
import tallygate.gateway.reconcile.imports.StatementJobs;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.statement.Archives;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.runtime.RuntimeContext;

/** Runs statement operations on this node. Uploads are saved to disk because an import reads them twice. */
final class LocalStatementService implements StatementService {
    private static final Duration UPLOAD_LIFETIME = Duration.ofDays(1);

    private final ConfiguredAccounts accounts;
    private final Database database;
    private final StatementFetcher fetcher;
    private final Path uploadFolder;
    private final StatementImport importer;
    private final Reconciliation reconciliation;
    private final InstantSource clock;
    private final StatementJobs jobs;
    private final Map<String, Saved> previews = new ConcurrentHashMap<>();

    /**
     * An upload on disk.
     *
     * @param files each saved file with the name under which it was uploaded
     */
    private record Saved(Path folder, Map<Path, String> files, Upload upload) {
        Saved confirmed(Optional<Period> period, String importedBy) {
            Optional<Period> days = files.size() == 1 ? period.or(upload::period) : period;
            return new Saved(
                    folder, files, new Upload(days, upload.name(), upload.sha1(), importedBy, upload.replace()));
        }

        /** Only the first file replaces, so that the others are added to it. */
        List<StatementImport.Request> requests() {
            List<StatementImport.Request> requests = new ArrayList<>();
            files.forEach((file, name) -> requests.add(new StatementImport.Request(
                    file,
                    upload.period().filter(_ -> files.size() == 1),
                    upload.sha1(),
                    upload.importedBy(),
                    name.isEmpty() ? upload.name() : name,
                    upload.replace() && requests.isEmpty())));
            return requests;
        }
    }

    LocalStatementService(
            ConfiguredAccounts accounts,
            StatementImport importer,
            Reconciliation reconciliation,
            StatementFetcher fetcher,
            Database database,
            Path uploadFolder,
            RuntimeContext runtime) {
        this.accounts = accounts;
        this.importer = importer;
        this.reconciliation = reconciliation;
        this.fetcher = fetcher;
        this.database = database;
        this.uploadFolder = uploadFolder;
        this.jobs = new StatementJobs(runtime.random());
        this.clock = runtime.clock();
    }

    @Override
    public Set<String> accounts() {
        return new TreeSet<>(accounts.accountNames());
    }

    @Override
    public Optional<StatementJob> upload(String name, Upload upload, Step step, Content content) throws IOException {
        Optional<Account> account = accounts.account(name);
        if (account.isEmpty()) {
            return Optional.empty();
        }
        deleteAbandonedUploads();
        Path folder = uploadFolder.resolve(UUID.randomUUID().toString());
        try {
            Saved saved = new Saved(folder, content.saveIn(folder), upload);
            return Optional.of(start(account.get(), saved, saved.files().size() > 1 ? Step.PREVIEW : step));
        } catch (IOException | RuntimeException e) {
            delete(folder);
            throw e;
        }
    }

    private void deleteAbandonedUploads() throws IOException {
        long cutoff = clock.instant().minus(UPLOAD_LIFETIME).toEpochMilli();
        for (Path upload : deletableIn(uploadFolder)) {
            if (upload.toFile().lastModified() < cutoff) {
                delete(upload);
            }
        }
        previews.values().removeIf(saved -> Files.notExists(saved.folder()));
    }

    /** A command may have no access to the data directory, and then leaves it alone. */
    private static List<Path> deletableIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    private static void delete(Path upload) throws IOException {
        for (Path file : deletableIn(upload)) {
            Files.deleteIfExists(file);
        }
        if (Files.exists(upload)) {
            Files.deleteIfExists(upload);
        }
    }

    /**
     * Starts a job that reads the files, and imports and reconciles them as far as the step asks. A preview keeps the
     * files for {@link #confirm}; every other outcome deletes them.
     */
    private StatementJob start(Account account, Saved saved, Step step) {
        Optional<Period> requested = saved.upload().period();
        return jobs.start(account.source(), requested, job -> {
            try {
                Archives.checkTogether(
                        saved.files().keySet(),
                        importer.reader().limits(),
                        importer.reader().scratch());
                for (StatementImport.Request request : saved.requests()) {
                    job.addImported(
                            importer.importFile(account, request, step == Step.VALIDATE || step == Step.PREVIEW, job));
                }
                Period days = Stream.concat(
                                requested.stream(), job.imported().stream().map(StatementImport.Imported::days))
                        .reduce(Period::span)
                        .orElseThrow();
                if (days.isTooLong()) {
                    throw new BadStatementException(Sentence.of("file.long-period", days.sentence()));
                }
                if (step == Step.PREVIEW) {
                    previews.put(job.id(), saved);
                } else if (step == Step.IMPORT_AND_RUN) {
                    if (saved.files().size() > 1 && requested.isPresent()) {
                        Stream.concat(Stream.of(account), account.fund().stream())
                                .forEach(kind -> importEmptyDays(kind, job, saved.upload()));
                    }
                    job.setReports(reconciliation.run(account, days, false, job));
                }
            } finally {
                if (!previews.containsKey(job.id())) {
                    delete(saved.folder());
                }
            }
        });
    }

    /**
     * Records each day of the confirmed period that has no file as a day without movements. This applies to one kind of
     * statement, the account's own or its fund bill, and only if the upload has a file of that kind.
     */
    private void importEmptyDays(Account kind, StatementJob job, Upload upload) {
        String format = kind.format().code();
        if (job.imported().stream()
                .map(StatementImport.Imported::preview)
                .noneMatch(file -> file.coversDays() && file.format().equals(format))) {
            return;
        }
        for (LocalDate day : upload.period().orElseThrow().days()) {
            if (database.statements().files(kind.source(), day).stream()
                    .noneMatch(file -> file.hasMovements() && file.format().equals(format))) {
                importer.importEmptyDay(kind, day, upload.importedBy());
            }
        }
    }

    @Override
    public Optional<StatementJob> confirm(String previewId, Optional<Period> period, String importedBy) {
        return job(previewId)
                .filter(StatementJob::isFinished)
                .flatMap(preview -> accounts.account(preview.account()))
                .flatMap(account -> Optional.ofNullable(previews.remove(previewId))
                        .map(saved -> start(account, saved.confirmed(period, importedBy), Step.IMPORT_AND_RUN)));
    }

    @Override
    public Optional<Account> account(String name) {
        return accounts.account(name);
    }

    @Override
    public Optional<StatementJob> job(String id) {
        return jobs.find(id);
    }

    @Override
    public Optional<StatementJob> run(String name, Period period, boolean dryRun) {
        return accounts.account(name)
                .map(account -> jobs.start(
                        name,
                        Optional.of(period),
                        job -> job.setReports(reconciliation.run(account, period, dryRun, job))));
    }

    @Override
    public Optional<StatementJob> fetch(String name, LocalDate day) {
        return accounts.feed(name).filter(feed -> feed.source().isByDay()).map(feed -> {
            database.fetches().enqueueNow(new FetchStore.Item(name, day, ""));
            return jobs.start(name, Optional.of(Period.of(day)), _ -> {
                while (fetcher.fetchDue(List.of(feed))) {
                    // Each download queues the next supplement.
                }
            });
        });
    }

    @Override
    public Optional<StatementJob> remove(String name, String sha256, String reason, Actor actor) {
        return accounts.account(name)
                .map(account -> jobs.start(name, Optional.empty(), job -> {
                    Optional<Period> days = database.statements().remove(name, sha256, reason, actor);
                    if (days.isPresent()) {
                        job.setReports(reconciliation.run(account, days.get(), false, job));
                    }
                }));
    }
}
