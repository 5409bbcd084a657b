package tallygate.callback.spring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.http.HttpStatus;
import tallygate.callback.participant.Guard;
import tallygate.callback.participant.Guarded;

/** Serves one {@link SagaParticipant} behind the guard table. */
final class ParticipantEndpoint {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Guard guard = new Guard();
    private final SagaParticipant participant;
    private final Transactions transactions;

    ParticipantEndpoint(SagaParticipant participant, Transactions transactions) {
        this.participant = participant;
        this.transactions = transactions;
    }

    Response respond(byte[] verifiedBody) throws IOException {
        JsonNode call = JSON.readTree(verifiedBody);
        String requestId = call.path("requestId").asText();
        if (requestId.isEmpty()) {
            throw new IllegalArgumentException(
                    "the body has no requestId. Does a route's url lead to a saga participant?");
        }
        String compensates = call.path("compensates").asText();
        var request = new SagaRequest(
                call.path("sagaId").asText(),
                compensates.isEmpty() ? requestId : compensates,
                call.path("bizId").asText(),
                call.path("input"));
        if (!compensates.isEmpty()) {
            return transactions.run((connection, status) -> compensate(connection, request, requestId));
        }
        try {
            return response(transactions.run((connection, status) -> perform(connection, request)));
        } catch (StepRefusedException refusal) {
            return response(transactions.run(
                    (connection, status) -> refuse(connection, request, String.valueOf(refusal.getMessage()))));
        }
    }

    private Guarded perform(Connection connection, SagaRequest request) throws SQLException {
        Guarded state = guard.forward(connection, request.actionId());
        if (!(state instanceof Guarded.Go)) {
            return state;
        }
        Object result = participant.perform(request);
        String json = result == null ? "" : JSON.valueToTree(result).toString();
        guard.remember(connection, request.actionId(), json);
        return new Guarded.DoneBefore(json);
    }

    /** The refused attempt was rolled back with its lock, so a duplicate may have performed the step since. */
    private Guarded refuse(Connection connection, SagaRequest request, String reason) throws SQLException {
        Guarded state = guard.forward(connection, request.actionId());
        if (!(state instanceof Guarded.Go)) {
            return state;
        }
        guard.refuse(connection, request.actionId(), reason);
        return new Guarded.Refused(reason);
    }

    private Response compensate(Connection connection, SagaRequest request, String requestId) throws SQLException {
        if (guard.compensate(connection, request.actionId(), requestId) instanceof Guarded.Go) {
            participant.compensate(request);
            // After a database error that the participant caught, the commit would succeed and keep nothing.
            if (!guard.state(connection, request.actionId()).equals("compensated")) {
                throw new SQLException("the transaction was rolled back during the compensation");
            }
        }
        return json(HttpStatus.OK, "");
    }

    private static Response response(Guarded state) {
        return state instanceof Guarded.Refused refused
                ? json(
                        HttpStatus.CONFLICT,
                        JSON.createObjectNode().put("reason", refused.reason()).toString())
                : json(HttpStatus.OK, ((Guarded.DoneBefore) state).response());
    }

    private static Response json(HttpStatus status, String body) {
        return new Response(status.value(), body.getBytes(StandardCharsets.UTF_8));
    }
}
