package tallygate.gateway.admin.console;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tallygate.config.text.Messages;
import tallygate.gateway.admin.api.BooksApi;
import tallygate.gateway.admin.api.DiscrepanciesApi;
import tallygate.gateway.admin.api.DiscrepancyMoves;
import tallygate.gateway.admin.api.ResponseFormsApi;
import tallygate.gateway.admin.console.view.DiscrepancyKinds;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Field;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.PaymentWording;
import tallygate.gateway.admin.console.view.QuestionView;
import tallygate.gateway.admin.console.view.SagaWording;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.discrepancy.DiscrepancyMove;
import tallygate.gateway.discrepancy.DiscrepancyRow;
import tallygate.gateway.discrepancy.DiscrepancyStatus;
import tallygate.gateway.discrepancy.DiscrepancyStore;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.payment.HandQuestion;
import tallygate.gateway.payment.hand.AdjustmentPlanner;
import tallygate.gateway.payment.plan.LedgerFindings;
import tallygate.gateway.payment.store.LedgerStore;
import tallygate.gateway.response.FormReport;
import tallygate.gateway.response.StoredForm.Verdict;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.store.SagaAdminStore;
import tallygate.gateway.task.TaskId;
import tallygate.gateway.task.TaskRow;
import tallygate.gateway.task.admin.AdminStore;

/**
 * The console's list of discrepancies and the page of one. That page offers the <em>answers</em> that fit its kind: the
 * ways in which an operator can resolve it, each with what it does to the money.
 */
public final class DiscrepancyPages {
    private static final int ROWS = 50;
    private static final String[] FILTERS = {"source", "kind", "order", "from", "through", "show"};

    private final Views views;
    private final DiscrepancyMoves moves;
    private final ApprovalStore approvals;
    private final DiscrepancyStore store;
    private final LedgerStore ledger;
    private final AdminStore tasks;
    private final SagaAdminStore sagas;
    private final ResponseFormsApi responseForms;

    public DiscrepancyPages(
            Views views,
            DiscrepancyMoves moves,
            LedgerStore ledger,
            AdminStore tasks,
            SagaAdminStore sagas,
            ResponseFormsApi responseForms,
            ApprovalStore approvals) {
        this.approvals = approvals;
        this.responseForms = responseForms;
        this.sagas = sagas;
        this.ledger = ledger;
        this.tasks = tasks;
        this.views = views;
        this.moves = moves;
        this.store = moves.store();
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/discrepancies", Permission.READ, this::list),
                AdminRoute.get("/discrepancies/{id}", Permission.READ, this::show),
                AdminRoute.post("/discrepancies/{id}/take", Permission.RECONCILE, this::assign),
                AdminRoute.post("/discrepancies/{id}/resolve", Permission.RECONCILE, this::resolve),
                AdminRoute.post("/discrepancies/{id}/answer", Permission.OPERATE, this::answer)
                        .requiringConfirmation(),
                AdminRoute.post("/discrepancies/{id}/reopen", Permission.RECONCILE, this::reopen));
    }

    private AdminResponse list(AdminRequest call) {
        PageContext context = views.context(call);
        boolean isAll = call.query("show").orElse("").equals("all");
        List<DiscrepancyRow> found =
                store.list(DiscrepanciesApi.query(call, statuses(call)).page(call.beforeId(), ROWS + 1));
        String kind = call.query("kind").orElse("");
        Messages text = context.messages("books");
        List<Row> rows = found.stream()
                .limit(ROWS)
                .map(discrepancy -> row(context, discrepancy))
                .toList();
        Listing list = new Listing(
                        context,
                        context.text("common.discrepancies"),
                        context.text("discrepancy.records-differ-between-provider"),
                        rows)
                .headings(List.of(
                        context.text("common.order"),
                        context.text("common.kind"),
                        context.text("discrepancy.gateway-amount"),
                        context.text("discrepancy.other-amount"),
                        text.get("column.day"),
                        context.text("common.status")))
                .whenEmpty("common.no-open-discrepancies", "discrepancy.no-reconciled-record-differs")
                .keeping("show", isAll ? "all" : "")
                .filter(context.text("common.account"), "source", call)
                .filter(context.text("common.order"), "order", call)
                .filter(text.get("filter.from"), "from", call)
                .filter(text.get("filter.through"), "through", call)
                .filter(context.text("common.kind"), "kind", kind, kinds(context, kind))
                .link(
                        context.text("common.export-csv"),
                        "/discrepancies.csv?" + call.queryString(FILTERS).replaceFirst("^&", ""))
                .link(
                        isAll ? context.text("common.open-only") : context.text("common.all"),
                        "/discrepancies?show=" + (isAll ? "open" : "all")
                                + call.queryString("source", "kind", "order", "from", "through"))
                .nextPage(
                        found.size() > ROWS
                                ? call.nextPageUrl(found.get(ROWS - 1).id(), FILTERS)
                                : "");
        return views.table(call, list);
    }

    static Set<DiscrepancyStatus> statuses(AdminRequest call) {
        return call.query("show").orElse("").equals("all")
                ? Set.of()
                : Set.of(DiscrepancyStatus.OPEN, DiscrepancyStatus.IN_WORK);
    }

    /** Offers the known kinds and the requested one, which avoids a query. */
    private static List<Listing.Choice> kinds(PageContext context, String requested) {
        return Stream.concat(
                        Stream.of(DiscrepancyKind.values()).map(kind -> DiscrepancyKind.shownAs(kind.code())),
                        Stream.of(requested))
                .filter(kind -> !kind.isEmpty())
                .distinct()
                .map(kind -> new Listing.Choice(
                        kind,
                        kind.equals(DiscrepancyKind.shownAs(kind))
                                ? DiscrepancyKinds.of(context, kind)
                                : DiscrepancyKinds.named(context, kind)))
                .toList();
    }

    private static Row row(PageContext context, DiscrepancyRow discrepancy) {
        DiscrepancyFinding finding = discrepancy.finding();
        return new Row(
                Long.toString(discrepancy.id()),
                "/discrepancies/" + discrepancy.id(),
                Cell.of(
                        context.shortened(finding.bizId().isEmpty() ? finding.reference() : finding.bizId()),
                        finding.source()),
                Cell.of(DiscrepancyKinds.title(context, finding.kind()), context.text(finding.sentence())),
                Cell.of(context.money(finding.oursMinor(), finding.currency())),
                Cell.of(
                        context.money(finding.theirsMinor(), finding.currency()),
                        finding.theirsMinor().isEmpty() ? "" : theirs(context, finding)),
                Cell.of(finding.day().map(LocalDate::toString).orElse("–"), context.ago(discrepancy.openedAt())),
                state(context, discrepancy));
    }

    /** Whose amount the other one is. */
    private static String theirs(PageContext context, DiscrepancyFinding finding) {
        boolean isOfShop = Stream.of(DiscrepancyKind.SHOP_DIFFERS, DiscrepancyKind.ORDER_UNPAID)
                .anyMatch(kind -> kind.code().equals(finding.kind()));
        boolean isToBook = Stream.of(DiscrepancyKind.CORRECTION_UNDELIVERED, DiscrepancyKind.UNBOOKED_EVENT)
                .anyMatch(kind -> kind.code().equals(finding.kind()));
        return context.text(
                isOfShop ? "discrepancy.shop-amount" : isToBook ? "common.amount" : "discrepancy.provider-amount");
    }

    private static Cell state(PageContext context, DiscrepancyRow discrepancy) {
        String word = switch (discrepancy.status()) {
            case OPEN -> context.text("discrepancy.open");
            case IN_WORK -> context.text("discrepancy.in-progress");
            case RESOLVED -> context.text("discrepancy.resolved");
        };
        String sign = discrepancy.status() == DiscrepancyStatus.RESOLVED ? "good" : "warn";
        return Cell.withIcon(sign, word, discrepancy.owner());
    }

    private DiscrepancyRow find(AdminRequest call) {
        return store.find(call.id("id")).orElseThrow(() -> ProblemException.notFound("error.no-discrepancy"));
    }

    /**
     * Shows the amounts, the links and the answers that the reader may give. Two kinds differ: an open question whether
     * an event repeats a hand booking has a page of its own, and the discrepancy about a receiver's unfamiliar 2xx
     * response gets a {@link DoubtSection}.
     */
    private AdminResponse show(AdminRequest call) {
        PageContext context = views.context(call);
        DiscrepancyRow discrepancy = find(call);
        DiscrepancyFinding finding = discrepancy.finding();
        if (finding.kind().equals(LedgerFindings.BOOKED_BY_HAND)
                && discrepancy.status() != DiscrepancyStatus.RESOLVED) {
            Optional<HandQuestion> question = ledger.question(finding.source(), finding.reference());
            if (question.isPresent()) {
                Optional<TaskRow> waiting = finding.task().stream()
                        .mapToObj(TaskId::new)
                        .findFirst()
                        .flatMap(tasks::find);
                return views.table(call, QuestionView.of(context, discrepancy, question.get(), waiting));
            }
        }
        List<Row> rows = new ArrayList<>(List.of(
                Row.field(context.text("discrepancy.detail"), context.text(finding.sentence()), ""),
                Row.field(context.text("common.order"), finding.bizId(), ""),
                Row.field(
                        context.text("discrepancy.gateway-amount"),
                        context.money(finding.oursMinor(), finding.currency()),
                        ""),
                Row.field(theirs(context, finding), context.money(finding.theirsMinor(), finding.currency()), ""),
                new Row("", "", Cell.of(context.text("common.status")), state(context, discrepancy)),
                Row.field(context.text("common.note"), context.text(discrepancy.note()), ""),
                Row.field(
                        context.text("discrepancy.resolution"),
                        context.text(discrepancy.resolution()),
                        discrepancy.isAccepted() ? discrepancy.resolvedBy() : "")));
        rows.removeIf(row -> row.cells().getLast().text().equals("–"));
        Optional<DoubtSection> doubt = responseForms
                .report(discrepancy)
                .map(report -> new DoubtSection(context, discrepancy, report, responseForms.sample(call, report)));
        doubt.ifPresent(section -> rows.addAll(section.rows()));
        Listing list = new Listing(
                        context,
                        DiscrepancyKinds.title(context, finding.kind()),
                        context.text("discrepancy.discrepancy-named", discrepancy.id()) + " · " + finding.source(),
                        rows)
                .detail(context.text("discrepancy.code"), finding.kind())
                .detail(context.text("discrepancy.reference"), finding.reference())
                .columns("common.field", "common.value")
                .parent(context.text("common.discrepancies"), "/discrepancies");
        if (!finding.bizId().isEmpty()) {
            list.link(context.text("order.open"), PaymentWording.address(finding.bizId()));
        } else {
            finding.task().ifPresent(task -> list.link(context.text("order.open"), "/tasks/" + task + "/order"));
        }
        DiscrepanciesApi.sagaOf(discrepancy)
                .flatMap(sagas::find)
                .ifPresent(saga -> addSaga(context, list, discrepancy, saga));
        list.link(context.text("alerts.runbook"), "/alerts/runbooks/discrepancies/" + LocalUrls.encode(finding.kind()));
        doubt.filter(_ -> context.may("operate")).ifPresent(section -> section.addAnswers(list));
        Listing shown = context.may("reconcile")
                ? withForms(context, list, discrepancy, doubt.map(DoubtSection::report))
                : discrepancy.status() == DiscrepancyStatus.RESOLVED || doubt.isPresent()
                        ? list
                        : list.remark(context.text("answer.who"));
        return views.table(call, shown);
    }

    /** For an order that is paid although its saga rolled back: offers to run the saga again, or says why not. */
    private void addSaga(PageContext context, Listing list, DiscrepancyRow discrepancy, SagaAdminStore.Row saga) {
        list.link(context.text("saga.open"), SagaWording.address(saga.id()));
        if (discrepancy.status() == DiscrepancyStatus.RESOLVED) {
            return;
        }
        if (sagas.find(saga.id().rerun()).isPresent()) {
            list.note(context.text("saga.was-run-again"), "");
        } else if (saga.status() != SagaStatus.COMPENSATED) {
            list.note(context.text("saga.repair-first"), "wait");
        } else if (context.may("operate")) {
            SagaPages.offerRerun(context, list, saga.id());
        }
    }

    /**
     * Adds the forms for a user who may reconcile: deliver the missing payment if that is still possible, mark an
     * unknown event type as harmless, resolve, and assign. A resolved discrepancy can at most be reopened.
     */
    private Listing withForms(
            PageContext context, Listing list, DiscrepancyRow discrepancy, Optional<FormReport> doubt) {
        String path = "/discrepancies/" + discrepancy.id();
        DiscrepancyFinding finding = discrepancy.finding();
        Field reason = Field.text(context.text("common.reason"), "reason");
        if (discrepancy.status() == DiscrepancyStatus.RESOLVED) {
            return offerReopening(context, list, discrepancy);
        }

        Messages text = context.messages("books");
        if (finding.delivery() == DiscrepancyFinding.Delivery.APPROVED) {
            return list.note(text.get("deliver.approved"), "wait");
        }
        boolean isDeliverable = finding.delivery() == DiscrepancyFinding.Delivery.AVAILABLE
                && !moves.isInLedger(discrepancy)
                && approvals.accepts(BooksApi.deliveryOf(discrepancy));
        Optional<Approval> requested =
                isDeliverable ? approvals.findOpen(BooksApi.deliveryOf(discrepancy)) : Optional.empty();
        if (requested.isPresent()) {
            list.note(text.get("deliver.requested"), "wait")
                    .link(
                            text.get("deliver.request"),
                            "/approvals/" + requested.get().id());
        } else if (isDeliverable) {
            list.choice(
                    context.text("answer.deliver"),
                    context.text(
                            finding.kind().equals(DiscrepancyKind.REFUND_WITHOUT_PAYMENT.code())
                                    ? "answer.deliver-refund.means"
                                    : "answer.deliver.means"),
                    path + "/deliver",
                    version(discrepancy),
                    reason);
        }
        if (LedgerFindings.isOfUnknownType(finding)) {
            list.form(
                    context.text("discrepancy.harmless-label"),
                    path + "/resolve",
                    context.text("discrepancy.harmless"),
                    version(discrepancy),
                    Field.preset("", "reason", DiscrepancyMove.Resolve.HARMLESS));
        }
        // The discrepancy about an unfamiliar response has answers of its own, and is resolved here only once that
        // response is known to be a failure. Nor can one be resolved while a saga's new run needs the money.
        if (doubt.filter(report -> report.form().verdict() != Verdict.FAILURE).isEmpty()
                && moves.unfinishedRerun(discrepancy).isEmpty()) {
            String answer = DiscrepancyKinds.answer(discrepancy);
            list.choice(
                    context.text(answer),
                    context.text(answer + ".means"),
                    path + "/resolve",
                    version(discrepancy),
                    reason);
        }
        return discrepancy.owner().equals(context.reader().name())
                ? list
                : list.choice(
                        context.text("discrepancy.assign-me"),
                        context.text("discrepancy.assign-me.means"),
                        path + "/take",
                        version(discrepancy),
                        Field.optional(context.text("common.note"), "reason"));
    }

    /**
     * Offers to reopen a discrepancy that an operator has resolved; one that closed by itself would only close again.
     * An answer about a hand booking has been carried out, so the page points to the order's page instead. It does so
     * too if the missing money has reached the ledger since.
     */
    private Listing offerReopening(PageContext context, Listing list, DiscrepancyRow discrepancy) {
        boolean isOfMissingMoney = AdjustmentPlanner.acceptance(discrepancy).isPresent();
        if (!discrepancy.isAccepted()) {
            return list;
        }
        if (discrepancy.finding().kind().equals(LedgerFindings.BOOKED_BY_HAND)
                || (isOfMissingMoney && moves.isInLedger(discrepancy))) {
            return list.note(context.text("answer.take-back-on-order"), "");
        }
        String answer = isOfMissingMoney ? "answer.shop-lacks-it" : "answer.reopen";
        return list.choice(
                context.text(answer),
                context.text(answer + ".means"),
                "/discrepancies/" + discrepancy.id() + "/reopen",
                version(discrepancy),
                Field.text(context.text("common.reason"), "reason"));
    }

    private static Field version(DiscrepancyRow discrepancy) {
        return Field.preset("", "version", Integer.toString(discrepancy.version()));
    }

    private AdminResponse assign(AdminRequest call) {
        return transition(
                call,
                new DiscrepancyMove.Assign(
                        call.actor().name(), call.form("reason").orElse("")));
    }

    private AdminResponse resolve(AdminRequest call) {
        return transition(call, new DiscrepancyMove.Resolve(call.formReason()));
    }

    private AdminResponse reopen(AdminRequest call) {
        return transition(call, new DiscrepancyMove.Reopen(call.formReason()));
    }

    private AdminResponse answer(AdminRequest call) {
        String reason = call.formReason();
        long approval = responseForms.answer(
                call,
                new ResponseFormsApi.DoubtAnswer(
                        Optional.of(seenVersion(call)),
                        call.form("answer"),
                        call.form("resend").map("true"::equals),
                        Optional.of(reason)));
        return Notice.done("notice.requested").showOn(call, "/approvals/" + approval);
    }

    private static int seenVersion(AdminRequest call) {
        String version = call.requiredField("version");
        return version.matches("\\d{1,9}") ? Integer.parseInt(version) : 0;
    }

    private AdminResponse transition(AdminRequest call, DiscrepancyMove move) {
        return switch (moves.move(call.id("id"), seenVersion(call), move, call.actor())) {
            // It may close by itself before the next page is shown.
            case DiscrepancyStore.Moved.Made made
            when move instanceof DiscrepancyMove.Reopen ->
                Notice.done("notice.answer-taken-back")
                        .showOn(call, "/discrepancies/" + made.after().id());
            case DiscrepancyStore.Moved.Made made ->
                Notice.done(
                                "notice.discrepancy-state",
                                state(views.context(call), made.after()).text())
                        .showOn(call, "/discrepancies/" + made.after().id());
            case DiscrepancyStore.Moved.Stale stale ->
                throw ProblemException.conflict(
                        "error.discrepancy-changed",
                        state(views.context(call), stale.now()).text());
            case DiscrepancyStore.Moved.DeliveryApproved(long id) ->
                throw ProblemException.conflict("error.delivery-approved", id);
            case DiscrepancyStore.Moved.Missing() -> throw ProblemException.notFound("error.no-discrepancy");
        };
    }
}
