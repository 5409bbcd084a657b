package tallygate.callback.provider.recipe;

import java.util.List;

/**
 * A provider's responses. Each list ends with an unconditional one.
 *
 * @param handshakes the responses to URL verifications, which carry no event
 */
record Responses(
        List<ResponseRule> success,
        List<ResponseRule> refuse,
        List<ResponseRule> tryAgain,
        List<ResponseRule> handshakes) {
    Responses {
        success = List.copyOf(success);
        refuse = List.copyOf(refuse);
        tryAgain = List.copyOf(tryAgain);
        handshakes = List.copyOf(handshakes);
    }
}
