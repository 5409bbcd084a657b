package tallygate.callback.saga;

import java.time.Duration;
import java.util.List;
import tallygate.callback.handler.HttpConfig;
import tallygate.callback.outbound.CallResult;

/** Opens {@link ParticipantResponses} to the tests of other packages. */
public final class ParticipantReplies {
    private ParticipantReplies() {}

    /** What the response means to a step, to a step with {@code success-when}, and to a status query. */
    public static List<Reply> of(CallResult.Answered response, HttpConfig.SuccessWhen success) {
        return List.of(
                ParticipantResponses.ofSend(response),
                ParticipantResponses.ofSend(response, success),
                ParticipantResponses.ofStatusQuery(response, Duration.ofSeconds(1)));
    }
}
