package tallygate.callback.spring;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * An action or its compensation.
 *
 * @param actionId the action's request id, which is the same for both
 * @param input as the step's {@code input} setting describes it
 */
public record SagaRequest(String sagaId, String actionId, String bizId, JsonNode input) {}
