package tallygate.gateway.saga.run;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tallygate.callback.saga.Reply;
import tallygate.gateway.runtime.StoreException;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.plan.Plan;
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.gateway.saga.store.SagaTransitionStore;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.saga.store.TransitionResult;

/**
 * Executes one saga while its lease is valid. It repeats: plan the next transition, commit it, send its calls, and
 * await their replies. After a commit with an unknown outcome, it rereads the saga and sends the calls only if they
 * were recorded. Not thread-safe, and owns no thread: the caller calls {@link #proceed} again after each reply.
 */
final class SagaExecution {
    private static final Logger log = LoggerFactory.getLogger(SagaExecution.class);
    private static final int ROUNDS_MAX = 8;

    private final SagaExecutionState executionState;
    private final SagaTransitionStore store;
    private final Sender sender;
    private final LongSupplier nanos;
    private long plannedNanos;
    private long heldUntilNanos;
    private boolean mustReread;
    private boolean isRefused;
    private boolean isFinished;

    /** The last plan whose commit is unknown. None of its calls has been sent. */
    private Optional<Attempt> inDoubt = Optional.empty();

    private record Attempt(Plan plan, long beforeNanos) {}

    /** Sends a call asynchronously and passes its reply to {@link #onReply}. */
    @FunctionalInterface
    interface Sender {
        void send(PlannedCall call, SagaExecution execution);

        /**
         * Called before the calls are committed.
         *
         * @param mayWait false while other calls are in flight, which keep the saga here anyway
         * @return how long to release the saga instead; empty if the calls may be made
         */
        default Optional<Duration> reserve(List<PlannedCall> calls, boolean mayWait) {
            return Optional.empty();
        }
    }

    /** What the caller must do next. */
    enum Next {
        /** Wait for the next reply. */
        AWAIT,
        /** The transition could not be written: proceed again shortly. */
        RETRY,
        /** Nothing: the saga has ended, was released or was taken over. */
        FINISHED
    }

    /** @param heldSince monotonic time from before the lease was requested */
    SagaExecution(
            SagaExecutionState executionState,
            SagaTransitionStore store,
            Sender sender,
            LongSupplier nanos,
            long heldSince,
            Duration lease) {
        this.executionState = executionState;
        this.store = store;
        this.sender = sender;
        this.nanos = nanos;
        this.plannedNanos = nanos.getAsLong();
        this.heldUntilNanos = heldSince + lease.toNanos();
    }

    SagaSnapshot saga() {
        return executionState.saga();
    }

    /** Drops replies after the execution has ended: an asynchronous result came first, or another node has the saga. */
    void onReply(PlannedCall call, Reply reply, Duration took) {
        if (!isFinished) {
            executionState.onReply(call, reply, took);
        }
    }

    Next proceed() {
        Next next = isFinished ? Next.FINISHED : advance();
        isFinished = next == Next.FINISHED;
        return next;
    }

    private Next advance() {
        try {
            for (int round = 0; round < ROUNDS_MAX; round++) {
                Optional<Next> next = planAndCommit();
                if (next.isPresent()) {
                    return next.get();
                }
            }
            return Next.RETRY;
        } catch (StoreException e) {
            // After an unknown commit, only the rows show whether it was applied.
            mustReread |= e.kind() == StoreException.Kind.UNKNOWN;
            log.warn(
                    "saga={} kind={} transition not written; retrying while the lease is valid",
                    executionState.saga().id(),
                    e.kind());
            isRefused = e.kind() == StoreException.Kind.REFUSED;
            return isLeaseExpired() ? giveBack() : Next.RETRY;
        }
    }

    /**
     * Gives up the lease, so that its expiry does not count as a crash when the database was only slow. If the database
     * refused the transition, the expiry does count, so that repeated refusals suspend the saga for an operator.
     */
    private Next giveBack() {
        try {
            if (!isRefused) {
                store.giveBack(executionState.saga().lease());
            }
            return Next.FINISHED;
        } catch (StoreException _) {
            return Next.RETRY;
        }
    }

    private boolean isLeaseExpired() {
        return nanos.getAsLong() - heldUntilNanos >= 0;
    }

    /** @return empty to plan again */
    private Optional<Next> planAndCommit() {
        if (isLeaseExpired()) {
            log.info(
                    "saga={} lease may have expired; stopping execution",
                    executionState.saga().id());
            return Optional.of(giveBack());
        }
        if (mustReread) {
            Optional<SagaSnapshot> current = store.reread(executionState.saga().lease());
            if (current.isEmpty() || current.get().status().isEnded()) {
                return Optional.of(Next.FINISHED);
            }
            executionState.refresh(current.get());
            plannedNanos = nanos.getAsLong();
            mustReread = false;
            Optional<Attempt> stored = inDoubt.filter(attempt -> attempt.plan().hasSendsIn(current.get()));
            if (stored.isPresent()) {
                Plan plan = stored.get().plan();
                return sendCalls(
                        new Plan(plan.transition(), current.get(), plan.calls()),
                        stored.get().beforeNanos());
            }
        }
        long now = nanos.getAsLong();
        Plan plan = executionState.plan(Duration.ofNanos(now - plannedNanos));
        plannedNanos = now;
        if (plan.isEmpty()) {
            return Optional.of(Next.AWAIT);
        }
        Optional<Duration> delay = sender.reserve(plan.calls(), !executionState.awaitsReplies());
        if (delay.isPresent()) {
            plan = plan.postponed(executionState.saga(), delay.get());
        }
        return switch (apply(plan, now)) {
            case APPLIED -> sendCalls(plan, now);
            case STALE -> {
                mustReread = true;
                yield Optional.empty();
            }
            case LOCKED -> Optional.of(Next.FINISHED);
            case LOST -> {
                log.info(
                        "saga={} was taken over by another node",
                        executionState.saga().id());
                yield Optional.of(giveBack());
            }
        };
    }

    private TransitionResult apply(Plan plan, long beforeNanos) {
        try {
            TransitionResult result = store.apply(plan.transition());
            // A slow commit may have ended after the last read, and changed the status that this one expects.
            return result == TransitionResult.LOST && inDoubt.isPresent() ? TransitionResult.STALE : result;
        } catch (StoreException e) {
            if (e.kind() == StoreException.Kind.UNKNOWN) {
                inDoubt = Optional.of(new Attempt(plan, beforeNanos));
            }
            throw e;
        }
    }

    private Optional<Next> sendCalls(Plan plan, long beforeNanos) {
        inDoubt = Optional.empty();
        executionState.committed(plan);
        if (!(plan.transition().leaseAction() instanceof Transition.LeaseAction.Keep(Duration lease))) {
            return Optional.of(Next.FINISHED);
        }
        heldUntilNanos =
                beforeNanos + lease.minus(Transition.LeaseAction.Keep.SLACK).toNanos();
        if (isLeaseExpired()) {
            return Optional.of(giveBack());
        }
        List<PlannedCall> calls = plan.calls();
        calls.forEach(call -> sender.send(call, this));
        return executionState.awaitsReplies() ? Optional.of(Next.AWAIT) : Optional.empty();
    }
}
