package tallygate.callback.provider;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import tallygate.signature.RawRequest;
import tallygate.signature.SigningKey;

/**
 * Signs stored webhooks again, so that a receiver which checks the provider's signed timestamp accepts a late delivery.
 * The body never changes. Implementations are immutable and do no I/O.
 */
public interface Resigner {
    /** For schemes without a signed timestamp in the headers. */
    Resigner NONE = new Resigner() {};

    /**
     * The timestamp that a request carries.
     *
     * @param window how old it may be for the provider's libraries; empty if the provider documents no limit
     * @param isPublicKey whether signing needs an {@link OwnKey}
     */
    record SignedTime(Instant at, Optional<Duration> window, boolean isPublicKey) {}

    /**
     * The merchant's key for public-key schemes. The receiver installs its public half in place of the provider's.
     *
     * @param id sent where the scheme names its key
     */
    record OwnKey(String id, SigningKey key) {}

    /**
     * The keys for one signature. Ids are those of {@link HeldKey}.
     *
     * @param trusted keys that were valid when the request arrived; one of them must have signed it
     * @param current keys that are valid now
     */
    record Keys(Set<String> trusted, Set<String> current, Optional<OwnKey> own) {
        public Keys {
            trusted = Set.copyOf(trusted);
            current = Set.copyOf(current);
        }
    }

    /** Reads the timestamp without verifying it. */
    default Optional<SignedTime> signedTime(RawRequest request) {
        return Optional.empty();
    }

    /**
     * Verifies the request, then replaces its timestamp and signature.
     *
     * @return empty if no trusted key signed the request, or if there is no key to sign with
     * @throws tallygate.signature.UnusableKeyException if the own key does not fit the scheme
     */
    default Optional<RawRequest> resign(RawRequest request, Instant now, Keys keys) {
        return Optional.empty();
    }

    /**
     * Builds the webhook that the provider would have sent.
     *
     * @param body an event that was fetched from the provider's API, never anything else
     * @return empty if the endpoint's secrets do not suffice
     */
    default Optional<RawRequest> webhookOf(byte[] body, Instant now) {
        return Optional.empty();
    }
}
