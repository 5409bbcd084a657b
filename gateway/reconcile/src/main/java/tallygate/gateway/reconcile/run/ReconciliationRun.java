package tallygate.gateway.reconcile.run;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tallygate.callback.EffectKind;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.CompletenessCertificate;
import tallygate.gateway.reconcile.DayTotals;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.Progress;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StatementStore.RowResult;
import tallygate.gateway.reconcile.StatementStore.StoredFile;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.recovery.SkippedMoney;
import tallygate.gateway.reconcile.recovery.SkippedStore;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.ProviderFormat;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.statement.StatementRow;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.routing.Opening;

/**
 * Compares an account's statements of one period with the ledger. {@link #execute} matches every row, recovers the rows
 * that have no callback where that is safe, reports the remaining differences, and stores a certificate with each day's
 * result. A dry run only matches and counts.
 *
 * <p>Every day's rows are matched before anything is recovered or reported missing, because a movement can be listed on
 * another day than its callback's, or under another id.
 */
final class ReconciliationRun {
    private static final int CHUNK = 1024;
    private static final int PAGES_AHEAD = 2;
    private static final Duration RECENT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int POLLS_MAX = 20;

    /** The stored result of a row without a callback, until recovery has been tried. */
    private static final String UNDECIDED = "";

    /** The results that a file of another day can explain. An unknown refund may be part of a later running total. */
    private static final Set<String> REMATCHED = Stream.concat(
                    OrderMatcher.RESULTS.stream(), Stream.of(DiscrepancyKind.REFUND_UNKNOWN.code()))
            .collect(Collectors.toUnmodifiableSet());

    private final Reconciliation.Stores stores;
    private final StatementStore store;
    private final Account account;
    private final String source;
    private final Period period;
    private final RowRecovery recovery;
    private final Reconciliation.Listener listener;
    private final Instant now;
    private final DiscrepancyTracker tracker;
    private final BookingPool pool;
    private final Opening opening;
    private final Optional<SkippedStore.Interval> skipped;
    private final SkippedMoney skippedMoney;
    private final Map<LocalDate, Map<String, Long>> counts = new HashMap<>();

    /** The first row of each page that has a row to recover. Those pages are read again after the matching. */
    private final Set<StoredStatementRow> pagesWithMissing = new LinkedHashSet<>();

    /**
     * The undecided rows that have an open discrepancy, by file and line. Another run may decide one meanwhile, and
     * this one would then take the row for vanished and resolve the discrepancy.
     */
    private final Set<List<Long>> undecidedAndReported = new HashSet<>();

    private final Set<String> recoveredPayments = new HashSet<>();
    private final Set<LocalDate> fullyRead = new HashSet<>();
    private @Nullable UnlistedAmounts unlistedAmounts;
    /** Whether any row has matched by its effect key, which shows that statements and webhooks use the same ids. */
    private boolean idsAgree;

    private boolean hasSkippedRows;

    ReconciliationRun(Reconciliation owner, Account account, Period period) {
        this.stores = owner.stores();
        this.store = stores.statements();
        this.account = account;
        this.source = account.source();
        this.period = period;
        this.recovery = new RowRecovery(account, owner.recovery(), owner.providerClients());
        this.listener = owner.listener();
        this.now = owner.providerClients().tools().clock().instant();
        this.tracker = new DiscrepancyTracker(stores.discrepancies(), stores.reports(), account);
        this.pool = new BookingPool(store, account, tracker);
        this.opening =
                stores.openings().opening(source, account.endpoints().getFirst().routing());
        this.skipped = stores.openings()
                .skipped()
                .interval(source, account.endpoints().getFirst().routing());
        this.skippedMoney = new SkippedMoney(stores.openings().skipped(), stores.discrepancies(), source);
    }

    /** Counts the limit of recoveries as reached if an earlier run has left a row for that reason. */
    void keepToEarlierLimit() {
        if (tracker.hasRowBeyondLimit()) {
            recovery.useUpLimit();
        }
    }

    List<RunReport> execute(boolean dryRun, Progress progress) throws InterruptedException {
        awaitRecentWebhooks();
        if (!dryRun) {
            SplitSales.divide(store, account);
        }
        matchRows(dryRun, progress);
        Map<LocalDate, List<CompletenessCertificate>> certificates = new HashMap<>();
        if (!dryRun) {
            progress.update(Progress.Phase.CERTIFYING, 0, 0);
            recoverMissing();
            recoverOnOtherDays(DiscrepancyKind.CALLBACK_MISSING);
            recoverOnOtherDays(DiscrepancyKind.REFUND_WITHOUT_PAYMENT);
            for (LocalDate day : reportDifferences()) {
                checkInterrupt();
                certificates.put(day, certify(day));
            }
            notifyListener();
        }
        return period.days().stream()
                .map(day -> report(day, dryRun, certificates.getOrDefault(day, List.of())))
                .toList();
    }

    /**
     * Resolves outdated discrepancies, and checks what no single row shows: bookings that no statement lists, payouts,
     * balances and unpaid orders. Returns the days to certify: those of the period, and the certified days outside it
     * that this run has changed.
     */
    private SortedSet<LocalDate> reportDifferences() throws InterruptedException {
        fullyRead.forEach(tracker::settleVanished);
        SortedSet<LocalDate> days = pool.removeCorrected();
        tracker.ordersWith(REMATCHED)
                .gather(Gatherers.windowFixed(CHUNK))
                .forEach(orders -> days.addAll(rematchOrders(orders)));
        for (LocalDate day : period.days()) {
            checkInterrupt();
            tracker.settleUnsupported(day, store.files(source, day));
            new FundCheck(stores, account, day, tracker, code -> count(day, code)).run();
            pool.add(day, this::notListedElsewhere);
        }
        days.addAll(store.removeMatchedFromPool(source));
        pool.reportMisses(period, listener, this::count);
        new Payouts(stores, account).check(period, tracker);
        new Balances(stores, account, period).check(source, tracker);
        new OrderCheck(stores, account, tracker).run(period, opening.at());
        if (hasSkippedRows || skippedMoney.isOpen()) {
            skippedMoney.report(skipped, tracker::open);
        }
        tracker.reopenChanged();
        days.addAll(tracker.changedDays());
        days.removeIf(day -> store.certificates(day).stream()
                .noneMatch(certificate -> certificate.source().equals(source)));
        days.stream().filter(day -> !period.contains(day)).forEach(day -> pool.add(day, this::notListedElsewhere));
        days.addAll(period.days());
        stores.reports().dateDiscrepancies(source, account::dayOf);
        return days;
    }

    /**
     * A refund, a newer order list or the removal of one can explain a payment of another day. Returns the changed
     * days.
     */
    private List<LocalDate> rematchOrders(List<String> orders) {
        Set<List<Long>> seen = new HashSet<>();
        Stream<StoredStatementRow> disagreeing = Stream.concat(
                        store.rowsNaming(source, orders).stream(), store.repeatedPayments(source, orders).stream())
                .filter(row -> seen.add(position(row)))
                .filter(row -> !period.contains(row.day()) && REMATCHED.contains(row.result()));
        List<RowResult> results = new ArrayList<>();
        for (BatchMatcher.Match found : load(disagreeing).match(now)) {
            BatchMatcher.Match match = found.withOpening(opening);
            // A partial refund leaves the result as it is, but changes what its discrepancy says.
            if (!match.result().rowCode().equals(match.stored().result())
                    || (OrderMatcher.RESULTS.contains(match.result().code())
                            && (OrderMatcher.refundedMinor(match.row(), match.known()) > 0
                                    || OrderMatcher.orderRefundsMinor(match.known()) > 0))) {
                results.add(conclude(match, new RowRecovery.Outcome(match.result(), Optional.empty())));
            }
        }
        store.saveResults(results);
        return results.stream()
                .filter(RowResult::isChanged)
                .map(result -> result.stored().day())
                .toList();
    }

    /**
     * Webhooks are booked after their acknowledgement. One that has just arrived gets a moment, so that its row finds
     * it.
     */
    private void awaitRecentWebhooks() throws InterruptedException {
        for (int polls = 0;
                polls < POLLS_MAX && store.hasUnfinishedTasks(source, now.minus(RECENT), now.plusMillis(1));
                polls++) {
            Thread.sleep(POLL);
        }
    }

    static void checkInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void matchRows(boolean dryRun, Progress progress) throws InterruptedException {
        List<StoredFile> files = store.files(source, period).stream()
                .filter(file -> !file.isFund())
                .toList();
        long total = files.stream().mapToLong(StoredFile::rowsNew).sum();
        long done = 0;
        Map<LocalDate, List<StoredFile>> byDay = files.stream().collect(Collectors.groupingBy(StoredFile::day));
        for (var ofDay : new TreeMap<>(byDay).entrySet()) {
            LocalDate day = ofDay.getKey();
            List<StoredFile> dayFiles = ofDay.getValue();
            long before = done;
            BalanceColumn balances = new BalanceColumn();
            // Pages are loaded ahead, but matched in order: a result may depend on earlier ones.
            Iterator<BatchMatcher> pages = store.pages(source, day, CHUNK)
                    .gather(Gatherers.mapConcurrent(PAGES_AHEAD, rows -> load(imported(rows, dayFiles))))
                    .iterator();
            while (pages.hasNext()) {
                checkInterrupt();
                progress.update(Progress.Phase.MATCHING, done, total);
                BatchMatcher page = pages.next();
                concludePage(day, page.match(now), dryRun);
                page.rows().forEach(stored -> balances.add(stored.row()));
                done += page.rows().size();
            }
            // Rows that retention has removed have not vanished from the statement.
            if (dayFiles.stream().allMatch(StoredFile::isImported)
                    && (done > before || dayFiles.stream().allMatch(file -> file.rowsNew() == 0))) {
                fullyRead.add(day);
                if (!dryRun && account.format().fund().isEmpty()) {
                    boolean isCovered = dayFiles.stream().anyMatch(StoredFile::isStatementOfDay);
                    stores.reports().saveColumnBalances(source, day, isCovered ? balances.of(day) : List.of());
                }
            }
        }
    }

    private BatchMatcher load(Stream<StoredStatementRow> rows) {
        return new BatchMatcher(store, stores.orders(), account, rows.toList(), tracker, opening.at());
    }

    /** An unfinished import may still lack the row that reverses a payment, so its rows are left alone. */
    private static Stream<StoredStatementRow> imported(List<StoredStatementRow> rows, List<StoredFile> files) {
        return rows.stream()
                .filter(row -> files.stream().anyMatch(file -> file.id() == row.file() && file.isImported()));
    }

    private void concludePage(LocalDate day, List<BatchMatcher.Match> page, boolean dryRun) {
        List<RowResult> results = new ArrayList<>();
        for (BatchMatcher.Match found : page) {
            BatchMatcher.Match match = found.withOpening(opening);
            hasSkippedRows |= isSkipped(match.row());
            idsAgree |= match.row().ids().firstIn(match.known().byEffect()).isPresent();
            if (dryRun) {
                count(day, match.result().rowCode());
            } else if (needsRecovery(match)) {
                pagesWithMissing.add(page.getFirst().stored());
                if (tracker.isReported(match.row())) {
                    undecidedAndReported.add(position(match.stored()));
                }
                Optional<TaskId> task = match.listed().map(LocalPayment::id);
                results.add(new RowResult(match.stored(), false, UNDECIDED, task, Optional.empty(), Optional.empty()));
            } else {
                results.add(conclude(match, new RowRecovery.Outcome(match.result(), Optional.empty())));
                count(day, results.getLast().result());
            }
        }
        store.saveResults(results);
    }

    private boolean needsRecovery(BatchMatcher.Match match) {
        // An operator who has resolved the row's discrepancy may have booked the movement by hand.
        if (tracker.isAccepted(match.result().code(), Findings.reference(match.row()))) {
            return false;
        }
        return match.result().action() == MatchResult.Action.ASK
                || (match.result() instanceof MatchResult.DisputeUnknown && tracker.isDeliveryApproved(match.row()));
    }

    private static List<Long> position(StoredStatementRow row) {
        return List.of(row.file(), row.row().line());
    }

    private void recoverMissing() throws InterruptedException {
        for (StoredStatementRow first : pagesWithMissing) {
            checkInterrupt();
            List<StoredStatementRow> page =
                    store.rows(source, first.day(), first.file(), first.row().line() - 1, CHUNK);
            Stream<StoredStatementRow> undecided = imported(page, store.files(source, first.day()))
                    .filter(row -> undecidedAndReported.remove(position(row))
                            || row.result().equals(UNDECIDED));
            recover(load(undecided).match(now));
        }
    }

    /**
     * Tries the rows again that waited for what this run has recovered: a payment for its refund, or a refund whose
     * statement was reconciled before its payment's.
     */
    private void recoverOnOtherDays(DiscrepancyKind reported) throws InterruptedException {
        String kind = reported.code();
        if (recoveredPayments.isEmpty() || tracker.references(kind).isEmpty()) {
            return;
        }
        Stream<StoredStatementRow> waiting = store.rowsNaming(source, recoveredPayments).stream()
                .filter(stored -> stored.result().equals(kind) && !period.contains(stored.day()));
        recover(load(waiting).match(now).stream().filter(this::needsRecovery).toList());
    }

    private void recover(List<BatchMatcher.Match> matches) throws InterruptedException {
        List<RowResult> results = new ArrayList<>();
        for (BatchMatcher.Match match : matches) {
            boolean isApproved = tracker.isDeliveryApproved(match.row());
            Optional<Sentence> refusal = isApproved ? Optional.empty() : refusal(match);
            RowRecovery.Outcome outcome = refusal.isPresent()
                    ? new RowRecovery.Outcome(match.result(), refusal)
                    : recovery.tryRecover(
                            match.row(), match.result(), match.known(), this::unlistedAmounts, isApproved);
            if (outcome.isInconclusive()) {
                listener.scheduleInquiry(recovery.inquiry(match.row(), Findings.reference(match.row())));
            }
            if (outcome.result() instanceof MatchResult.Recovered) {
                recoveredPayments.add(match.row().ids().payment());
            }
            count(match.stored().day(), outcome.result().rowCode());
            results.add(conclude(match, outcome));
        }
        store.saveResults(results);
    }

    private UnlistedAmounts unlistedAmounts() {
        if (unlistedAmounts == null) {
            UnlistedAmounts amounts = new UnlistedAmounts(idsAgree);
            for (LocalDate day :
                    period.widened(account.format().daysLate() + 1, 1).days()) {
                store.unlisted(source, account.day(day), batch -> batch.forEach(amounts::add));
            }
            unlistedAmounts = amounts;
        }
        return unlistedAmounts;
    }

    private boolean isSkipped(StatementRow row) {
        return skipped.isPresent() && skipped.get().contains(row.occurredAt());
    }

    /** Why only an operator may have the row delivered. */
    private Optional<Sentence> refusal(BatchMatcher.Match match) {
        StatementRow row = match.row();
        if (match.isLeftToShop(opening) || (opening.isStated() && isSkipped(row) && skippedMoney.isAccepted())) {
            return RecoveryPolicy.refusal("before-opening");
        }
        if (isRefundOfDirectOrder(row)) {
            return RecoveryPolicy.refusal("earlier-order");
        }
        return row.ids().effects().stream().anyMatch(effect -> store.isIgnored(source, effect))
                ? RecoveryPolicy.refusal("ignored")
                : Optional.empty();
    }

    /** Alipay sends a refund's notification to the URL of its order, however much later. */
    private boolean isRefundOfDirectOrder(StatementRow row) {
        return account.format() == ProviderFormat.ALIPAY
                && row.kind() == RowKind.REFUND
                && !opening.isStated()
                && store.rowsNaming(source, List.of(row.ids().original())).stream()
                        .anyMatch(other -> other.row().kind() == RowKind.PAY
                                && other.result().equals(new MatchResult.BeforeOpening().code()));
    }

    /** Opens and resolves the row's discrepancies. */
    private RowResult conclude(BatchMatcher.Match match, RowRecovery.Outcome outcome) {
        StatementRow row = match.row();
        LocalDate day = match.stored().day();
        MatchResult result = outcome.result();
        // A pending refund needs no operator while an inquiry follows it.
        boolean isFollowed = result instanceof MatchResult.RefundUnderWay && outcome.isInconclusive();
        if (!isFollowed && (result.action() == MatchResult.Action.HOLD || result.action() == MatchResult.Action.ASK)) {
            tracker.open(new Findings(source, day)
                    .of(row, match.known(), result, outcome.why(), recovery.isDeliverable(row, result, match.known())));
        }
        tracker.settle(row, result, day);
        Optional<LocalPayment> listed = match.listed();
        listed.ifPresent(task -> tracker.settle(task.effect(), kind -> kind.endsWith("-miss"), result.code(), day));
        boolean isAccepted = tracker.isAccepted(result.code(), Findings.reference(row));
        // A task that a row lists leaves the pool, whatever the result.
        return new RowResult(
                match.stored(),
                match.isCorrected(),
                isAccepted ? MatchResult.ACCEPTED : result.rowCode(),
                result.taskId().or(() -> listed.map(LocalPayment::id)),
                listed.filter(_ -> !isAccepted).flatMap(LocalPayment::delivered),
                listed.flatMap(LocalPayment::occurredAt).map(account::dayOf).filter(booked -> !booked.equals(day)));
    }

    /**
     * Matches the rows of other days that name these tasks and have not been run, and returns the tasks that are left.
     */
    private List<LocalPayment> notListedElsewhere(List<LocalPayment> tasks) {
        Set<String> ids = new LinkedHashSet<>();
        tasks.forEach(task -> Collections.addAll(
                ids,
                task.transaction(),
                task.bizId(),
                EffectKey.parse(task.effect()).reference()));
        Stream<StoredStatementRow> naming = store.rowsNaming(source, ids).stream()
                .filter(row -> row.row().details().disputedMinor() > 0
                        || (row.task().isEmpty() && !period.contains(row.day())));
        Set<TaskId> rest = tasks.stream().map(LocalPayment::id).collect(Collectors.toCollection(LinkedHashSet::new));
        List<RowResult> results = new ArrayList<>();
        for (BatchMatcher.Match match : load(naming).match(now)) {
            if (match.row().details().disputedMinor() > 0) {
                // The row of a payment stands for the chargebacks that it states.
                match.known().link().paymentTasks().stream()
                        .filter(task -> task.is(EffectKind.CHARGED_BACK))
                        .map(LocalPayment::id)
                        .forEach(rest::remove);
            }
            if (match.stored().task().isEmpty()
                    && match.result().action() != MatchResult.Action.ASK
                    && match.listed().filter(task -> rest.remove(task.id())).isPresent()) {
                results.add(conclude(match, new RowRecovery.Outcome(match.result(), Optional.empty())));
            }
        }
        store.saveResults(results);
        return tasks.stream().filter(task -> rest.contains(task.id())).toList();
    }

    private List<CompletenessCertificate> certify(LocalDate day) {
        DayTotals totals = store.dayTotals(source, day, account.day(day));
        var facts = new CompletenessCertificate.Outstanding(
                !now.isBefore(account.day(day).to()),
                pool.unlisted(day),
                pool.unlistedSums(day),
                stores.reports().openDiscrepancies(source, Period.of(day)).getOrDefault(day, 0L)
                        + tracker.notOpened(day::equals));
        List<CompletenessCertificate> certificates = account.endpoints().stream()
                .map(target -> CompletenessCertificate.of(account, target.endpoint(), day, totals, facts))
                .toList();
        certificates.forEach(store::saveCertificate);
        return certificates;
    }

    private void notifyListener() {
        period.days().forEach(day -> listener.beyondLimit(account, day, tracker.notOpened(reportedWith(day))));
        String test = new MatchResult.Environment().code();
        long testRows = counts.values().stream()
                .mapToLong(ofDay -> ofDay.getOrDefault(test, 0L))
                .sum();
        listener.testRowsFound(account, period.last(), testRows);
    }

    /** What the run did for days outside its period is reported with the last day. */
    private Predicate<LocalDate> reportedWith(LocalDate day) {
        return other -> other.equals(day) || (day.equals(period.last()) && !period.contains(other));
    }

    private RunReport report(LocalDate day, boolean dryRun, List<CompletenessCertificate> certificates) {
        Predicate<LocalDate> reported = reportedWith(day);
        Map<String, Long> rows = counts.getOrDefault(day, Map.of());
        return new RunReport(
                source,
                day,
                dryRun,
                rows,
                rows.getOrDefault("recovered", 0L),
                pool.size(day),
                tracker.opened(reported),
                tracker.notOpened(reported),
                certificates);
    }

    private void count(LocalDate day, String code) {
        counts.computeIfAbsent(day, _ -> new TreeMap<>()).merge(code, 1L, Long::sum);
    }
}
