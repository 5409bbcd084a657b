package tallygate.callback.provider.code;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tallygate.callback.provider.EndpointOptions;
import tallygate.signature.Reason;

/**
 * The replay window around a signed timestamp.
 *
 * @param width exclusive bound, in either direction
 */
record ReplayWindow(Duration width) {
    /**
     * For providers that may resend an old timestamp: checks it only if the endpoint sets {@code tolerance}, which is
     * inclusive.
     *
     * @param signedAt empty if the timestamp is unreadable
     * @param whenUnreadable the error message for that case
     */
    static void checkIfConfigured(
            EndpointOptions options, Optional<Instant> signedAt, Optional<Instant> at, String whenUnreadable)
            throws VerificationException {
        if (options.tolerance().isPresent()) {
            Instant timestamp =
                    signedAt.orElseThrow(() -> new VerificationException(Reason.TIMESTAMP_MISSING, whenUnreadable));
            new ReplayWindow(options.tolerance().get().plusNanos(1)).check(timestamp, at);
        }
    }

    void check(Instant signedAt, Optional<Instant> at) throws VerificationException {
        if (at.isEmpty()) {
            return;
        }
        Duration age = Duration.between(signedAt, at.get());
        if (age.compareTo(width) >= 0) {
            throw new VerificationException(
                    Reason.TIMESTAMP_EXPIRED,
                    "signed " + age.toSeconds() + " s ago, the window is " + width.toSeconds() + " s");
        }
        if (age.negated().compareTo(width) >= 0) {
            throw new VerificationException(
                    Reason.TIMESTAMP_IN_FUTURE,
                    "signed " + age.negated().toSeconds() + " s in the future, the window is " + width.toSeconds()
                            + " s");
        }
    }
}
