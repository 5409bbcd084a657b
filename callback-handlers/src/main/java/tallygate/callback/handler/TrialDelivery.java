package tallygate.callback.handler;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import tallygate.callback.Delivery;
import tallygate.callback.HtmlPage;
import tallygate.callback.Outcome;
import tallygate.callback.outbound.CallResult;

/**
 * The result of a test delivery, with which a command checks a receiver. It is made outside the worker, but exactly as
 * a route makes it.
 *
 * @param outcome what the route would make of the response
 * @param status 0 if there was no response
 * @param body stripped; it may echo credentials
 * @param redirectNote names the target of a redirect, without its secrets; empty for other responses
 */
public record TrialDelivery(Outcome outcome, int status, String body, String redirectNote) {
    public TrialDelivery(Outcome outcome, int status, String body) {
        this(outcome, status, body, "");
    }

    public static TrialDelivery send(HttpConfig config, HandlerTools tools, Delivery delivery)
            throws InterruptedException {
        return send(config, tools, delivery, Optional.empty());
    }

    /** @param successTest as for {@link Handler#forward} */
    public static TrialDelivery send(
            HttpConfig config, HandlerTools tools, Delivery delivery, Optional<Predicate<String>> successTest)
            throws InterruptedException {
        var response = new AtomicReference<CallResult.Answered>();
        try (var handler = new HttpHandler(config, tools, response::set)) {
            Outcome outcome = handler.forward(delivery, successTest);
            CallResult.Answered answer = response.get();
            return answer == null
                    ? new TrialDelivery(outcome, 0, "")
                    : new TrialDelivery(
                            outcome,
                            answer.status(),
                            ResponseClassifier.trimmedBody(answer),
                            answer.redirectNote().english());
        }
    }

    public boolean isHtmlPage() {
        return HtmlPage.matches(body);
    }

    public boolean isDone() {
        return outcome instanceof Outcome.Done;
    }

    /** The outcome's text, which names the status but never quotes the body. */
    public String summary() {
        return switch (outcome) {
            case Outcome.Done done -> done.describe();
            case Outcome.Retry retry -> retry.error().english();
            case Outcome.Misconfigured misconfigured -> misconfigured.error().english();
            case Outcome.Unknown unknown -> unknown.error().english();
            case Outcome.Park park -> park.reason().english();
            case Outcome.Permanent permanent -> permanent.error().english();
        };
    }

    @Override
    public String toString() {
        return summary();
    }
}
