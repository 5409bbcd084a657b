package tallygate.gateway.reconcile.imports;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import tallygate.callback.Sentence;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.ShopOrder;
import tallygate.gateway.reconcile.StatementStore.NewFile;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.ExpectedStatement;
import tallygate.gateway.reconcile.statement.OrderRow;
import tallygate.gateway.reconcile.statement.PayoutRecord;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.RowSink;
import tallygate.gateway.reconcile.statement.StatedBalance;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.reconcile.statement.reader.StatementReader;
import tallygate.gateway.reconcile.store.OrderStore;
import tallygate.signature.HashAlgorithm;

/**
 * Imports a statement file in two passes: the first validates it and the second stores its rows. A refused file leaves
 * nothing behind, a repeated import changes nothing, and an interrupted one resumes after its last committed line.
 */
public final class StatementImport {
    private static final int BATCH_ROWS = 1024;

    /** Bounds the memory for a file that is not sorted by time. */
    private static final int BUFFERED_MAX = 32 * BATCH_ROWS;

    /** Bounds it for rows with very long cells. */
    private static final int BUFFERED_CHARS_MAX = 4 << 20;

    /**
     * A file to import.
     *
     * @param period with one day, all rows count for that day; otherwise each counts for its own. Empty takes the
     *     period from the file.
     * @param sha1 hex digest of the uncompressed text from the provider's API; may be empty
     * @param replace whether to discard the period's earlier imports of the same kind once this file is validated
     */
    public record Request(
            Path file,
            Optional<Period> period,
            String sha1,
            String importedBy,
            String name,
            boolean replace,
            boolean isFetched) {

        public Request(
                Path file, Optional<Period> period, String sha1, String importedBy, String name, boolean replace) {
            this(file, period, sha1, importedBy, name, replace, false);
        }

        public static Request fetched(Path file, LocalDate day, String sha1) {
            return new Request(
                    file, Optional.of(Period.of(day)), sha1, "fetch", String.valueOf(file.getFileName()), false, true);
        }

        public Request(Path file, LocalDate day, String sha1, String importedBy) {
            this(file, Optional.of(Period.of(day)), sha1, importedBy, String.valueOf(file.getFileName()), false);
        }
    }

    /**
     * The result of an import.
     *
     * @param sha256 hex digest of the file as uploaded
     * @param rowsKnown rows that the account already had; like {@code rowsNew}, 0 for a dry run
     * @param wasKnown the same file had been imported for this day, so nothing changed
     * @param period the days that the file was imported for
     * @param days the period and any other days that got rows
     */
    public record Imported(
            String file,
            String sha256,
            long rows,
            long rowsNew,
            long rowsKnown,
            boolean wasKnown,
            boolean dryRun,
            StatementPreview preview,
            Period period,
            Period days) {}

    private record Validated(
            ExpectedStatement expected,
            byte[] sha256,
            long rows,
            StatementPreview preview,
            StatementCoverage coverage,
            List<PayoutRecord> payouts,
            List<StatedBalance> balances) {
        Imported imported(Request request, Collection<StoredFile> parts, boolean wasKnown, boolean dryRun) {
            return new Imported(
                    request.name(),
                    HexFormat.of().formatHex(sha256),
                    rows,
                    parts.stream().mapToLong(StoredFile::rowsNew).sum(),
                    parts.stream().mapToLong(StoredFile::rowsKnown).sum(),
                    wasKnown,
                    dryRun,
                    preview,
                    coverage.period(),
                    coverage.span());
        }
    }

    private final Reconciliation.Stores stores;
    private final StatementReader reader;
    private final InstantSource clock;

    public StatementImport(Reconciliation.Stores stores, StatementReader reader, InstantSource clock) {
        this.stores = stores;
        this.reader = reader;
        this.clock = clock;
    }

    public StatementReader reader() {
        return reader;
    }

    public Imported importFile(Account account, Request request, boolean dryRun) throws IOException {
        return importFile(account, request, dryRun, Progress.NONE);
    }

    /** @throws BadStatementException if the file is refused */
    public Imported importFile(Account owner, Request request, boolean dryRun, Progress progress) throws IOException {
        Account account = tradeOrFund(owner, request.file());
        ExpectedStatement expected = new ExpectedStatement(
                request.period(),
                account.merchants(),
                request.sha1(),
                account.options(),
                account.dayOf(clock.instant()),
                request.isFetched());
        expected = new FileName(request.name()).zone().map(expected::in).orElse(expected);
        Validated file;
        try {
            file = validate(account, request, expected, progress);
        } catch (BadStatementException.NotationFoundException e) {
            file = validate(account, request, expected.with(e.notation()), progress);
        }

        StatementCoverage coverage = file.coverage();
        if (dryRun) {
            return file.imported(request, List.of(), false, true);
        }
        progress.update(Progress.Phase.IMPORTING, 0, file.rows());
        if (request.replace()) {
            // Newest first: later files rely on earlier ones for the rows they share.
            stores.statements().allFiles(account.source(), coverage.period()).stream()
                    .filter(old -> old.isFund() == account.format().isFund()
                            && old.isReplacedBy(coverage.fileDays().contents()))
                    .sorted(Comparator.comparingLong(StoredFile::id).reversed())
                    .forEach(stores.statements()::discard);
        }
        Map<LocalDate, StoredFile> stored = begin(account, request, file);
        boolean wasKnown = stored.values().stream().allMatch(StoredFile::isImported);
        if (file.coverage().fileDays().contents().contains(Contents.ORDERS)) {
            saveOrders(account, request, file, stored, progress);
        }
        if (!wasKnown || stored.values().stream().anyMatch(StoredFile::mayLackRows)) {
            insert(account, request, file, stored, progress);
            Map<LocalDate, StoredFile> before = stored;
            stored = begin(account, request, file);
            wasKnown &= stored.equals(before);
        }
        stores.reports().savePayouts(account.source(), file.payouts());
        stores.reports().saveBalances(account.source(), partOf(coverage.period().last(), stored), file.balances());
        Instant now = clock.instant();
        stores.statements()
                .finishImport(stored.values().stream()
                        .collect(Collectors.toMap(StoredFile::id, part -> coverage.covers(part, now))));
        return file.imported(request, stored.values(), wasKnown, false);
    }

    /** Records that a day had no movements, for which some providers issue no statement. */
    public void importEmptyDay(Account account, LocalDate day, String importedBy) {
        String name = account.format().isFund() ? "no fund statement" : "no statement";
        byte[] digest = HashAlgorithm.SHA256.of(name + " of " + account.source() + " " + day);
        var empty = new NewFile(
                account.source(), account.format().code(), day, name, digest, importedBy, Set.of(Contents.ACTIVITY));
        boolean hasEnded = !clock.instant().isBefore(account.day(day).to());
        stores.statements()
                .finishImport(Map.of(stores.statements().beginImport(empty).id(), hasEnded));
    }

    /** The upload is stored as one file per day. */
    private Map<LocalDate, StoredFile> begin(Account account, Request request, Validated file) {
        Map<LocalDate, StoredFile> stored = new TreeMap<>();
        for (LocalDate day : file.coverage().days()) {
            var part = new NewFile(
                    account.source(),
                    account.format().code(),
                    day,
                    request.name(),
                    file.sha256(),
                    request.importedBy(),
                    file.coverage().fileDays().contents());
            stored.put(day, stores.statements().beginImport(part));
        }
        return stored;
    }

    private Account tradeOrFund(Account owner, Path file) throws IOException {
        Optional<Account> fund = owner.fund();
        try (InputStream in = Files.newInputStream(file)) {
            return fund.isPresent() && reader.isOf(fund.get().format(), in) ? fund.get() : owner;
        }
    }

    private Validated validate(Account account, Request request, ExpectedStatement expected, Progress progress)
            throws IOException {
        StatementPreview.Builder preview = new StatementPreview.Builder(account, request.name(), progress);
        try (DigestInputStream in = open(request.file())) {
            long rows = reader.read(account.format(), in, expected, preview);
            StatementCoverage coverage =
                    StatementCoverage.of(account, request, preview.days(), preview.rowDays(), expected.today());
            boolean arePayoutsWhole =
                    !coverage.isByTime() && coverage.fileDays().contents().contains(Contents.PAYOUT_ROWS);
            return new Validated(
                    expected,
                    in.getMessageDigest().digest(),
                    rows,
                    preview.build(coverage),
                    coverage,
                    preview.payouts(arePayoutsWhole),
                    preview.balances());
        } catch (BadStatementException.NotationFoundException e) {
            throw e;
        } catch (BadStatementException e) {
            throw new BadStatementException(Sentence.of("file.in", request.name(), e.reason()), e);
        } catch (RuntimeException e) {
            // Validation touches nothing but the file, so a retry would fail in the same way.
            Sentence damage = Sentence.of("file.damaged", e.getClass().getSimpleName());
            throw new BadStatementException(Sentence.of("file.in", request.name(), damage), e);
        }
    }

    private void insert(
            Account account, Request request, Validated file, Map<LocalDate, StoredFile> stored, Progress progress)
            throws IOException {
        Map<StoredFile, List<StatementRow>> batches = new HashMap<>();
        BiConsumer<StoredFile, List<StatementRow>> write = (part, rows) -> stores.statements()
                .add(part, account.source(), rows, row -> file.coverage().belongsTo(part.day(), row));
        AtomicLong done = new AtomicLong();
        AtomicLong characters = new AtomicLong();
        try (DigestInputStream in = open(request.file())) {
            reader.read(account.format(), in, file.expected(), row -> {
                StoredFile part = stored.get(file.coverage().dayOf(row));
                if (part == null) {
                    throw changed(request);
                }
                List<StatementRow> batch = batches.computeIfAbsent(part, _ -> new ArrayList<>());
                batch.add(row);
                if (batch.size() == BATCH_ROWS) {
                    write.accept(part, batch);
                    batches.remove(part);
                }
                if (characters.addAndGet(
                                (long) row.ids().order().length() + row.status().length())
                        > BUFFERED_CHARS_MAX) {
                    batches.forEach(write);
                    batches.clear();
                    characters.set(0);
                }
                if (done.incrementAndGet() % BATCH_ROWS == 0) {
                    progress.update(Progress.Phase.IMPORTING, done.get(), file.rows());
                    if (batches.values().stream().mapToInt(List::size).sum() > BUFFERED_MAX) {
                        batches.forEach(write);
                        batches.clear();
                    }
                }
            });
            if (!MessageDigest.isEqual(file.sha256(), in.getMessageDigest().digest())) {
                throw changed(request);
            }
            batches.forEach(write);
        } catch (BadStatementException | UncheckedIOException e) {
            stored.values().stream().filter(part -> !part.isImported()).forEach(stores.statements()::discard);
            if (e instanceof UncheckedIOException unchecked) {
                throw unchecked.getCause();
            }
            throw e;
        }
    }

    /** An order without a date counts for the last day of the period. */
    private void saveOrders(
            Account account, Request request, Validated file, Map<LocalDate, StoredFile> stored, Progress progress)
            throws IOException {
        AtomicLong done = new AtomicLong();
        List<OrderStore.Report> batch = new ArrayList<>();
        Instant undated = account.day(file.coverage().period().last()).to().minusSeconds(1);
        try (InputStream in = Files.newInputStream(request.file())) {
            reader.read(account.format(), in, file.expected(), new RowSink() {
                @Override
                public void row(StatementRow row) {}

                @Override
                public void order(OrderRow row) {
                    Instant time = row.time().orElse(undated);
                    long part = partOf(account.dayOf(time), stored);
                    batch.add(new OrderStore.Report(
                            row.order(), ShopOrder.of(row), account.source(), Optional.of(time), part));
                    if (batch.size() == BATCH_ROWS) {
                        stores.orders().save(batch);
                        batch.clear();
                        progress.update(Progress.Phase.IMPORTING, done.addAndGet(BATCH_ROWS), file.rows());
                    }
                }
            });
        }
        stores.orders().save(batch);
    }

    /** What is dated outside the upload's days belongs to its first. */
    private static long partOf(LocalDate day, Map<LocalDate, StoredFile> stored) {
        return stored.getOrDefault(day, stored.values().iterator().next()).id();
    }

    private static BadStatementException changed(Request request) {
        return new BadStatementException(Sentence.of("file.in", request.name(), Sentence.of("file.changed")));
    }

    private static DigestInputStream open(Path file) throws IOException {
        return new DigestInputStream(Files.newInputStream(file), HashAlgorithm.SHA256.newDigest());
    }
}
