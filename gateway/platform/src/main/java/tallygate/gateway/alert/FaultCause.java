package tallygate.gateway.alert;

import java.util.List;
import java.util.Set;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;
import tallygate.gateway.text.FormerErrors;
import tallygate.signature.Reason;

/**
 * Classifies why an alert is open, from its error or else its reason. An incident with a new cause is sent again.
 *
 * @param code equal for errors that one repair ends, such as {@code http-404}; empty if the alert names no cause
 */
record FaultCause(Type type, String code) {
    enum Type {
        CLOCK,
        TIMEOUT,
        UNREACHABLE,
        CERTIFICATE,
        /** A response with a status below 500. */
        REFUSAL,
        ERROR,
        UNKNOWN
    }

    /** One outage shows as timeouts, refused connections and a proxy's errors in turn. */
    private static final Set<Cause> OUTAGE =
            Set.of(Cause.UNREACHABLE, Cause.TIMEOUT, Cause.http(502), Cause.http(503), Cause.http(504));

    static FaultCause of(Alert alert) {
        Sentence error = alert.error(AlertWording.ERROR);
        String reason = alert.fact(AlertWording.REASON);
        if (error.has(Cause.CLOCK)
                || List.of(Reason.TIMESTAMP_EXPIRED.code(), Reason.TIMESTAMP_IN_FUTURE.code())
                        .contains(reason)) {
            return new FaultCause(Type.CLOCK, "clock");
        }
        if (error.isEmpty()) {
            return new FaultCause(Type.UNKNOWN, reason);
        }
        if (error.is(Cause.CERTIFICATE)) {
            return new FaultCause(Type.CERTIFICATE, "certificate");
        }
        if (error.causes().anyMatch(OUTAGE::contains)) {
            boolean isTimeout = error.is(Cause.MAY_BE_RUNNING) ? error.has(Cause.TIMEOUT) : error.is(Cause.TIMEOUT);
            return new FaultCause(isTimeout ? Type.TIMEOUT : Type.UNREACHABLE, "unavailable");
        }
        Cause cause = error.causes()
                .filter(one -> one.isSql() || one.isHttp() || one.isOther() || FormerErrors.isHashed(one))
                .findFirst()
                .orElseGet(() -> Cause.other(leadingKey(error)));
        return new FaultCause(cause.isHttp() && !cause.isServerError() ? Type.REFUSAL : Type.ERROR, cause.code());
    }

    /** The message key that the error begins with; empty for quoted foreign text, which all counts as one cause. */
    private static String leadingKey(Sentence error) {
        return error.key().isEmpty() && !error.arguments().isEmpty()
                ? leadingKey(error.arguments().getFirst())
                : error.key();
    }
}
