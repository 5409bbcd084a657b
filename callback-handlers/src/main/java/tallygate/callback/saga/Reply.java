package tallygate.callback.saga;

import java.time.Duration;
import java.util.function.UnaryOperator;
import tallygate.callback.Cause;
import tallygate.callback.Sentence;

/** The result of calling a saga participant, or of querying it for a step's status. */
public sealed interface Reply {
    /** The same reply with its error changed, if it has one. */
    default Reply mapError(UnaryOperator<Sentence> change) {
        return switch (this) {
            case Done _, Accepted _, NotSeen _ -> this;
            case Failed(Sentence why, String response) -> new Failed(change.apply(why), response);
            case Later(Sentence why, Duration notBefore) -> new Later(change.apply(why), notBefore);
            case Unknown(Sentence why) -> new Unknown(change.apply(why));
        };
    }

    /**
     * The step succeeded.
     *
     * @param response its result as JSON, empty for none
     */
    record Done(String response) implements Reply {}

    /** A permanent rejection with no effect, such as HTTP 409. */
    record Failed(Sentence why, String response) implements Reply {
        public Failed(String reason, String response) {
            this(Sentence.verbatim(reason), response);
        }

        /** In English. */
        public String reason() {
            return why.english();
        }
    }

    /** Nothing was done this time: no connection, 429, 503, or a path that is not deployed. */
    record Later(Sentence why, Duration notBefore) implements Reply {
        public Later(String error, Duration notBefore) {
            this(Sentence.verbatim(error), notBefore);
        }

        /** In English. */
        public String error() {
            return why.english();
        }
    }

    /** The step may or may not have run. */
    record Unknown(Sentence why) implements Reply {
        public Unknown(String error) {
            this(Sentence.verbatim(error));
        }

        /** In English. */
        public String error() {
            return why.english();
        }

        /** The step may have taken effect without its guard row, so neither a retry nor a rollback is safe. */
        public static Unknown bookedApart() {
            return new Unknown(Sentence.of("saga-error.booked-apart").causedBy(Cause.BOOKED_APART));
        }

        /** The participant is away, but may have got the call: a proxy's 502 or 504, or a broker that went silent. */
        public static Unknown unavailable(Sentence error) {
            return new Unknown(Sentence.of("saga-error.unavailable", error).causedBy(Cause.PARTICIPANT_AWAY));
        }

        /** Whether the saga waits for the participant, as after {@link Later}, instead of using a retry. */
        public boolean isUnavailable() {
            return why.is(Cause.PARTICIPANT_AWAY);
        }
    }

    /**
     * Accepted but not finished. The result arrives by message or must be polled.
     *
     * @param statusUrl empty if the participant gave none
     */
    record Accepted(String statusUrl, Duration notBefore) implements Reply {}

    /** For status queries only: the participant has not seen the request, which may still be in flight. */
    record NotSeen() implements Reply {}
}
