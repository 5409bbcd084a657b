package tallygate.gateway.reconcile.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.callback.provider.QueryTools;
import tallygate.callback.provider.StatementSource;
import tallygate.callback.provider.StatementSource.Fetched;
import tallygate.gateway.alert.Alerts;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.imports.DownloadAlerts.Failure;
import tallygate.gateway.reconcile.imports.FetchStore.Item;
import tallygate.gateway.reconcile.imports.FetchStore.Leased;
import tallygate.gateway.reconcile.imports.FetchStore.Outcome;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.statement.BadStatementException;
import tallygate.gateway.reconcile.statement.Period;

/**
 * Downloads statements from the providers' APIs, imports them and reconciles their days. Each {@link #round} queues the
 * recent days that lack a statement, and makes one download that is due. A failed download is retried with growing
 * pauses. The queue is stored, so any node can continue it. A downloaded file is deleted after the import.
 *
 * <p>A <em>supplement</em> is a further report of the same day, such as its payouts or the changes of the balance. Each
 * is queued once the previous report has been reconciled.
 */
public final class StatementFetcher {
    private static final Logger log = LoggerFactory.getLogger(StatementFetcher.class);

    /** Longer than one attempt can take, including the import. */
    private static final Duration LEASE = Duration.ofHours(1);

    private static final Duration MIN_RETRY_DELAY = Duration.ofMinutes(5);
    private static final Duration MAX_RETRY_DELAY = Duration.ofHours(2);

    /** A statement that does not exist so long after its day's end stands for an empty day. */
    private static final Duration EMPTY_AFTER = Duration.ofDays(2);

    /** The statement of a day that seems empty may only be late, so it is asked for until this long after the day. */
    private static final Duration EMPTY_ASKED_FOR = Duration.ofDays(7);

    private static final String PRESUMED_EMPTY = "presumed-empty";
    private static final int ATTEMPTS_BEFORE_ALERT = 3;
    /** Applies to days before the account's look-back period. */
    private static final int MAX_ATTEMPTS = 20;

    private static final long BYTES_MAX = 2L << 30;

    /**
     * An account whose statements are downloaded.
     *
     * @param after the delay after the end of a day
     * @param days the look-back period
     * @param isRequested by {@code fetch: on}, rather than by default
     */
    public record Feed(Account account, StatementSource source, Duration after, int days, boolean isRequested) {}

    private final FetchStore queue;
    private final StatementStore statements;
    private final StatementImport importer;
    private final Reconciliation reconciliation;
    private final QueryTools tools;
    private final DownloadAlerts downloadAlerts;
    private final Path folder;

    /** @param folder holds one subfolder of downloads per account */
    public StatementFetcher(
            FetchStore queue,
            StatementStore statements,
            StatementImport importer,
            Reconciliation reconciliation,
            QueryTools tools,
            Alerts alerts,
            Path folder) {
        this.queue = queue;
        this.statements = statements;
        this.importer = importer;
        this.reconciliation = reconciliation;
        this.tools = tools;
        this.downloadAlerts = new DownloadAlerts(alerts);
        this.folder = folder;
    }

    /** Queues missing statements and downloads one that is due. Returns whether more may be due now. */
    public boolean round(List<Feed> feeds) throws InterruptedException {
        Instant now = tools.clock().instant();
        feeds.stream().filter(feed -> feed.source().isByDay()).forEach(feed -> enqueueMissing(feed, now));
        boolean hasFetched = fetchDue(feeds);
        downloadAlerts.update(feeds.stream()
                .flatMap(feed -> missing(feed).filter(view -> !lacksPermission(view) || isReliedOn(feed)))
                .toList());
        return hasFetched;
    }

    /** Why the provider does not let the account's key download, if it does not. */
    public Optional<Sentence> refusal(Feed feed) {
        return missing(feed)
                .filter(StatementFetcher::lacksPermission)
                .map(FetchStore.View::detail)
                .findFirst();
    }

    private static boolean lacksPermission(FetchStore.View download) {
        return download.detail().is(Cause.DOWNLOAD_MISCONFIGURED);
    }

    /** A shop that never asked for downloads may have given the key fewer rights on purpose. */
    private boolean isReliedOn(Feed feed) {
        return feed.isRequested() || queue.hasFetched(feed.account().source());
    }

    /** The downloads that are still tried, except for days whose statement an operator has imported. */
    private Stream<FetchStore.View> missing(Feed feed) {
        return queue.wanted(feed.account().source()).stream()
                .filter(view -> !view.item().report().isEmpty()
                        || !hasStatement(feed.account(), view.item().day()));
    }

    private boolean hasStatement(Account account, LocalDate day) {
        return StatementStore.StoredFile.listEverything(statements.files(account.source(), day));
    }

    /** Downloads one due statement. Returns false if there is none. */
    public boolean fetchDue(List<Feed> feeds) throws InterruptedException {
        List<String> names = feeds.stream().map(feed -> feed.account().source()).toList();
        Optional<Leased> due = queue.leaseDue(names, LEASE);
        if (due.isEmpty()) {
            return false;
        }
        fetch(feeds.get(names.indexOf(due.get().item().source())), due.get());
        return true;
    }

    /** One download attempt without an import. */
    public static Fetched download(Feed feed, LocalDate day, String kind, Path into, QueryTools tools)
            throws IOException, InterruptedException {
        return feed.source()
                .fetch(new StatementSource.Wanted(kind, day, feed.account().zone(), "", "", BYTES_MAX), into, tools);
    }

    private void enqueueMissing(Feed feed, Instant now) {
        Account account = feed.account();
        LocalDate last =
                LocalDate.ofInstant(now.minus(feed.after()), account.zone()).minusDays(1);
        LocalDate oldest = last.minusDays(feed.days() - 1L);
        // Bills from before an upgrade could recover payments that the shop has booked another way.
        LocalDate first = (feed.isRequested() ? Optional.<Instant>empty() : queue.defaultSince())
                .map(account::dayOf)
                .filter(oldest::isBefore)
                .orElse(oldest);
        for (LocalDate day = first; !day.isAfter(last); day = day.plusDays(1)) {
            if (!hasStatement(account, day) && queue.enqueue(new Item(account.source(), day, ""))) {
                log.info("account={} day={} statement download queued", account.source(), day);
            }
        }
    }

    private void fetch(Feed feed, Leased leased) throws InterruptedException {
        Item item = leased.item();
        try {
            Path file = file(feed, item);
            Files.createDirectories(file.getParent());
            boolean isSupplement = feed.source().supplements().contains(item.report());
            StatementSource.Wanted wanted = new StatementSource.Wanted(
                    isSupplement ? item.report() : StatementSource.TRADE,
                    item.day(),
                    feed.account().zone(),
                    isSupplement ? "" : item.report(),
                    leased.resumeToken(),
                    BYTES_MAX);
            switch (feed.source().fetch(wanted, file, tools)) {
                case Fetched.Whole(String sha1) -> importAndRun(feed, leased, file, sha1);
                case Fetched.NothingThatDay(Sentence detail) -> recordEmptyDay(feed, leased, detail);
                case Fetched.NotYet(Sentence why, String state, Duration _)
                when state.equals(StatementSource.MAY_BE_EMPTY) && looksEmpty(feed.account(), item.day()) ->
                    presumeEmptyDay(feed, leased, why);
                case Fetched.NotYet(Sentence why, String resumeToken, Duration notBefore) -> {
                    log.info("account={} day={} statement not available yet: {}", item.source(), item.day(), why);
                    reschedule(feed, leased, notBefore, resumeToken, why);
                }
                case Fetched.Failed(Sentence why, boolean isOurs, Optional<Duration> notBefore) ->
                    failed(feed, leased, why, isOurs, notBefore.orElse(Duration.ZERO));
            }
        } catch (IOException e) {
            failed(
                    feed,
                    leased,
                    Sentence.of("outcome.download.unwritable", e.toString()),
                    isReliedOn(feed),
                    Duration.ZERO);
        }
    }

    /** Every attempt uses the same file, so a partial download is resumed or overwritten. */
    private Path file(Feed feed, Item item) {
        String name = feed.source().isByDay()
                ? item.day() + (item.report().isEmpty() ? "" : "-" + item.report())
                : item.report();
        return folder.resolve(safe(item.source())).resolve(safe(name));
    }

    private static String safe(String name) {
        String safe = name.replaceAll("[^A-Za-z0-9._-]", "_");
        return safe.startsWith(".") ? "_" + safe : safe;
    }

    private void importAndRun(Feed feed, Leased leased, Path file, String sha1)
            throws IOException, InterruptedException {
        Item item = leased.item();
        Account account = feed.account();
        try {
            StatementImport.Imported imported =
                    importer.importFile(account, StatementImport.Request.fetched(file, item.day(), sha1), false);
            finish(feed, leased, imported.days(), Outcome.TAKEN, Sentence.of("outcome.download.rows", imported.rows()));
        } catch (BadStatementException e) {
            Sentence why = Sentence.messageOf(e);
            log.error("account={} day={} statement refused: {}", item.source(), item.day(), why);
            reschedule(feed, leased, pause(leased), "", Failure.REFUSED.detail(why));
        } finally {
            // A statement may name customers, and its rows are stored without them.
            Files.deleteIfExists(file);
        }
    }

    private void recordEmptyDay(Feed feed, Leased leased, Sentence detail) throws InterruptedException {
        if (!feed.source().isByDay()) {
            queue.end(leased, Outcome.NONE, detail);
            return;
        }
        importEmptyDay(feed, leased.item());
        finish(feed, leased, Period.of(leased.item().day()), Outcome.NONE, detail);
    }

    private void importEmptyDay(Feed feed, Item item) {
        Optional<Account> kind = item.report().isEmpty()
                ? Optional.of(feed.account())
                : feed.account().fund();
        kind.ifPresent(account -> importer.importEmptyDay(account, item.day(), "fetch"));
    }

    private boolean looksEmpty(Account account, LocalDate day) {
        return hasPassed(account, day, EMPTY_AFTER)
                && !reconciliation.stores().reports().isBookedSince(account.source(), account.day(day), Instant.EPOCH);
    }

    private boolean hasPassed(Account account, LocalDate day, Duration sinceItsEnd) {
        return !tools.clock().instant().isBefore(account.day(day).to().plus(sinceItsEnd));
    }

    /** Reconciles the day as one without movements, once, and keeps asking in case its statement is only late. */
    private void presumeEmptyDay(Feed feed, Leased leased, Sentence why) throws InterruptedException {
        Item item = leased.item();
        if (!leased.resumeToken().equals(PRESUMED_EMPTY)) {
            importEmptyDay(feed, item);
            reconcile(feed, item, Period.of(item.day()));
        }
        if (hasPassed(feed.account(), item.day(), EMPTY_ASKED_FOR)) {
            queue.end(leased, Outcome.NONE, why);
        } else {
            queue.reschedule(leased, MAX_RETRY_DELAY, PRESUMED_EMPTY, why);
        }
    }

    private void finish(Feed feed, Leased leased, Period days, Outcome outcome, Sentence detail)
            throws InterruptedException {
        Item item = leased.item();
        reconcile(feed, item, days);
        queue.end(leased, outcome, detail);
        log.info("account={} day={} report={} statement fetched: {}", item.source(), item.day(), item.report(), detail);
    }

    private void reconcile(Feed feed, Item item, Period days) throws InterruptedException {
        reconciliation.run(feed.account(), days, false, Progress.NONE);
        // One after the other, so that no balance is checked before the day's payouts are there.
        List<String> supplements = feed.source().supplements();
        supplements.stream()
                .skip(supplements.indexOf(item.report()) + 1L)
                .findFirst()
                .ifPresent(next -> queue.enqueueNow(new Item(item.source(), item.day(), next)));
    }

    /**
     * @param isOurs the fault is on the gateway's side, such as rejected credentials, so no retries precede the alert
     */
    private void failed(Feed feed, Leased leased, Sentence why, boolean isOurs, Duration notBefore) {
        Item item = leased.item();
        log.warn("account={} day={} statement download failed and will be retried: {}", item.source(), item.day(), why);
        Sentence detail = why;
        // The merchant may have had no contract before the opening, but rejected credentials fail for every day.
        if (isOurs || (leased.attempts() >= ATTEMPTS_BEFORE_ALERT && !isBeforeOpening(feed.account(), item.day()))) {
            detail = (isOurs ? Failure.MISCONFIGURED : Failure.REPEATED).detail(why);
        }
        Duration pause = pause(leased);
        reschedule(feed, leased, pause.compareTo(notBefore) < 0 ? notBefore : pause, leased.resumeToken(), detail);
    }

    private boolean isBeforeOpening(Account account, LocalDate day) {
        Instant opened = reconciliation
                .stores()
                .openings()
                .openedAt(account.source(), account.endpoints().getFirst().routing());
        return !account.day(day).to().isAfter(opened);
    }

    private void reschedule(Feed feed, Leased leased, Duration delay, String resumeToken, Sentence why) {
        Instant now = tools.clock().instant();
        LocalDate oldest = LocalDate.ofInstant(now, feed.account().zone()).minusDays(feed.days() + 2L);
        // Not every account has the last supplement.
        List<String> supplements = feed.source().supplements();
        boolean isOptional = !supplements.isEmpty()
                && supplements.getLast().equals(leased.item().report());
        if ((isOptional || leased.item().day().isBefore(oldest)) && leased.attempts() >= MAX_ATTEMPTS) {
            queue.end(leased, Outcome.GIVEN_UP, Sentence.of("outcome.download.given-up", why));
        } else {
            queue.reschedule(leased, delay, resumeToken, why);
        }
    }

    private static Duration pause(Leased leased) {
        Duration pause = MIN_RETRY_DELAY.multipliedBy(1L << Math.min(Math.max(0, leased.attempts() - 1), 6));
        return pause.compareTo(MAX_RETRY_DELAY) < 0 ? pause : MAX_RETRY_DELAY;
    }
}
