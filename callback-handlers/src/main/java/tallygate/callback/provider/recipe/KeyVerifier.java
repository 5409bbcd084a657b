package tallygate.callback.provider.recipe;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tallygate.callback.provider.HeldKey;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.SignatureVerifier;

/**
 * A configured key and its verifier.
 *
 * @param secret the secret, for schemes whose signed content includes it; empty for public keys
 * @param check verifies a signature with this key
 */
record KeyVerifier(HeldKey key, String secret, Check check) {
    /** The prefix of ids derived from a key that has no provider-assigned id. */
    static final String DERIVED_ID_PREFIX = "key:";

    private static final int ID_DIGITS = 8;

    /** Verifies a signature over the content. */
    @FunctionalInterface
    interface Check {
        boolean matches(Algorithm algorithm, byte[] signature, byte[][] content);
    }

    /** For digests and tokens whose content includes the secret. */
    static final Check UNKEYED = (algorithm, signature, content) -> switch (algorithm) {
        case Algorithm.Plain plain -> MessageDigest.isEqual(plain.hash().of(content), signature);
        case Algorithm.Equal _ -> MessageDigest.isEqual(Template.joined(List.of(content)), signature);
        case Algorithm.Keyed _, Algorithm.Public _ -> false;
    };

    static Check verifying(SignatureVerifier verifier) {
        return (_, signature, content) -> verifier.verify(Template.joined(List.of(content)), signature);
    }

    /** A short digest: tells two configured secrets apart, and is too short to check guesses against. */
    static String idOf(String secret) {
        return DERIVED_ID_PREFIX
                + HashAlgorithm.SHA256
                        .hex(secret.getBytes(StandardCharsets.UTF_8))
                        .substring(0, ID_DIGITS);
    }

    /** Whether the key is valid at that time; always true if no time is given. */
    boolean isValidAt(Optional<Instant> at) {
        if (at.isEmpty()) {
            return true;
        }
        boolean isEarly =
                key.notBefore().filter(from -> at.get().isBefore(from)).isPresent();
        boolean isLate = key.notAfter().filter(end -> at.get().isAfter(end)).isPresent();
        return !isEarly && !isLate;
    }

    /** A copy that matches any key id. */
    KeyVerifier ignoringKeyId() {
        String id = key.id().startsWith(DERIVED_ID_PREFIX) ? key.id() : DERIVED_ID_PREFIX + key.slot();
        return new KeyVerifier(new HeldKey(id, key.slot(), key.notBefore(), key.notAfter()), secret, check);
    }

    @Override
    public String toString() {
        return "KeyVerifier[" + key + "]";
    }
}
