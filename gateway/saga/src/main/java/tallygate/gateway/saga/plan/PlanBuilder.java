package tallygate.gateway.saga.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tallygate.callback.Sentence;
import tallygate.gateway.saga.Direction;
import tallygate.gateway.saga.SagaDefinition;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.SagaStatus;
import tallygate.gateway.saga.Step;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.store.Transition;

/**
 * Collects the decisions of {@link SagaPlanner} for one saga into a {@link Plan}: a status, changed requests, calls to
 * make, and what becomes of the lease. A <i>request</i> runs one step or compensates it, and may be sent many times. A
 * <i>dead letter</i> hands a request that was given up to an operator.
 */
final class PlanBuilder {
    private static final int MAX_QUERIES = 20;

    private final SagaDefinition definition;
    private final Set<String> inFlight;
    private final SagaStatus from;
    private final Map<String, Transition.Write> writes = new LinkedHashMap<>();
    private final List<Transition.DeadLetter> deadLetters = new ArrayList<>();
    private final List<PlannedCall> calls = new ArrayList<>();
    private SagaSnapshot saga;
    private Sentence why = Sentence.EMPTY;
    private boolean isAnyInFlight;
    private boolean isAbandoned;
    private Optional<Duration> wait = Optional.empty();

    /** @param inFlight requests whose replies this node awaits */
    PlanBuilder(SagaDefinition definition, SagaSnapshot saga, Set<String> inFlight) {
        this.definition = definition;
        this.saga = saga;
        this.inFlight = Set.copyOf(inFlight);
        this.from = saga.status();
    }

    /** The state of a request, as the planner sees it. */
    private enum RequestState {
        SETTLED,
        /** In flight, about to be sent, or not yet due. */
        OPEN,
        /** No attempt is left, or the participant forbids another. */
        EXHAUSTED
    }

    SagaDefinition definition() {
        return definition;
    }

    SagaSnapshot saga() {
        return saga;
    }

    boolean isAnyForwardInFlight() {
        return inFlight.stream().anyMatch(request -> !request.contains(":c:"));
    }

    /** True until the transition out of CREATED is committed, which must precede any other. */
    boolean isBeginning() {
        return from == SagaStatus.CREATED;
    }

    void transitionTo(SagaStatus status, Sentence reason) {
        saga = saga.withStatus(status);
        why = reason;
    }

    /** Records that the saga rolls back although no participant refused it, so an operator must review it. */
    void markAbandoned() {
        isAbandoned = true;
    }

    /** True if the request is settled or has no attempts left. */
    boolean isFinished(Direction direction, Step step) {
        return saga.entry(direction, step.seq())
                .map(entry -> stateOf(entry, step) != RequestState.OPEN)
                .orElse(false);
    }

    boolean isExhausted(SagaLogEntry entry, Step step) {
        return stateOf(entry, step) == RequestState.EXHAUSTED;
    }

    private RequestState stateOf(SagaLogEntry entry, Step step) {
        if (entry.status().isSettled()) {
            return RequestState.SETTLED;
        }
        if (entry.awaitsOperator()) {
            return RequestState.EXHAUSTED;
        }
        boolean isOpen = inFlight.contains(entry.requestId())
                || !entry.isDue()
                || mayQuery(entry, step)
                || step.rules().delays(entry.direction()).allows(entry.spentAttempts());
        return isOpen ? RequestState.OPEN : RequestState.EXHAUSTED;
    }

    /** The status is queried once after each send, and again while the participant reports it as in progress. */
    private static boolean mayQuery(SagaLogEntry entry, Step step) {
        if (step.awaitsPayment()) {
            return true;
        }
        boolean isOffered =
                step.operations().status().isPresent() || !entry.statusUrl().isEmpty();
        return isOffered
                && entry.queries() < MAX_QUERIES
                && (entry.queries() == 0 || entry.status() == StepStatus.SENT);
    }

    /** Plans the next action for an unfinished request: send, query, retry or wait. */
    void advance(Direction direction, Step step) {
        Optional<SagaLogEntry> known = saga.entry(direction, step.seq());
        if (known.isEmpty()) {
            SagaLogEntry first =
                    SagaLogEntry.sent(saga.id(), direction, step.seq(), saga.sequence() + 1, Duration.ZERO);
            write(first, step);
            calls.add(new PlannedCall(PlannedCall.Kind.SEND, step, first));
            return;
        }
        SagaLogEntry entry = known.get();
        if (inFlight.contains(entry.requestId())) {
            isAnyInFlight = true;
        } else if (!entry.isDue()) {
            wait = wait.filter(other -> other.compareTo(entry.due()) <= 0).or(() -> Optional.of(entry.due()));
        } else if (mayQuery(entry, step)) {
            calls.add(new PlannedCall(PlannedCall.Kind.ASK, step, entry));
        } else {
            SagaLogEntry again = entry.sentAgain(saga.sequence() + 1, Duration.ZERO);
            write(again, step);
            calls.add(new PlannedCall(PlannedCall.Kind.SEND, step, again));
        }
    }

    void settle(SagaLogEntry entry, StepStatus status, Sentence reason, Step step) {
        write(entry.settled(status, entry.response(), reason), step);
    }

    void deadLetter(SagaLogEntry entry, Step step) {
        deadLetters.add(new Transition.DeadLetter(
                entry.requestId(), entry.seq(), step.name(), entry.attempts(), entry.error()));
    }

    private void write(SagaLogEntry after, Step step) {
        Optional<SagaLogEntry> before = Optional.ofNullable(saga.entries().get(after.requestId()));
        writes.merge(after.requestId(), new Transition.Write(before, after, step.name()), Transition.Write::then);
        saga = saga.with(after);
    }

    /** Keeps the lease while calls are in flight. Otherwise releases the saga until its next request is due. */
    Plan plan(Duration lease) {
        boolean isAwaited = isAnyInFlight || !calls.isEmpty();
        return plan(
                isAwaited
                        ? new Transition.LeaseAction.Keep(lease)
                        : new Transition.LeaseAction.Release(wait.orElse(Duration.ZERO)));
    }

    /** Writes what is known and keeps the lease until the outstanding replies arrive. */
    Plan awaitReplies(Duration lease) {
        return plan(new Transition.LeaseAction.Keep(lease));
    }

    /** Ends the saga. A status change made earlier in this plan is committed first, so that no state is skipped. */
    Plan end(SagaStatus status, Duration lease) {
        if (saga.status() != from) {
            return plan(new Transition.LeaseAction.Keep(lease));
        }
        saga = saga.withStatus(status);
        return plan(new Transition.LeaseAction.End());
    }

    /** Suspends the saga until an operator decides. */
    Plan hold(Sentence reason) {
        why = reason;
        return plan(new Transition.LeaseAction.Hold(reason));
    }

    private Plan plan(Transition.LeaseAction leaseAction) {
        int step = saga.entries().values().stream()
                .filter(entry -> entry.direction() == Direction.FORWARD)
                .mapToInt(SagaLogEntry::seq)
                .max()
                .orElse(0);
        var details = new Transition.Details(deadLetters, List.of(), why, isAbandoned);
        var transition = new Transition(
                saga.lease(), from, saga.status(), step, List.copyOf(writes.values()), details, leaseAction);
        return new Plan(transition, saga, List.copyOf(calls));
    }
}
