package tallygate.callback;

import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The result of one handler attempt. */
public sealed interface Outcome {
    /** The same outcome with its error changed, if it has one. */
    default Outcome mapError(UnaryOperator<Sentence> change) {
        return switch (this) {
            case Done _ -> this;
            case Retry retry -> new Retry(change.apply(retry.error()), retry.notBefore());
            case Misconfigured(Sentence error) -> new Misconfigured(change.apply(error));
            case Unknown unknown -> new Unknown(change.apply(unknown.error()), unknown.notBefore());
            case Park park -> new Park(change.apply(park.reason()), park.delay(), park.statusUrl());
            case Permanent(Sentence error) -> new Permanent(change.apply(error));
        };
    }

    /**
     * The effect is applied (or had been applied before).
     *
     * @param doubt what in the response's body suggests an error, such as {@code code 500}; never the receiver's own
     *     text, and empty for nothing
     * @param isConfirmed the response's body says that the delivery has succeeded. The gateway then trusts the success
     *     even of a forwarded webhook whose signature the shop should have refused
     */
    record Done(String detail, String doubt, boolean isConfirmed) implements Outcome {
        public Done(String detail) {
            this(detail, "", false);
        }

        public Done doubted(String sign) {
            return new Done(detail, sign, isConfirmed);
        }

        public boolean isDoubted() {
            return !doubt.isEmpty();
        }

        /** The same, whatever the response's body says. */
        public Done byStatusOnly() {
            return new Done(detail);
        }

        public Done confirmed() {
            return new Done(detail, doubt, true);
        }

        /** The detail with its doubt, for logs and reports. */
        public String describe() {
            return isDoubted() ? detail + ", whose body may report an error: " + doubt : detail;
        }
    }

    /**
     * A temporary failure: nothing was applied, and the attempt counts.
     *
     * @param notBefore the receiver's Retry-After
     */
    record Retry(Sentence error, Optional<Duration> notBefore) implements Outcome {}

    /**
     * The receiver rejects our credentials or path, which affects every task of the route. Retried like {@link Retry},
     * and raises an alert.
     */
    record Misconfigured(Sentence error) implements Outcome {}

    /**
     * The effect may or may not have been applied. Retried with the same key.
     *
     * @param notBefore how long an asynchronous result may still arrive; zero for the route's retry policy
     */
    record Unknown(Sentence error, Duration notBefore) implements Outcome {
        public Unknown(Sentence error) {
            this(error, Duration.ZERO);
        }
    }

    /**
     * Waits without spending an attempt, because the order does not exist yet ({@link #early}), the result must be
     * polled, or the gateway cannot deliver the task yet.
     *
     * @param delay requested by the receiver; zero for the route's policy
     * @param statusUrl where to poll; empty to send the task again
     */
    record Park(Sentence reason, Duration delay, String statusUrl) implements Outcome {

        public Park(Sentence reason, Duration delay) {
            this(reason, delay, "");
        }

        /**
         * The receiver does not have the order yet, and has certainly applied nothing. The ledger may therefore
         * withdraw the delivery when it corrects the entry, and a missing order is looked up at the provider.
         */
        public static Park early(Sentence detail, Duration delay) {
            return new Park(Sentence.of("outcome.early", detail).causedBy(Cause.TOO_EARLY), delay);
        }
    }

    /** A failure that retrying cannot fix. */
    record Permanent(Sentence error) implements Outcome {

        /** The receiver may have booked without storing its key, so only a person can tell whether to retry. */
        public static Permanent bookedApart() {
            return new Permanent(Sentence.of("outcome.booked-apart").causedBy(Cause.BOOKED_APART));
        }

        public boolean mayHaveApplied() {
            return error.is(Cause.BOOKED_APART);
        }
    }
}
