package tallygate.gateway.identity.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.util.List;
import java.util.Set;

/** Checks an ID token's format, algorithm and signature. {@link ClaimChecks} validates its claims. */
final class IdToken {
    private static final int LENGTH_MAX = 32_768;
    private static final int RSA_BITS_MIN = 2048;
    private static final int KEYS_TRIED_MAX = 10;
    /** Asymmetric algorithms only. With HMAC, the client secret or a public key could forge a token. */
    private static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    private final SignedJWT jwt;

    private IdToken(SignedJWT jwt) {
        this.jwt = jwt;
    }

    static IdToken read(String text) throws OidcRejection {
        if (text.length() > LENGTH_MAX) {
            throw new OidcRejection("form", "the ID token has " + text.length() + " characters, at most " + LENGTH_MAX);
        }
        SignedJWT jwt;
        try {
            jwt = SignedJWT.parse(text);
        } catch (ParseException e) {
            throw new OidcRejection("form", "the ID token is not a signed JWT");
        }
        JWSHeader header = jwt.getHeader();
        if (!ALGORITHMS.contains(header.getAlgorithm())) {
            throw new OidcRejection(
                    "algorithm", "the ID token is signed with " + header.getAlgorithm() + ", allowed are RS, PS, ES");
        }
        if (header.getCriticalParams() != null && !header.getCriticalParams().isEmpty()) {
            throw new OidcRejection(
                    "critical",
                    "the ID token has the critical header " + header.getCriticalParams() + ", which is not supported");
        }
        if (header.getType() != null && !header.getType().equals(JOSEObjectType.JWT)) {
            throw new OidcRejection("type", "the token is of type " + header.getType() + ", not an ID token");
        }
        return new IdToken(jwt);
    }

    /** The key set lacks this token's key: it may have been rotated. */
    boolean lacksKeyIn(JWKSet keys) {
        return candidates(keys).isEmpty();
    }

    /** @throws OidcRejection unless one of the provider's keys made the signature */
    void verifySignature(JWKSet keys) throws OidcRejection {
        List<JWK> candidates = candidates(keys);
        if (candidates.isEmpty()) {
            throw new OidcRejection("key", "the provider has no key for this ID token");
        }
        for (JWK key : candidates.subList(0, Math.min(KEYS_TRIED_MAX, candidates.size()))) {
            if (isSignedBy(key)) {
                return;
            }
        }
        throw new OidcRejection("signature", "the ID token's signature is invalid");
    }

    private List<JWK> candidates(JWKSet keys) {
        return new JWKSelector(JWKMatcher.forJWSHeader(jwt.getHeader()))
                .select(keys).stream()
                        .filter(key -> key instanceof AsymmetricJWK
                                && !(key instanceof RSAKey rsa && rsa.size() < RSA_BITS_MIN))
                        .toList();
    }

    private boolean isSignedBy(JWK key) {
        try {
            var verifier = new DefaultJWSVerifierFactory()
                    .createJWSVerifier(jwt.getHeader(), ((AsymmetricJWK) key).toPublicKey());
            return jwt.verify(verifier);
        } catch (JOSEException | IllegalArgumentException e) {
            return false; // the key does not support this algorithm
        }
    }

    ClaimChecks claims() throws OidcRejection {
        try {
            return new ClaimChecks(jwt.getJWTClaimsSet());
        } catch (ParseException e) {
            throw new OidcRejection("form", "the ID token's claims are not a JSON object");
        }
    }
}
