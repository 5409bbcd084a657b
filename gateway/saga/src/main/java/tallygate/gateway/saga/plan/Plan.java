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
     * Settles a commit whose outcome is unknown. True means that it has committed: the plan has sends, and the stored
     * saga has the planned status and each send as <em>open</em>, that is, still {@code SENT} with the planned
     * counters.
     *
     * <p>{@code seq} is the step's position in the definition, and {@code sequence} the send's position among all sends
     * of the saga. Example: if step 1 is sent once and then step 2 twice, the last send has seq 2 and sequence 3.
     */
    public boolean hasSendsIn(SagaSnapshot stored) {
        List<SagaLogEntry> sends = sends();
        return !sends.isEmpty()
                && stored.status() == transition.to()
                && sends.stream()
                        .allMatch(send -> stored.entry(send.direction(), send.seq())
                                .filter(entry -> entry.status() == StepStatus.SENT
                                        && entry.sequence() == send.sequence()
                                        && entry.attempts() == send.attempts())
                                .isPresent());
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
            String request = write.after().requestId();
            // A request that was to be sent keeps the entry that it had before this plan, or none (null) if it is new.
            SagaLogEntry kept =
                    sends.contains(write.after()) ? planned.entries().get(request) : write.after();
            entries.compute(request, (_, _) -> kept);
            if (kept != null && !write.before().equals(Optional.of(kept))) {
                writes.add(new Transition.Write(write.before(), kept, write.stepName()));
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

    private List<SagaLogEntry> sends() {
        return calls.stream()
                .filter(call -> call.kind() == PlannedCall.Kind.SEND)
                .map(PlannedCall::entry)
                .toList();
    }
}
