package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadCipher.Ciphertext;
import tallygate.gateway.jdbc.Batches;
import tallygate.gateway.jdbc.ErrorColumns;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.MultiRowSql;
import tallygate.gateway.jdbc.Params;
import tallygate.gateway.jdbc.SqlErrorClassifier;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.TransitionResult;

/**
 * Writes rows of {@code saga_log}, one for each request that runs or compensates a saga step. Each write is guarded by
 * the row's expected state; on a mismatch the saga is reread and planned again. The caller has locked the sagas.
 */
final class SagaRequests {
    /** The columns by which a request's state is recognised. */
    private record State(StepStatus status, int attempts, int misses, int queries) {
        static State of(SagaLogEntry entry) {
            return new State(entry.status(), entry.attempts(), entry.misses(), entry.queries());
        }

        void bind(Params params) throws SQLException {
            params.add(status.code()).add(attempts).add(misses).add(queries);
        }
    }

    /** The values that the requests of one statement have in common. */
    private record Change(
            State before, State after, int uncounted, int mark, String statusUrl, Sentence error, int key) {}

    private record Changed(SagaLogEntry entry, byte[] response) {}

    private SagaRequests() {}

    /**
     * Writes those of the requests that exist.
     *
     * @throws GuardFailed if one is not in its expected state
     */
    static void updateExisting(JdbcSession session, PayloadCipher cipher, List<Transition.Write> writes)
            throws SQLException {
        Map<Change, List<Changed>> changes = new LinkedHashMap<>();
        for (Transition.Write write : writes) {
            if (write.before().isPresent()) {
                SagaLogEntry after = write.after();
                Ciphertext response = SagaContent.response(cipher, after.requestId(), after.response());
                var change = new Change(
                        State.of(write.before().get()),
                        State.of(after),
                        after.uncountedSends(),
                        after.sequence(),
                        after.statusUrl(),
                        after.error(),
                        response.key());
                changes.computeIfAbsent(change, _ -> new ArrayList<>()).add(new Changed(after, response.bytes()));
            }
        }
        for (var change : changes.entrySet()) {
            List<Changed> entries = change.getValue();
            for (int from = 0; from < entries.size(); from += MultiRowSql.MAX) {
                update(
                        session,
                        change.getKey(),
                        entries.subList(from, Math.min(entries.size(), from + MultiRowSql.MAX)));
            }
        }
    }

    private static void update(JdbcSession session, Change change, List<Changed> entries) throws SQLException {
        List<SagaLogEntry> padded =
                Batches.parts(entries).getFirst().stream().map(Changed::entry).toList();
        Params params = session.prepare(SagaSql.UPDATE_ENTRIES.exactly(padded.size()));
        change.after().bind(params);
        var error = ErrorColumns.of(change.error());
        params.addAll(
                change.uncounted(), change.mark(), change.statusUrl(), error.text(), error.sentence(), change.key());
        for (SagaLogEntry entry : padded) {
            params.addAll(entry.requestId(), due(entry));
        }
        for (int i = 0; i < padded.size(); i++) {
            // The first match counts, so the padding need not repeat a response.
            params.add(padded.get(i).requestId())
                    .addBlob(i < entries.size() ? entries.get(i).response() : new byte[0]);
        }
        change.before().bind(params);
        for (SagaLogEntry entry : padded) {
            params.add(entry.requestId());
        }
        if (params.update() != entries.size()) {
            throw new GuardFailed(TransitionResult.STALE);
        }
    }

    /**
     * Writes those of the requests that are new.
     *
     * @throws GuardFailed if one exists already
     */
    static void insertNew(JdbcSession session, PayloadCipher cipher, List<Transition.Write> writes)
            throws SQLException {
        List<Transition.Write> added =
                writes.stream().filter(write -> write.before().isEmpty()).toList();
        try {
            Batches.update(session, SagaSql.INSERT_ENTRIES, added, (params, write) -> {
                SagaLogEntry entry = write.after();
                State.of(entry).bind(params);
                var error = ErrorColumns.of(entry.error());
                Ciphertext response = SagaContent.response(cipher, entry.requestId(), entry.response());
                params.addAll(
                        entry.sequence(),
                        due(entry),
                        entry.statusUrl(),
                        response.bytes(),
                        response.key(),
                        error.text(),
                        error.sentence(),
                        entry.requestId(),
                        SagaId.ofRequest(entry.requestId()).value(),
                        entry.seq(),
                        write.stepName());
            });
        } catch (SQLException e) {
            if (SqlErrorClassifier.isDuplicateKey(e)) {
                throw new GuardFailed(TransitionResult.STALE);
            }
            throw e;
        }
    }

    private static Duration due(SagaLogEntry entry) {
        return entry.due().isNegative() ? Duration.ZERO : entry.due();
    }
}
