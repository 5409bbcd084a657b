package tallygate.gateway.saga.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.SagaId;
import tallygate.gateway.saga.SagaSimPlan;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaWorld;
import tallygate.gateway.saga.Sagas;
import tallygate.gateway.saga.SimSagaStore;
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.gateway.saga.store.NewSaga;
import tallygate.gateway.saga.store.SagaStore;

/** A simulated node that claims and executes sagas without threads. */
public final class SimSagaNode {
    private static final long TIMEOUT = Duration.ofMillis(500).toNanos();

    private final SagaWorld world;
    private final int number;
    private final long incarnation;
    private final Set<NewSaga.Kind> kinds;
    private final List<Runnable> delayed = new ArrayList<>();
    private final SimSagaStore store;
    private boolean isDead;
    private boolean isPaused;
    private long behindNanos;

    public SimSagaNode(SagaWorld world, int number, long incarnation) {
        this.world = world;
        this.number = number;
        this.incarnation = incarnation;
        this.kinds = Set.of(new NewSaga.Kind(world.plan().definition().name(), 1));
        this.store = new SimSagaStore(world, this);
    }

    public int number() {
        return number;
    }

    public void begin() {
        act(world.random().nextLong(Duration.ofMillis(100).toNanos()), this::round);
    }

    public void die() {
        isDead = true;
    }

    /** Pauses the process. With {@code isStalled}, its monotonic clock stops too. */
    public void pause(long nanos, boolean isStalled) {
        if (isPaused) {
            return;
        }
        isPaused = true;
        world.after(nanos, () -> {
            isPaused = false;
            behindNanos += isStalled ? nanos : 0;
            List<Runnable> waiting = List.copyOf(delayed);
            delayed.clear();
            waiting.forEach(action -> act(0, action));
        });
    }

    /** Done later, unless the node is dead by then; later still when it is paused. */
    private void act(long nanos, Runnable action) {
        world.after(nanos, () -> {
            if (isDead) {
                return;
            }
            if (isPaused) {
                delayed.add(action);
                return;
            }
            action.run();
        });
    }

    private long nanos() {
        return world.now() - behindNanos;
    }

    private void round() {
        long before = nanos();
        try {
            for (SagaSnapshot saga : store.claim(kinds, 4, incarnation, SagaWorld.LEASE)) {
                if (saga.crashes() > 0) {
                    world.sometimes("taken-over");
                }
                SagaExecutionState executionState = new SagaExecutionState(
                        world.plan().definition(), saga, SagaWorld.LEASE, Sagas.CRASHES_MAX, _ -> false);
                drive(new SagaExecution(executionState, store, new Sender(), this::nanos, before, SagaWorld.LEASE));
            }
        } catch (StoreException e) {
            world.sometimes("claim-failed");
        }
        if (!isDead && !world.isSettled()) {
            act(Duration.ofMillis(100).toNanos(), this::round);
        }
    }

    private void drive(SagaExecution execution) {
        if (isDead) {
            return;
        }
        switch (execution.proceed()) {
            case AWAIT, FINISHED -> {}
            case RETRY -> act(Duration.ofMillis(100).toNanos(), () -> drive(execution));
        }
        world.trace(
                execution.saga().id().value(),
                execution.saga().status().code(),
                execution.saga().sequence());
    }

    private final class Sender implements SagaExecution.Sender {
        @Override
        public void send(PlannedCall call, SagaExecution execution) {
            SimSagaNode.this.send(call, execution);
        }

        @Override
        public Optional<Duration> reserve(List<PlannedCall> calls, boolean mayWait) {
            if (!mayWait || calls.isEmpty() || !world.strikes(SagaSimPlan.Fault.NO_ROOM)) {
                return Optional.empty();
            }
            world.sometimes("postponed");
            return Optional.of(Duration.ofMillis(200));
        }
    }

    private void send(PlannedCall call, SagaExecution execution) {
        if (isDead) {
            return;
        }
        world.trace(
                call.entry().requestId(), call.kind().ordinal(), call.entry().attempts());
        if (world.strikes(SagaSimPlan.Fault.REFUSED)) {
            world.sometimes("refused");
            reply(call, execution, new Reply.Later(Sentence.verbatim("no connection"), Duration.ZERO), wire());
            return;
        }
        if (call.kind() == PlannedCall.Kind.SEND
                && call.entry().direction() == Direction.COMPENSATION
                && call.entry().attempts() == 1) {
            world.undoes(execution.saga().id(), call.step().stage());
        }
        boolean byMessage = world.plan().byMessage() && call.kind() == PlannedCall.Kind.SEND;
        Waiting waiting = new Waiting(call, execution);
        if (byMessage) {
            reply(call, execution, published(), wire());
        } else {
            act(TIMEOUT, () -> waiting.answer(new Reply.Unknown(Sentence.verbatim("timed out"))));
        }
        SagaId saga = execution.saga().id();
        transmit(() -> world.participants()
                .take(
                        saga,
                        call,
                        answer -> transmit(() -> {
                            if (byMessage) {
                                deliver(call, answer);
                            } else {
                                act(0, () -> waiting.answer(answer));
                            }
                        })));
    }

    private Reply published() {
        return world.strikes(SagaSimPlan.Fault.LOST)
                ? new Reply.Unknown(Sentence.verbatim("not confirmed"))
                : new Reply.Accepted("", Duration.ofNanos(TIMEOUT));
    }

    /** Any listening node consumes a result; the broker keeps it until then. */
    private void deliver(PlannedCall call, Reply answer) {
        if (!(answer instanceof Reply.Done || answer instanceof Reply.Failed)) {
            return;
        }
        try {
            store.fail();
            SagaStore.DeliveryResult delivered =
                    world.store().deliver(call.entry().requestId(), call.entry().sequence(), answer);
            world.sometimes("result-" + delivered.getClass().getSimpleName());
        } catch (StoreException e) {
            world.after(wire(), () -> deliver(call, answer));
        }
    }

    private final class Waiting {
        private final PlannedCall call;
        private final SagaExecution execution;
        private boolean isAnswered;

        Waiting(PlannedCall call, SagaExecution execution) {
            this.call = call;
            this.execution = execution;
        }

        void answer(Reply reply) {
            if (!isAnswered) {
                isAnswered = true;
                reply(call, execution, reply, 0);
            }
        }
    }

    private void reply(PlannedCall call, SagaExecution execution, Reply reply, long nanos) {
        act(nanos, () -> {
            execution.onReply(call, reply, Duration.ZERO);
            drive(execution);
        });
    }

    private long wire() {
        return world.random().nextLong(Duration.ofMillis(20).toNanos());
    }

    /** Sends over a network that drops, duplicates and delays messages. */
    private void transmit(Runnable arrival) {
        if (world.strikes(SagaSimPlan.Fault.LOST)) {
            world.sometimes("lost");
            return;
        }
        int copies = world.strikes(SagaSimPlan.Fault.TWICE) ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            boolean isLate = world.strikes(SagaSimPlan.Fault.LATE);
            world.after(isLate ? world.random().nextLong(Duration.ofSeconds(20).toNanos()) : wire(), arrival);
        }
    }
}
