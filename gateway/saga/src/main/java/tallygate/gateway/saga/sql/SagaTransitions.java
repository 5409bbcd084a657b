package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.SqlErrorClassifier;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.Transition.LeaseAction;
import tallygate.gateway.saga.store.TransitionResult;

/**
 * Writes the transitions of many sagas: first the sagas' rows, guarded by epoch and status, then their requests. Sagas
 * that make the same change share a statement. A saga that cannot begin, because another has its order's lock, is
 * released for a moment and gets LOCKED. A saga that completes or is compensated wakes the oldest that awaits its lock.
 */
final class SagaTransitions {
    private static final Duration LOCK_PAUSE = Duration.ofSeconds(2);

    /**
     * @param results in the order of the transitions
     * @param hasWokenOthers a saga that was queued behind one of these is due now
     */
    record Result(List<TransitionResult> results, boolean hasWokenOthers) {}

    /** The values that the sagas of one statement have in common. */
    private record Move(
            SagaStatus from,
            SagaStatus to,
            int step,
            int mark,
            Class<? extends LeaseAction> action,
            Duration lease,
            ErrorColumns why) {
        static Move of(Transition transition) {
            int mark = 0;
            for (Transition.Write write : transition.writes()) {
                mark = Math.max(mark, write.after().sequence());
            }
            return new Move(
                    transition.from(),
                    transition.to(),
                    transition.step(),
                    mark,
                    transition.leaseAction().getClass(),
                    transition.leaseAction() instanceof LeaseAction.Keep(Duration lease) ? lease : Duration.ZERO,
                    ErrorColumns.of(transition.details().why()));
        }

        /** A saga takes its order's lock when it begins. */
        boolean begins() {
            return from == SagaStatus.CREATED && to != SagaStatus.CREATED;
        }
    }

    private final JdbcSession session;
    private final PayloadCipher cipher;

    private SagaTransitions(JdbcSession session, PayloadCipher cipher) {
        this.cipher = cipher;
        this.session = session;
    }

    /** @throws GuardFailed if a saga's lease is lost, or one of its requests has changed */
    static Result write(JdbcSession session, PayloadCipher cipher, List<Transition> transitions) throws SQLException {
        return new SagaTransitions(session, cipher).write(transitions);
    }

    private Result write(List<Transition> transitions) throws SQLException {
        Set<Long> blocked = new HashSet<>(Batches.list(
                session, SagaSql.BLOCKED, rows(transitions, one -> Move.of(one).begins()), row -> row.getLong("id")));
        Map<Move, List<Transition>> moves = new LinkedHashMap<>();
        for (Transition transition : transitions) {
            if (!blocked.contains(transition.lease().row())) {
                moves.computeIfAbsent(Move.of(transition), _ -> new ArrayList<>())
                        .add(transition);
            }
        }
        List<Transition> made = new ArrayList<>();
        for (var move : moves.entrySet()) {
            if (tryMove(move.getKey(), move.getValue())) {
                made.addAll(move.getValue());
            } else {
                blocked.add(move.getValue().getFirst().lease().row());
            }
        }
        // In the order in which the timeline shows them: the results, what follows from them, and the next sends.
        List<Transition.Write> writes =
                made.stream().flatMap(one -> one.writes().stream()).toList();
        SagaRequests.updateExisting(session, cipher, writes);
        for (Transition transition : made) {
            writeDetails(transition);
        }
        SagaRequests.insertNew(session, cipher, writes);
        UndoneSagas.watch(session, rows(made, one -> one.to().isRolledBack()));
        List<TransitionResult> results = new ArrayList<>();
        for (Transition transition : transitions) {
            results.add(
                    blocked.contains(transition.lease().row()) ? waitForLock(transition) : TransitionResult.APPLIED);
        }
        return new Result(results, wakeNext(rows(made, one -> one.to().isFinal())));
    }

    private static List<Long> rows(List<Transition> transitions, Predicate<Transition> wanted) {
        return transitions.stream().filter(wanted).map(one -> one.lease().row()).toList();
    }

    /** @return false if the only saga cannot begin, because another has just taken its lock */
    private boolean tryMove(Move move, List<Transition> transitions) throws SQLException {
        List<Transition> padded = Batches.parts(transitions).getFirst();
        Params params = session.prepare(
                SagaSql.TRANSITION.exactly(padded.size()),
                move.action() == LeaseAction.Keep.class,
                move.lease().minus(LeaseAction.Keep.SLACK),
                move.lease(),
                move.action() == LeaseAction.Release.class);
        for (Transition transition : padded) {
            params.addAll(transition.lease().row(), pause(transition.leaseAction()));
        }
        params.addAll(
                move.to().code(),
                move.step(),
                move.mark(),
                move.action() == LeaseAction.Hold.class,
                move.action() != LeaseAction.Keep.class,
                move.to().isFinal(),
                move.begins(),
                move.to().isEnded(),
                move.why().textOrNull(),
                move.why().sentence(),
                move.from().code());
        for (Transition transition : padded) {
            params.add(transition.lease().row()).add(transition.lease().epoch());
        }
        try {
            if (params.update() == transitions.size()) {
                return true;
            }
        } catch (SQLException e) {
            if (!SqlErrorClassifier.isDuplicateKey(e)) {
                throw e;
            }
            if (transitions.size() == 1) {
                return false;
            }
        }
        throw new GuardFailed(TransitionResult.LOST);
    }

    private static Duration pause(LeaseAction action) {
        return switch (action) {
            case LeaseAction.Keep(Duration lease) -> lease;
            case LeaseAction.Release(Duration pause) -> pause.isNegative() ? Duration.ZERO : pause;
            case LeaseAction.Hold _, LeaseAction.End _ -> Duration.ZERO;
        };
    }

    private TransitionResult waitForLock(Transition transition) throws SQLException {
        int changed = session.update(
                SagaSql.WAIT_FOR_LOCK,
                LOCK_PAUSE,
                transition.lease().row(),
                transition.lease().epoch());
        return changed == 1 ? TransitionResult.LOCKED : TransitionResult.LOST;
    }

    private void writeDetails(Transition transition) throws SQLException {
        long row = transition.lease().row();
        Transition.Details details = transition.details();
        if (details.isAbandoned()) {
            session.update(SagaSql.OPEN_REVIEW, row);
        }
        for (Transition.DeadLetter letter : details.deadLetters()) {
            var error = ErrorColumns.of(letter.error());
            session.update(
                    SagaSql.DEAD_LETTER,
                    letter.seq(),
                    letter.stepName(),
                    letter.requestId(),
                    letter.tries(),
                    error.text(),
                    error.sentence(),
                    row);
        }
        for (Transition.Note note : details.notes()) {
            note(session, row, note);
        }
        if (!details.why().isEmpty()) {
            String kind = transition.leaseAction() instanceof LeaseAction.Hold ? "held" : "turn";
            note(session, row, new Transition.Note("", kind, 0, "", details.why(), Duration.ZERO));
        }
    }

    static void note(JdbcSession session, long row, Transition.Note note) throws SQLException {
        var detail = ErrorColumns.of(note.detail());
        session.update(
                SagaSql.NOTE,
                note.kind(),
                note.number(),
                note.outcome(),
                detail.text(),
                detail.sentence(),
                note.took().toMillis(),
                note.requestId(),
                row);
    }

    /** Makes the oldest saga due that waits for the lock of each of these. */
    private boolean wakeNext(List<Long> ended) throws SQLException {
        List<Long> next = Batches.list(session, SagaSql.NEXT_IN_QUEUE, ended, row -> row.getLong("id"));
        Batches.updateAll(session, SagaSql.WAKE_QUEUED, next);
        return !next.isEmpty();
    }
}
