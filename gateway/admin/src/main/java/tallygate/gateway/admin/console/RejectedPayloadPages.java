package tallygate.gateway.admin.console;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tallygate.gateway.admin.console.view.ConfigSummary;
import tallygate.gateway.admin.console.view.Views;
import tallygate.gateway.admin.web.AdminRequest;
import tallygate.gateway.admin.web.AdminResponse;
import tallygate.gateway.admin.web.AdminRoute;
import tallygate.gateway.admin.web.ProblemException;
import tallygate.gateway.identity.Permission;
import tallygate.gateway.privacy.Masking;
import tallygate.gateway.task.admin.AdminStore;
import tallygate.gateway.task.intake.RejectedStore;
import tallygate.signature.RawRequest;

/** Shows the headers and body of a rejected webhook, masked and audited like a task's payload. */
public final class RejectedPayloadPages {
    private static final int BODY_BYTES_MAX = 200_000;

    private final Views views;
    private final RejectedStore rejected;
    private final AdminStore store;
    private final Supplier<ConfigSummary> config;

    public RejectedPayloadPages(Views views, RejectedStore rejected, AdminStore store, Supplier<ConfigSummary> config) {
        this.config = config;
        this.views = views;
        this.rejected = rejected;
        this.store = store;
    }

    /** @param headers the request line, then one header per line */
    public record RejectedPayload(String id, String headers, String body) {}

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                        "/rejected/{id}/payload",
                        Permission.PAYLOAD,
                        call -> views.page(call, "rejectedpayload", Map.of("payload", read(call)))),
                AdminRoute.get(
                                "/api/v1/rejected/{id}/payload",
                                Permission.PAYLOAD,
                                "rejected.payload",
                                call -> AdminResponse.ok(read(call)))
                        .responseType(RejectedPayload.class));
    }

    private RejectedPayload read(AdminRequest call) {
        String id = Long.toString(call.id("id"));
        RawRequest request = rejected.find(call.id("id"))
                .orElseThrow(() -> ProblemException.notFound("error.no-rejected-webhook", id))
                .rejection()
                .request();
        store.audit(call.actor(), "payload-read", "rejected_callback", id, "");
        int length = Math.min(request.body().length, BODY_BYTES_MAX);
        String body = new String(request.body(), 0, length, StandardCharsets.UTF_8)
                + (length < request.body().length ? "…" : "");
        return new RejectedPayload(
                id, Masking.text(TaskPages.headers(request, config.get().secretHeaders())), Masking.text(body));
    }
}
