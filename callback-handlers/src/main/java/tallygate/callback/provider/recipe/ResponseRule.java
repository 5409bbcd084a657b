package tallygate.callback.provider.recipe;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tallygate.callback.CallbackResponse;
import tallygate.callback.provider.read.UnreadableException;
import tallygate.signature.RawRequest;

/**
 * A response to the provider, as its YAML definition describes it. The body is a template, which may echo request
 * values such as an order id or challenge.
 *
 * @param accepts the bodies that the provider counts as success in place of this one; empty if the definition does not
 *     say
 */
record ResponseRule(Condition when, int status, String contentType, Template body, List<Condition> accepts) {
    /** No provider's challenge is longer. */
    private static final int ECHO_BYTES_MAX = 512;

    static ResponseRule empty(int status) {
        return new ResponseRule(Condition.ALWAYS, status, "", Template.parse(""), List.of());
    }

    /** The response of the first rule that applies, or else the last rule's status without a body. */
    static CallbackResponse first(List<ResponseRule> rules, Scope scope) {
        return find(rules, scope)
                .orElseGet(() -> CallbackResponse.empty(rules.getLast().status()));
    }

    static Optional<CallbackResponse> find(List<ResponseRule> rules, Scope scope) {
        for (ResponseRule rule : rules) {
            Optional<CallbackResponse> answer = rule.ifApplies(scope);
            if (answer.isPresent()) {
                return answer;
            }
        }
        return Optional.empty();
    }

    /** The response if the rule applies. A rule about absent content does not apply. */
    Optional<CallbackResponse> ifApplies(Scope scope) {
        try {
            return when.matches(scope) ? Optional.of(answer(scope)) : Optional.empty();
        } catch (UnreadableException e) {
            return Optional.empty();
        }
    }

    /**
     * The test by which the provider would judge the body of a shop's response to a forwarded webhook; empty if the
     * status decides. Without {@code accepts}, the shop must send this rule's body if that is plain text, such as
     * {@code success}. Of JSON or XML it is unknown which part counts, so there is no test.
     *
     * @param answer what this rule responds to the webhook
     */
    Optional<Predicate<String>> successTest(CallbackResponse answer, Endpoint endpoint) {
        if (accepts.isEmpty()) {
            String text = new String(answer.body(), StandardCharsets.UTF_8).strip();
            boolean isPlain = !text.isEmpty() && !text.startsWith("{") && !text.startsWith("<");
            return isPlain ? Optional.of(text::equalsIgnoreCase) : Optional.empty();
        }
        return accepts.contains(Condition.ALWAYS) ? Optional.empty() : Optional.of(text -> isAccepted(text, endpoint));
    }

    private boolean isAccepted(String text, Endpoint endpoint) {
        var response = new RawRequest("POST", "https", "", "/", List.of(), text.getBytes(StandardCharsets.UTF_8), "");
        try {
            return Condition.anyMatches(accepts, new Scope(response, endpoint));
        } catch (UnreadableException _) {
            return false;
        }
    }

    private CallbackResponse answer(Scope scope) throws UnreadableException {
        byte[] bytes = body.text(scope).getBytes(StandardCharsets.UTF_8);
        return new CallbackResponse(status, contentType, bytes.length > ECHO_BYTES_MAX ? new byte[0] : bytes);
    }
}
