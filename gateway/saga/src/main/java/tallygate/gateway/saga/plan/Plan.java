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
 * What {@link SagaPlanner} has decided for one saga: a transition to commit, and the participant calls after it.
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

    /** Settles an unknown commit: true if the plan has sends and the stored saga has each as open, so it committed. */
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
     * The same transition without its calls, which are planned again after the delay. No send is recorded, so the wait
     * uses no attempt and leaves nothing to compensate.
     *
     * @param planned the saga from which this plan was made, with the replies that are not written yet
     */
    public Plan postponed(SagaSnapshot planned, Duration delay) {
        List<SagaLogEntry> sends = sends();
        List<Transition.Write> writes = new ArrayList<>();
        Map<String, SagaLogEntry> entries = new HashMap<>(after.entries());
        for (Transition.Write write : transition.writes()) {
            String request = write.after().requestId();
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
