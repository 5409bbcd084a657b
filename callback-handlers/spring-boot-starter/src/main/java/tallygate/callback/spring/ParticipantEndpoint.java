package tallygate.callback.spring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.TransactionStatus;
import tallygate.callback.participant.Guard;
import tallygate.callback.participant.Guarded;
import tallygate.callback.receiver.BookedApartException;
import tallygate.callback.receiver.FinalFailure;

/**
 * Answers a saga's HTTP requests to one {@link SagaParticipant}: a step's action, or its compensation. The shop's code
 * runs in the transaction in which {@link Guard} records the request, so a repeated request gets the stored result
 * instead of running again. A refused action gets 409.
 *
 * <p>If the code fails after it may have committed work in another transaction ({@link BookedApartException}), the
 * request stays recorded as <em>begun</em>. Automatic retries then fail without running the code, and only an
 * operator's retry runs it again.
 */
final class ParticipantEndpoint {
    private static final Log log = LogFactory.getLog(ParticipantEndpoint.class);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Guard guard = new Guard();
    private final SagaParticipant participant;
    private final Transactions transactions;
    private final ResultWriter results;

    ParticipantEndpoint(SagaParticipant participant, Transactions transactions, ResultWriter results) {
        this.results = results;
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
        var attempt = new Attempt(requestId, call.path("attempt").asInt() > 1, transactions.newCall());
        try {
            return compensates.isEmpty()
                    ? performOrRefuse(request, attempt)
                    : run(attempt, (connection, status) -> compensate(connection, status, request, attempt));
        } catch (BookedApartException e) {
            log.error("request " + requestId + " failed; its saga waits for an operator", e);
            // Not a 4xx, which a gateway that does not know the header would take for a refusal.
            return new Response(
                    HttpStatus.INTERNAL_SERVER_ERROR.value(), FinalFailure.of(e).orElseThrow());
        }
    }

    /**
     * @param requestId of the action or the compensation itself
     * @param isAutoRetry false for a first attempt, and for an operator's retry
     */
    private record Attempt(String requestId, boolean isAutoRetry, WatchedCall call) {}

    private Response performOrRefuse(SagaRequest request, Attempt attempt) {
        try {
            return response(run(attempt, (connection, status) -> perform(connection, status, request, attempt)));
        } catch (StepRefusedException refusal) {
            return response(transactions.run(
                    (connection, status) -> refuse(connection, request, String.valueOf(refusal.getMessage()))));
        }
    }

    /** Runs the work in a transaction. If it fails after a write elsewhere, records the request as begun. */
    private <T> T run(Attempt attempt, Transactions.Work<T> work) {
        try {
            try {
                return transactions.run(work);
            } catch (Throwable failure) {
                attempt.call().throwIfBookedApart(failure);
                throw failure;
            }
        } catch (BookedApartException e) {
            try {
                transactions.run((connection, status) -> guard.begin(connection, attempt.requestId()));
            } catch (RuntimeException unrecorded) {
                e.addSuppressed(unrecorded);
            }
            throw e;
        }
    }

    /** Commits the mark under the request's lock, since Tallygate may have timed out, and its retry may be waiting. */
    private void markBegun(Connection connection, Savepoint locked, Attempt attempt, BookedApartException cause) {
        try {
            connection.rollback(locked);
            guard.markBegun(connection, attempt.requestId());
            connection.commit();
        } catch (SQLException e) {
            cause.addSuppressed(e);
        }
    }

    /** @return whether an operator retries a request that had been left begun */
    private boolean resume(Connection connection, Attempt attempt) throws SQLException {
        boolean wasBegun = guard.resume(connection, attempt.requestId());
        if (wasBegun && attempt.isAutoRetry()) {
            throw new BookedApartException();
        }
        return wasBegun;
    }

    private Guarded perform(Connection connection, TransactionStatus status, SagaRequest request, Attempt attempt)
            throws SQLException {
        Guarded state = guard.forward(connection, request.actionId());
        if (!(state instanceof Guarded.Go)) {
            return state;
        }
        resume(connection, attempt);
        Savepoint locked = connection.setSavepoint();
        var json = new StringBuilder();
        try {
            attempt.call().run(connection, status, () -> {
                Object result = participant.perform(request);
                json.append(result == null ? "" : results.write(result));
                status.flush();
                return true;
            });
        } catch (BookedApartException e) {
            markBegun(connection, locked, attempt, e);
            throw e;
        }
        guard.remember(connection, request.actionId(), json.toString());
        return new Guarded.DoneBefore(json.toString());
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

    /** Undoes the action if it took effect. The compensation has a guard row of its own, which can be begun too. */
    private Response compensate(Connection connection, TransactionStatus status, SagaRequest request, Attempt attempt)
            throws SQLException {
        if (!(guard.forward(connection, attempt.requestId()) instanceof Guarded.Go)) {
            return json(HttpStatus.OK, "");
        }
        boolean isOperatorsRetry = resume(connection, attempt);
        Savepoint locked = connection.setSavepoint();
        try {
            Guarded action = guard.compensate(connection, request.actionId(), attempt.requestId());
            // An operator who skips a begun action says that it took effect. Otherwise that is still unknown.
            if (action instanceof Guarded.Begun
                    && !isOperatorsRetry
                    && !request.input().at("/result/skipped").asBoolean()) {
                throw new BookedApartException();
            }
            if (action instanceof Guarded.Go || action instanceof Guarded.Begun) {
                undo(connection, status, request, attempt.call());
            }
        } catch (BookedApartException e) {
            markBegun(connection, locked, attempt, e);
            throw e;
        }
        return json(HttpStatus.OK, "");
    }

    private void undo(Connection connection, TransactionStatus status, SagaRequest request, WatchedCall call)
            throws SQLException {
        call.run(connection, status, () -> {
            participant.compensate(request);
            status.flush();
            return true;
        });
        // After a database error that the participant caught, the commit would succeed and keep nothing.
        if (!guard.state(connection, request.actionId()).equals("compensated")) {
            throw new SQLException("the transaction was rolled back during the compensation");
        }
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
