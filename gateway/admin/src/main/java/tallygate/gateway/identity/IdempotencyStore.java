package tallygate.gateway.identity;

import java.util.Optional;

/** Remembers writes by their idempotency key, for a day. */
public interface IdempotencyStore {
    /** What is known of a key. */
    sealed interface Known {
        /** The key is new and now reserved; the request may run. */
        record Fresh() implements Known {}

        /** The same request has completed, with this response. */
        record Done(int status, String contentType, byte[] body) implements Known {}

        /** The request is still running, or was interrupted by a failure. */
        record Unfinished() implements Known {}

        /** The key was used for another request. */
        record Other() implements Known {}
    }

    /**
     * @param caller whose key it is
     * @param digest of method, path and body
     */
    Known begin(String caller, String key, String digest);

    /** Stores the response for a key reserved by {@link #begin}. An empty response releases the key. */
    void end(String caller, String key, Optional<Known.Done> response);
}
