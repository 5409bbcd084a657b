package tallygate.gateway.admin.console;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import tallygate.callback.Sentence;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.api.Mentions;
import tallygate.gateway.admin.console.view.DiscrepancyKinds;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.MatchResult;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.books.Coverage;
import tallygate.gateway.reconcile.books.PeriodReport;
import tallygate.gateway.reconcile.books.PeriodReports;
import tallygate.gateway.reconcile.books.ResultSum;
import tallygate.gateway.reconcile.books.Settled;
import tallygate.gateway.reconcile.run.Balances;
import tallygate.gateway.reconcile.run.Payout;
import tallygate.gateway.reconcile.statement.Amounts;
import tallygate.gateway.reconcile.statement.Period;
import tallygate.gateway.reconcile.store.ReportStore;

/**
 * Builds the tables of the reconciliation and month-end pages: each method turns one part of a period's report into a
 * {@link Listing}. Columns are given as space-separated keys of the bundle {@code books}.
 */
public record BookListings(PageContext context, Messages text) {
    static BookListings of(PageContext context) {
        return new BookListings(context, context.messages("books"));
    }

    public static String address(String account, String page, Period period) {
        return "/books/" + LocalUrls.encode(account) + page + "?from=" + period.first() + "&through=" + period.last();
    }

    static String address(String account, Payout payout) {
        return "/books/" + LocalUrls.encode(account) + "/payouts/"
                + LocalUrls.encode(payout.id()).replace("+", "%20") + "?currency=" + payout.currency();
    }

    public String say(Sentence sentence) {
        return sentence.in(StatementPages.language(context));
    }

    /** Fees with more decimals than their currency are rounded. */
    public String money(BigDecimal amount, String currency) {
        return context.money(Amounts.minor(amount, currency), currency);
    }

    /** Shows a missing amount as "unknown", because a dash would read as zero. */
    public String money(Optional<BigDecimal> amount, String currency) {
        return amount.map(known -> money(known, currency)).orElse(text.get("unknown"));
    }

    /** For each account, its last completely reconciled day and how soon a lost webhook would be found. */
    Listing coverage(List<Coverage> accounts, LocalDate today) {
        return listing(
                text.get("coverage"),
                "account last-complete detection",
                accounts.stream()
                        .map(one -> new Row(
                                one.account(),
                                one.hasStatements() ? "/books/" + LocalUrls.encode(one.account()) : "",
                                Cell.of(one.account()),
                                Cell.withIcon(
                                        one.isCurrent(today) ? "good" : "warn",
                                        one.lastCompleteDay()
                                                .map(LocalDate::toString)
                                                .orElse(text.get(
                                                        one.hasStatements()
                                                                ? "coverage.never"
                                                                : "coverage.no-statements"))),
                                Cell.withIcon(
                                        one.detection() == Coverage.Detection.NONE ? "warn" : "good",
                                        context.text(one.lostWebhooks().when()))))
                        .toList(),
                "no-rows");
    }

    /** The discrepancies that an operator has resolved, each with the size of its difference. */
    Listing accepted(List<DiscrepancyRow> accepted) {
        return listing(
                text.get("sheet.accepted"),
                "order day amount accepted-by reason",
                accepted.stream()
                        .map(one -> {
                            DiscrepancyFinding finding = one.finding();
                            OptionalLong ours = finding.oursMinor();
                            OptionalLong theirs = finding.theirsMinor();
                            return new Row(
                                    Long.toString(one.id()),
                                    "/discrepancies/" + one.id(),
                                    Cell.of(subject(finding), DiscrepancyKinds.of(context, finding.kind())),
                                    Cell.of(finding.day().orElseThrow().toString()),
                                    Cell.of(
                                            ours.isEmpty() && theirs.isEmpty()
                                                    ? finding.totalWithoutCurrency()
                                                            .map(this::say)
                                                            .orElse("–")
                                                    : context.money(
                                                            Math.abs(theirs.orElse(0) - ours.orElse(0)),
                                                            finding.currency())),
                                    Cell.of(one.resolvedBy()),
                                    Cell.of(context.text(one.resolution())));
                        })
                        .toList(),
                "no-rows");
    }

    /** The order, or else what the difference is about. */
    private String subject(DiscrepancyFinding finding) {
        if (Balances.isGap(finding.kind()) || finding.kind().equals(DiscrepancyKind.PAYOUT_GAP.code())) {
            return DiscrepancyKinds.of(context, finding.kind());
        }
        return finding.bizId().isEmpty() ? context.shortened(finding.reference()) : finding.bizId();
    }

    /** Why days are not complete. Consecutive days with the same reasons share a line. */
    public List<String> openDays(PeriodReport report) {
        List<String> lines = new ArrayList<>();
        List<PeriodReport.Day> days = report.days();
        int first = 0;
        for (int i = 0; i < days.size(); i++) {
            List<Sentence> reasons = days.get(i).reasons();
            if (i + 1 == days.size() || !reasons.equals(days.get(i + 1).reasons())) {
                String span = say(new Period(days.get(first).day(), days.get(i).day()).sentence());
                reasons.stream()
                        .reduce(Sentence::then)
                        .ifPresent(why -> lines.add(text.get("day.open", span, say(why))));
                first = i + 1;
            }
        }
        return lines;
    }

    public Listing results(List<ResultSum> sums) {
        return listing(
                text.get("results"),
                "figure result rows amount",
                sums.stream()
                        .map(sum -> row(
                                "",
                                text.get("figure." + sum.figure().code()),
                                say(MatchResult.label(sum.result())),
                                Long.toString(sum.rows()),
                                money(sum.amount(), sum.currency())))
                        .toList(),
                "no-rows");
    }

    /** The movements that explain the differences, such as one that only the ledger has in this period. */
    Listing inTransit(List<PeriodReports.InTransit> items) {
        return listing(
                text.get("in-transit.title"),
                "order day figure difference note",
                items.stream()
                        .map(item -> row(
                                "",
                                item.order().isEmpty()
                                        ? item.transaction().isEmpty() ? "–" : context.shortened(item.transaction())
                                        : item.order(),
                                item.day().map(LocalDate::toString).orElse("–"),
                                text.get("figure." + item.figure().code()),
                                money(item.amount(), item.currency()),
                                say(item.reason())))
                        .toList(),
                "no-rows");
    }

    /** The totals that have changed since the period was closed. */
    Listing changes(List<PeriodReport.Change> changes) {
        return listing(
                text.get("changes"),
                "figure closed now",
                changes.stream()
                        .map(change -> row(
                                "",
                                text.get(change.figure()),
                                money(change.closed(), change.currency()),
                                money(change.now(), change.currency())))
                        .toList(),
                "no-rows");
    }

    /** The files and ledger entries that have come since the period was closed. */
    Listing later(List<ReportStore.LaterEntry> entries, List<ReportStore.SourceFile> files) {
        return listing(
                text.get("sheet.later"),
                "reference order time amount",
                Stream.concat(
                                files.stream()
                                        .map(file -> row("", file.name(), "", context.time(file.importedAt()), "")),
                                entries.stream()
                                        .map(entry -> row(
                                                "",
                                                entry.effect(),
                                                entry.order(),
                                                context.time(entry.enteredAt()),
                                                context.money(entry.minor(), entry.currency()))))
                        .limit(100)
                        .toList(),
                "no-rows");
    }

    private Listing listing(String title, String columns, List<Row> rows, String empty) {
        return new Listing(context, title, "", rows)
                .headings(Stream.of(columns.split(" ", -1))
                        .map(column -> text.get("column." + column))
                        .toList())
                .emptyText(text.get(empty), "");
    }

    private static Row row(String href, String... cells) {
        return new Row("", href, Stream.of(cells).map(Cell::of).toList());
    }

    /** @param closed the report of an account's month, if that is closed */
    Listing months(Set<String> accounts, YearMonth current, BiFunction<String, Period, Optional<PeriodReport>> closed) {
        return listing(
                text.get("months"),
                "month account status",
                Stream.of(current.minusMonths(1), current)
                        .flatMap(month -> accounts.stream()
                                .sorted()
                                .map(account -> new Row(
                                        "",
                                        address(account, "", Period.of(month)),
                                        Cell.of(month.toString()),
                                        Cell.of(account),
                                        closed.apply(account, Period.of(month))
                                                .map(this::closedStatus)
                                                .orElse(Cell.withIcon(
                                                        "idle", context.text("reconciliation.month-open"))))))
                        .toList(),
                "no-rows");
    }

    private Cell closedStatus(PeriodReport month) {
        return month.changes().isEmpty()
                ? Cell.withIcon("good", context.text("reconciliation.month-closed"))
                : Cell.withIcon("warn", context.text("reconciliation.month-changed"));
    }

    /** Where an id that matches no task occurs: in statement rows, discrepancies or rejected webhooks. */
    Listing mentions(String id, List<Mentions.Mention> mentions) {
        return listing(
                        id,
                        "kind account day note",
                        mentions.stream()
                                .map(one -> row(
                                        one.href(),
                                        text.get("mention." + one.kind()),
                                        one.account(),
                                        one.day(),
                                        one.detail()))
                                .toList(),
                        "no-rows")
                .note(text.get("mention.lead"), "wait")
                .link(text.get("mention.prefix"), "/tasks?orderPrefix=" + LocalUrls.encode(id));
    }

    Listing differences(List<DiscrepancyRow> open) {
        return listing(
                text.get("sheet.discrepancies"),
                "order day note",
                open.stream()
                        .map(one -> new Row(
                                Long.toString(one.id()),
                                "/discrepancies/" + one.id(),
                                Cell.of(subject(one.finding())),
                                Cell.of(one.finding()
                                        .day()
                                        .map(LocalDate::toString)
                                        .orElse("–")),
                                Cell.of(say(one.finding().sentence()))))
                        .toList(),
                "no-rows");
    }

    Listing payouts(String account, List<Payout> payouts) {
        return listing(
                text.get("sheet.payouts"),
                "payout day expected paid-out status",
                payouts.stream()
                        .map(payout -> new Row(
                                "",
                                address(account, payout),
                                Cell.of(payout.id(), payout.record().bankReference()),
                                Cell.of(payout.day().toString()),
                                Cell.of(
                                        payout.isWithdrawal()
                                                ? "–"
                                                : money(
                                                        Optional.of(payout.expected()
                                                                        .subtract(payout.carried()))
                                                                .filter(_ -> payout.hasRows()),
                                                        payout.currency())),
                                Cell.of(money(payout.amount(), payout.currency())),
                                Cell.withIcon(
                                        switch (payout.status()) {
                                            case EXPLAINED -> "good";
                                            case DIFFERS -> "failed";
                                            case UNCHECKED -> "warn";
                                        },
                                        text.get("payout." + payout.status().code()))))
                        .toList(),
                "no-payouts");
    }

    /** One payout: its parts, their sum against what was paid out, and a form for the bank's amount. */
    Listing payout(String account, Payout payout) {
        String rows = address(account, "/rows", payout.days()) + "&payout=" + LocalUrls.encode(payout.id());
        String currency = payout.currency();
        List<Row> parts = new ArrayList<>();
        for (Category category : payout.isWithdrawal() && !payout.hasRows() ? List.<Category>of() : Settled.PARTS) {
            parts.add(row(
                    rows + "&figure=" + category.code(),
                    text.get("figure." + category.code()),
                    money(payout.part(category), currency)));
        }
        if (payout.carried().signum() != 0) {
            parts.add(row("", text.get("column.carried"), money(payout.carried(), currency)));
        }
        parts.add(row(payout.hasRows() ? rows : "", text.get("column.expected"), money(payout.expected(), currency)));
        parts.add(row("", text.get("column.paid-out"), money(payout.amount(), currency)));
        parts.add(row(
                "",
                text.get("column.bank-reference"),
                payout.record().bankReference().isEmpty()
                        ? text.get("unknown")
                        : payout.record().bankReference()));
        payout.difference()
                .ifPresent(
                        difference -> parts.add(row("", text.get("column.difference"), money(difference, currency))));
        Listing listing = listing(text.get("payout.title", payout.id()), "figure amount", parts, "no-rows")
                .note(
                        say(payout.sentence()),
                        switch (payout.status()) {
                            case EXPLAINED -> "good";
                            case DIFFERS -> "fault";
                            case UNCHECKED -> "wait";
                        })
                .parent(
                        account + " " + YearMonth.from(payout.day()),
                        address(account, "", Period.of(YearMonth.from(payout.day()))));
        return !context.may("reconcile")
                ? listing
                : listing.form(
                        text.get("payout.enter"),
                        address(account, payout),
                        text.get("payout.check"),
                        Listing.Field.text(text.get("payout.amount", currency), "amount"),
                        Listing.Field.preset(
                                payout.isWithdrawal() ? "" : text.get("payout.day"),
                                "day",
                                payout.day().toString()),
                        Listing.Field.optional(text.get("column.bank-reference"), "reference"));
    }

    Listing rows(List<StoredStatementRow> rows) {
        return listing(
                text.get("sheet.statement"),
                "transaction order day amount fees net result",
                rows.stream()
                        .map(stored -> {
                            RowGroup row = RowGroup.of(stored);
                            return row(
                                    stored.task().map(task -> "/tasks/" + task).orElse(""),
                                    stored.row().ids().transaction(),
                                    stored.row().ids().order(),
                                    stored.day().toString(),
                                    money(row.amount(), row.currency()),
                                    money(row.fees().negate(), row.settledCurrency()),
                                    money(row.net(), row.settledCurrency()),
                                    say(MatchResult.label(stored.result())));
                        })
                        .toList(),
                "no-rows");
    }

    Listing entries(List<LedgerRow> entries) {
        return listing(
                text.get("sheet.entries"),
                "payment order time amount delivery",
                entries.stream()
                        .map(entry -> row(
                                entry.task().map(task -> "/tasks/" + task).orElse(""),
                                entry.paymentId(),
                                entry.order(),
                                context.time(entry.time()),
                                context.money(
                                        entry.amount().minor(), entry.amount().currency()),
                                text.get("delivery." + entry.delivery().code())))
                        .toList(),
                "no-rows");
    }
}
