package tallygate.gateway.identity;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import tallygate.signature.HashAlgorithm;
import tallygate.signature.Hmac;

/** Generates random secrets, their stored digests and the CSRF tokens derived from them. */
public final class Secrets {
    private static final int BYTES = 32;
    private static final Base64.Encoder TEXT = Base64.getUrlEncoder().withoutPadding();

    private final SecureRandom random;

    public Secrets(SecureRandom random) {
        this.random = random;
    }

    /** 256 random bits as 43 characters. */
    public String next() {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return TEXT.encodeToString(bytes);
    }

    /** Hex SHA-256: what is stored in place of the value. */
    public static String digest(String value) {
        return HexFormat.of().formatHex(HashAlgorithm.SHA256.of(value));
    }

    /** The session's CSRF token, which cannot be derived without the cookie. */
    public static String formToken(String cookie) {
        return derive(cookie, "form");
    }

    /** Derives a value for one purpose from a secret, as base64url HMAC-SHA256. */
    public static String derive(String secret, String purpose) {
        return TEXT.encodeToString(Hmac.Hash.SHA256
                .keyed(secret.getBytes(StandardCharsets.UTF_8))
                .of(purpose.getBytes(StandardCharsets.UTF_8)));
    }

    /** In constant time. */
    public static boolean same(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }
}
