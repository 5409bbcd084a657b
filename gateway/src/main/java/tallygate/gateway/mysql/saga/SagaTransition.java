package tallygate.gateway.mysql.saga;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tallygate.gateway.mysql.jdbc.JdbcSession;
import tallygate.gateway.mysql.jdbc.Params;
import tallygate.gateway.mysql.jdbc.Row;
import tallygate.gateway.mysql.jdbc.SqlErrorClassifier;
import tallygate.gateway.mysql.jdbc.TextColumns;
import tallygate.gateway.mysql.jdbc.Transactor;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Transition;
import tallygate.gateway.saga.TransitionResult;

/**
 * Writes a saga transition: first the saga's row, guarded by epoch and status, then each request, guarded by its
 * expected state.
 */
final class SagaTransition {
    private static final Duration LOCK_PAUSE = Duration.ofSeconds(2);

    private final JdbcSession session;
    private final Transition transition;

    private SagaTransition(JdbcSession session, Transition transition) {
        this.session = session;
        this.transition = transition;
    }

    static TransitionResult apply(Transactor transactor, Transition transition) {
        try {
            return transactor.transaction(
                    "saga transition", session -> new SagaTransition(session, transition).write());
        } catch (NothingWritten e) {
            return e.why;
        }
    }

    /** Rolls back what was written so far. */
    private static final class NothingWritten extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final TransitionResult why;

        NothingWritten(TransitionResult why) {
            super("nothing written", null, false, false);
            this.why = why;
        }
    }

    private TransitionResult write() throws SQLException {
        boolean begins = transition.from() == SagaStatus.CREATED && transition.to() != SagaStatus.CREATED;
        if (begins && !tryLock()) {
            return waitForLock();
        }
        int moved = updateSaga();
        if (moved > 1) {
            throw new IllegalStateException(moved + " rows share the saga row " + row());
        }
        if (moved == 0) {
            throw new NothingWritten(TransitionResult.LOST);
        }
        for (Transition.Write write : transition.writes()) {
            write(write);
        }
        writeDetails();
        if (transition.to().isRolledBack()) {
            UndoneSagas.watch(session, row());
        }
        if (transition.to().isFinal()) {
            wakeNext();
        }
        return TransitionResult.APPLIED;
    }

    private long row() {
        return transition.lease().row();
    }

    /** @return false if another saga holds the lock or is ahead in the queue */
    private boolean tryLock() throws SQLException {
        byte[] key;
        try (Row saga = session.prepare(SagaSql.LOCK_KEY, row()).rows()) {
            // Under lock: refuse, the insert has taken the lock.
            key = saga.next() && !saga.getBoolean("is_held") ? saga.getBytes("lock_key") : null;
        }
        if (key == null) {
            return true;
        }
        try (Row rows = session.prepare(SagaSql.OLDEST_OF_LOCK, key, row()).rows()) {
            // The holder has priority, then the oldest waiter. Younger waiters do not block.
            if (rows.next() && rows.getLong("id") < row()) {
                return false;
            }
        }
        try {
            session.update(SagaSql.TAKE_LOCK, row(), transition.lease().epoch());
            return true;
        } catch (SQLException e) {
            if (SqlErrorClassifier.isDuplicateKey(e)) {
                return false;
            }
            throw e;
        }
    }

    private byte @Nullable [] lockKey() throws SQLException {
        try (Row rows = session.prepare(SagaSql.LOCK_KEY, row()).rows()) {
            return rows.next() ? rows.getBytes("lock_key") : null;
        }
    }

    private TransitionResult waitForLock() throws SQLException {
        int changed = session.update(
                SagaSql.WAIT_FOR_LOCK, LOCK_PAUSE, row(), transition.lease().epoch());
        return changed == 1 ? TransitionResult.LOCKED : TransitionResult.LOST;
    }

    private int updateSaga() throws SQLException {
        int mark = transition.writes().stream()
                .mapToInt(write -> write.after().sequence())
                .max()
                .orElse(0);
        boolean isReleased = transition.leaseAction() instanceof Transition.LeaseAction.Release;
        boolean isKept = transition.leaseAction() instanceof Transition.LeaseAction.Keep;
        boolean isHeld = transition.leaseAction() instanceof Transition.LeaseAction.Hold;
        return session.update(
                SagaSql.TRANSITION,
                isReleased,
                pause(),
                transition.to().code(),
                transition.step(),
                mark,
                isHeld,
                isKept ? 0 : 1,
                transition.to().isFinal(),
                transition.to().isEnded(),
                transition.details().why().isEmpty()
                        ? null
                        : TextColumns.error(transition.details().why()),
                row(),
                transition.lease().epoch(),
                transition.from().code());
    }

    private Duration pause() {
        return switch (transition.leaseAction()) {
            case Transition.LeaseAction.Keep(Duration lease) -> lease;
            case Transition.LeaseAction.Release(Duration pause) -> pause.isNegative() ? Duration.ZERO : pause;
            case Transition.LeaseAction.Hold _, Transition.LeaseAction.End _ -> Duration.ZERO;
        };
    }

    private void write(Transition.Write write) throws SQLException {
        if (write.before().isEmpty()) {
            insert(write);
            return;
        }
        SagaLogEntry before = write.before().get();
        Params params = session.prepare(SagaSql.UPDATE_ENTRY);
        values(params, write.after());
        int changed = params.addAll(
                        before.requestId(),
                        before.status().code(),
                        before.attempts(),
                        before.misses(),
                        before.queries())
                .update();
        if (changed == 0) {
            throw new NothingWritten(TransitionResult.STALE);
        }
    }

    private void insert(Transition.Write write) throws SQLException {
        Params params = session.prepare(SagaSql.INSERT_ENTRY);
        values(params, write.after());
        try {
            params.addAll(write.after().requestId(), write.after().seq(), write.stepName(), row())
                    .update();
        } catch (SQLException e) {
            if (SqlErrorClassifier.isDuplicateKey(e)) {
                throw new NothingWritten(TransitionResult.STALE);
            }
            throw e;
        }
    }

    private static void values(Params params, SagaLogEntry entry) throws SQLException {
        Duration due = entry.due().isNegative() ? Duration.ZERO : entry.due();
        params.addAll(
                entry.status().code(),
                entry.attempts(),
                entry.misses(),
                entry.queries(),
                entry.sequence(),
                due,
                entry.statusUrl(),
                entry.response().getBytes(StandardCharsets.UTF_8),
                TextColumns.error(entry.error()));
    }

    private void writeDetails() throws SQLException {
        if (transition.details().isAbandoned()) {
            session.update(SagaSql.OPEN_REVIEW, row());
        }
        for (Transition.DeadLetter letter : transition.details().deadLetters()) {
            session.update(
                    SagaSql.DEAD_LETTER,
                    letter.seq(),
                    letter.stepName(),
                    letter.requestId(),
                    letter.tries(),
                    TextColumns.error(letter.error()),
                    row());
        }
        for (Transition.Note note : transition.details().notes()) {
            note(session, row(), note);
        }
        if (!transition.details().why().isEmpty()) {
            String kind = transition.leaseAction() instanceof Transition.LeaseAction.Hold ? "held" : "turn";
            note(
                    session,
                    row(),
                    new Transition.Note("", kind, 0, "", transition.details().why(), Duration.ZERO));
        }
    }

    static void note(JdbcSession session, long row, Transition.Note note) throws SQLException {
        session.update(
                SagaSql.NOTE,
                note.kind(),
                note.number(),
                note.outcome(),
                TextColumns.truncate(note.detail(), 1000),
                note.took().toMillis(),
                note.requestId(),
                row);
    }

    private void wakeNext() throws SQLException {
        byte[] key = lockKey();
        if (key != null) {
            session.update(SagaSql.WAKE_NEXT, key);
        }
    }
}
