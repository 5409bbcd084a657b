package tallygate.callback.provider.code;

import java.nio.charset.StandardCharsets;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SignatureMaker;
import tallygate.signature.SigningKey;
import tallygate.signature.VerificationKey.Family;

/** Signs with unknown keys, to test rejection. */
final class Forger {
    private Forger() {}

    /** Generated lazily, once per process. */
    private static final class Keys {
        private static final SigningKey RSA = SigningKey.generate(Family.RSA);
        private static final SigningKey SM2 = SigningKey.generate(Family.SM2);
    }

    /** A different secret of the same length. */
    static String secret(String own) {
        String digest = HashAlgorithm.SHA512.hex(("not " + own).getBytes(StandardCharsets.UTF_8));
        StringBuilder other = new StringBuilder(digest);
        while (other.length() < own.length()) {
            other.append(digest);
        }
        return other.substring(0, own.length());
    }

    static SignatureMaker of(PublicKeyAlgorithm algorithm) {
        return switch (algorithm.family()) {
            case RSA -> algorithm.maker(Keys.RSA);
            case SM2 -> algorithm.maker(Keys.SM2);
            case EC, ED25519 -> throw new IllegalArgumentException("test callbacks cannot be signed with " + algorithm);
        };
    }
}
