package tallygate.callback.provider.recipe;

import java.util.List;
import java.util.Map;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Hmac;
import tallygate.signature.PublicKeyAlgorithm;

/** Maps the names that a provider's YAML definition may give as {@code algorithm} to signature algorithms. */
final class AlgorithmNames {
    private static final Map<String, Algorithm> BY_NAME = Map.ofEntries(
            Map.entry("hmac-md5", new Algorithm.Keyed(Hmac.Hash.MD5)),
            Map.entry("hmac-sha1", new Algorithm.Keyed(Hmac.Hash.SHA1)),
            Map.entry("hmac-sha256", new Algorithm.Keyed(Hmac.Hash.SHA256)),
            Map.entry("hmac-sha384", new Algorithm.Keyed(Hmac.Hash.SHA384)),
            Map.entry("hmac-sha512", new Algorithm.Keyed(Hmac.Hash.SHA512)),
            Map.entry("md5", new Algorithm.Plain(HashAlgorithm.MD5)),
            Map.entry("sha1", new Algorithm.Plain(HashAlgorithm.SHA1)),
            Map.entry("sha256", new Algorithm.Plain(HashAlgorithm.SHA256)),
            Map.entry("sha384", new Algorithm.Plain(HashAlgorithm.SHA384)),
            Map.entry("sha512", new Algorithm.Plain(HashAlgorithm.SHA512)),
            Map.entry("rsa-sha1", new Algorithm.Public(PublicKeyAlgorithm.RSA_SHA1)),
            Map.entry("rsa-sha256", new Algorithm.Public(PublicKeyAlgorithm.RSA_SHA256)),
            Map.entry("rsa-sha512", new Algorithm.Public(PublicKeyAlgorithm.RSA_SHA512)),
            Map.entry("rsa-pss-sha256", new Algorithm.Public(PublicKeyAlgorithm.RSA_PSS_SHA256)),
            Map.entry("ecdsa-sha256", new Algorithm.Public(PublicKeyAlgorithm.ECDSA_SHA256)),
            Map.entry("ed25519", new Algorithm.Public(PublicKeyAlgorithm.ED25519)),
            Map.entry("sm2-sm3", new Algorithm.Public(PublicKeyAlgorithm.SM2_SM3)),
            Map.entry("equal", new Algorithm.Equal()));

    private AlgorithmNames() {}

    static List<String> all() {
        return BY_NAME.keySet().stream().sorted().toList();
    }

    /** @throws IllegalArgumentException if the name is unknown */
    static Algorithm parse(String word) {
        Algorithm algorithm = BY_NAME.get(word);
        if (algorithm == null) {
            throw new IllegalArgumentException(
                    "'" + word + "' is not an algorithm; expected one of " + String.join(", ", all()));
        }
        return algorithm;
    }
}
