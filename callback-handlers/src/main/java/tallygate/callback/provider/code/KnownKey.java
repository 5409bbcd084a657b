package tallygate.callback.provider.code;

import java.util.List;
import java.util.Optional;
import tallygate.callback.provider.HeldKey;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SignatureVerifier;
import tallygate.signature.SigningKey;
import tallygate.signature.VerificationKey;

/**
 * A configured public key and its verifier.
 *
 * @param id the provider's own id, or one made from the key
 */
record KnownKey(String id, VerificationKey key, SignatureVerifier verifier) {
    /** A placeholder for schemes without a public key. It rejects every signature. */
    static final KnownKey NONE =
            new KnownKey("", new VerificationKey(VerificationKey.Family.RSA, 0, new byte[0]), (_, _) -> false);

    private static final byte[] PROBE = {1, 2, 3};

    static KnownKey of(String id, VerificationKey key, PublicKeyAlgorithm algorithm) {
        return new KnownKey(id, key, algorithm.verifier(key));
    }

    /** A key whose provider gives it no id. */
    static KnownKey unnamed(VerificationKey key, PublicKeyAlgorithm algorithm) {
        return of(HeldKey.idOf(key), key, algorithm);
    }

    /** Whether the private key belongs to this public key. */
    boolean pairsWith(SigningKey key, PublicKeyAlgorithm algorithm) {
        return verifier.verify(PROBE, algorithm.maker(key).sign(PROBE));
    }

    /** The first key that verifies the signature. */
    static Optional<KnownKey> matching(List<KnownKey> keys, byte[] message, byte[] signature) {
        return keys.stream().filter(key -> key.verifies(message, signature)).findFirst();
    }

    boolean verifies(byte[] message, byte[] signature) {
        return verifier.verify(message, signature);
    }
}
