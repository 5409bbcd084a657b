package tallygate.gateway.node;

/**
 * One node's load on one route, as of its last heartbeat.
 *
 * @param running handler calls that run
 * @param waiting leased tasks that wait for a worker of the node
 * @param limit current adaptive concurrency limit; 0 while the breaker is open
 * @param isTripped the breaker is open or half-open
 */
public record LaneReading(String route, int running, int waiting, int limit, boolean isTripped) {
    /** What the node's circuit breaker lets through. */
    public enum Breaker {
        CLOSED,
        OPEN,
        TRIALS
    }

    public Breaker breaker() {
        return !isTripped ? Breaker.CLOSED : limit == 0 ? Breaker.OPEN : Breaker.TRIALS;
    }
}
