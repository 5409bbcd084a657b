package tallygate.gateway.admin.api;

import static java.util.Map.entry;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.api.Spreadsheets.Sheet;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.ledger.EffectKey;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.books.Journal;
import tallygate.gateway.reconcile.books.PeriodReport;
import tallygate.gateway.reconcile.books.PeriodReports;
import tallygate.gateway.reconcile.books.ResultSum;
import tallygate.gateway.reconcile.books.Settled;
import tallygate.gateway.reconcile.run.Payout;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.store.FundStore;

/**
 * Lays out a reconciled period of one account as the sheets of the accountant's workbook, in the reader's language.
 * Each sheet is a list of columns, given by message key, width and value. Times are in the account's zone.
 */
final class ReportSheets {
    private static final int IN_TRANSIT_MAX = 100_000;

    private final PeriodReports reports;
    private final Language language;

    public ReportSheets(PeriodReports reports, Language language) {
        this.reports = reports;
        this.language = language;
    }

    private Messages text() {
        return Messages.of("books", language);
    }

    public List<Sheet> of(PeriodReport report, Instant now) {
        DiscrepancyQuery open = DiscrepancyQuery.unsettled(1)
                .ofAccount(report.account().source())
                .ofDays(report.period().first(), report.period().last());
        return List.of(
                summarySheet(report, now),
                journalSheet(report),
                payoutsSheet(report),
                inTransitSheet(report),
                acceptedSheet(report),
                statementSheet(report),
                entriesSheet(report),
                laterSheet(report),
                sourcesSheet(report),
                feesSheet(report),
                daysSheet(report),
                discrepancies(open));
    }

    /** An amount is a number, or a text if it is unknown or left blank. */
    private record SummaryRow(
            String currency, String figure, Object ledger, Object statement, Object difference, String note) {
        static final SummaryRow BLANK = ofNote("");

        static SummaryRow ofNote(String note) {
            return ofStatement("", "", "", note);
        }

        static SummaryRow ofStatement(String currency, String figure, Object amount, String note) {
            return new SummaryRow(currency, figure, "", amount, "", note);
        }
    }

    private Sheet summarySheet(PeriodReport report, Instant now) {
        return sheet("summary", () -> summary(report, now).iterator())
                .column("currency", 10, SummaryRow::currency)
                .column("figure", 26, SummaryRow::figure)
                .column("ledger", 16, SummaryRow::ledger)
                .column("statement", 16, SummaryRow::statement)
                .column("difference", 16, SummaryRow::difference)
                .column("note", 90, SummaryRow::note)
                .build();
    }

    /**
     * Four blocks: the status of the period, each currency's balance at the provider from opening to closing, the
     * ledger against the statements, and the statement rows summed by their match result.
     */
    private List<SummaryRow> summary(PeriodReport report, Instant now) {
        List<SummaryRow> rows = new ArrayList<>();
        introduction(report, now).forEach(note -> rows.add(SummaryRow.ofNote(note)));
        rows.add(SummaryRow.BLANK);
        for (Settled settled : report.settled()) {
            settled.lines().forEach((code, amount) -> rows.add(balanceRow(settled, code, amount)));
            rows.add(SummaryRow.BLANK);
        }
        rows.add(SummaryRow.ofNote(text().get("comparison")));
        for (PeriodReport.Figures figures : report.currencies()) {
            Category.booked().forEach(category -> rows.add(comparisonRow(figures, category, report.hasStatement())));
        }
        rows.add(SummaryRow.BLANK);
        rows.add(SummaryRow.ofNote(text().get("results")));
        report.results().forEach(sum -> rows.add(resultRow(sum)));
        return rows;
    }

    private List<String> introduction(PeriodReport report, Instant now) {
        Messages text = text();
        List<String> notes = new ArrayList<>();
        notes.add(text.get(
                "lead",
                report.account().source(),
                report.period().sentence().in(language),
                report.account().zoneName()));
        notes.add(text.get(
                        report.isBeforeOpening() ? "verdict.before-opening" : "verdict",
                        report.completeDays(),
                        report.days().size(),
                        report.openDiscrepancies())
                + " " + text.get("accepted-count", report.accepted().size()));
        report.closing()
                .ifPresent(closing -> notes.add(text.get(
                        report.changes().isEmpty() ? "closed" : "closed-changed",
                        closing.closedBy(),
                        minute(closing.closedAt(), report.account()))));
        if (!report.isLedgerComplete()) {
            notes.add(text.get("ledger-incomplete"));
        }
        notes.add(text.get("made", minute(now, report.account())));
        return notes;
    }

    private SummaryRow balanceRow(Settled settled, String code, Optional<BigDecimal> amount) {
        String note = code.equals("closing") ? settled.balance().sentence().in(language) : "";
        return SummaryRow.ofStatement(settled.currency(), text().get("settled." + code), orUnknown(amount), note);
    }

    private SummaryRow comparisonRow(PeriodReport.Figures figures, Category category, boolean hasStatement) {
        Object statement = hasStatement ? figures.statement(category) : text().get("unknown");
        Object difference = hasStatement ? figures.difference(category) : text().get("unknown");
        return new SummaryRow(figures.currency(), label(category), figures.ledger(category), statement, difference, "");
    }

    private SummaryRow resultRow(ResultSum sum) {
        String result = MatchResult.label(sum.result()).in(language);
        return SummaryRow.ofStatement(
                sum.currency(), "", sum.amount(), text().get("results.row", label(sum.figure()), result));
    }

    private record JournalRow(Journal.Line line, Settled settled) {
        /** Negative for a credit. */
        BigDecimal debit() {
            return Amounts.scaled(line.debit(), settled.currency());
        }
    }

    /** Balanced double entries for the merchant's accounting: the period's activity, and each payout. */
    private Sheet journalSheet(PeriodReport report) {
        Map<String, String> bankReferences = new HashMap<>();
        report.payouts()
                .forEach(payout ->
                        bankReferences.put(payout.id(), payout.record().bankReference()));
        return sheet(
                        "journal",
                        () -> report.settled().stream()
                                .flatMap(settled -> journal(report, settled))
                                .iterator())
                .column("day", 12, row -> row.line().day())
                .column("journal-account", 28, row -> journalAccount(report.account(), row.line()))
                .column("debit", 14, row -> ifPositive(row.debit()))
                .column("credit", 14, row -> ifPositive(row.debit().negate()))
                .column("currency", 10, row -> row.settled().currency())
                .column("note", 80, row -> journalNote(report, row))
                .column("payout", 28, row -> row.line().payout())
                .column(
                        "bank-reference",
                        24,
                        row -> bankReferences.getOrDefault(row.line().payout(), ""))
                .build();
    }

    private static Stream<JournalRow> journal(PeriodReport report, Settled settled) {
        Stream<Journal.Line> differences = report.payouts().stream()
                .filter(payout -> payout.currency().equals(settled.currency())
                        && settled.figure(Category.PAYOUTS).isPresent())
                .flatMap(Journal::bankDifference);
        return Stream.concat(Journal.of(settled, report.period().last()).stream(), differences)
                .map(line -> new JournalRow(line, settled));
    }

    private String journalAccount(Account account, Journal.Line line) {
        return account.journal().getOrDefault(line.role(), text().get("journal." + line.role(), account.source()));
    }

    private String journalNote(PeriodReport report, JournalRow row) {
        String figure = row.line().figure();
        boolean hasOwnNote = Settled.FundLine.isCode(figure)
                || Set.of("payouts", "unexplained", "bank-difference").contains(figure);
        String key = "journal." + (hasOwnNote ? figure : "activity");
        String note = text().get(
                        key,
                        report.account().source(),
                        report.period().sentence().in(language));
        if (!report.isComplete()) {
            note += " " + text().get("journal.provisional");
        } else if (!row.settled().reachesClosingBalance()) {
            note += " " + text().get("journal.unchecked");
        }
        return note.strip();
    }

    private Sheet payoutsSheet(PeriodReport report) {
        return sheet("payouts", () -> report.payouts().iterator())
                .column("payout", 28, Payout::id)
                .column("day", 12, Payout::day)
                .column("currency", 10, Payout::currency)
                .column("collected", 14, payout -> scaled(payout.part(Category.COLLECTED), payout))
                .column("refunded", 14, payout -> scaled(payout.part(Category.REFUNDED), payout))
                .column("disputed", 14, payout -> scaled(payout.part(Category.DISPUTED), payout))
                .column("fees", 12, payout -> scaled(payout.part(Category.FEES), payout))
                .column("other", 12, payout -> scaled(payout.part(Category.OTHER), payout))
                .column("carried", 26, payout -> scaled(payout.carried(), payout))
                .column("expected", 14, payout -> isCheckable(payout) ? scaled(payout.expected(), payout) : "")
                .column("paid-out", 14, payout -> scaledOrEmpty(payout.amount(), payout))
                .column(
                        "difference",
                        12,
                        payout -> isCheckable(payout) ? scaledOrEmpty(payout.difference(), payout) : "")
                .column(
                        "status",
                        12,
                        payout -> text().get("payout." + payout.status().code()))
                .column("note", 90, payout -> payout.sentence().in(language))
                .column("bank-reference", 24, payout -> payout.record().bankReference())
                .build();
    }

    /** False if no statement rows say what the payout consists of, unless it is a withdrawal, which has none. */
    private static boolean isCheckable(Payout payout) {
        return payout.hasRows() || payout.isWithdrawal();
    }

    private static BigDecimal scaled(BigDecimal amount, Payout payout) {
        return Amounts.scaled(amount, payout.currency());
    }

    private static Object scaledOrEmpty(Optional<BigDecimal> amount, Payout payout) {
        return amount.isPresent() ? scaled(amount.get(), payout) : "";
    }

    /** The movements that explain the differences, such as one that only the ledger has in this period. */
    private Sheet inTransitSheet(PeriodReport report) {
        return sheet(
                        "in-transit",
                        () -> reports.inTransit(report, IN_TRANSIT_MAX).iterator())
                .column("day", 12, item -> orEmpty(item.day()))
                .column("order", 24, item -> item.order())
                .column("figure", 14, item -> label(item.figure()))
                .column("difference", 14, item -> item.amount())
                .column("currency", 10, item -> item.currency())
                .column("transaction", 32, item -> item.transaction())
                .column("note", 80, item -> item.reason().in(language))
                .build();
    }

    /** The discrepancies that an operator has resolved, with who did so and why. */
    private Sheet acceptedSheet(PeriodReport report) {
        return sheet("accepted", () -> report.accepted().iterator())
                .column("day", 12, row -> orEmpty(row.finding().day()))
                .column("order", 24, row -> row.finding().bizId())
                .column("ledger", 14, row -> signed(row.finding().oursMinor(), row.finding()))
                .column("statement", 14, row -> theirs(row.finding()))
                .column("currency", 10, row -> row.finding().currency())
                .column("accepted-by", 16, row -> row.resolvedBy())
                .column("time", 20, row -> orEmpty(row.resolvedAt().map(time -> local(time, report.account()))))
                .column("reason", 50, row -> row.resolution().english())
                .column("note", 110, row -> row.finding().sentence().in(language))
                .column("group", 24, row -> group(row.finding()))
                .build();
    }

    private Sheet statementSheet(PeriodReport report) {
        return sheet(
                        "statement",
                        () -> statement(report.account(), report.period()).iterator())
                .column("day", 12, cell("day"))
                .column("time", 20, cell("time"))
                .column("order", 24, cell("order"))
                .column("figure", 14, cell("figure"))
                .column("amount", 14, cell("amount"))
                .column("currency", 10, cell("currency"))
                .column("fees", 12, cell("fees"))
                .column("net", 14, cell("net"))
                .column("settled-currency", 12, cell("settled-currency"))
                .column("transaction", 32, cell("transaction"))
                .column("payout", 28, cell("payout"))
                .column("result", 32, cell("result"))
                .column("settled-amount", 16, cell("settled-amount"))
                .column("provider-type", 28, cell("provider-type"))
                .build();
    }

    /** The statements' rows, and then the transfers that only a fund statement lists. */
    private Stream<Map<String, Object>> statement(Account account, Period period) {
        return Stream.concat(
                reports.rows(account, period, _ -> true).map(row -> statementRow(row, account)),
                reports.payouts(account).transfers(period).map(row -> fundRow(row, account)));
    }

    private Map<String, Object> statementRow(StoredStatementRow stored, Account account) {
        RowGroup row = RowGroup.of(stored);
        return Map.ofEntries(
                entry("day", stored.day()),
                entry("time", local(stored.row().occurredAt(), account)),
                entry("order", stored.row().ids().order()),
                entry("figure", label(row.category())),
                entry("amount", Amounts.scaled(row.amount(), row.currency())),
                entry("currency", row.currency()),
                entry("fees", fees(row)),
                entry("net", settled(row.net(), row)),
                entry("settled-currency", row.settledCurrency()),
                entry("transaction", stored.row().ids().transaction()),
                entry("payout", row.settlement().payout()),
                entry("result", MatchResult.label(stored.result()).in(language)),
                entry("settled-amount", settled(row.settled(), row)),
                entry("provider-type", stored.row().status()));
    }

    private Map<String, Object> fundRow(FundStore.Movement row, Account account) {
        BigDecimal amount = Amounts.major(row.amountMinor(), row.currency());
        return Map.ofEntries(
                entry("day", account.dayOf(row.occurredAt())),
                entry("time", local(row.occurredAt(), account)),
                entry("figure", label(Category.of(row.kind()))),
                entry("amount", amount),
                entry("currency", row.currency()),
                entry("fees", Amounts.major(0, row.currency())),
                entry("net", amount),
                entry("settled-currency", row.currency()),
                entry("transaction", row.flow()),
                entry("result", text().get("settled.fund-only")),
                entry("settled-amount", amount));
    }

    private Sheet entriesSheet(PeriodReport report) {
        return sheet("entries", () -> reports.entries(report.account(), report.period(), "", Optional.empty()))
                .column("time", 20, entry -> local(entry.time(), report.account()))
                .column("order", 24, entry -> entry.order())
                .column("figure", 14, entry -> label(Category.of(entry.kind())))
                .column(
                        "amount",
                        14,
                        entry -> Amounts.major(
                                entry.amount().minor(), entry.amount().currency()))
                .column("currency", 10, entry -> entry.amount().currency())
                .column("payment", 32, entry -> entry.paymentId())
                .column("effect", 48, entry -> entry.effectKey())
                .column(
                        "delivery",
                        14,
                        entry -> text().get("delivery." + entry.delivery().code()))
                .build();
    }

    private Sheet laterSheet(PeriodReport report) {
        return sheet("later", () -> later(report).iterator())
                .column("time", 20, cell("time"))
                .column("order", 24, cell("order"))
                .column("amount", 14, cell("amount"))
                .column("currency", 10, cell("currency"))
                .column("closed", 14, cell("closed"))
                .column("now", 14, cell("now"))
                .column("note", 70, cell("note"))
                .build();
    }

    /** What has come since the period was closed. */
    private Stream<Map<String, Object>> later(PeriodReport report) {
        Account account = report.account();
        Stream<Map<String, Object>> totals = report.changes().stream()
                .map(change -> Map.ofEntries(
                        entry("currency", change.currency()),
                        entry("closed", orUnknown(change.closed())),
                        entry("now", orUnknown(change.now())),
                        entry("note", text().get(change.figure()))));
        Stream<Map<String, Object>> entries = reports.laterEntries(report).stream()
                .map(booked -> Map.ofEntries(
                        entry("time", local(booked.enteredAt(), account)),
                        entry("order", booked.order()),
                        entry("amount", Amounts.major(booked.minor(), booked.currency())),
                        entry("currency", booked.currency()),
                        entry("note", booked.effect())));
        Stream<Map<String, Object>> files = reports.laterFiles(report).stream()
                .map(file ->
                        Map.ofEntries(entry("time", local(file.importedAt(), account)), entry("note", file.name())));
        return Stream.of(totals, entries, files).flatMap(Function.identity());
    }

    private Sheet sourcesSheet(PeriodReport report) {
        return sheet(
                        "sources",
                        () -> reports.store()
                                .sourceFiles(report.account().source(), report.period())
                                .iterator())
                .column("file", 70, file -> file.name())
                .column("from", 12, file -> file.days().first())
                .column("through", 12, file -> file.days().last())
                .column("imported-by", 16, file -> file.importedBy())
                .column("time", 20, file -> local(file.importedAt(), report.account()))
                .column("sha256", 68, file -> file.sha256())
                .build();
    }

    private Sheet feesSheet(PeriodReport report) {
        Predicate<RowGroup> hasFees = group -> group.fees().signum() != 0;
        return sheet("fees", () -> reports.rows(report.account(), report.period(), hasFees, Optional.empty()))
                .column("day", 12, stored -> stored.day())
                .column("order", 24, stored -> stored.row().ids().order())
                .column("figure", 14, stored -> label(RowGroup.of(stored).category()))
                .column("fees", 12, stored -> fees(RowGroup.of(stored)))
                .column("currency", 10, stored -> RowGroup.of(stored).settledCurrency())
                .column("transaction", 32, stored -> stored.row().ids().transaction())
                .column("payout", 28, stored -> RowGroup.of(stored).settlement().payout())
                .column(
                        "result",
                        32,
                        stored -> MatchResult.label(stored.result()).in(language))
                .build();
    }

    private Sheet daysSheet(PeriodReport report) {
        return sheet("days", () -> report.days().iterator())
                .column("day", 12, day -> day.day())
                .column("status", 16, day -> text().get("day." + day.status().code()))
                .column(
                        "note",
                        100,
                        day -> day.reasons().stream()
                                .map(reason -> reason.in(language))
                                .collect(Collectors.joining(" ")))
                .build();
    }

    public Sheet discrepancies(DiscrepancyQuery query) {
        return sheet("discrepancies", () -> reports.discrepancies(query))
                .column(
                        "day",
                        12,
                        row -> row.finding().day().orElse(LocalDate.ofInstant(row.openedAt(), ZoneOffset.UTC)))
                .column("account", 14, row -> row.finding().source())
                .column("order", 24, row -> row.finding().bizId())
                .column("kind", 22, row -> row.finding().kind())
                .column("ledger", 14, row -> signed(row.finding().oursMinor(), row.finding()))
                .column("statement", 14, row -> theirs(row.finding()))
                .column("currency", 10, row -> row.finding().currency())
                .column("note", 110, row -> row.finding().sentence().in(language))
                .column("reference", 32, row -> row.finding().reference())
                .column(
                        "status",
                        10,
                        row -> text().get("discrepancy." + row.status().name().toLowerCase(Locale.ROOT)))
                .column("owner", 14, row -> row.owner())
                .column("id", 8, row -> row.id())
                .column("group", 24, row -> group(row.finding()))
                .build();
    }

    private String group(DiscrepancyFinding finding) {
        Messages labels = Messages.of("console", language);
        String key = "discrepancy-kind." + DiscrepancyKind.shownAs(finding.kind());
        return labels.has(key) ? labels.get(key) : finding.kind();
    }

    private Object theirs(DiscrepancyFinding finding) {
        return finding.totalWithoutCurrency()
                .<Object>map(total -> total.in(language))
                .orElseGet(() -> signed(finding.theirsMinor(), finding));
    }

    /** A discrepancy's amount, which is shown as negative if the money went back to the customer. */
    private static Object signed(OptionalLong minor, DiscrepancyFinding finding) {
        if (minor.isEmpty()) {
            return "";
        }
        boolean isOutgoing = EffectKey.parse(finding.reference()).sign() < 0;
        return Amounts.major(isOutgoing ? -Math.abs(minor.getAsLong()) : minor.getAsLong(), finding.currency());
    }

    private String label(Category figure) {
        return text().get("figure." + figure.code());
    }

    private static Object ifPositive(BigDecimal amount) {
        return amount.signum() > 0 ? amount : "";
    }

    private static Object orEmpty(Optional<?> value) {
        return value.isPresent() ? value.get() : "";
    }

    private Object orUnknown(Optional<BigDecimal> amount) {
        return amount.isPresent() ? amount.get() : text().get("unknown");
    }

    private static String minute(Instant time, Account account) {
        return local(time, account).truncatedTo(ChronoUnit.MINUTES).toString().replace('T', ' ');
    }

    private static BigDecimal fees(RowGroup row) {
        return settled(row.fees().negate(), row);
    }

    private static BigDecimal settled(BigDecimal amount, RowGroup row) {
        return Amounts.scaled(amount, row.settledCurrency());
    }

    private static LocalDateTime local(Instant time, Account account) {
        return LocalDateTime.ofInstant(time, account.zone());
    }

    /** For a sheet with several kinds of row. Each row names the columns that it fills, and the others stay blank. */
    private static Function<Map<String, Object>, Object> cell(String column) {
        return row -> row.getOrDefault(column, "");
    }

    private <T> SheetBuilder<T> sheet(String code, Supplier<Iterator<T>> items) {
        return new SheetBuilder<>(code, text(), items);
    }
}
