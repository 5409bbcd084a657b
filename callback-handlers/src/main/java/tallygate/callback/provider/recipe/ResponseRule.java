package tallygate.callback.provider.recipe;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Answer;
import tallygate.callback.provider.read.UnreadableException;

/** A response template, which may echo request values such as an order id or challenge. */
record ResponseRule(Condition when, int status, String contentType, Template body) {
    /** No provider's challenge is longer. */
    private static final int ECHO_BYTES_MAX = 512;

    static ResponseRule empty(int status) {
        return new ResponseRule(Condition.ALWAYS, status, "", Template.parse(""));
    }

    /** The response of the first rule that applies, or else the last rule's status without a body. */
    static Answer first(List<ResponseRule> rules, Scope scope) {
        return find(rules, scope).orElseGet(() -> Answer.empty(rules.getLast().status()));
    }

    static Optional<Answer> find(List<ResponseRule> rules, Scope scope) {
        for (ResponseRule rule : rules) {
            Optional<Answer> answer = rule.ifApplies(scope);
            if (answer.isPresent()) {
                return answer;
            }
        }
        return Optional.empty();
    }

    /** The response if the rule applies. A rule about absent content does not apply. */
    Optional<Answer> ifApplies(Scope scope) {
        try {
            return when.matches(scope) ? Optional.of(answer(scope)) : Optional.empty();
        } catch (UnreadableException e) {
            return Optional.empty();
        }
    }

    private Answer answer(Scope scope) throws UnreadableException {
        byte[] bytes = body.text(scope).getBytes(StandardCharsets.UTF_8);
        return new Answer(status, contentType, bytes.length > ECHO_BYTES_MAX ? new byte[0] : bytes);
    }
}
