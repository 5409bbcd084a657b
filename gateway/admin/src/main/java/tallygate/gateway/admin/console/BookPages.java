package tallygate.gateway.admin.console;

import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tallygate.config.text.Language;
import tallygate.gateway.admin.api.BooksApi;
import tallygate.gateway.admin.api.StatementsApi;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.discrepancy.DiscrepancyQuery;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.payment.query.LedgerRow;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.reconcile.Account;
import tallygate.gateway.reconcile.Category;
import tallygate.gateway.reconcile.RowGroup;
import tallygate.gateway.reconcile.StoredStatementRow;
import tallygate.gateway.reconcile.books.PeriodReport;
import tallygate.gateway.reconcile.books.PeriodReports;
import tallygate.gateway.reconcile.statement.Period;

/** An account's month at a glance, the rows behind its figures, its payouts and its workbook. */
public final class BookPages {
    private static final int ROWS = 100;
    private static final int DIFFERENCES = 20;
    private static final Pattern POSITION = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)_(\\d{1,18})_(\\d{1,18})");
    private static final Pattern CURSOR = Pattern.compile("(\\d{1,15})_(.*)", Pattern.DOTALL);

    private final Views views;
    private final BooksApi books;
    private final PeriodReports reports;

    public BookPages(Views views, BooksApi books, PeriodReports reports) {
        this.views = views;
        this.books = books;
        this.reports = reports;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/books/{account}", Permission.READ, this::month),
                AdminRoute.post("/books/{account}/balances", Permission.RECONCILE, call -> {
                    books.enterBalances(
                            call,
                            new BooksApi.EnteredBalances(
                                    call.requiredField("currency"), call.form("opening"), call.form("closing")));
                    return backToMonth(call, "notice.saved");
                }),
                AdminRoute.post("/books/{account}/close", Permission.RECONCILE, call -> {
                    books.close(call, call.form("version"));
                    return backToMonth(call, "notice.period-closed");
                }),
                AdminRoute.get("/books/{account}/rows", Permission.READ, this::rows),
                AdminRoute.get("/books/{account}/entries", Permission.READ, this::entries),
                AdminRoute.get("/books/{account}/export", Permission.READ, call -> books.export(call, language(call))),
                AdminRoute.get(
                        "/books/{account}/payouts/{payout}",
                        Permission.READ,
                        call -> views.table(
                                call,
                                listings(call)
                                        .payout(call.path("account"), books.payout(call, call.query("currency"))))),
                AdminRoute.post(
                        "/books/{account}/payouts/{payout}",
                        Permission.RECONCILE,
                        call -> Notice.done("notice.saved")
                                .showOn(
                                        call,
                                        BookListings.address(
                                                call.path("account"),
                                                books.enterAmount(
                                                        call,
                                                        new BooksApi.BankAmount(
                                                                call.requiredField("amount"),
                                                                call.query("currency"),
                                                                call.form("day"),
                                                                call.form("reference")))))),
                AdminRoute.get(
                        "/discrepancies.csv",
                        Permission.READ,
                        call -> books.exportDiscrepancies(call, DiscrepancyPages.statuses(call), language(call))),
                AdminRoute.post(
                        "/discrepancies/{id}/deliver",
                        Permission.RECONCILE,
                        call -> Notice.done("notice.requested")
                                .showOn(
                                        call,
                                        "/approvals/"
                                                + books.requestDelivery(
                                                        call,
                                                        call.form("version")
                                                                .filter(text -> text.matches("\\d{1,9}"))
                                                                .map(Integer::valueOf),
                                                        call.requiredField("reason")))));
    }

    private static AdminResponse backToMonth(AdminRequest call, String key) {
        return Notice.done(key).showOn(call, BookListings.address(call.path("account"), "", BooksApi.period(call)));
    }

    private BookListings listings(AdminRequest call) {
        return BookListings.of(views.context(call));
    }

    private Language language(AdminRequest call) {
        return StatementPages.language(views.context(call));
    }

    private Period period(AdminRequest call, Account account) {
        return call.query("from").isEmpty() && call.query("month").isEmpty()
                ? Period.of(YearMonth.from(account.dayOf(views.context(call).now())))
                : BooksApi.period(call);
    }

    private AdminResponse month(AdminRequest call) {
        Account account = books.account(call);
        Period period = period(call, account);
        PeriodReport report = reports.refresh(account, period);
        BookListings listings = listings(call);
        Listing differences = listings.differences(take(
                reports.discrepancies(DiscrepancyQuery.unsettled(1)
                        .ofAccount(account.source())
                        .ofDays(period.first(), period.last())),
                DIFFERENCES,
                _ -> true));
        String all = "/discrepancies?source=" + LocalUrls.encode(account.source()) + "&from=" + period.first()
                + "&through=" + period.last();
        return views.page(
                call,
                "month",
                Map.of(
                        "report",
                        report,
                        "listings",
                        listings,
                        "allDifferences",
                        all,
                        "inTransit",
                        listings.inTransit(report.hasStatement() ? reports.inTransit(report, DIFFERENCES) : List.of()),
                        "accepted",
                        listings.accepted(report.accepted()),
                        "changes",
                        listings.changes(report.changes()),
                        "later",
                        listings.later(reports.laterEntries(report), reports.laterFiles(report)),
                        "differences",
                        differences.nextPage(
                                report.openDiscrepancies() > DIFFERENCES
                                        ? all + "&after="
                                                + differences.rows.getLast().id()
                                        : ""),
                        "payouts",
                        listings.payouts(account.source(), report.payouts())));
    }

    private static <T> List<T> take(Iterator<T> items, int max, Predicate<T> wanted) {
        List<T> taken = new ArrayList<>();
        while (taken.size() < max && items.hasNext()) {
            T item = items.next();
            if (wanted.test(item)) {
                taken.add(item);
            }
        }
        return taken;
    }

    private static Optional<Category> figure(AdminRequest call) {
        return Stream.of(Category.values())
                .filter(category -> call.query("figure").equals(Optional.of(category.code())))
                .findFirst();
    }

    private AdminResponse rows(AdminRequest call) {
        Account account = books.account(call);
        Period period = period(call, account);
        Optional<Category> figure = figure(call);
        Optional<String> currency = call.query("currency");
        Optional<String> payout = call.query("payout");
        // A payout and the settled figures count a row in the currency of the balance.
        boolean isSettled = payout.isPresent() || call.query("settled").isPresent();
        Predicate<RowGroup> selection =
                group -> payout.map(group.settlement().payout()::equals).orElse(true)
                        && currency.map((isSettled ? group.settledCurrency() : group.currency())::equals)
                                .orElse(true)
                        && figure.map(group::countsFor).orElse(true);
        Optional<PeriodReports.Position> after = call.query("after")
                .map(POSITION::matcher)
                .filter(Matcher::matches)
                .map(at -> new PeriodReports.Position(
                        StatementsApi.day(at.group(1)), Long.parseLong(at.group(2)), Long.parseLong(at.group(3))));
        List<StoredStatementRow> rows = take(reports.rows(account, period, selection, after), ROWS, _ -> true);
        return page(
                call,
                account,
                period,
                "/rows",
                listings(call).rows(rows),
                rows.size() < ROWS
                        ? ""
                        : rows.getLast().day() + "_" + rows.getLast().file() + "_"
                                + rows.getLast().row().line());
    }

    private AdminResponse entries(AdminRequest call) {
        Account account = books.account(call);
        Period period = period(call, account);
        Optional<Category> figure = figure(call);
        Optional<LedgerStore.Cursor> after = call.query("after")
                .map(CURSOR::matcher)
                .filter(Matcher::matches)
                .map(at -> new LedgerStore.Cursor(Instant.ofEpochMilli(Long.parseLong(at.group(1))), at.group(2)));
        List<LedgerRow> entries = take(
                reports.entries(account, period, call.query("currency").orElse(""), after),
                ROWS,
                entry -> figure.map(Category.of(entry.kind())::equals).orElse(true));
        return page(
                call,
                account,
                period,
                "/entries",
                listings(call).entries(entries),
                entries.size() < ROWS
                        ? ""
                        : entries.getLast().time().toEpochMilli() + "_"
                                + entries.getLast().effectKey());
    }

    private AdminResponse page(
            AdminRequest call, Account account, Period period, String page, Listing listing, String after) {
        String filters = call.queryString("figure", "currency", "payout", "settled");
        return views.table(
                call,
                listing.parent(
                                account.source() + " " + listings(call).say(period.sentence()),
                                BookListings.address(account.source(), "", period))
                        .nextPage(
                                after.isEmpty()
                                        ? ""
                                        : BookListings.address(account.source(), page, period) + filters + "&after="
                                                + LocalUrls.encode(after)));
    }
}
