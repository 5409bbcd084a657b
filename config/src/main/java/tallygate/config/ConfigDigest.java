package tallygate.config;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import tallygate.config.key.Setting;

/**
 * Computes a digest for detecting configuration drift. Its key is derived from all secrets with PBKDF2, so that a
 * single secret cannot be guessed from it.
 */
final class ConfigDigest {
    private static final int ROUNDS = 5_000;
    private static final byte[] SALT = "tallygate configuration digest 1".getBytes(StandardCharsets.US_ASCII);

    private ConfigDigest() {}

    static String of(List<Setting> settings) {
        var secrets = new StringBuilder();
        var open = new StringBuilder();
        for (Setting setting : settings) {
            // Nodes that compare digests share a database, by whatever address and account they reach it.
            if (setting.isOfNode() || setting.path().startsWith("database.")) {
                continue;
            }
            open.append(field(setting.path()));
            (setting.isShownWhole() ? open : secrets.append(field(setting.path())))
                    .append(field(setting.exact().reveal()));
        }
        try {
            char[] password = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256")
                            .digest(secrets.toString().getBytes(StandardCharsets.UTF_8)))
                    .toCharArray();
            byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(password, SALT, ROUNDS, 256))
                    .getEncoded();
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(open.toString().getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("SHA-256, HMAC or PBKDF2 is unavailable", e);
        }
    }

    /** Adds a length prefix, so that concatenated fields are unambiguous. */
    private static String field(String text) {
        return text.length() + ":" + text + "\n";
    }
}
