package tallygate.callback.provider.query;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import tallygate.callback.outbound.OutboundRequest;
import tallygate.callback.provider.read.CompactJws;
import tallygate.callback.provider.read.JsonReader;
import tallygate.callback.provider.read.JsonValue;
import tallygate.callback.provider.read.JsonWriter;
import tallygate.signature.PublicKeyAlgorithm;
import tallygate.signature.SignatureMaker;
import tallygate.signature.SigningKey;
import tallygate.signature.UnusableKeyException;

/** A Google service account, which gets access tokens with a signed assertion (RFC 7523). */
record GoogleServiceAccount(String email, SignatureMaker signer) {
    static final String TOKEN_HOST = "https://oauth2.googleapis.com";
    private static final String GRANT_TYPE = "urn:ietf:params:oauth:grant-type:jwt-bearer";
    private static final Duration ASSERTION_LIFETIME = Duration.ofMinutes(30);

    /** @throws UnusableKeyException if the text is not a service account's JSON key file */
    static GoogleServiceAccount read(String keyFile) {
        JsonValue key = JsonReader.readOrNothing(keyFile);
        if (key.scalarAt("/client_email").isEmpty()
                || key.scalarAt("/private_key").isEmpty()) {
            throw new UnusableKeyException("must be the content of a service account's JSON key file");
        }
        return new GoogleServiceAccount(
                key.scalarAt("/client_email"),
                PublicKeyAlgorithm.RSA_SHA256.maker(SigningKey.read(key.scalarAt("/private_key"))));
    }

    OutboundRequest tokenRequest(Api api, String scope, Instant now) {
        String unsigned = CompactJws.unsigned(
                "{\"alg\":\"RS256\",\"typ\":\"JWT\"}",
                "{\"iss\":" + JsonWriter.quoted(email) + ",\"scope\":\"" + scope + "\",\"aud\":\""
                        + TOKEN_HOST + "/token\",\"iat\":" + now.getEpochSecond() + ",\"exp\":"
                        + now.plus(ASSERTION_LIFETIME).getEpochSecond() + "}");
        String signature = CompactJws.encode(signer.sign(unsigned.getBytes(StandardCharsets.US_ASCII)));
        return api.postForm(
                "/token", "grant_type=" + Api.encoded(GRANT_TYPE) + "&assertion=" + unsigned + "." + signature);
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return "GoogleServiceAccount[" + email + "]";
    }
}
