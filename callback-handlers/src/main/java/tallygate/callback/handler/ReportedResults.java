package tallygate.callback.handler;

import java.util.OptionalInt;
import tallygate.callback.Outcome;

/**
 * Accepts task results that are reported through the API rather than a result queue: by an authorised caller, or by a
 * receiver with its delivery's token.
 */
public final class ReportedResults {
    private final LateResults results;
    private final ResultTokens tokens;

    /** The outcome of reporting a result with a token. */
    public sealed interface Told {
        /** The store got the result, or cannot now; {@code taken} says whether it was applied, or why not. */
        record Known(LateResults.Settlement taken) implements Told {}

        /** The token is missing or invalid for this task. */
        record Refused() implements Told {}

        /** The message is not a result. */
        record Unreadable(String why) implements Told {}
    }

    public ReportedResults(LateResults results, ResultTokens tokens) {
        this.results = results;
        this.tokens = tokens;
    }

    /** For a caller that is authorised to complete any task. */
    public LateResults.Settlement settle(long task, Outcome outcome) {
        return results.settle(task, OptionalInt.empty(), outcome);
    }

    /** @param message as a consumer writes it to a result queue */
    public Told take(byte[] message) {
        return switch (ConsumerResult.of(message)) {
            case ConsumerResult.Heartbeat _ -> new Told.Unreadable("a heartbeat is not a result");
            case ConsumerResult.Unreadable(String why) -> new Told.Unreadable(why);
            case ConsumerResult.Ended ended -> verifyAndSettle(ended);
        };
    }

    private Told verifyAndSettle(ConsumerResult.Ended ended) {
        return switch (tokens.check(ResultTokens.task(ended.taskId()), ended.token())) {
            case ResultTokens.Checked.Genuine(int deliveryNumber) -> {
                LateResults.Settlement taken =
                        results.settle(ended.taskId(), OptionalInt.of(deliveryNumber), ended.outcome());
                if (taken == LateResults.Settlement.SUPERSEDED) {
                    var _ = tokens.refused(ResultTokens.Why.SUPERSEDED);
                }
                yield new Told.Known(taken);
            }
            case ResultTokens.Checked.Refused _ -> new Told.Refused();
            case ResultTokens.Checked.NotNow _ -> new Told.Known(LateResults.Settlement.AGAIN_LATER);
        };
    }
}
