package tallygate.gateway.admin.console;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import tallygate.config.text.Language;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.api.StatementsApi;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.reconcile.CompletenessCertificate;
import tallygate.gateway.reconcile.RowAccounting;
import tallygate.gateway.reconcile.StatementStore;
import tallygate.gateway.reconcile.StoredCertificate;
import tallygate.gateway.reconcile.statement.Period;

/** The console page with a day's statements and certificates. */
public final class StatementPages {
    private final Views views;
    private final StatementStore store;
    private final Supplier<Set<String>> accounts;

    public StatementPages(Views views, StatementStore store, Supplier<Set<String>> accounts) {
        this.views = views;
        this.store = store;
        this.accounts = accounts;
    }

    public List<AdminRoute> routes() {
        return List.of(AdminRoute.get("/statements", Permission.READ, this::day));
    }

    private AdminResponse day(AdminRequest call) {
        PageContext context = views.context(call);
        LocalDate day = call.query("day")
                .map(StatementsApi::day)
                .orElseGet(
                        () -> context.now().atZone(context.zone()).toLocalDate().minusDays(1));
        List<Row> rows = new ArrayList<>();
        store.certificates(day).forEach(certificate -> rows.add(certificate(context, certificate)));
        List<Listing.Choice> imported = new ArrayList<>();
        List<Listing.Choice> removable = new ArrayList<>(List.of(new Listing.Choice("", "–")));
        for (String account : accounts.get()) {
            List<StatementStore.StoredFile> files = store.allFiles(account, Period.of(day));
            files.forEach(file -> removable.add(new Listing.Choice(
                    file.sha256() + " " + account, account + ": " + file.name() + " (" + upload(context, file) + ")")));
            if (!files.isEmpty()) {
                imported.add(new Listing.Choice(account, account));
            }
            files.forEach(file -> rows.add(file(context, account, file)));
        }
        Messages text = messages(context);
        Listing list = new Listing(context, text.get("day.title"), text.get("day.lead", day), rows)
                .headings(List.of(text.get("name"), text.get("kind"), text.get("status"), text.get("detail")))
                .emptyText(text.get("day.empty"), text.get("day.empty.hint"))
                .filter(text.get("day"), "day", day.toString(), List.of())
                .link(text.get("day.previous"), "/statements?day=" + day.minusDays(1))
                .link(text.get("day.next"), "/statements?day=" + day.plusDays(1));
        if (!imported.isEmpty()) {
            list.link(
                    context.text("reconciliation.open-discrepancies"),
                    "/discrepancies?from=" + day + "&through=" + day);
        }
        if (context.may(Permission.RECONCILE.word())) {
            list.link(text.get("upload.title"), "/statements/upload");
        }
        if (!imported.isEmpty() && context.may(Permission.RECONCILE.word())) {
            list.form(
                    text.get("run.title"),
                    "/statements/run",
                    text.get("run.button"),
                    Listing.Field.choice(text.get("account"), "account", imported),
                    Listing.Field.preset("", "day", day.toString()));
            list.form(
                    text.get("remove.title"),
                    "/statements/remove",
                    text.get("remove.button"),
                    Listing.Field.choice(text.get("file"), "file", removable),
                    Listing.Field.text(text.get("remove.reason"), "reason"),
                    Listing.Field.checks(
                            text.get("remove.closed"),
                            "changeClosed",
                            List.of(new Listing.Choice("true", text.get("remove.closed.confirm")))));
        }
        return views.table(call, list);
    }

    /** Tells files of one name apart, also those of one upload, by the start of their SHA-256. */
    private static String upload(PageContext context, StatementStore.StoredFile file) {
        return file.importedAt().map(time -> context.time(time) + ", ").orElse("")
                + file.sha256().substring(0, 8);
    }

    static Language language(PageContext context) {
        return context.isChinese() ? Language.CHINESE : Language.ENGLISH;
    }

    static Messages messages(PageContext context) {
        return context.messages("reconcile");
    }

    private static Row certificate(PageContext context, StoredCertificate one) {
        List<String> open = CompletenessCertificate.reasons(one.body()).stream()
                .map(reason -> reason.in(language(context)))
                .toList();
        return new Row(
                one.endpoint(),
                "/statements/certificates/" + one.day() + "/" + LocalUrls.encode(one.endpoint()),
                Cell.of(one.endpoint(), one.source()),
                Cell.of(messages(context).get("certificate"), context.time(one.madeAt())),
                one.isComplete()
                        ? Cell.withIcon("good", messages(context).get("complete"))
                        : Cell.withIcon("warn", messages(context).get("incomplete")),
                Cell.of(String.join(" ", open), "SHA-256 " + one.digest()));
    }

    private Row file(PageContext context, String account, StatementStore.StoredFile file) {
        Messages text = messages(context);
        return new Row(
                Long.toString(file.id()),
                file.isFund() ? "" : BookListings.address(account, "", Period.of(file.day())),
                Cell.of(file.name(), account),
                Cell.of(text.get(file.isFund() ? "file.fund" : "file.statement"), upload(context, file)),
                file.isImported()
                        ? Cell.withIcon("good", text.get("file.imported"))
                        : Cell.withIcon("warn", text.get("file.unfinished")),
                Cell.of(
                        !file.hasRows()
                                ? text.get("file.no-rows")
                                : file.isFund()
                                        ? text.get("row-count", context.number(file.rowsNew() + file.rowsKnown()))
                                        : RowAccounting.of(file, store.rowTotals(file.id()))
                                                .describe(text)));
    }
}
