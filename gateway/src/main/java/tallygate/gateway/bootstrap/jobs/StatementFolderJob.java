package tallygate.gateway.bootstrap.jobs;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Sentence;
import tallygate.config.GatewayConfig;
import tallygate.config.StatementConfig;
import tallygate.gateway.alert.Alert;
import tallygate.gateway.alert.AlertKind;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.database.Database;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.imports.StatementImport;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.run.RunReport;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.runtime.RuntimeContext;

/**
 * Imports and reconciles the files in watched folders, and alerts when a statement is late. A file moves to
 * {@code working/} during its import, and then to {@code taken/}, or to {@code refused/} with its reason in a text
 * file. After any other failure it is tried again in the next round.
 */
public final class StatementFolderJob {
    private static final Logger log = LoggerFactory.getLogger(StatementFolderJob.class);
    private static final Pattern DAY = Pattern.compile("(?<!\\d)(20\\d\\d)-?(\\d\\d)-?(\\d\\d)(?!\\d)");
    private static final Duration MIN_FILE_AGE = Duration.ofSeconds(10);
    private static final Duration DUE_AFTER = Duration.ofHours(14);

    private final Supplier<GatewayConfig> config;
    private final Function<String, Optional<Account>> accounts;
    private final Database database;
    private final RuntimeContext runtime;
    private final StatementImport importer;
    private final Reconciliation reconciliation;

    /** The accounts whose folder has an open alert. */
    private final Set<String> reported = new HashSet<>();

    public StatementFolderJob(
            Supplier<GatewayConfig> config,
            Function<String, Optional<Account>> accounts,
            StatementImport importer,
            Reconciliation reconciliation,
            Database database,
            RuntimeContext runtime) {
        this.config = config;
        this.accounts = accounts;
        this.database = database;
        this.runtime = runtime;
        this.importer = importer;
        this.reconciliation = reconciliation;
    }

    public void round() throws InterruptedException {
        for (StatementConfig statement : config.get().statements().values()) {
            Optional<Account> account = accounts.apply(statement.account());
            if (statement.folder().isPresent() && account.isPresent()) {
                scanFolder(statement.folder().get(), account.get());
            }
            if (account.isPresent() && isExpected(statement)) {
                alertIfLate(account.get());
            }
        }
    }

    /** Downloads by default are expected only once one has succeeded, since the account may lack the keys or rights. */
    private boolean isExpected(StatementConfig statement) {
        return statement.folder().isPresent()
                || statement.fetch().isRequested()
                || (statement.fetch().isOn() && database.fetches().hasFetched(statement.account()));
    }

    private void scanFolder(Path folder, Account account) throws InterruptedException {
        try {
            for (String sub : new String[] {"working", "taken", "refused"}) {
                Files.createDirectories(folder.resolve(sub));
            }
            Optional<Alert> stuck = Optional.empty();
            for (Path file : files(folder)) {
                try {
                    importAndRun(folder, file, account);
                } catch (IOException | RuntimeException e) {
                    log.error(
                            "account={} file={} import failed; retrying in the next round: {}",
                            account.source(),
                            file.getFileName(),
                            e.toString());
                    stuck = Optional.of(new Alert(
                                    AlertKind.STATEMENT_REFUSED,
                                    account.source(),
                                    Alert.Severity.WARNING,
                                    "A statement file could not be processed and will be retried.",
                                    Map.of("file", String.valueOf(file.getFileName())))
                            .withError(Sentence.verbatim(e.toString())));
                }
            }
            report(account, stuck.isPresent() ? stuck : refusedFile(folder, account));
        } catch (IOException e) {
            log.warn(
                    "account={} folder={} cannot be read; retrying in 30 s: {}",
                    account.source(),
                    folder,
                    e.toString());
        }
    }

    /** Includes files left in working/ by an interrupted import. */
    private List<Path> files(Path folder) throws IOException {
        Instant settled = runtime.clock().instant().minus(MIN_FILE_AGE);
        try (Stream<Path> fresh = Files.list(folder);
                Stream<Path> left = Files.list(folder.resolve("working"))) {
            List<Path> found = Stream.concat(fresh, left)
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
            return found.stream().filter(file -> isSettled(file, settled)).toList();
        }
    }

    private static boolean isSettled(Path file, Instant settled) {
        try {
            return Files.getLastModifiedTime(file).toInstant().isBefore(settled);
        } catch (IOException e) {
            log.debug("file={} is gone: {}", file, e.toString());
            return false;
        }
    }

    private void importAndRun(Path folder, Path file, Account account) throws IOException, InterruptedException {
        Path working = folder.resolve("working").resolve(file.getFileName());
        try {
            if (!file.equals(working)) {
                Files.move(file, working, StandardCopyOption.ATOMIC_MOVE);
            }
            String name = file.getFileName().toString();
            StatementImport.Imported imported = importer.importFile(
                    account, new StatementImport.Request(working, period(name), "", "folder", name, false), false);
            // The file stays in working/ until its day is reconciled, so that an interrupted run is repeated.
            List<RunReport> reports = reconciliation.run(account, imported.days(), false, Progress.NONE);
            Files.move(
                    working, folder.resolve("taken").resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            log.info(
                    "account={} day={} file={} rows={} complete={} recovered={} discrepancies={} statement imported",
                    account.source(),
                    imported.period(),
                    file.getFileName(),
                    imported.rows(),
                    reports.stream().allMatch(RunReport::isComplete),
                    reports.stream().mapToLong(RunReport::recovered).sum(),
                    reports.stream().mapToLong(RunReport::opened).sum());
        } catch (NoSuchFileException e) {
            log.debug("file={} another node took it: {}", file, e.toString());
        } catch (BadStatementException | FileAlreadyExistsException | AccessDeniedException e) {
            refuse(folder, working, account, String.valueOf(e.getMessage()));
        }
    }

    private void report(Account account, Optional<Alert> alert) {
        Alerts alerts = runtime.alerts().forCause("folder");
        if (alert.isPresent()) {
            reported.add(account.source());
            alerts.raise(alert.get());
        } else if (reported.remove(account.source())) {
            alerts.resolve(AlertKind.STATEMENT_REFUSED, account.source());
        }
    }

    /** The folder decides, so that the alert outlasts a restart and the import of another day. */
    private Optional<Alert> refusedFile(Path folder, Account account) throws IOException {
        try (Stream<Path> refused = Files.list(folder.resolve("refused"))) {
            for (Path file : refused.filter(path -> Files.exists(reasonOf(path)))
                    .sorted()
                    .toList()) {
                if (!isReplaced(folder, file, account)) {
                    return Optional.of(new Alert(
                                    AlertKind.STATEMENT_REFUSED,
                                    account.source(),
                                    Alert.Severity.WARNING,
                                    "A statement file was refused; nothing was imported.",
                                    Map.of("file", String.valueOf(file.getFileName())))
                            .withError(Sentence.verbatim(
                                    Files.readString(reasonOf(file)).strip())));
                }
            }
        }
        return Optional.empty();
    }

    /** Whether a file has been imported since this one was refused, and its day has a statement. */
    private boolean isReplaced(Path folder, Path refused, Account account) throws IOException {
        if (Files.getLastModifiedTime(folder.resolve("taken")).compareTo(Files.getLastModifiedTime(reasonOf(refused)))
                <= 0) {
            return false;
        }
        try {
            return database
                    .statements()
                    .files(account.source(), day(refused.getFileName().toString()))
                    .stream()
                    .anyMatch(StoredFile::isStatementOfDay);
        } catch (BadStatementException _) {
            return false;
        }
    }

    private static Path reasonOf(Path refused) {
        return refused.resolveSibling(refused.getFileName() + ".txt");
    }

    private void refuse(Path folder, Path working, Account account, String why) throws IOException {
        Path refused = folder.resolve("refused").resolve(working.getFileName());
        Files.writeString(reasonOf(refused), why + System.lineSeparator());
        Files.move(working, refused, StandardCopyOption.REPLACE_EXISTING);
        log.error("account={} file={} refused and moved to refused/: {}", account.source(), working.getFileName(), why);
    }

    /** A name with one day is that day's statement. With two, the file shows its period itself. */
    private static Optional<Period> period(String name) throws BadStatementException {
        return DAY.matcher(name).results().count() <= 1 ? Optional.of(Period.of(day(name))) : Optional.empty();
    }

    /** The first day in a file's name. */
    static LocalDate day(String name) throws BadStatementException {
        Matcher day = DAY.matcher(name);
        try {
            if (day.find()) {
                return LocalDate.of(
                        Integer.parseInt(day.group(1)), Integer.parseInt(day.group(2)), Integer.parseInt(day.group(3)));
            }
        } catch (DateTimeException e) {
            throw new BadStatementException(Sentence.of("file.bad-name-day", name), e);
        }
        throw new BadStatementException(Sentence.of("file.no-name-day", name));
    }

    /** Batch reports have no due date. */
    private void alertIfLate(Account account) {
        if (account.settlesInBatches()) {
            return;
        }
        Instant now = runtime.clock().instant();
        LocalDate due =
                LocalDate.ofInstant(now.minus(DUE_AFTER), account.zone()).minusDays(1);
        boolean isThere = StoredFile.listEverything(database.statements().files(account.source(), due));
        if (isThere || due.isBefore(firstDay(account))) {
            runtime.alerts().resolve(AlertKind.STATEMENT_LATE, account.source());
        } else {
            String last = database.fetches().ofDay(due).stream()
                    .filter(view -> view.item().source().equals(account.source()))
                    .findFirst()
                    .map(view -> view.detail().english())
                    .orElse("");
            runtime.alerts()
                    .raise(new Alert(
                            AlertKind.STATEMENT_LATE,
                            account.source(),
                            Alert.Severity.WARNING,
                            "the statement of " + due + " has not arrived",
                            last.isEmpty()
                                    ? Map.of("day", due.toString())
                                    : Map.of("day", due.toString(), "last try", last)));
        }
    }

    /** The day on which the gateway first had the account. */
    private LocalDate firstDay(Account account) {
        List<String> formerNames = account.endpoints().getFirst().routing().formerAccounts();
        return LocalDate.ofInstant(database.gaps().openedAt(account.source(), formerNames), account.zone());
    }
}
