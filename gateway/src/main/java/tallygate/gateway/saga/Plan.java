package tallygate.gateway.saga;

import java.util.List;

/**
 * The next transition to commit and the calls that follow it.
 *
 * @param after the saga as it is once the transition is committed
 * @param calls must not be sent before the commit
 */
record Plan(Transition transition, SagaSnapshot after, List<PlannedCall> calls) {
    /** True if there is nothing to write or send. */
    boolean isEmpty() {
        return transition.from() == transition.to()
                && transition.writes().isEmpty()
                && transition.details().deadLetters().isEmpty()
                && calls.isEmpty()
                && transition.leaseAction() instanceof Transition.LeaseAction.Keep;
    }

    /** True if the plan has sends and the stored saga records each as open, which proves that it was committed. */
    boolean hasSendsIn(SagaSnapshot stored) {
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

    private List<SagaLogEntry> sends() {
        return calls.stream()
                .filter(call -> call.kind() == PlannedCall.Kind.SEND)
                .map(PlannedCall::entry)
                .toList();
    }
}
