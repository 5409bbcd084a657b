package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.payment.store.DiscrepancyWriter;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.gateway.saga.plan.ReplyClassifier;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaStore.DeliveryResult;
import tallygate.gateway.saga.store.Transition;

/**
 * Stores a step's result that a participant has sent through a broker, and makes the saga due. It locks the saga's row,
 * then updates the request if that is still open. A request id with {@code :c:} is a compensation's. The
 * {@code sequence} tells which send a result answers (0 if unknown), so that an old failure causes no further retry.
 */
final class SagaResult {
    private SagaResult() {}

    /** The request as it stands, under its saga's lock. */
    private record Found(
            long row,
            NewSaga.Kind kind,
            int seq,
            int tries,
            int sequence,
            Duration waited,
            int misses,
            SagaStatus sagaStatus,
            boolean isHeld) {}

    static DeliveryResult store(
            JdbcSession session,
            PayloadCipher cipher,
            String requestId,
            int sequence,
            Reply result,
            DiscrepancyWriter discrepancies)
            throws SQLException {
        Optional<Found> found = find(session, requestId);
        if (found.isEmpty()) {
            return new DeliveryResult.Unknown();
        }
        Found request = found.get();
        boolean isAwaited = !request.isHeld()
                && request.sagaStatus() == (requestId.contains(":c:") ? SagaStatus.COMPENSATING : SagaStatus.RUNNING);
        // A refusal is stored even if the saga no longer waits for it. A late success may need a report instead.
        boolean isStored = (isAwaited || result instanceof Reply.Failed)
                && settle(session, cipher, requestId, request, sequence, result) == 1;
        if (!isStored && result instanceof Reply.Done(String response)) {
            isStored = new LateStepResult(session, cipher, request.row(), requestId, discrepancies).store(response);
        }
        if (!isStored) {
            return new DeliveryResult.AlreadySettled();
        }
        session.update(SagaSql.WAKE, request.row());
        String outcome = result instanceof Reply.Done ? "done" : result instanceof Reply.Failed ? "failed" : "unknown";
        Sentence detail = result instanceof Reply.Unknown(Sentence error) ? error : Sentence.EMPTY;
        var note = new Transition.Note(requestId, "result", request.tries(), outcome, detail, request.waited());
        SagaTransitions.note(session, request.row(), note);
        return new DeliveryResult.Stored(request.kind(), request.seq(), request.tries(), request.waited());
    }

    private static Optional<Found> find(JdbcSession session, String requestId) throws SQLException {
        return session.prepare(SagaSql.OF_REQUEST, requestId)
                .first(saga -> session.prepare(SagaSql.REQUEST, requestId)
                        .one(request -> new Found(
                                saga.getLong("id"),
                                SagaRows.kind(saga),
                                request.getInt("step_seq"),
                                request.getInt("tries"),
                                request.getInt("mark"),
                                Duration.ofNanos(Math.max(0, request.getLong("waited_micros")) * 1_000),
                                request.getInt("misses"),
                                SagaStatus.of(saga.getInt("status")),
                                saga.getBoolean("held"))));
    }

    private static int settle(
            JdbcSession session, PayloadCipher cipher, String requestId, Found request, int sequence, Reply result)
            throws SQLException {
        boolean isCompensation = requestId.contains(":c:");
        return switch (result) {
            case Reply.Done(String response) -> {
                StepStatus status = isCompensation ? StepStatus.COMPENSATED : StepStatus.DONE;
                yield settle(session, cipher, requestId, status, response, Sentence.EMPTY, Duration.ZERO);
            }
            case Reply.Failed(Sentence reason, String response)
            when !isCompensation ->
                settle(session, cipher, requestId, StepStatus.FAILED, response, reason, Duration.ZERO);
            // A compensation is retried, and fails only when no attempt is left.
            case Reply.Failed(Sentence reason, String response) ->
                sequence != 0 && sequence != request.sequence()
                        ? 0
                        : settle(
                                session,
                                cipher,
                                requestId,
                                StepStatus.UNKNOWN,
                                response,
                                Sentence.of("saga-error.refused", reason),
                                retryDelay(session, request));
            case Reply.Unknown unknown ->
                sequence == request.sequence() ? retry(session, cipher, requestId, request, unknown) : 0;
            case Reply.Later _, Reply.Accepted _, Reply.NotSeen _ ->
                throw new IllegalArgumentException("a result is done, failed or unknown, not " + result);
        };
    }

    /** Treats the result like the same response to an HTTP call. */
    private static int retry(
            JdbcSession session, PayloadCipher cipher, String requestId, Found request, Reply.Unknown result)
            throws SQLException {
        SagaSnapshot saga = SagaRows.snapshot(session, cipher, request.row());
        SagaLogEntry entry = saga.entries().get(requestId);
        SagaDefinition definition =
                SagaDefinitionStore.of(session, request.kind()).orElse(null);
        if (entry == null || entry.status() != StepStatus.SENT || definition == null) {
            return 0;
        }
        Step step = definition.step(entry.seq());
        // A send that has waited for a consumer is out of the count already.
        SagaLogEntry after = entry.queries() > 0
                ? entry.unknown(Duration.ZERO, result.why())
                : ReplyClassifier.after(
                        new PlannedCall(PlannedCall.Kind.SEND, step, entry),
                        result,
                        definition.workingTime(saga),
                        definition.timeLimit());
        SagaRequests.updateExisting(
                session, cipher, List.of(new Transition.Write(Optional.of(entry), after, step.name())));
        return 1;
    }

    private static Duration retryDelay(JdbcSession session, Found request) throws SQLException {
        return SagaDefinitionStore.of(session, request.kind())
                .map(definition ->
                        definition.compensationDelay(request.seq(), request.tries() - Math.max(0, request.misses())))
                .orElse(Duration.ofSeconds(2));
    }

    private static int settle(
            JdbcSession session,
            PayloadCipher cipher,
            String requestId,
            StepStatus status,
            String response,
            Sentence error,
            Duration retryDelay)
            throws SQLException {
        var stored = ErrorColumns.of(error);
        PayloadCipher.Ciphertext encrypted = SagaContent.response(cipher, requestId, response);
        return session.update(
                SagaSql.DELIVER,
                status.code(),
                encrypted.bytes(),
                encrypted.key(),
                stored.text(),
                stored.sentence(),
                retryDelay,
                requestId);
    }
}
