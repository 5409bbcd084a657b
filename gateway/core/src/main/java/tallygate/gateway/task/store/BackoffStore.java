package tallygate.gateway.task.store;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.gateway.audit.Actor;

/**
 * The tasks of a route that wait for a retry. A retry that is made early does not count against the schedule, so
 * sending tasks to a receiver that is still down cannot exhaust them.
 */
public interface BackoffStore {
    /**
     * The least wait after an attempt that an unchanged shop's script may still be working on. A script that first
     * checks whether the order is paid would book a second call too. Only an operator shortens it.
     */
    Duration SCRIPT_WAIT = Duration.ofMinutes(2);

    /**
     * A period in which a route had only failures, between two successes by the database's clock.
     *
     * @param after the last success before it, or the epoch
     */
    record Outage(String route, Instant after, Instant until) {}

    /**
     * The live money that a route has not delivered yet, in one currency and in minor units.
     *
     * @param incomingMinor payments, and refunds or chargebacks that were reversed
     * @param outgoingMinor refunds, chargebacks and reversed payments
     */
    record Amount(String currency, long incomingMinor, long outgoingMinor) {
        public Amount plus(long deltaMinor) {
            return new Amount(
                    currency, incomingMinor + Math.max(0, deltaMinor), outgoingMinor + Math.max(0, -deltaMinor));
        }
    }

    /** @param isCapped more tasks wait than were added up */
    record Waiting(List<Amount> amounts, boolean isCapped) {
        public Waiting {
            amounts = List.copyOf(amounts);
        }
    }

    /**
     * Makes the tasks that wait for a retry or for the circuit breaker due now, and has open breakers probe at once.
     * Audited.
     *
     * @return how many
     */
    int retryNow(String route, Actor actor, String reason);

    /** When a delivery last succeeded, if within the last few days. */
    Optional<Instant> lastSuccess(String route);

    /** An outage that has ended and left tasks in backoff. Isolated failures between successes are none. */
    Optional<Outage> endedOutage(String route);

    /**
     * Makes tasks that failed in the outage due now, unless the receiver asked for the delay with status 429.
     *
     * @return how many; 0 when none is left
     */
    int followUp(Outage outage, int limit);

    /** Adds up the route's pending and running tasks. */
    Waiting waiting(String route);

    /** Adds up those of them that have failed an attempt. */
    Retried retried(String route);

    /** Like {@link #waiting}, with the number of orders. */
    Retried pending(String route);

    /** @param orders those with a live delivery that is not held; a task without an order counts as one */
    record Retried(Waiting money, int orders, String newestOrder) {}
}
