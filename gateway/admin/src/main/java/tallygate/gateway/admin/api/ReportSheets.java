package tallygate.gateway.admin.api;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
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
import tallygate.gateway.reconcile.FundStore;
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

/** The sheets of the accountant's workbook. Times are in the account's zone. */
public final class ReportSheets {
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
        Account account = report.account();
        Period period = report.period();
        Messages text = text();
        return List.of(
                sheet(
                        "summary",
                        "currency:10 figure:26 ledger:16 statement:16 difference:16 note:90",
                        () -> summary(report, now).iterator(),
                        row -> row),
                sheet(
                        "journal",
                        "day:12 journal-account:28 debit:14 credit:14 currency:10 note:80 payout:28 bank-reference:24",
                        () -> report.settled().stream()
                                .flatMap(settled -> journal(report, settled))
                                .iterator(),
                        row -> row),
                sheet(
                        "payouts",
                        "payout:28 day:12 currency:10 collected:14 refunded:14 disputed:14 fees:12 other:12 carried:26"
                                + " expected:14 paid-out:14 difference:12 status:12 note:90 bank-reference:24",
                        () -> report.payouts().iterator(),
                        this::payout),
                sheet(
                        "in-transit",
                        "day:12 order:24 figure:14 difference:14 currency:10 transaction:32 note:80",
                        () -> reports.inTransit(report, IN_TRANSIT_MAX).iterator(),
                        item -> List.of(
                                orEmpty(item.day()),
                                item.order(),
                                text.get("figure." + item.figure().code()),
                                item.amount(),
                                item.currency(),
                                item.transaction(),
                                item.reason().in(language))),
                sheet(
                        "accepted",
                        "day:12 order:24 ledger:14 statement:14 currency:10 accepted-by:16 time:20 reason:50 note:110"
                                + " group:24",
                        () -> report.accepted().iterator(),
                        row -> List.of(
                                orEmpty(row.finding().day()),
                                row.finding().bizId(),
                                signed(row.finding().oursMinor(), row.finding()),
                                theirs(row.finding()),
                                row.finding().currency(),
                                row.resolvedBy(),
                                orEmpty(row.resolvedAt().map(time -> local(time, account))),
                                row.resolution(),
                                row.finding().sentence().in(language),
                                group(row.finding()))),
                sheet(
                        "statement",
                        "day:12 time:20 order:24 figure:14 amount:14 currency:10 fees:12 net:14 settled-currency:12"
                                + " transaction:32 payout:28 result:32 settled-amount:16 provider-type:28",
                        () -> Stream.concat(
                                        reports.rows(account, period, _ -> true).map(row -> statementRow(row, account)),
                                        reports.payouts(account)
                                                .transfers(period)
                                                .map(row -> fundRow(row, account)))
                                .iterator(),
                        row -> row),
                sheet(
                        "entries",
                        "time:20 order:24 figure:14 amount:14 currency:10 payment:32 effect:48 delivery:14",
                        () -> reports.entries(account, period, "", Optional.empty()),
                        entry -> List.of(
                                local(entry.time(), account),
                                entry.order(),
                                text.get("figure." + Category.of(entry.kind()).code()),
                                Amounts.major(
                                        entry.amount().minor(), entry.amount().currency()),
                                entry.amount().currency(),
                                entry.paymentId(),
                                entry.effectKey(),
                                text.get("delivery." + entry.delivery().code()))),
                sheet(
                        "later",
                        "time:20 order:24 amount:14 currency:10 closed:14 now:14 note:70",
                        () -> later(report).iterator(),
                        row -> row),
                sheet(
                        "sources",
                        "file:70 from:12 through:12 imported-by:16 time:20 sha256:68",
                        () -> reports.store()
                                .sourceFiles(account.source(), period)
                                .iterator(),
                        file -> List.of(
                                file.name(),
                                file.days().first(),
                                file.days().last(),
                                file.importedBy(),
                                local(file.importedAt(), account),
                                file.sha256())),
                sheet(
                        "fees",
                        "day:12 order:24 figure:14 fees:12 currency:10 transaction:32 payout:28 result:32",
                        () -> reports.rows(
                                account, period, group -> group.fees().signum() != 0, Optional.empty()),
                        stored -> {
                            RowGroup row = RowGroup.of(stored);
                            return List.of(
                                    stored.day(),
                                    stored.row().ids().order(),
                                    text.get("figure." + row.category().code()),
                                    settled(row.fees().negate(), row),
                                    row.settledCurrency(),
                                    stored.row().ids().transaction(),
                                    row.settlement().payout(),
                                    MatchResult.label(stored.result()).in(language));
                        }),
                sheet(
                        "days",
                        "day:12 status:16 note:100",
                        () -> report.days().iterator(),
                        day -> List.of(
                                day.day(),
                                text.get("day." + day.status().code()),
                                day.reasons().stream()
                                        .map(reason -> reason.in(language))
                                        .collect(Collectors.joining(" ")))),
                discrepancies(DiscrepancyQuery.unsettled(1)
                        .ofAccount(account.source())
                        .ofDays(period.first(), period.last())));
    }

    private Stream<List<Object>> journal(PeriodReport report, Settled settled) {
        Account account = report.account();
        String caveat = !report.isComplete()
                ? text().get("journal.provisional")
                : settled.reachesClosingBalance() ? "" : text().get("journal.unchecked");
        Map<String, String> references = new HashMap<>();
        report.payouts()
                .forEach(payout -> references.put(payout.id(), payout.record().bankReference()));
        Stream<Journal.Line> differences = report.payouts().stream()
                .filter(payout -> payout.currency().equals(settled.currency())
                        && settled.figure(Category.PAYOUTS).isPresent())
                .flatMap(Journal::bankDifference);
        return Stream.concat(Journal.of(settled, report.period().last()).stream(), differences)
                .map(line -> {
                    String entry = Settled.FundLine.isCode(line.figure())
                                    || Set.of("payouts", "unexplained", "bank-difference")
                                            .contains(line.figure())
                            ? line.figure()
                            : "activity";
                    String note = text().get(
                                    "journal." + entry,
                                    account.source(),
                                    report.period().sentence().in(language));
                    BigDecimal debit = Amounts.scaled(line.debit(), settled.currency());
                    return List.of(
                            line.day(),
                            account.journal()
                                    .getOrDefault(line.role(), text().get("journal." + line.role(), account.source())),
                            debit.signum() > 0 ? debit : "",
                            debit.signum() < 0 ? debit.negate() : "",
                            settled.currency(),
                            (note + " " + caveat).strip(),
                            line.payout(),
                            references.getOrDefault(line.payout(), ""));
                });
    }

    private List<Object> statementRow(StoredStatementRow stored, Account account) {
        RowGroup row = RowGroup.of(stored);
        return List.of(
                stored.day(),
                local(stored.row().occurredAt(), account),
                stored.row().ids().order(),
                text().get("figure." + row.category().code()),
                Amounts.scaled(row.amount(), row.currency()),
                row.currency(),
                settled(row.fees().negate(), row),
                settled(row.net(), row),
                row.settledCurrency(),
                stored.row().ids().transaction(),
                row.settlement().payout(),
                MatchResult.label(stored.result()).in(language),
                settled(row.settled(), row),
                stored.row().status());
    }

    private List<Object> fundRow(FundStore.Movement row, Account account) {
        BigDecimal amount = Amounts.major(row.amountMinor(), row.currency());
        return List.of(
                account.dayOf(row.occurredAt()),
                local(row.occurredAt(), account),
                "",
                text().get("figure." + Category.of(row.kind()).code()),
                amount,
                row.currency(),
                Amounts.major(0, row.currency()),
                amount,
                row.currency(),
                row.flow(),
                "",
                text().get("settled.fund-only"),
                amount,
                "");
    }

    private String group(DiscrepancyFinding finding) {
        Messages labels = Messages.of("console", language);
        String key = "discrepancy-kind." + DiscrepancyKind.shownAs(finding.kind());
        return labels.has(key) ? labels.get(key) : finding.kind();
    }

    /** What has come since the period was closed. */
    private Stream<List<Object>> later(PeriodReport report) {
        Account account = report.account();
        Stream<List<Object>> totals = report.changes().stream()
                .map(change -> List.of(
                        "",
                        "",
                        "",
                        change.currency(),
                        orUnknown(change.closed()),
                        orUnknown(change.now()),
                        text().get(change.figure())));
        Stream<List<Object>> entries = reports.laterEntries(report).stream()
                .map(entry -> List.of(
                        local(entry.enteredAt(), account),
                        entry.order(),
                        Amounts.major(entry.minor(), entry.currency()),
                        entry.currency(),
                        "",
                        "",
                        entry.effect()));
        Stream<List<Object>> files = reports.laterFiles(report).stream()
                .map(file -> List.of(local(file.importedAt(), account), "", "", "", "", "", file.name()));
        return Stream.of(totals, entries, files).flatMap(Function.identity());
    }

    private static Object orEmpty(Optional<?> value) {
        return value.isPresent() ? value.get() : "";
    }

    private Object orUnknown(Optional<BigDecimal> amount) {
        return amount.isPresent() ? amount.get() : text().get("unknown");
    }

    public Sheet discrepancies(DiscrepancyQuery query) {
        return sheet(
                "discrepancies",
                "day:12 account:14 order:24 kind:22 ledger:14 statement:14 currency:10 note:110 reference:32 status:10"
                        + " owner:14 id:8 group:24",
                () -> reports.discrepancies(query),
                row -> {
                    DiscrepancyFinding finding = row.finding();
                    return List.of(
                            finding.day().orElse(LocalDate.ofInstant(row.openedAt(), ZoneOffset.UTC)),
                            finding.source(),
                            finding.bizId(),
                            finding.kind(),
                            signed(finding.oursMinor(), finding),
                            theirs(finding),
                            finding.currency(),
                            finding.sentence().in(language),
                            finding.reference(),
                            text().get("discrepancy." + row.status().name().toLowerCase(Locale.ROOT)),
                            row.owner(),
                            row.id(),
                            group(finding));
                });
    }

    private Object theirs(DiscrepancyFinding finding) {
        return finding.totalWithoutCurrency()
                .<Object>map(total -> total.in(language))
                .orElseGet(() -> signed(finding.theirsMinor(), finding));
    }

    private static Object signed(OptionalLong minor, DiscrepancyFinding finding) {
        int sign = EffectKey.parse(finding.reference()).sign() < 0 ? -1 : 1;
        return minor.isEmpty()
                ? ""
                : Amounts.major(sign < 0 ? -Math.abs(minor.getAsLong()) : minor.getAsLong(), finding.currency());
    }

    private List<List<Object>> summary(PeriodReport report, Instant now) {
        Messages text = text();
        List<List<Object>> rows = new ArrayList<>();
        Consumer<String> note = sentence -> rows.add(List.of("", "", "", "", "", sentence));
        note.accept(text.get(
                "lead",
                report.account().source(),
                report.period().sentence().in(language),
                report.account().zoneName()));
        note.accept(text.get("verdict", report.completeDays(), report.days().size(), report.openDiscrepancies()) + " "
                + text.get("accepted-count", report.accepted().size()));
        report.closing()
                .ifPresent(closing -> note.accept(text.get(
                        report.changes().isEmpty() ? "closed" : "closed-changed",
                        closing.closedBy(),
                        minute(closing.closedAt(), report.account()))));
        if (!report.isLedgerComplete()) {
            note.accept(text.get("ledger-incomplete"));
        }
        note.accept(text.get("made", minute(now, report.account())));
        note.accept("");
        for (Settled settled : report.settled()) {
            settled.lines()
                    .forEach((code, amount) -> rows.add(List.of(
                            settled.currency(),
                            text.get("settled." + code),
                            "",
                            orUnknown(amount),
                            "",
                            code.equals("closing")
                                    ? settled.balance().sentence().in(language)
                                    : "")));
            note.accept("");
        }
        note.accept(text.get("comparison"));
        for (PeriodReport.Figures figures : report.currencies()) {
            for (Category category : Category.booked()) {
                rows.add(List.of(
                        figures.currency(),
                        text.get("figure." + category.code()),
                        figures.ledger(category),
                        orUnknown(Optional.of(figures.statement(category)).filter(_ -> report.hasStatement())),
                        orUnknown(Optional.of(figures.difference(category)).filter(_ -> report.hasStatement())),
                        ""));
            }
        }
        note.accept("");
        note.accept(text.get("results"));
        for (ResultSum sum : report.results()) {
            String result = text.get(
                    "results.row",
                    text.get("figure." + sum.figure().code()),
                    MatchResult.label(sum.result()).in(language));
            rows.add(List.of(sum.currency(), "", "", sum.amount(), "", result));
        }
        return rows;
    }

    private static String minute(Instant time, Account account) {
        return local(time, account).truncatedTo(ChronoUnit.MINUTES).toString().replace('T', ' ');
    }

    private List<Object> payout(Payout payout) {
        List<Object> cells = new ArrayList<>(List.of(payout.id(), payout.day(), payout.currency()));
        Settled.PARTS.forEach(category -> cells.add(Amounts.scaled(payout.part(category), payout.currency())));
        Stream.of(
                        Optional.of(payout.carried()),
                        Optional.of(payout.expected()).filter(_ -> payout.hasRows() || payout.isWithdrawal()),
                        payout.amount(),
                        payout.difference().filter(_ -> payout.hasRows() || payout.isWithdrawal()))
                .forEach(amount -> cells.add(amount.isEmpty() ? "" : Amounts.scaled(amount.get(), payout.currency())));
        Collections.addAll(
                cells,
                text().get("payout." + payout.status().code()),
                payout.sentence().in(language),
                payout.record().bankReference());
        return cells;
    }

    private static BigDecimal settled(BigDecimal amount, RowGroup row) {
        return Amounts.scaled(amount, row.settledCurrency());
    }

    private static LocalDateTime local(Instant time, Account account) {
        return LocalDateTime.ofInstant(time, account.zone());
    }

    /** @param columns each column's message key and width */
    private <T> Sheet sheet(String code, String columns, Supplier<Iterator<T>> items, Function<T, List<Object>> cells) {
        List<String[]> parsed = Stream.of(columns.split(" ", -1))
                .map(column -> column.split(":", -1))
                .toList();
        return new Sheet(
                code,
                text().get("sheet." + code),
                parsed.stream().map(column -> text().get("column." + column[0])).toList(),
                parsed.stream().map(column -> Integer.valueOf(column[1])).toList(),
                () -> {
                    Iterator<T> source = items.get();
                    return new Iterator<>() {
                        @Override
                        public boolean hasNext() {
                            return source.hasNext();
                        }

                        @Override
                        public List<Object> next() {
                            return cells.apply(source.next());
                        }
                    };
                });
    }
}
