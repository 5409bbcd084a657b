package tallygate.callback.provider.recipe;

import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import tallygate.callback.provider.HeldKey;
import tallygate.signature.SignatureVerifier;

/**
 * One key of an endpoint whose provider is defined in YAML, with the function that checks a signature by that key.
 *
 * @param key the key's id and its place in the configuration
 * @param secret the secret, for schemes whose signed content includes it; empty for public keys
 * @param check verifies a signature with this key
 */
record KeyVerifier(HeldKey key, String secret, Check check) {
    /** The prefix of ids derived from a key that has no provider-assigned id. */
    static final String DERIVED_ID_PREFIX = "key:";

    /** Verifies whether any of the signatures is over the content. */
    @FunctionalInterface
    interface Check {
        boolean matches(Algorithm algorithm, List<byte[]> signatures, byte[][] content);
    }

    /** For digests and tokens whose content includes the secret. */
    static final Check UNKEYED = (algorithm, signatures, content) -> switch (algorithm) {
        case Algorithm.Plain plain -> isAmong(plain.hash().of(content), signatures);
        case Algorithm.Equal _ -> isAmong(Template.joined(List.of(content)), signatures);
        case Algorithm.Keyed _, Algorithm.Public _ -> false;
    };

    static Check verifying(SignatureVerifier verifier) {
        return (_, signatures, content) -> {
            byte[] signed = Template.joined(List.of(content));
            return signatures.stream().anyMatch(signature -> verifier.verify(signed, signature));
        };
    }

    static boolean isAmong(byte[] expected, List<byte[]> signatures) {
        return signatures.stream().anyMatch(signature -> MessageDigest.isEqual(expected, signature));
    }

    /** Empty if the secret is not valid in this decoding. */
    static Optional<KeyVerifier> hmac(HeldKey key, String secret, SecretDecoding decoding, Algorithm.Keyed algorithm) {
        return decoding.decode(secret)
                .filter(bytes -> bytes.length > 0)
                .map(algorithm.hash()::keyed)
                .map(hmac ->
                        new KeyVerifier(key, secret, (_, signatures, content) -> hmac.matchesAny(signatures, content)));
    }

    /**
     * A copy whose id has {@link #DERIVED_ID_PREFIX}. {@link BoundMode} tries a key with such an id whichever id the
     * request names, so a diagnosis can detect a request that names one key but was signed with another.
     */
    KeyVerifier ignoringKeyId() {
        String id = key.id().startsWith(DERIVED_ID_PREFIX) ? key.id() : DERIVED_ID_PREFIX + key.slot();
        return new KeyVerifier(new HeldKey(id, key.slot()), secret, check);
    }

    @Override
    public String toString() {
        return "KeyVerifier[" + key + "]";
    }
}
