package tallygate.gateway.reconcile.books;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tallygate.callback.Sentence;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.payment.LedgerState;
import tallygate.gateway.payment.hand.AdjustmentPlanner;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.CompletenessCertificate;
import tallygate.gateway.reconcile.LocalPayment;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.run.Balance;
import tallygate.gateway.reconcile.run.Balances;
import tallygate.gateway.reconcile.run.Payout;
import tallygate.gateway.reconcile.run.Payouts;
import tallygate.gateway.reconcile.run.Reconciliation;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Contents;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.statement.RowKind;
import tallygate.gateway.reconcile.store.ReportStore;

/**
 * Builds the {@link PeriodReport} of an account from the ledger, the imported statements and the stored results of
 * reconciliation runs, and reads the entries and rows behind its figures. It matches no rows itself.
 *
 * <p>WeChat Pay and Alipay issue two statements: a <em>trade bill</em> with payments and refunds, and a <em>fund
 * bill</em> with the changes of the merchant's balance.
 */
public final class PeriodReports {
    private static final int PAGE = 1000;
    private static final int NAMED_ORDERS_MAX = 5;

    /** The kinds whose answer accepts no difference. */
    private static final Set<String> QUESTIONS =
            Set.of(LedgerFindings.BOOKED_BY_HAND, DiscrepancyKind.SUCCESS_DOUBTED.code());

    private final Reconciliation.Stores stores;
    private final LedgerStore ledger;

    public PeriodReports(Reconciliation.Stores stores, LedgerStore ledger) {
        this.stores = stores;
        this.ledger = ledger;
    }

    /** Builds the report. This writes too: it gives new discrepancies their day, and sums changed files again. */
    public PeriodReport refresh(Account account, Period period) {
        stores.reports().dateDiscrepancies(account.source(), account::dayOf);
        Map<LocalDate, Long> open = stores.reports().openDiscrepancies(account.source(), period);
        List<StatementStore.StoredFile> files = stores.statements().files(account.source(), period);
        List<RowGroup> groups = stores.reports().groups(account.source(), period).stream()
                .filter(group -> group.kind() != RowKind.UNREAD_FILE)
                .toList();
        List<Payout> payouts = payouts(account).of(period).stream()
                .filter(payout -> period.contains(payout.day()))
                .toList();
        Optional<ReportStore.Closing> closing = stores.reports().closing(account.source(), period);
        var balances = new Balances(stores, account, period);
        List<Settled> settled = settled(balances, groups, unlistedFigures(files, payouts)).stream()
                .map(one -> files.stream().anyMatch(StatementStore.StoredFile::isFund)
                                && one.currency().equals(FundLines.CURRENCY)
                        ? new FundLines(stores, account, period).addTo(one, groups)
                        : one)
                .map(one -> one.withoutPartialPayouts(closing))
                .map(one -> closing.map(one::asClosed).orElse(one))
                .toList();
        return new PeriodReport(
                account,
                period,
                days(account, period, files, open).stream()
                        .map(day -> withPartlyPaidOrders(account, day, groups))
                        .toList(),
                settled,
                figures(account, period, groups),
                ResultSum.of(groups),
                payouts,
                accepted(account, period),
                open.values().stream().mapToLong(Long::longValue).sum(),
                ledger.state() == LedgerState.COMPLETE,
                closing);
    }

    /**
     * The differences that users have accepted by resolving their discrepancy. One is left out once the ledger has the
     * missing money, or has voided the entry that no statement listed.
     */
    private List<DiscrepancyRow> accepted(Account account, Period period) {
        List<DiscrepancyRow> accepted = stores.reports().accepted(account.source(), period).stream()
                .filter(row -> !QUESTIONS.contains(row.finding().kind()))
                .toList();
        List<String> effects = accepted.stream()
                .filter(row -> isMissing(row) || isUnlisted(row))
                .map(row -> row.finding().reference())
                .toList();
        Map<String, LocalPayment> booked =
                effects.isEmpty() ? Map.of() : stores.statements().byEffects(account.source(), effects);
        return accepted.stream()
                .filter(row -> Optional.ofNullable(booked.get(row.finding().reference()))
                        .filter(local -> local.isVoided() ? isUnlisted(row) : isMissing(row) && local.isEntered())
                        .isEmpty())
                .toList();
    }

    private static boolean isMissing(DiscrepancyRow row) {
        return AdjustmentPlanner.acceptance(row).isPresent();
    }

    private static boolean isUnlisted(DiscrepancyRow row) {
        return DiscrepancyKind.of(row.finding().kind())
                .filter(
                        List.of(DiscrepancyKind.BANK_MISS, DiscrepancyKind.REFUND_MISS, DiscrepancyKind.STATUS_OVER)
                                ::contains)
                .isPresent();
    }

    /** The status of each day, without the period's figures. */
    public List<PeriodReport.Day> days(Account account, Period period) {
        return days(
                account,
                period,
                stores.statements().files(account.source(), period),
                stores.reports().openDiscrepancies(account.source(), period));
    }

    public Payouts payouts(Account account) {
        return new Payouts(stores, account);
    }

    public ReportStore store() {
        return stores.reports();
    }

    /** The figures that these files may not list in full. */
    private static Set<Category> unlistedFigures(List<StatementStore.StoredFile> files, List<Payout> payouts) {
        Map<LocalDate, Boolean> hasOnlyPayments = files.stream()
                .filter(file -> file.hasMovements() && !file.isFund())
                .collect(Collectors.toMap(
                        StatementStore.StoredFile::day,
                        file -> file.contents().contains(Contents.PAYMENTS_ONLY),
                        Boolean::logicalAnd));
        Set<Category> unlisted = new HashSet<>(hasOnlyPayments.isEmpty() ? Settled.PARTS : List.of());
        if (hasOnlyPayments.containsValue(true)) {
            unlisted.addAll(List.of(Category.REFUNDED, Category.DISPUTED, Category.OTHER));
        }
        if (!arePayoutsKnown(files, payouts)) {
            unlisted.add(Category.PAYOUTS);
        }
        return unlisted;
    }

    /** A file lists the payouts and lacks none that is dated in the period, or a user has entered every amount. */
    private static boolean arePayoutsKnown(List<StatementStore.StoredFile> files, List<Payout> payouts) {
        boolean areListed = files.stream().anyMatch(file -> file.contents().contains(Contents.PAYOUTS));
        return (areListed || !payouts.isEmpty())
                && payouts.stream()
                        .allMatch(payout -> payout.amount().isPresent()
                                || (areListed && payout.record().day().isEmpty()));
    }

    /** Sums the rows for each currency of the provider balance, and marks the figures that are not known in full. */
    private static List<Settled> settled(Balances balances, List<RowGroup> groups, Set<Category> unlisted) {
        Map<String, Map<Category, BigDecimal>> sums = new TreeMap<>();
        Set<String> withoutFees = new HashSet<>();
        balances.currencies().forEach(currency -> sums.put(currency, new EnumMap<>(Category.class)));
        for (RowGroup group : groups) {
            add(sums, group.settledCurrency(), Category.FEES, group.fees().negate());
            if (group.kind() != RowKind.PAYOUT) {
                add(sums, group.settledCurrency(), group.category(), group.settled());
            }
            if (group.kind() == RowKind.PAY
                    && group.fee().amount().isEmpty()
                    && group.settlement().net().isEmpty()) {
                withoutFees.add(group.settledCurrency());
            }
        }
        // Failed attempts and test rows move nothing, and make no currency one of the balance.
        sums.entrySet()
                .removeIf(sum -> !balances.currencies().contains(sum.getKey())
                        && sum.getValue().values().stream().allMatch(amount -> amount.signum() == 0));
        return sums.entrySet().stream()
                .map(sum -> {
                    Balance balance = balances.of(sum.getKey());
                    Set<Category> unknown = new HashSet<>(unlisted);
                    if (balances.isOfFunds()) {
                        unknown.remove(Category.PAYOUTS);
                    } else if (balance.status() == Balance.Status.AGREES && !unknown.contains(Category.COLLECTED)) {
                        // Statements whose rows give the closing balance lack none.
                        unknown.clear();
                    }
                    if (withoutFees.contains(sum.getKey())) {
                        unknown.add(Category.FEES);
                    }
                    return new Settled(sum.getValue(), unknown, balance, Map.of(), List.of());
                })
                .toList();
    }

    /** The ledger entries of a closed period that were made after its closing, at most {@link #PAGE} a day. */
    public List<ReportStore.LaterEntry> laterEntries(PeriodReport report) {
        Account account = report.account();
        return report.closing().stream()
                .flatMap(closing -> report.period().days().stream()
                        .flatMap(day -> names(account).stream()
                                .flatMap(
                                        name -> stores
                                                .reports()
                                                .entriesSince(name, account.day(day), closing.closedAt(), PAGE)
                                                .stream())))
                .toList();
    }

    public List<ReportStore.SourceFile> laterFiles(PeriodReport report) {
        return report.closing().stream()
                .flatMap(
                        closing -> stores.reports().sourceFiles(report.account().source(), report.period()).stream()
                                .filter(file -> file.importedAt().isAfter(closing.closedAt())))
                .toList();
    }

    /**
     * A movement that only the ledger or only the statement has in a period.
     *
     * @param amount what it adds to the difference between statement and ledger
     */
    public record InTransit(
            Optional<LocalDate> day,
            String order,
            String transaction,
            Category figure,
            BigDecimal amount,
            String currency,
            Sentence reason) {}

    /**
     * Explains the differences between ledger and statements, then between trade and fund bills, each by at most so
     * many single items.
     */
    public List<InTransit> inTransit(PeriodReport report, int limit) {
        return Stream.concat(
                        new LedgerDifferences(this, stores.statements(), report).list(limit).stream(),
                        report.settled().stream()
                                .flatMap(settled -> settled.fundItems().stream())
                                .limit(limit))
                .toList();
    }

    /** A certificate describes its last run, so later imports, entries and discrepancies override it. */
    private List<PeriodReport.Day> days(
            Account account, Period period, List<StatementStore.StoredFile> imported, Map<LocalDate, Long> open) {
        var files = imported.stream().collect(Collectors.groupingBy(StatementStore.StoredFile::day));
        var certificates = stores.reports().certificates(account.source(), period).stream()
                .filter(certificate -> account.endpoints().stream()
                        .anyMatch(target -> target.endpoint().equals(certificate.endpoint())))
                .collect(Collectors.groupingBy(StoredCertificate::day));
        Instant opened = stores.openings()
                .openedAt(account.source(), account.endpoints().getFirst().routing());
        Predicate<LocalDate> needsNoStatement = day -> !account.day(day).to().isAfter(opened)
                && !open.containsKey(day)
                && !stores.reports().isBookedSince(account.source(), account.day(day), Instant.EPOCH);
        return period.days().stream()
                .map(day -> !files.containsKey(day) && needsNoStatement.test(day)
                        ? PeriodReport.Day.beforeOpening(day, period.contains(account.dayOf(opened)))
                        : day(
                                account,
                                day,
                                files.getOrDefault(day, List.of()),
                                certificates.getOrDefault(day, List.of()),
                                open.getOrDefault(day, 0L)))
                .toList();
    }

    private PeriodReport.Day day(
            Account account,
            LocalDate day,
            List<StatementStore.StoredFile> files,
            List<StoredCertificate> certificates,
            long open) {
        if (files.stream().noneMatch(StatementStore.StoredFile::hasMovements)) {
            return new PeriodReport.Day(
                    day, PeriodReport.DayStatus.NO_STATEMENT, open, List.of(Sentence.of("day.no-statement")));
        }
        Instant run = certificates.stream()
                .map(StoredCertificate::confirmedAt)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        List<Sentence> reasons = files.stream()
                        .anyMatch(file -> !file.isImported()
                                || file.importedAt().filter(run::isBefore).isPresent())
                ? List.of(Sentence.of("day.not-run"))
                : certificates.stream()
                        .flatMap(certificate -> CompletenessCertificate.reasons(certificate.body()).stream())
                        .distinct()
                        .toList();
        if (reasons.isEmpty() && open > 0) {
            reasons = List.of(Sentence.of("day.discrepancies", open));
        } else if (reasons.isEmpty() && stores.reports().isBookedSince(account.source(), account.day(day), run)) {
            reasons = List.of(Sentence.of("day.booked-since"));
        }
        return new PeriodReport.Day(
                day,
                reasons.isEmpty() ? PeriodReport.DayStatus.COMPLETE : PeriodReport.DayStatus.INCOMPLETE,
                open,
                reasons);
    }

    /** No discrepancy names the orders whose remainder a day waits for. */
    private PeriodReport.Day withPartlyPaidOrders(Account account, PeriodReport.Day day, List<RowGroup> groups) {
        Predicate<RowGroup> isWaiting =
                group -> group.day().equals(day.day()) && group.result().equals(MatchResult.SPLIT_INCOMPLETE);
        long waiting =
                groups.stream().filter(isWaiting).mapToLong(RowGroup::count).sum();
        if (waiting == 0) {
            return day;
        }
        List<Sentence> reasons = new ArrayList<>(day.reasons());
        rows(account, Period.of(day.day()), isWaiting)
                .limit(Math.min(waiting, NAMED_ORDERS_MAX))
                .map(stored -> Sentence.of("day.partly-paid", stored.row().ids().order()))
                .distinct()
                .forEach(reasons::add);
        reasons.add(Sentence.of("day.partly-paid-remedy"));
        return new PeriodReport.Day(day.day(), day.status(), day.openDiscrepancies(), reasons);
    }

    /** Call before figures are kept. It reads the ledger's entries, where {@link #refresh} uses their stored sums. */
    public void checkSums(Account account, Period period) {
        ledger.checkSums(times(account, period));
    }

    private static tallygate.gateway.payment.query.Period times(Account account, Period days) {
        return new tallygate.gateway.payment.query.Period(
                account.day(days.first()).from(), account.day(days.last()).to());
    }

    /** The ledger's live sums by currency. */
    Map<String, Map<Category, BigDecimal>> booked(Account account, List<LocalDate> days) {
        Map<String, Map<Category, BigDecimal>> booked = new TreeMap<>();
        List<String> names = names(account);
        for (List<LedgerStore.Sum> ofDay : ledger.sums(
                        days.stream().map(day -> times(account, Period.of(day))).toList(), false)
                .values()) {
            for (LedgerStore.Sum sum : ofDay) {
                if (names.contains(sum.account())) {
                    String currency = sum.amount().currency();
                    add(
                            booked,
                            currency,
                            Category.of(sum.kind()),
                            Amounts.major(sum.amount().minor(), currency));
                }
            }
        }
        return booked;
    }

    private List<PeriodReport.Figures> figures(Account account, Period period, List<RowGroup> groups) {
        Map<String, Map<Category, BigDecimal>> booked = booked(account, period.days());
        Map<String, Map<Category, BigDecimal>> stated = new HashMap<>();
        Map<String, BigDecimal> adjustments = new HashMap<>();
        for (RowGroup group : groups) {
            add(stated, group.currency(), group.category(), group.amount());
            add(stated, group.settledCurrency(), Category.FEES, group.fees().negate());
            adjustments.merge(group.currency(), group.amount().negate(), BigDecimal::add);
            adjustments.merge(group.settledCurrency(), group.settled(), BigDecimal::add);
        }
        return Stream.concat(booked.keySet().stream(), stated.keySet().stream())
                .distinct()
                .sorted()
                .map(currency -> new PeriodReport.Figures(
                        currency,
                        booked.getOrDefault(currency, Map.of()),
                        stated.getOrDefault(currency, Map.of()),
                        Amounts.scaled(adjustments.getOrDefault(currency, BigDecimal.ZERO), currency)))
                .toList();
    }

    private static void add(
            Map<String, Map<Category, BigDecimal>> sums, String currency, Category category, BigDecimal amount) {
        sums.computeIfAbsent(currency, _ -> new EnumMap<>(Category.class)).merge(category, amount, BigDecimal::add);
    }

    private static List<String> names(Account account) {
        return Stream.concat(Stream.of(account.source()), account.formerNames().stream())
                .toList();
    }

    /** The period's live entries, read page by page. */
    public Iterator<LedgerRow> entries(
            Account account, Period period, String currency, Optional<LedgerStore.Cursor> after) {
        var filter = new LedgerStore.Filter(
                account.day(period.first()).from(), account.day(period.last()).to(), names(account), currency, false);
        return pages(
                last -> ledger.page(filter, last.map(LedgerStore.Cursor::after).or(() -> after), PAGE));
    }

    /** A place in the rows of a period. */
    public record Position(LocalDate day, long file, long line) {}

    public Stream<StoredStatementRow> rows(Account account, Period period, Predicate<RowGroup> selection) {
        return StreamSupport.stream(
                Spliterators.spliteratorUnknownSize(rows(account, period, selection, Optional.empty()), 0), false);
    }

    /**
     * The period's statement rows that the selection accepts, read page by page. Days without such rows are not read.
     */
    public Iterator<StoredStatementRow> rows(
            Account account, Period period, Predicate<RowGroup> selection, Optional<Position> after) {
        NavigableSet<LocalDate> days = stores.reports().groups(account.source(), period).stream()
                .filter(selection)
                .map(RowGroup::day)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<Long> imported = stores.statements().files(account.source(), period).stream()
                .filter(StatementStore.StoredFile::isImported)
                .map(StatementStore.StoredFile::id)
                .collect(Collectors.toSet());
        return pages(last -> {
            Position at = last.map(
                            row -> new Position(row.day(), row.file(), row.row().line()))
                    .or(() -> after)
                    .orElse(new Position(period.first(), 0, 0));
            for (LocalDate day : days.tailSet(at.day(), true)) {
                long file = day.equals(at.day()) ? at.file() : 0;
                List<StoredStatementRow> page = stores.statements().rows(account.source(), day, file, at.line(), PAGE);
                while (!page.isEmpty()) {
                    List<StoredStatementRow> selected = page.stream()
                            .filter(row -> imported.contains(row.file()) && selection.test(RowGroup.of(row)))
                            .toList();
                    if (!selected.isEmpty()) {
                        return selected;
                    }
                    StoredStatementRow end = page.getLast();
                    page = stores.statements()
                            .rows(account.source(), day, end.file(), end.row().line(), PAGE);
                }
            }
            return List.of();
        });
    }

    public Iterator<DiscrepancyRow> discrepancies(DiscrepancyQuery query) {
        return pages(last -> stores.discrepancies()
                .list(query.page(last.map(DiscrepancyRow::id).orElse(query.before()), PAGE)));
    }

    /**
     * Reads a page only when it is needed, by asking for what follows the last item. The empty seed stands for the
     * start.
     */
    private static <T> Iterator<T> pages(Function<Optional<T>, List<T>> next) {
        return Stream.iterate(
                        List.<T>of(),
                        page -> next.apply(page.isEmpty() ? Optional.empty() : Optional.of(page.getLast())))
                .skip(1)
                .takeWhile(page -> !page.isEmpty())
                .flatMap(List::stream)
                .iterator();
    }
}
