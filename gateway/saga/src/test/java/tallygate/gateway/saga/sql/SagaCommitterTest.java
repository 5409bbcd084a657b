package tallygate.gateway.saga.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static tallygate.gateway.saga.store.TransitionResult.APPLIED;
import static tallygate.gateway.saga.store.TransitionResult.LOCKED;
import static tallygate.gateway.saga.store.TransitionResult.LOST;
import static tallygate.gateway.saga.store.TransitionResult.STALE;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tallygate.callback.Sentence;
import tallygate.gateway.database.LedgerStoreRig;
import tallygate.gateway.database.TestDatabases;
import tallygate.gateway.encryption.PayloadCipher;
import tallygate.gateway.encryption.PayloadKeys;
import tallygate.gateway.encryption.WrappingKeys;
import tallygate.gateway.jdbc.JdbcSession;
import tallygate.gateway.jdbc.SqlErrorClassifier;
import tallygate.gateway.jdbc.Transactor;
import tallygate.gateway.payment.store.ObservedBookings;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Sagas;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.StartResult;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.Transition.LeaseAction;
import tallygate.gateway.saga.store.TransitionResult;
import tallygate.gateway.task.Lease;

/** Batches on a real database. The writer runs only when the test says, so the test decides what shares a commit. */
@Tag("slow")
@Tag("mysql")
class SagaCommitterTest {
    private static final SagaDefinition WAITS = Sagas.of(SagaDefinition.Lock.WAIT, "stock");
    private static final SagaDefinition REFUSES = Sagas.of(SagaDefinition.Lock.REFUSE, "stock");

    private final LedgerStoreRig rig = new LedgerStoreRig(TestDatabases.embedded());
    private final RealSagas sagas = new RealSagas(rig);
    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final SagaCommitter committer = new SagaCommitter(
            new Observed(), new PayloadCipher(new PayloadKeys(WrappingKeys.NONE, new Observed())), threads::add);
    private Connection connection;
    private int statements;
    private int commits;
    private int crashAt = -1;
    private int wakeUps;

    /** Counts round trips. It fails before the chosen one, or after the last, which is the commit. */
    private final class Observed implements Transactor {
        @Override
        public <T> T run(String what, Mode mode, Work<T> work) {
            Connection watched = ObservedBookings.watch(Connection.class, connection, () -> {
                if (statements++ == crashAt) {
                    throw new StoreException(StoreException.Kind.UNAVAILABLE, "crash");
                }
            });
            try (var session = new JdbcSession(watched)) {
                try {
                    T result = Transactor.inside(session, what, mode, work);
                    commits++;
                    if (statements == crashAt) {
                        throw new StoreException(StoreException.Kind.UNKNOWN, "crash");
                    }
                    return result;
                } finally {
                    session.rollback();
                }
            } catch (SQLException e) {
                throw new StoreException(SqlErrorClassifier.kind(e, false), e.toString());
            }
        }
    }

    @BeforeEach
    void open() throws SQLException {
        connection = rig.database().connect();
        committer.onDue(() -> wakeUps++);
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        rig.close();
    }

    private <T> List<T> commit(List<CompletableFuture<T>> writes) {
        runWriter();
        return writes.stream().map(CompletableFuture::resultNow).toList();
    }

    private void runWriter() {
        while (!threads.isEmpty()) {
            threads.remove().run();
        }
    }

    private CompletableFuture<StartResult> start(String key, SagaDefinition definition, String order) {
        return committer.start(Sagas.saga(key, definition, order), Optional.empty());
    }

    private List<SagaSnapshot> started(String prefix, int count) {
        return commit(IntStream.range(0, count)
                        .mapToObj(i -> start(prefix + i, WAITS, prefix + i))
                        .toList())
                .stream()
                .map(result -> ((StartResult.Fresh) result).saga())
                .toList();
    }

    private static SagaLogEntry request(SagaSnapshot saga, StepStatus status, String response) {
        return new SagaLogEntry(
                saga.id().request(Direction.FORWARD, 1),
                1,
                Direction.FORWARD,
                status,
                1,
                0,
                0,
                0,
                1,
                Duration.ZERO,
                "",
                response,
                Sentence.EMPTY);
    }

    private static Transition move(
            SagaSnapshot saga, SagaStatus from, SagaStatus to, Transition.Write write, LeaseAction action) {
        return new Transition(
                saga.lease(),
                from,
                to,
                1,
                List.of(write),
                new Transition.Details(List.of(), List.of(), Sentence.EMPTY, false),
                action);
    }

    private CompletableFuture<TransitionResult> begin(SagaSnapshot saga) {
        return begin(saga, "stock");
    }

    private CompletableFuture<TransitionResult> begin(SagaSnapshot saga, String step) {
        var send = new Transition.Write(Optional.empty(), request(saga, StepStatus.SENT, ""), step);
        return committer.apply(
                move(saga, SagaStatus.CREATED, SagaStatus.RUNNING, send, new LeaseAction.Keep(Sagas.LEASE)));
    }

    /** Each saga stores a response of its own. */
    private CompletableFuture<TransitionResult> end(SagaSnapshot saga) {
        var done = new Transition.Write(
                Optional.of(request(saga, StepStatus.SENT, "")),
                request(saga, StepStatus.DONE, "\"订单 " + saga.bizId() + "\""),
                "stock");
        return committer.apply(move(saga, SagaStatus.RUNNING, SagaStatus.COMPLETED, done, new LeaseAction.End()));
    }

    private List<SagaSnapshot> running(String prefix, int count) {
        List<SagaSnapshot> all = started(prefix, count);
        assertThat(commit(all.stream().map(this::begin).toList())).containsOnly(APPLIED);
        return all;
    }

    private long completed(String prefix) {
        return rig.number("""
            SELECT COUNT(*) FROM saga_instance s JOIN saga_log l ON l.saga_id = s.saga_id
             WHERE s.status = 2 AND s.held_lock IS NULL AND l.response = CONCAT('"订单 ', s.biz_id, '"') AND s.biz_id LIKE '%s%%'
            """.formatted(prefix));
    }

    @Test
    void manySagasCostAsManyStatementsAsTwo() {
        commit(running("two", 2).stream().map(this::end).toList());
        int forTwo = statements;
        assertThat(forTwo).isEqualTo(11);

        assertThat(commit(running("many", 96).stream().map(this::end).toList())).containsOnly(APPLIED);

        assertThat(statements - forTwo).isEqualTo(forTwo);
        assertThat(commits).isEqualTo(6);
        assertThat(completed("many")).isEqualTo(96);
        assertThat(wakeUps).isZero();
    }

    @Test
    void aLostLeaseOrAChangedRequestAffectsNoOtherSaga() {
        List<SagaSnapshot> all = running("o", 7);
        rig.execute("UPDATE saga_instance SET lease_epoch = 2 WHERE biz_id = 'o1'");
        rig.execute(
                "UPDATE saga_log SET asks = 1 WHERE saga_id = '" + all.get(4).id() + "'");

        assertThat(commit(all.stream().map(this::end).toList()))
                .containsExactly(APPLIED, LOST, APPLIED, APPLIED, STALE, APPLIED, APPLIED);

        assertThat(completed("o")).isEqualTo(5);
        assertThat(rig.number("SELECT COUNT(*) FROM saga_instance WHERE status = 1"))
                .isEqualTo(2);
    }

    @Test
    void aRefusedRowFailsAlone() {
        List<SagaSnapshot> all = started("o", 3);
        var writes = List.of(begin(all.get(0)), begin(all.get(1), "x".repeat(65)), begin(all.get(2)));
        runWriter();

        assertThat(((StoreException) writes.get(1).exceptionNow()).kind()).isEqualTo(StoreException.Kind.REFUSED);
        assertThat(commit(List.of(writes.get(0), writes.get(2)))).containsOnly(APPLIED);
        assertThat(rig.number("SELECT COUNT(*) FROM saga_instance WHERE status = 1"))
                .isEqualTo(2);
    }

    @Test
    void aLockedSagaWaitsAloneFromThenOn() throws SQLException {
        List<SagaSnapshot> all = running("o", 4);
        try (Connection other = rig.database().connect();
                var statement = other.createStatement()) {
            other.setAutoCommit(false);
            statement.execute("SELECT id FROM saga_instance WHERE id = "
                    + all.getFirst().lease().row() + " FOR UPDATE");
            var locked = end(all.get(0));
            assertThat(commit(List.of(end(all.get(1))))).containsOnly(APPLIED);
            assertThat(((StoreException) locked.exceptionNow()).kind()).isEqualTo(StoreException.Kind.TRANSIENT);

            var others = List.of(end(all.get(2)), end(all.get(3)));
            var again = end(all.get(0));
            threads.remove().run();
            assertThat(others).allMatch(write -> write.resultNow() == APPLIED);
            other.rollback();
            assertThat(commit(List.of(again))).containsOnly(APPLIED);
        }
    }

    @Test
    void theSagasOfALostConnectionHoldUpNoLaterBatch() {
        List<SagaSnapshot> all = running("o", 4);
        crashAt = statements;
        all.subList(0, 2).forEach(this::end);
        runWriter();

        var others = List.of(end(all.get(2)), end(all.get(3)));
        var again = List.of(end(all.get(0)), end(all.get(1)));
        threads.remove().run();

        assertThat(others).allMatch(write -> write.resultNow() == APPLIED);
        assertThat(again).noneMatch(CompletableFuture::isDone);
        assertThat(commit(again)).containsOnly(APPLIED);
    }

    @Test
    void repeatedAndRefusedStartsLeaveTheOthersFresh() {
        started("known", 1);
        Lease task = sagas.leasedTask();
        Lease lost = sagas.leasedTask();
        NewSaga ofLostTask = Sagas.saga("lost", WAITS, "lost");

        List<StartResult> results = commit(List.of(
                start("known0", WAITS, "known0"),
                start("a", WAITS, "a"),
                start("a", WAITS, "a"),
                start("first", REFUSES, "b"),
                start("second", REFUSES, "b"),
                committer.start(Sagas.saga("task", WAITS, "c"), Optional.of(task)),
                committer.start(ofLostTask, Optional.of(new Lease(lost.id(), lost.epoch() - 1)))));

        assertThat(results)
                .extracting(result -> result.getClass().getSimpleName())
                .containsExactly("Known", "Fresh", "Known", "Fresh", "Busy", "Fresh", "Expired");
        assertThat(sagas.isTaskEnded(task)).isTrue();
        assertThat(sagas.isTaskEnded(lost)).isFalse();
        assertThat(rig.number("SELECT COUNT(*) FROM saga_instance")).isEqualTo(4);
    }

    @Test
    void aStaleRequestStartsNothingButStillFindsItsSaga() {
        started("known", 1);
        Function<NewSaga, CompletableFuture<StartResult>> stale = saga -> committer.start(
                new NewSaga(
                        saga.id(), saga.kind(), saga.bizId(), saga.lock(), saga.payload(), saga.holder(), () -> true),
                Optional.empty());

        List<StartResult> results = commit(List.of(
                stale.apply(Sagas.saga("known0", WAITS, "known0")),
                stale.apply(Sagas.saga("a", WAITS, "a")),
                start("b", WAITS, "b"),
                stale.apply(Sagas.saga("first", REFUSES, "c")),
                start("second", REFUSES, "c")));

        assertThat(results)
                .extracting(result -> result.getClass().getSimpleName())
                .containsExactly("Known", "Expired", "Fresh", "Expired", "Fresh");
        assertThat(rig.number("SELECT COUNT(*) FROM saga_instance")).isEqualTo(3);
    }

    @Test
    void sagasOfOneOrderBeginInTurnAndOnlyThenIsThePollerWoken() {
        List<SagaSnapshot> all =
                commit(List.of(start("1", WAITS, "o"), start("2", WAITS, "o"), start("3", WAITS, "p"))).stream()
                        .map(result -> ((StartResult.Fresh) result).saga())
                        .toList();

        assertThat(commit(all.reversed().stream().map(this::begin).toList())).containsExactly(APPLIED, LOCKED, APPLIED);
        commit(List.of(end(all.get(2))));
        assertThat(wakeUps).isZero();
        commit(List.of(end(all.get(0))));

        assertThat(wakeUps).isOne();
        assertThat(rig.number("SELECT id FROM saga_instance WHERE status = 0 AND next_retry_time <= UTC_TIMESTAMP(3)"))
                .isEqualTo(all.get(1).lease().row());
    }

    @Test
    void aCrashAtAnyStatementWritesAllOrNothingAndTellsEverySaga() {
        int crashes = 0;
        for (boolean hasCommitted = false; !hasCommitted; crashes++) {
            String prefix = "c" + crashes + "-";
            List<SagaSnapshot> ending = running(prefix + "e", 2);
            List<SagaSnapshot> beginning = started(prefix + "b", 2);
            Lease task = sagas.leasedTask();
            List<CompletableFuture<?>> writes = new ArrayList<>();
            ending.forEach(saga -> writes.add(end(saga)));
            beginning.forEach(saga -> writes.add(begin(saga)));
            writes.add(start(prefix + "n", WAITS, prefix + "n"));
            writes.add(committer.start(Sagas.saga(prefix + "t", WAITS, prefix + "t"), Optional.of(task)));

            crashAt = statements + crashes;
            runWriter();
            crashAt = -1;

            assertThat(writes)
                    .allMatch(write -> write.exceptionNow().getMessage().equals("crash"));
            hasCommitted = ((StoreException) writes.getFirst().exceptionNow()).kind() == StoreException.Kind.UNKNOWN;
            assertThat(completed(prefix)).isEqualTo(hasCommitted ? 2 : 0);
            assertThat(sagas.isTaskEnded(task)).isEqualTo(hasCommitted);
            for (SagaSnapshot saga : beginning) {
                SagaSnapshot stored = sagas.sagas().reread(saga.lease()).orElseThrow();
                assertThat(stored.status()).isEqualTo(hasCommitted ? SagaStatus.RUNNING : SagaStatus.CREATED);
                assertThat(stored.entries()).hasSize(hasCommitted ? 1 : 0);
            }
            assertThat(commit(List.of(start(prefix + "n", WAITS, prefix + "n"))).getFirst())
                    .isInstanceOf(hasCommitted ? StartResult.Known.class : StartResult.Fresh.class);
        }
        assertThat(crashes).isGreaterThan(9);
    }
}
