package tallygate.gateway.bootstrap.factory;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.imports.FetchStore;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.imports.StatementJob;
import tallygate.gateway.reconcile.imports.StatementJobs;
import tallygate.gateway.reconcile.imports.StatementService;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.runtime.RuntimeContext;

/** Runs statement operations on this node. Uploads are saved to disk because an import reads them twice. */
final class LocalStatementService implements StatementService {
    private static final Duration UPLOAD_LIFETIME = Duration.ofDays(1);

    private final ConfiguredAccounts accounts;
    private final FetchStore fetches;
    private final Path uploadFolder;
    private final StatementImport importer;
    private final Reconciliation reconciliation;
    private final InstantSource clock;
    private final StatementJobs jobs;
    private final Map<String, StatementImport.Request> previews = new ConcurrentHashMap<>();

    LocalStatementService(
            ConfiguredAccounts accounts,
            StatementImport importer,
            Reconciliation reconciliation,
            FetchStore fetches,
            Path uploadFolder,
            RuntimeContext runtime) {
        this.accounts = accounts;
        this.importer = importer;
        this.reconciliation = reconciliation;
        this.fetches = fetches;
        this.uploadFolder = uploadFolder;
        this.jobs = new StatementJobs(runtime.random());
        this.clock = runtime.clock();
    }

    @Override
    public Set<String> accounts() {
        return new TreeSet<>(accounts.accountNames());
    }

    @Override
    public Optional<StatementJob> upload(String name, Upload upload, Step step, InputStream content)
            throws IOException {
        Optional<Account> account = accounts.account(name);
        if (account.isEmpty()) {
            return Optional.empty();
        }
        Path folder = Files.createDirectories(uploadFolder);
        deleteAbandonedUploads(folder);
        Path file = Files.createTempFile(folder, "upload", ".part");
        try {
            try (OutputStream out = Files.newOutputStream(file)) {
                content.transferTo(out);
            }
            return Optional.of(start(
                    account.get(),
                    new StatementImport.Request(
                            file, upload.period(), upload.sha1(), upload.importedBy(), upload.name(), upload.replace()),
                    step));
        } catch (IOException | RuntimeException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    private void deleteAbandonedUploads(Path folder) throws IOException {
        long cutoff = clock.instant().minus(UPLOAD_LIFETIME).toEpochMilli();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file :
                    files.filter(path -> path.toFile().lastModified() < cutoff).toList()) {
                Files.deleteIfExists(file);
            }
        }
        previews.values().removeIf(request -> Files.notExists(request.file()));
    }

    private StatementJob start(Account account, StatementImport.Request request, Step step) {
        return jobs.start(account.source(), request.period(), job -> {
            try {
                job.setImported(
                        importer.importFile(account, request, step == Step.VALIDATE || step == Step.PREVIEW, job));
                if (step == Step.PREVIEW) {
                    previews.put(job.id(), request);
                }
            } finally {
                if (step != Step.PREVIEW || job.imported().isEmpty()) {
                    Files.deleteIfExists(request.file());
                }
            }
            if (step == Step.IMPORT_AND_RUN) {
                job.setReports(
                        reconciliation.run(account, job.imported().orElseThrow().days(), false, job));
            }
        });
    }

    @Override
    public Optional<StatementJob> confirm(String previewId, Optional<Period> period, String importedBy) {
        return job(previewId)
                .flatMap(preview -> accounts.account(preview.account()))
                .flatMap(account -> Optional.ofNullable(previews.remove(previewId))
                        .map(file -> start(
                                account,
                                new StatementImport.Request(
                                        file.file(),
                                        period.or(file::period),
                                        file.sha1(),
                                        importedBy,
                                        file.name(),
                                        file.replace()),
                                Step.IMPORT_AND_RUN)));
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
    public boolean fetch(String name, LocalDate day) {
        boolean isFetchable =
                accounts.feed(name).filter(feed -> feed.source().isByDay()).isPresent();
        if (isFetchable) {
            fetches.enqueueNow(new FetchStore.Item(name, day, ""));
        }
        return isFetchable;
    }
}
