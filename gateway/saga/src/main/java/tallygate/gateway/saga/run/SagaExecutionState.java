package tallygate.gateway.saga.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import tallygate.callback.Sentence;
import tallygate.callback.saga.QueuedStep;
import tallygate.callback.saga.Reply;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.plan.Plan;
import tallygate.gateway.saga.plan.PlannedCall;
import tallygate.gateway.saga.plan.ReplyClassifier;
import tallygate.gateway.saga.plan.SagaPlanner;
import tallygate.gateway.saga.plan.SendDelay;
import tallygate.gateway.saga.store.Transition;
import tallygate.gateway.text.ErrorText;

/**
 * The in-memory state of an executing saga: its calls in flight, and the replies that are not stored yet. {@link #plan}
 * adds those replies to the planner's next transition, so one commit writes both. Recovery after a crash does not
 * depend on this state.
 */
public final class SagaExecutionState {
    private final SagaDefinition definition;
    private final Duration lease;
    private final int crashesMax;
    private final Predicate<Step> reportsProgress;
    private final Map<String, PlannedCall> inFlight = new HashMap<>();
    /** Changes that are not yet committed. */
    private final Map<String, Transition.Write> unwritten = new LinkedHashMap<>();

    private final List<Transition.Note> notes = new ArrayList<>();
    private SagaSnapshot saga;

    /** What has been taken off the saga's age. */
    private Duration paused = Duration.ZERO;

    private Function<SagaSnapshot, Duration> pausedTime = _ -> Duration.ZERO;

    public SagaExecutionState(
            SagaDefinition definition,
            SagaSnapshot saga,
            Duration lease,
            int crashesMax,
            Predicate<Step> reportsProgress) {
        this.reportsProgress = reportsProgress;
        this.definition = definition;
        this.saga = saga;
        this.lease = lease;
        this.crashesMax = crashesMax;
    }

    /** Keeps pauses, such as a paused route's, out of the time limit. They are read only once the saga seems late. */
    SagaExecutionState withPauses(Function<SagaSnapshot, Duration> source) {
        pausedTime = source;
        return this;
    }

    SagaSnapshot saga() {
        return saga;
    }

    boolean awaitsReplies() {
        return !inFlight.isEmpty();
    }

    /** @param elapsed monotonic time since the previous call */
    public Plan plan(Duration elapsed) {
        SagaSnapshot now = saga.advancedBy(elapsed);
        if (definition.isLate(now)) {
            Duration total = pausedTime.apply(now);
            now = now.withAge(now.age().plus(paused).minus(total));
            paused = total;
        }
        saga = now;
        Plan next = SagaPlanner.next(definition, saga, inFlight.keySet(), lease, crashesMax);
        Map<String, Transition.Write> writes = new LinkedHashMap<>(unwritten);
        for (Transition.Write write : next.transition().writes()) {
            writes.merge(write.after().requestId(), write, Transition.Write::then);
        }
        Transition decided = next.transition();
        var details = new Transition.Details(
                decided.details().deadLetters(),
                notes,
                decided.details().why(),
                decided.details().isAbandoned());
        var merged = new Transition(
                decided.lease(),
                decided.from(),
                decided.to(),
                decided.step(),
                List.copyOf(writes.values()),
                details,
                decided.leaseAction());
        return new Plan(merged, next.after(), next.calls());
    }

    /** Records that the plan is committed and its calls are in flight. */
    public void committed(Plan plan) {
        saga = plan.after();
        unwritten.clear();
        notes.clear();
        plan.calls().forEach(call -> inFlight.put(call.entry().requestId(), call));
    }

    /** Replaces the state with the stored one and discards uncommitted changes. In-flight calls remain. */
    void refresh(SagaSnapshot current) {
        saga = current;
        paused = Duration.ZERO;
        unwritten.clear();
        notes.clear();
    }

    /** Records a reply, to be written with the next plan. */
    public void onReply(PlannedCall call, Reply reply, Duration took) {
        String request = call.entry().requestId();
        inFlight.remove(request);
        SagaLogEntry before = Optional.ofNullable(saga.entries().get(request)).orElse(call.entry());
        if (before.status().isSettled()) {
            return;
        }
        var current = new PlannedCall(call.kind(), call.step(), before);
        SagaLogEntry after = reply instanceof Reply.Accepted(String url, Duration wait)
                        && call.kind() == PlannedCall.Kind.SEND
                        && reportsProgress.test(call.step())
                ? ReplyClassifier.stillRunning(current, url, wait, definition.workingTime(saga), definition.timeLimit())
                : ReplyClassifier.after(current, reply, definition.workingTime(saga), definition.timeLimit());
        // Note a wait only when its error changes: a postponed send or a polled queue would fill the saga's timeline.
        boolean isWait = (reply instanceof Reply.Later later && SendDelay.is(later))
                || (call.kind() == PlannedCall.Kind.ASK && QueuedStep.isQueue(before.statusUrl()));
        if (!isWait || !ErrorText.of(after.error()).equals(ErrorText.of(before.error()))) {
            note(call, reply, took);
        }
        var write = new Transition.Write(Optional.of(before), after, call.step().name());
        unwritten.merge(request, write, Transition.Write::then);
        saga = saga.with(after);
    }

    private void note(PlannedCall call, Reply reply, Duration took) {
        boolean isFirstAttemptSuccess = reply instanceof Reply.Done
                && call.kind() == PlannedCall.Kind.SEND
                && call.entry().attempts() == 1;
        if (isFirstAttemptSuccess || call.step().awaitsPayment()) {
            return;
        }
        Sentence detail = switch (reply) {
            case Reply.Done _, Reply.NotSeen _ -> Sentence.EMPTY;
            case Reply.Failed failed -> failed.why();
            case Reply.Later later -> later.why();
            case Reply.Unknown unknown -> unknown.why();
            case Reply.Accepted accepted -> Sentence.verbatim(accepted.statusUrl());
        };
        int number = call.kind() == PlannedCall.Kind.SEND
                ? call.entry().attempts()
                : call.entry().queries() + 1;
        notes.add(new Transition.Note(
                call.entry().requestId(),
                call.kind() == PlannedCall.Kind.SEND ? "call" : "ask",
                number,
                outcome(reply),
                detail,
                took));
    }

    /** The reply's kind as one word, for notes and metrics. */
    static String outcome(Reply reply) {
        return switch (reply) {
            case Reply.Done _ -> "done";
            case Reply.Failed _ -> "failed";
            case Reply.Later _ -> "later";
            case Reply.Unknown _ -> "unknown";
            case Reply.Accepted _ -> "accepted";
            case Reply.NotSeen _ -> "not-seen";
        };
    }
}
