package tallygate.gateway.saga.plan;

import java.time.Duration;
import java.util.stream.Stream;
import tallygate.callback.saga.Reply;

/**
 * Why the gateway itself puts off a send. The participant was not called, so no attempt is used. The texts are stored
 * and compared, so they never change; a new cause stores a code.
 */
public enum SendDelay {
    BEING_BOOKED("a refund or dispute is being booked", 1),
    UNCHECKED("its payment could not be checked", 1),
    /** Nothing wakes a saga when a refund succeeds or fails. */
    REFUND_PENDING("a pending refund would return all the money", 15),
    ROUTE_PAUSED("a route that feeds it is paused", 10);

    private final String error;
    private final Duration recheck;

    SendDelay(String error, int recheckSeconds) {
        this.error = error;
        this.recheck = Duration.ofSeconds(recheckSeconds);
    }

    /** As the request stores it. */
    public String error() {
        return error;
    }

    public Reply reply() {
        return new Reply.Later(error, recheck);
    }

    public static boolean is(Reply.Later reply) {
        return Stream.of(values()).anyMatch(delay -> delay.error.equals(reply.error()));
    }
}
