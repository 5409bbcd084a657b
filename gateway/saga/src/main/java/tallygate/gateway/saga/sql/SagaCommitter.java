package tallygate.gateway.saga.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.TransitionResult;
import tallygate.gateway.task.Lease;

/**
 * Group-commits the starts and transitions of a node's sagas. Thread-safe.
 *
 * <p>A failed batch is rolled back, and no saga gets the result of another:
 *
 * <ul>
 *   <li>After a failed guard or a refused row, the batch is halved until the write at fault is alone.
 *   <li>After a lock wait, each write gets a transaction of its own, so that only one keeps waiting.
 *   <li>After an outage or an unknown commit, every caller gets that error, and resolves it for its own saga. Their
 *       next writes go alone, since the server keeps the locks of a silent connection for a while.
 * </ul>
 */
final class SagaCommitter {
    private static final int CONTENDED_MAX = 10_000;

    /** So that a whole batch of locked sagas cannot take every connection of the pool. */
    private static final int CONTENDED_CONNECTIONS = 2;

    private static final Duration CONTENDED_WAIT = Duration.ofSeconds(1);

    private final Semaphore contendedConnections = new Semaphore(CONTENDED_CONNECTIONS, true);
    private final Transactor transactor;
    private final PayloadCipher cipher;
    private final Executor threads;
    private final Batcher<Write> batches;

    /** The writes, by {@link Write#key}, whose rows may be locked. Their next one must not hold up a batch. */
    private final Set<Object> contended = ConcurrentHashMap.newKeySet();

    private volatile Runnable onDue = () -> {};

    private sealed interface Write {
        Object key();

        long bytes();

        CompletableFuture<?> result();
    }

    private record StartWrite(SagaStarts.Start start, CompletableFuture<StartResult> result) implements Write {
        @Override
        public Object key() {
            return start.saga().id();
        }

        @Override
        public long bytes() {
            return start.saga().payload().length;
        }
    }

    private record TransitionWrite(Transition transition, CompletableFuture<TransitionResult> result) implements Write {
        @Override
        public Object key() {
            return transition.lease().row();
        }

        @Override
        public long bytes() {
            long characters = 0;
            for (Transition.Write write : transition.writes()) {
                characters += write.after().response().length();
            }
            return 3 * characters;
        }
    }

    private record Written(List<StartResult> starts, SagaTransitions.Result transitions) {}

    /** @param threads runs the writer, and the writes that go alone */
    SagaCommitter(Transactor transactor, PayloadCipher cipher, Executor threads) {
        this.cipher = cipher;
        this.transactor = transactor;
        this.threads = threads;
        this.batches = new Batcher<>(threads, Write::bytes, this::commit);
    }

    void onDue(Runnable listener) {
        onDue = listener;
    }

    CompletableFuture<StartResult> start(NewSaga saga, Optional<Lease> task) {
        var write = new StartWrite(new SagaStarts.Start(saga, task), new CompletableFuture<>());
        add(write);
        return write.result();
    }

    CompletableFuture<TransitionResult> apply(Transition transition) {
        var write = new TransitionWrite(transition, new CompletableFuture<>());
        add(write);
        return write.result();
    }

    private void add(Write write) {
        if (contended.remove(write.key())) {
            threads.execute(() -> commitContended(write));
        } else {
            batches.add(write);
        }
    }

    private void commitAlone(Write write) {
        threads.execute(() -> commit(List.of(write)));
    }

    private void commitContended(Write write) {
        try {
            if (contendedConnections.tryAcquire(CONTENDED_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    commit(List.of(write));
                } finally {
                    contendedConnections.release();
                }
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        failed(
                List.of(write),
                new StoreException(
                        StoreException.Kind.TRANSIENT,
                        Sentence.of("outcome.of-host", "write sagas", Sentence.of("outcome.database.lock-wait"))
                                .causedBy(Cause.UNREACHABLE)));
    }

    /** Never throws. */
    private void commit(List<Write> batch) {
        List<StartWrite> starts = only(StartWrite.class, batch);
        List<TransitionWrite> transitions = only(TransitionWrite.class, batch);
        Written written;
        try {
            written = transactor.transaction("write sagas", session -> write(session, starts, transitions));
        } catch (RuntimeException | Error e) {
            failed(batch, e);
            return;
        }
        for (int i = 0; i < starts.size(); i++) {
            starts.get(i).result().complete(written.starts().get(i));
        }
        for (int i = 0; i < transitions.size(); i++) {
            transitions.get(i).result().complete(written.transitions().results().get(i));
        }
        if (written.transitions().hasWokenOthers()) {
            onDue.run();
        }
    }

    private static <T> List<T> only(Class<T> kind, List<Write> batch) {
        return batch.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Transitions go first, since a saga that ends may free the order of one that starts. */
    private Written write(JdbcSession session, List<StartWrite> starts, List<TransitionWrite> transitions)
            throws SQLException {
        SagaTransitions.Result moved = SagaTransitions.write(
                session,
                cipher,
                transitions.stream().map(TransitionWrite::transition).toList());
        return new Written(
                SagaStarts.write(
                        session, cipher, starts.stream().map(StartWrite::start).toList()),
                moved);
    }

    private void failed(List<Write> batch, Throwable error) {
        StoreException.Kind kind = error instanceof StoreException store ? store.kind() : StoreException.Kind.REFUSED;
        if (batch.size() == 1) {
            failedAlone(batch.getFirst(), error, kind);
            return;
        }
        switch (kind) {
            case REFUSED -> {
                commit(batch.subList(0, batch.size() / 2));
                commit(batch.subList(batch.size() / 2, batch.size()));
            }
            case TRANSIENT -> batch.forEach(this::commitAlone);
            case UNAVAILABLE, UNKNOWN -> batch.forEach(write -> failedAlone(write, error, kind));
        }
    }

    private void failedAlone(Write write, Throwable error, StoreException.Kind kind) {
        if (error instanceof GuardFailed guard) {
            switch (write) {
                case StartWrite start -> start.result().complete(new StartResult.Expired());
                case TransitionWrite transition -> transition.result().complete(guard.result);
            }
            return;
        }
        if (kind != StoreException.Kind.REFUSED) {
            if (contended.size() >= CONTENDED_MAX) {
                contended.clear();
            }
            contended.add(write.key());
        }
        write.result().completeExceptionally(error);
    }
}
