package tallygate.gateway.admin.console;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.admin.api.PrivacyApi;
import tallygate.gateway.admin.console.view.Listing;
import tallygate.gateway.admin.console.view.Listing.Cell;
import tallygate.gateway.admin.console.view.Listing.Field;
import tallygate.gateway.admin.console.view.Listing.Row;
import tallygate.gateway.admin.console.view.PageContext;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Notice;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ingest.EndpointService;
import tallygate.gateway.operations.Approval;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperationsStore;
import tallygate.gateway.operations.OperatorAction;
import tallygate.gateway.operations.OperatorAction.EditPayload;
import tallygate.gateway.operations.OperatorAction.ReencryptPayloads;
import tallygate.gateway.operations.OperatorAction.RevokeKey;
import tallygate.gateway.operations.OperatorAction.RewrapKeys;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.gateway.task.TaskContent;
import tallygate.gateway.task.TaskId;

/** Encryption keys, key revocation, and payload edits and erasure. */
public final class PrivacyPages {
    private final Views views;
    private final OperationsStore operations;
    private final ApprovalStore approvals;
    private final RevocationStore revocations;
    private final PayloadVault vault;
    private final EndpointService endpoints;

    public PrivacyPages(
            Views views,
            OperationsStore operations,
            ApprovalStore approvals,
            RevocationStore revocations,
            PayloadVault vault,
            EndpointService endpoints) {
        this.views = views;
        this.operations = operations;
        this.approvals = approvals;
        this.revocations = revocations;
        this.vault = vault;
        this.endpoints = endpoints;
    }

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get("/privacy", Permission.CONFIGURE, this::privacy),
                AdminRoute.post("/privacy/rewrap", Permission.CONFIGURE, call -> request(call, new RewrapKeys()))
                        .requiringConfirmation(),
                AdminRoute.post(
                                "/privacy/reencrypt",
                                Permission.CONFIGURE,
                                call -> request(call, new ReencryptPayloads()))
                        .requiringConfirmation(),
                AdminRoute.post("/privacy/revoke", Permission.CONFIGURE, this::revoke)
                        .requiringConfirmation(),
                AdminRoute.get("/tasks/{id}/edit", Permission.PAYLOAD, this::editing),
                AdminRoute.post("/tasks/{id}/edit", Permission.OPERATE, this::edit)
                        .requiringConfirmation(),
                AdminRoute.post("/tasks/{id}/erase", Permission.OPERATE, this::erase)
                        .requiringConfirmation(),
                AdminRoute.get("/approvals/{id}/content", Permission.PAYLOAD, this::draft));
    }

    private AdminResponse privacy(AdminRequest call) {
        PageContext context = views.context(call);
        PayloadVault.Standing standing = vault.status();
        List<Row> rows = new ArrayList<>();
        standing.keys()
                .forEach((id, count) -> rows.add(new Row(
                        "",
                        "",
                        Cell.of(context.text("privacy.encryption-key", id)),
                        Cell.of(context.text("privacy.wraps-data-keys", count)),
                        standing.lost().contains(id)
                                ? Cell.withIcon("bad", context.text("privacy.missing-from-configuration"))
                                : Cell.withIcon("good", context.text("privacy.available")))));
        revocations.list(100).forEach(row -> rows.add(revoked(context, row)));
        Listing list = new Listing(
                        context,
                        context.text("common.privacy-keys"),
                        standing.isOn()
                                ? context.text("privacy.payloads-encrypted-at-rest")
                                : context.text("privacy.payloads-not-encrypted-privacy"),
                        rows)
                .columns("common.key", "common.description", "common.status")
                .whenEmpty("privacy.no-keys", "privacy.nothing-encrypted-no-key")
                .form(
                        context.text("privacy.revoke-leaked-provider-key"),
                        "/privacy/revoke",
                        context.text("privacy.revoke-hold-tasks"),
                        Field.text(context.text("common.endpoint"), "endpoint"),
                        Field.text(context.text("common.key"), "key"),
                        Field.text(context.text("privacy.leaked-since"), "from"),
                        Field.text(context.text("common.reason"), "reason"));
        return views.table(call, standing.isOn() ? withRuns(context, list) : list);
    }

    private static Listing withRuns(PageContext context, Listing list) {
        return list.form(
                        context.text("privacy.rewrap-all-data-keys"),
                        "/privacy/rewrap",
                        context.text("privacy.rewrap"),
                        Field.text(context.text("common.reason"), "reason"))
                .form(
                        context.text("privacy.re-encrypt-all-payloads"),
                        "/privacy/reencrypt",
                        context.text("privacy.re-encrypt"),
                        Field.text(context.text("common.reason"), "reason"));
    }

    private static Row revoked(PageContext context, RevocationStore.Row row) {
        String about = context.text("privacy.revoked-since-held", context.time(row.from()), row.held(), row.seen());
        return new Row(
                "",
                "",
                Cell.of(row.endpoint() + ": " + row.key()),
                Cell.of(about, row.askedBy()),
                row.isDone()
                        ? Cell.withIcon("idle", context.text("common.completed"))
                        : Cell.withIcon("work", context.text("privacy.in-progress")));
    }

    private AdminResponse revoke(AdminRequest call) {
        Instant from = ValueType.INSTANT.read("from", call.requiredField("from"));
        String endpoint = call.requiredField("endpoint");
        return request(call, new RevokeKey(endpoint, endpoints.keyId(endpoint, call.requiredField("key")), from));
    }

    private TaskContent read(AdminRequest call, TaskId task) {
        return operations
                .readPayload(task, call.actor(), "edit")
                .orElseThrow(() -> ProblemException.notFound("error.no-payload"));
    }

    /** The current payload stays masked, so the new one must be entered in full. */
    private AdminResponse editing(AdminRequest call) {
        var task = new TaskId(call.id("id"));
        String text = masked(read(call, task).content());
        return views.page(
                call,
                "edit",
                Map.of("id", call.path("id"), "text", text, "rejected", approvals.rejectedRequestsOfCustomer(task)));
    }

    private AdminResponse erase(AdminRequest call) {
        return request(call, PrivacyApi.erasure(call, Optional.of(call.forms("rejected"))));
    }

    private static String masked(byte[] content) {
        String text = new String(content, StandardCharsets.UTF_8);
        return Masking.text(text.length() > 200_000 ? text.substring(0, 200_000) + "…" : text);
    }

    private AdminResponse edit(AdminRequest call) {
        byte[] content = call.requiredField("content").getBytes(StandardCharsets.UTF_8);
        return request(call, new EditPayload(new TaskId(call.id("id")), content));
    }

    private AdminResponse draft(AdminRequest call) {
        Approval approval =
                approvals.find(call.id("id")).orElseThrow(() -> ProblemException.notFound("error.no-approval"));
        byte[] wanted = approvals
                .readDraft(approval.id(), call.actor())
                .orElseThrow(() -> ProblemException.notFound("error.no-draft"));
        String now = masked(read(call, TaskId.of(approval.action().objectId())).content());
        return views.page(
                call, "draft", Map.of("id", Long.toString(approval.id()), "now", now, "wanted", masked(wanted)));
    }

    private AdminResponse request(AdminRequest call, OperatorAction action) {
        return Notice.done(approvals.isRequired() ? "notice.awaits-approval" : "notice.executed")
                .showOn(call, "/approvals/" + approvals.request(action, call.actor(), call.requiredField("reason")));
    }
}
