package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import tallygate.callback.Sentence;
import tallygate.gateway.audit.Actor;
import tallygate.gateway.audit.AuditSql;
import tallygate.gateway.discrepancy.DiscrepancyFinding;
import tallygate.gateway.discrepancy.DiscrepancyKind;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.payment.store.DiscrepancyWriter;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.Transition;

/**
 * Stores a participant's {@code done} for a request that its saga no longer waits for. If the request was given up and
 * awaits an operator (a <i>dead letter</i>), the saga can go on. A rollback is never reversed. A step that may now be
 * done twice, or that no compensation will undo, opens {@code late-result}. The caller has locked the saga.
 */
final class LateStepResult {
    private static final Actor PARTICIPANT = new Actor("participant", "result");
    private static final String RESOLUTION = "the participant reported it as done";

    private static final String IS_REPEAT =
            "SELECT 1 FROM saga_note WHERE saga_id = ? AND request_id = ? AND kind = 'result' AND outcome = 'done'";
    private static final String WAS_SKIPPED = """
        SELECT 1 FROM audit_log FORCE INDEX (k_object)
         WHERE object_type = 'saga' AND object_id = ? AND action = 'saga-skip' AND SUBSTRING_INDEX(after_state, ' ', 1) = ?
        """;

    private final JdbcSession session;
    private final PayloadCipher cipher;
    private final DiscrepancyWriter discrepancies;
    private final SagaSnapshot saga;
    private final SagaLogEntry request;

    LateStepResult(
            JdbcSession session, PayloadCipher cipher, long row, String requestId, DiscrepancyWriter discrepancies)
            throws SQLException {
        this.cipher = cipher;
        this.session = session;
        this.discrepancies = discrepancies;
        this.saga = SagaRows.snapshot(session, cipher, row);
        this.request = Objects.requireNonNull(saga.entries().get(requestId));
    }

    /** @return false if the request was known to be done, so nothing was stored */
    boolean store(String response) throws SQLException {
        if (session.prepare(IS_REPEAT, saga.id().value(), request.requestId()).exists()) {
            return false;
        }
        if (wasDoneByHand(request)) {
            report("saga.done-after-skip");
        } else if (request.status() == StepStatus.DONE || request.status() == StepStatus.COMPENSATED) {
            return false;
        } else if (session.update(SagaAdminSql.RESOLVE, PARTICIPANT.name(), RESOLUTION, request.requestId()) == 1) {
            complete(response, Sentence.EMPTY);
            resume();
        } else if (request.direction() == Direction.FORWARD
                && (saga.status() != SagaStatus.RUNNING || request.status() == StepStatus.FAILED)) {
            storeGivenUp(response);
        } else {
            complete(response, Sentence.EMPTY);
        }
        return true;
    }

    private boolean wasDoneByHand(SagaLogEntry entry) throws SQLException {
        return (entry.status() == StepStatus.COMPENSATION_FAILED && saga.status() == SagaStatus.COMPENSATED)
                || session.prepare(WAS_SKIPPED, saga.id().value(), entry.requestId())
                        .exists();
    }

    /**
     * Handles a step that the saga has given up: reports it if no compensation undoes it, or an operator skipped that.
     */
    private void storeGivenUp(String response) throws SQLException {
        Optional<SagaLogEntry> compensation = saga.entry(Direction.COMPENSATION, request.seq());
        if (compensation.isPresent()) {
            if (wasDoneByHand(compensation.get())) {
                report("saga.done-after-skip");
            }
        } else if (!request.mayHaveRun()
                || step().flatMap(step -> step.operations().compensation()).isEmpty()) {
            report("saga.done-after-rollback");
        }
        if (!request.status().isSettled()) {
            // The error still explains the rollback.
            complete(response, request.error());
        }
    }

    private void complete(String response, Sentence error) throws SQLException {
        StepStatus status = request.direction() == Direction.FORWARD ? StepStatus.DONE : StepStatus.COMPENSATED;
        SagaRequests.updateExisting(
                session,
                cipher,
                List.of(new Transition.Write(
                        Optional.of(request), request.settled(status, response, error), stepName())));
    }

    /**
     * Resumes the saga if no dead letter is left. That also takes the lease from a node that is compensating earlier
     * steps, since it would end the saga as failed.
     */
    private void resume() throws SQLException {
        SagaStatus next = saga.status();
        if (!session.prepare(SagaAdminSql.OPEN_LETTERS_OF, saga.id().value()).exists()) {
            next = next == SagaStatus.COMPENSATION_FAILED ? SagaStatus.COMPENSATING : next;
            if (session.update(
                            SagaAdminSql.RESUME,
                            next.code(),
                            saga.lease().row(),
                            saga.status().code())
                    != 1) {
                throw new IllegalStateException("saga " + saga.id() + " changed under its lock");
            }
        }
        AuditSql.write(
                session,
                PARTICIPANT,
                new AuditSql.Entry(
                        "saga-result",
                        "saga",
                        saga.id().value(),
                        saga.status().name(),
                        request.requestId() + " " + next,
                        RESOLUTION));
    }

    /** A step and its compensation share one discrepancy. */
    private void report(String key) throws SQLException {
        discrepancies
                .opener()
                .open(
                        session,
                        DiscrepancyFinding.of(
                                        DiscrepancyKind.LATE_RESULT.code(),
                                        saga.type(),
                                        saga.id() + " " + stepName(),
                                        "saga",
                                        Sentence.of(key, request.requestId(), stepName()))
                                .aboutOrder(saga.bizId()));
    }

    private Optional<Step> step() throws SQLException {
        return SagaDefinitionStore.of(session, new NewSaga.Kind(saga.type(), saga.version()))
                .map(definition -> definition.step(request.seq()));
    }

    private String stepName() throws SQLException {
        return step().map(Step::name).orElse("s" + request.seq());
    }
}
