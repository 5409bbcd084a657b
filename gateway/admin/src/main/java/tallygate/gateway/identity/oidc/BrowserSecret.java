package tallygate.gateway.identity.oidc;

import java.util.Base64;
import tallygate.gateway.identity.Secrets;
import tallygate.signature.HashAlgorithm;

/**
 * 256 random bits in a cookie of the browser that started a login. State, nonce and PKCE verifier derive from it, so
 * only that browser can finish the login, even if the database leaks.
 */
record BrowserSecret(String value) {
    private static final Base64.Encoder TEXT = Base64.getUrlEncoder().withoutPadding();

    String state() {
        return derived("state");
    }

    String nonce() {
        return derived("nonce");
    }

    /** 43 characters, the minimum of RFC 7636. */
    String verifier() {
        return derived("verifier");
    }

    /** Base64url SHA-256 of the verifier. */
    String challenge() {
        return TEXT.encodeToString(HashAlgorithm.SHA256.of(verifier()));
    }

    private String derived(String purpose) {
        return Secrets.derive(value, "sign-in " + purpose);
    }

    @Override
    public String toString() {
        return "BrowserSecret";
    }
}
