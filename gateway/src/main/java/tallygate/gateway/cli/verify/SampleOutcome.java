package tallygate.gateway.cli.verify;

import static tallygate.gateway.cli.support.Terminal.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.cli.support.AdminApiMixin;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.cli.support.OrderHeadline;
import tallygate.gateway.privacy.DisplayText;

/** Asks the gateway what became of a sample payment, since its 200 says only that the webhook is stored. */
final class SampleOutcome {
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int LOOKS_MAX = 16;

    private SampleOutcome() {}

    /** Waits a few seconds for the order's deliveries to end. Empty if the gateway's API cannot be asked. */
    static Optional<String> await(Path config, String order) throws InterruptedException {
        ApiAccess api = ApiAccess.of(config);
        String path = AdminApiMixin.path("/api/v1/order", Map.of("orderId", Optional.of(order)));
        String headline = "";
        boolean isBooked = false;
        try {
            for (int look = 0; look < LOOKS_MAX; look++) {
                Thread.sleep(PAUSE);
                JsonNode found = AdminApiMixin.body(api.get(path));
                String before = headline;
                headline = OrderHeadline.of(found);
                isBooked = !found.path("state").asText().equals("none");
                List<String> deliveries = found.path("deliveries").findValuesAsText("delivery");
                // It must hold twice, since a later webhook of the sample may not be booked yet.
                if (headline.equals(before) && !deliveries.isEmpty() && !deliveries.contains("pending")) {
                    break;
                }
            }
        } catch (ApiAccess.Unreachable _) {
            return Optional.empty();
        }
        return Optional.of(DisplayText.text(
                isBooked ? message("sign.outcome", order, headline) : message("sign.not-booked", order)));
    }
}
