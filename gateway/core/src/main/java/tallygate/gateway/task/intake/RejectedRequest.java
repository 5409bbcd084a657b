package tallygate.gateway.task.intake;

import java.time.Instant;

/**
 * A stored rejection.
 *
 * @param result the result of reverification; empty if there was none
 * @param isIntact whether the request still matches its stored digest
 */
public record RejectedRequest(long id, Rejection rejection, String result, boolean isIntact) {
    /** @return when it may be deleted */
    public Instant keepUntil() {
        return rejection.arrivedAt().plus(rejection.keepFor());
    }
}
