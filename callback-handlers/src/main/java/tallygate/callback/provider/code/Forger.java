package tallygate.callback.provider.code;

import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SignatureMaker;
import tallygate.signature.SigningKey;
import tallygate.signature.VerificationKey.Family;

/** Signs with private keys that no endpoint knows, for test callbacks that must be rejected. */
final class Forger {
    private Forger() {}

    /** Generated lazily, once per process. */
    private static final class Keys {
        private static final SigningKey RSA = SigningKey.generate(Family.RSA);
        private static final SigningKey SM2 = SigningKey.generate(Family.SM2);
    }

    static SignatureMaker of(PublicKeyAlgorithm algorithm) {
        return switch (algorithm.family()) {
            case RSA -> algorithm.maker(Keys.RSA);
            case SM2 -> algorithm.maker(Keys.SM2);
            case EC, ED25519 -> throw new IllegalArgumentException("test callbacks cannot be signed with " + algorithm);
        };
    }
}
