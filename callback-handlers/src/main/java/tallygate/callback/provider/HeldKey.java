package tallygate.callback.provider;

import java.time.Instant;
import java.util.Optional;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.VerificationKey;

/**
 * Metadata of an endpoint's verification key, without the key material.
 *
 * @param id as in {@link VerificationResult.Genuine#keyId()}: the provider's own id, or {@code key:} and a short digest of the
 *     key
 * @param slot where it is configured, for example {@code secrets[0]}
 * @param notBefore the start of its validity; empty if unlimited
 * @param notAfter the end of its validity, from the certificate or the configuration
 */
public record HeldKey(String id, String slot, Optional<Instant> notBefore, Optional<Instant> notAfter) {
    private static final int ID_DIGITS = 8;

    /** A key without a validity period. */
    public HeldKey(String id, String slot) {
        this(id, slot, Optional.empty(), Optional.empty());
    }

    /**
     * The id of a secret: a digest that tells two configured secrets apart, and is too short to check guesses against.
     */
    public static String idOf(String secret) {
        return "key:" + HashAlgorithm.SHA256.hex(secret).substring(0, ID_DIGITS);
    }

    /** The id of a public key to which its provider gives none. */
    public static String idOf(VerificationKey key) {
        return "key:" + key.fingerprint().substring(0, ID_DIGITS);
    }
}
