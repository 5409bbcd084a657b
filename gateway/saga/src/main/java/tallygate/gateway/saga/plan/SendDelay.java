package tallygate.gateway.saga.plan;

import java.time.Duration;
import java.util.stream.Stream;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.callback.saga.Reply;

/**
 * Why the gateway itself puts off a send. The participant was not called, so no attempt is used.
 */
public enum SendDelay {
    BEING_BOOKED(Sentence.of("saga-error.being-booked").causedBy(Cause.BEING_BOOKED), 1),
    UNCHECKED(Sentence.of("saga-error.payment-unchecked").causedBy(Cause.PAYMENT_UNCHECKED), 1),
    /** Nothing wakes a saga when a refund succeeds or fails. */
    REFUND_PENDING(Sentence.of("saga-error.refund-pending").causedBy(Cause.REFUND_PENDING), 15),
    ROUTE_PAUSED(Sentence.of("saga-error.route-paused").causedBy(Cause.ROUTE_PAUSED), 10);

    @SuppressWarnings("ImmutableEnumChecker")
    private final Sentence error;

    private final Duration recheck;

    SendDelay(Sentence error, int recheckSeconds) {
        this.error = error;
        this.recheck = Duration.ofSeconds(recheckSeconds);
    }

    public Reply reply() {
        return new Reply.Later(error, recheck);
    }

    public static boolean is(Reply.Later reply) {
        return Stream.of(values()).anyMatch(delay -> reply.why().is(delay.error.cause()));
    }
}
