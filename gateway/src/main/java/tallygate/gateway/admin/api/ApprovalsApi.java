package tallygate.gateway.admin.api;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Caller;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.ApprovalStore;

/** Approval requests. A token may request and decline but not approve, or users could approve their own requests. */
public final class ApprovalsApi {
    private final ApprovalStore approvals;

    public ApprovalsApi(ApprovalStore approvals) {
        this.approvals = approvals;
    }

    /** @param tasks the selected task ids; empty for a request about one object */
    public record ApprovalView(
            long id,
            String action,
            String object,
            String effect,
            List<String> tasks,
            String askedBy,
            String reason,
            String state,
            Instant expiresAt) {
        static ApprovalView of(Approval approval) {
            return new ApprovalView(
                    approval.id(),
                    approval.action().name(),
                    approval.action().objectType() + ":" + approval.action().objectId(),
                    approval.effect().english(),
                    approval.tasks(),
                    approval.request().by(),
                    approval.request().reason(),
                    approval.state().name().toLowerCase(Locale.ROOT),
                    approval.expiresAt());
        }
    }

    public record Note(Optional<String> note) {}

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/api/v1/approvals", Permission.READ, "approvals.list", _ -> list())
                        .lists(ApprovalView.class),
                AdminRoute.get("/api/v1/approvals/{id}", Permission.READ, "approvals.get", this::show)
                        .responseType(ApprovalView.class),
                AdminRoute.post("/api/v1/approvals/{id}/agree", Permission.OPERATE, "approvals.approve", this::approve)
                        .body(Note.class)
                        .requiringConfirmation(),
                AdminRoute.post(
                                "/api/v1/approvals/{id}/refuse",
                                Permission.OPERATE,
                                "approvals.decline",
                                call -> decide(call, false))
                        .body(Note.class));
    }

    private AdminResponse list() {
        return AdminResponse.list(
                approvals.list(200).stream().map(ApprovalView::of).toList());
    }

    private AdminResponse show(AdminRequest call) {
        return approvals
                .find(call.id("id"))
                .map(found -> AdminResponse.ok(ApprovalView.of(found)))
                .orElseThrow(() -> ProblemException.notFound("error.no-approval"));
    }

    private AdminResponse approve(AdminRequest call) {
        if (!(call.caller() instanceof Caller.SessionUser)) {
            throw ProblemException.forbidden("error.token-approval");
        }
        requireApprovalPermission(call, approvals);
        return decide(call, true);
    }

    /** @throws ProblemException 403 if the approver lacks the permission that the request needed */
    public static void requireApprovalPermission(AdminRequest call, ApprovalStore approvals) {
        Approval approval =
                approvals.find(call.id("id")).orElseThrow(() -> ProblemException.notFound("error.no-approval"));
        if (!call.caller().may(approval.needs())) {
            throw ProblemException.forbidden(
                    "error.approval-permission", approval.needs().word());
        }
    }

    private AdminResponse decide(AdminRequest call, boolean isApproved) {
        return switch (approvals.decide(
                call.id("id"),
                isApproved,
                call.actor(),
                call.body(Note.class).note().orElse(""))) {
            case DONE, REFUSED -> AdminResponse.none();
            case OVERTAKEN -> throw ProblemException.conflict("error.approval-outdated");
            case CLOSED -> throw ProblemException.conflict("error.approval-closed");
            case SAME_PERSON -> throw ProblemException.forbidden("error.own-request");
            case MISSING -> throw ProblemException.notFound("error.no-approval");
        };
    }
}
