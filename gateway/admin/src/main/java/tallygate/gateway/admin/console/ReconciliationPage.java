package tallygate.gateway.admin.console;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tallygate.gateway.admin.console.view.CoverageSummary;
import tallygate.gateway.admin.console.view.DiscrepancyKinds;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.books.Coverage;
import tallygate.gateway.reconcile.books.PeriodReport;
import tallygate.gateway.reconcile.books.PeriodReports;
import tallygate.gateway.reconcile.statement.Period;

/**
 * The console's start page for reconciliation: how far each account is reconciled, the status of the last seven days
 * and of two months, and the open discrepancies. A <em>certificate</em> is the stored result of reconciling one day,
 * and says whether that day is complete.
 */
public final class ReconciliationPage {
    private static final int DAYS = 7;

    private final Views views;
    private final DiscrepancyStore discrepancies;
    private final StatementStore statements;
    private final PeriodReports reports;
    private final Function<String, Optional<Account>> accountNamed;
    private final Supplier<List<Coverage>> accounts;

    public ReconciliationPage(
            Views views,
            DiscrepancyStore discrepancies,
            StatementStore statements,
            PeriodReports reports,
            Function<String, Optional<Account>> accountNamed,
            Supplier<List<Coverage>> accounts) {
        this.views = views;
        this.discrepancies = discrepancies;
        this.statements = statements;
        this.reports = reports;
        this.accountNamed = accountNamed;
        this.accounts = accounts;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.get("/books", Permission.READ, this::show));
    }

    private AdminResponse show(AdminRequest call) {
        PageContext context = views.context(call);
        LocalDate today = context.now().atZone(context.zone()).toLocalDate();
        List<Coverage> coverage = accounts.get();
        List<DiscrepancyStore.Count> counts = discrepancies.counts();
        var shown = new Period(today.minusDays(DAYS), today.minusDays(1));
        Map<String, List<LocalDate>> beforeOpening = coverage.stream()
                .map(Coverage::account)
                .distinct()
                .collect(Collectors.toMap(name -> name, name -> daysBeforeOpening(name, shown)));
        Listing days = new Listing(
                        context,
                        daysTitle(context, coverage),
                        "",
                        IntStream.rangeClosed(1, DAYS)
                                .mapToObj(age -> row(context, today.minusDays(age), beforeOpening))
                                .toList())
                .columns("reconciliation.statement-day", "common.status", "reconciliation.accounts");
        return views.page(
                call,
                "books",
                Map.of(
                        "verdict",
                        verdict(context, coverage, counts),
                        "days",
                        days,
                        "open",
                        open(context, counts),
                        "coverage",
                        BookListings.of(context).coverage(coverage, today),
                        "months",
                        BookListings.of(context)
                                .months(
                                        coverage.stream()
                                                .filter(Coverage::hasStatements)
                                                .map(Coverage::account)
                                                .collect(Collectors.toSet()),
                                        YearMonth.from(today),
                                        (name, month) -> reports.store()
                                                .closing(name, month)
                                                .flatMap(_ -> accountNamed.apply(name))
                                                .map(account -> reports.refresh(account, month)))));
    }

    /** Each account's days are those of its own time zone. */
    private static String daysTitle(PageContext context, List<Coverage> coverage) {
        String zones = coverage.stream()
                .flatMap(account -> account.zone().stream())
                .map(zone -> zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId())
                .distinct()
                .collect(Collectors.joining(", "));
        return context.text("reconciliation.statement-days") + (zones.isEmpty() ? "" : " · " + zones);
    }

    private static Listing.Note verdict(
            PageContext context, List<Coverage> coverage, List<DiscrepancyStore.Count> counts) {
        long open = counts.stream().mapToLong(DiscrepancyStore.Count::unsettled).sum();
        CoverageSummary summary = CoverageSummary.of(context, coverage);
        return new Listing.Note(
                context.text(
                        "reconciliation.verdict",
                        summary.title(),
                        summary.text(),
                        open == 0
                                ? context.text("reconciliation.no-open-discrepancies")
                                : context.text("todo.discrepancies", context.number(open))),
                open > 0 ? "wait" : summary.tone());
    }

    /**
     * A day is complete only if every account has a complete certificate for it. An account does not count at all
     * on a day before its opening, even if that day was reconciled.
     *
     * @param beforeOpening by account, the shown days that are before its opening
     */
    private Row row(PageContext context, LocalDate day, Map<String, List<LocalDate>> beforeOpening) {
        Map<String, Boolean> certified = statements.certificates(day).stream()
                .filter(certificate -> !beforeOpening
                        .getOrDefault(certificate.source(), List.of())
                        .contains(day))
                .collect(Collectors.toMap(
                        StoredCertificate::source,
                        certificate -> certificate.isComplete() && isStillComplete(certificate),
                        Boolean::logicalAnd));
        long complete =
                certified.values().stream().filter(isComplete -> isComplete).count();
        long due = certified.size()
                + beforeOpening.entrySet().stream()
                        .filter(account -> !certified.containsKey(account.getKey())
                                && !account.getValue().contains(day))
                        .count();
        Cell state = certified.isEmpty()
                ? Cell.withIcon(
                        "idle",
                        context.text(
                                due == 0 && !beforeOpening.isEmpty()
                                        ? "reconciliation.before-opening"
                                        : "reconciliation.not-reconciled"))
                : complete == due
                        ? Cell.withIcon("good", context.text("reconciliation.complete"))
                        : Cell.withIcon("warn", context.text("reconciliation.incomplete"));
        return new Row(
                day.toString(),
                "/statements?day=" + day,
                Cell.of(day.toString()),
                state,
                Cell.of(certified.isEmpty() ? "–" : context.text("reconciliation.complete-label", complete, due)));
    }

    private List<LocalDate> daysBeforeOpening(String name, Period period) {
        return accountNamed.apply(name).stream()
                .flatMap(account -> reports.days(account, period).stream())
                .filter(PeriodReport.Day::isBeforeOpening)
                .map(PeriodReport.Day::day)
                .toList();
    }

    /** False if the account's report calls the day incomplete now, whatever the stored certificate says. */
    private boolean isStillComplete(StoredCertificate certificate) {
        return accountNamed.apply(certificate.source()).stream()
                .flatMap(account -> reports.days(account, Period.of(certificate.day())).stream())
                .noneMatch(day -> day.status() == PeriodReport.DayStatus.INCOMPLETE);
    }

    private static Listing open(PageContext context, List<DiscrepancyStore.Count> counts) {
        Map<List<String>, DiscrepancyStore.Count> shown = new LinkedHashMap<>();
        for (DiscrepancyStore.Count count : counts) {
            shown.merge(
                    List.of(count.source(), DiscrepancyKind.shownAs(count.kind())),
                    count,
                    (a, b) -> new DiscrepancyStore.Count(
                            a.source(),
                            a.kind(),
                            a.unsettled() + b.unsettled(),
                            Math.max(a.oldestSeconds(), b.oldestSeconds())));
        }
        return new Listing(
                        context,
                        context.text("reconciliation.open-discrepancies"),
                        "",
                        shown.values().stream()
                                .map(count -> row(context, count))
                                .toList())
                .columns("common.account", "common.kind", "reconciliation.open", "reconciliation.oldest")
                .whenEmpty("common.no-open-discrepancies", "reconciliation.mismatches-between-statements-tasks");
    }

    private static Row row(PageContext context, DiscrepancyStore.Count count) {
        String kind = DiscrepancyKind.shownAs(count.kind());
        return new Row(
                kind,
                "/discrepancies?kind=" + LocalUrls.encode(kind) + "&source=" + LocalUrls.encode(count.source()),
                Cell.of(count.source()),
                Cell.of(DiscrepancyKinds.of(context, kind)),
                Cell.withIcon("warn", context.number(count.unsettled())),
                Cell.of(context.span(Duration.ofSeconds(count.oldestSeconds()))));
    }
}
