package tallygate.baselines;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** Verifies and decrypts notifications of WeChat Pay v3. */
@Component
class WeChatPay {
    private static final long TOLERANCE_SECONDS = 300;
    private static final int TAG_BITS = 128;

    private final PublicKey publicKey;
    private final SecretKeySpec apiKey;

    WeChatPay(@Value("${wechat.public-key}") String publicKey, @Value("${wechat.api-key}") String apiKey)
            throws GeneralSecurityException {
        this.publicKey = KeyFactory.getInstance("RSA")
                .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(publicKey)));
        this.apiKey = new SecretKeySpec(apiKey.getBytes(UTF_8), "AES");
    }

    boolean isValid(String signature, long timestamp, String nonce, byte[] body) throws GeneralSecurityException {
        Signature verifier = Signature.getInstance("SHA256withRSA");
        verifier.initVerify(publicKey);
        verifier.update((timestamp + "\n" + nonce + "\n").getBytes(UTF_8));
        verifier.update(body);
        verifier.update((byte) '\n');
        return timestamp > Instant.now().getEpochSecond() - TOLERANCE_SECONDS
                && verifier.verify(Base64.getDecoder().decode(signature));
    }

    byte[] decrypt(JsonNode resource) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                apiKey,
                new GCMParameterSpec(TAG_BITS, resource.path("nonce").asText().getBytes(UTF_8)));
        cipher.updateAAD(resource.path("associated_data").asText().getBytes(UTF_8));
        return cipher.doFinal(
                Base64.getDecoder().decode(resource.path("ciphertext").asText()));
    }
}
