package tallygate.gateway.admin.console;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.admin.api.ApprovalsApi;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.LocalUrls;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.ApprovalStore;

/** Lists, approves and declines approval requests. */
public final class ApprovalPages {
    private final Views views;
    private final ApprovalStore approvals;

    public ApprovalPages(Views views, ApprovalStore approvals) {
        this.views = views;
        this.approvals = approvals;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/approvals", Permission.READ, this::approvals),
                AdminRoute.get("/approvals/{id}", Permission.READ, this::approval),
                AdminRoute.post("/approvals/{id}/agree", Permission.OPERATE, call -> decide(call, true))
                        .alsoFor(ApprovalsApi.OTHER_APPROVERS)
                        .requiringConfirmation(),
                AdminRoute.post("/approvals/{id}/refuse", Permission.OPERATE, call -> decide(call, false))
                        .alsoFor(ApprovalsApi.OTHER_APPROVERS));
    }

    private AdminResponse approvals(AdminRequest call) {
        approvals.closeOutdated();
        PageContext context = views.context(call);
        List<Listing.Row> rows = approvals.list(100).stream()
                .map(approval -> new Listing.Row(
                        Long.toString(approval.id()),
                        "/approvals/" + approval.id(),
                        Cell.of(title(context, approval)),
                        Cell.of(
                                context.text(approval.effect()),
                                approval.request().reason()),
                        Cell.of(
                                approval.request().by(),
                                context.ago(approval.request().at())),
                        state(context, approval)))
                .toList();
        Listing list = new Listing(
                        context,
                        context.text("common.approvals"),
                        !approvals.isRequired() ? context.text("approval.switched-off") : context.text("approval.lead"),
                        rows)
                .columns("approval.action", "approval.effect", "common.requested-by", "common.status")
                .whenEmpty("approval.no-approval-requests", "approval.resends-large-bulk-jobs");
        return views.table(call, list);
    }

    private static Cell state(PageContext context, Approval approval) {
        return switch (approval.state()) {
            case OPEN ->
                !context.now().isBefore(approval.expiresAt())
                        ? Cell.withIcon("idle", context.text("approval.state-expired"))
                        : Cell.withIcon(
                                "person", context.text("approval.pending-expires", context.ago(approval.expiresAt())));
            case DONE -> Cell.withIcon("good", context.text("approval.approved"));
            case REFUSED ->
                approval.isWithdrawn()
                        ? Cell.withIcon("idle", context.text("approval.state-withdrawn"))
                        : Cell.withIcon("failed", context.text("common.declined"));
            case OVERTAKEN -> Cell.withIcon("warn", context.text("approval.outdated-not-executed"));
        };
    }

    private AdminResponse approval(AdminRequest call) {
        approvals.closeOutdated();
        Approval approval =
                approvals.find(call.id("id")).orElseThrow(() -> ProblemException.notFound("error.no-approval"));
        boolean isOwn = approvals.isRequired() && approvals.isRequestedBy(approval.id(), call.actor());
        boolean hasLostRight = approvals.hasRequesterLostRight(approval);
        return views.page(
                call,
                "approval",
                Map.of("approval", approval, "caller", call.caller(), "isOwn", isOwn, "hasLostRight", hasLostRight));
    }

    private AdminResponse decide(AdminRequest call, boolean isApproved) {
        boolean isDone = ApprovalsApi.decide(
                approvals, call, call.id("id"), isApproved, call.form("reason").orElse(""));
        Notice notice = isDone
                ? Notice.done(
                        isApproved
                                ? "approval.approved-executed"
                                : approvals
                                                .find(call.id("id"))
                                                .filter(Approval::isWithdrawn)
                                                .isPresent()
                                        ? "approval.withdrawn"
                                        : "approval.declined")
                : Notice.notDone("approval.request-again");
        return notice.showOn(call, "/approvals/" + call.id("id"));
    }

    /** The page of the discrepancy, job or saga that the request is about. */
    public static Optional<String> objectPage(Approval approval) {
        String id = LocalUrls.encode(approval.action().objectId());
        return switch (approval.action().objectType()) {
            case "discrepancy" -> Optional.of("/discrepancies/" + id);
            case "job" -> Optional.of("/jobs/" + id);
            case "saga" -> Optional.of("/sagas/" + id);
            default -> Optional.empty();
        };
    }

    public static String title(PageContext context, Approval approval) {
        Approval.Action action = approval.action();
        if (action.objectType().equals("tasks")) {
            return context.text("approval.title-of-tasks", context.label("action", action.name()), action.objectId());
        }
        return context.text(
                "approval.title",
                context.label("action", action.name()),
                context.label("object", action.objectType()),
                action.objectId());
    }
}
