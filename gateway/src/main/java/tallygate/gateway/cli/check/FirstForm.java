package tallygate.gateway.cli.check;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tallygate.callback.handler.ResponseForm;
import tallygate.callback.handler.TrialDelivery;
import tallygate.gateway.cli.support.ApiAccess;
import tallygate.gateway.privacy.DisplayText;

/**
 * Tells the user of {@code check-receiver} the <em>form</em> of a receiver's success: its response without the values
 * that vary, such as {@code JSON code=0}. The gateway learns a route's first form, and <em>doubts</em> any other by
 * opening a discrepancy. This is information only, so it never fails the check.
 */
final class FirstForm {
    private FirstForm() {}

    /** The form of the response to a test. Empty without a body, which the check of the path has described. */
    static Optional<ReceiverFinding> tried(TrialDelivery response) {
        return Optional.of(response)
                .filter(_ -> response.isDone()
                        && response.status() / 100 == 2
                        && !response.body().isEmpty())
                .map(_ -> ReceiverFinding.passed(
                        "form.tried",
                        DisplayText.text(
                                ResponseForm.of(response.body(), List.of()).text())));
    }

    /** The form that a running gateway has stored as the route's success or its doubted first form, if any. */
    static Optional<ReceiverFinding> stored(Path configFile, String route) {
        try {
            return ApiAccess.of(configFile)
                    .get("/api/v1/lanes/" + URLEncoder.encode(route, StandardCharsets.UTF_8) + "/responses")
                    .body()
                    .path("items")
                    .valueStream()
                    .filter(form -> form.path("verdict").asText().equals("success") || isDoubtedFirst(form))
                    .max(Comparator.comparing(form -> form.path("isFirst").asBoolean()))
                    .map(form -> ReceiverFinding.passed(
                                    isDoubtedFirst(form) ? "form.doubted" : "form.stored",
                                    DisplayText.text(form.path("form").asText()))
                            .about(route));
        } catch (ApiAccess.Unreachable _) {
            return Optional.empty();
        }
    }

    private static boolean isDoubtedFirst(JsonNode form) {
        return form.path("isFirst").asBoolean() && form.path("verdict").asText().equals("doubted");
    }
}
