package tallygate.callback.provider.recipe;

import tallygate.signature.HashAlgorithm;
import tallygate.signature.Hmac;
import tallygate.signature.PublicKeyAlgorithm;

/** How a signature is computed over the rendered content. */
sealed interface Algorithm {
    /** Keyed by the secret. */
    record Keyed(Hmac.Hash hash) implements Algorithm {}

    /** A plain digest over content that includes the secret. */
    record Plain(HashAlgorithm hash) implements Algorithm {}

    record Public(PublicKeyAlgorithm scheme) implements Algorithm {}

    /** Direct comparison with a token or password. */
    record Equal() implements Algorithm {}

    /** True when one check takes long enough to belong off an event loop. */
    default boolean isSlow() {
        return switch (this) {
            case Public p ->
                switch (p.scheme()) {
                    case ECDSA_SHA256, ED25519, SM2_SM3 -> true;
                    case RSA_SHA1, RSA_SHA256, RSA_SHA512, RSA_PSS_SHA256, RSA_BARE -> false;
                };
            case Keyed _, Plain _, Equal _ -> false;
        };
    }
}
