package tallygate.callback.handler;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import tallygate.callback.Outcome;
import tallygate.callback.Sentence;
import tallygate.callback.ShopReason;
import tallygate.callback.outbound.CallResult;
import tallygate.callback.provider.read.JsonReader;

/** Reads the header with which a receiver or a participant says that its failure must not be retried. */
public final class ReceiverFailure {
    private static final String HEADER = "Tallygate-Failure";

    private ReceiverFailure() {}

    /** Whether it failed after it may have committed its work apart from the key. */
    public static boolean isBookedApart(CallResult.Answered answer) {
        return says(answer, "booked-apart");
    }

    /** It outranks the route's rules for statuses. */
    static Optional<Outcome> outcome(CallResult.Answered answer) {
        if (isBookedApart(answer)) {
            return Optional.of(Outcome.Permanent.bookedApart());
        }
        if (!says(answer, "refused")) {
            return Optional.empty();
        }
        String reason = JsonReader.readOrNothing(new String(answer.body(), StandardCharsets.UTF_8))
                .scalarAt("/reason");
        return Optional.of(
                new Outcome.Permanent(Sentence.of("outcome.receiver-refused.quote", ShopReason.shortened(reason))));
    }

    private static boolean says(CallResult.Answered answer, String word) {
        return answer.status() >= 400
                && answer.header(HEADER)
                        .map(String::strip)
                        .filter(word::equalsIgnoreCase)
                        .isPresent();
    }
}
