package tallygate.gateway.admin.console;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.api.DiscrepanciesApi;
import tallygate.gateway.admin.console.view.DiscrepancyKinds;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.LocalizedText;

/** Lists, assigns and resolves reconciliation discrepancies. */
public final class DiscrepancyPages {
    private static final int ROWS = 50;
    private static final String[] FILTERS = {"source", "kind", "order", "from", "through", "show"};

    private final Views views;
    private final DiscrepancyStore store;

    public DiscrepancyPages(Views views, DiscrepancyStore store) {
        this.views = views;
        this.store = store;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/discrepancies", Permission.READ, "", this::list),
                AdminRoute.get("/discrepancies/{id}", Permission.READ, "", this::show),
                AdminRoute.post("/discrepancies/{id}/take", Permission.RECONCILE, "", this::assign),
                AdminRoute.post("/discrepancies/{id}/resolve", Permission.RECONCILE, "", this::resolve),
                AdminRoute.post("/discrepancies/{id}/reopen", Permission.RECONCILE, "", this::reopen));
    }

    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        boolean isAll = call.query("show").orElse("").equals("all");
        List<DiscrepancyRow> found =
                store.list(DiscrepanciesApi.query(call, statuses(call)).page(ConflictPages.before(call), ROWS + 1));
        Messages text = context.messages("books");
        List<Listing.Row> rows = new ArrayList<>();
        for (DiscrepancyRow one : found.subList(0, Math.min(ROWS, found.size()))) {
            rows.add(row(context, one));
        }
        Listing list = Listing.of(
                        context.text("common.discrepancies"),
                        context.text("discrepancy.records-differ-between-provider"),
                        List.of(
                                context.text("common.order"),
                                context.text("common.kind"),
                                context.text("discrepancy.gateway-amount"),
                                context.text("discrepancy.provider-amount"),
                                text.get("column.day"),
                                context.text("common.status")),
                        rows,
                        new Listing.Empty(
                                context.text("common.no-open-discrepancies"),
                                context.text("discrepancy.no-reconciled-record-differs")))
                .withFilters(
                        new Listing.Filter(
                                context.text("common.account"),
                                "source",
                                call.query("source").orElse("")),
                        new Listing.Filter(
                                context.text("common.order"),
                                "order",
                                call.query("order").orElse("")),
                        new Listing.Filter(
                                text.get("filter.from"),
                                "from",
                                call.query("from").orElse("")),
                        new Listing.Filter(
                                text.get("filter.through"),
                                "through",
                                call.query("through").orElse("")),
                        kinds(context, call.query("kind").orElse("")))
                .withLinks(new Listing.Link(
                        context.text("common.export-csv"),
                        "/discrepancies.csv?"
                                + Stream.of(FILTERS)
                                        .flatMap(
                                                name -> call
                                                        .query(name)
                                                        .map(value -> name + "=" + LocalUrls.encode(value))
                                                        .stream())
                                        .collect(Collectors.joining("&"))))
                .withLinks(new Listing.Link(
                        isAll ? context.text("common.open-only") : context.text("common.all"),
                        isAll ? "/discrepancies" : "/discrepancies?show=all"))
                .withNextPage(
                        found.size() > ROWS
                                ? ConflictPages.nextPageUrl(
                                        call, found.get(ROWS - 1).id(), FILTERS)
                                : "");
        return views.page(call, "table", Map.of("list", list));
    }

    static Set<DiscrepancyStatus> statuses(AdminRequest call) {
        return call.query("show").orElse("").equals("all")
                ? Set.of()
                : Set.of(DiscrepancyStatus.OPEN, DiscrepancyStatus.IN_WORK);
    }

    /** Offers the known kinds and the requested one, which avoids a query. */
    private static Listing.Filter kinds(PageContext context, String asked) {
        List<Listing.Choice> choices = Stream.concat(DiscrepancyKinds.KINDS.stream(), Stream.of(asked))
                .filter(kind -> !kind.isEmpty())
                .distinct()
                .map(kind -> new Listing.Choice(kind, DiscrepancyKinds.named(context, kind)))
                .toList();
        return new Listing.Filter(context.text("common.kind"), "kind", asked, choices);
    }

    private static Listing.Row row(PageContext context, DiscrepancyRow one) {
        DiscrepancyFinding finding = one.finding();
        return new Listing.Row(
                Long.toString(one.id()),
                "/discrepancies/" + one.id(),
                List.of(
                        Listing.Cell.of(
                                context.shortened(finding.bizId().isEmpty() ? finding.reference() : finding.bizId()),
                                finding.source()),
                        Listing.Cell.of(
                                DiscrepancyKinds.of(context, finding.kind()),
                                finding.sentence().in(StatementPages.language(context))),
                        Listing.Cell.of(context.money(finding.oursMinor(), finding.currency())),
                        Listing.Cell.of(context.money(finding.theirsMinor(), finding.currency())),
                        Listing.Cell.of(
                                finding.day().map(LocalDate::toString).orElse("–"), context.ago(one.openedAt())),
                        state(context, one)));
    }

    private static Listing.Cell state(PageContext context, DiscrepancyRow one) {
        String word = switch (one.status()) {
            case OPEN -> context.text("discrepancy.open");
            case IN_WORK -> context.text("discrepancy.in-progress");
            case RESOLVED -> context.text("discrepancy.resolved");
        };
        String sign = one.status() == DiscrepancyStatus.RESOLVED ? "good" : "warn";
        return new Listing.Cell(word, one.owner(), sign, List.of());
    }

    private DiscrepancyRow find(AdminRequest call) {
        return store.find(call.id("id"))
                .orElseThrow(() -> ProblemException.notFound(LocalizedText.of("error.no-discrepancy")));
    }

    private AdminResponse show(AdminRequest call) {
        PageContext context = views.context(call);
        DiscrepancyRow one = find(call);
        Listing list = Listing.of(
                        context.text("discrepancy.discrepancy-named", one.id()),
                        DiscrepancyKinds.named(context, one.finding().kind()) + " · "
                                + one.finding().source(),
                        List.of(context.text("common.field"), context.text("common.value")),
                        List.of(
                                fact(
                                        context.text("discrepancy.reference"),
                                        one.finding().reference()),
                                fact(context.text("common.order"), one.finding().bizId()),
                                fact(
                                        context.text("discrepancy.gateway-amount"),
                                        context.money(
                                                one.finding().oursMinor(),
                                                one.finding().currency())),
                                fact(
                                        context.text("discrepancy.provider-amount"),
                                        context.money(
                                                one.finding().theirsMinor(),
                                                one.finding().currency())),
                                fact(
                                        context.text("discrepancy.detail"),
                                        one.finding().sentence().in(StatementPages.language(context))),
                                new Listing.Row(
                                        "",
                                        "",
                                        List.of(Listing.Cell.of(context.text("common.status")), state(context, one))),
                                fact(context.text("common.note"), one.note()),
                                fact(context.text("discrepancy.resolution"), one.resolution())),
                        new Listing.Empty("", ""))
                .withParent(new Listing.Link(context.text("common.discrepancies"), "/discrepancies"));
        if (!one.finding().bizId().isEmpty()) {
            list = list.withLinks(new Listing.Link(
                    context.text("discrepancy.order-tasks"),
                    "/tasks?q=" + LocalUrls.encode(one.finding().bizId())));
        }
        Listing shown = context.may("reconcile") ? withForms(context, list, one) : list;
        return views.page(call, "table", Map.of("list", shown));
    }

    private static Listing withForms(PageContext context, Listing list, DiscrepancyRow one) {
        if (one.status() == DiscrepancyStatus.RESOLVED) {
            return list.with(new Listing.Form(
                    context.text("discrepancy.reopen-label"),
                    "/discrepancies/" + one.id() + "/reopen",
                    context.text("discrepancy.reopen"),
                    List.of(version(one), Listing.Field.text(context.text("common.reason"), "reason"))));
        }
        Messages text = context.messages("books");
        Listing withDelivery = switch (one.finding().delivery()) {
            case UNAVAILABLE -> list;
            case APPROVED -> list.withNote(text.get("deliver.approved"), "wait");
            case AVAILABLE ->
                list.with(new Listing.Form(
                        text.get("deliver.title"),
                        "/discrepancies/" + one.id() + "/deliver",
                        text.get("deliver.button"),
                        List.of(version(one), Listing.Field.text(text.get("deliver.reason"), "reason"))));
        };
        return withDelivery
                .with(new Listing.Form(
                        context.text("discrepancy.assign-me"),
                        "/discrepancies/" + one.id() + "/take",
                        context.text("discrepancy.assign-me"),
                        List.of(version(one), Listing.Field.optional(context.text("common.note"), "reason"))))
                .with(new Listing.Form(
                        context.text("discrepancy.resolve"),
                        "/discrepancies/" + one.id() + "/resolve",
                        context.text("discrepancy.resolve"),
                        List.of(version(one), Listing.Field.text(context.text("common.resolution-note"), "reason"))));
    }

    private static Listing.Field version(DiscrepancyRow one) {
        return new Listing.Field("", "version", Integer.toString(one.version()), true, List.of(), List.of());
    }

    private static Listing.Row fact(String name, String value) {
        return new Listing.Row("", "", List.of(Listing.Cell.of(name), Listing.Cell.of(value.isEmpty() ? "–" : value)));
    }

    private AdminResponse assign(AdminRequest call) {
        return transition(
                call,
                new DiscrepancyMove.Assign(
                        call.actor().name(), call.form("reason").orElse("")));
    }

    private AdminResponse resolve(AdminRequest call) {
        return transition(call, new DiscrepancyMove.Resolve(call.requiredField("reason")));
    }

    private AdminResponse reopen(AdminRequest call) {
        return transition(call, new DiscrepancyMove.Reopen(call.requiredField("reason")));
    }

    private AdminResponse transition(AdminRequest call, DiscrepancyMove move) {
        String version = Optional.of(call.requiredField("version"))
                .filter(text -> text.matches("\\d{1,9}"))
                .orElse("0");
        return switch (store.move(call.id("id"), Integer.parseInt(version), move, call.actor())) {
            case DiscrepancyStore.Moved.Made made ->
                AdminResponse.seeOther("/discrepancies/" + made.after().id());
            case DiscrepancyStore.Moved.Stale stale ->
                throw ProblemException.conflict(stale.now().stateLine() + ".");
            case DiscrepancyStore.Moved.Missing() ->
                throw ProblemException.notFound(LocalizedText.of("error.no-discrepancy"));
        };
    }
}
