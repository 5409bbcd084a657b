package tallygate.callback.provider.recipe;

import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import tallygate.callback.provider.HeldKey;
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

    /** A copy that matches any key id. */
    KeyVerifier ignoringKeyId() {
        String id = key.id().startsWith(DERIVED_ID_PREFIX) ? key.id() : DERIVED_ID_PREFIX + key.slot();
        return new KeyVerifier(new HeldKey(id, key.slot()), secret, check);
    }

    @Override
    public String toString() {
        return "KeyVerifier[" + key + "]";
    }
}
