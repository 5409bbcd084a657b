package tallygate.gateway.task.routing;

import java.time.Duration;
import java.time.Instant;
import tallygate.callback.PaymentEvent;
import tallygate.gateway.task.ErrorCause;

/** Decides whether a new task waits for an operator, however its event arrived. */
public final class HoldRules {
    /** Allows for provider clock skew and for dedup keys being deleted daily. */
    private static final Duration MEMORY_MARGIN = Duration.ofDays(1);

    private HoldRules() {}

    /**
     * @param memory how long event ids are remembered
     * @return why the task is held; empty if it may run
     */
    public static String reason(EventRouting.Routed task, Instant now, Duration memory) {
        PaymentEvent event = task.event();
        if (OpeningFacts.isOpeningFact(event.eventId())) {
            return "";
        }
        if (!event.hold().isEmpty()) {
            return event.hold();
        }
        Instant oldest = now.minus(memory).plus(MEMORY_MARGIN);
        return event.occurredAt().filter(oldest::isAfter).isPresent() ? ErrorCause.TOO_OLD.text() : task.hold();
    }
}
