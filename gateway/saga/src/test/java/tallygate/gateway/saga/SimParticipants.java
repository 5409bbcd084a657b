package tallygate.gateway.saga;

import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.plan.PlannedCall;

/** The simulated participants: a ledger and a guard mark per step. */
public final class SimParticipants {
    /** Safeguards that mutation tests remove, to prove that the simulation detects their absence. */
    enum Guard {
        /** A forward that was done is not done again. */
        FORWARD_ONCE,
        /** A compensation that was done is not done again. */
        UNDO_ONCE,
        /** What was not done is not undone. */
        EMPTY,
        /** What was undone is not done any more. */
        HANGING,
        /** What was refused stays refused. */
        REFUSAL_KEPT
    }

    private enum Mark {
        NONE,
        DONE,
        REFUSED,
        COMPENSATED
    }

    /** What one step of one saga has done to the participant's books. */
    static final class Ledger {
        private Mark mark = Mark.NONE;
        private int applied;
        private int undone;
        private int lastSeen;

        int net() {
            return applied - undone;
        }

        int applied() {
            return applied;
        }
    }

    private final SagaWorld world;
    private final SplittableRandom random;
    private final Map<String, Ledger> ledgers = new HashMap<>();
    private final Set<Guard> removed = EnumSet.noneOf(Guard.class);

    SimParticipants(SagaWorld world, SplittableRandom random) {
        this.world = world;
        this.random = random;
    }

    void without(Guard guard) {
        removed.add(guard);
    }

    private boolean has(Guard guard) {
        return !removed.contains(guard);
    }

    Ledger ledger(SagaId saga, int seq) {
        return ledgers.computeIfAbsent(saga.request(Direction.FORWARD, seq), _ -> new Ledger());
    }

    /** A request arrives; its answer goes out some time later, unless the participant dies over it. */
    public void take(SagaId saga, PlannedCall call, Consumer<Reply> answer) {
        Ledger ledger = ledger(saga, call.entry().seq());
        if (call.kind() == PlannedCall.Kind.ASK) {
            Reply status = status(ledger, call.entry().direction());
            world.after(work(), () -> answer.accept(status));
            return;
        }
        if (call.entry().sequence() < ledger.lastSeen) {
            world.sometimes("out-of-order");
        }
        ledger.lastSeen = Math.max(ledger.lastSeen, call.entry().sequence());
        // Slow work: the effect comes when it is done, which may be after the orchestrator has given up.
        world.after(work(), () -> {
            Reply reply = call.entry().direction() == Direction.FORWARD ? forward(ledger) : undo(saga, call, ledger);
            world.trace(call.entry().requestId(), ledger.applied, ledger.undone);
            world.require(
                    ledger.net() == 0 || ledger.net() == 1,
                    "the books of {} stand at {}",
                    call.entry().requestId(),
                    ledger.net());
            answer.accept(reply);
        });
    }

    private Reply forward(Ledger ledger) {
        if (ledger.mark == Mark.DONE && has(Guard.FORWARD_ONCE)) {
            world.sometimes("done-before");
            return new Reply.Done("{}");
        }
        if (ledger.mark == Mark.COMPENSATED && has(Guard.HANGING)) {
            world.sometimes("hanging-refused");
            return new Reply.Failed(Sentence.verbatim("undone before"), "");
        }
        if (ledger.mark == Mark.REFUSED && has(Guard.REFUSAL_KEPT)) {
            return new Reply.Failed(Sentence.verbatim("refused before"), "");
        }
        if (random.nextDouble() < world.plan().refuses()) {
            ledger.mark = Mark.REFUSED;
            return new Reply.Failed(Sentence.verbatim("sold out"), "");
        }
        if (random.nextDouble() < world.plan().refuses() / 2 && world.isChaos()) {
            return new Reply.Unknown(Sentence.verbatim("HTTP 500"));
        }
        ledger.applied++;
        ledger.mark = Mark.DONE;
        return new Reply.Done("{}");
    }

    private Reply undo(SagaId saga, PlannedCall call, Ledger ledger) {
        boolean neverWorks =
                world.plan().canUndoFail() && (saga.hashCode() + call.entry().seq()) % 5 == 0;
        if (neverWorks) {
            return new Reply.Unknown(Sentence.verbatim("HTTP 500"));
        }
        if (ledger.mark == Mark.COMPENSATED && has(Guard.UNDO_ONCE)) {
            return new Reply.Done("{}");
        }
        if (ledger.mark != Mark.DONE && ledger.mark != Mark.COMPENSATED && has(Guard.EMPTY)) {
            world.sometimes("empty-compensation");
            ledger.mark = Mark.COMPENSATED;
            return new Reply.Done("{}");
        }
        ledger.undone++;
        ledger.mark = Mark.COMPENSATED;
        return new Reply.Done("{}");
    }

    private Reply status(Ledger ledger, Direction direction) {
        return switch (ledger.mark) {
            case NONE -> new Reply.NotSeen();
            case DONE -> direction == Direction.FORWARD ? new Reply.Done("{}") : new Reply.NotSeen();
            case REFUSED ->
                direction == Direction.FORWARD
                        ? new Reply.Failed(Sentence.verbatim("refused"), "")
                        : new Reply.NotSeen();
            case COMPENSATED ->
                direction == Direction.FORWARD
                        ? new Reply.Failed(Sentence.verbatim("undone"), "")
                        : new Reply.Done("{}");
        };
    }

    private long work() {
        boolean isSlow = world.strikes(SagaSimPlan.Fault.LATE);
        return random.nextLong(Duration.ofMillis(isSlow ? 5_000 : 20).toNanos());
    }
}
