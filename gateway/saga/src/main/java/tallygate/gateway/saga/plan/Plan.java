package tallygate.gateway.saga.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tallygate.gateway.saga.SagaLogEntry;
import tallygate.gateway.saga.SagaSnapshot;
import tallygate.gateway.saga.StepStatus;
import tallygate.gateway.saga.store.Transition;

/**
 * What {@link SagaPlanner} has decided for one saga: a transition to commit, and the participant calls after it. A
 * <em>send</em> is a call that runs or compensates a step, unlike one that asks for the status of an earlier request.
 * The transition records each send as {@code SENT} in the request's {@link SagaLogEntry} before the call is made.
 *
 * @param after the saga as it is once the transition is committed
 * @param calls must not be sent before the commit
 */
public record Plan(Transition transition, SagaSnapshot after, List<PlannedCall> calls) {
    /** True if there is nothing to write or send. */
    public boolean isEmpty() {
        return transition.from() == transition.to()
                && transition.writes().isEmpty()
                && transition.details().deadLetters().isEmpty()
                && calls.isEmpty()
                && transition.leaseAction() instanceof Transition.LeaseAction.Keep;
    }

    /**
     * True if the stored saga shows that this plan was committed, and that its sends still await their replies. A node
     * asks this after it has lost its connection during the commit, to learn whether it may make the calls.
     */
    public boolean hasSendsIn(SagaSnapshot stored) {
        List<SagaLogEntry> sends = sends();
        return !sends.isEmpty()
                && stored.status() == transition.to()
                && sends.stream().allMatch(send -> isRecorded(send, stored));
    }

    /** The counters tell this send from an earlier or later one of the same request. */
    private static boolean isRecorded(SagaLogEntry send, SagaSnapshot stored) {
        return stored.entry(send.direction(), send.seq())
                .filter(entry -> entry.status() == StepStatus.SENT
                        && entry.sequence() == send.sequence()
                        && entry.attempts() == send.attempts())
                .isPresent();
    }

    /**
     * Returns the same transition without its calls, for when this node has no room for more calls to a participant. It
     * releases the saga's lease, and the calls are planned again after the delay. No send is recorded, so the wait uses
     * no attempt and leaves nothing to compensate. Other changes, such as replies that have arrived, are still written.
     *
     * @param planned the saga from which this plan was made, with the replies that are not written yet
     */
    public Plan postponed(SagaSnapshot planned, Duration delay) {
        List<SagaLogEntry> sends = sends();
        List<Transition.Write> writes = new ArrayList<>();
        Map<String, SagaLogEntry> entries = new HashMap<>(after.entries());
        for (Transition.Write write : transition.writes()) {
            if (!sends.contains(write.after())) {
                entries.put(write.after().requestId(), write.after());
                addIfChanged(writes, write, write.after());
                continue;
            }
            // The send is taken out. A request that was never sent has no entry, and any other keeps its last reply.
            SagaLogEntry beforeSend = planned.entries().get(write.after().requestId());
            if (beforeSend == null) {
                entries.remove(write.after().requestId());
            } else {
                entries.put(beforeSend.requestId(), beforeSend);
                addIfChanged(writes, write, beforeSend);
            }
        }
        var released = new Transition(
                transition.lease(),
                transition.from(),
                transition.to(),
                transition.step(),
                writes,
                transition.details(),
                new Transition.LeaseAction.Release(delay));
        return new Plan(released, after.withEntries(List.copyOf(entries.values())), List.of());
    }

    private static void addIfChanged(List<Transition.Write> writes, Transition.Write write, SagaLogEntry entry) {
        if (!write.before().equals(Optional.of(entry))) {
            writes.add(new Transition.Write(write.before(), entry, write.stepName()));
        }
    }

    private List<SagaLogEntry> sends() {
        return calls.stream()
                .filter(call -> call.kind() == PlannedCall.Kind.SEND)
                .map(PlannedCall::entry)
                .toList();
    }
}
