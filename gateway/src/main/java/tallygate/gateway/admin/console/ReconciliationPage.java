package tallygate.gateway.admin.console;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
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
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredCertificate;

/** The reconciliation status of the last seven days, and open discrepancies. */
public final class ReconciliationPage {
    private static final int DAYS = 7;

    private final Views views;
    private final DiscrepancyStore discrepancies;
    private final StatementStore statements;
    private final Supplier<Set<String>> accounts;

    public ReconciliationPage(
            Views views, DiscrepancyStore discrepancies, StatementStore statements, Supplier<Set<String>> accounts) {
        this.views = views;
        this.discrepancies = discrepancies;
        this.statements = statements;
        this.accounts = accounts;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.get("/books", Permission.READ, this::show));
    }

    /** A statement day and its certificates. */
    private record Day(LocalDate day, List<StoredCertificate> certificates) {
        long complete() {
            return certificates.stream().filter(StoredCertificate::isComplete).count();
        }

        boolean isWhole() {
            return complete() == certificates.size();
        }
    }

    private AdminResponse show(AdminRequest call) {
        PageContext context = views.context(call);
        LocalDate today = context.now().atZone(context.zone()).toLocalDate();
        List<Day> days = IntStream.rangeClosed(1, DAYS)
                .mapToObj(today::minusDays)
                .map(day -> new Day(day, statements.certificates(day)))
                .toList();
        List<DiscrepancyStore.Count> counts = discrepancies.counts();
        return views.page(
                call,
                "books",
                Map.of(
                        "verdict",
                        verdict(context, days.getFirst(), counts),
                        "days",
                        days(context, days),
                        "open",
                        open(context, counts),
                        "months",
                        BookListings.of(context).months(accounts.get(), YearMonth.from(today))));
    }

    private static Listing.Note verdict(PageContext context, Day day, List<DiscrepancyStore.Count> counts) {
        long open = counts.stream().mapToLong(DiscrepancyStore.Count::unsettled).sum();
        String rest = open == 0
                ? context.text("reconciliation.no-open-discrepancies")
                : context.text("todo.discrepancies", context.number(open));
        if (day.certificates().isEmpty()) {
            return new Listing.Note(
                    context.text("reconciliation.yesterday-not-reconciled", rest), open == 0 ? "" : "wait");
        }
        return new Listing.Note(
                (day.isWhole()
                                ? context.text("reconciliation.yesterday-complete")
                                : context.text("reconciliation.yesterday-not-complete"))
                        + rest,
                day.isWhole() && open == 0 ? "good" : "wait");
    }

    private static Listing days(PageContext context, List<Day> days) {
        return new Listing(
                        context,
                        context.text("reconciliation.statement-days"),
                        "",
                        days.stream().map(day -> row(context, day)).toList())
                .columns("reconciliation.statement-day", "common.status", "reconciliation.certificates");
    }

    private static Row row(PageContext context, Day day) {
        String count = context.text(
                "reconciliation.complete-label",
                day.complete(),
                day.certificates().size());
        Cell state = day.certificates().isEmpty()
                ? Cell.withIcon("idle", context.text("reconciliation.not-reconciled"))
                : day.isWhole()
                        ? Cell.withIcon("good", context.text("reconciliation.complete"))
                        : Cell.withIcon("warn", context.text("reconciliation.incomplete"));
        return new Row(
                day.day().toString(),
                "/statements?day=" + day.day(),
                Cell.of(day.day().toString()),
                state,
                Cell.of(day.certificates().isEmpty() ? "–" : count));
    }

    private static Listing open(PageContext context, List<DiscrepancyStore.Count> counts) {
        return new Listing(
                        context,
                        context.text("reconciliation.open-discrepancies"),
                        "",
                        counts.stream().map(count -> row(context, count)).toList())
                .columns("common.account", "common.kind", "reconciliation.open", "reconciliation.oldest")
                .whenEmpty("common.no-open-discrepancies", "reconciliation.mismatches-between-statements-tasks");
    }

    private static Row row(PageContext context, DiscrepancyStore.Count count) {
        String words = DiscrepancyKinds.of(context, count.kind());
        return new Row(
                count.kind(),
                "/discrepancies?kind=" + LocalUrls.encode(count.kind()) + "&source=" + LocalUrls.encode(count.source()),
                Cell.of(count.source()),
                Cell.of(words, words.equals(count.kind()) ? "" : count.kind()),
                Cell.withIcon("warn", context.number(count.unsettled())),
                Cell.of(context.span(Duration.ofSeconds(count.oldestSeconds()))));
    }
}
