package tallygate.callback.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tallygate.signature.RawRequest;

/** Generates callbacks with an endpoint's credentials, for installation checks, load tests and drills. */
public interface CallbackMaker {
    /** How a test callback is made invalid. */
    enum Spoil {
        /** Changed after it was signed. */
        BODY,
        /** Signed with an unknown key. */
        KEY,
        /** Timestamp in the future. */
        TIME,
        /** Valid signature with an expired timestamp. */
        REPLAY
    }

    /** A time offset that exceeds every replay window. */
    Duration FAR = Duration.ofDays(30);

    /**
     * A callback that is valid at the given time. Deterministic unless the signature scheme is randomised.
     *
     * @param url the absolute target URL
     */
    RawRequest genuine(SampleEvent event, String url, Instant at);

    /** Signs the given body instead of the provider's sample. Empty if this scheme cannot sign an arbitrary body. */
    default Optional<RawRequest> withBody(String body, SampleEvent event, String url, Instant at) {
        return Optional.empty();
    }

    /** A callback signed with a key that the endpoint does not have. */
    RawRequest forged(SampleEvent event, String url, Instant at);

    /** Whether the scheme checks a signed timestamp, so that {@code TIME} and {@code REPLAY} apply. */
    boolean signsTime();

    /** A callback that the endpoint must reject; empty if the fault does not apply to this scheme. */
    default Optional<RawRequest> spoiled(SampleEvent event, String url, Instant at, Spoil how) {
        return switch (how) {
            case BODY -> Tampering.changed(genuine(event, url, at));
            case KEY -> Optional.of(forged(event, url, at));
            case TIME -> signsTime() ? Optional.of(genuine(event, url, at.plus(FAR))) : Optional.empty();
            case REPLAY -> signsTime() ? Optional.of(genuine(event, url, at.minus(FAR))) : Optional.empty();
        };
    }
}
