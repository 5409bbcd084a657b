package tallygate.callback.saga;

import java.time.Duration;

/** The result of calling a saga participant, or of querying it for a step's status. */
public sealed interface Reply {
    /**
     * The step succeeded.
     *
     * @param response its result as JSON, empty for none
     */
    record Done(String response) implements Reply {}

    /** A permanent rejection with no effect, such as HTTP 409. */
    record Failed(String reason, String response) implements Reply {}

    /** Nothing was done this time: no connection, 429, 503, or a path that is not deployed. */
    record Later(String error, Duration notBefore) implements Reply {}

    /** The step may or may not have run. */
    record Unknown(String error) implements Reply {}

    /**
     * Accepted but not finished. The result arrives by message or must be polled.
     *
     * @param statusUrl empty if the participant gave none
     */
    record Accepted(String statusUrl, Duration notBefore) implements Reply {}

    /** For status queries only: the participant has not seen the request, which may still be in flight. */
    record NotSeen() implements Reply {}
}
