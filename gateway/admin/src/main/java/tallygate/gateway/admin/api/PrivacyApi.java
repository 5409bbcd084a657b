package tallygate.gateway.admin.api;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.Input;
import tallygate.gateway.admin.web.ValueType;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.ingest.EndpointService;
import tallygate.gateway.operations.ApprovalStore;
import tallygate.gateway.operations.OperatorAction.EditPayload;
import tallygate.gateway.operations.OperatorAction.ErasePayload;
import tallygate.gateway.operations.OperatorAction.ReencryptPayloads;
import tallygate.gateway.operations.OperatorAction.RevokeKey;
import tallygate.gateway.operations.OperatorAction.RewrapKeys;
import tallygate.gateway.operations.RevocationStore;
import tallygate.gateway.privacy.PayloadVault;
import tallygate.gateway.task.TaskId;

/** Payload edits and erasure, key revocation and encryption key rotation, all subject to approval. */
public final class PrivacyApi {
    /**
     * A task's replacement payload.
     *
     * @param content text, which becomes UTF-8
     */
    public record Edit(String content, String reason) {}

    public record Erase(String reason, Optional<List<String>> rejected) {}

    /** @param from ISO 8601, for example 2026-11-30T08:00:00Z */
    public record Revoke(@Input(Input.Rule.EPOCH_SECONDS) Instant from, String reason) {}

    public record RevocationView(
            String id,
            String endpoint,
            String key,
            Instant from,
            long seen,
            long held,
            boolean isDone,
            String askedBy,
            Instant askedAt) {
        static RevocationView of(RevocationStore.Row row) {
            return new RevocationView(
                    Long.toString(row.id()),
                    row.endpoint(),
                    row.key(),
                    row.from(),
                    row.seen(),
                    row.held(),
                    row.isDone(),
                    row.askedBy(),
                    row.askedAt());
        }
    }

    /**
     * The status of payload encryption.
     *
     * @param reencryptedUpTo the last task id of a running re-encryption
     */
    public record Standing(
            boolean isSealed, Map<String, Integer> keys, List<String> lostKeys, Optional<String> reencryptedUpTo) {
        static Standing of(PayloadVault.Standing standing) {
            return new Standing(
                    standing.isOn(),
                    standing.keys(),
                    standing.lost(),
                    standing.reencryption().map(Object::toString));
        }
    }

    private final ApprovalStore approvals;
    private final RevocationStore revocations;
    private final PayloadVault vault;
    private final EndpointService endpoints;

    public PrivacyApi(
            ApprovalStore approvals, RevocationStore revocations, PayloadVault vault, EndpointService endpoints) {
        this.approvals = approvals;
        this.revocations = revocations;
        this.vault = vault;
        this.endpoints = endpoints;
    }

    public List<AdminRoute> routes() {
        return List.of(
                approvalRoute("/api/v1/tasks/{id}/content", Permission.OPERATE, "payloads.edit", this::edit)
                        .body(Edit.class),
                approvalRoute("/api/v1/tasks/{id}/erase", Permission.OPERATE, "payloads.erase", this::erase)
                        .body(Erase.class),
                approvalRoute(
                                "/api/v1/endpoints/{endpoint}/keys/{key}/revoke",
                                Permission.CONFIGURE,
                                "keys.revoke",
                                this::revoke)
                        .body(Revoke.class),
                AdminRoute.get("/api/v1/key-revocations", Permission.READ, "keys.revocations", _ -> revoked())
                        .lists(RevocationView.class),
                AdminRoute.get(
                                "/api/v1/privacy",
                                Permission.READ,
                                "encryption.status",
                                _ -> AdminResponse.ok(encryptionStatus()))
                        .responseType(Standing.class),
                approvalRoute("/api/v1/privacy/rewrap", Permission.CONFIGURE, "encryption.rewrap", this::rewrap)
                        .body(TasksApi.Why.class),
                approvalRoute(
                                "/api/v1/privacy/reencrypt",
                                Permission.CONFIGURE,
                                "encryption.reencrypt",
                                this::reencrypt)
                        .body(TasksApi.Why.class));
    }

    private static AdminRoute approvalRoute(
            String pattern, Permission needs, String summary, AdminRoute.Action action) {
        return AdminRoute.post(pattern, needs, summary, action)
                .responseType(TasksApi.Asked.class)
                .requiringConfirmation();
    }

    private Standing encryptionStatus() {
        return Standing.of(vault.status());
    }

    private AdminResponse revoked() {
        return AdminResponse.list(
                revocations.list(200).stream().map(RevocationView::of).toList());
    }

    private AdminResponse edit(AdminRequest call) {
        Edit request = call.body(Edit.class);
        String content = Optional.ofNullable(request.content()).orElse("");
        long approval = approvals.request(
                new EditPayload(new TaskId(call.id("id")), content.getBytes(StandardCharsets.UTF_8)),
                call.actor(),
                request.reason());
        return TasksApi.requested(approvals, approval);
    }

    private AdminResponse erase(AdminRequest call) {
        Erase request = call.body(Erase.class);
        long approval = approvals.request(erasure(call, request.rejected()), call.actor(), request.reason());
        return TasksApi.requested(approvals, approval);
    }

    public static ErasePayload erasure(AdminRequest call, Optional<List<String>> rejected) {
        return new ErasePayload(
                new TaskId(call.id("id")),
                rejected.map(ids -> ids.stream()
                        .map(id -> ValueType.WHOLE.read("rejected", id))
                        .toList()));
    }

    private AdminResponse revoke(AdminRequest call) {
        Revoke request = call.body(Revoke.class);

        var revocation = new RevokeKey(
                call.path("endpoint"), endpoints.keyId(call.path("endpoint"), call.path("key")), request.from());
        long approval = approvals.request(revocation, call.actor(), request.reason());
        return TasksApi.requested(approvals, approval);
    }

    private AdminResponse rewrap(AdminRequest call) {
        return TasksApi.requested(approvals, approvals.request(new RewrapKeys(), call.actor(), TasksApi.reason(call)));
    }

    private AdminResponse reencrypt(AdminRequest call) {
        return TasksApi.requested(
                approvals, approvals.request(new ReencryptPayloads(), call.actor(), TasksApi.reason(call)));
    }
}
