package tallygate.gateway.task.routing;

import java.time.Duration;
import java.time.Instant;
import tallygate.callback.Cause;
import tallygate.callback.PaymentEvent;
import tallygate.callback.Sentence;

/** Decides whether a new task waits for an operator, however its event arrived. */
public final class HoldRules {
    /** Allows for provider clock skew and for dedup keys being deleted daily. */
    private static final Duration MEMORY_MARGIN = Duration.ofDays(1);

    /** The code with which a provider holds an event that it cannot read. */
    private static final String UNREADABLE = "unreadable";

    private HoldRules() {}

    /**
     * @param memory how long event ids are remembered
     * @return why the task is held; empty if it may run
     */
    public static Sentence reason(EventRouting.Routed task, Instant now, Duration memory) {
        PaymentEvent event = task.event();
        if (OpeningFacts.isOpeningFact(event.eventId())) {
            return Sentence.EMPTY;
        }
        if (!event.hold().isEmpty()) {
            return event.hold().equals(UNREADABLE)
                    ? Sentence.of("outcome.unreadable")
                    : Sentence.verbatim(event.hold());
        }
        Instant oldest = now.minus(memory).plus(MEMORY_MARGIN);
        return event.occurredAt().filter(oldest::isAfter).isPresent()
                ? Sentence.of("outcome.too-old").causedBy(Cause.TOO_OLD)
                : task.hold();
    }
}
