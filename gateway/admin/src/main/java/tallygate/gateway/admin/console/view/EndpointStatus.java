package tallygate.gateway.admin.console.view;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tallygate.gateway.ingest.EndpointService;

/** The status of an endpoint as the console shows it. */
public record EndpointStatus(String sign, String text) {
    static final Duration KEY_ENDS_SOON = Duration.ofDays(30);
    private static final Duration QUIET = Duration.ofHours(1);

    public static EndpointStatus of(PageContext context, EndpointService.EndpointUse use) {
        Optional<Instant> end = use.keys().stream()
                .flatMap(key -> key.key().notAfter().stream())
                .min(Instant::compareTo)
                .filter(at -> at.isBefore(context.now().plus(KEY_ENDS_SOON)));
        if (end.isPresent()) {
            return new EndpointStatus(
                    "warn",
                    end.get().isBefore(context.now())
                            ? context.text("endpoint.key-expired")
                            : context.text("endpoint.key-expires", context.ago(end.get())));
        }
        if (use.refused() > 0 && use.signed() == 0 && use.last().isEmpty()) {
            return new EndpointStatus("failed", context.text("endpoint.all-rejected"));
        }
        return use.last()
                .map(at -> at.isBefore(context.now().minus(QUIET))
                        ? new EndpointStatus("idle", context.text("endpoint.idle"))
                        : new EndpointStatus("success", context.text("endpoint.receiving")))
                .orElseGet(() -> new EndpointStatus("idle", context.text("endpoint.no-webhooks-yet")));
    }
}
